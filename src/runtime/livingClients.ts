import type { ClusterStore } from '../model/store';
import { isRunning, processIdentity } from './runningProcess';

/**
 * Group members whose processes run. Their heartbeats continue while any command moves the clock, like those of real
 * consumers. Each command keeps the ids of its own members in memory. If it keeps running in a terminal, it also stores
 * them for other processes.
 */
export class LivingClients {
  private readonly ownMembers = new Set<string>();

  constructor(private readonly store: ClusterStore) {}

  /** Records that a member runs in this process, or has left. */
  note(memberId: string, isHere: boolean): void {
    if (isHere) this.ownMembers.add(memberId);
    else if (this.ownMembers.delete(memberId) && this.store.view.meta(metaKeyOf(memberId)) !== undefined)
      this.store.setMeta(metaKeyOf(memberId), undefined);
  }

  has(memberId: string): boolean {
    if (this.ownMembers.has(memberId)) return true;
    const identity = this.store.view.meta(metaKeyOf(memberId));
    return identity !== undefined && isRunning(identity);
  }

  /** Whether a member runs in another process. */
  get hasOtherProcess(): boolean {
    const identities = this.store.metaValues(metaKeyOf(''));
    return identities.some((identity) => identity !== processIdentity(process.pid) && isRunning(identity));
  }

  /** Stores this process's members for other processes, which may move the clock while this one sleeps. */
  announce(): void {
    for (const memberId of this.ownMembers)
      if (this.store.view.meta(metaKeyOf(memberId)) === undefined)
        this.store.setMeta(metaKeyOf(memberId), processIdentity(process.pid));
  }
}

const metaKeyOf = (memberId: string) => `client ${memberId}`;
