import { type Answer, Brokers } from '../../src/broker/brokers';
import type { BrokerConnection } from '../../src/broker/handler';
import type { ClusterView } from '../../src/model/turn';
import { apiVersions } from '../../src/profiles/apiVersions';
import type { ApiName, Request, Response } from '../../src/protocol/messages';
import type { ClusterSession } from '../../src/runtime/clusterSession';

/** What a client waits for: a time (ms) or an answer. */
type Wish =
  | { readonly kind: 'sleep'; readonly ms: number }
  | { readonly kind: 'ask'; readonly nodeId: number; readonly apiKey: ApiName; readonly request: unknown };

/** The work of a client, which sends one request after the other. */
export type Work<T = void> = Generator<Wish, T, unknown>;

/** How long a client waits for an answer, ms (request.timeout.ms). */
const requestTimeoutMs = 30_000;
/** How often clients may continue without moving the clock. More means an endless loop. */
const mostRounds = 10_000;

/** Sends a request to a node. Returns undefined if the connection broke or no answer came in time. */
export function* ask<A extends ApiName>(
  nodeId: number,
  apiKey: A,
  request: Request<A>,
): Generator<Wish, Response<A> | undefined, unknown> {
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
  /** The expected answer, and the node that has to send it. */
  owed?: { readonly nodeId: number; readonly answer: Waiting } | undefined;
}

/** Clients that work at the same time, in the cluster's time. */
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
    this.goOn(task, undefined);
  }

  /** Continues all clients until each one waits. Called after each fault, so that they notice broken connections. */
  goOnAll(): void {
    for (let round = 0; ; round++) {
      if (round > mostRounds) throw new Error('clients ask again and again while no time passes');
      const ready = this.session.read((view) => this.tasks.filter((task) => this.isReady(view, task)));
      if (ready.length === 0) return;
      for (const task of ready) this.wake(task);
    }
  }

  /** Moves the clock (ms) while clients work, or until a condition is true. */
  pass(ms: number, isEnough: (view: ClusterView) => boolean = () => false): void {
    const endMs = this.nowMs + ms;
    for (;;) {
      this.goOnAll();
      const leftMs = endMs - this.nowMs;
      if (leftMs <= 0 || this.session.read(isEnough)) return;
      const wakeMs = Math.min(endMs, ...this.tasks.map((task) => this.wakeMs(task)));
      const isNews = (view: ClusterView) => isEnough(view) || this.tasks.some((task) => this.isReady(view, task));
      this.session.advanceUntil(isNews, Math.max(1, wakeMs - this.nowMs));
    }
  }

  private wakeMs({ wakeMs, owed }: Task): number {
    return Math.min(wakeMs, owed ? Math.max(owed.answer.untilMs, this.nowMs + 1) : wakeMs);
  }

  private isReady(view: ClusterView, { wakeMs, owed }: Task): boolean {
    if (view.nowMs >= wakeMs) return true;
    if (!owed) return false;
    const process = view.node(owed.nodeId)?.process;
    // A frozen process sends no answer.
    if (process === 'paused') return false;
    if (process !== 'running') return true;
    return view.nowMs >= owed.answer.untilMs || owed.answer.isReady(view);
  }

  private wake(task: Task): void {
    const { owed, wakeMs } = task;
    task.owed = undefined;
    if (!owed || this.nowMs >= wakeMs) return this.goOn(task, undefined);
    const lives = this.session.read((view) => view.node(owed.nodeId)?.process === 'running');
    if (lives) this.take(task, owed.nodeId, owed.answer.resume());
    else this.goOn(task, undefined);
  }

  /** Gives the client its answer. It works until it waits again. */
  private goOn(task: Task, got: unknown): void {
    const { value, done } = task.work.next(got);
    if (done) {
      this.tasks = this.tasks.filter((each) => each !== task);
      return;
    }
    const wish = value as Wish;
    task.wakeMs = this.nowMs + (wish.kind === 'sleep' ? wish.ms : requestTimeoutMs);
    if (wish.kind === 'sleep') return;
    const connection = this.connect(wish.nodeId);
    // A client that cannot connect waits briefly (reconnect.backoff.ms).
    if (!connection) task.wakeMs = this.nowMs + 50;
    else this.take(task, wish.nodeId, this.send(connection, wish.apiKey, wish.request as Request<ApiName>));
  }

  private take(task: Task, nodeId: number, answer: Answer<unknown>): void {
    if (answer.kind === 'waiting') task.owed = { nodeId, answer };
    else if (answer.kind === 'response') this.goOn(task, answer.value);
    else task.wakeMs = this.nowMs + 50;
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
    const take = (response: object) =>
      'topics' in response ? { ...response, topics: [...(response.topics as Iterable<unknown>)] } : response;
    return this.brokers.answer(connection, header, request, take);
  }
}
