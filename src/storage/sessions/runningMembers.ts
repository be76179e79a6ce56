import { currentHost } from '../../host/host';
import { currentCommand } from '../../host/process/commandState';
import type { ClusterStore } from '../../sim/model/store';

/**
 * The group members whose processes are running. Like real consumers, they send heartbeats while any command moves the
 * clock. Each command keeps the ids of its own members in memory. A command that keeps running also stores them in the
 * cluster's file, where other processes find them.
 */
export class RunningMembers {
  private readonly ownMembers = new Set<string>();

  constructor(private readonly store: ClusterStore) {}

  /** Adds a member of this process, or removes it if `isActive` is false. */
  trackMember(memberId: string, isActive: boolean): void {
    if (isActive) this.ownMembers.add(memberId);
    else if (this.ownMembers.delete(memberId) && this.store.view.meta(metaKeyOf(memberId)) !== undefined)
      this.store.setMeta(metaKeyOf(memberId), undefined);
  }

  /** Ends the heartbeats of this command's members, as if its process was killed. */
  forgetOwnMembers(): void {
    for (const memberId of [...this.ownMembers]) this.trackMember(memberId, false);
  }

  has(memberId: string): boolean {
    if (this.ownMembers.has(memberId)) return true;
    const identity = this.store.view.meta(metaKeyOf(memberId));
    return identity !== undefined && currentHost().processes.isRunning(identity);
  }

  /** Whether any member runs in another process. */
  get hasOtherProcess(): boolean {
    const identities = this.store.metaValuesWithPrefix(metaKeyOf(''));
    return identities.some(
      (identity) => identity !== currentCommand().identity && currentHost().processes.isRunning(identity),
    );
  }

  /** Stores this process's members for other processes, which may move the clock while this one sleeps. */
  storeOwnMembers(): void {
    for (const memberId of this.ownMembers)
      if (this.store.view.meta(metaKeyOf(memberId)) === undefined)
        this.store.setMeta(metaKeyOf(memberId), currentCommand().identity);
  }
}

/** A member's key in the table `meta` of the cluster's file. The value identifies its process: id and start time. */
const metaKeyOf = (memberId: string) => `client ${memberId}`;
