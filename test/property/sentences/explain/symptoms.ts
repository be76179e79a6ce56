import { type Hearing, introduction, type Judges, judge, type Verdict } from '../judge';
import { isInternal, type Moment, type Partition } from '../moment';
import { isBlocked } from '../status/internalTopics';
import { hasNoLeader, hasSession, holdsForAll, isFrozenWithoutController, lacksReplicas, runs } from '../trials';
import { counted, type Nodes, nodes, number, otherSentence, partitionName, restOfLine, textLike } from '../values';

/** The partition that the page, or this part of it, is about. */
export const partitionOf = ({ now, subject }: Hearing): Partition => now.partition(subject);

/** No client may write to Kafka's own topics. */
export async function failsWrite(now: Moment, partition: Partition, acks = 'all'): Promise<Verdict> {
  if (isInternal(partition)) return isBlocked(now, partition) || (now.hasFault('cut') ? undefined : false);
  return (await now.write(partition.name, acks)) !== 'confirmed';
}

/** After a lost response, a producer that tries again succeeds. */
export async function takesWrite(now: Moment, name: string): Promise<boolean> {
  const cleared = now.hasFault('lose-ack')
    ? await now.after(`kafka-lab produce ${name.replace('-', ' x --partition ')}`)
    : now;
  return cleared.takesWrite(name);
}

/** Only a cut link hides an epoch from a leader. It then still takes a write with acks=1. */
export function leadsInOldEpoch(now: Moment, partition: Partition, id: number | null): Verdict | Promise<Verdict> {
  if (partition.listedLeader !== id || !now.hasFault('cut')) return false;
  return isInternal(partition) ? undefined : now.takesWrite(partition.name, '1');
}

/** A leader that has missed a decision knows a larger ISR. */
export const waitsFor = (now: Moment, partition: Partition, { ids }: Nodes) =>
  ids.every((id) => (now.hasFault('cut') ? partition.replicas : partition.isr).includes(id)) &&
  failsWrite(now, partition);

const isOutOfSync = (hearing: Hearing, { ids }: Nodes) => {
  const { replicas, isr } = partitionOf(hearing);
  return ids.every((id) => runs(hearing.now.node(id)) && replicas.includes(id) && !isr.includes(id));
};

const withoutController = judge([], ({ now }) => isFrozenWithoutController(now));
const withoutBrokers = judge([], ({ now }) => !now.brokers.some(hasSession));

/** Such as "2 partitions without a leader (a-0, a-1)". The named ones must have the trouble. */
const troubled = (has: (now: Moment, partition: Partition) => Verdict | Promise<Verdict>) =>
  judge([counted('partition'), textLike('[^)]+')], ({ now }, count, names) => {
    const named = names.match(/\w+-\d+/g)!.map((name) => now.partition(name));
    return named.length <= count && holdsForAll(named.slice(0, 2), (each) => has(now, each));
  });

export const symptomJudges: Judges = {
  '{0} has no leader.': judge([partitionName], ({ now }, name) => now.partition(name).listedLeader === null),
  'Broker {0} leads {1}, but has missed its new leader epoch.': judge([number, partitionName], ({ now }, id, name) =>
    leadsInOldEpoch(now, now.partition(name), id),
  ),
  'Broker {0} leads {1}, but does not answer.': judge(
    [number, partitionName],
    ({ now }, id, name) => now.partition(name).listedLeader === id && failsWrite(now, now.partition(name), '1'),
  ),
  'The leader of {0} refuses every record as too large.': judge(
    [partitionName],
    async ({ now }, name) => (await now.write(name, '1')) === 'refused',
  ),
  'Writes to {0} with acks=all wait. Still in the ISR, but not keeping up: {1}.': judge(
    [partitionName, nodes],
    ({ now }, name, followers) => waitsFor(now, now.partition(name), followers),
  ),
  'The leader refuses acks=all: the ISR of {0} has {1}, but min.insync.replicas requires {2}.': judge(
    [partitionName, counted('broker'), number],
    ({ now }, name, count, needed) => {
      const partition = now.partition(name);
      return partition.isr.length === count && partition.minIsr === needed && failsWrite(now, partition);
    },
  ),
  'The ISR of {0} lacks replica {1}: {2}.': judge([partitionName, number, restOfLine], ({ now }, name, id, reason) => {
    const { replicas, isr } = now.partition(name);
    const fitsProcess = /stopped|killed|frozen|not running|power/.test(reason) ? !runs(now.node(id)) : true;
    return replicas.includes(id) && !isr.includes(id) && fitsProcess;
  }),
  'Started, but still catching up: {0}.': judge([nodes], isOutOfSync),
  'Alive, but not in sync: {0}.': judge([nodes], isOutOfSync),
  'Alive, but not in sync: {0}. {1}': judge([nodes, otherSentence], isOutOfSync),
  'It has only one replica, so no other broker can take over.': judge(
    [],
    (hearing) => partitionOf(hearing).replicas.length === 1,
  ),
  'No controller is active, and only a controller can elect leaders.': withoutController,
  'No controller can elect leaders without ZooKeeper.': withoutController,
  'No broker has started yet. Start one with: kafka-server-start FILE': withoutBrokers,
  'No broker has started yet. Start ZooKeeper with zookeeper-server-start, then run kafka-server-start.':
    withoutBrokers,
  '{0} without a leader ({1})': troubled((now, each) => hasNoLeader(each) || failsWrite(now, each, '1')),
  '{0} where acks=all fails or waits ({1})': troubled(failsWrite),
  '{0} with a replica out of sync ({1})': troubled((_, each) => lacksReplicas(each)),
  '{0} with an unfinished move ({1})': troubled((_, each) => lacksReplicas(each)),
  'kafka-lab finds nothing that fails now.': judge([], ({ now }) => {
    const samples = new Map(now.partitions.map((each) => [`${each.topic} ${each.leader}`, each]));
    if (now.partitions.some(lacksReplicas)) return false;
    return holdsForAll([...samples.values()], ({ name }) => takesWrite(now, name));
  }),
  'Every partition has a leader and a full ISR.': judge([], ({ now, subject }) =>
    now.partitions.filter(({ topic }) => topic === subject).every((each) => !lacksReplicas(each)),
  ),
  'kafka-lab has found no cause.': judge([], ({ lines }) => !lines.some((line) => line.startsWith('A cancelled'))),
  'In all, this affects {0}.': introduction,
  'Also affected: {0}.': introduction,
  'The groups in {0} cannot join or commit.': judge([partitionName], ({ now }, name) =>
    failsWrite(now, now.partition(name)),
  ),
  'The transactions in {0} cannot start or end.': judge([partitionName], ({ now }, name) =>
    failsWrite(now, now.partition(name)),
  ),
};
