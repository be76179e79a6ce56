import { hasOldEffect } from '../../base/oldEffects';
import type { ApiName, Request } from '../../base/protocol/messages';
import { keepForZooKeeper } from '../cluster/forwardedRequests';
import type { ClusterNode } from '../model/cluster';
import { hasProcess } from '../model/liveness';
import type { ClusterView } from '../model/turn';
import { withoutZooKeeperSinceMs } from '../model/zooKeeperState';
import { type Answer, neverAnswered } from './handler';
import type { ReceivedRequest } from './receivedRequest';

/** The requests for which the receiving broker reads or writes znodes. It answers all others from its memory. */
const znodeUses: Readonly<Partial<Record<ApiName, 'read' | 'write'>>> = {
  DescribeConfigs: 'read',
  DescribeClientQuotas: 'read',
  DescribeUserScramCredentials: 'read',
  CreateTopics: 'write',
  CreatePartitions: 'write',
  DeleteTopics: 'write',
  ElectLeaders: 'write',
  AlterPartitionReassignments: 'write',
  AlterConfigs: 'write',
  IncrementalAlterConfigs: 'write',
  AlterClientQuotas: 'write',
  AlterUserScramCredentials: 'write',
  CreateAcls: 'write',
  DeleteAcls: 'write',
  ListPartitionReassignments: 'read',
};

/** The broker does not notice that its client has timed out, so it still makes a change when ZooKeeper returns. */
export function waitIfNoZooKeeper<A extends ApiName, T>(
  view: ClusterView,
  broker: ClusterNode,
  { host, cause, header, request, retry }: ReceivedRequest<A, T>,
): Answer<T> | undefined {
  const { apiKey, apiVersion, deadlineMs } = header;
  const use = blockedZnodeUse(view, broker.id, apiKey, request);
  if (!use) return undefined;
  const isReady = (later: ClusterView): boolean =>
    !blockedZnodeUse(later, broker.id, apiKey, request) || !hasProcess(later.node(broker.id)!);
  const abandon = (): void => {
    if (use === 'write') host.change(cause, (turn) => keepForZooKeeper(turn, broker, { apiKey, apiVersion, request }));
  };
  const resume = (): Answer<T> => {
    if (host.read(isReady)) return retry();
    abandon();
    return neverAnswered;
  };
  return { kind: 'waiting', isReady, untilMs: deadlineMs, waitsFor: 'cluster', resume, abandon };
}

/**
 * What a broker waits to do in ZooKeeper, without a time limit (KafkaZkClient.retryRequestsUntilConnected). Undefined
 * if it can answer the request now.
 */
function blockedZnodeUse(
  view: ClusterView,
  brokerId: number,
  apiKey: ApiName,
  request: Request<ApiName>,
): 'read' | 'write' | undefined {
  const use = znodeUses[apiKey];
  if (!use || view.controller.quorum.brokersUseKraft || view.node(brokerId)?.sessionCutSinceMs === undefined)
    return undefined;
  if (hasOldEffect(view, 'messagesShareLinks') || answersFromMemory(view, apiKey, request)) return undefined;
  // A real tool reads from a random broker. Here it has the luck to find one with a link to ZooKeeper.
  return use === 'read' && withoutZooKeeperSinceMs(view) === undefined ? undefined : use;
}

/** The controller has one thread for these requests, so one that waits for ZooKeeper blocks the next. */
const controllerThreadWrites: readonly ApiName[] = ['ElectLeaders', 'AlterPartitionReassignments'];

/** A broker remembers its own settings and its loggers, and the controller the reassignments. */
function answersFromMemory(view: ClusterView, apiKey: ApiName, request: Request<ApiName>): boolean {
  if (apiKey === 'ListPartitionReassignments') {
    const { brokerEpoch } = view.node(view.activeController().id) ?? {};
    return !view
      .forwardedRequests()
      .some((each) => each.brokerEpoch === brokerEpoch && controllerThreadWrites.includes(each.apiKey));
  }
  if (apiKey !== 'DescribeConfigs' && apiKey !== 'IncrementalAlterConfigs') return false;
  const types = apiKey === 'DescribeConfigs' ? ['broker', 'broker-logger'] : ['broker-logger'];
  return (request as Request<typeof apiKey>).resources.every(({ resourceType }) => types.includes(resourceType));
}
