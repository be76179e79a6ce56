import { consume, isServed } from '../clients';
import { type Hearing, type Judges, judge, partOfValue } from '../judge';
import { idsIn, isInternal } from '../moment';
import { aWhileMs, isDisturbed, refuses, runs } from '../trials';
import { counted, nodes, number, partitionName, textLike, word } from '../values';
import { failsWrite, leadsInOldEpoch, partitionOf, takesWrite, waitsFor } from './symptoms';

const ids = textLike('[\\d,]+?(?=, )|none');

function isDescribedAs(
  { now }: Hearing,
  name: string,
  leader: string,
  replicas: string,
  isr: string,
  _: number,
  elr = '',
) {
  const partition = now.partition(name);
  const sorted = (text: string) => idsIn(text).sort().join();
  return (
    `${partition.listedLeader ?? 'none'}` === leader &&
    partition.replicas.join() === replicas &&
    partition.isr.join() === sorted(isr) &&
    partition.elr.toSorted().join() === sorted(elr)
  );
}

const endsAt = (hearing: Hearing, brokers: readonly number[], offset: number) =>
  brokers.every((id) => (partitionOf(hearing).logs.find(({ broker }) => broker === id)?.endOffset ?? 0) === offset);

/** What a write with acks=all comes to, if the producer tries again until its time is over. */
async function succeedsInTheEnd(hearing: Hearing): Promise<boolean | undefined> {
  const { now } = hearing;
  const partition = partitionOf(hearing);
  if (!now.partitions.includes(partition) || isDisturbed(now, 2 * aWhileMs) || now.hasFault('full-disk'))
    return undefined;
  const { result } = await now.after(
    `kafka-lab produce ${partition.topic} probe --partition ${partition.number} --acks all`,
  );
  return result.exitCode === 0;
}

/** A producer that tries again can outlast an ISR that is too small for a while. A write in that while must fail. */
async function failsWithSmallIsr(hearing: Hearing): Promise<boolean | undefined> {
  const hasSucceeded = await succeedsInTheEnd(hearing);
  if (hasSucceeded !== true) return hasSucceeded === undefined ? undefined : true;
  for (let ms = 1000; ms <= aWhileMs; ms += 1000) {
    const then = await hearing.now.after(`kafka-lab clock advance ${ms}ms`);
    const partition = then.partition(partitionOf(hearing).name);
    if (refuses(partition)) return failsWrite(then, partition);
  }
  return false;
}

const source = textLike("set for the topic|the brokers' value|the controller's value");

/** Whether the topic has this setting of its own, as `kafka-configs` says. */
async function hasSource({ now, subject }: Hearing, name: string, named: string) {
  if (!now.server) return undefined;
  const { out } = await now.ask(`kafka-configs ${now.server} --describe --topic ${now.partition(subject).topic}`);
  return out.includes(`  ${name}=`) === (named === 'set for the topic');
}

const hasIsrSize = (hearing: Hearing, size: number, minIsr: number) =>
  partitionOf(hearing).isr.length === size && partitionOf(hearing).configuredMinIsr === minIsr;

/** The ledger knows which disks have each record. */
async function completeReplicas(hearing: Hearing): Promise<readonly number[]> {
  const { name, replicas } = partitionOf(hearing);
  const { records } = await hearing.now.data(`ledger ${name}`);
  // A lost record is still at stake while a disk has it.
  const committed = records.filter(
    ({ fate, heldBy }) => fate === 'committed' || (fate === 'lost' && heldBy.length > 0),
  );
  return replicas.filter((id) => committed.every(({ heldBy }) => heldBy.includes(id)));
}

const uncleanSetting = (value: boolean) =>
  judge([word, source], (hearing, setting, from) => {
    const name = 'unclean.leader.election.enable';
    return setting === `${name}=${value}` && hasSource(hearing, name, from);
  });

const isBehind = judge([number, number, number], (hearing, id) => !partitionOf(hearing).isr.includes(id));
const hasNoController = judge([], ({ now }) => !now.stored.controller.available || now.hasFault('cut'));

export const partitionPageJudges: Judges = {
  'It has never had a leader, so it has no records.': judge([], async (hearing) => {
    const events = await hearing.now.data(`events ${hearing.subject} --all`);
    return partitionOf(hearing).logs.length === 0 && !events.some(({ kind }) => /election|offline/.test(kind));
  }),
  '{0}: leader {1}, replicas {2}, ISR {3}, leader epoch {4}': judge(
    [partitionName, word, ids, ids, textLike('-?\\d+')],
    isDescribedAs,
  ),
  '{0}: leader {1}, replicas {2}, ISR {3}, ELR {5}, leader epoch {4}': judge(
    [partitionName, word, ids, ids, number, ids],
    isDescribedAs,
  ),
  'It has no leader': judge([], (hearing) => partitionOf(hearing).listedLeader === null),
  'Broker {0} leads it': judge([number], (hearing, id) => partitionOf(hearing).listedLeader === id),
  'Broker {0} is not in the ISR': judge([number], (hearing, id) => !partitionOf(hearing).isr.includes(id)),
  'On {0}, the disk has no record of this partition.': judge([nodes], (hearing, named) =>
    endsAt(hearing, named.ids, 0),
  ),
  'On {0}, the log ends at offset {1}, and all of it is on the disk.': judge(
    [nodes, number],
    (hearing, named, offset) => endsAt(hearing, named.ids, offset),
  ),
  'On {0}, the log ends at offset {1}, and the disk at {2}. A power failure would remove {3} there.': judge(
    [nodes, number, number, counted('record')],
    async (hearing, named, offset, diskOffset, count) => {
      const now = await hearing.now.after(`kafka-lab fault power-off ${named.ids.join(' ')}`);
      return (
        endsAt(hearing, named.ids, offset) &&
        count === offset - diskOffset &&
        endsAt({ ...hearing, now }, named.ids, diskOffset)
      );
    },
  ),
  'Last in the ISR: {0}.': judge([nodes], (hearing, named) => {
    const { isr, replicas } = partitionOf(hearing);
    return isr.length > 0 ? isr.join() === named.ids.toSorted().join() : named.ids.every((id) => replicas.includes(id));
  }),
  'No disk has all committed records, so every leader lacks some.': judge([], async (hearing) => {
    const lost = await hearing.now.lostRecords(hearing.subject);
    return lost.length > 0 || (await completeReplicas(hearing)).length === 0;
  }),
  'Every replica has all committed records.': judge(
    [],
    async (hearing) => (await completeReplicas(hearing)).length === partitionOf(hearing).replicas.length,
  ),
  'Only {0} can lead without losing committed records.': judge(
    [nodes],
    async (hearing, named) => (await completeReplicas(hearing)).toSorted().join() === named.ids.toSorted().join(),
  ),
  'The controller may elect it, because of {0} ({1}).': uncleanSetting(true),
  'The controller does not elect it, because of {0} ({1}).': uncleanSetting(false),
  'It is in sync, but a preferred election has failed in a dry run.': judge([], async ({ now }) => {
    const election = '--election-type preferred --all-topic-partitions';
    // The tool may ask any broker.
    for (const { address } of now.brokers.filter(runs))
      if ((await now.ask(`kafka-leader-election --bootstrap-server ${address} ${election}`)).exitCode !== 0)
        return true;
    return now.hasFault('cut') ? undefined : false;
  }),
  'The leader can still take writes in its old epoch. A follower in the new epoch does not copy them.': judge(
    [],
    (hearing) => leadsInOldEpoch(hearing.now, partitionOf(hearing), partitionOf(hearing).listedLeader),
  ),
  'Writes with acks=all wait. Still in the ISR, but not keeping up: {0}.': judge([nodes], (hearing, followers) =>
    waitsFor(hearing.now, partitionOf(hearing), followers),
  ),
  'That is the ISR which the leader knows. It has not learned of the smaller one.': hasNoController,
  'The ISR cannot shrink while the leader reaches no active controller. Until then these writes time out.':
    hasNoController,
  'The ISR cannot shrink while the leader reaches no active controller. These writes may time out.': hasNoController,
  'The ISR cannot grow while the leader reaches no active controller.': hasNoController,
  'In a dry run, such a write was not confirmed in time.': judge([], (hearing) =>
    failsWrite(hearing.now, partitionOf(hearing)),
  ),
  'They fail when the ISR has fewer than {0}, because min.insync.replicas is {1}.': judge(
    [counted('broker'), number],
    (hearing, _, minIsr) => partitionOf(hearing).configuredMinIsr === minIsr && failsWithSmallIsr(hearing),
  ),
  'They succeed when each such follower has the record or has left the ISR. Writes with acks=1 do not wait.': judge(
    [],
    (hearing) => (hearing.now.hasFault('cut') ? undefined : succeedsInTheEnd(hearing)),
  ),
  'The leader refuses acks=all (NOT_ENOUGH_REPLICAS): the ISR size is {0}, but min.insync.replicas is {1} ({2}).':
    judge(
      [number, number, source],
      async (hearing, size, minIsr, from) =>
        hasIsrSize(hearing, size, minIsr) &&
        (await hasSource(hearing, 'min.insync.replicas', from)) !== false &&
        failsWrite(hearing.now, partitionOf(hearing)),
    ),
  'They succeed, even with acks=all: the ISR size is {0}, and min.insync.replicas is {1} ({2}).': judge(
    [number, number, source],
    async (hearing, size, minIsr, from) => {
      if (!hasIsrSize(hearing, size, minIsr) || (await hasSource(hearing, 'min.insync.replicas', from)) === false)
        return false;
      const isOnlyAboutLeader = hearing.lines.some((line) => /^Clients .* cannot reach the leader/.test(line));
      return isOnlyAboutLeader || isInternal(partitionOf(hearing))
        ? undefined
        : takesWrite(hearing.now, hearing.subject);
    },
  ),
  'The replication factor is {0}, and this release never requires more in-sync replicas than that.': judge(
    [number],
    (hearing, count) => partitionOf(hearing).replicas.length === count && partitionOf(hearing).minIsr === count,
  ),
  'Consumers see no new record until the ISR is large enough, even if it was written with acks=1.': judge(
    [],
    async (hearing) => {
      const { name, topic, number: index, isr } = partitionOf(hearing);
      const written = await hearing.now.after(`kafka-lab produce ${topic} probe --partition ${index} --acks 1`);
      const then = await written.later(2000);
      if (!isServed(then, then.partition(name)) || then.partition(name).isr.length !== isr.length) return undefined;
      return ![...(await consume(written, written.partition(name))).values()].includes('probe');
    },
  ),
  // These say why a move waits.
  'broker {0} is still copying the missing {1} bytes, at {2} bytes/s': isBehind,
  'the fault slow-follower keeps broker {0} from fetching': judge([number], ({ now }, id) =>
    now.stored.faults.some(({ kind, target }) => kind === 'slow-follower' && target === String(id)),
  ),
  'set for the topic': partOfValue,
  "the brokers' value": partOfValue,
  "the controller's value": partOfValue,
};
