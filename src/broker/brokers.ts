import { Addresses, type ClientPlace, type Route } from '../model/addresses';
import type { CommandCause } from '../model/causes';
import { isOpenToClients } from '../model/linkedNodes';
import { hasProcess } from '../model/liveness';
import type { ClusterView } from '../model/turn';
import { apiVersions } from '../profiles/apiVersions';
import type { ProfileId } from '../profiles/profile';
import { failure } from '../protocol/errors';
import type { ApiName, Request, Response } from '../protocol/messages';
import type { Address, RequestHeader } from '../protocol/network';
import { type BrokerConnection, type Call, type Handler, Held, type Outcome } from './handler';
import { handlerOf } from './handlers';
import type { ClusterHost } from './host';

const clientHosts = { here: '/127.0.0.1', inside: '/172.18.0.200', outside: '/192.0.2.2' } as const;

/**
 * The result of a request. `waiting`: call `resume` once `isReady` is true or cluster time reaches `untilMs` (ms). A
 * command advances the cluster's clock to that time. A socket client waits in real time. `waitsFor` says whether other
 * clients must do something first. `closed`: the node stopped or cut the connection. `unsupported`: this listener does
 * not offer the request.
 */
export type Answer<T> =
  | { readonly kind: 'response'; readonly value: T }
  | {
      readonly kind: 'waiting';
      readonly isReady: (view: ClusterView) => boolean;
      readonly untilMs: number;
      readonly waitsFor: 'cluster' | 'clients';
      readonly resume: () => Answer<T>;
    }
  | { readonly kind: 'closed' }
  | { readonly kind: 'unsupported' };

/**
 * Handles requests to the simulated nodes. It finds the node and listener that a client connects to, and answers its
 * requests.
 */
export class Brokers {
  constructor(
    private readonly host: ClusterHost,
    /** The history stores this cause with the changes that these requests make. */
    private readonly cause: CommandCause,
  ) {}

  /**
   * Opens a connection; undefined if no node listens at the port. A frozen process still accepts connections, because
   * the kernel does that.
   */
  connect(address: Address, place: ClientPlace = 'here'): BrokerConnection | undefined {
    return this.host.read((view) => connectionTo(view, new Addresses(view).route(place, address).end, place));
  }

  /** Like `connect`, for a real client that has already connected to a port of this computer. */
  accept(port: number): BrokerConnection | undefined {
    return this.host.read((view) => connectionTo(view, new Addresses(view).onComputer(port), 'here'));
  }

  /**
   * Answers a request. Each step is one transaction, which first processes all due events. `take` copies the needed
   * parts of the response while the transaction is still open.
   */
  answer<A extends ApiName, T>(
    connection: BrokerConnection,
    header: RequestHeader<A>,
    request: Request<A>,
    take: (response: Response<A>) => T,
  ): Answer<T> {
    if (!isOffered(this.host.view.profile.id, connection, header.apiKey)) return { kind: 'unsupported' };
    const handler = handlerOf(header.apiKey, request);
    const retry = () => this.answer(connection, header, request, take);
    const call: Call<A> = { connection, header };
    const answerIfBlocked = (view: ClusterView): Answer<T> | undefined =>
      answerIfUnreachable(view, connection, retry) ??
      this.waitIfNoController(view, connection, handler, header, request, take, retry);
    if (handler.by === 'broker' || handler.by === 'last-controller')
      return this.host.read(
        (view) => answerIfBlocked(view) ?? this.toAnswer(connection, handler.answer(view, request, call), take),
      );
    return this.host.change(this.cause, (turn) => {
      if (handler.by === 'leader' && turn.node(connection.nodeId)?.process === 'paused')
        handler.unread?.(turn, request);
      return answerIfBlocked(turn) ?? this.toAnswer(connection, handler.answer(turn, request, call), take);
    });
  }

  private toAnswer<A extends ApiName, T>(
    connection: BrokerConnection,
    outcome: Outcome<A>,
    take: (response: Response<A>) => T,
  ): Answer<T> {
    if (outcome === 'disconnect') return { kind: 'closed' };
    if (!(outcome instanceof Held)) return { kind: 'response', value: take(outcome) };
    const { untilMs, finish, waitsFor } = outcome as Held<A>;
    // The node's process may die or freeze while the answer waits.
    const isReady = (view: ClusterView) =>
      !isSilent(view, connection.nodeId) &&
      (view.node(connection.nodeId)?.process !== 'running' || outcome.isReady(view));
    const resume = (): Answer<T> =>
      this.host.change(
        this.cause,
        (turn) => answerIfUnreachable(turn, connection, resume) ?? this.toAnswer(connection, finish(turn), take),
      );
    return { kind: 'waiting', isReady, untilMs, waitsFor, resume };
  }

  /**
   * If no controller can decide, the request waits for one. If none is available before the client's timeout, it fails.
   */
  private waitIfNoController<A extends ApiName, T>(
    view: ClusterView,
    { nodeId }: BrokerConnection,
    handler: Handler<A>,
    { deadlineMs }: RequestHeader<A>,
    request: Request<A>,
    take: (response: Response<A>) => T,
    retry: () => Answer<T>,
  ): Answer<T> | undefined {
    const { by } = handler;
    if (by === 'broker' || by === 'leader') return undefined;
    // KRaft's brokers forward requests to the controller. With ZooKeeper the client sends them to the controller
    // itself.
    const isCutOff = (laterView: ClusterView) =>
      laterView.controller.quorum.holdsMetadata && laterView.node(nodeId)?.controllerCutSinceMs !== undefined;
    const isReady = (laterView: ClusterView) => canDecide(laterView, by) && !isCutOff(laterView);
    if (isReady(view)) return undefined;
    const resume = (): Answer<T> => {
      if (this.host.read(isReady)) return retry();
      if (handler.changesMetadata)
        this.host.change(this.cause, (turn) => turn.controller.quorum.forgetLastLeader(turn));
      return this.host.read((laterView): Answer<T> => {
        const errorResponse = handler.fail(laterView, request, failure('REQUEST_TIMED_OUT'));
        return errorResponse === undefined ? neverAnswered : { kind: 'response', value: take(errorResponse) };
      });
    };
    return { kind: 'waiting', isReady, untilMs: deadlineMs, waitsFor: 'cluster', resume };
  }
}

/** The client gets neither an answer nor an error, because the node is frozen or a cut link drops the packets. */
function isSilent(view: ClusterView, nodeId: number): boolean {
  return view.node(nodeId)?.process === 'paused' || !isOpenToClients(view, nodeId);
}

/** A dead node closes the connection. A silent node answers later. Returns undefined if the node can answer now. */
function answerIfUnreachable<T>(
  view: ClusterView,
  { nodeId }: BrokerConnection,
  retry: () => Answer<T>,
): Answer<T> | undefined {
  if (!isSilent(view, nodeId)) return view.node(nodeId)?.process === 'running' ? undefined : { kind: 'closed' };
  const isReady = (laterView: ClusterView) => !isSilent(laterView, nodeId);
  return { kind: 'waiting', isReady, untilMs: Number.POSITIVE_INFINITY, waitsFor: 'cluster', resume: retry };
}

/** Kafka would answer only after every client's timeout, so the request never gets an answer. */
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
  place: ClientPlace,
): BrokerConnection | undefined {
  if (typeof destination !== 'object' || !isListening(view, destination.node.id)) return undefined;
  const listener = destination.name === undefined ? 'controller' : 'broker';
  return { nodeId: destination.node.id, listener, listenerName: destination.name, clientHost: clientHosts[place] };
}

/** Requests that controllers do not answer. All other simulated requests work on both listeners. */
const brokerOnlyApis: ReadonlySet<ApiName> = new Set([
  'Metadata',
  'DescribeTopicPartitions',
  'Produce',
  'ListOffsets',
  'FindCoordinator',
  'JoinGroup',
]);

/** Requests about the quorum. Brokers with ZooKeeper do not offer them, but the controllers of a migration do. */
const quorumOnlyApis: ReadonlySet<ApiName> = new Set(['DescribeQuorum', 'AddRaftVoter', 'RemoveRaftVoter']);

function isOffered(profile: ProfileId, { listener }: BrokerConnection, name: ApiName): boolean {
  if (listener === 'controller') return !brokerOnlyApis.has(name);
  return !quorumOnlyApis.has(name) || apiVersions(profile).some((api) => api.name === name && api.range !== undefined);
}

/** Whether a controller can process the request. The quorum's last leader still answers reads that need no majority. */
function canDecide(view: ClusterView, by: 'controller' | 'last-controller'): boolean {
  return by === 'last-controller' ? view.controller.answersReads(view) : view.controller.isAvailable(view);
}
