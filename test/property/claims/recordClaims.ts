// Claims about the records of a partition: where they are, and what has become of them.
import type { LedgerEntry } from '../../../src/features/views/ledger/ledgerLines';
import type { PartitionHearing } from './hearing';
import { type Probe, sorted } from './probe';

export async function ledgerOf(cluster: Probe): Promise<readonly LedgerEntry[]> {
  const { records } = await cluster.json(`ledger ${cluster.partition.topic}`);
  return records.filter(({ partition }) => partition === cluster.name);
}

export async function judgeDisks({ cluster, answer: { disks }, expect }: PartitionHearing): Promise<void> {
  await cluster.withCopy(async (copy) => {
    await copy.run(`kafka-lab fault power-off ${disks.map(({ broker }) => broker).join(' ')}`);
    const { logs } = copy.state();
    const isLeft = ({ broker, diskEndOffset }) => (logs.get(broker)?.endOffset ?? 0) === diskEndOffset;
    expect('a power failure leaves what is on the disks', disks.every(isLeft), disks);
  });
}

export async function judgeRetention({ cluster, answer, expect, skip }: PartitionHearing): Promise<void> {
  const { deletesAtMs } = answer.retention;
  if (deletesAtMs === undefined) return;
  if (deletesAtMs > cluster.nowMs + 3_600_000) return skip('retention deletes only after more than an hour');
  const before = cluster.state();
  await cluster.withCopy(async (copy) => {
    const stateAt = (atMs: number) => {
      copy.waitUntil(atMs);
      return copy.state();
    };
    const [early, onTime] = [stateAt(deletesAtMs - 1), stateAt(deletesAtMs)];
    if (onTime.leaderEpoch !== before.leaderEpoch || onTime.log.endOffset !== before.log.endOffset || !onTime.answers)
      return skip('the leader or the log has changed before retention ran');
    const { firstSegment } = before.log;
    const isOnTime = early.log.firstSegment === firstSegment && onTime.log.firstSegment > firstSegment;
    if (!isOnTime && onTime.log.highWatermark < before.log.endOffset)
      return skip('a segment stays while the high watermark is in it');
    expect('retention deletes on time', isOnTime, deletesAtMs);
  });
}

export async function judgeLossCounts({ cluster, status, expect }: PartitionHearing): Promise<void> {
  const { topic } = cluster.partition;
  const { records, topics } = await cluster.json(`ledger ${topic}`);
  const { lost } = topics[0];
  const inStatus = status.partitions.filter((each) => each.topic === topic).map(({ lostRecords }) => lostRecords);
  const isAsserted = (await cluster.check(`records ${topic} lost ${lost}`)).exitCode === 0;
  const isSame = lost === inStatus.reduce((sum, count) => sum + count, 0) && isAsserted;
  expect('all commands count the same losses', isSame, { lost, inStatus, isAsserted });
  // A retry can be refused after its first attempt was written. That attempt has no acknowledgement.
  const copiesOf = (value: string) => records.filter((each) => each.value === value && each.offset !== null);
  const isWrittenToo = ({ fate, value }) =>
    fate === 'refused' && copiesOf(value).length > 0 && copiesOf(value).every(({ promised }) => promised !== null);
  expect('a refused record was not written', !records.some(isWrittenToo), records);
}

/** After an unclean election, only the epoch tells the records of two replicas at one offset apart. */
export async function judgeHolders({ cluster, expect }: PartitionHearing): Promise<void> {
  const logs = [...cluster.state().logs.values()];
  for (const { offset, leaderEpoch, heldBy, value } of await ledgerOf(cluster)) {
    if (offset === null) continue;
    const holders = logs
      .filter(({ startOffset, endOffset }) => startOffset <= offset && offset < endOffset)
      .filter(({ lineage }) => lineage.findLast(({ startOffset }) => startOffset <= offset)?.epoch === leaderEpoch)
      .map(({ broker }) => broker);
    expect('a record is on the named brokers', sorted(holders) === sorted(heldBy), { value, heldBy, holders });
  }
}

export async function judgeCommittedRecords({ cluster, expect, skip }: PartitionHearing): Promise<void> {
  if (!cluster.state().answers || cluster.hasCutLinks) return skip('a consumer may reach no leader');
  const readableIn = async (each: Probe) => {
    const all = await ledgerOf(each);
    const open = all.find(({ fate, transaction }) => fate === 'waiting' || transaction === 'open')?.offset ?? Infinity;
    return sorted(all.filter(({ fate, offset }) => fate === 'committed' && offset! < open).map(({ value }) => value));
  };
  const readable = await readableIn(cluster);
  await cluster.withCopy(async (copy) => {
    const values = sorted(await copy.consume('read_committed'));
    if (readable !== (await readableIn(copy))) return skip('the ledger has changed while a consumer read');
    expect('a consumer reads the committed records', values === readable, { values, readable });
  });
}
