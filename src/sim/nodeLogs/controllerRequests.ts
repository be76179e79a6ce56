import { javaStringHash } from '../../base/jvm/hashOrder';
import { scalaMutableOrder } from '../../base/jvm/scalaOrder';
import { groupBy } from '../../base/protocol/perTopic';
import { mutableMapOrder } from './collections';
import type { LoggedCluster } from './loggedCluster';
import type { Values } from './passageValues';
import type { LoggedNode, LoggedPartition, PartitionState, RequestValues } from './state';

// How the controller in ZooKeeper mode sends its requests to a broker (kafka.controller.RequestSendThread).

/** The partitions of a request, with their states when the controller sent it. */
export type SentStates = ReadonlyMap<LoggedPartition, PartitionState>;

export interface ControllerRequest {
  readonly type: 'LeaderAndIsr' | 'StopReplica' | 'UpdateMetadata';
  /** This is a function, because the states are needed only if the request fails. */
  readonly states: () => SentStates;
  /** Only for StopReplica. */
  readonly deletePartitions?: boolean;
}

/** The current states of partitions, in the order in which Kafka puts them into a request. */
export function currentStatesOf(partitions: readonly LoggedPartition[]): SentStates {
  return new Map(mutableMapOrder(partitions).map((each) => [each, each.state]));
}

/**
 * Sends a request to a broker. If the broker cannot receive it now, the request waits in a queue.
 * @param receive writes the lines that the broker logs about the request
 */
export function sendRequest(
  cluster: LoggedCluster,
  node: LoggedNode,
  request: ControllerRequest,
  receive: () => void,
): void {
  // Remember the oldest request that the broker has not answered. The controller logs it if the broker's session ends.
  if (cluster.controller?.isLogWanted && !cluster.hasControllerLink(node))
    node.processMemory.unansweredRequest ??= requestValues(cluster, request);
  cluster.runWhenReachable(node, () => {
    node.processMemory.unansweredRequest = undefined;
    if (node.isLogWanted) receive();
    node.processMemory.correlationId++;
  });
}

/** The values for the text of a request. Kafka logs this text only if the request fails. */
export function requestValues(
  cluster: LoggedCluster,
  { type, states, deletePartitions = false }: ControllerRequest,
): RequestValues & Pick<Values<'old-controller'>, 'topics'> {
  const justCreated = new Set(cluster.newPartitions);
  const partitions = [...states()].map(([partition, state]) => ({
    ...partition,
    ...state,
    offlineReplicas: state.replicas.filter((id) => {
      const node = cluster.nodes.get(id);
      return !node?.hasSession || node.processMemory.isShuttingDown || node.failedDirs.has(node.dirOf(partition));
    }),
    isNew: justCreated.has(partition),
    deletePartitions,
  }));
  const topics = [...groupBy(partitions, ({ topic }) => topic).values()].map((all) => ({
    ...all[0]!,
    partitions: all,
  }));
  const leaderIds = new Set(partitions.map(({ leader }) => leader));
  return {
    isLeaderAndIsr: type === 'LeaderAndIsr',
    isStopReplica: type === 'StopReplica',
    deletePartitions,
    partitions,
    topics: scalaMutableOrder(topics, ({ topic }) => javaStringHash(topic)),
    liveBrokers: cluster.aliveBrokers,
    liveLeaders: cluster.aliveBrokers.filter(({ id }) => leaderIds.has(id)),
  };
}
