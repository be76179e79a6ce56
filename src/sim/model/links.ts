import type { ClusterNode } from './cluster';
import type { Cut, FaultOf } from './faults';
import { isBroker, isController, isSameIncarnation } from './liveness';

export type LinkEnd = Pick<ClusterNode, 'id' | 'role'> | 'clients' | 'zookeeper';

/** The state that decides which nodes a broker can reach. */
interface LinkState {
  readonly cuts: readonly Cut[];
  /** The active controller; undefined if there is none. */
  readonly controller: ClusterNode | undefined;
  /** Cluster time (ms) at which it became the active controller. */
  readonly controllerSinceMs: number;
  /** Brokers have their sessions with the controller (KRaft), not with ZooKeeper. */
  readonly isKraft: boolean;
  /** The old effect `laterCutRenewsMetadata`. */
  readonly laterCutRenewsMetadata: boolean;
}

/** The cluster time (ms) since which `from` cannot open a connection to `to`; undefined if it can. */
export function cutSinceMs(cuts: readonly Cut[], from: LinkEnd, to: LinkEnd): number | undefined {
  let sinceMs: number | undefined;
  if (isNode(from) && isNode(to) && from.id === to.id) return undefined;
  // A cut blocks both directions between `node` and `other`. With `isOutgoing`, only connections that `node` opens
  // fail.
  for (const { node, other, isOutgoing, sinceMs: beganMs } of cuts) {
    const isBlocked =
      (isNodeWithId(from, node) && isPartOf(to, other)) ||
      (!isOutgoing && isNodeWithId(to, node) && isPartOf(from, other));
    if (isBlocked) sinceMs = Math.min(sinceMs ?? beganMs, beganMs);
  }
  return sinceMs;
}

/** Whether this fault alone blocks connections that `from` opens to `to`. */
export function isCutBy(fault: FaultOf<'cut'>, from: LinkEnd, to: LinkEnd): boolean {
  return cutSinceMs([{ ...fault, sinceMs: 0 }], from, to) !== undefined;
}

/**
 * Adds the effects of cut links to a broker. Each field has the cluster time (ms) at which an effect began:
 *
 * - `sessionCutSinceMs`: the broker cannot send heartbeats.
 * - `controllerCutSinceMs`: the broker cannot send requests to the controller.
 * - `metadataCutSinceMs`: the broker gets no metadata.
 */
export function withCutLinks(node: ClusterNode, linkState: LinkState): ClusterNode {
  if (!isBroker(node)) return node;
  const { controller, controllerSinceMs, isKraft, laterCutRenewsMetadata } = linkState;
  // A cut between two nodes matters here only if one of them is the controller. So its effect begins no earlier than
  // the election of that controller.
  const cuts = linkState.cuts.map((cut) =>
    typeof cut.other === 'number' ? { ...cut, sinceMs: Math.max(cut.sinceMs, controllerSinceMs) } : cut,
  );
  const toController = controller && cutSinceMs(cuts, node, controller);
  const sessionCutSinceMs = isKraft ? toController : cutSinceMs(cuts, node, 'zookeeper');
  // In KRaft the broker fetches the controller's decisions. In ZooKeeper mode the controller sends them.
  const fromController = isKraft || !controller ? toController : cutSinceMs(cuts, controller, node);
  const controllerCutSinceMs = toController ?? sessionCutSinceMs;
  const isSessionCutEarlier = !laterCutRenewsMetadata && (sessionCutSinceMs ?? Infinity) < (fromController ?? Infinity);
  const metadataCutSinceMs = isSessionCutEarlier ? sessionCutSinceMs : (fromController ?? sessionCutSinceMs);
  if (controllerCutSinceMs === undefined && metadataCutSinceMs === undefined) return node;
  return {
    ...node,
    ...(controllerCutSinceMs !== undefined && { controllerCutSinceMs }),
    ...(metadataCutSinceMs !== undefined && { metadataCutSinceMs }),
    ...(sessionCutSinceMs !== undefined && {
      sessionCutSinceMs,
      lastContactMs: lastHeartbeatMs(node, sessionCutSinceMs),
    }),
  };
}

/**
 * Cluster time (ms) of the last heartbeat from a broker's registered incarnation, if the session's link was cut at
 * `cutMs`.
 */
function lastHeartbeatMs(node: ClusterNode, cutMs: number): number {
  // A process that still runs sent heartbeats until the cut. Otherwise the heartbeats may have ended earlier.
  return isSameIncarnation(node) ? cutMs : Math.min(node.lastContactMs, cutMs);
}

function isPartOf(end: LinkEnd, other: Cut['other']): boolean {
  if (other === 'all') return true;
  if (other === 'controllers') return isNode(end) && isController(end);
  return typeof other === 'number' ? isNodeWithId(end, other) : end === other;
}

function isNodeWithId(end: LinkEnd, id: number): boolean {
  return isNode(end) && end.id === id;
}

function isNode(end: LinkEnd): end is Pick<ClusterNode, 'id' | 'role'> {
  return typeof end !== 'string';
}

/** A broker whose heartbeats have not arrived since `lostMs`. */
export function withoutSession(node: ClusterNode, lostMs: number | undefined): ClusterNode {
  return lostMs === undefined
    ? node
    : { ...node, sessionCutSinceMs: Math.min(lostMs, node.sessionCutSinceMs ?? lostMs) };
}
