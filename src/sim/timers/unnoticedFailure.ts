import { type DueCause, lagTimers } from '../model/causes';
import type { ClusterView } from '../model/turn';
import { dueEvents } from './dueEvents';

/** The timers with which a cluster notices that a node, a link or a follower has failed. */
const noticingTimers: readonly DueCause['rule'][] = ['session-expired', 'controller-lost', ...lagTimers];

/** The time at which the cluster notices the next failure. Undefined if it knows of all that it can notice. */
export function nextNoticeMs(view: ClusterView): number | undefined {
  const mayHaveFailure =
    view.nodes().some(({ process }) => process !== 'running') || view.faults().length > 0 || view.cuts().length > 0;
  return mayHaveFailure
    ? dueEvents(view, view.nowMs).find(({ cause }) => noticingTimers.includes(cause.rule))?.atMs
    : undefined;
}
