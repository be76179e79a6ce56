import type { TopicPartition } from '../../base/protocol/topicPartition';
import { fixedCommand, offering, type Phrase, PhraseError } from '../../base/text/phrase';
import type { Cause } from '../model/causes';
import type { ClockWaits } from '../model/clockWaits';
import type { ClusterNode, Partition } from '../model/cluster';
import { findPartition } from '../model/findPartition';
import { isBroker } from '../model/liveness';
import type { ClusterView, Turn } from '../model/turn';

// An operation is what an operator or an accident does to a cluster from outside, without a request of Kafka.

/** A cluster on which operations can run that need several transactions, or must let time pass. */
export interface OperatedCluster {
  read<T>(action: (view: ClusterView) => T): T;
  /** Runs `action` in one transaction. An exception rolls it back. */
  change<T>(cause: Cause, action: (turn: Turn) => T): T;
  readonly waits: ClockWaits;
}

/** The operation is not possible in the cluster's present state. The phrase tells the user why. */
export class RefusedOperation extends PhraseError {
  /** The ids for which the operation is possible, if it was refused for another id of a list. */
  acceptedIds: readonly number[] = [];
}

/**
 * Runs an action for each id. After a refusal it goes on, to find the `acceptedIds`.
 * @throws the first error. The caller must roll the turn back
 */
export function forEachId(ids: readonly number[], action: (id: number) => void): void {
  const acceptedIds: number[] = [];
  let refusal: RefusedOperation | undefined;
  for (const id of ids) {
    try {
      action(id);
      acceptedIds.push(id);
    } catch (error) {
      if (!(error instanceof RefusedOperation)) throw refusal ?? error;
      refusal ??= error;
    }
  }
  if (!refusal) return;
  refusal.acceptedIds = acceptedIds;
  throw refusal;
}

export type Role = 'broker' | 'controller';

/** The node with this id. @throws RefusedOperation if there is none */
export function existingNode(view: ClusterView, id: number): ClusterNode {
  const node = view.node(id);
  if (!node) throw unknownNode(id, view.nodes(), 'node');
  return node;
}

/** The error for an id that no node with this role has. It lists the ids of `nodes`, the nodes that have the role. */
export function unknownNode(id: number, nodes: readonly ClusterNode[], role: Role | 'node'): RefusedOperation {
  const node: Phrase = [`${role} {0}`, id];
  if (nodes.length > 0)
    return new RefusedOperation(['There is no {0}. Valid ids: {1}', node, nodes.map((each) => each.id).join(', ')]);
  if (role === 'controller')
    return new RefusedOperation(['There is no {0}: with ZooKeeper, a broker is the controller', node]);
  return new RefusedOperation(
    offering('recovery', ['There is no {0}. Start it: {1}', node, fixedCommand`kafka-server-start FILE`]),
  );
}

/** @throws RefusedOperation if there is no such partition */
export function existingPartition(view: ClusterView, name: TopicPartition): Partition {
  const partition = findPartition(view, name);
  if (!partition)
    throw new RefusedOperation([
      'There is no partition {0}. See: {1}',
      `${name.topic}-${name.partition}`,
      fixedCommand`kafka-lab status`,
    ]);
  return partition;
}

/** @throws RefusedOperation if there is no such broker */
export function existingBroker(turn: Turn, id: number): ClusterNode {
  const node = turn.node(id);
  if (!node || !isBroker(node))
    throw new RefusedOperation(['There is no broker {0}. See: {1}', id, fixedCommand`kafka-lab broker list`]);
  return node;
}

/** The nodes with these ids, or all nodes if the list is empty. @throws RefusedOperation if a node does not exist */
export function chosenNodes(view: ClusterView, ids: readonly number[]): readonly ClusterNode[] {
  return ids.length === 0 ? view.nodes() : [...new Set(ids)].map((id) => existingNode(view, id));
}
