import { hasOldEffect } from '../../base/oldEffects';
import { newestApiVersion } from '../../base/profiles/apiVersions';
import type { ApiName, Request, Response } from '../../base/protocol/messages';
import type {
  Address,
  ClientClock,
  InFlight,
  LookupResult,
  Network,
  NodeConnection,
  SendOptions,
} from '../../base/protocol/network';
import type { Waiting } from '../../base/waiting';
import { optionalWait, withoutWait } from '../../base/waiting';
import { currentBudget, spendWork, workUnitsPer } from '../../base/workBudget';
import { awaitedTimer } from '../coordinators/awaitedTimer';
import { handOverTo } from '../coordinators/consumerGroupRequests';
import { fetchNewestWrites } from '../log/fastLoads';
import { Addresses, type ClientLocation } from '../model/addresses';
import type { CommandCause } from '../model/causes';
import { roundTripMs } from '../model/linkedNodes';
import { committingProducerId } from '../model/transactions';
import type { ClusterView } from '../model/turn';
import { unfetchedWrites } from '../model/unfetchedWrites';
import { Brokers } from './brokers';
import type { BrokerConnection } from './handler';
import { type Answer, neverAnswered } from './handler';
import type { ClusterHost } from './host';

/** How long a waiting request lets other clients work first, ms of real time. */
const waitForClientsMs = 1000;
/** A long-running command (a consumer that runs until Ctrl-C) waits at most this long in `poll`, ms of real time. */
const briefPollMs = 100;

/** Any node can answer these requests. So they do not time out on one slow link: a client would ask another node. */
const anyNodeApis: ReadonlySet<ApiName> = new Set(['Metadata', 'InitProducerId', 'FindCoordinator']);

/** A request to a node. `response` is set when the node answers. */
export type Exchange = {
  [A in ApiName]: {
    readonly kind: 'exchange';
    readonly nodeId: number;
    readonly apiKey: A;
    readonly request: Request<A>;
    readonly timeoutMs: number;
    response: Response<A> | undefined;
  };
}[ApiName];

class SentRequest<T> implements InFlight<T> {
  private hasWaitedForClients = false;

  constructor(
    private answer: Answer<T>,
    readonly countAsSent?: () => void,
  ) {}

  get state(): InFlight<T>['state'] {
    return states[this.answer.kind];
  }

  get value(): T | undefined {
    return this.answer.kind === 'response' ? this.answer.value : undefined;
  }

  /** Cluster time (ms) at which the wait times out. */
  get untilMs(): number {
    return this.answer.kind === 'waiting' ? this.answer.untilMs : Number.NEGATIVE_INFINITY;
  }

  /**
   * Whether the tool should now give other clients real time to act. True at most once for each request, and only if
   * its answer depends on other clients, not on the cluster.
   */
  startWaitForClients(): boolean {
    const waits = !this.hasWaitedForClients && this.answer.kind === 'waiting' && this.answer.waitsFor === 'clients';
    this.hasWaitedForClients ||= waits;
    return waits;
  }

  isReady(view: ClusterView): boolean {
    return this.answer.kind !== 'waiting' || this.answer.isReady(view);
  }

  resume(): void {
    if (this.answer.kind === 'waiting') this.answer = this.answer.resume();
  }
}

const states = {
  response: 'answered',
  waiting: 'waiting',
  closed: 'disconnected',
  unsupported: 'unsupported',
} as const;

/**
 * The network and the clock of a command-line tool. When the tool waits, the cluster's clock jumps forward, and all due
 * events (timers) in that period run. So the user does not wait in real time.
 */
export class CommandNetwork implements Network, ClientClock {
  private readonly brokers: Brokers;
  private readonly versions = new Map<string, number>();
  /** The tool's consumer, as of its last request to the group. */
  private member: { readonly groupId: string; readonly memberId: string; readonly epoch: number } | undefined;
  private lastAwaitedEpoch: number | undefined;
  private isFastLoad = false;

  constructor(
    private readonly host: ClusterHost,
    cause: CommandCause,
    /** Where the tool runs. 'here' is this computer, outside of any container. */
    private readonly place: ClientLocation = 'here',
    private readonly noteExchange?: (exchange: Exchange) => void,
  ) {
    this.brokers = new Brokers(host, cause);
  }

  get nowMs(): number {
    return this.host.view.nowMs;
  }

  get ownMs(): number {
    return this.host.ownMs;
  }

  *sleep(ms: number): Waiting<void> {
    yield* this.host.waits.sleep(ms);
  }

  *sleepUntilChange(limitMs: number): Waiting<void> {
    if (!this.waitForHandOver()) yield* this.host.waits.untilChange(limitMs);
  }

  /**
   * With the consumer protocol, no request waits for the other members. So they get real time here, once in each epoch,
   * to release partitions before the clock jumps. Returns whether they have released them.
   */
  private waitForHandOver(): boolean {
    const { member } = this;
    if (!member || member.epoch === this.lastAwaitedEpoch) return false;
    this.lastAwaitedEpoch = member.epoch;
    const handOver = (view: ClusterView) => handOverTo(view, member.groupId, member.memberId);
    if (this.host.read(handOver) === 'none') return false;
    return this.host.waitForOtherProcesses((view) => handOver(view) !== 'held', waitForClientsMs);
  }

  *skipToGroupTimer(): Waiting<boolean> {
    const { member, host } = this;
    if (!member) return false;
    const timerOf = (view: ClusterView) =>
      awaitedTimer(view, member.groupId, member.memberId, (id) => host.runningMembers.has(id));
    // A member that has just started is not known as running yet, so it gets some real time to act.
    if (host.read(timerOf)?.reason === 'dead-member')
      host.waitForOtherProcesses((view) => timerOf(view) === undefined, waitForClientsMs);
    const timer = host.read(timerOf);
    if (!timer || timer.atMs <= this.nowMs) return false;
    yield* host.waits.until((view) => timerOf(view) === undefined, timer.atMs - this.nowMs);
    return true;
  }

  keepTransactionsAlive(transactionalId: string): () => void {
    const track = (isAlive: boolean) =>
      this.host.runningMembers.trackMember(committingProducerId(transactionalId), isAlive);
    track(true);
    return () => track(false);
  }

  beginFastLoad(): () => void {
    const { host, brokers } = this;
    this.isFastLoad = !hasOldEffect(host.view, 'followersKeepUpWithAnyLoad');
    return () => {
      this.isFastLoad = false;
      if (unfetchedWrites(host.view).length > 0) host.change(brokers.cause, (turn) => fetchNewestWrites(turn));
    };
  }

  asRoutine<T>(sendRequests: () => Waiting<T>): Waiting<T> {
    return this.host.asRoutine(sendRequests);
  }

  connect(address: Address): NodeConnection | undefined {
    const connection = this.brokers.connect(address, this.place);
    if (connection) return { send: (...args) => this.send(connection, ...args) };
    return this.isZooKeeper(address) ? { send: () => withoutWait(new SentRequest({ kind: 'closed' })) } : undefined;
  }

  lookUp(address: Address): LookupResult {
    const { ip, end } = this.host.read((view) => new Addresses(view).route(this.place, address));
    // `end` is the listener that the address reaches, or a string with the reason why it reaches none.
    return { ip, dropsPackets: end === 'other-network', hasNoNode: typeof end === 'string' };
  }

  /** ZooKeeper accepts any connection, and closes it at the first Kafka request, which it does not understand. */
  private isZooKeeper(address: Address): boolean {
    return this.host.read((view) => new Addresses(view).reachesZooKeeper(this.place, address));
  }

  *poll(requests: readonly InFlight<unknown>[], limitMs: number): Waiting<void> {
    const sentRequests = requests.filter((each) => each instanceof SentRequest);
    if (this.host.waitsInRealTime) return this.pollBriefly(sentRequests, limitMs);
    const untilMs = this.nowMs + limitMs;
    while (sentRequests.every(({ state }) => state === 'waiting')) {
      const isReady = (view: ClusterView) => sentRequests.some((each) => each.isReady(view));
      const nextMs = Math.min(untilMs, ...sentRequests.map((each) => each.untilMs));
      // Other clients are separate processes. They get some real time to work before the cluster's clock jumps forward.
      const isDone =
        limitMs > 0 &&
        sentRequests.some((each) => each.startWaitForClients()) &&
        this.host.waitForOtherProcesses(isReady, waitForClientsMs);
      if (!isDone) yield* this.host.waits.until(isReady, Math.max(0, nextMs - this.nowMs));
      this.resumeReady(sentRequests);
      if (this.nowMs >= untilMs) return;
    }
  }

  private pollBriefly(sentRequests: readonly SentRequest<unknown>[], limitMs: number): void {
    const isDone = (view: ClusterView) => sentRequests.some((each) => view.nowMs >= each.untilMs || each.isReady(view));
    if (this.host.waitForOtherProcesses(isDone, Math.min(limitMs, briefPollMs))) this.resumeReady(sentRequests);
  }

  private resumeReady(sentRequests: readonly SentRequest<unknown>[]): void {
    for (const each of sentRequests)
      if (this.nowMs >= each.untilMs || this.host.read((view) => each.isReady(view))) each.resume();
  }

  /**
   * Tells the host which group members run in this process. Their sessions must not expire when the clock jumps,
   * because a real client sends heartbeats from a separate thread (HeartbeatThread).
   */
  private trackMember(apiKey: ApiName, request: Request<ApiName>): void {
    if (apiKey === 'JoinGroup') {
      const { groupId, memberId } = request as Request<'JoinGroup'>;
      this.member = { groupId, memberId, epoch: -1 };
    }
    if (apiKey === 'SyncGroup' || apiKey === 'Heartbeat') {
      const { groupId, memberId, generationId } = request as Request<'SyncGroup' | 'Heartbeat'>;
      this.member = { groupId, memberId, epoch: generationId };
      this.host.runningMembers.trackMember(memberId, /* isInThisProcess */ true);
    }
    if (apiKey === 'ConsumerGroupHeartbeat') {
      const { groupId, memberId, memberEpoch } = request as Request<'ConsumerGroupHeartbeat'>;
      this.member = { groupId, memberId, epoch: memberEpoch };
      // A negative epoch means that the member leaves the group.
      this.host.runningMembers.trackMember(memberId, /* isInThisProcess */ memberEpoch >= 0);
    }
    if (apiKey === 'LeaveGroup')
      for (const { memberId } of (request as Request<'LeaveGroup'>).members)
        this.host.runningMembers.trackMember(memberId, /* isInThisProcess */ false);
  }

  /** @param extract copies the needed parts of the response while the SQLite transaction is still open */
  private *send<A extends ApiName, T>(
    connection: BrokerConnection,
    apiKey: A,
    request: Request<A>,
    { clientId, correlationId, timeoutMs, createdMs }: SendOptions,
    extract: (response: Response<A>) => T,
  ): Waiting<SentRequest<T>> {
    spendWork(workUnitsPer.request);
    const takeBreak = currentBudget()?.dueBreak?.();
    if (takeBreak) yield* optionalWait(takeBreak);
    this.trackMember(apiKey, request);
    const response = undefined as Response<A> | undefined;
    const exchange = { kind: 'exchange', nodeId: connection.nodeId, apiKey, request, timeoutMs, response };
    this.noteExchange?.(exchange as Exchange);
    const apiVersion = this.versions.get(apiKey) ?? newestApiVersion(this.host.view.profile.id, apiKey);
    this.versions.set(apiKey, apiVersion);
    const deadlineMs = this.nowMs + timeoutMs;
    const header = {
      apiKey,
      apiVersion,
      clientId,
      correlationId,
      deadlineMs,
      createdMs,
      isOfFastLoad: this.isFastLoad,
    };
    // Over a slow link, the round trip moves the clock forward. ApiVersions is not delayed, because clients send it
    // mainly to find a live node. A long-running command must not move the clock, so only a paced write is delayed.
    const isPacedWrite = this.host.isPaced && apiKey === 'Produce';
    const isDelayed = isPacedWrite || (apiKey !== 'ApiVersions' && !this.host.waitsInRealTime);
    const tripMs = isDelayed ? roundTripMs(this.host.view, 'clients', connection.nodeId) : 0;
    if (tripMs > timeoutMs && !anyNodeApis.has(apiKey)) {
      this.brokers.noteUnread(connection, header, request, 'slow');
      return new SentRequest(neverAnswered);
    }
    if (tripMs > 0 && !isPacedWrite) yield* this.sleep(Math.min(tripMs, timeoutMs));
    const answer = this.brokers.answer(connection, header, request, (received) => {
      exchange.response = received;
      return extract(received);
    });
    return new SentRequest(
      tripMs > 0 && isPacedWrite ? arrivingAt(this.nowMs + tripMs, answer) : answer,
      answer.kind === 'closed' ? () => this.brokers.noteUnread(connection, header, request, 'dead') : undefined,
    );
  }
}

function arrivingAt<T>(untilMs: number, answer: Answer<T>): Answer<T> {
  return { kind: 'waiting', isReady: () => false, untilMs, waitsFor: 'cluster', resume: () => answer };
}
