// Claims whose trials take long. Each judge gets a copy of the cluster, and changes it.
import type { PartitionAnswer } from '../../../src/features/advice/explain/partition/partition';
import { commits, writesTransaction } from './clusterClaims';
import { type Hearing, runRepair } from './hearing';
import { servers } from './layouts';
import { runFix } from './leaderClaims';
import type { Probe } from './probe';
import { ledgerOf } from './recordClaims';

/** `kafka-configs` is the reference. It shows what a broker has heard, so all nodes come back first. */
export async function judgeSettings({ expect, skip }: Hearing, copy: Probe): Promise<void> {
  await copy.restore();
  if (!copy.exists) return skip('a deletion has ended after the repair');
  const { topic } = copy.partition;
  for (const name of ['min.insync.replicas', 'retention.ms', 'unclean.leader.election.enable']) {
    const describe = async (entity: string) => {
      const { out } = await copy.run(`kafka-configs ${servers} --describe --all ${entity}`);
      return new RegExp(`^ +${name}=(\\S*)`, 'm').exec(out)?.[1];
    };
    const { here, brokers, topics } = (await copy.json(`explain ${name}`)).config;
    const valueFor = (owners, owner: string) => owners.find(({ names }) => names.includes(owner))?.value;
    const own = copy.read((view) => view.configs('topic', topic).get(name));
    const claimed = valueFor(topics, topic) ? [valueFor(topics, topic)] : [here, ...brokers.map(({ value }) => value)];
    const real = await describe(`--topic ${topic}`);
    if (!real) return skip('kafka-configs gets no answer after the repair');
    const isTrue = claimed.includes(real) && (own === undefined || claimed.length === 1);
    expect('a topic has the shown setting', isTrue, { name, real, claimed });
    // Brokers have this setting under another name.
    if (name === 'retention.ms') continue;
    const onBroker = await describe('--broker 2');
    if (!onBroker) return skip('kafka-configs gets no answer after the repair');
    expect('a broker has the shown setting', onBroker === (valueFor(brokers, '2') ?? here), name);
  }
}

export async function judgeRisks({ expect, skip }: Hearing, copy: Probe): Promise<void> {
  await copy.restore();
  copy.wait();
  if (!copy.exists) return skip('a deletion has ended after the repair');
  const { replicas, isr, isMoving, answers } = copy.state();
  if (isMoving || !answers || isr.length < replicas.length)
    return skip('the partition is not healthy after the repair');
  const { risks } = await copy.json(`explain ${copy.partition.topic}`);
  const kinds: string[] = risks.filter(({ partitions }) => partitions.includes(copy.name)).map(({ kind }) => kind);
  const racks = new Map(
    copy
      .read((view) => view.nodes())
      .flatMap(({ id, rack, role }) => (role !== 'controller' && rack ? [[id, rack]] : [])),
  );
  const used = new Set(replicas.map((id) => racks.get(id)));
  const isNeedless =
    !used.has(undefined) && used.size < replicas.length && [...racks.values()].some((rack) => !used.has(rack));
  expect('a shared rack is named', kinds.includes('shared-rack') === isNeedless, {
    racks: [...racks],
    replicas,
    kinds,
  });
  if (!(await copy.confirmsWrite())) return skip('writes fail although every replica runs');
  // No repair brings back ZooKeeper's data. Without it, a broker's stop waits and moves no leader.
  if ((await copy.json('status')).zooKeeperFailure) return skip('no broker can stop cleanly without ZooKeeper');
  const stopsWrites = (id: number) =>
    copy.withCopy(async (stopped) => {
      await stopped.run(`kafka-lab broker stop ${id}`);
      stopped.wait(45_000);
      return !stopped.state().answers || !(await stopped.confirmsWrite());
    });
  let isFragile = false;
  for (const id of replicas) isFragile ||= await stopsWrites(id);
  expect(
    'a risk says whether one stop ends the writes',
    kinds.some((kind) => kind !== 'shared-rack') === isFragile,
    kinds,
  );
}

/** Makes the topic compacted. All its records have one key. */
export async function judgeCompaction({ expect, skip }: Hearing, copy: Probe): Promise<void> {
  const { topic, partition } = copy.partition;
  if (!copy.state().answers) await copy.restore();
  await copy.run(
    `kafka-configs ${servers} --alter --topic ${topic} --add-config cleanup.policy=compact,segment.ms=1000`,
  );
  for (const value of ['a98', 'a99']) {
    copy.wait(2000);
    await copy.run(`kafka-lab produce ${topic} ${value} --key k --partition ${partition} --acks 1`);
    if (!copy.exists) return skip('a deletion has ended after the repair');
    const { records } = await copy.json(`explain ${topic}`);
    const { compaction }: PartitionAnswer['retention'] = records.find((each) => each.partition === copy.name) ?? {};
    if (!compaction) return skip('the topic could not be made compacted');
    const { cleanedOffset, openOffset, cleansAtMs } = compaction;
    const before = copy.state();
    const stored = (await ledgerOf(copy)).filter(({ fate }) => fate === 'committed');
    const cleaned = stored.filter(({ offset }) => offset! < cleanedOffset);
    expect('a compacted part has one record for each key', cleaned.length <= 1, [compaction, cleaned]);
    const stateAt = (atMs: number) => {
      copy.waitUntil(atMs);
      return copy.state();
    };
    const endMs = cleansAtMs ?? copy.nowMs + 20_000;
    const [early, onTime] = [stateAt(endMs - 1), stateAt(endMs)];
    const facts = ({ leaderEpoch, answers, log }) => [leaderEpoch, answers, log.endOffset, log.highWatermark].join();
    if (facts(onTime) !== facts(before)) return skip('the leader or the log has changed before the cleaner ran');
    const isCleaned = ({ log }) => log.cleaned?.cleaning !== before.log.cleaned?.cleaning;
    const isOnTime = !isCleaned(early) && isCleaned(onTime) === (cleansAtMs !== null);
    if (cleansAtMs !== undefined) expect('the cleaner runs on time', isOnTime, compaction);
    const values = await copy.consume();
    if (values.length === 0) return skip('a consumer reads nothing of the compacted log');
    const isKept = ({ offset, value }) => offset < openOffset || values.includes(value);
    expect('the open segment stays', stored.every(isKept), [compaction, values]);
  }
}

/** The partitions that store groups and transactions, each with its effect and with a client of its coordinator. */
const internalPartitions = [
  ['__consumer_offsets', 0, 'no-commits', (cluster: Probe) => commits(cluster, 'h')],
  ['__consumer_offsets', 1, 'no-commits', (cluster: Probe) => commits(cluster, 'g')],
  ['__transaction_state', 0, 'no-transactions', writesTransaction],
] as const;

export async function judgeInternalRepairs(hearing: Hearing, cluster: Probe): Promise<void> {
  const { expect, skip } = hearing;
  for (const [topic, partition, effect, servesClient] of internalPartitions) {
    const internal = cluster.at(topic, partition);
    if (!internal.exists) continue;
    const answer: PartitionAnswer = await internal.json(`explain ${internal.name}`);
    await judgeInternalLeader(hearing, internal, answer);
    const repair = answer.writes.recovery?.repair;
    if (!repair) continue;
    await cluster.withCopy(async (copy) => {
      await runRepair(hearing, copy, repair);
      copy.wait();
      const { effects }: PartitionAnswer = await copy.json(`explain ${internal.name}`);
      expect('a repair ends the effect', !effects.some(({ kind }) => kind === effect), repair);
      if (
        effects.length > 0 ||
        copy.hasCutLinks ||
        !copy.exists ||
        !copy.state().answers ||
        !(await copy.confirmsWrite())
      )
        return skip('a client of a repaired coordinator also needs a healthy topic');
      expect('a repaired coordinator serves clients', await servesClient(copy), [internal.name, repair]);
    });
  }
}

async function judgeInternalLeader(hearing: Hearing, internal: Probe, { next, waysOut = [] }: PartitionAnswer) {
  const { expect } = hearing;
  if (next)
    await internal.withCopy(async (copy) => {
      copy.waitUntil(next.atMs);
      expect('the next leader comes', copy.state().leader === next.leader, [internal.name, next]);
    });
  const goneIn = async (cluster: Probe) =>
    (await ledgerOf(cluster)).filter(({ fate }) => fate === 'lost' || fate === 'never acknowledged');
  for (const solution of waysOut)
    await internal.withCopy(async (copy) => {
      await runFix(hearing, copy, solution);
      await copy.restore();
      const before = (await goneIn(internal)).map(({ leaderEpoch, offset }) => `${leaderEpoch}:${offset}`);
      const unnamed = (await goneIn(copy))
        .filter(({ leaderEpoch, offset }) => !before.includes(`${leaderEpoch}:${offset}`))
        .filter(({ offset }) => !solution.lost.some((each) => each.offset === offset));
      expect('a fix of an internal partition names its price', unnamed.length === 0, { unnamed, solution });
    });
}
