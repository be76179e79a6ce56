import { type Hearing, introduction, type Judges, judge, partOfValue, type Verdict } from '../judge';
import { isInternal, type Moment, type Partition } from '../moment';
import { isBlocked } from '../status/internalTopics';
import { hasSession, holdsForAll, isFrozenWithoutController, lacksReplicas, runs } from '../trials';
import { counted, type Nodes, nodes, number, otherSentence, partitionName, textLike } from '../values';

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

export const isOutOfSync = (hearing: Hearing, { ids }: Nodes) => {
  const { replicas, isr } = partitionOf(hearing);
  return ids.every((id) => runs(hearing.now.node(id)) && replicas.includes(id) && !isr.includes(id));
};

const withoutController = judge([], ({ now }) => isFrozenWithoutController(now));
const withoutBrokers = judge([], ({ now }) => !now.brokers.some(hasSession));

const hasNoAnswer = async (now: Moment, partition: Partition): Promise<Verdict> =>
  partition.listedLeader !== null &&
  (now.hasFault('cut') && !isInternal(partition) && (await now.takesWrite(partition.name, '1'))
    ? undefined
    : failsWrite(now, partition, '1'));

const troubles: Record<string, (now: Moment, partition: Partition) => Verdict | Promise<Verdict>> = {
  'no leader': (_, each) => each.listedLeader === null,
  'leader does not answer': hasNoAnswer,
  'acks=all fails or waits': failsWrite,
  'unfinished reassignment': (_, each) => lacksReplicas(each),
  'replica out of sync': (_, each) => lacksReplicas(each),
};

export const symptomJudges: Judges = {
  ...Object.fromEntries(Object.keys(troubles).map((label) => [label, partOfValue])),
  '{0} in {1} ({2})': judge(
    [textLike(Object.keys(troubles).join('|')), counted('partition'), textLike('[^)]+')],
    ({ now }, label, count, names) => {
      const named = names.match(/\w+-\d+/g)!.map((name) => now.partition(name));
      return named.length <= count && holdsForAll(named.slice(0, 2), (each) => troubles[label]!(now, each));
    },
  ),
  'In all, this affects: {0}.': introduction,
  '{0} replicas need as many brokers, but the cluster has {1}.': judge(
    [number, counted('broker')],
    async ({ now }, replicas, count) => {
      const created = await now.ask(`kafka-topics ${now.server} --create --topic new --replication-factor ${replicas}`);
      return count === now.brokers.length && created.exitCode !== 0;
    },
  ),
  'Broker {0} leads {1}, but has missed its new leader epoch.': judge([number, partitionName], ({ now }, id, name) =>
    leadsInOldEpoch(now, now.partition(name), id),
  ),
  'Alive, but not in sync: {0}. {1}': judge([nodes, otherSentence], isOutOfSync),
  'No controller is active, and only a controller can elect leaders.': withoutController,
  'No broker has started yet. Start one with: {0}': withoutBrokers,
  'No broker has started yet. Start ZooKeeper with zookeeper-server-start, then run kafka-server-start.':
    withoutBrokers,
  'The groups in {0} cannot join or commit.': judge([partitionName], ({ now }, name) =>
    failsWrite(now, now.partition(name)),
  ),
  'The transactions in {0} cannot start or end.': judge([partitionName], ({ now }, name) =>
    failsWrite(now, now.partition(name)),
  ),
};
