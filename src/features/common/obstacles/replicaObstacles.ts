import { partitionText } from '../../../base/protocol/topicPartition';
import type { Phrase } from '../../../base/text/phrase';
import { isUsedUp } from '../../../sim/log/emptyAnswers';
import { missingBytes } from '../../../sim/log/partialCopy';
import { hasActiveLeader, isFetchingFrom } from '../../../sim/log/replication';
import { quotasOf, throttledFetchRate, throttleRate } from '../../../sim/log/replicationThrottle';
import { catchUpStartMs, isCatchingUp } from '../../../sim/model/catchUp';
import type { Partition } from '../../../sim/model/cluster';
import { copyingSinceMs, copyRateOf } from '../../../sim/model/copyRate';
import { allowedLagMs } from '../../../sim/model/effectiveConfig';
import { knowsEpoch, roundTripMs, unlinkedSinceMs } from '../../../sim/model/linkedNodes';
import { heardBrokerIds } from '../../../sim/model/liveness';
import { isAtFullSpeed } from '../../../sim/model/quotaUsage';
import type { StoredCluster } from '../../../sim/model/storedCluster';
import type { ClusterView } from '../../../sim/model/turn';
import { reachesBroker, stalledSinceMs } from '../../../sim/model/wrongAddresses';
import {
  fullDisk,
  missedDecisions,
  nodeObstacle,
  processObstacle,
  slowFollower,
  zooKeeperObstacle,
} from './nodeObstacles';
import type { Obstacle } from './obstacle';

/** What keeps a replica out of the ISR now. Undefined if it is about to join. */
export function replicaObstacle(view: StoredCluster, partition: Partition, id: number): Obstacle | undefined {
  return nodeObstacle(view, id) ?? fetchObstacle(view, partition, id);
}

/** Why a node's process does not work, or its disk with the replica of `partition`. */
export function absenceOf(view: StoredCluster, partition: Partition | undefined, id: number): Obstacle | undefined {
  const process = processObstacle(view, id);
  if (process || !partition || !view.isOffline(partition, id)) return process;
  return fullDisk(view, view.node(id)!) ?? failedDir(view, id);
}

function failedDir(view: ClusterView, id: number): Obstacle {
  return {
    kind: 'failed-dir',
    nodes: [id],
    sinceMs: 0,
    text: ['the log directory with the replica of broker {0} has failed', id],
    removal: { by: 'node-return', node: view.node(id)! },
  };
}

/** Like `replicaObstacle`, but the caller checks the broker's process and its session. */
export function fetchObstacle(view: ClusterView, partition: Partition, id: number): Obstacle | undefined {
  if (view.isOffline(partition, id)) return failedDir(view, id);
  if (!hasActiveLeader(view, partition)) {
    const text: Phrase = ['broker {0} cannot catch up while {1} has no working leader', id, partitionText(partition)];
    return { kind: 'no-leader', nodes: [id], text };
  }
  return (
    slowFollower(view, id) ??
    unreachableLeader(view, partition, id) ??
    (knowsEpoch(view, partition, id) ? undefined : missedDecisions(id)) ??
    zooKeeperObstacle(view) ??
    unreachableController(view, partition, id) ??
    catchUp(view, partition, id) ??
    largeCopy(view, partition, id) ??
    throttleObstacle(view, partition, id) ??
    slowRoundTrip(view, partition, id)
  );
}

function unreachableLeader(view: ClusterView, { leader }: Partition, id: number): Obstacle | undefined {
  if (reachesBroker(view, id, leader)) return undefined;
  return {
    kind: 'unreachable',
    nodes: [id, leader],
    sinceMs: unlinkedSinceMs(view, id, leader) ?? stalledSinceMs(view, id, leader),
    text: ['broker {0} cannot reach the leader, broker {1}', id, leader],
  };
}

function unreachableController(view: ClusterView, { leader }: Partition, id: number): Obstacle | undefined {
  if (view.controller.isAvailable(view) && heardBrokerIds(view).has(leader)) return undefined;
  const text: Phrase = ['the leader cannot add broker {0} to the ISR, because it reaches no active controller', id];
  return { kind: 'no-controller', nodes: [id, leader], text };
}

function catchUp(view: ClusterView, partition: Partition, id: number): Obstacle | undefined {
  if (!isCatchingUp(view, partition, id)) return undefined;
  const text: Phrase = ['broker {0} has started, but is still catching up', id];
  return { kind: 'catching-up', nodes: [id], sinceMs: catchUpStartMs(view, id), text };
}

function largeCopy(view: ClusterView, partition: Partition, id: number): Obstacle | undefined {
  const bytes = isAtFullSpeed(quotasOf(view, partition, id)) ? missingBytes(view, partition, id) : 0;
  if (bytes === 0) return undefined;
  const text: Phrase = [
    'broker {0} is still copying the missing {1} bytes, at {2} bytes/s',
    id,
    bytes,
    copyRateOf(view)!,
  ];
  return { kind: 'catching-up', nodes: [id], sinceMs: copyingSinceMs(view, id), text };
}

function slowRoundTrip(view: ClusterView, { leader }: Partition, id: number): Obstacle | undefined {
  const tripMs = roundTripMs(view, id, leader);
  if (2 * tripMs <= allowedLagMs(view, leader)) return undefined;
  return {
    kind: 'delay',
    nodes: [id, leader],
    sinceMs: Math.min(...view.delays().map((delay) => delay.sinceMs)),
    text: ['a round trip from broker {0} to the leader takes {1} ms', id, tripMs],
  };
}

/** Undefined unless a throttle keeps this running follower out of the ISR. */
export function throttleObstacle(view: ClusterView, partition: Partition, id: number): Obstacle | undefined {
  const text = throttleText(view, partition, id);
  if (text === undefined) return undefined;
  return { kind: 'throttle', nodes: [id], sinceMs: 0, text, removal: { by: 'ending-throttles', partition } };
}

function throttleText(view: ClusterView, partition: Partition, id: number): Phrase | undefined {
  const rate = throttledFetchRate(view, partition, id);
  if (rate === undefined || !isFetchingFrom(view, partition, id)) return undefined;
  const bytes = missingBytes(view, partition, id);
  const quotas = quotasOf(view, partition, id);
  if (bytes === 0 || isAtFullSpeed(quotas)) return undefined;
  const usedUp = quotas.find((quota) => isUsedUp(view, quota));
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
