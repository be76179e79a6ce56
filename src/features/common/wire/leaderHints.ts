import type { ErrorCode } from '../../../base/protocol/errors';
import type { ApiName } from '../../../base/protocol/messages';
import { advertisedBrokers } from '../../../sim/broker/advertisedBrokers';
import type { BrokerConnection } from '../../../sim/broker/handler';
import { findPartition } from '../../../sim/model/findPartition';
import { isConsideredAlive } from '../../../sim/model/liveness';
import type { ClusterView } from '../../../sim/model/turn';
import type { MessageData } from './versionConversion';

/** When and where a response tells the client about a partition's current leader. */
interface HintLayout {
  /** The first version of the response that has the current leader. */
  readonly since: number;
  /** The names of the response's fields for a topic's name, its partitions, and a partition's number. */
  readonly topic: string;
  readonly partitions: string;
  readonly index: string;
  /** A partition with one of these errors gets the current leader. */
  readonly errors: readonly ErrorCode[];
}

const layouts: Readonly<Partial<Record<ApiName, HintLayout>>> = {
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

/** Adds a partition's current leader and its address if the client used a wrong leader or an old epoch (KIP-951). */
export function withLeaderHints(
  name: ApiName,
  version: number,
  response: MessageData,
  view: ClusterView,
  connection: BrokerConnection,
): MessageData {
  const layout = layouts[name];
  if (!layout || version < layout.since) return response;
  const leaders = new Set<number>();
  const addHint = (topic: MessageData) => (partition: MessageData) => {
    if (!layout.errors.includes(partition.errorCode as ErrorCode)) return partition;
    const known = findPartition(view, {
      topic: topic[layout.topic] as string,
      partition: partition[layout.index] as number,
    });
    if (known) leaders.add(known.leader);
    return { ...partition, currentLeader: { leaderId: known?.leader ?? -1, leaderEpoch: known?.leaderEpoch ?? -1 } };
  };
  const responses = (response.responses as readonly MessageData[]).map((topic) => ({
    ...topic,
    [layout.partitions]: (topic[layout.partitions] as readonly MessageData[]).map(addHint(topic)),
  }));
  if (leaders.size === 0) return response;
  const nodeEndpoints = advertisedBrokers(
    view,
    connection,
    view.nodes().filter((node) => leaders.has(node.id) && isConsideredAlive(node)),
  ).map(({ id, host, port, rack }) => ({ nodeId: id, host, port, rack }));
  return { ...response, responses, nodeEndpoints };
}
