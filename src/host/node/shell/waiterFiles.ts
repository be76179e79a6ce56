import { readdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { readinesses } from '../../../base/jobOrder';
import { succeeds, unlessFailed } from '../../../base/unlessFailed';
import { currentCommand } from '../../process/commandState';
import { waitChannelOf } from '../processList';
import { removeIfExists } from '../removal';
import { isRunning, processExists } from '../runningProcess';
import { systemMs } from './stillness';

// Each waiting command of a script in a real shell has a file, whose name has the fields of its `Waiter`. The content
// is the time of its last look for a reason to wake.

/** 'working' keeps all others waiting, and a 'barrier' only later sleeps. */
const states = ['working', ...readinesses, 'sleep', 'barrier'] as const;

export interface Wish {
  readonly state: (typeof states)[number];
  /** The cluster's time at the end of a sleep or barrier. */
  readonly untilMs?: number;
  /** It orders those with the same end. For a sleep, it is the start. */
  readonly rank?: number;
  /** What other commands do can end the sleep. */
  readonly isWakeable?: boolean;
  /** It waits for its turn only as long as another command needs one. */
  readonly isPassive?: boolean;
}

export interface Waiter extends Required<Wish> {
  /** Each wait has a new one. */
  readonly name: string;
  /** The process that does the work. */
  readonly id: number;
  /** The process that the script has started. In `kafka-lab shell`, it may be a stub. */
  readonly commandId: number;
  readonly identity: string;
}

export const namesOf = (waiters: readonly Waiter[]): string => waiters.map(({ name }) => name).join();
export const isTimed = ({ state }: Wish): boolean => state === 'sleep' || state === 'barrier';

/** If the result is 0, the places in the script decide. */
export function compareWaiters(one: Waiter, other: Waiter): number {
  return (
    one.untilMs - other.untilMs || states.indexOf(one.state) - states.indexOf(other.state) || one.rank - other.rank
  );
}

export class WaiterFiles {
  private readonly identity = process.platform === 'win32' ? `${process.pid}` : currentCommand().identity;
  readonly commandId = Number.parseInt(this.identity, 10);
  private ownFile: string | undefined;

  constructor(private readonly folder: string) {}

  /** Replaces this command's file in one step. */
  announce({ state, untilMs = -1, rank = 0, isWakeable = false, isPassive = false }: Wish): Waiter {
    const name = [systemMs(), state, untilMs, rank, isWakeable, isPassive, process.pid, this.identity].join('_');
    const [before, file] = [this.ownFile, join(this.folder, name)];
    if (before === undefined || !succeeds(() => renameSync(before, file))) {
      // The folder is gone if the script has ended.
      unlessFailed(() => writeFileSync(file, ''));
      this.withdraw();
    }
    this.ownFile = file;
    return waiterNamed(name);
  }

  withdraw(): void {
    if (this.ownFile !== undefined) removeIfExists(this.ownFile);
    this.ownFile = undefined;
  }

  noteLook(atMs: number): void {
    unlessFailed(() => writeFileSync(this.ownFile!, atMs.toFixed(3), { flag: 'r+' }));
  }

  lastLookMs({ name }: Waiter): number {
    return Number(unlessFailed(() => readFileSync(join(this.folder, name), 'utf8')) ?? 0);
  }

  /** The waiters of other processes that could take their turn. */
  others(): readonly Waiter[] {
    const names = unlessFailed(() => readdirSync(this.folder)) ?? [];
    return names.map(waiterNamed).filter((each) => each.id !== process.pid && canGoOn(each));
  }
}

/** A suspended command cannot, and neither can one whose output has filled a pipe. */
function canGoOn({ id, commandId, identity }: Waiter): boolean {
  if (process.platform === 'win32') return processExists(id);
  return isRunning(identity) && !/pipe_write/.test(waitChannelOf(commandId));
}

function waiterNamed(name: string): Waiter {
  const [, state, untilMs, rank, isWakeable, isPassive, id, identity = ''] = name.split('_');
  return {
    name,
    state: state as Waiter['state'],
    untilMs: Number(untilMs),
    rank: Number(rank),
    isWakeable: isWakeable === 'true',
    isPassive: isPassive === 'true',
    id: Number(id),
    commandId: Number.parseInt(identity, 10),
    identity,
  };
}
