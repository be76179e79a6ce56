import { fixedCommand, type Message } from '../../base/text/phrase';
import { cutLink, delayLink } from '../cluster/linkChanges';
import { noLeader } from '../model/cluster';
import type { FaultOf, LinkGroup } from '../model/faults';
import { isBroker, isController } from '../model/liveness';
import type { Turn } from '../model/turn';
import { existingNode, RefusedOperation } from './operation';

const zooKeeperPeer: LinkGroup = 'zookeeper';

/**
 * Cuts the link between a node and a peer, or a group of peers.
 * @param isOutgoing blocks only the connections that `node` opens
 */
export function cutNodeLink(turn: Turn, node: number, peer: number | LinkGroup | 'all', isOutgoing = false): void {
  const other = peer === 'controllers' ? controllersOf(turn, node) : peer;
  const cut: FaultOf<'cut'> = { kind: 'cut', node, other, isOutgoing };
  const problem = cutProblem(turn, cut);
  if (problem !== undefined) throw new RefusedOperation(problem);
  cutLink(turn, cut);
}

/** Delays each direction of a broker's link. A delay of 0 ends an earlier one. */
export function delayBrokerLink(turn: Turn, node: number, other: number | 'clients' | 'all', delayMs: number): void {
  for (const id of typeof other === 'number' ? [node, other] : [node]) {
    if (!isBroker(existingNode(turn, id)))
      throw new RefusedOperation([
        'node {0} is a controller: only links of brokers and clients can be slowed down',
        id,
      ]);
  }
  if (other === node) throw new RefusedOperation(['node {0} has no link to itself', node]);
  delayLink(turn, { kind: 'delay', node, other, delayMs });
}

/**
 * Resolves the argument "controllers": KRaft's quorum, or in ZooKeeper mode the broker that is the controller.
 * @throws RefusedOperation in ZooKeeper mode, if there is no controller or if `node` is the controller
 */
function controllersOf(turn: Turn, node: number): number | LinkGroup {
  const isKraft = turn.controller.quorum.brokersUseKraft;
  if (isKraft) return 'controllers';
  const { id } = turn.activeController();
  if (id === noLeader) throw new RefusedOperation(['no broker is the controller now']);
  if (id === node)
    throw new RefusedOperation([
      'broker {0} is the controller itself. Try: {1}',
      id,
      fixedCommand`kafka-lab fault cut ${id} zookeeper`,
    ]);
  return id;
}

/** Why a link cannot be cut, as a message for the user. Undefined if it can be cut. */
function cutProblem(turn: Turn, { node: id, other, isOutgoing }: FaultOf<'cut'>): Message | undefined {
  const node = existingNode(turn, id);
  const peer = typeof other === 'number' ? existingNode(turn, other) : undefined;
  const { phase } = turn.migration();
  if (phase !== 'not-started' && phase !== 'finalised') return ['links cannot be cut while the cluster migrates'];
  if (other === id) return ['node {0} has no link to itself', id];
  const isKraft = turn.controller.quorum.brokersUseKraft;
  if (other === zooKeeperPeer && isKraft) return ['this cluster has no ZooKeeper'];
  if (other === 'clients' && isOutgoing) return ['node {0} opens no connections to clients', id];
  const isFromControllerToBroker = isOutgoing && !isBroker(node) && peer !== undefined && !isController(peer);
  return isFromControllerToBroker ? ['controller {0} opens no connections to brokers', id] : undefined;
}
