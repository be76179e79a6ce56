import { partitionText } from '../../../base/protocol/topicPartition';
import { offeredCommand, type Phrase } from '../../../base/text/phrase';
import { optionValue } from '../../../base/typedCall';
import { nextExpiryMs } from '../../../sim/cluster/nodes';
import { isByCommand, isLagCause } from '../../../sim/model/causes';
import { type ClusterNode, noLeader, type Partition } from '../../../sim/model/cluster';
import { uncleanElectionEnabled } from '../../../sim/model/effectiveConfig';
import type { HistoryEntry } from '../../../sim/model/history';
import { isDownWithSession } from '../../../sim/model/liveness';
import type { RecordCause, RecordOf, RecordType } from '../../../sim/model/records';
import type { StoredCluster } from '../../../sim/model/storedCluster';
import { causePhrase, commandOrReason } from '../../../sim/story/causeText';
import { isrRemovals } from '../../../sim/story/partitionStory';
import { zooKeeperFailureOf } from '../../../sim/story/zooKeeperFailure';
import { readKafkaCall } from '../command/arguments/kafkaCall';
import { nodeProblem } from '../obstacles/nodeObstacles';
import type { Obstacle, ObstacleTable } from '../obstacles/obstacle';
import { fetchObstacle } from '../obstacles/replicaObstacles';
import { NotFoundError } from './notFoundError';

/**
 * A command changes a leader or an ISR only indirectly, so the text says "after the command" and not "by the command".
 */
export const afterCause = (cause: RecordCause): Phrase =>
  isByCommand(cause) ? ['after the command {0}', commandOrReason(cause)] : causePhrase(cause);

/** The error of a check about a topic that does not exist. `view` is undefined for a real cluster. */
export function topicNotFound(view: StoredCluster | undefined, name: string): NotFoundError {
  let cause: RecordCause | undefined;
  for (const entry of view ? view.past.recordsOfTopic(name) : [])
    if (entry.record.type === 'RemoveTopicRecord') cause = entry.cause;
  return new NotFoundError(['there is no topic {0}', name], cause ? [['it was deleted {0}', causePhrase(cause)]] : []);
}

/** The `nodeProblem` of each node that has one. `ids` defaults to all nodes. */
export function nodeProblems(view: StoredCluster, ids?: readonly number[]): readonly Phrase[] {
  return (ids ?? view.nodes().map(({ id }) => id))
    .map((id) => nodeProblem(view, id))
    .filter((problem) => problem !== undefined);
}

/** Why a partition has no running leader. */
export function whyOffline(view: StoredCluster, partition: Partition): readonly Phrase[] {
  if (partition.leader !== noLeader)
    return [nodeProblem(view, partition.leader) ?? ['broker {0} leads it', partition.leader]];
  const candidates = [...new Set([...partition.isr, ...partition.elr])];
  if (candidates.length === 0) return [];
  return [...nodeProblems(view, candidates), ['only {0} may lead it', candidates.join()]];
}

/** Why brokers are not in a partition's ISR, one reason for each broker. */
export function whyOutOfSync(view: StoredCluster, partition: Partition, ids: readonly number[]): readonly Phrase[] {
  return ids.map((id): Phrase => {
    if (!partition.replicas.includes(id))
      return ['broker {0} has no replica (the replicas are {1})', id, partition.replicas.join()];
    const problem = nodeProblem(view, id);
    if (problem !== undefined) return problem;
    const removal = lastIsrRemoval(view, partition, id);
    const obstacle = fetchObstacle(view, partition, id);
    if (obstacle && !(removal && hasCaused(obstacle, removal, view.node(id)!))) return obstacle.text;
    const reason: Phrase = removal
      ? ['broker {0} left the ISR {1}', id, afterCause(removal.cause)]
      : ['broker {0} has not joined the ISR', id];
    const isCatchingUp = view.node(id)?.catchUpSinceMs !== null;
    return isCatchingUp ? ['{0}, and is catching up ({1})', reason, offeredCommand('recovery', ['settle'])] : reason;
  });
}

/** The kinds for which a check tells when the replica left the ISR, if they have put it out. It names the others. */
const tellsHistory: ObstacleTable<boolean> = {
  'missing-broker': false,
  'never-started': false,
  'not-running': false,
  frozen: false,
  'full-disk': false,
  'failed-dir': true,
  joining: false,
  'blocked-heartbeats': false,
  'missed-decisions': false,
  'zookeeper-down': false,
  'zookeeper-emptied': false,
  'no-voter-list': false,
  'no-controller': false,
  'no-leader': false,
  cut: false,
  delay: true,
  'wrong-address': false,
  unreachable: true,
  'slow-follower': true,
  'catching-up': false,
  throttle: true,
};

/** Whether the removal from the ISR came from this very obstacle. Otherwise its cause has been repaired since. */
function hasCaused(
  { kind, sinceMs }: Obstacle,
  { timeMs, cause }: HistoryEntry,
  { processSinceMs }: ClusterNode,
): boolean {
  if (!tellsHistory[kind] || sinceMs === undefined || Math.max(sinceMs, processSinceMs) >= timeMs) return false;
  return cause.kind !== 'due' || cause.rule !== 'session-expired';
}

/** Why brokers are still in a partition's ISR. */
export function whyInSync(view: StoredCluster, ids: readonly number[]): readonly Phrase[] {
  return ids.map(
    (id) =>
      undetectedFailure(view, id) ??
      nodeProblem(view, id) ?? ['broker {0} is running, and the leader has not removed it from the ISR', id],
  );
}

/**
 * Describes a broker whose process does not run, but whose session has not expired. Such a broker still
 * leads its partitions. Undefined for any other broker.
 */
export function undetectedFailure(view: StoredCluster, id: number): Phrase | undefined {
  const node = view.node(id);
  const problem = node && isDownWithSession(node) ? nodeProblem(view, id) : undefined;
  if (problem && zooKeeperFailureOf(view)) return ['{0}, and the cluster cannot notice it without ZooKeeper', problem];
  if (problem && node && nextExpiryMs(view, node) === null)
    return ['{0}, and no controller is active that could notice it', problem];
  return (
    problem && [
      '{0}, and the cluster has not noticed yet ({1})',
      problem,
      offeredCommand('recovery', ['clock', 'advance', '20s']),
    ]
  );
}

export function whyNotLeading(view: StoredCluster, partition: Partition, id: number): readonly Phrase[] {
  const isAvailableReplica = partition.replicas.includes(id) && !nodeProblem(view, id);
  const isWaiting = partition.leader === noLeader && isAvailableReplica;
  if (isWaiting && !view.controller.isAvailable(view))
    return [['no controller is active that could elect broker {0}', id]];
  if (isWaiting && uncleanElectionEnabled(view, partition.topic))
    return [
      [
        'unclean election is enabled, but the controller has not checked yet ({0})',
        offeredCommand('recovery', ['clock', 'advance', '5m']),
      ],
    ];
  const removal = isWaiting && !partition.isr.includes(id) && lastIsrRemoval(view, partition, id);
  if (removal)
    return [
      ['{0}, so a clean election cannot choose it', ['broker {0} left the ISR {1}', id, afterCause(removal.cause)]],
    ];
  if (!partition.isr.includes(id))
    return whyOutOfSync(view, partition, [id]).map((why): Phrase => ['{0}, so a clean election cannot choose it', why]);
  const problem = nodeProblem(view, id);
  if (problem !== undefined) return [problem];
  if (id === partition.replicas[0] && !nodeProblem(view, partition.leader))
    return [['broker {0} is in sync again, but no preferred election has run since then', id]];
  return whyLeading(view, partition);
}

export function whyLeading(view: StoredCluster, partition: Partition): readonly Phrase[] {
  const problem = undetectedFailure(view, partition.leader);
  if (problem !== undefined) return [problem];
  const cause = causeOfLastElection(view, partition);
  const isCreation = cause?.kind === 'command' && optionValue(readKafkaCall(cause.words), 'create') !== undefined;
  if (isCreation && partition.leader !== noLeader)
    return [['broker {0} has been the leader since the topic was created', partition.leader]];
  return cause && partition.leader !== noLeader
    ? [['broker {0} became the leader {1}', partition.leader, afterCause(cause)]]
    : [];
}

/** The cause of the last change of a partition's leader. */
export function causeOfLastElection(
  view: StoredCluster,
  { topic, topicId, partition }: Partition,
): RecordCause | undefined {
  let cause: RecordCause | undefined;
  let leader: number | undefined;
  for (const { record, cause: recordCause } of view.past.recordsOfTopic(topic, partition)) {
    if (record.type !== 'PartitionRecord' && record.type !== 'PartitionChangeRecord') continue;
    if (record.topicId !== topicId || record.partitionId !== partition || record.leader === undefined) continue;
    if (record.leader !== leader) cause = recordCause;
    leader = record.leader;
  }
  return cause;
}

/** Why a broker leads too many partitions, or too few: the latest election that gave it one, or took one from it. */
export function whyLeadsSoMany(view: StoredCluster, id: number, isTooMany: boolean): readonly Phrase[] {
  const problem = isTooMany ? undetectedFailure(view, id) : nodeProblem(view, id);
  if (problem) return [problem];
  // The partitions that the broker leads or has led, in the order of their last elections.
  const elected = new Map<
    string,
    { readonly topicId: string; readonly partitionId: number; readonly leader: number }
  >();
  for (const { record } of view.history(['PartitionRecord', 'PartitionChangeRecord'])) {
    const { topicId, partitionId, leader } = record as RecordOf<'PartitionRecord' | 'PartitionChangeRecord'>;
    const key = `${topicId}-${partitionId}`;
    if (leader === undefined || leader === elected.get(key)?.leader) continue;
    if (elected.delete(key) || leader === id) elected.set(key, { topicId, partitionId, leader });
  }
  for (const { topicId, partitionId, leader } of [...elected.values()].reverse()) {
    const partition = (leader === id) === isTooMany && view.partitionById(topicId, partitionId);
    if (partition) return whyLeading(view, partition).map((why) => ['{0}: {1}', partitionText(partition), why]);
  }
  return [];
}

/** The cause of the last record of these types that `matches` accepts. */
export function causeOfLast<Type extends RecordType>(
  view: StoredCluster,
  types: readonly Type[],
  matches: (record: RecordOf<Type>) => boolean,
): RecordCause | undefined {
  let lastOffset: number | undefined;
  for (const { record, offset } of view.history(types)) if (matches(record as RecordOf<Type>)) lastOffset = offset;
  const [entry] = lastOffset === undefined ? [] : view.past.records({ firstOffset: lastOffset, lastOffset });
  return entry?.cause;
}

function lastIsrRemoval(view: StoredCluster, partition: Partition, id: number): HistoryEntry | undefined {
  const removals = isrRemovals(view.past.recordsOfTopic(partition.topic, partition.partition), partition);
  const removal = [...removals].findLast(({ brokers }) => brokers.includes(id));
  const cause = removal?.cause;
  if (!removal || !cause || !isLagCause(cause) || cause.node.id === id) return removal;
  // The timer of one follower removes all that lag.
  return { ...removal, cause: { ...cause, rule: 'fell-behind', node: { ...cause.node, id } } };
}
