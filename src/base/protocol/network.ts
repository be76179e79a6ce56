import type { Waiting } from '../waiting';
import type { ApiName, Request, Response } from './messages';

export interface Address {
  /** The host name or IP address as the user typed it. Empty for ":9092". */
  readonly host: string;
  readonly port: number;
}

/** The result of resolving an address from the network in which a client runs. */
export interface LookupResult {
  /** Undefined if the name does not resolve. */
  readonly ip: string | undefined;
  /** Connections get no answer, not even a refusal. */
  readonly dropsPackets: boolean;
  /** No node has this address, so connections fail even while all nodes run. */
  readonly hasNoNode: boolean;
}

/** The header of a request (RequestHeader), with the client's deadline. */
export interface RequestHeader<A extends ApiName = ApiName> {
  readonly apiKey: A;
  readonly apiVersion: number;
  readonly clientId: string;
  readonly correlationId: number;
  /** Cluster time (ms) at which the client stops waiting for the answer. */
  readonly deadlineMs: number;
  /** For a real client: the real time (ms), which it uses for its timestamps. The cluster has its own clock. */
  readonly wallMs?: number;
  /** For Produce: the cluster time (ms) since which the client has had the batch. The default is now. */
  readonly createdMs?: number | undefined;
  /** For Produce: see `Network.beginFastLoad`. */
  readonly isOfFastLoad?: boolean;
}

/**
 * A request that was sent. Two of its states are failures:
 *
 * - unsupported: the listener does not support this type of request.
 * - disconnected: the node stopped or closed the connection before it answered.
 */
export interface InFlight<T> {
  readonly state: 'waiting' | 'answered' | 'unsupported' | 'disconnected';
  /** The part of the response that the callback `extract` of `send` copied. Defined once the request is answered. */
  readonly value: T | undefined;
  /** Tells the ledger that a producer with acks=0 will not send this request again, although its node was dead. */
  readonly countAsSent?: (() => void) | undefined;
}

export interface SendOptions {
  readonly clientId: string;
  readonly correlationId: number;
  /** How long the client waits for the answer, ms. */
  readonly timeoutMs: number;
  /** See `RequestHeader`. */
  readonly createdMs?: number | undefined;
}

/** A client's connection to one listener of one node. */
export interface NodeConnection {
  /**
   * Sends a request. `extract` copies the needed parts of the response while the database transaction is still open.
   * Some lists of a response are read from the database during the iteration, so they cannot be read later.
   */
  send<A extends ApiName, T>(
    apiKey: A,
    request: Request<A>,
    options: SendOptions,
    extract: (response: Response<A>) => T,
  ): Waiting<InFlight<T>>;
}

/** Connects clients to nodes. broker/commandNetwork implements it for the simulation. */
export interface Network {
  /**
   * Opens a connection, or returns undefined if no process listens. A frozen process accepts connections but does not
   * answer.
   */
  connect(address: Address): NodeConnection | undefined;
  /** Resolves an address as the client's computer does. */
  lookUp(address: Address): LookupResult;
  /** Waits until one of the requests is no longer waiting, for at most `limitMs`. */
  poll(requests: readonly InFlight<unknown>[], limitMs: number): Waiting<void>;
  /** Moves the clock to a timer of the consumer's group, if the consumer waits for it. Returns whether it did. */
  skipToGroupTimer(): Waiting<boolean>;
  /** Until the returned function is called, this producer's transactions do not time out. */
  keepTransactionsAlive(transactionalId: string): () => void;
  /** Until the returned function is called, this client writes so often that followers are always a little behind. */
  beginFastLoad(): () => void;
  /** Runs requests that a client repeats by itself, such as heartbeats. `kafka-lab undo` does not count them. */
  asRoutine<T>(sendRequests: () => Waiting<T>): Waiting<T>;
}

/** The clock of a simulated client. When the client sleeps, the cluster's clock moves forward. */
export interface ClientClock {
  /** The cluster time, ms since the Unix epoch. */
  readonly nowMs: number;
  /**
   * The time for a client's rates and timeouts, ms. If the client has begun with a live clock, this time leaves out the
   * jumps that other commands cause, because the client could not work in them.
   */
  readonly ownMs: number;
  sleep(ms: number): Waiting<void>;
  /** Waits until the cluster changes, for at most `limitMs`. Afterwards a retry may succeed. */
  sleepUntilChange(limitMs: number): Waiting<void>;
}
