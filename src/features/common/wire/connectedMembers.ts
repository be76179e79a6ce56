import type { ErrorCode } from '../../../base/protocol/errors';
import type { ApiName } from '../../../base/protocol/messages';
import type { BrokerConnection } from '../../../sim/broker/handler';
import type { ClusterHost } from '../../../sim/broker/host';
import { takeBackHeartbeats } from '../../../sim/coordinators/heartbeat';
import { coordinatorProblem } from '../../../sim/coordinators/requestChecks';
import type { GroupCoordinator } from '../../../sim/model/groups';
import type { ClusterView } from '../../../sim/model/turn';
import type { RunningMembers } from '../../../storage/sessions/runningMembers';

/** These requests restart a member's session timeout. */
const heartbeatApis: ReadonlySet<ApiName> = new Set(['JoinGroup', 'SyncGroup', 'Heartbeat', 'ConsumerGroupHeartbeat']);
/** A client may be silent for at least this long, ms. kafkajs waits up to 8 s, if its topics get few records. */
const minSilenceMs = 10_000;
/** The file's `untilWallMs` is this much later than needed, ms, so that not every heartbeat is a write. */
const spareMs = 1000;

/** What these requests and their responses have in common. */
interface GroupMessage {
  readonly groupId?: string;
  readonly memberId?: string | null;
  readonly memberEpoch?: number;
  readonly errorCode?: ErrorCode;
}

interface Heartbeat {
  readonly group: string;
  readonly connection: BrokerConnection;
  readonly coordinator: GroupCoordinator | undefined;
  /** The member's `heardMs` in the cluster, after this heartbeat. */
  readonly heardMs: number;
  readonly wallMs: number;
  /** The longest real time between two heartbeats of the member, ms. */
  readonly longestGapMs: number;
  /** Without another heartbeat, the member has stopped at this wall time. */
  readonly untilWallMs: number;
  readonly knowsOfRebalance: boolean;
}

/**
 * The group members of real clients. A client cannot send heartbeats during a jump of the clock. So the cluster records
 * them for it, as long as its own heartbeats arrive in real time. If they stop, the recorded ones are taken back.
 */
export class ConnectedMembers {
  private readonly heartbeats = new Map<string, Heartbeat>();
  /** The ids of the members that have sent a heartbeat since `update`. */
  private readonly unstored = new Set<string>();

  constructor(
    private readonly cluster: ClusterHost & { readonly runningMembers: RunningMembers },
    private readonly now: () => number,
  ) {}

  /** Notes a heartbeat if the coordinator has accepted one. It only reads the cluster. */
  noteAnswer(connection: BrokerConnection, name: ApiName, request: GroupMessage, response: GroupMessage): void {
    const { errorCode } = response;
    if (!heartbeatApis.has(name) || (errorCode !== 'NONE' && errorCode !== 'REBALANCE_IN_PROGRESS')) return;
    const [group, memberId] = [request.groupId ?? '', response.memberId || request.memberId || ''];
    // A static member stays in the group after it has left with a negative epoch.
    if ((request.memberEpoch ?? 0) < 0) return this.endSoon(memberId);
    const { coordinator, member } = this.cluster.read((view) => sessionOf(view, group, memberId));
    if (!member) return;
    const [last, wallMs] = [this.heartbeats.get(memberId), this.now()];
    const longestGapMs = last ? Math.max(last.longestGapMs, wallMs - last.wallMs) : 0;
    const { heardMs, sessionTimeoutMs } = member;
    const untilWallMs = wallMs + Math.min(sessionTimeoutMs, Math.max(minSilenceMs, 2 * longestGapMs));
    const knowsOfRebalance = errorCode === 'REBALANCE_IN_PROGRESS';
    const heartbeat = { group, connection, coordinator, heardMs, wallMs, longestGapMs, untilWallMs, knowsOfRebalance };
    this.heartbeats.set(memberId, heartbeat);
    this.unstored.add(memberId);
  }

  /** Ends the members of a closed connection, unless they have to look for a new coordinator. */
  noteClosed(connection: BrokerConnection): void {
    const { nodeId } = connection;
    for (const [memberId, { connection: used, group }] of this.heartbeats) {
      if (used !== connection) continue;
      const isCoordinator = (view: ClusterView) =>
        view.node(nodeId)?.process === 'running' && coordinatorProblem(view, group, nodeId) === 'NONE';
      if (this.cluster.read(isCoordinator)) this.endSoon(memberId);
    }
  }

  /** Tells the cluster which members are alive, and which have stopped. It must run outside of a transaction. */
  update(): void {
    const { runningMembers } = this.cluster;
    const wallMs = this.now();
    for (const [memberId, heartbeat] of this.heartbeats) {
      const { group, untilWallMs, knowsOfRebalance } = heartbeat;
      if (untilWallMs <= wallMs) this.end(memberId, heartbeat);
      else if (this.unstored.has(memberId)) {
        const stored = this.cluster.read(() => runningMembers.connectedMember(memberId));
        if (!stored || stored.untilWallMs < untilWallMs || stored.knowsOfRebalance !== knowsOfRebalance)
          runningMembers.storeConnectedMember(memberId, {
            group,
            untilWallMs: untilWallMs + spareMs,
            knowsOfRebalance,
          });
      }
    }
    this.unstored.clear();
  }

  /** After the server has stopped, the members' sessions expire as usual. */
  forgetAll(): void {
    for (const memberId of this.heartbeats.keys())
      this.cluster.runningMembers.storeConnectedMember(memberId, undefined);
    this.heartbeats.clear();
  }

  private endSoon(memberId: string): void {
    const heartbeat = this.heartbeats.get(memberId);
    if (heartbeat) this.heartbeats.set(memberId, { ...heartbeat, untilWallMs: 0 });
  }

  private end(memberId: string, { group, coordinator, heardMs }: Heartbeat): void {
    this.heartbeats.delete(memberId);
    this.cluster.runningMembers.storeConnectedMember(memberId, undefined);
    const current = this.cluster.read((view) => sessionOf(view, group, memberId));
    // A new coordinator has restarted the session timeout, also for a dead member.
    if (!current.member || JSON.stringify(current.coordinator) !== JSON.stringify(coordinator)) return;
    const { sessionTimeoutMs } = current.member;
    // The cluster records a heartbeat only when the session would end.
    if (current.member.heardMs < heardMs + sessionTimeoutMs) return;
    this.cluster.change({ kind: 'command', words: ['kafka-lab', 'serve'] }, (turn) =>
      takeBackHeartbeats(turn, group, memberId, heardMs),
    );
  }
}

function sessionOf(view: ClusterView, group: string, memberId: string) {
  const state = view.groupMetadata(group);
  return { coordinator: state?.coordinator, member: state?.members.find((each) => each.memberId === memberId) };
}
