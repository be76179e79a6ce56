import { firstNames, fixedCommand, type Message, offering } from '../../base/text/phrase';
import type { ClusterNode } from '../model/cluster';
import { projectOf } from '../model/containers';
import { hasProcess, isBroker } from '../model/liveness';
import { maxNodeId } from '../model/nodeIds';
import type { ClusterView, Turn } from '../model/turn';
import { endDirFaults } from './fullDisks';
import { brokerIdAfter } from './newNodes';
import { type Refusal, refused, stopNode } from './nodes';

const maxListedPartitions = 3;

/** The error of a command that needs a node, after `kafka-lab init --empty`. */
export const noNodesMessage: Message = offering('recovery', [
  'This cluster has no node yet. Start the first one: {0}',
  fixedCommand`kafka-server-start FILE`,
]);

/** Why a command cannot add a node to this cluster. Undefined if it can. */
export function addNodeProblem(view: ClusterView): Message | undefined {
  if (projectOf(view)) return composeNodesMessage;
  return view.nodes().length === 0 ? noNodesMessage : undefined;
}

/** The error of a command that would add or remove a node of a cluster from a compose file. */
export const composeNodesMessage: Message = offering('outage', [
  'The nodes of this cluster come from a compose file. Edit the file, then run: {0}',
  fixedCommand`docker compose up`,
]);

/** The id for a new broker. It follows the highest broker id, but skips the ids of controllers. */
export function nextBrokerId(view: ClusterView): number {
  const brokers = view.nodes().filter(isBroker);
  let id = Math.max(0, ...brokers.map((broker) => broker.id));
  do id = id < maxNodeId ? brokerIdAfter(id) : 1;
  while (view.node(id));
  return id;
}

/**
 * Removes a broker permanently: stops it, unregisters it, and removes the node. This is refused while the broker has
 * replicas, because Kafka would not create them again on another broker.
 */
export function removeBroker(turn: Turn, broker: ClusterNode): Refusal | undefined {
  const { id } = broker;
  if (projectOf(turn)) return refused(composeNodesMessage);
  if (broker.role === 'combined') return refused(['broker {0} is also a controller, so it cannot be removed', id]);
  if (turn.nodes().filter(isBroker).length === 1) return refused(['broker {0} is the only broker', id]);
  const replicas = [...turn.partitionsOnBroker(id)].flat().map(({ topic, partition }) => `${topic}-${partition}`);
  if (replicas.length > 0) {
    const list = firstNames(replicas, maxListedPartitions, '{0} and {1} more');
    return refused(['broker {0} has replicas of {1}: move them first with kafka-reassign-partitions', id, list]);
  }
  // A running or paused broker is stopped first.
  const refusal = hasProcess(broker) ? stopNode(turn, broker) : undefined;
  if (refusal) return refusal;
  // A broker that is removed does not wait for a controller that it cannot reach.
  if (hasProcess(turn.node(id)!)) turn.controller.sessions.shutDown(turn, turn.node(id)!);
  const stopped = turn.node(id)!;
  const problem = turn.controller.sessions.removeBroker(turn, stopped);
  if (problem !== undefined) return refused(problem);
  // The simulated faults of the broker's log directories end with the broker.
  endDirFaults(turn, ['failed-dir', 'full-disk', 'offline-dir'], stopped);
  turn.emit({ type: 'UnregisterNodeRecord', id });
  return undefined;
}
