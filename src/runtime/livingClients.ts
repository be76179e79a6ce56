import type { ClusterStore } from '../model/store';
import { isRunning, processMark } from './runningProcess';

/**
 * Group members whose processes run. Their heartbeats continue while any command moves the clock, like those of real
 * consumers. A command notes its own members. If it stays open in a terminal, it also stores them for other processes.
 */
export class LivingClients {
  private readonly own = new Set<string>();

  constructor(private readonly store: ClusterStore) {}

  /** Notes that a member runs in this process, or has left. */
  note(memberId: string, isHere: boolean): void {
    if (isHere) this.own.add(memberId);
    else if (this.own.delete(memberId) && this.store.view.meta(nameOf(memberId)) !== undefined)
      this.store.setMeta(nameOf(memberId), undefined);
  }

  has(memberId: string): boolean {
    if (this.own.has(memberId)) return true;
    const mark = this.store.view.meta(nameOf(memberId));
    return mark !== undefined && isRunning(mark);
  }

  /** Whether a member runs in another process. */
  get areElsewhere(): boolean {
    const marks = this.store.metaValues(nameOf(''));
    return marks.some((mark) => mark !== processMark(process.pid) && isRunning(mark));
  }

  /** Stores this process's members for other processes, which may move the clock while this one sleeps. */
  announce(): void {
    for (const memberId of this.own)
      if (this.store.view.meta(nameOf(memberId)) === undefined)
        this.store.setMeta(nameOf(memberId), processMark(process.pid));
  }
}

const nameOf = (memberId: string) => `client ${memberId}`;
