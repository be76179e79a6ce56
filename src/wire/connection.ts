import type { Socket } from 'node:net';
import type { Answer } from '../broker/brokers';
import type { BrokerConnection } from '../broker/handler';
import type { ClusterView } from '../model/turn';
import { apiKeys } from '../protocol/apiKeys';
import { MalformedMessage } from './bytes';
import { Frames } from './frames';
import type { AskedRequest, Requests, Sent } from './requests';

/** Maximum number of bytes that a client may send while it still waits for an answer. */
const maxAheadBytes = 1 << 20;

/** The server's callbacks for a connection. */
export interface ConnectionEvents {
  /** New requests have arrived, or the client has disconnected. */
  hasWork(connection: Connection): void;
  answered(connection: Connection, asked: AskedRequest, outcome: string): void;
  closed(connection: Connection, why: string): void;
}

interface Waiting {
  readonly asked: AskedRequest;
  readonly answer: Extract<Answer<Sent>, { readonly kind: 'waiting' }>;
}

/**
 * A client's connection to one listener of one node. Each request waits for the answer to the one before it, as in
 * Kafka's network threads (a muted channel). Answers are held back until `send`, because their changes must be
 * committed first.
 */
export class Connection {
  private readonly frames: Frames;
  private readonly answers: Buffer[] = [];
  /** Answers on a slow link. The queue keeps their order if the delay changes. */
  private readonly delayed: Buffer[] = [];
  private waiting: Waiting | undefined;
  private frame: Buffer | undefined;
  /** The reason for closing the connection after the last answers are sent. */
  private ending: string | undefined;
  private isOver = false;
  /** Wall time (ms) at which an incomplete request began, or undefined without one. */
  incompleteSinceMs: number | undefined;

  constructor(
    private readonly socket: Socket,
    readonly node: BrokerConnection,
    private readonly requests: Requests,
    private readonly events: ConnectionEvents,
    mostRequestBytes: number,
    private readonly now: () => number,
  ) {
    this.frames = new Frames(mostRequestBytes);
    socket.setNoDelay(true);
    socket.on('data', (chunk) => {
      this.frames.push(chunk as Buffer);
      this.takeFrame();
      events.hasWork(this);
    });
    socket.on('error', () => this.end('the connection failed'));
    socket.on('close', () => this.end('the client left'));
  }

  /** Whether a request waits for the cluster or for other clients. */
  get isWaiting(): boolean {
    return this.waiting !== undefined;
  }

  /** Cluster time (ms) at which the waiting request continues in any case. */
  get untilMs(): number {
    return this.waiting?.answer.untilMs ?? Number.POSITIVE_INFINITY;
  }

  /** Whether the next request writes records. Such requests share a transaction, because that is faster. */
  get isWriting(): boolean {
    const { frame } = this;
    return this.waiting === undefined && frame !== undefined && frame[0] === 0 && frame[1] === apiKeys.Produce;
  }

  /** Whether the waiting request can continue, or its time is over. */
  isReady(view: ClusterView): boolean {
    return this.waiting !== undefined && (view.nowMs >= this.untilMs || this.waiting.answer.isReady(view));
  }

  /** Continues the waiting request, and then answers the requests that arrived meanwhile. */
  resume(): void {
    if (!this.waiting) return;
    const { asked, answer } = this.waiting;
    this.waiting = undefined;
    this.settle(asked, answer.resume());
    this.work();
  }

  /** Answers the received requests until one has to wait. */
  work(): void {
    for (; this.frame && !this.waiting && this.ending === undefined; this.takeFrame()) {
      try {
        const { asked, answer } = this.requests.answer(this.node, this.frame);
        this.settle(asked, answer);
      } catch (error) {
        // A malformed request closes only this connection.
        if (!(error instanceof MalformedMessage)) throw error;
        this.ending = error.message;
      }
      this.frame = undefined;
    }
    // Stop reading from a client that sends too much while it waits.
    if (this.waiting && this.frames.bytes > maxAheadBytes) this.socket.pause();
    else if (!this.isOver) this.socket.resume();
  }

  /** Sends the finished answers. On a slow link they arrive after `delayMs` of wall time. */
  send(delayMs: number): void {
    if (this.answers.length > 0 && !this.isOver) {
      const bytes = this.answers.length === 1 ? this.answers[0]! : Buffer.concat(this.answers);
      if (delayMs === 0 && this.delayed.length === 0) this.socket.write(bytes);
      else {
        this.delayed.push(bytes);
        setTimeout(() => this.isOver || this.socket.write(this.delayed.shift()!), delayMs).unref();
      }
      this.answers.length = 0;
    }
    if (this.ending !== undefined) this.end(this.ending);
  }

  /** Closes the connection. */
  end(why: string): void {
    if (this.isOver) return;
    this.isOver = true;
    this.waiting = undefined;
    this.frame = undefined;
    this.socket.destroy();
    this.events.closed(this, why);
  }

  private takeFrame(): void {
    if (this.frame || this.isOver || this.ending !== undefined) return;
    try {
      this.frame = this.frames.next();
    } catch (error) {
      if (!(error instanceof MalformedMessage)) throw error;
      this.ending = error.message;
    }
    const isIncomplete = this.frame === undefined && this.frames.bytes > 0;
    this.incompleteSinceMs = isIncomplete ? (this.incompleteSinceMs ?? this.now()) : undefined;
  }

  private settle(asked: AskedRequest, answer: Answer<Sent>): void {
    if (answer.kind === 'waiting') {
      this.waiting = { asked, answer };
      return;
    }
    if (answer.kind !== 'response') {
      this.events.answered(this, asked, 'cut off');
      this.ending = answer.kind === 'closed' ? `node ${this.node.nodeId} is gone` : `${asked.name} is not offered`;
      return;
    }
    const { bytes, errorCode } = answer.value;
    this.events.answered(this, asked, errorCode);
    if (bytes) this.answers.push(bytes);
    // A client with acks=0 gets no answer. Closing the connection tells it about the error
    // (KafkaApis.handleProduceRequest).
    else if (errorCode !== 'NONE') this.ending = `${asked.name} failed with ${errorCode}`;
  }
}
