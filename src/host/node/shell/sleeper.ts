import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { unlessFailed } from '../../../base/unlessFailed';
import type { BashSleeper } from '../../interfaces/processes';
import { currentCommand } from '../../process/commandState';
import { isWorking } from '../processList';
import { removeIfExists } from '../removal';
import { processExists } from '../runningProcess';
import { otherProcessesOfScript, type ScriptOwner } from './scriptProcesses';

// A real bash follows the rule of our own shell: the clock moves when no part of the script works, and only to the
// earliest end of a sleep. Each sleeper has a file, whose name has the fields of its `Sleep`. A sleeper that a change
// of the cluster wakes writes the real time of its last look into that file.

export const pollMs = 10;
/** Two tools may take turns hundreds of times, so a wait begins with short polls. */
const quickPolls = { count: 20, ms: 2 } as const;
/** One list of processes can miss the moment between two commands. */
export const quietPolls = 3;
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
  /** The other sleepers when this process last had its turn. Only the end of a sleep lets a script go on. */
  private sleepersAtTurn: string | undefined;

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
    if (sleeps.length === 0) this.end();
    return Math.min(...sleeps.map(({ untilMs }) => untilMs)) - this.nowMs();
  }

  /** Sleeps that end after this time from now must wait. */
  holdAt(ms: number): void {
    this.announce(ms, /* rank */ 0, /* isBarrier */ true);
  }

  /**
   * Like `holdAt`, and returns when no other part of the script can work before that time.
   * @param rank of several barriers with the same time, that with the lowest rank is the first
   */
  letOthersWork(ms: number, endsEarly: () => boolean, rank = 0): Promise<void> {
    this.sleepersAtTurn = undefined;
    return this.waitForTurn(ms, async () => endsEarly(), rank);
  }

  readonly sleep: BashSleeper['sleep'] = async (ms, shouldWake, ignoresSignals) => {
    let signal: number | undefined;
    await this.waitForTurn(ms, async () => {
      const lookMs = Date.now();
      const isWoken = shouldWake?.();
      if (isWoken === false) unlessFailed(() => writeFileSync(this.ownFile!, `${lookMs}`, { flag: 'r+' }));
      signal = ignoresSignals ? undefined : await currentCommand().sleep(0);
      if (signal === undefined && !isWoken) return false;
      // Others must wait while the woken tool works.
      this.announce(0);
      return true;
    });
    return signal;
  };

  end(): void {
    if (this.ownFile !== undefined) removeIfExists(this.ownFile);
    this.ownFile = undefined;
  }

  private async waitForTurn(ms: number, endsEarly: () => Promise<boolean>, barrierRank?: number): Promise<void> {
    const own = this.announce(ms, barrierRank, /* isBarrier */ barrierRank !== undefined);
    const last = { sleeps: '', changedMs: 0, awake: '', workMs: Date.now() };
    for (let quiet = 0, polls = 0; !(await endsEarly()); polls++) {
      const sleeps = this.otherSleeps();
      const sleepsText = JSON.stringify(sleeps);
      const sleeperIds = [...new Set(sleeps.map(({ id }) => id))].sort().join();
      if (sleepsText !== last.sleeps)
        Object.assign(last, { sleeps: sleepsText, changedMs: performance.now(), workMs: Date.now() });
      if (sleeperIds !== this.sleepersAtTurn) this.sleepersAtTurn = undefined;
      const isFirst = !sleeps.some((each) => isBefore(each, own));
      const isQuiet = this.sleepersAtTurn !== undefined || quiet >= quietPolls;
      const hasTurn = isFirst && isQuiet && sleeps.every((each) => this.hasLookedSince(each, last.workMs));
      if (hasTurn || performance.now() >= last.changedMs + Math.max(ms, minPatienceMs)) {
        if (!hasTurn && (ms > 0 || !own.isBarrier)) this.onOverdue?.();
        this.sleepersAtTurn = sleeperIds;
        // The turn lasts until the next wait, even against a sleep that begins now.
        if (!own.isBarrier) this.announce(0, /* rank */ -1);
        return;
      }
      await delay(isQuiet && polls < quickPolls.count ? quickPolls.ms : pollMs);
      if (this.sleepersAtTurn !== undefined) continue;
      const others = isFirst ? (otherProcessesOfScript(this.owner) ?? []) : [];
      const awake = others.filter(({ id }) => !sleeps.some((each) => each.id === id));
      const ids = awake.map(({ id }) => id).join();
      quiet = isFirst && ids === last.awake && !awake.some(isWorking) ? quiet + 1 : 0;
      if (quiet === 0) last.workMs = Date.now();
      last.awake = ids;
    }
  }

  /** On a busy computer, a sleeper may notice a change only after the others have become quiet. */
  private hasLookedSince(sleep: Sleep, sinceMs: number): boolean {
    const text = unlessFailed(() => readFileSync(this.fileOf(sleep), 'utf8'));
    return text === '' || Number(text) >= sinceMs;
  }

  private fileOf({ untilMs, rank, id, isBarrier }: Sleep): string {
    return join(this.folder, `${untilMs}_${rank}_${id}_${Number(isBarrier)}`);
  }

  private announce(ms: number, rank?: number, isBarrier = false): Sleep {
    const nowMs = this.nowMs();
    const sleep = { untilMs: nowMs + ms, rank: rank ?? nowMs, id: process.pid, isBarrier };
    const file = this.fileOf(sleep);
    // The folder is gone if the script has ended.
    unlessFailed(() => writeFileSync(file, ''));
    if (file !== this.ownFile) this.end();
    this.ownFile = file;
    return sleep;
  }

  otherSleeps(): readonly Sleep[] {
    const names = unlessFailed(() => readdirSync(this.folder)) ?? [];
    const sleeps = names
      .map((name) => name.split('_').map(Number))
      .map(([untilMs = 0, rank = 0, id = 0, barrier]) => ({ untilMs, rank, id, isBarrier: barrier === 1 }));
    return sleeps.filter(({ id }) => id !== process.pid && processExists(id));
  }
}
