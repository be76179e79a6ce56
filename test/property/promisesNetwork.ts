import { apiVersions } from '../../src/base/profiles/apiVersions';
import type { ApiName, Request, Response } from '../../src/base/protocol/messages';
import { Brokers } from '../../src/sim/broker/brokers';
import type { Answer, BrokerConnection } from '../../src/sim/broker/handler';
import type { ClusterView } from '../../src/sim/model/turn';
import type { ClusterSession } from '../../src/storage/sessions/clusterSession';

/** What a client does next: it sleeps, or it sends a request and waits for the answer. */
type Action =
  | { readonly kind: 'sleep'; readonly ms: number }
  | { readonly kind: 'ask'; readonly nodeId: number; readonly apiKey: ApiName; readonly request: unknown };

/** The work of a client, which sends one request after the other. */
export type Work<T = void> = Generator<Action, T, unknown>;

/** How long a client waits for an answer, ms (request.timeout.ms). */
const requestTimeoutMs = 30_000;
/** How long a client waits after a connection has failed or was closed, ms (reconnect.backoff.ms). */
const reconnectBackoffMs = 50;
/** How often clients may continue without moving the clock. More means an endless loop. */
const maxRounds = 10_000;

/** Sends a request to a node. Returns undefined if the connection broke or no answer came in time. */
export function* ask<A extends ApiName>(
  nodeId: number,
  apiKey: A,
  request: Request<A>,
): Generator<Action, Response<A> | undefined, unknown> {
  return (yield { kind: 'ask', nodeId, apiKey, request }) as Response<A> | undefined;
}

/** Waits for some time. */
export function* sleep(ms: number): Work {
  yield { kind: 'sleep', ms };
}

type Waiting = Extract<Answer<unknown>, { readonly kind: 'waiting' }>;

interface Task {
  readonly work: Work;
  /** Cluster time (ms) at which the client stops waiting. */
  wakeMs: number;
  /** The delayed answer that the client waits for, and the node that has to send it. */
  pending?: { readonly nodeId: number; readonly answer: Waiting } | undefined;
}

/** Runs several clients concurrently. They use the cluster's clock, not the real time. */
export class ClientNetwork {
  private tasks: Task[] = [];
  private readonly brokers: Brokers;
  private readonly versions: ReadonlyMap<string, number>;
  private lastId = 0;

  constructor(readonly session: ClusterSession) {
    this.brokers = new Brokers(session, { kind: 'command', words: ['clients'] });
    const offered = apiVersions(session.view.profile.id);
    this.versions = new Map(offered.flatMap(({ name, range }) => (range ? [[name, range.max] as const] : [])));
  }

  get nowMs(): number {
    return this.session.view.nowMs;
  }

  /** Number of clients that have not finished. */
  get working(): number {
    return this.tasks.length;
  }

  /** Starts a client. */
  start(work: Work): void {
    const task: Task = { work, wakeMs: 0 };
    this.tasks.push(task);
    this.resume(task, undefined);
  }

  /** Continues all clients until each one waits. Called after each fault, so that they notice broken connections. */
  runUntilAllWait(): void {
    for (let round = 0; ; round++) {
      if (round > maxRounds) throw new Error('clients ask again and again while no time passes');
      const ready = this.session.read((view) => this.tasks.filter((task) => this.isReady(view, task)));
      if (ready.length === 0) return;
      for (const task of ready) this.wake(task);
    }
  }

  /** Moves the clock by `ms` and lets the clients work meanwhile. Stops early when `shouldStop` is true. */
  advance(ms: number, shouldStop: (view: ClusterView) => boolean = () => false): void {
    const endMs = this.nowMs + ms;
    for (let wantedMs = this.nowMs; ; wantedMs = this.nowMs) {
      this.runUntilAllWait();
      if (this.nowMs < wantedMs) throw new Error('the clock has stopped before events that never end');
      const leftMs = endMs - this.nowMs;
      if (leftMs <= 0 || this.session.read(shouldStop)) return;
      const wakeMs = Math.min(endMs, ...this.tasks.map((task) => this.wakeMs(task)));
      const needsAttention = (view: ClusterView) =>
        shouldStop(view) || this.tasks.some((task) => this.isReady(view, task));
      this.session.advanceUntil(needsAttention, Math.max(1, wakeMs - this.nowMs));
    }
  }

  private wakeMs({ wakeMs, pending }: Task): number {
    return Math.min(wakeMs, pending ? Math.max(pending.answer.untilMs, this.nowMs + 1) : wakeMs);
  }

  private isReady(view: ClusterView, { wakeMs, pending }: Task): boolean {
    if (view.nowMs >= wakeMs) return true;
    if (!pending) return false;
    const process = view.node(pending.nodeId)?.process;
    // A frozen process sends no answer.
    if (process === 'paused') return false;
    if (process !== 'running') return true;
    return view.nowMs >= pending.answer.untilMs || pending.answer.isReady(view);
  }

  private wake(task: Task): void {
    const { pending, wakeMs } = task;
    task.pending = undefined;
    if (!pending || this.nowMs >= wakeMs) return this.resume(task, undefined);
    const isRunning = this.session.read((view) => view.node(pending.nodeId)?.process === 'running');
    if (isRunning) this.handleAnswer(task, pending.nodeId, pending.answer.resume());
    else this.resume(task, undefined);
  }

  /** Continues a client until it waits again. `response` is undefined after a sleep or a failed request. */
  private resume(task: Task, response: unknown): void {
    const { value, done } = task.work.next(response);
    if (done) {
      this.tasks = this.tasks.filter((each) => each !== task);
      return;
    }
    const action = value as Action;
    task.wakeMs = this.nowMs + (action.kind === 'sleep' ? action.ms : requestTimeoutMs);
    if (action.kind === 'sleep') return;
    const connection = this.connect(action.nodeId);
    if (!connection) task.wakeMs = this.nowMs + reconnectBackoffMs;
    else
      this.handleAnswer(task, action.nodeId, this.send(connection, action.apiKey, action.request as Request<ApiName>));
  }

  /** Handles a broker's answer: a delayed answer, a response, or no response at all. */
  private handleAnswer(task: Task, nodeId: number, answer: Answer<unknown>): void {
    if (answer.kind === 'waiting') task.pending = { nodeId, answer };
    else if (answer.kind === 'response') this.resume(task, answer.value);
    else task.wakeMs = this.nowMs + reconnectBackoffMs;
  }

  private connect(nodeId: number): BrokerConnection | undefined {
    const address = this.session.read((view) => view.node(nodeId));
    return address && this.brokers.connect(address);
  }

  private send(connection: BrokerConnection, apiKey: ApiName, request: Request<ApiName>): Answer<unknown> {
    const header = {
      apiKey,
      apiVersion: this.versions.get(apiKey) ?? 0,
      clientId: 'client',
      correlationId: ++this.lastId,
      deadlineMs: this.nowMs + requestTimeoutMs,
    };
    // The topics of a response are lazy, so copy them now.
    const copyTopics = (response: object) =>
      'topics' in response ? { ...response, topics: [...(response.topics as Iterable<unknown>)] } : response;
    return this.brokers.answer(connection, header, request, copyTopics);
  }
}
