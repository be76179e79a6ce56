import type { Sentence } from '../../../base/text/korean/sentences';
import { nextExpiryMs } from '../../../sim/cluster/nodes';
import { catchingUpUntilMs } from '../../../sim/model/catchUp';
import type { ClusterNode } from '../../../sim/model/cluster';
import { isOpenToClients } from '../../../sim/model/linkedNodes';
import { isConsideredAlive, isSameIncarnation } from '../../../sim/model/liveness';
import type { StoredCluster } from '../../../sim/model/storedCluster';
import type { ClusterView } from '../../../sim/model/turn';
import { isSilent, zooKeeperFailureOf } from '../../../sim/story/zooKeeperFailure';
import { isUnreachable } from '../command/cluster/clientReach';
import type { PartitionRoles } from './roles';

/** The state of a broker's process, and the controller's view of it. The partition counts include internal topics. */
export interface BrokerOverview extends PartitionRoles {
  readonly id: number;
  readonly address: string;
  readonly rack: string | null;
  readonly process: ClusterNode['process'];
  /** The process ended itself with an error. `process` is then 'killed', because the cluster sees no difference. */
  readonly hasExited?: true;
  /**
   * The state of the broker's session:
   * - `alive`: the broker has a session and sends heartbeats, or would if ZooKeeper worked.
   * - `silent`: it sends no heartbeats, but its session has not expired yet.
   * - `joining`: its process runs, but it has no session yet.
   * - `fenced`: it is registered, but has no session.
   * - `gone`: it is not registered.
   */
  readonly state: 'alive' | 'fenced' | 'gone' | 'silent' | 'joining';
  /** Cluster time (ms) until the session of a silent broker expires. Null if no session is about to expire. */
  readonly sessionLeftMs: number | null;
  /** A cut link blocks the heartbeats of a silent broker, but it runs, and clients reach it. */
  readonly answersClients?: true;
  /** It runs, but the user's clients cannot reach it. */
  readonly isUnreachable?: true;
  /** The part of its roles that is in Kafka's own topics. Missing if it has no replica there. */
  readonly internal?: PartitionRoles;
  /** The cluster time (ms) at which a started broker's time to catch up ends. Missing unless it is catching up. */
  readonly catchingUpUntilMs?: number | undefined;
}

/** @param roles the number of the broker's replicas, and of the partitions that it leads */
export function brokerOverview(view: ClusterView, node: ClusterNode, roles: PartitionRoles): BrokerOverview {
  const expiryMs = nextExpiryMs(view, node);
  const untilMs = catchingUpUntilMs(view, node.id);
  return {
    id: node.id,
    address: `${node.host}:${node.port}`,
    rack: node.rack,
    process: node.process,
    state: stateOf(view, node),
    sessionLeftMs: expiryMs === null ? null : Math.max(0, expiryMs - view.nowMs),
    ...(stateOf(view, node) === 'silent' &&
      isSameIncarnation(node) &&
      isOpenToClients(view, node.id) && { answersClients: true }),
    ...(isUnreachable(view, node) && { isUnreachable: true }),
    ...(untilMs !== undefined && { catchingUpUntilMs: untilMs }),
    ...roles,
  };
}

/** One word for the process and the session. */
export function stateWord({ process, state, hasExited, isUnreachable }: BrokerOverview): Sentence {
  if (process !== 'running') return hasExited ? 'exited' : process;
  if (state !== 'alive') return state;
  return isUnreachable ? 'unreachable' : process;
}

/** 0 for a healthy broker. A failure that the cluster has not noticed yet is the newest, so it ranks highest. */
export function urgencyOf({ state, process, isUnreachable }: BrokerOverview): number {
  if (state === 'silent') return 2;
  return state === 'alive' && process === 'running' && !isUnreachable ? 0 : 1;
}

/** The nodes whose process has ended itself with an error. One that gives up its start shuts down, and is stopped. */
export function exitedNodeIds(view: StoredCluster): ReadonlySet<number> {
  const ids = new Set<number>();
  if (!view.nodes().some(({ process }) => process === 'killed')) return ids;
  for (const { record } of view.past.records({ type: 'NodeProcessRecord' })) {
    if (record.type !== 'NodeProcessRecord') continue;
    if (record.hasExitedWithError && record.process === 'killed') ids.add(record.id);
    else ids.delete(record.id);
  }
  return ids;
}

function stateOf(view: ClusterView, node: ClusterNode): BrokerOverview['state'] {
  if (isConsideredAlive(node)) return isSilent(view, node) ? 'silent' : 'alive';
  const isCutOff = node.sessionCutSinceMs !== undefined && !zooKeeperFailureOf(view);
  if (node.process === 'running' && !isCutOff) return 'joining';
  return node.registered ? 'fenced' : 'gone';
}
