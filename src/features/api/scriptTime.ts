import { setImmediate, setTimeout } from 'node:timers/promises';
import { interruptedExitCode, signalExitCodes } from '../../host/process/exitCodes';
import { stopwatchMs } from '../../host/process/wallClock';
import { durationMs, parseOptions } from '../../host/shell/commands/options';
import type { Command, Context } from '../../host/shell/context';
import { CommandError } from '../../host/shell/errors';
import { exitCodeOfSignal } from '../../host/shell/jobs';
import { runToEnd, subshellOf } from '../../host/shell/subshell';
import type { Sleep } from '../../host/shell/tasks';

/** The exit codes of GNU's `timeout`. */
const timeoutExitCodes = { timedOut: 124, wrongUse: 125 } as const;
/** The longest real wait, after which the time limit is checked again, ms. */
const realPauseMs = 50;

interface Wait {
  /** The cluster's time at which the wait ends. It is infinite for a tool that waits for other commands. */
  readonly untilMs: number;
  isOver: boolean;
}

/**
 * The time of one script. It is the cluster's time, and it jumps to the next `sleep` or `timeout` when no part of the
 * script can work. So jobs run in the same order on every computer, and a script does not wait in real time.
 */
export class ScriptTime {
  hasReachedLimit = false;
  private readonly waits = new Set<Wait>();
  /** Each waiting tool looks for work when this number grows. */
  private round = 0;
  private haveToolsLooked = false;
  private readonly endMs: number;

  /**
   * @param clusterMs the cluster's time; undefined without a cluster
   * @param limitMs the real time that the script may take
   */
  constructor(
    private readonly clusterMs: () => number | undefined,
    limitMs: number,
  ) {
    this.endMs = stopwatchMs() + limitMs;
  }

  /** They replace the shell's programs, which use real time. */
  get programs(): ReadonlyMap<string, Command> {
    return new Map([
      ['sleep', (context, args) => this.sleep(context, args)],
      ['timeout', (context, args) => this.timeout(context, args)],
    ]);
  }

  /** A waiting tool may now have work. */
  noteProgress(): void {
    this.haveToolsLooked = false;
  }

  /** The shell calls it with more than 0 ms if no part of the script can work. */
  readonly sleepOfShell: Sleep = async (ms) => {
    this.hasReachedLimit ||= stopwatchMs() >= this.endMs;
    if (ms > 0 && this.waits.size > 0) this.endNextWait();
    else if (ms > 0) await setTimeout(Math.min(ms, realPauseMs));
    else await setImmediate();
    return this.hasReachedLimit ? signalExitCodes.SIGTERM : undefined;
  };

  /** The sleep of a tool. As in `run`, the tool ends as after Ctrl-C if nothing can wake it. */
  sleepOfTool(sleepOfTask: Sleep): Sleep {
    let exitCode: number | undefined;
    return async (ms, shouldWake) => {
      if (exitCode !== undefined || ms <= 0) return exitCode ?? sleepOfTask(0);
      const [wait, { round }] = [this.begin(Number.POSITIVE_INFINITY), this];
      const mayContinue = () => wait.isOver || round !== this.round || (shouldWake?.() ?? false);
      const signal = await sleepOfTask(Number.POSITIVE_INFINITY, mayContinue);
      this.waits.delete(wait);
      if (wait.isOver) exitCode = interruptedExitCode;
      return signal ?? exitCode;
    };
  }

  private endNextWait(): void {
    this.haveToolsLooked = !this.haveToolsLooked;
    if (this.haveToolsLooked) {
      this.round++;
      return;
    }
    const next = [...this.waits].reduce((first, each) => (each.untilMs < first.untilMs ? each : first));
    next.isOver = true;
    this.waits.delete(next);
  }

  private begin(ms: number): Wait {
    const wait = { untilMs: Number.isFinite(ms) ? (this.clusterMs() ?? 0) + ms : ms, isOver: false };
    this.waits.add(wait);
    return wait;
  }

  /** Other commands may have moved the clock during the wait. */
  private async moveClock(context: Context, { untilMs }: Wait): Promise<void> {
    const restMs = Math.round(untilMs - (this.clusterMs() ?? untilMs));
    if (restMs > 0) await context.runner.runWords(context, ['kafka-lab', 'clock', 'advance', `${restMs}ms`]);
  }

  private async sleep(context: Context, times: readonly string[]): Promise<number> {
    if (times.length === 0) throw new CommandError('missing operand');
    const ms = times.reduce((sum, time) => sum + durationMs(time), 0);
    const wait = this.begin(ms);
    await context.task.waitUntil(() => wait.isOver).finally(() => this.waits.delete(wait));
    if (!Number.isFinite(ms)) return interruptedExitCode;
    // A loop may wait for $SECONDS.
    context.state.startMs -= ms;
    await this.moveClock(context, wait);
    return 0;
  }

  private async timeout(context: Context, args: readonly string[]): Promise<number> {
    const longNames = { signal: 's', 'kill-after': 'k', 'preserve-status': 'p', foreground: 'f' };
    const { options, operands } = parseOptions(args, 'fk:ps:', longNames);
    const [limit = '', ...words] = operands;
    if (words.length === 0) throw new CommandError('missing operand', timeoutExitCodes.wrongUse);
    const signal = exitCodeOfSignal(options.get('s') ?? 'TERM');
    const limitMs = durationMs(limit, timeoutExitCodes.wrongUse);
    const wait = limitMs > 0 && Number.isFinite(limitMs) ? this.begin(limitMs) : undefined;
    const child = context.task.startChild((task) =>
      runToEnd(subshellOf(context, { task }), (subshell) => subshell.runner.runWords(subshell, words)),
    );
    // A signal reaches the child too, so this wait need not react to it.
    const hasEnded = () => child.exitCode !== undefined || wait?.isOver === true;
    await context.task.scheduler.wait(hasEnded, Number.POSITIVE_INFINITY);
    if (wait) this.waits.delete(wait);
    if (!wait?.isOver) return context.task.join(child);
    await this.moveClock(context, wait);
    child.kill(signal);
    const exitCode = await context.task.join(child);
    return options.has('p') || signal === exitCodeOfSignal('KILL') ? exitCode : timeoutExitCodes.timedOut;
  }
}
