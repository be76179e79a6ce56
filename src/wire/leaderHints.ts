import { advertisedTo } from '../broker/advertisedBrokers';
import type { BrokerConnection } from '../broker/handler';
import { findPartition } from '../model/findPartition';
import { isAlive } from '../model/liveness';
import type { ClusterView } from '../model/turn';
import type { ErrorCode } from '../protocol/errors';
import type { ApiName } from '../protocol/messages';
import type { Shape } from './shapes';

/** The place of the partitions in a response, and the first version and the errors for which it names the leader. */
interface Place {
  readonly since: number;
  readonly topic: string;
  readonly partitions: string;
  readonly index: string;
  readonly errors: readonly ErrorCode[];
}

const places: Readonly<Partial<Record<ApiName, Place>>> = {
  Produce: {
    since: 10,
    topic: 'name',
    partitions: 'partitionResponses',
    index: 'index',
    errors: ['NOT_LEADER_OR_FOLLOWER'],
  },
  Fetch: {
    since: 16,
    topic: 'topic',
    partitions: 'partitions',
    index: 'partitionIndex',
    errors: ['NOT_LEADER_OR_FOLLOWER', 'FENCED_LEADER_EPOCH'],
  },
};

/** Adds the current leader and its address to the answer of a broker that does not lead the partition (KIP-951). */
export function withLeaderHints(
  name: ApiName,
  version: number,
  response: Shape,
  view: ClusterView,
  connection: BrokerConnection,
): Shape {
  const place = places[name];
  if (!place || version < place.since) return response;
  const leaders = new Set<number>();
  const told = (topic: Shape) => (partition: Shape) => {
    if (!place.errors.includes(partition.errorCode as ErrorCode)) return partition;
    const known = findPartition(view, {
      topic: topic[place.topic] as string,
      partition: partition[place.index] as number,
    });
    if (known) leaders.add(known.leader);
    return { ...partition, currentLeader: { leaderId: known?.leader ?? -1, leaderEpoch: known?.leaderEpoch ?? -1 } };
  };
  const responses = (response.responses as readonly Shape[]).map((topic) => ({
    ...topic,
    [place.partitions]: (topic[place.partitions] as readonly Shape[]).map(told(topic)),
  }));
  if (leaders.size === 0) return response;
  const nodeEndpoints = advertisedTo(
    view,
    connection,
    view.nodes().filter((node) => leaders.has(node.id) && isAlive(node)),
  ).map(({ id, host, port, rack }) => ({ nodeId: id, host, port, rack }));
  return { ...response, responses, nodeEndpoints };
}
