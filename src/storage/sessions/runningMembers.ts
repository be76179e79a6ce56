import { currentHost } from '../../host/host';
import type { Invocation } from '../../host/interfaces/processes';
import { wallClock } from '../../host/process/wallClock';
import { coordinatorPartitionOf } from '../../sim/coordinators/internalTopics';
import { isOpenToClients } from '../../sim/model/linkedNodes';
import type { ClusterStore } from '../../sim/model/store';

/** The group member of a real client that sends heartbeats to `kafka-lab serve`. */
interface ConnectedMember {
  readonly group: string;
  /** The entry is valid until this wall time, ms. So it has no effect later, in a snapshot or an export. */
  readonly untilWallMs: number;
  /** The coordinator has asked the client to join again. */
  readonly knowsOfRebalance: boolean;
}

/**
 * The group members whose processes are running. Like real consumers, they send heartbeats while any command moves the
 * clock. Each command keeps the ids of its own members in memory. A command that keeps running also stores them in the
 * cluster's file, where other processes find them. `kafka-lab serve` stores the members of its clients there too.
 */
export class RunningMembers {
  private readonly ownMembers = new Set<string>();

  constructor(
    private readonly store: ClusterStore,
    private readonly invocation: Invocation,
  ) {}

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
    if (identity !== undefined) return currentHost().processes.isRunning(identity);
    return this.connectedMember(memberId) !== undefined;
  }

  /** Whether the member's real client would learn of a rebalance with its next heartbeat. */
  isUnawareOfRebalance(memberId: string): boolean {
    return this.connectedMember(memberId)?.knowsOfRebalance === false;
  }

  /** The member of a real client, if its heartbeats still arrive and no cut link keeps it from its coordinator. */
  connectedMember(memberId: string): ConnectedMember | undefined {
    const { view } = this.store;
    const json = view.meta(connectedKeyOf(memberId));
    if (json === undefined) return undefined;
    const member = JSON.parse(json) as ConnectedMember & { readonly server: string };
    if (member.untilWallMs <= wallClock() || !currentHost().processes.isRunning(member.server)) return undefined;
    const partition = coordinatorPartitionOf(view, 'group', member.group);
    return !partition || isOpenToClients(view, partition.leader) ? member : undefined;
  }

  /** Stores the member of a client of this process's server. Undefined removes it. */
  storeConnectedMember(memberId: string, member: ConnectedMember | undefined): void {
    const json = member && JSON.stringify({ ...member, server: this.invocation.identity });
    this.store.setMeta(connectedKeyOf(memberId), json);
  }

  /** Whether any member runs in another process. */
  get hasOtherProcess(): boolean {
    return this.otherProcesses.length > 0;
  }

  get hasConnectedMembers(): boolean {
    return this.store.metaValuesWithPrefix(connectedKeyOf('')).length > 0;
  }

  /** The identities of the other processes in which members run. */
  get otherProcesses(): readonly string[] {
    const identities = this.store.metaValuesWithPrefix(metaKeyOf(''));
    return identities.filter(
      (identity) => identity !== this.invocation.identity && currentHost().processes.isRunning(identity),
    );
  }

  /** Stores this process's members for other processes, which may move the clock while this one sleeps. */
  storeOwnMembers(): void {
    for (const memberId of this.ownMembers)
      if (this.store.view.meta(metaKeyOf(memberId)) !== this.invocation.identity)
        this.store.setMeta(metaKeyOf(memberId), this.invocation.identity);
  }
}

/** A member's key in the table `meta` of the cluster's file. The value identifies its process: id and start time. */
const metaKeyOf = (memberId: string) => `client ${memberId}`;
/** The key of a real client's member. The value is a `ConnectedMember` with the server's process, as JSON. */
const connectedKeyOf = (memberId: string) => `connected ${memberId}`;
