import type { ClusterView, Turn } from '../model/turn';
import type { Failure } from '../protocol/errors';
import type { ApiName, Request, Response } from '../protocol/messages';
import type { RequestHeader } from '../protocol/network';

/** A client's connection to one listener of one node. */
export interface BrokerConnection {
  readonly nodeId: number;
  readonly listener: 'broker' | 'controller';
  /** The name of the broker's listener, which selects the addresses in answers. Default: each broker's first one. */
  readonly listenerName?: string | undefined;
  /** The client's address as brokers print it, "/127.0.0.1". */
  readonly clientHost: string;
}

/** The connection and header of a request. */
export interface Call<A extends ApiName = ApiName> {
  readonly connection: BrokerConnection;
  readonly header: RequestHeader<A>;
}

/**
 * An answer that has to wait (a DelayedOperation in a purgatory). A later turn completes it, as soon as it is ready or
 * its time is over.
 */
export class Held<A extends ApiName> {
  constructor(
    /** Whether the request can continue before its time is over. */
    readonly isReady: (view: ClusterView) => boolean,
    /** Cluster time, ms. */
    readonly untilMs: number,
    readonly finish: (turn: Turn) => Outcome<A>,
    /** Whether the request waits for the cluster or for an action of other clients. */
    readonly waitsFor: 'cluster' | 'clients' = 'cluster',
  ) {}
}

/** The result of a handler: a response, one that has to wait, or a connection that closes without a response. */
export type Outcome<A extends ApiName> = Response<A> | Held<A> | 'disconnect';

/**
 * Which node answers a request. `broker`: the asked node, from what it knows, without changes. `leader`: the asked
 * node, which also writes. `controller`: the active controller, whichever node was asked. Without one the request
 * waits. `last-controller`: like `controller`, for a read that the last leader answers even without a majority.
 */
export type Handler<A extends ApiName> =
  | {
      readonly by: 'broker';
      readonly answer: (view: ClusterView, request: Request<A>, call: Call<A>) => Outcome<A>;
    }
  | {
      readonly by: 'leader';
      readonly answer: (turn: Turn, request: Request<A>, call: Call<A>) => Outcome<A>;
      /** Called if a frozen process does not read the request. */
      readonly unread?: (turn: Turn, request: Request<A>) => void;
    }
  | (ByController<A> & {
      readonly by: 'controller';
      readonly answer: (turn: Turn, request: Request<A>, call: Call<A>) => Outcome<A>;
    })
  | (ByController<A> & {
      readonly by: 'last-controller';
      readonly answer: (view: ClusterView, request: Request<A>, call: Call<A>) => Outcome<A>;
    });

interface ByController<A extends ApiName> {
  /**
   * The response in which everything failed (AbstractRequest.getErrorResponse). Undefined if brokers keep the request
   * for longer than clients wait, so that no client ever gets this response (as recorded, in KRaft).
   */
  readonly fail: (view: ClusterView, request: Request<A>, failure: Failure) => Response<A> | undefined;
  /**
   * A leader without a majority refuses changes. The broker that forwarded the request then looks for another leader.
   */
  readonly changesMetadata: boolean;
}
