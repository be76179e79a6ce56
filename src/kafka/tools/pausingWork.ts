import type { ScriptSleep, ToolContext } from './tool';

/** The arguments of `ToolContext.pause`. */
export interface Pause {
  readonly ms: number;
  readonly isWoken?: () => boolean;
  /** It replaces the pause in real time. */
  readonly sleep?: ScriptSleep;
}

/** Work that yields its pauses. A `yield` returns an exit code if the user has pressed Ctrl-C. */
export type PausingWork<T> = Generator<Pause, T, number | undefined>;

/**
 * Runs the work of a group member. Other commands block until it has rejoined its group or committed. If they share
 * its thread, as in a browser, a promise cannot continue meanwhile, but a generator can.
 */
export async function runWithPauses<T>(context: ToolContext, work: PausingWork<T>): Promise<T> {
  const { clock } = context.environment;
  const startMs = clock.nowMs;
  let step = work.next();
  let pausedMs = 0;
  const errors: unknown[] = [];
  const proceed = (exitCode?: number) => {
    pausedMs = 0;
    step = work.next(exitCode);
  };
  const stopWorking = context.workWhileOthersBlock?.((blockedMs) => {
    pausedMs += blockedMs;
    try {
      while (errors.length === 0 && !step.done && (pausedMs >= step.value.ms || step.value.isWoken?.())) proceed();
    } catch (error) {
      // The error belongs to this command, and not to the one that blocks.
      errors.push(error);
    }
  });
  try {
    while (!step.done) {
      const paused = step;
      const { ms, isWoken, sleep } = step.value;
      // The pauses grow, so that a long `timeout` passes quickly.
      const grownMs = Math.max(ms, Math.floor((clock.nowMs - startMs) / 8));
      const exitCode = await (sleep?.(ms, { endsAtChange: true }) ??
        (ms > 0 ? context.timeLimit?.sleep(grownMs, { endsAtChange: true }) : undefined) ??
        context.pause(ms, isWoken && (() => step !== paused || isWoken())));
      if (errors.length > 0) throw errors[0];
      if (!step.done) proceed(exitCode);
    }
    return step.value;
  } finally {
    stopWorking?.();
  }
}

/** The pause of a tool that runs until a signal. Returns the exit code after that. */
export function pauseForInterval(context: ToolContext, ms: number): Promise<number | undefined> {
  return context.timeLimit?.sleep(Math.max(1, ms), { endsAtChange: false }) ?? context.pause(ms);
}
