import { Addresses } from './addresses';
import type { ClusterNode } from './cluster';
import type { Cut, FaultOf } from './faults';
import { isLinked } from './linkedNodes';
import type { ClusterView } from './turn';

/** The `newsCutSinceMs` of a broker that has heard nothing from the controller since it started. */
export const neverInformedMs = 0;

/** A wrong address as a Cut, so that the code for brokers with old metadata applies. */
export function cutOf({ broker, misleads, sinceMs }: FaultOf<'wrong-address'> & Pick<Cut, 'sinceMs'>): Cut {
  return { kind: 'cut', node: broker, other: broker, isOutgoing: true, misleads, sinceMs };
}

/** The cluster time (ms) since which one broker has used a wrong address of another one; undefined if it does not. */
function misledSinceMs(view: ClusterView, from: number, to: number): number | undefined {
  const wrong = view.cuts().find(({ node, misleads }) => node === to && misleads === 'brokers');
  const [client, server] = wrong ? [view.node(from), view.node(to)] : [];
  return client && server && !new Addresses(view).finds(client, server) ? wrong?.sinceMs : undefined;
}

/** Like `misledSinceMs`. A follower does not fetch either if the controller could never tell it its leaders. */
export function stalledSinceMs(view: ClusterView, follower: number, leader: number): number | undefined {
  const unheard = view.cuts().find(({ node, misleads }) => node === follower && misleads === 'controller');
  return unheard?.sinceMs ?? misledSinceMs(view, follower, leader);
}

/** Whether one broker can send requests to another one: their link works, and the address is right. */
export function reachesBroker(view: ClusterView, from: number, to: number): boolean {
  return isLinked(view, from, to) && misledSinceMs(view, from, to) === undefined;
}

/** Adds the effects of wrong addresses to a broker whose controller is another broker, or the broker itself. */
export function withWrongAddresses(node: ClusterNode, cuts: readonly Cut[], controllerId: number): ClusterNode {
  const unheard = cuts.find(({ node: id, misleads }) => id === node.id && misleads && misleads !== 'brokers');
  const unasked = cuts.find(({ node: id, misleads }) => id === controllerId && misleads === 'brokers');
  return {
    ...node,
    ...(unasked && node.id !== controllerId && { controllerCutSinceMs: unasked.sinceMs }),
    ...(unheard && { newsCutSinceMs: unheard.misleads === 'controller' ? neverInformedMs : unheard.sinceMs }),
  };
}
