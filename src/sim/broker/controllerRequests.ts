import { failure } from '../../base/protocol/errors';
import type { ApiName } from '../../base/protocol/messages';
import { keepForController } from '../cluster/forwardedRequests';
import type { ClusterView } from '../model/turn';
import { type Answer, type Handler, neverAnswered } from './handler';
import type { ReceivedRequest } from './receivedRequest';

/**
 * Makes a request wait until a controller is available. The request fails at the client's timeout. Returns undefined
 * if the request does not have to wait.
 */
export function waitIfNoController<A extends ApiName, T>(
  view: ClusterView,
  handler: Extract<Handler<A>, { readonly changesMetadata: boolean }>,
  { host, cause, connection, header, request, extract, retry }: ReceivedRequest<A, T>,
): Answer<T> | undefined {
  const { apiKey, apiVersion, deadlineMs } = header;
  const { answeredBy } = handler;
  const { nodeId } = connection;
  const isCutOff = (laterView: ClusterView) =>
    laterView.controller.brokersForwardRequests && laterView.node(nodeId)?.controllerCutSinceMs !== undefined;
  const isReady = (laterView: ClusterView) => isControllerAvailable(laterView, answeredBy) && !isCutOff(laterView);
  if (isReady(view) || handler.needsNoController?.(view, request, connection)) return undefined;
  const unanswered = { apiKey, apiVersion, request, receivedMs: view.nowMs };
  const receiver = view.node(nodeId);
  // Only a broker retries. A request that was sent directly to a controller ends with its client.
  const abandon = () => {
    if (handler.changesMetadata && connection.listener === 'broker' && receiver)
      host.change(cause, (turn) => keepForController(turn, receiver, unanswered));
  };
  const resume = (): Answer<T> => {
    if (host.read(isReady)) return retry();
    // If the quorum's leader has lost its majority, it refuses the change. After that, brokers send it no more
    // requests, not even requests that only read.
    if (handler.changesMetadata) host.change(cause, (turn) => turn.controller.quorum.forgetLastLeader(turn));
    abandon();
    return host.read((laterView): Answer<T> => {
      const errorResponse = handler.errorResponse(laterView, request, failure('REQUEST_TIMED_OUT'));
      return errorResponse === undefined ? neverAnswered : { kind: 'response', value: extract(errorResponse) };
    });
  };
  return { kind: 'waiting', isReady, untilMs: deadlineMs, waitsFor: 'cluster', resume, abandon };
}

/** Whether a controller can process the request. The quorum's last leader still answers reads that need no majority. */
function isControllerAvailable(view: ClusterView, answeredBy: 'controller' | 'last-controller-read-only'): boolean {
  return answeredBy === 'last-controller-read-only'
    ? view.controller.answersReads(view)
    : view.controller.isAvailable(view);
}
