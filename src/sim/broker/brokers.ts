import { hasOldEffect } from '../../base/oldEffects';
import { apiVersions } from '../../base/profiles/apiVersions';
import type { ProfileId } from '../../base/profiles/profile';
import type { ApiName, Request, Response } from '../../base/protocol/messages';
import type { Address, RequestHeader } from '../../base/protocol/network';
import { Addresses, type ClientLocation, type ClientPlace, containerNameOf } from '../model/addresses';
import type { CommandCause } from '../model/causes';
import { containerNamed } from '../model/containers';
import { isOpenToClients, isStillStarting } from '../model/linkedNodes';
import { hasProcess } from '../model/liveness';
import type { Route } from '../model/network';
import type { UnreadReason } from '../model/records';
import type { ClusterView } from '../model/turn';
import { waitIfNoController } from './controllerRequests';
import { type Answer, type BrokerConnection, DelayedAnswer, type Outcome, type RequestContext } from './handler';
import { handlerOf } from './handlers';
import type { ClusterHost } from './host';
import { SentBatches } from './sentBatches';
import { changeWithoutZooKeeper, readWithoutZooKeeper } from './zooKeeperRequests';

/**
 * The client's address as brokers see it. The client runs on this computer (`here`), in the network of the brokers'
 * containers (`inside`), or on another computer (`outside`).
 */
const clientHosts = { here: '/127.0.0.1', inside: '/172.18.0.200', outside: '/192.0.2.2' } as const;

/** Connects clients to the simulated nodes, and answers their requests. */
export class Brokers {
  private sentBatches: SentBatches | undefined;

  constructor(
    readonly host: ClusterHost,
    /** The history stores this cause with the changes that these requests make. */
    readonly cause: CommandCause,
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
    const call = this.contextOf(connection, header);
    const received = { host: this.host, cause: this.cause, connection, header, request, extract, retry };
    const isCutOff = (view: ClusterView): boolean => view.node(connection.nodeId)?.sessionCutSinceMs !== undefined;
    const waitForController = (view: ClusterView): Answer<T> | undefined => {
      if (handler.answeredBy === 'receiving-node-read-only' || handler.answeredBy === 'receiving-node')
        return undefined;
      return waitIfNoController(view, handler, received);
    };
    if (handler.answeredBy === 'receiving-node-read-only' || handler.answeredBy === 'last-controller-read-only') {
      return this.host.read((view) => {
        const answer = () =>
          waitForController(view) ?? this.toAnswer(connection, handler.answer(view, request, call), extract);
        const withoutZooKeeper = () => (isCutOff(view) ? readWithoutZooKeeper(view, received, answer) : undefined);
        return answerIfUnreachable(view, connection, retry) ?? withoutZooKeeper() ?? answer();
      });
    }
    return this.host.change(this.cause, (turn) => {
      const onUnread = handler.answeredBy === 'receiving-node' ? handler.onUnreadRequest : undefined;
      const reason = onUnread && whyUnread(turn, connection);
      if (reason) onUnread(turn, request, call, reason);
      const handle = () => handler.answer(turn, request, call);
      const answer = () => this.toAnswer(connection, handle(), extract);
      const mayNeedZnode = handler.answeredBy === 'controller' && handler.changesMetadata && isCutOff(turn);
      const withoutZooKeeper = () =>
        mayNeedZnode ? changeWithoutZooKeeper(turn, received, handle, answer) : undefined;
      return answerIfUnreachable(turn, connection, retry) ?? withoutZooKeeper() ?? waitForController(turn) ?? answer();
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
    const call = this.contextOf(connection, header);
    if (onUnread) this.host.change(this.cause, (turn) => onUnread(turn, request, call, reason));
  }

  /** A command that writes no records need not load the code for its batches. */
  private contextOf<A extends ApiName>(connection: BrokerConnection, header: RequestHeader<A>): RequestContext<A> {
    if (header.apiKey !== 'Produce') return { connection, header };
    this.sentBatches ??= new SentBatches();
    return { connection, header, sentBatches: this.sentBatches };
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
  if (listener === 'broker' && isStillStarting(view, destination.node)) return undefined;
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
