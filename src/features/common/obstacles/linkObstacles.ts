import type { Phrase } from '../../../base/text/phrase';
import type { ClusterNode } from '../../../sim/model/cluster';
import type { FaultOf } from '../../../sim/model/faults';
import type { ClusterView } from '../../../sim/model/turn';
import type { Reachability } from '../../../sim/story/reachability';
import { nodeName } from './nodeObstacles';
import type { Obstacle } from './obstacle';

const peers = {
  all: ['all others'],
  clients: ['the clients'],
  controllers: ['the controllers'],
  zookeeper: 'ZooKeeper',
} as const;

/** The other end of a link that is cut or slow. */
export function peerName(view: ClusterView, other: number | keyof typeof peers): Phrase {
  return typeof other === 'number' ? nodeName(view, other) : peers[other];
}

export function linkObstacle(
  view: ClusterView,
  fault: (FaultOf<'cut'> | FaultOf<'delay'>) & { readonly sinceMs?: number },
): Obstacle {
  const { kind, node, other, sinceMs } = fault;
  const sentence = kind === 'cut' ? '{0} is cut off from {1}' : 'the link between {0} and {1} is slow';
  const isNode = typeof other === 'number';
  return {
    kind,
    nodes: isNode ? [node, other] : [node],
    sinceMs,
    text: [sentence, nodeName(view, node), peerName(view, other)],
    removal: { by: 'ending-fault', fault },
  };
}

type Origin = Parameters<Reachability['wrongAddress']>[0];

/** Undefined if the address that `origin` gets from the metadata leads to the broker. */
export function addressObstacle(reachability: Reachability, origin: Origin, broker: ClusterNode): Obstacle | undefined {
  const reason = reachability.wrongAddress(origin, broker);
  if (reason === undefined) return undefined;
  const text: Phrase = ['broker {0} has a wrong address: {1}', broker.id, reason];
  return { kind: 'wrong-address', nodes: [broker.id], text };
}
