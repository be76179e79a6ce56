import { noLeader } from '../../model/cluster';
import { isAlive, isBroker, isHeartbeating } from '../../model/liveness';
import type { Turn } from '../../model/turn';
import { processAdminZnodes } from './adminZnodes';
import { resumeDeletions } from './deletions';
import { resumeReassignments } from './reassignment';
import { electOffline, partitionWriter, removeReplicas } from './writer';

/**
 * /controller is gone and every broker notices. The first broker that writes it becomes controller. In a real cluster
 * this is random. Here it is the broker that registered last, as in the recordings. Without a live broker there is no
 * controller.
 * @param slowBrokerId a broker that is slower, because it must resign first
 */
export function electController(turn: Turn, slowBrokerId?: number): void {
  const candidates = turn.nodes().filter((node) => isBroker(node) && isAlive(node) && isHeartbeating(node));
  candidates.sort(
    (a, b) => Number(a.id === slowBrokerId) - Number(b.id === slowBrokerId) || b.brokerEpoch - a.brokerEpoch,
  );
  if (candidates[0]) becomeController(turn, candidates[0].id);
  else
    turn.emit({
      type: 'ControllerChangeRecord',
      controllerId: noLeader,
      epoch: turn.activeController().epoch,
      sinceMs: turn.nowMs,
    });
}

/**
 * A broker becomes controller (KafkaController.onControllerFailover). The epoch grows. Replicas of dead brokers go
 * offline, then partitions without a live leader get one: the replica state machine runs before the partition state
 * machine.
 */
export function becomeController(turn: Turn, brokerId: number): void {
  turn.emit({
    type: 'ControllerChangeRecord',
    controllerId: brokerId,
    epoch: turn.activeController().epoch + 1,
    sinceMs: turn.nowMs,
  });
  for (const { topicId, markedForDeletion } of turn.deletingTopics())
    if (!markedForDeletion) turn.emit({ type: 'TopicDeletionRecord', topicId, mark: 'missed' });
  syncWithZooKeeper(turn);
}

/**
 * Compares the cluster with ZooKeeper's data about brokers, partitions and requests under /admin. A new controller does
 * this. So does a frozen controller that resumes before its session expires.
 */
export function syncWithZooKeeper(turn: Turn): void {
  for (const node of turn.nodes()) if (!node.registered) removeReplicas(turn, node.id);
  electOffline(turn);
  resumeReassignments(turn, partitionWriter(turn), () => true);
  resumeDeletions(turn);
  processAdminZnodes(turn);
}
