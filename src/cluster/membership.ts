import type { ClusterNode } from '../model/cluster';
import { isBroker } from '../model/liveness';
import type { ClusterView, Turn } from '../model/turn';
import { endDirFaults } from './fullDisks';
import { brokerIdAfter } from './newNodes';
import { type Refusal, refused, stopNode } from './nodes';

/** How many partitions the error lists. */
const maxListed = 3;

/** The id of the next broker: one more than the highest. */
export function nextBrokerId(view: ClusterView): number {
  return brokerIdAfter(
    Math.max(
      0,
      ...view
        .nodes()
        .filter(isBroker)
        .map(({ id }) => id),
    ),
  );
}

/**
 * Removes a broker permanently. It shuts down, KRaft removes its registration, and the machine is gone. Refused while
 * the broker has replicas, because nothing would restore them.
 */
export function removeBroker(turn: Turn, broker: ClusterNode): Refusal | undefined {
  const { id } = broker;
  if (broker.role === 'combined') return refused(`broker ${id} is a controller too, and the quorum's voters stay`);
  if (turn.nodes().filter(isBroker).length === 1) return refused(`broker ${id} is the only one`);
  const replicas = [...turn.partitionsOnBroker(id)].flat().map(({ topic, partition }) => `${topic}-${partition}`);
  if (replicas.length > 0) {
    const more = replicas.length > maxListed ? ` and ${replicas.length - maxListed} more` : '';
    const list = replicas.slice(0, maxListed).join(', ') + more;
    return refused(`broker ${id} has replicas of ${list}: move them first with kafka-reassign-partitions`);
  }
  const isDown = broker.process === 'stopped' || broker.process === 'killed';
  const refusal = isDown ? undefined : stopNode(turn, broker);
  if (refusal) return refusal;
  const stopped = turn.node(id)!;
  const problem = turn.controller.sessions.forget(turn, stopped);
  if (problem !== undefined) return refused(problem);
  endDirFaults(turn, ['failed-dir', 'full-disk', 'offline-dir'], stopped);
  turn.emit({ type: 'UnregisterNodeRecord', id });
  return undefined;
}
