import type { ShellClock } from '../interfaces/shell';
import type { Context } from './context';
import { CommandError } from './errors';

/** The cluster's clock if the shell uses it, and otherwise the computer's. */
export function clockOf({ state }: Context): ShellClock {
  return state.system.time.clock(state);
}

/** The wait of `sleep`. @throws Signalled */
export async function sleepFor(context: Context, ms: number): Promise<void> {
  const { state, task } = context;
  const { time } = state.system;
  const { advance, realWaitMs } = clockOf(context);
  if (!time.isSimulated && !(advance && Number.isFinite(ms))) return task.waitUntil(() => false, ms);
  const startMs = time.scriptMs(state);
  if (realWaitMs !== undefined) await task.waitUntil(() => false, Math.min(ms, realWaitMs));
  else await task.scheduler.timers.during(startMs, ms, (timer) => task.waitUntil(() => timer.isOver));
  if (!Number.isFinite(ms)) return;
  if (!advance) time.unmovedSleepMs += Math.max(0, startMs + ms - time.scriptMs(state));
  await moveClockTo(context, startMs + ms);
}

/** The wait of `timeout` and `read -t`. It ignores signals. */
export async function waitAtMost(context: Context, ms: number, isDone: () => boolean): Promise<void> {
  const { state, task } = context;
  const { scheduler } = task;
  if (isDone()) return;
  if (!state.system.time.isSimulated || !Number.isFinite(ms)) return scheduler.wait(isDone, ms);
  const startMs = state.system.time.scriptMs(state);
  const isLate = await scheduler.timers.during(startMs, ms, (timer) =>
    scheduler.wait(() => timer.isOver || isDone(), Number.POSITIVE_INFINITY),
  );
  if (isLate) await moveClockTo(context, startMs + ms);
}

/** Returns a function that gives the rest of a time limit for `waitAtMost`. */
export function countdown({ state }: Context, ms: number): () => number {
  if (!Number.isFinite(ms)) return () => ms;
  const { time } = state.system;
  const nowMs = () => (time.isSimulated ? time.scriptMs(state) : performance.now());
  const untilMs = nowMs() + ms;
  return () => untilMs - nowMs();
}

/** Other commands may have moved the clock during the wait. */
async function moveClockTo(context: Context, untilMs: number): Promise<void> {
  const { time } = context.state.system;
  const restMs = Math.round(untilMs - time.scriptMs(context.state));
  if (restMs <= 0) return;
  const { advance } = clockOf(context);
  if (!advance) return time.skip(restMs);
  const exitCode = await context.runner.runWords(context, advance(restMs));
  context.task.throwIfSignalled();
  if (exitCode !== 0) throw new CommandError("cannot move the cluster's clock");
}
