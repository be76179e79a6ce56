import { isBeingReassigned, noLeader, type Partition, type Topic } from '../../model/cluster';
import { linkedBrokerIds } from '../../model/liveness';
import type { Turn } from '../../model/turn';
import { type PartitionWriter, partitionWriter } from './partitionWriter';

/**
 * TopicDeletionManager: deletes the topics that are marked for deletion. A topic must wait until every broker has
 * deleted its replicas of the topic. A reassignment alone does not delay that.
 */
export function resumeDeletions(turn: Turn): void {
  const stateWriter = partitionWriter(turn);
  // A killed or unreachable broker counts as online until its session expires, but it deletes nothing.
  const linkedIds = linkedBrokerIds(turn);
  const canDelete = (partition: Partition) =>
    partition.replicas.every(stateWriter.onlineIn(partition)) && partition.replicas.every((id) => linkedIds.has(id));
  for (const topic of turn.deletingTopics()) {
    const partitions = turn.partitions(topic);
    if (partitions.every(canDelete)) removeTopic(turn, topic);
    else if (!partitions.some(isBeingReassigned))
      for (const partition of partitions) takeOffline(turn, stateWriter, partition);
  }
}

/** Deletes a topic's znodes and configurations. A ConfigRecord with the value null deletes one configuration. */
export function removeTopic(turn: Turn, { topicId, name: resourceName }: Topic): void {
  for (const name of turn.configs('topic', resourceName).keys())
    turn.emit({ type: 'ConfigRecord', resourceType: 'topic', resourceName, name, value: null });
  turn.emit({ type: 'RemoveTopicRecord', topicId, name: resourceName });
}

/**
 * While a deletion waits for a broker, the live replicas go offline, in the order of their broker ids
 * (onPartitionDeletion). They leave the ISR, except for the last one.
 */
function takeOffline(turn: Turn, stateWriter: PartitionWriter, partition: Partition): void {
  const isOnline = stateWriter.onlineIn(partition);
  for (const id of [...partition.replicas].sort((a, b) => a - b)) {
    const current = turn.partitionById(partition.topicId, partition.partition)!;
    const isAlreadyOffline = current.isr.length === 1 && current.leader === noLeader;
    if (isOnline(id) && !isAlreadyOffline) stateWriter.removeFromIsr(current, id, 'topic-deleted');
  }
}
