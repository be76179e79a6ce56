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
const minPatienceMs = 10_000;

interface Sleep {
  readonly untilMs: number;
  readonly sinceMs: number;
  readonly id: number;
}

const isBefore = (one: Sleep, other: Sleep): boolean =>
  (one.untilMs - other.untilMs || one.sinceMs - other.sinceMs || one.id - other.id) < 0;

/** See `BashSleeper`. */
export class Sleeper implements BashSleeper {
  private ownFile: string | undefined;
  /** The other sleeps when this process last had its turn. */
  private sleepsAtTurn: string | undefined;

  constructor(
    private readonly folder: string,
    private readonly owner: ScriptOwner,
    private readonly nowMs: () => number,
  ) {}

  isInScript(parentId: number): boolean {
    // Git Bash has process ids of its own.
    if (process.platform === 'win32') return true;
    return process.ppid === parentId && otherProcessesOfScript(this.owner) !== undefined;
  }

  async hasOtherSleepers(): Promise<boolean> {
    await this.waitForTurn(0, async () => false);
    const hasOthers = this.otherSleeps().length > 0;
    if (!hasOthers) this.end();
    return hasOthers;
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

  private async waitForTurn(ms: number, endsEarly: () => Promise<boolean>): Promise<void> {
    const own = this.announce(ms);
    const last = { sleeps: '', changedMs: 0, awake: '' };
    for (let quiet = 0; !(await endsEarly()); ) {
      const sleeps = this.otherSleeps();
      const sleepsText = JSON.stringify(sleeps);
      if (sleepsText !== last.sleeps) Object.assign(last, { sleeps: sleepsText, changedMs: performance.now() });
      const isFirst = !sleeps.some((each) => isBefore(each, own));
      // A writer with a rate sleeps many times while the others stay asleep.
      const hasTurn = isFirst && (sleepsText === this.sleepsAtTurn || quiet >= quietPolls);
      if (hasTurn || performance.now() >= last.changedMs + Math.max(ms, minPatienceMs)) {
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

  private announce(ms: number): Sleep {
    const sinceMs = this.nowMs();
    const untilMs = sinceMs + ms;
    const file = join(this.folder, `${untilMs}_${sinceMs}_${process.pid}`);
    // The folder is gone if the script has ended.
    unlessFailed(() => writeFileSync(file, ''));
    if (file !== this.ownFile) this.end();
    this.ownFile = file;
    return { untilMs, sinceMs, id: process.pid };
  }

  private otherSleeps(): readonly Sleep[] {
    const names = unlessFailed(() => readdirSync(this.folder)) ?? [];
    const sleeps = names
      .map((name) => name.split('_').map(Number))
      .map(([untilMs = 0, sinceMs = 0, id = 0]) => ({ untilMs, sinceMs, id }));
    return sleeps.filter(({ id }) => id !== process.pid && processExists(id));
  }
}
