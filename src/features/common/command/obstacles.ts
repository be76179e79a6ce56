import { hasOldEffect } from '../../../base/oldEffects';
import { partitionText } from '../../../base/protocol/topicPartition';
import { nodePhrase, offering, type Phrase } from '../../../base/text/phrase';
import { dirsWithFault } from '../../../sim/cluster/fullDisks';
import { maxMessageBytes } from '../../../sim/log/append';
import { isUsedUp } from '../../../sim/log/emptyAnswers';
import { missingBytes } from '../../../sim/log/partialCopy';
import { effectiveMinIsr, hasActiveLeader, isFetchingFrom } from '../../../sim/log/replication';
import { quotasOf, throttledFetchRate, throttleRate } from '../../../sim/log/replicationThrottle';
import { isCatchingUp } from '../../../sim/model/catchUp';
import { isByCommand } from '../../../sim/model/causes';
import type { ClusterNode, Partition } from '../../../sim/model/cluster';
import { allowedLagMs } from '../../../sim/model/effectiveConfig';
import { knowledgeOf } from '../../../sim/model/knowledge';
import { knowsEpoch, roundTripMs, unlinkedSinceMs } from '../../../sim/model/linkedNodes';
import { isConsideredAlive, servingBrokerIds } from '../../../sim/model/liveness';
import type { StoredCluster } from '../../../sim/model/storedCluster';
import type { ClusterView } from '../../../sim/model/turn';
import { reachesBroker, stalledSinceMs } from '../../../sim/model/wrongAddresses';
import { commandOrReason } from '../../../sim/story/causeText';
import { isSilent, zooKeeperFailureOf, zooKeeperProblem } from '../../../sim/story/zooKeeperFailure';

/** Such as a voter that only the files of other nodes name. A copy of a real cluster does not know the past. */
export function hasNeverStarted(view: StoredCluster, { id, process }: ClusterNode): boolean {
  return process === 'stopped' && !view.lastProcessRecord(id) && !knowledgeOf(view);
}

/** Why a node is not available: "broker 3 was stopped by kafka-lab broker stop 3". Undefined if it is available. */
export function nodeProblem(view: StoredCluster, id: number): Phrase | undefined {
  const node = view.node(id);
  if (!node) return ['there is no broker {0}', id];
  const subject = nodePhrase(node.role, id);
  const cause = view.events.lastOfNode(id)?.cause;
  if (node.process !== 'running' && dirsWithFault(view, 'full-disk', node).length > 0)
    return offering('recovery', ['{0} has a full disk (kafka-lab fault clear {1})', subject, id]);
  if (hasNeverStarted(view, node)) return ['{0} has never started', subject];
  if (node.process !== 'running')
    return cause && isByCommand(cause)
      ? [`{0} was ${node.process} by {1}`, subject, commandOrReason(cause)]
      : [`{0} is ${node.process}`, subject];
  if (node.role === 'controller' || (isConsideredAlive(node) && !isSilent(view, node))) return undefined;
  if (zooKeeperFailureOf(view)) return ['{0} is running, but cannot register without ZooKeeper', subject];
  if (node.sessionCutSinceMs !== undefined) return ['{0} is running, but a cut link blocks its heartbeats', subject];
  return ['{0} is running, but has not joined the cluster yet', subject];
}

/** The condition that keeps a replica out of the ISR now, without its history. Undefined if it is about to join. */
export function presentObstacle(view: StoredCluster, partition: Partition, id: number): Phrase | undefined {
  return nodeProblem(view, id) ?? obstacleOf(view, partition, id)?.text;
}

/** The condition that now keeps a replica on a running broker out of the ISR. */
export interface Obstacle {
  readonly text: Phrase;
  /** Cluster time (ms) since which it holds, if that is known. */
  readonly sinceMs?: number | undefined;
}

/** Undefined if the replica is about to join. The caller checks the broker's process and its session. */
export function obstacleOf(view: ClusterView, partition: Partition, id: number): Obstacle | undefined {
  const { leader } = partition;
  if (view.isOffline(partition, id))
    return { text: ['the log directory with the replica of broker {0} has failed', id], sinceMs: 0 };
  if (!hasActiveLeader(view, partition))
    return { text: ['broker {0} cannot catch up while {1} has no leader that answers', id, partitionText(partition)] };
  const slowSinceMs = view.faultSinceMs('slow-follower', String(id));
  if (slowSinceMs !== undefined)
    return { text: ['the fault slow-follower keeps broker {0} from fetching', id], sinceMs: slowSinceMs };
  if (!reachesBroker(view, id, leader)) {
    const sinceMs = unlinkedSinceMs(view, id, leader) ?? stalledSinceMs(view, id, leader);
    return { text: ['broker {0} cannot reach the leader, broker {1}', id, leader], sinceMs };
  }
  if (!knowsEpoch(view, partition, id)) return { text: ["broker {0} does not get the controller's decisions", id] };
  const zooKeeperFailure = zooKeeperFailureOf(view);
  if (zooKeeperFailure) return { text: zooKeeperProblem(zooKeeperFailure) };
  if (!view.controller.isAvailable(view) || !servingBrokerIds(view).has(leader))
    return { text: ['the leader cannot add broker {0} to the ISR, because it reaches no active controller', id] };
  if (isCatchingUp(view, partition, id)) return { text: ['broker {0} has started, but is still catching up', id] };
  const throttle = throttleText(view, partition, id);
  if (throttle) return { text: throttle, sinceMs: 0 };
  const tripMs = roundTripMs(view, id, leader);
  if (2 * tripMs <= allowedLagMs(view, leader)) return undefined;
  const sinceMs = Math.min(...view.delays().map((delay) => delay.sinceMs));
  return { text: ['a round trip from broker {0} to the leader takes {1} ms', id, tripMs], sinceMs };
}

/** Whether a write with acks=all is confirmed without a change of the ISR. */
export function confirmsWrites(view: ClusterView, partition: Partition): boolean {
  const isLargeEnough = partition.isr.length >= effectiveMinIsr(view, partition);
  return hasActiveLeader(view, partition) && isLargeEnough && hangingFollowers(view, partition).length === 0;
}

/** The header of a batch, and a record without a key and a value. */
const smallestBatchBytes = 68;

/** The leader's limit for a batch, if no batch is that small. */
export function unmeetableSizeLimit(view: ClusterView, partition: Partition): number | undefined {
  const limit = maxMessageBytes(view, partition);
  return limit < smallestBatchBytes ? limit : undefined;
}

/** A leader that is cut off from the controller still waits for a follower that the controller has removed. */
export function asKnownToLeader(view: ClusterView, partition: Partition): Partition {
  const known = view.partitionKnownTo(partition.leader, partition);
  const isOlder = known !== partition && known?.leaderEpoch === partition.leaderEpoch;
  return isOlder && !hasOldEffect(view, 'checksUseControllersIsr') ? known : partition;
}

/** The followers in the leader's ISR that do not fetch, or whose link is too slow for them to stay there. */
export function hangingFollowers(view: ClusterView, partition: Partition): readonly number[] {
  const { leader, isr } = asKnownToLeader(view, partition);
  const isTooSlow = (id: number) =>
    view.delays().length > 0 && roundTripMs(view, id, leader) > allowedLagMs(view, leader);
  return isr.filter((id) => id !== leader && (!isFetchingFrom(view, partition, id) || isTooSlow(id)));
}

/** Says that a throttle keeps a running follower out of the ISR. Undefined if none does. */
export function throttleText(view: ClusterView, partition: Partition, id: number): Phrase | undefined {
  const rate = throttledFetchRate(view, partition, id);
  if (rate === undefined || !isFetchingFrom(view, partition, id)) return undefined;
  const bytes = missingBytes(view, partition, id);
  if (bytes === 0) return undefined;
  const usedUp = quotasOf(view, partition, id).find((quota) => isUsedUp(view, quota));
  if (usedUp) {
    const setting = `leader.replication.throttled.rate=${usedUp.rate}`;
    return [
      "broker {0} runs, but copies nothing, because the leader's empty answers use up the throttle ({1} on broker {2})",
      id,
      setting,
      usedUp.broker,
    ];
  }
  const side = throttleRate(view, partition, id, 'follower') === rate ? 'follower' : 'leader';
  return [
    'broker {0} runs, but a throttle limits how fast it copies the missing {1} bytes ({2} on broker {3})',
    id,
    bytes,
    `${side}.replication.throttled.rate=${rate}`,
    side === 'follower' ? id : partition.leader,
  ];
}
