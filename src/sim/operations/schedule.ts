import { type Message, offeredCommand } from '../../base/text/phrase';
import type { Action, ScheduledAction } from '../model/actions';
import type { Turn } from '../model/turn';
import { nodeIdsOf, requireTargets, runAction } from './actions';
import { RefusedStart } from './nodes';
import { existingNode, forEachId, RefusedOperation } from './operation';

/** Each search for timers reads all pending actions. */
const maxPending = 100;

/**
 * Stores an action for later, and forgets those that have failed.
 * @returns why the action is impossible now, unless an earlier action may change that
 */
export function scheduleAction(turn: Turn, planned: Omit<ScheduledAction, 'id'>): Message | undefined {
  requireTargets(turn, planned.action);
  const pending = turn.pendingActions();
  if (pending.length >= maxPending)
    throw new RefusedOperation([
      '{0} actions are pending already. Cancel them: {1}',
      maxPending,
      offeredCommand('recovery', ['fault', 'clear', '--pending']),
    ]);
  for (const scheduled of turn.scheduledActions()) if (scheduled.problem) removeAction(turn, scheduled);
  turn.emit({ type: 'ScheduledActionRecord', state: 'pending', scheduled: { id: turn.nextOffset(), ...planned } });
  return pending.some(({ atMs }) => atMs <= planned.atMs) ? undefined : refusalOf(turn, planned.action)?.phrase;
}

/** Removes the pending and failed actions that name one of these nodes, or all of them if `ids` is empty. */
export function cancelActions(turn: Turn, ids: readonly number[] = []): void {
  forEachId(ids, (id) => existingNode(turn, id));
  for (const scheduled of turn.scheduledActions())
    if (ids.length === 0 || nodeIdsOf(scheduled.action).some((id) => ids.includes(id))) removeAction(turn, scheduled);
}

function removeAction(turn: Turn, scheduled: ScheduledAction): void {
  turn.emit({ type: 'ScheduledActionRecord', state: scheduled.problem ? 'ended' : 'cancelled', scheduled });
}

/** Runs an action whose time has come, or records why it is impossible. */
export function runScheduledAction(turn: Turn, scheduled: ScheduledAction): void {
  // A timer shares its transaction with another command, so a refusal must not roll that transaction back.
  const refusal = refusalOf(turn, scheduled.action);
  if (refusal instanceof RefusedStart) refusal.storeIn(turn);
  const problem = refusal ? refusal.phrase : runAction(turn, scheduled.action);
  if (problem) turn.emit({ type: 'ScheduledActionRecord', state: 'failed', scheduled: { ...scheduled, problem } });
  else turn.emit({ type: 'ScheduledActionRecord', state: 'ended', scheduled });
}

function refusalOf(turn: Turn, action: Action): RefusedOperation | undefined {
  try {
    turn.dryRun(() => runAction(turn, action));
    return undefined;
  } catch (error) {
    if (error instanceof RefusedOperation) return error;
    throw error;
  }
}
