import { join } from 'node:path';
import { quietInputMs } from '../../../base/jobOrder';
import type { ListedProcess } from '../processList';
import { type ScriptOwner, ScriptProcesses } from './scriptProcesses';
import { Stillness, systemMs } from './stillness';
import { compareWaiters, isTimed, namesOf, type Waiter, WaiterFiles, type Wish } from './waiterFiles';

// In a real shell, a command has its turn if it is the first of the waiters, the script's other processes are still,
// and each sleeper has looked for a reason to wake since then. So a slow computer only delays a turn.

export const pollMs = 10;
/** Two tools may take turns hundreds of times, so short polls follow each change. */
const quickPolls = { count: 8, ms: 2 } as const;
/** Beside a process that never waits, a wait takes its real time, but at least this long. */
export const minPatienceMs = 10_000;

export interface TurnOptions {
  /** The processes that must be still. 'earlier' means those that come before the command in the script. */
  readonly awaits?: 'all' | 'earlier' | 'none';
  readonly lengthMs?: number;
  readonly endsEarly?: () => boolean | Promise<boolean>;
}

/** 'unneeded' ends a passive wait. */
export type TurnResult = 'turn' | 'early' | 'overdue' | 'unneeded';

const needsTurn = ({ state, untilMs, isPassive }: Waiter): boolean =>
  state !== 'barrier' && Number.isFinite(untilMs) && !isPassive;

/** The waiting commands of a script, as one of them sees them. */
export class TurnQueue {
  readonly files: WaiterFiles;
  private readonly stillness = new Stillness();
  /** The other waiters at the last turn, if the system has only `ps`. That is too slow for each wait of a tool. */
  private trustedIds: string | undefined;

  constructor(
    private readonly folder: string,
    private readonly owner: ScriptOwner,
  ) {
    this.files = new WaiterFiles(join(folder, 'sleepers'));
  }

  listProcesses(): ScriptProcesses {
    return new ScriptProcesses(this.folder, this.owner, this.files.commandId);
  }

  async waitForTurn(wish: Wish, { awaits = 'all', lengthMs = 0, endsEarly }: TurnOptions = {}): Promise<TurnResult> {
    const { files, stillness } = this;
    const own = files.announce(wish);
    const [waiters, sleeps] = [new LastChange(), new LastChange()];
    let isFirst = false;
    stillness.doubtAgain();
    for (let polls = 0; ; polls++) {
      const others = Number.isFinite(own.untilMs) ? files.others() : [];
      const isChanged = waiters.note(namesOf(others));
      sleeps.note(namesOf(others.filter((each) => isTimed(each) && Number.isFinite(each.untilMs))));
      const lookMs = systemMs();
      if (await endsEarly?.()) return 'early';
      if (isTimed(own)) files.noteLook(lookMs);
      if (isChanged) [isFirst, polls] = [this.isFirst(own, others), 0];
      if (isFirst && this.isScriptStill(own, others, awaits, waiters.atMs)) {
        if (!own.isPassive || others.some(needsTurn)) return 'turn';
        if (lookMs >= Math.max(stillness.sinceMs, waiters.atMs) + quietInputMs) return 'unneeded';
      } else if (lookMs >= sleeps.atMs + Math.max(lengthMs, minPatienceMs)) return 'overdue';
      const isQuick = polls < quickPolls.count && (!isFirst || stillness.isExact || this.trustedIds !== undefined);
      if (polls > 0 || !isFirst || !isQuick)
        await new Promise((resolve) => setTimeout(resolve, isQuick ? quickPolls.ms : pollMs));
    }
  }

  /** From now on, the jobs beside this command delay only sleeps. */
  giveUpOnOtherJobs(): void {
    const script = this.listProcesses();
    for (const each of script.all) if (!script.isAncestor(each.id)) script.mark('endless', each);
  }

  private isFirst(own: Waiter, others: readonly Waiter[]): boolean {
    if (!Number.isFinite(own.untilMs)) return false;
    const rivals = others.filter((each) => compareWaiters(each, own) <= 0);
    if (rivals.length === 0) return true;
    if (isTimed(own) && rivals.some((each) => compareWaiters(each, own) < 0)) return false;
    const script = this.listProcesses();
    const ignored = ignoredIds(own, script);
    const isBefore = (other: Waiter) => {
      const place = script.placeOf(other.commandId);
      return (
        compareWaiters(other, own) < 0 || (place < 0 ? other.name < own.name : place < script.placeOf(own.commandId))
      );
    };
    return !rivals.some((each) => !ignored.has(each.commandId) && isBefore(each));
  }

  /** @param changedMs the last change of the waiters. A command may have worked until then */
  private isScriptStill(
    own: Waiter,
    others: readonly Waiter[],
    awaits: TurnOptions['awaits'],
    changedMs: number,
  ): boolean {
    const { files, stillness } = this;
    const sinceMs = stillness.sinceMs;
    const haveLooked = others
      .filter(isTimed)
      .every((each) => files.lastLookMs(each) > Math.max(sinceMs, each.isWakeable ? changedMs : 0));
    const ids = others
      .map(({ id }) => id)
      .sort()
      .join();
    if (own.state !== 'sleep' || ids !== this.trustedIds) {
      this.trustedIds = undefined;
      if (!stillness.look(this.awakeProcesses(own, others, awaits))) return false;
    }
    if (!haveLooked || namesOf(files.others()) !== namesOf(others)) return false;
    if (process.platform !== 'linux' && own.state === 'sleep') this.trustedIds = ids;
    return true;
  }

  private awakeProcesses(
    own: Waiter,
    others: readonly Waiter[],
    awaits: TurnOptions['awaits'],
  ): readonly ListedProcess[] {
    if (awaits === 'none') return [];
    const script = this.listProcesses();
    const ignored = ignoredIds(own, script);
    for (const { id, commandId } of [own, ...others]) ignored.add(id).add(commandId);
    const awaited = awaits === 'earlier' ? script.all.slice(0, script.placeOf(own.commandId)) : script.all;
    return awaited.filter(({ id }) => !ignored.has(id));
  }
}

function ignoredIds(own: Waiter, script: ScriptProcesses): Set<number> {
  return new Set(isTimed(own) ? [] : script.marked('endless').map(({ id }) => id));
}

class LastChange {
  atMs = 0;
  private text: string | undefined;

  /** Returns whether the text is new. */
  note(text: string): boolean {
    if (text === this.text) return false;
    [this.text, this.atMs] = [text, systemMs()];
    return true;
  }
}
