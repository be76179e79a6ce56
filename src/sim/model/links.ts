import type { ClusterNode } from './cluster';
import type { Cut, FaultOf } from './faults';
import { isController } from './liveness';

export type LinkEnd = Pick<ClusterNode, 'id' | 'role'> | 'clients' | 'zookeeper';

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
