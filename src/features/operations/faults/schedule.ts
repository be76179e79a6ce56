import type { Action } from '../../../sim/model/actions';
import { cancelActions, scheduleAction } from '../../../sim/operations/schedule';
import { type CliContext, causeOf } from '../../common/command/context';
import { localized } from '../../common/command/language';

export interface AfterOption {
  /** Cluster time until the action, ms. */
  readonly after?: number;
}

/** A command for nodes or faults with `--after`. */
export function runLater(context: CliContext, action: Action, afterMs: number): void {
  const cause = causeOf(context);
  const problem = context
    .open()
    .change(cause, (turn) => scheduleAction(turn, { atMs: turn.nowMs + afterMs, words: cause.words, action }));
  if (problem) context.err(localized(context, ['The action is scheduled, but it would fail now: {0}', problem]));
}

/** `kafka-lab fault clear --pending` */
export function cancelPending(context: CliContext, ids: readonly number[]): void {
  context.open().change(causeOf(context), (turn) => cancelActions(turn, ids));
}

/** A trial on a copy asks about the present state, so no pending action may run during it. */
export function cancelPendingInCopy(context: CliContext, copyPath: string): void {
  context.withCluster(copyPath, (session) => {
    if (session.view.scheduledActions().length > 0) session.change(causeOf(context), cancelActions);
  });
}
