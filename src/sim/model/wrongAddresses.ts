import { Addresses } from './addresses';
import { electionAt, type LinkState } from './blockedMessages';
import type { ClusterNode } from './cluster';
import type { Cut, FaultOf } from './faults';
import { isLinked } from './linkedNodes';
import type { ClusterView } from './turn';

/**
 * A broker's `metadataCutSinceMs` is the time since which it gets no metadata updates. This value means that the broker
 * has received no metadata from the controller since it started.
 */
export const neverInformedMs = 0;

/**
 * Converts a wrong advertised address into a Cut (a broken link). Both leave a broker with stale metadata, so the same
 * code handles them. The Cut goes from the broker to itself, so it blocks no connection directly. For the same
 * reason, the value of `isOutgoing` has no effect here.
 *
 * `affectedPeer` says who cannot reach the broker:
 * - 'brokers': the other brokers.
 * - 'controller': the controller. It has not reached the broker since the broker's start. The broker has no metadata.
 * - 'new-controller': a controller that was elected later. The broker keeps the metadata from the previous controller.
 */
export function wrongAddressAsCut({
  broker,
  affectedPeer,
  sinceMs,
}: FaultOf<'wrong-address'> & Pick<Cut, 'sinceMs'>): Cut {
  return { kind: 'cut', node: broker, other: broker, isOutgoing: true, affectedPeer, sinceMs };
}

/** Like `wrongAddressAsCut`. `withBlockedMessages` stops all messages between this broker and the controller. */
export function unfoundControllerAsCut({ broker, sinceMs }: FaultOf<'unfound-controller'> & Pick<Cut, 'sinceMs'>): Cut {
  return { kind: 'cut', node: broker, other: broker, isOutgoing: true, lacksController: true, sinceMs };
}

/** The cluster time (ms) since which broker `from` has used a wrong address of `to`; undefined if it does not. */
function wrongAddressSinceMs(view: ClusterView, from: number, to: number): number | undefined {
  const fault = view.cuts().find(({ node, affectedPeer }) => node === to && affectedPeer === 'brokers');
  const [client, server] = fault ? [view.node(from), view.node(to)] : [];
  return client && server && !new Addresses(view).reachesPeer(client, server) ? fault?.sinceMs : undefined;
}

/**
 * The cluster time (ms) since which a wrong address has kept a follower from fetching; undefined if none does. Either
 * the leader's address is wrong, or the follower's own: then the controller cannot tell it who the leader is.
 */
export function stalledSinceMs(view: ClusterView, follower: number, leader: number): number | undefined {
  const fromController = view
    .cuts()
    .find(({ node, affectedPeer }) => node === follower && affectedPeer === 'controller');
  return fromController?.sinceMs ?? wrongAddressSinceMs(view, follower, leader);
}

/** Whether one broker can send requests to another one: their link works, and the address is right. */
export function reachesBroker(view: ClusterView, from: number, to: number): boolean {
  return isLinked(view, from, to) && wrongAddressSinceMs(view, from, to) === undefined;
}

/**
 * Adds the effects of wrong addresses to a broker in ZooKeeper mode:
 * - `controllerCutSinceMs`: the controller's address is wrong, so the broker's requests do not reach it.
 * - `metadataCutSinceMs`: the broker's own address is wrong, so it gets no metadata updates.
 */
export function withWrongAddresses(node: ClusterNode, state: LinkState, controllerId: number): ClusterNode {
  const { cuts } = state;
  const cutFromController = cuts.find(
    ({ node: id, affectedPeer }) => id === node.id && affectedPeer && affectedPeer !== 'brokers',
  );
  const cutToController = cuts.find(({ node: id, affectedPeer }) => id === controllerId && affectedPeer === 'brokers');
  const election = cutFromController?.affectedPeer === 'new-controller' && electionAt(cutFromController.sinceMs, state);
  return {
    ...node,
    ...(election && election.offset !== undefined && { firstMissedOffset: election.offset }),
    ...(cutToController && node.id !== controllerId && { controllerCutSinceMs: cutToController.sinceMs }),
    ...(cutFromController && {
      metadataCutSinceMs: cutFromController.affectedPeer === 'controller' ? neverInformedMs : cutFromController.sinceMs,
    }),
  };
}
