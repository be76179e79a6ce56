import { readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { unlessFailed } from '../../../base/unlessFailed';
import type { BashSleeper, CommandState } from '../../interfaces/processes';
import { currentCommand } from '../../process/commandState';
import { removeIfExists } from '../removal';
import { processExists } from '../runningProcess';
import { isWorking, otherProcessesOfScript, type ScriptOwner } from './scriptProcesses';

// A real bash follows the rule of our own shell: the clock moves when no part of the script works, and only to the
// earliest end of a sleep. Each sleeper has an empty file, whose name has the fields of its `Sleep`.

const pollMs = 10;
/** One list of processes can miss the moment between two commands. */
const quietPolls = 3;
/** Beside a process that never waits, a sleep takes its real time, but at least this long. */
export const minPatienceMs = 10_000;

interface Sleep {
  readonly untilMs: number;
  /** It orders sleeps with the same end. For a plain sleep, it is the start. */
  readonly rank: number;
  readonly id: number;
  /** It only keeps later sleeps waiting. */
  readonly isBarrier: boolean;
}

const isBefore = (one: Sleep, other: Sleep): boolean =>
  (one.untilMs - other.untilMs ||
    Number(one.isBarrier) - Number(other.isBarrier) ||
    one.rank - other.rank ||
    one.id - other.id) < 0;

/** See `BashSleeper`. */
export class Sleeper implements BashSleeper {
  private ownFile: string | undefined;
  /** The other sleeps when this process last had its turn. */
  private sleepsAtTurn: string | undefined;

  constructor(
    private readonly folder: string,
    private readonly owner: ScriptOwner,
    private readonly nowMs: () => number,
    private readonly onOverdue?: () => void,
  ) {}

  isInScript(parentId: number): boolean {
    // Git Bash has process ids of its own.
    if (process.platform === 'win32') return true;
    return process.ppid === parentId && otherProcessesOfScript(this.owner) !== undefined;
  }

  async msUntilOthersWake(): Promise<number> {
    await this.waitForTurn(0, async () => false);
    const sleeps = this.otherSleeps().filter(({ isBarrier }) => !isBarrier);
    return Math.min(...sleeps.map(({ untilMs }) => untilMs)) - this.nowMs();
  }

  /** Sleeps that end after this time from now must wait. */
  holdAt(ms: number): void {
    this.announce(ms, /* barrierRank */ 0);
  }

  /**
   * Like `holdAt`, and returns when no other part of the script can work before that time.
   * @param rank of several barriers with the same time, that with the lowest rank is the first
   */
  letOthersWork(ms: number, endsEarly: () => boolean, rank = 0): Promise<void> {
    this.sleepsAtTurn = undefined;
    return this.waitForTurn(ms, async () => endsEarly(), rank);
  }

  readonly sleep: CommandState['sleep'] = async (ms, shouldWake) => {
    let signal: number | undefined;
    await this.waitForTurn(ms, async () => {
      signal = await currentCommand().sleep(0);
      if (signal === undefined && !shouldWake?.()) return false;
      // Others must wait while the woken tool works.
      this.announce(0);
      this.sleepsAtTurn = undefined;
      return true;
    });
    return signal;
  };

  end(): void {
    if (this.ownFile !== undefined) removeIfExists(this.ownFile);
    this.ownFile = undefined;
  }

  private async waitForTurn(ms: number, endsEarly: () => Promise<boolean>, barrierRank?: number): Promise<void> {
    const own = this.announce(ms, barrierRank);
    const last = { sleeps: '', changedMs: 0, awake: '' };
    for (let quiet = 0; !(await endsEarly()); ) {
      const sleeps = this.otherSleeps();
      const sleepsText = JSON.stringify(sleeps);
      if (sleepsText !== last.sleeps) Object.assign(last, { sleeps: sleepsText, changedMs: performance.now() });
      const isFirst = !sleeps.some((each) => isBefore(each, own));
      // A writer with a rate sleeps many times while the others stay asleep.
      const hasTurn = isFirst && (sleepsText === this.sleepsAtTurn || quiet >= quietPolls);
      if (hasTurn || performance.now() >= last.changedMs + Math.max(ms, minPatienceMs)) {
        if (!hasTurn && ms > 0) this.onOverdue?.();
        this.sleepsAtTurn = sleepsText;
        return;
      }
      this.sleepsAtTurn = undefined;
      await delay(pollMs);
      const others = isFirst ? (otherProcessesOfScript(this.owner) ?? []) : [];
      const awake = others.filter(({ id }) => !sleeps.some((each) => each.id === id));
      const ids = awake.map(({ id }) => id).join();
      quiet = isFirst && ids === last.awake && !awake.some(isWorking) ? quiet + 1 : 0;
      last.awake = ids;
    }
  }

  private announce(ms: number, barrierRank?: number): Sleep {
    const nowMs = this.nowMs();
    const [untilMs, rank, isBarrier] = [nowMs + ms, barrierRank ?? nowMs, barrierRank !== undefined];
    const file = join(this.folder, `${untilMs}_${rank}_${process.pid}_${Number(isBarrier)}`);
    // The folder is gone if the script has ended.
    unlessFailed(() => writeFileSync(file, ''));
    if (file !== this.ownFile) this.end();
    this.ownFile = file;
    return { untilMs, rank, id: process.pid, isBarrier };
  }

  otherSleeps(): readonly Sleep[] {
    const names = unlessFailed(() => readdirSync(this.folder)) ?? [];
    const sleeps = names
      .map((name) => name.split('_').map(Number))
      .map(([untilMs = 0, rank = 0, id = 0, barrier]) => ({ untilMs, rank, id, isBarrier: barrier === 1 }));
    return sleeps.filter(({ id }) => id !== process.pid && processExists(id));
  }
}
