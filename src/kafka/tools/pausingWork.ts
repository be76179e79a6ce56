import { atOnce, awaited, type Wait, type Waiting } from '../../base/waiting';
import type { ToolCluster, ToolPace } from './tool';

/** The arguments of `ToolPace.pause`. */
export interface Pause {
  readonly ms: number;
  readonly isWoken?: () => boolean;
}

/** Waiting work that also yields pauses. Such a `yield` returns an exit code if the user has pressed Ctrl-C. */
export type PausingWork<T> = Generator<Pause | Wait, T, number | undefined>;

/**
 * Runs the work of a group member. Other commands block until it has rejoined its group or committed. If they share
 * its thread, as in a browser, a promise cannot continue meanwhile, but a generator can.
 */
export function* runWithPauses<T>(context: ToolCluster & ToolPace, work: PausingWork<T>): Waiting<T> {
  const { clock } = context.environment;
  const startMs = clock.nowMs;
  let step = yield* untilPause(work);
  /** Undefined while the work is in a wait of its client. */
  let pausedMs: number | undefined;
  const errors: unknown[] = [];
  const stopWorking = context.workWhileOthersBlock?.((blockedMs) => {
    if (pausedMs === undefined) return;
    pausedMs += blockedMs;
    try {
      while (errors.length === 0 && !step.done && (pausedMs >= step.value.ms || step.value.isWoken?.())) {
        pausedMs = 0;
        step = atOnce(untilPause(work));
      }
    } catch (error) {
      // The error belongs to this command, and not to the one that blocks.
      errors.push(error);
    }
  });
  try {
    while (!step.done) {
      const paused = step;
      const { ms, isWoken } = step.value;
      // The pauses grow, so that a long `timeout` passes quickly.
      const grownMs = Math.max(ms, Math.floor((clock.nowMs - startMs) / 8));
      pausedMs = 0;
      const exitCode =
        ms > 0 && context.timeLimitMs !== undefined
          ? yield* context.pauseInScript(grownMs, { endsAtChange: true })
          : yield* awaited(isWoken ? context.pauseUntilNews(ms, isWoken, () => step !== paused) : context.pause(ms));
      pausedMs = undefined;
      if (errors.length > 0) throw errors[0];
      if (!step.done) step = yield* untilPause(work, exitCode);
    }
    return step.value;
  } finally {
    stopWorking?.();
  }
}

/** Continues the work until its next pause or its end, and passes the waits of its client on. */
function* untilPause<T>(work: PausingWork<T>, exitCode?: number): Waiting<IteratorResult<Pause, T>> {
  let step = work.next(exitCode);
  while (!step.done && 'begin' in step.value) step = work.next((yield step.value) as number | undefined);
  return step as IteratorResult<Pause, T>;
}

/** The pause of a tool that runs until a signal. Returns the exit code after that. */
export function pauseForInterval(context: ToolPace, ms: number): Waiting<number | undefined> {
  if (context.timeLimitMs === undefined) return awaited(context.pause(ms));
  return context.pauseInScript(Math.max(1, ms), { endsAtChange: false });
}
