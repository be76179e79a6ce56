import { noLeader as noController } from '../../model/cluster';
import { isBroker, isConsideredAlive, isHeartbeating } from '../../model/liveness';
import type { Turn } from '../../model/turn';
import { processAdminZnodes } from './adminZnodes';
import { resumeDeletions } from './deletions';
import { electForOfflinePartitions, partitionWriter, removeReplicas } from './partitionWriter';
import { resumeReassignments } from './reassignment';

/**
 * Elects a controller after /controller was deleted. In Kafka the first broker that creates the znode wins, which is
 * random. We choose the broker that registered last, as seen in runs of real Kafka. Without a live broker there is no
 * controller.
 * @param resigningId the old controller. It must resign first, so it wins only if there is no other broker.
 */
export function electController(turn: Turn, resigningId?: number): void {
  const candidates = turn.nodes().filter((node) => isBroker(node) && isConsideredAlive(node) && isHeartbeating(node));
  candidates.sort(
    (a, b) => Number(a.id === resigningId) - Number(b.id === resigningId) || b.brokerEpoch - a.brokerEpoch,
  );
  const candidateIds = candidates.map(({ id }) => id).sort((a, b) => a - b);
  if (candidates[0]) becomeController(turn, candidates[0].id, candidateIds);
  else
    turn.emit({
      type: 'ControllerChangeRecord',
      controllerId: noController,
      epoch: turn.activeController().epoch,
      sinceMs: turn.nowMs,
    });
}

/**
 * A broker becomes controller (KafkaController.onControllerFailover). The epoch grows. Replicas of dead brokers go
 * offline, then partitions without a live leader get one: the replica state machine runs before the partition state
 * machine.
 * @param candidates the brokers that have tried to create /controller
 */
export function becomeController(turn: Turn, brokerId: number, candidates: readonly number[]): void {
  turn.emit({
    type: 'ControllerChangeRecord',
    controllerId: brokerId,
    epoch: turn.activeController().epoch + 1,
    sinceMs: turn.nowMs,
    reasons: [{ kind: 'controller-race', candidates }],
  });
  // If a user has removed a topic's znode under /admin/delete_topics, the new controller does not know of the deletion.
  // A record with `mark: 'missed'` cancels the deletion.
  for (const { topicId, markedForDeletion } of turn.deletingTopics())
    if (!markedForDeletion) turn.emit({ type: 'TopicDeletionRecord', topicId, mark: 'missed' });
  syncWithZooKeeper(turn);
}

/**
 * Compares the cluster with ZooKeeper's data about brokers, partitions and requests under /admin. A new controller does
 * this. So does a frozen controller that resumes before its session expires.
 */
export function syncWithZooKeeper(turn: Turn): void {
  // A broker that is not registered has no znode. Its replicas leave their ISRs.
  for (const node of turn.nodes()) if (!node.registered) removeReplicas(turn, node.id);
  electForOfflinePartitions(turn);
  resumeReassignments(turn, partitionWriter(turn), /* isAffected */ () => true);
  resumeDeletions(turn);
  processAdminZnodes(turn);
}
