import type { Phrase } from '../../../../base/text/phrase';
import { timeText } from '../../../../base/text/timeText';
import { catchUpEndMs, maxCatchUpTimeMs } from '../../../../sim/model/catchUp';
import type { Partition } from '../../../../sim/model/cluster';
import { controllerSetting } from '../../../../sim/model/effectiveConfig';
import { findPartition } from '../../../../sim/model/findPartition';
import type { StoredCluster } from '../../../../sim/model/storedCluster';
import type { ClusterView } from '../../../../sim/model/turn';
import type { ClusterSession } from '../../../../storage/sessions/clusterSession';
import { obstacleKinds } from '../../../common/obstacles/obstacle';
import { replicaObstacle } from '../../../common/obstacles/replicaObstacles';

// "Never" needs a cluster that has come to rest. So a trial outlasts catch-ups and throttled copies.

/** Cluster time, ms. Only a large or throttled copy can take longer. */
const maxBusyMs = 2 * maxCatchUpTimeMs;

/** How long (ms) a trial waits in a cluster at rest. The controller checks for leaders once in an interval. */
function waitLimitMs(view: ClusterView): number {
  return 2 * controllerSetting(view, 'leader.imbalance.check.interval.seconds') * 1000 + 120_000;
}

function isBusy(view: ClusterView): boolean {
  return view
    .nodes()
    .some(
      ({ id, process, throttledSinceMs }) =>
        process === 'running' && (throttledSinceMs !== null || catchUpEndMs(view, id) !== undefined),
    );
}

/** Moves the clock of a copy until `isDone`. False if the cluster comes to rest first, or stays busy for too long. */
export function waitOnCopy(copy: ClusterSession, isDone: () => boolean): boolean {
  const endMs = copy.view.nowMs + maxBusyMs;
  while (copy.advanceUntil((view) => isDone() || isBusy(view), waitLimitMs(copy.view))) {
    if (isDone()) return true;
    if (!copy.advanceUntil((view) => isDone() || !isBusy(view), Math.max(0, endMs - copy.view.nowMs))) break;
  }
  return false;
}

/** Lets all late effects happen on a copy, such as the next preferred election. */
export function comeToRest(copy: ClusterSession): void {
  waitOnCopy(copy, () => false);
}

export interface Horizon {
  /** The cluster time (ms) at which a trial gave up, although a replica was still catching up. */
  readonly lookedUntilMs?: number;
}

/**
 * How far a failed `waitOnCopy` has looked. Empty if more time would not help these replicas.
 * @param idsOf the replicas of a partition for which the trial has waited
 */
export function horizonOf(
  view: StoredCluster,
  partitions: readonly Partition[],
  idsOf: (partition: Partition) => readonly number[],
): Horizon {
  const needsOnlyTime = (partition: Partition, id: number): boolean => {
    const obstacle = partition.isr.includes(id) ? undefined : replicaObstacle(view, partition, id);
    return obstacle !== undefined && obstacleKinds[obstacle.kind].endsByItself;
  };
  const present = isBusy(view) ? partitions.flatMap((each) => findPartition(view, each) ?? []) : [];
  const isUnderWay = present.some((partition) => idsOf(partition).some((id) => needsOnlyTime(partition, id)));
  return isUnderWay ? { lookedUntilMs: view.nowMs } : {};
}

export const horizonText = (lookedUntilMs: number): Phrase => [
  'On a copy, a replica was still copying at {0}. The trial has not looked further.',
  timeText(lookedUntilMs),
];
