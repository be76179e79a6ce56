import type { ApiName, Request, Response } from './messages';

/** The address that a client connects to. */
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
  readonly isSilent: boolean;
  /** No node has this address, so connections fail even while all nodes run. */
  readonly isWrong: boolean;
}

/** The header of a request (RequestHeader), with the client's deadline. */
export interface RequestHeader<A extends ApiName = ApiName> {
  readonly apiKey: A;
  readonly apiVersion: number;
  readonly clientId: string;
  readonly correlationId: number;
  /** Cluster time (ms) at which the client stops waiting for the answer. */
  readonly deadlineMs: number;
}

/**
 * A request that was sent.
 *
 * - unsupported: the listener does not support this request (ApiVersions).
 * - disconnected: the node stopped or closed the connection before it answered.
 */
export interface InFlight<T> {
  readonly state: 'waiting' | 'answered' | 'unsupported' | 'disconnected';
  /** The part of the response that `take` copied. Defined once the request is answered. */
  readonly value: T | undefined;
}

/** The client's settings for a request. */
export interface SendOptions {
  readonly clientId: string;
  readonly correlationId: number;
  /** How long the client waits for the answer, ms. */
  readonly timeoutMs: number;
}

/** A client's connection to one listener of one node. */
export interface NodeConnection {
  /**
   * Sends a request. `take` copies the needed parts of the response inside the transaction of the answer. Lazy parts of
   * a response can be read only there.
   */
  send<A extends ApiName, T>(
    apiKey: A,
    request: Request<A>,
    options: SendOptions,
    take: (response: Response<A>) => T,
  ): InFlight<T>;
}

/**
 * Connects clients to nodes. The broker folder implements it for the simulation. An implementation with real sockets
 * would fit too.
 */
export interface Network {
  /**
   * Opens a connection, or returns undefined if no process listens. A frozen process accepts connections but does not
   * answer.
   */
  connect(address: Address): NodeConnection | undefined;
  /** Resolves an address as the client's computer does. */
  lookUp(address: Address): LookupResult;
  /** Waits until one of the requests has an outcome, at most limitMs (ms). */
  poll(requests: readonly InFlight<unknown>[], limitMs: number): void;
}

/** The clock of a client. For a command it moves the cluster's clock, for a client on a socket it is real time. */
export interface ClientClock {
  /** ms since the epoch. */
  readonly nowMs: number;
  /** Waits for this long (ms). */
  sleep(ms: number): void;
  /** Waits until the cluster changes, at most limitMs (ms). Afterwards a retry may succeed. */
  sleepUntilChange(limitMs: number): void;
}
