import { hasOldEffect } from '../../base/oldEffects';
import { apiVersions } from '../../base/profiles/apiVersions';
import type { ProfileId } from '../../base/profiles/profile';
import { failure } from '../../base/protocol/errors';
import type { ApiName, Request, Response } from '../../base/protocol/messages';
import type { Address, RequestHeader } from '../../base/protocol/network';
import { keepForController, keepForZooKeeper } from '../cluster/forwardedRequests';
import { Addresses, type ClientLocation, type ClientPlace, containerNameOf } from '../model/addresses';
import type { CommandCause } from '../model/causes';
import { containerNamed } from '../model/containers';
import { isOpenToClients } from '../model/linkedNodes';
import { hasProcess } from '../model/liveness';
import type { Route } from '../model/network';
import type { UnreadReason } from '../model/records';
import type { ClusterView } from '../model/turn';
import { type BrokerConnection, DelayedAnswer, type Handler, type Outcome, type RequestContext } from './handler';
import { handlerOf } from './handlers';
import type { ClusterHost } from './host';
import { SentBatches } from './sentBatches';
import { blockedZnodeUse } from './zooKeeperRequests';

/**
 * The client's address as brokers see it. The client runs on this computer (`here`), in the network of the brokers'
 * containers (`inside`), or on another computer (`outside`).
 */
const clientHosts = { here: '/127.0.0.1', inside: '/172.18.0.200', outside: '/192.0.2.2' } as const;

/**
 * The result of a request.
 *
 * - waiting: call `resume` when `isReady` is true or the cluster's clock reaches `untilMs`. `waitsFor` is 'clients' if
 *   another client must act first. Call `abandon` instead if the client closes its connection.
 * - closed: the node stopped or closed the connection.
 * - unsupported: this listener does not support the request.
 */
export type Answer<T> =
  | { readonly kind: 'response'; readonly value: T }
  | {
      readonly kind: 'waiting';
      readonly isReady: (view: ClusterView) => boolean;
      readonly untilMs: number;
      readonly waitsFor: 'cluster' | 'clients';
      readonly resume: () => Answer<T>;
      readonly abandon?: () => void;
    }
  | { readonly kind: 'closed' }
  | { readonly kind: 'unsupported' };

/** Connects clients to the simulated nodes, and answers their requests. */
export class Brokers {
  private readonly sentBatches = new SentBatches();

  constructor(
    private readonly host: ClusterHost,
    /** The history stores this cause with the changes that these requests make. */
    private readonly cause: CommandCause,
  ) {}

  /**
   * Opens a connection; undefined if no node listens at the port. A frozen ('paused') process still accepts
   * connections, because the kernel does that.
   */
  connect(address: Address, place: ClientLocation = 'here'): BrokerConnection | undefined {
    return this.host.read((view) => connectionTo(view, new Addresses(view).route(place, address).end, place));
  }

  /** Like `connect`, for a real client that has already connected to a port of this computer. */
  accept(port: number): BrokerConnection | undefined {
    const connection = this.host.read((view) =>
      connectionTo(view, new Addresses(view).listenerOnThisComputer(port), 'here'),
    );
    return connection && { ...connection, isSocket: true };
  }

  /**
   * Answers a request in one database transaction, which first runs all due events (expired timers).
   * @param extract copies the needed parts of the response while the transaction is still open
   */
  answer<A extends ApiName, T>(
    connection: BrokerConnection,
    header: RequestHeader<A>,
    request: Request<A>,
    extract: (response: Response<A>) => T,
  ): Answer<T> {
    if (!isSupported(this.host.view.profile.id, connection, header.apiKey)) return { kind: 'unsupported' };
    const handler = handlerOf(header.apiKey, request);
    const retry = () => this.answer(connection, header, request, extract);
    const call: RequestContext<A> = { connection, header, sentBatches: this.sentBatches };
    const answerIfBlocked = (view: ClusterView): Answer<T> | undefined =>
      answerIfUnreachable(view, connection, retry) ??
      this.waitIfNoZooKeeper(view, connection, header, request, retry) ??
      this.waitIfNoController(view, connection, handler, header, request, extract, retry);
    if (handler.answeredBy === 'receiving-node-read-only' || handler.answeredBy === 'last-controller-read-only')
      return this.host.read(
        (view) => answerIfBlocked(view) ?? this.toAnswer(connection, handler.answer(view, request, call), extract),
      );
    return this.host.change(this.cause, (turn) => {
      const onUnread = handler.answeredBy === 'receiving-node' ? handler.onUnreadRequest : undefined;
      const reason = onUnread && whyUnread(turn, connection);
      if (reason) onUnread(turn, request, call, reason);
      return answerIfBlocked(turn) ?? this.toAnswer(connection, handler.answer(turn, request, call), extract);
    });
  }

  /** Notes a request that no node will read, for a reason that only the client knows. */
  noteUnread<A extends ApiName>(
    connection: BrokerConnection,
    header: RequestHeader<A>,
    request: Request<A>,
    reason: UnreadReason,
  ): void {
    const handler = handlerOf(header.apiKey, request);
    const onUnread = handler.answeredBy === 'receiving-node' ? handler.onUnreadRequest : undefined;
    const call = { connection, header, sentBatches: this.sentBatches };
    if (onUnread) this.host.change(this.cause, (turn) => onUnread(turn, request, call, reason));
  }

  private toAnswer<A extends ApiName, T>(
    connection: BrokerConnection,
    outcome: Outcome<A>,
    extract: (response: Response<A>) => T,
  ): Answer<T> {
    if (outcome === 'disconnect') return { kind: 'closed' };
    if (!(outcome instanceof DelayedAnswer)) return { kind: 'response', value: extract(outcome) };
    const { untilMs, finish, waitsFor } = outcome as DelayedAnswer<A>;
    // The node's process may die while the answer waits. Then the wait ends, and `resume` closes the connection.
    const isReady = (view: ClusterView) =>
      !isSilent(view, connection.nodeId) &&
      (view.node(connection.nodeId)?.process !== 'running' || outcome.isReady(view));
    const resume = (): Answer<T> =>
      this.host.change(
        this.cause,
        (turn) => answerIfUnreachable(turn, connection, resume) ?? this.toAnswer(connection, finish(turn), extract),
      );
    return { kind: 'waiting', isReady, untilMs, waitsFor, resume };
  }

  /** The broker does not notice that its client has timed out, so it still makes a change when ZooKeeper returns. */
  private waitIfNoZooKeeper<A extends ApiName, T>(
    view: ClusterView,
    { nodeId }: BrokerConnection,
    { apiKey, apiVersion, deadlineMs }: RequestHeader<A>,
    request: Request<A>,
    retry: () => Answer<T>,
  ): Answer<T> | undefined {
    const receiver = view.node(nodeId)!;
    // The first condition spares a healthy cluster the loading of the rule.
    const use = receiver.sessionCutSinceMs !== undefined && blockedZnodeUse(view, nodeId, apiKey, request);
    if (!use) return undefined;
    const isReady = (laterView: ClusterView) =>
      !isListening(laterView, nodeId) || !blockedZnodeUse(laterView, nodeId, apiKey, request);
    const abandon = () => {
      if (use === 'write')
        this.host.change(this.cause, (turn) => keepForZooKeeper(turn, receiver, { apiKey, apiVersion, request }));
    };
    const resume = (): Answer<T> => {
      if (this.host.read(isReady)) return retry();
      abandon();
      return neverAnswered;
    };
    return { kind: 'waiting', isReady, untilMs: deadlineMs, waitsFor: 'cluster', resume, abandon };
  }

  /**
   * Makes a request wait until a controller is available. The request fails at the client's timeout. Returns undefined
   * if the request does not have to wait.
   */
  private waitIfNoController<A extends ApiName, T>(
    view: ClusterView,
    connection: BrokerConnection,
    handler: Handler<A>,
    { apiKey, apiVersion, deadlineMs }: RequestHeader<A>,
    request: Request<A>,
    extract: (response: Response<A>) => T,
    retry: () => Answer<T>,
  ): Answer<T> | undefined {
    const { answeredBy } = handler;
    const { nodeId } = connection;
    if (answeredBy === 'receiving-node-read-only' || answeredBy === 'receiving-node') return undefined;
    const isCutOff = (laterView: ClusterView) =>
      laterView.controller.brokersForwardRequests && laterView.node(nodeId)?.controllerCutSinceMs !== undefined;
    const isReady = (laterView: ClusterView) => isControllerAvailable(laterView, answeredBy) && !isCutOff(laterView);
    if (isReady(view) || handler.needsNoController?.(view, request, connection)) return undefined;
    const unanswered = { apiKey, apiVersion, request, receivedMs: view.nowMs };
    const receiver = view.node(nodeId);
    // Only a broker retries. A request that was sent directly to a controller ends with its client.
    const abandon = () => {
      if (handler.changesMetadata && connection.listener === 'broker' && receiver)
        this.host.change(this.cause, (turn) => keepForController(turn, receiver, unanswered));
    };
    const resume = (): Answer<T> => {
      if (this.host.read(isReady)) return retry();
      // If the quorum's leader has lost its majority, it refuses the change. After that, brokers send it no more
      // requests, not even requests that only read.
      if (handler.changesMetadata)
        this.host.change(this.cause, (turn) => turn.controller.quorum.forgetLastLeader(turn));
      abandon();
      return this.host.read((laterView): Answer<T> => {
        const errorResponse = handler.errorResponse(laterView, request, failure('REQUEST_TIMED_OUT'));
        return errorResponse === undefined ? neverAnswered : { kind: 'response', value: extract(errorResponse) };
      });
    };
    return { kind: 'waiting', isReady, untilMs: deadlineMs, waitsFor: 'cluster', resume, abandon };
  }
}

/** The client gets neither an answer nor an error, because the node is frozen or a cut link drops the packets. */
function isSilent(view: ClusterView, nodeId: number): boolean {
  return view.node(nodeId)?.process === 'paused' || !isOpenToClients(view, nodeId);
}

/** A machine without power sends no TCP reset, so its open connections stay silent. */
export function isWithoutPower(view: ClusterView, nodeId: number): boolean {
  if (isListening(view, nodeId) || !view.lastProcessRecord(nodeId)?.hasLostPower) return false;
  return !hasOldEffect(view, 'powerFailureClosesConnections');
}

function whyUnread(view: ClusterView, connection: BrokerConnection): UnreadReason | 'closed' | undefined {
  const { nodeId } = connection;
  if (isWithoutPower(view, nodeId)) return 'dead';
  const process = view.node(nodeId)?.process;
  if (process === 'paused') return 'frozen';
  if (!isOpenToClients(view, nodeId)) return 'cut';
  return process === 'running' ? undefined : 'closed';
}

/** A dead node closes the connection. A silent node answers later. Returns undefined if the node can answer now. */
function answerIfUnreachable<T>(
  view: ClusterView,
  connection: BrokerConnection,
  retry: () => Answer<T>,
): Answer<T> | undefined {
  const { nodeId } = connection;
  if (isWithoutPower(view, nodeId)) {
    // The machine resets the connection when it runs again.
    const isBack = (laterView: ClusterView) => isListening(laterView, nodeId);
    const resume = () => ({ kind: 'closed' }) as const;
    return { kind: 'waiting', isReady: isBack, untilMs: Number.POSITIVE_INFINITY, waitsFor: 'cluster', resume };
  }
  if (!isSilent(view, nodeId)) return view.node(nodeId)?.process === 'running' ? undefined : { kind: 'closed' };
  const isReady = (laterView: ClusterView) => !isSilent(laterView, nodeId);
  return { kind: 'waiting', isReady, untilMs: Number.POSITIVE_INFINITY, waitsFor: 'cluster', resume: retry };
}

/** An answer that never arrives. It is used where a real client times out before real Kafka answers. */
export const neverAnswered: Answer<never> = {
  kind: 'waiting',
  isReady: () => false,
  untilMs: Number.POSITIVE_INFINITY,
  waitsFor: 'cluster',
  resume: () => neverAnswered,
};

function isListening(view: ClusterView, nodeId: number): boolean {
  const node = view.node(nodeId);
  return node !== undefined && hasProcess(node);
}

function connectionTo(
  view: ClusterView,
  destination: Route['end'] | undefined,
  place: ClientLocation,
): BrokerConnection | undefined {
  // A string is the reason why no listener was reached. Only the listeners of brokers have a name.
  if (typeof destination !== 'object' || !isListening(view, destination.node.id)) return undefined;
  const listener = destination.name === undefined ? 'controller' : 'broker';
  return {
    nodeId: destination.node.id,
    listener,
    listenerName: destination.name,
    clientHost: clientHostOf(view, place),
  };
}

function clientHostOf(view: ClusterView, place: ClientLocation): string {
  const name = containerNameOf(place);
  if (name === undefined) return clientHosts[place as ClientPlace];
  const container = containerNamed(view, name);
  return container ? `/${container.ip}` : clientHosts.inside;
}

const brokerOnlyApis: ReadonlySet<ApiName> = new Set([
  'Metadata',
  'DescribeTopicPartitions',
  'Produce',
  'ListOffsets',
  'FindCoordinator',
  'JoinGroup',
]);

/** Requests about the quorum. Brokers with ZooKeeper do not support them, but the controllers of a migration do. */
const quorumOnlyApis: ReadonlySet<ApiName> = new Set(['DescribeQuorum', 'AddRaftVoter', 'RemoveRaftVoter']);

function isSupported(profile: ProfileId, { listener }: BrokerConnection, name: ApiName): boolean {
  if (listener === 'controller') return !brokerOnlyApis.has(name);
  return !quorumOnlyApis.has(name) || apiVersions(profile).some((api) => api.name === name && api.range !== undefined);
}

/** Whether a controller can process the request. The quorum's last leader still answers reads that need no majority. */
function isControllerAvailable(view: ClusterView, answeredBy: 'controller' | 'last-controller-read-only'): boolean {
  return answeredBy === 'last-controller-read-only'
    ? view.controller.answersReads(view)
    : view.controller.isAvailable(view);
}
