import type { Socket } from 'node:net';
import { apiKeys } from '../../../base/protocol/apiKeys';
import { MalformedMessage } from '../../../base/protocol/messageBytes';
import type { Phrase } from '../../../base/text/phrase';
import type { Answer, BrokerConnection } from '../../../sim/broker/handler';
import type { ClusterView } from '../../../sim/model/turn';
import { Frames } from './frames';
import type { ReceivedHeader } from './requestHeader';
import type { EncodedResponse, Requests } from './requests';

/** While a request waits, the connection stops reading from the socket once it has buffered more bytes than this. */
const maxBufferedBytes = 1 << 20;

export interface ConnectionEvents {
  /** Bytes have arrived from the client, so there may be requests to answer. */
  onData(connection: Connection): void;
  /**
   * @param outcome the response's first error code, or 'NONE'; a sentence if the request gets no response
   */
  onAnswered(connection: Connection, header: ReceivedHeader, outcome: Phrase): void;
  /** @param abandon tells the node that no client waits for the unanswered request any more */
  onClosed(connection: Connection, reason: Phrase, abandon: (() => void) | undefined): void;
}

interface WaitingRequest {
  readonly header: ReceivedHeader;
  readonly answer: Extract<Answer<EncodedResponse>, { readonly kind: 'waiting' }>;
}

/**
 * A client's connection to one listener of one node. Each request waits for the answer to the one before it, as in
 * Kafka's network threads (a muted channel). Answers are buffered until `send`, because their changes must be committed
 * first.
 */
export class Connection {
  private readonly frames: Frames;
  private readonly answers: Uint8Array[] = [];
  /** Answers that wait for the simulated network latency. The queue keeps their order if the latency changes. */
  private readonly delayed: Uint8Array[] = [];
  private waiting: WaitingRequest | undefined;
  /** The next complete request. It starts with its API key, an int16. */
  private frame: Buffer | undefined;
  /** If this reason is set, `send` closes the connection after the last answer. */
  private closeReason: Phrase | undefined;
  private isClosed = false;
  /** If the next request has arrived only in part: the wall time (ms) at which the wait for its rest began. */
  incompleteSinceMs: number | undefined;

  constructor(
    private readonly socket: Socket,
    readonly node: BrokerConnection,
    private readonly requests: Requests,
    private readonly events: ConnectionEvents,
    maxRequestBytes: number,
    private readonly now: () => number,
  ) {
    this.frames = new Frames(maxRequestBytes);
    socket.setNoDelay(true);
    socket.on('data', (chunk) => {
      this.frames.push(chunk as Buffer);
      this.readNextFrame();
      events.onData(this);
    });
    socket.on('error', () => this.end(['the connection failed']));
    socket.on('close', () => this.end(['the client closed the connection']));
  }

  get isWaiting(): boolean {
    return this.waiting !== undefined;
  }

  /** Cluster time (ms) at which the waiting request resumes, even if its condition is still false. */
  get untilMs(): number {
    return this.waiting?.answer.untilMs ?? Number.POSITIVE_INFINITY;
  }

  /** Whether the next request writes records. Such requests share one SQLite transaction, because that is faster. */
  get hasProduceRequest(): boolean {
    const { frame } = this;
    // The first two bytes are the API key, with the high byte first.
    return this.waiting === undefined && frame !== undefined && frame[0] === 0 && frame[1] === apiKeys.Produce;
  }

  /** Whether the waiting request can continue, or has timed out. */
  isReady(view: ClusterView): boolean {
    return this.waiting !== undefined && (view.nowMs >= this.untilMs || this.waiting.answer.isReady(view));
  }

  /** Continues the waiting request, and then answers the requests that arrived meanwhile. */
  resume(): void {
    if (!this.waiting) return;
    const { header, answer } = this.waiting;
    this.waiting = undefined;
    this.handleAnswer(header, answer.resume());
    this.processRequests(/* haveWaited */ true);
  }

  processRequests(haveWaited = false): void {
    for (; this.frame && !this.waiting && this.closeReason === undefined; this.readNextFrame()) {
      try {
        const { header, answer } = this.requests.answer(this.node, this.frame, haveWaited);
        this.handleAnswer(header, answer);
      } catch (error) {
        // A malformed request closes only this connection.
        this.closeIfMalformed(error);
      }
      this.frame = undefined;
    }
    // Stop reading from a client that sends too much while it waits.
    if (this.waiting && this.frames.bufferedBytes > maxBufferedBytes) this.socket.pause();
    else if (!this.isClosed) this.socket.resume();
  }

  /** Sends the finished answers. `delayMs` is the simulated network latency, in wall time. */
  send(delayMs: number): void {
    if (this.answers.length > 0 && !this.isClosed) {
      const bytes = this.answers.length === 1 ? this.answers[0]! : Buffer.concat(this.answers);
      if (delayMs === 0 && this.delayed.length === 0) this.socket.write(bytes);
      else {
        this.delayed.push(bytes);
        setTimeout(() => this.sendDelayed(), delayMs).unref();
      }
      this.answers.length = 0;
    }
    this.endAfterLastAnswer();
  }

  end(reason: Phrase): void {
    if (this.isClosed) return;
    this.isClosed = true;
    const abandon = this.waiting?.answer.abandon;
    this.waiting = undefined;
    this.frame = undefined;
    this.socket.destroy();
    this.events.onClosed(this, reason, abandon);
  }

  private sendDelayed(): void {
    if (this.isClosed) return;
    this.socket.write(this.delayed.shift()!);
    this.endAfterLastAnswer();
  }

  /** On a real slow link, answers that are on their way arrive before the client sees that the connection closed. */
  private endAfterLastAnswer(): void {
    if (this.closeReason !== undefined && this.delayed.length === 0) this.end(this.closeReason);
  }

  /** @throws the same error, unless it is a MalformedMessage */
  private closeIfMalformed(error: unknown): void {
    if (!(error instanceof MalformedMessage)) throw error;
    this.closeReason = ['the node cannot read the request ({0})', error.message];
  }

  private readNextFrame(): void {
    if (this.frame || this.isClosed || this.closeReason !== undefined) return;
    try {
      this.frame = this.frames.next();
    } catch (error) {
      this.closeIfMalformed(error);
    }
    const isIncomplete = this.frame === undefined && this.frames.bufferedBytes > 0;
    this.incompleteSinceMs = isIncomplete ? (this.incompleteSinceMs ?? this.now()) : undefined;
  }

  private handleAnswer(header: ReceivedHeader, answer: Answer<EncodedResponse>): void {
    if (answer.kind === 'waiting') {
      this.waiting = { header, answer };
      return;
    }
    if (answer.kind !== 'response') {
      this.events.onAnswered(this, header, ['no response']);
      this.closeReason =
        answer.kind === 'closed'
          ? ['node {0} is down', this.node.nodeId]
          : ['the node does not support {0}', header.name];
      return;
    }
    const { bytes, errorCode } = answer.value;
    this.events.onAnswered(this, header, errorCode);
    if (bytes) this.answers.push(bytes);
    // A client with acks=0 gets no answer. Closing the connection tells it about the error
    // (KafkaApis.handleProduceRequest).
    else if (errorCode !== 'NONE') this.closeReason = ['{0} failed with {1}', header.name, errorCode];
  }
}
