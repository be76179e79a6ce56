import type { RealTimeCause } from '../../../base/text/realTimeNote';
import type { BashSleeper, OtherWaits, ScriptTurns } from '../../interfaces/processes';
import { currentCommand } from '../../process/commandState';
import { interruptedExitCode } from '../../process/exitCodes';
import { timeoutsVariable } from '../../process/scriptClock';
import { processExists } from '../runningProcess';
import type { TurnOptions, TurnQueue, TurnResult } from './turnQueue';
import { isTimed, namesOf, type Wish } from './waiterFiles';

/** See `BashSleeper`. */
export class Sleeper implements BashSleeper {
  /** A part of the script that never waits would cost real time in each further wait. */
  private awaits: 'all' | 'none' = 'all';

  constructor(
    private readonly queue: TurnQueue,
    private readonly nowMs: () => number,
    private readonly noteRealTime: (cause: RealTimeCause) => void,
  ) {}

  readonly turns: ScriptTurns = {
    includes: (identity) => this.queue.files.others().some((each) => each.identity === identity),
    waitForNews: (hasNews) => this.sleep(Number.POSITIVE_INFINITY, hasNews),
    waitForWriters: async (hasInput) => {
      const wish = { state: 'reading', isPassive: true } as const;
      const { signal } = await this.waitOrSignal(wish, { endsEarly: hasInput });
      this.work();
      return signal;
    },
  };

  async letOthersWork(): Promise<OtherWaits> {
    const { queue } = this;
    await this.wait(this.sleepOf(0), {});
    const others = queue.files.others().filter(isTimed);
    if (others.length > 0) this.work();
    else this.end();
    const script = others.some(({ state }) => state === 'barrier') ? queue.listProcesses() : undefined;
    const isOwnTimeout = (watcherId: number) =>
      script?.all.some(({ id, parentId }) => id === watcherId && script.isAncestor(parentId));
    const wakings = others.filter(({ state, id }) => state === 'sleep' || !isOwnTimeout(id));
    return { wakingMs: Math.min(...wakings.map(({ untilMs }) => untilMs)) - this.nowMs(), ids: namesOf(wakings) };
  }

  readonly sleep: BashSleeper['sleep'] = async (ms, shouldWake, ignoresSignals) => {
    const wish = { ...this.sleepOf(ms), isWakeable: shouldWake !== undefined };
    const options = { lengthMs: ms, endsEarly: () => shouldWake?.() ?? false };
    let { result, signal } = await this.waitOrSignal(wish, options, ignoresSignals);
    if (result === 'early' && signal === undefined)
      ({ signal } = await this.waitOrSignal({ state: 'woken' }, {}, ignoresSignals));
    if (signal !== undefined && signal !== interruptedExitCode) await this.wait({ state: 'woken' }, { awaits: 'none' });
    this.work();
    return signal;
  };

  async sleepForProgram(ms: number, programId: number): Promise<number | 'left-behind' | undefined> {
    // Git Bash has process ids of its own.
    if (process.platform === 'win32') return this.sleep(ms);
    const script = this.queue.listProcesses();
    const { leftJob, ancestry } = script;
    if (leftJob && (!script.hasOwner || [programId, process.pid].includes(leftJob.id))) return 'left-behind';
    if (process.ppid !== programId) return 'left-behind';
    const noteLeftJob = () => leftJob && script.mark('noted', leftJob) && this.noteRealTime('left-job');
    // `timeout` ends a parent a moment before its children. There, only a sleep that survives gets the note.
    if (!currentCommand().environment[timeoutsVariable]) noteLeftJob();
    const parentIds = ancestry.slice(1).map(({ id }) => id);
    const { result, signal } = await this.waitOrSignal(
      { ...this.sleepOf(ms), isPassive: leftJob !== undefined },
      { lengthMs: ms, endsEarly: () => process.ppid !== programId || !parentIds.every(processExists) },
    );
    this.work();
    if (signal !== undefined) return signal;
    // A parent may have ended without being collected yet.
    if (result === 'early' || (!leftJob && this.queue.listProcesses().leftJob))
      return this.sleepForProgram(ms, programId);
    if (process.ppid === programId) noteLeftJob();
    return leftJob && result !== 'turn' ? 0 : undefined;
  }

  end(): void {
    this.queue.files.withdraw();
  }

  private work(): void {
    this.queue.files.announce({ state: 'working' });
  }

  private sleepOf(ms: number): Wish {
    const nowMs = this.nowMs();
    return { state: 'sleep', untilMs: nowMs + ms, rank: nowMs };
  }

  private async waitOrSignal(
    wish: Wish,
    options: TurnOptions,
    ignoresSignals = false,
  ): Promise<{ readonly result: TurnResult; readonly signal: number | undefined }> {
    const findSignal = () => (ignoresSignals ? undefined : currentCommand().sleep(0));
    // The caller flushes its output meanwhile. That is still work.
    let signal = await findSignal();
    const endsEarly = async () => {
      signal ??= await findSignal();
      return signal !== undefined || !!(await options.endsEarly?.());
    };
    return { result: await this.wait(wish, { ...options, endsEarly }), signal };
  }

  private async wait(wish: Wish, options: TurnOptions): Promise<TurnResult> {
    const result = await this.queue.waitForTurn(wish, { awaits: this.awaits, ...options });
    if (result !== 'overdue') return result;
    if (this.awaits === 'all') this.noteRealTime(isTimed(wish) ? 'moved-clock' : 'busy-job');
    if (!isTimed(wish)) this.queue.giveUpOnOtherJobs();
    this.awaits = 'none';
    return result;
  }
}
