import { hasOldEffect } from '../../base/oldEffects';
import type { ApiName, Request } from '../../base/protocol/messages';
import { keepForZooKeeper } from '../cluster/forwardedRequests';
import { hasProcess } from '../model/liveness';
import type { ClusterView, Turn } from '../model/turn';
import { unlessZnodeIsRead } from '../model/znodeUse';
import { withoutZooKeeperSinceMs } from '../model/zooKeeperState';
import { type Answer, neverAnswered } from './handler';
import type { ReceivedRequest } from './receivedRequest';

// A broker without ZooKeeper answers all that it can from its memory. It waits when it comes to a znode, without a time
// limit (KafkaZkClient.retryRequestsUntilConnected).

type ZnodeUse = 'read' | 'write';

function lacksZooKeeper(view: ClusterView, brokerId: number, use: ZnodeUse): boolean {
  if (view.controller.quorum.brokersUseKraft || view.node(brokerId)?.sessionCutSinceMs === undefined) return false;
  // A real tool reads from a random broker. Here it has the luck to find one with a link to ZooKeeper.
  if (use === 'read' && withoutZooKeeperSinceMs(view) === undefined) return false;
  return !hasOldEffect(view, 'messagesShareLinks');
}

/** Answers a request that only reads, or lets it wait. Undefined if the broker has ZooKeeper. */
export function readWithoutZooKeeper<A extends ApiName, T>(
  view: ClusterView,
  received: ReceivedRequest<A, T>,
  answer: () => Answer<T>,
): Answer<T> | undefined {
  if (!lacksZooKeeper(view, received.connection.nodeId, 'read')) return undefined;
  const fromMemory = waitsForControllerThread(view, received.header.apiKey)
    ? undefined
    : unlessZnodeIsRead(view, answer);
  return fromMemory ?? waitForZooKeeper(view, received, 'read');
}

/**
 * Answers a request for a change if it needs no znode, and lets it wait otherwise. Undefined if ZooKeeper is no
 * obstacle.
 * @param handle runs the request's handler. A trial with it shows whether it reads a znode, or changes anything
 */
export function changeWithoutZooKeeper<A extends ApiName, T>(
  turn: Turn,
  received: ReceivedRequest<A, T>,
  handle: () => void,
  answer: () => Answer<T>,
): Answer<T> | undefined {
  const { apiKey } = received.header;
  if (!lacksZooKeeper(turn, received.connection.nodeId, 'write') || changesOnlyLoggers(apiKey, received.request))
    return undefined;
  if (hasOldEffect(turn, 'everyChangeAwaitsZooKeeper'))
    return ['UpdateFeatures', 'UnregisterBroker'].includes(apiKey)
      ? undefined
      : waitForZooKeeper(turn, received, 'write');
  const changesNothing = (): boolean => {
    const firstOffset = turn.nextOffset();
    handle();
    return turn.nextOffset() === firstOffset;
  };
  const isFromMemory =
    !waitsForControllerThread(turn, apiKey) && turn.dryRun(() => unlessZnodeIsRead(turn, changesNothing));
  return isFromMemory ? answer() : waitForZooKeeper(turn, received, 'write');
}

/** The levels of its loggers are the only settings that a broker keeps in memory alone. */
function changesOnlyLoggers(apiKey: ApiName, request: Request<ApiName>): boolean {
  if (apiKey !== 'IncrementalAlterConfigs') return false;
  return (request as Request<typeof apiKey>).resources.every(({ resourceType }) => resourceType === 'broker-logger');
}

/** The controller has one thread for these requests, so one that waits for ZooKeeper blocks the next. */
const controllerThreadApis: readonly ApiName[] = [
  'ElectLeaders',
  'AlterPartitionReassignments',
  'ListPartitionReassignments',
];

function waitsForControllerThread(view: ClusterView, apiKey: ApiName): boolean {
  if (!controllerThreadApis.includes(apiKey)) return false;
  const { brokerEpoch } = view.node(view.activeController().id) ?? {};
  return view
    .forwardedRequests()
    .some((each) => each.brokerEpoch === brokerEpoch && controllerThreadApis.includes(each.apiKey));
}

/** The broker does not notice that its client has timed out, so it still makes a change when ZooKeeper returns. */
function waitForZooKeeper<A extends ApiName, T>(
  view: ClusterView,
  { host, cause, connection, header, request, retry }: ReceivedRequest<A, T>,
  use: ZnodeUse,
): Answer<T> {
  const { apiKey, apiVersion, deadlineMs } = header;
  const broker = view.node(connection.nodeId)!;
  const isReady = (later: ClusterView): boolean =>
    !lacksZooKeeper(later, broker.id, use) || !hasProcess(later.node(broker.id)!);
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
