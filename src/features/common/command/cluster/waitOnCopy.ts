import { catchUpEndMs, maxCatchUpTimeMs } from '../../../../sim/model/catchUp';
import { controllerSetting } from '../../../../sim/model/effectiveConfig';
import type { ClusterView } from '../../../../sim/model/turn';
import type { ClusterSession } from '../../../../storage/sessions/clusterSession';

// "Never" needs a cluster that has come to rest. So a trial outlasts catch-ups and throttled copies.

/** Cluster time, ms. Only a large or throttled copy can take longer. */
const maxBusyMs = 2 * maxCatchUpTimeMs;

/** How long (ms) a trial waits in a cluster at rest. The controller checks for leaders once in an interval. */
function waitLimitMs(view: ClusterView): number {
  return 2 * controllerSetting(view, 'leader.imbalance.check.interval.seconds') * 1000 + 120_000;
}

/** Whether a broker is still copying. */
export function isBusy(view: ClusterView): boolean {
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
