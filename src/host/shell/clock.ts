import type { TimeLimit } from '../../base/deadline';
import { passedSleepNote, realTimeNote } from '../../base/text/realTimeNote';
import type { ShellClock } from '../interfaces/shell';
import { Pipe } from './channels';
import { type Context, printError } from './context';
import { CommandError } from './errors';
import type { Place } from './places';
import type { Limit } from './tasks';
import { minBusyMs } from './timers';

/** The cluster's clock if the shell uses it, and otherwise the computer's. */
export function clockOf({ state }: Context): ShellClock {
  return state.system.time.clock(state);
}

/** Like `clockOf`, for a command whose result is the time. @throws CommandError if the cluster's disk is full */
export function requireClock(context: Context, exitCode?: number): ShellClock {
  const clock = clockOf(context);
  if (clock.failure !== undefined) throw new CommandError(clock.failure, exitCode);
  return clock;
}

/** The wait of `sleep`. @throws Signalled, CommandError */
export async function sleepFor(context: Context, ms: number): Promise<void> {
  const { state, task } = context;
  const { time } = state.system;
  const { advance, realWaitMs, isLive, takesTurns } = requireClock(context);
  const output = context.channels.get(1)?.sink;
  if (takesTurns && output instanceof Pipe) output.isPaced = true;
  if (!time.isSimulated && !(advance && (Number.isFinite(ms) || firstLimit(context))))
    return task.waitUntil(() => false, ms);
  const endMs = time.scriptMs(state) + ms;
  // A sleep goes on after a `timeout` whose signal it ignores.
  for (let untilMs = -1; untilMs < endMs; ) {
    const startMs = time.scriptMs(state);
    untilMs = Math.min(endMs, firstLimit(context)?.untilMs ?? endMs);
    const lengthMs = Math.max(0, untilMs - startMs);
    const { timers } = task.scheduler;
    if (realWaitMs !== undefined)
      await timers.during(
        startMs,
        lengthMs,
        () => task.waitUntil(() => false, Math.min(lengthMs, realWaitMs)),
        'barrier',
      );
    const timer = await timers.during(
      startMs,
      lengthMs,
      (timer) => task.waitUntil(() => timer.isOver),
      'sleep',
      rankOfSleep(context),
    );
    const lateMs = advance && !isLive ? time.scriptMs(state) - startMs - lengthMs : 0;
    if (lateMs >= 1) printError(context, `${passedSleepNote(context.session.own.streams.language, lateMs)}\n`);
    if (!Number.isFinite(untilMs)) return;
    await moveClockTo(context, untilMs, timer.isOverdue);
    expireLimit(context, untilMs);
    task.throwIfSignalled();
  }
}

/** A real shell cannot know which of two sleeps with the same start was the first. So their places decide. */
export function rankOfSleep(context: Context): Place | undefined {
  const { state, task } = context;
  return clockOf(context).takesTurns ? [state.system.time.scriptMs(state), ...task.place] : undefined;
}

/** The `timeout` around the command that ends first. */
function firstLimit({ task }: Context): Limit | undefined {
  for (const limit of task.limits) limit.hasUsedClock = true;
  return task.limits.filter(({ untilMs }) => Number.isFinite(untilMs)).sort((a, b) => a.untilMs - b.untilMs)[0];
}

/**
 * Lets the outermost `timeout` that is due at this time of the script send its signal. It has started first, so an
 * inner one with the same deadline fires only if the command survives that signal.
 */
export function expireLimit({ task }: Context, nowMs: number): void {
  task.limits.find(({ untilMs }) => untilMs <= nowMs)?.expire();
}

/** The limit for a tool, with its end in the script's time. Undefined if `sleep` does not move the clock. */
export function limitOfTool(context: Context): (TimeLimit & Pick<Limit, 'untilMs'>) | undefined {
  const limit = firstLimit(context);
  if (!limit || !clockOf(context).advance) return undefined;
  const { untilMs, signal } = limit;
  const leftMs = untilMs - context.state.system.time.scriptMs(context.state);
  // Another job has moved the clock past the deadline.
  if (leftMs < 0) {
    limit.expire();
    context.task.throwIfSignalled();
    return limitOfTool(context);
  }
  return { untilMs, deadline: { atMs: clockOf(context).nowMs + Math.ceil(leftMs), signal } };
}

/** The wait of `timeout` in the script's time. The waits of its command usually reach the limit first. */
export async function waitForLimit(context: Context, limit: Limit, isDone: () => boolean): Promise<void> {
  const { state } = context;
  const { time } = state.system;
  const { scheduler } = context.task;
  const { untilMs } = limit;
  for (let hasMoved = true; hasMoved && !isDone(); ) {
    const startMs = time.scriptMs(state);
    const ms = untilMs - startMs;
    const waitInRealTime = async () => {
      await scheduler.wait(isDone, ms);
      // A slow tool must not use up a short limit.
      if (limit.hasUsedClock && ms > 0) await scheduler.wait(isDone, minBusyMs - ms);
    };
    // Only a simulated computer knows that no program and no key can end the command in time.
    const { isOverdue = !time.isSimulated } = await (time.isSimulated
      ? scheduler.timers.during(
          startMs,
          ms,
          (timer) => scheduler.wait(() => timer.isOver || isDone(), Infinity),
          'limit',
        )
      : scheduler.timers.during(startMs, ms, waitInRealTime, 'barrier'));
    hasMoved = !time.isSimulated && ms > 0 && time.scriptMs(state) > startMs;
    if (!hasMoved && !isDone()) await moveClockTo(context, untilMs, isOverdue);
  }
}

/** See `realTimeNote`. It ignores redirections, because the user may never read a job's log. */
export function noteRealTime({ session }: Context): void {
  const { output, language } = session.own.streams;
  output.write(2, `${realTimeNote(language)}\n`);
  output.flush();
}

/** The wait of `watch` and `read -t`. It ignores signals. */
export async function waitAtMost(context: Context, ms: number, isDone: () => boolean): Promise<void> {
  const { state, task } = context;
  const { scheduler } = task;
  if (isDone()) return;
  if (!state.system.time.isSimulated || !Number.isFinite(ms)) return scheduler.wait(isDone, ms);
  const startMs = state.system.time.scriptMs(state);
  const { isOver, isOverdue } = await scheduler.timers.during(startMs, ms, (timer) =>
    scheduler.wait(() => timer.isOver || isDone(), Number.POSITIVE_INFINITY),
  );
  if (isOver) await moveClockTo(context, startMs + ms, isOverdue);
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
async function moveClockTo(context: Context, untilMs: number, isOverdue = false): Promise<void> {
  const { time } = context.state.system;
  const restMs = Math.round(untilMs - time.scriptMs(context.state));
  if (restMs <= 0) return;
  const { advance } = clockOf(context);
  if (!advance) return time.skip(restMs);
  if (isOverdue) noteRealTime(context);
  const exitCode = await context.runner.runWords({ ...context, isSleep: true }, advance(restMs));
  context.task.throwIfSignalled();
  if (exitCode !== 0 && time.scriptMs(context.state) < untilMs)
    throw new CommandError("cannot move the cluster's clock");
}
