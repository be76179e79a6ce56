import { setImmediate, setTimeout } from 'node:timers/promises';
import { createContext, Script } from 'node:vm';
import { DeadlineReached } from '../../../base/deadline';
import type { WorkBudget } from '../../../base/workBudget';
import type { Invocation } from '../../../host/interfaces/processes';
import { signalExitCodes } from '../../../host/process/exitCodes';
import { useBudgets } from '../../../host/process/replayBudget';
import { stopwatchMs } from '../../../host/process/wallClock';
import { Signalled } from '../../../host/shell/errors';

/** The longest real wait, after which the time limit is checked again, ms. */
const realPauseMs = 50;
const longestTimeoutMs = 2 ** 31 - 1;
/** The message of a timeout shows this much of the end of each stream. */
const shownLength = 2000;

export class ScriptTimeout extends Error {
  constructor(
    reason: string,
    readonly stdout: string,
    readonly stderr: string,
  ) {
    const ends = [stdout, stderr].map((text) => text.slice(-shownLength).trimEnd());
    super([reason, ...ends].filter((text) => text !== '').join('\n'));
  }
}

const callOfCalculate = new Script('calculate()');

/** The real time that a script may take. It and its functions belong into the script's `Invocation`. */
export class ScriptLimit implements WorkBudget {
  isReached = false;
  private readonly endMs: number;
  private breakMs = stopwatchMs() + realPauseMs;
  private sandbox: object | undefined;

  constructor(limitMs: number) {
    this.endMs = stopwatchMs() + limitMs;
    useBudgets();
  }

  /** Only the time counts. */
  add(): void {}

  /** It ends a tool that works without a pause. */
  spend(): void {
    this.isReached ||= stopwatchMs() >= this.endMs;
    if (this.isReached) throw new DeadlineReached(signalExitCodes.SIGTERM);
  }

  dueBreak(): (() => Promise<void>) | undefined {
    if (stopwatchMs() < this.breakMs) return undefined;
    this.breakMs = stopwatchMs() + realPauseMs;
    return () => setImmediate();
  }

  readonly sleep: Invocation['sleep'] = async (ms) => {
    this.isReached ||= stopwatchMs() >= this.endMs;
    await (ms > 0 ? setTimeout(Math.min(ms, realPauseMs)) : setImmediate());
    return this.isReached ? signalExitCodes.SIGTERM : undefined;
  };

  /** Only `vm` can stop code that never gives way, also WebAssembly and regular expressions. */
  readonly runWithinLimit = <T>(calculate: () => T): T => {
    const timeout = Math.min(Math.max(1, Math.ceil(this.endMs - stopwatchMs())), longestTimeoutMs);
    this.sandbox ??= createContext();
    try {
      return callOfCalculate.runInContext(Object.assign(this.sandbox, { calculate }), {
        timeout,
        displayErrors: false,
      });
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'ERR_SCRIPT_EXECUTION_TIMEOUT') throw error;
      this.isReached = true;
      throw new Signalled(signalExitCodes.SIGTERM);
    }
  };
}
