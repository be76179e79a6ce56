import { existsSync, readFileSync } from 'node:fs';
import { setTimeout as delay } from 'node:timers/promises';
import { unlessFailed } from '../../../base/unlessFailed';
import type { TimeoutWatch } from '../../interfaces/processes';
import { nameOfSignal } from '../../shell/commands/timeoutCall';
import type { ListedProcess } from '../processList';
import { removeIfExists } from '../removal';
import { processExists } from '../runningProcess';
import { isTool } from './ownCommands';
import { processesBelow } from './scriptProcesses';
import { systemMs } from './stillness';
import { childFileOf, dueFileOf, timeoutAround, writeDeadline } from './timeoutFiles';
import { minPatienceMs, pollMs, type TurnQueue } from './turnQueue';
import type { Waiter } from './waiterFiles';

/** The `timeout` program passes these to the watcher, and that passes them to the command. */
export const passedSignals = ['HUP', 'INT', 'QUIT', 'TERM'] as const;

/** The list of processes is read less often, because that takes time. */
const lookMs = 100;
/** A command that is about to end after its signal may look idle. So the clock is held for up to this real time. */
const endingMs = 1000;

/**
 * Sends the signals of a `timeout` in a real bash. The waits of the command move the clock, and report the deadline.
 * An idle command may be another program that waits for the network, so it gets its real time.
 */
export class TimeoutWatcher {
  private childId: number | undefined;

  constructor(
    private readonly file: string,
    private readonly queue: TurnQueue,
    private readonly watch: TimeoutWatch,
  ) {}

  /** See `BashScript.watchTimeout`. */
  async run(): Promise<number | undefined> {
    const { file, queue, watch } = this;
    const { deadlines, clusterPath } = watch;
    let lastSignal: number | undefined;
    try {
      // Jobs that have started before must read the clock before the command moves it. The shortest limit begins.
      await this.letOthersWork(watch.nowMs(), this.hasEnded, deadlines[0]?.atMs);
      for (const name of passedSignals) process.on(`SIG${name}`, () => this.send(name));
      writeDeadline(file, clusterPath, deadlines[0]);
      watch.startCommand();
      for (const [index, { atMs, signal }] of deadlines.entries()) {
        await this.waitUntilDue(atMs);
        if (this.hasEnded()) break;
        lastSignal = signal;
        this.holdAt(watch.nowMs());
        writeDeadline(file, clusterPath, deadlines[index + 1]);
        watch.onSignal(signal);
        this.send(nameOfSignal(signal));
        removeIfExists(dueFileOf(file));
        await this.waitFor(this.hasEnded, endingMs);
      }
      if (!this.hasEnded()) this.holdAt(Number.POSITIVE_INFINITY);
      await this.waitFor(this.hasEnded, Number.POSITIVE_INFINITY);
      return lastSignal;
    } finally {
      for (const each of [file, childFileOf(file), dueFileOf(file)]) removeIfExists(each);
      queue.files.withdraw();
    }
  }

  private readonly hasEnded = (): boolean => {
    this.childId ||= unlessFailed(() => Number(readFileSync(childFileOf(this.file), 'utf8')));
    return process.ppid !== this.watch.parentId || (!!this.childId && !processExists(this.childId));
  };

  private readonly isOver = (): boolean => this.hasEnded() || existsSync(dueFileOf(this.file));

  private async waitUntilDue(atMs: number): Promise<void> {
    const { watch } = this;
    while (!this.isOver()) {
      this.holdAt(atMs);
      const nowMs = watch.nowMs();
      if (nowMs >= atMs) return this.letOthersWork(nowMs, this.isOver);
      // An outer `timeout` sees this process as a tool, and would wait longer for a program that hangs.
      const outer = timeoutAround(process.env, watch.clusterPath);
      const untilMs = Math.min(atMs, outer?.deadline.atMs ?? atMs);
      const stall = await this.waitForStall(nowMs, untilMs);
      if (!stall) continue;
      await watch.moveClockTo(untilMs, stall === 'overdue');
      if (untilMs === atMs) return;
      await outer?.expire();
    }
  }

  /** Undefined if the clock moves first. The time of our own commands counts only towards `minPatienceMs`. */
  private async waitForStall(nowMs: number, untilMs: number): Promise<'no-input' | 'overdue' | undefined> {
    const leftMs = untilMs - nowMs;
    const { queue, watch } = this;
    const endMs = performance.now() + Math.max(leftMs, minPatienceMs);
    let foreignMs = 0;
    let lastSleeps = '';
    do {
      if (await this.waitFor(this.isOver, lookMs)) return undefined;
      const sleeps = JSON.stringify(queue.files.others());
      if (sleeps !== lastSleeps && watch.nowMs() !== nowMs) return undefined;
      lastSleeps = sleeps;
      const below = processesBelow(watch.parentId);
      const lateSleeps = queue.files.others().filter((each) => each.state === 'sleep' && each.untilMs > untilMs);
      if (!below.some(isTool)) foreignMs += lookMs;
      else if (lateSleeps.length > 0 && this.getsInputFrom(lateSleeps, below)) {
        await this.letOthersWork(untilMs, this.isOver);
        return this.isOver() ? undefined : 'no-input';
      }
    } while (foreignMs < leftMs && performance.now() < endMs);
    return watch.nowMs() === nowMs && !(await this.waitFor(this.isOver, pollMs)) ? 'overdue' : undefined;
  }

  private async waitFor(condition: () => boolean, ms: number): Promise<boolean> {
    for (const endMs = systemMs() + ms; ; await delay(pollMs)) {
      const nowMs = systemMs();
      if (condition()) return true;
      this.queue.files.noteLook(nowMs);
      if (nowMs >= endMs) return false;
    }
  }

  private getsInputFrom(writers: readonly Waiter[], below: readonly ListedProcess[]): boolean {
    const script = this.queue.listProcesses();
    const writerIds = below.flatMap(({ id }) => script.writersTo(id));
    return writers.some(({ commandId }) => writerIds.includes(commandId));
  }

  /** Sleeps that end after this time must wait. */
  private holdAt(untilMs: number): void {
    this.queue.files.announce({ state: 'barrier', untilMs });
  }

  /**
   * Like `holdAt`, and returns when no other part of the script can work before that time.
   * @param rank of several barriers with the same time, that with the lowest rank is the first
   */
  private async letOthersWork(untilMs: number, endsEarly: () => boolean, rank = 0): Promise<void> {
    const lengthMs = untilMs - this.watch.nowMs();
    await this.queue.waitForTurn({ state: 'barrier', untilMs, rank }, { lengthMs, endsEarly });
    this.queue.files.announce({ state: 'working' });
  }

  /** A shell gets the signal before its children, so that it does not go on after their end. */
  private send(name: string): void {
    const ids = processesBelow(this.watch.parentId, this.watch.sparesChildren).map(({ id }) => id);
    for (const each of [name, 'CONT'])
      for (const id of ids) unlessFailed(() => process.kill(id, Number(each) || `SIG${each}`));
  }
}
