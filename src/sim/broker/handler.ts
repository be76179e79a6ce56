import type { Failure } from '../../base/protocol/errors';
import type { ApiName, Request, Response } from '../../base/protocol/messages';
import type { RequestHeader } from '../../base/protocol/network';
import type { UnreadReason } from '../model/records';
import type { ClusterView, Turn } from '../model/turn';
import type { SentBatches } from './sentBatches';

/** A client's connection to one listener of one node. */
export interface BrokerConnection {
  readonly nodeId: number;
  readonly listener: 'broker' | 'controller';
  /** The name of the broker's listener, which selects the addresses in answers. Default: each broker's first one. */
  readonly listenerName?: string | undefined;
  /** The client's address as brokers print it, "/127.0.0.1". */
  readonly clientHost: string;
  /** Set for a real client of `kafka-lab serve`. Unlike a tool, it can send its next request within milliseconds. */
  readonly isSocket?: true;
}

export interface RequestContext<A extends ApiName = ApiName> {
  readonly connection: BrokerConnection;
  readonly header: RequestHeader<A>;
  readonly sentBatches?: SentBatches;
}

/**
 * An answer that has to wait (a DelayedOperation in a purgatory). When it is ready or times out, `finish` runs in a new
 * write transaction (a turn).
 */
export class DelayedAnswer<A extends ApiName> {
  constructor(
    /** Whether the request can continue before its timeout. */
    readonly isReady: (view: ClusterView) => boolean,
    /** When the wait times out (cluster time, ms). */
    readonly untilMs: number,
    readonly finish: (turn: Turn) => Outcome<A>,
    /** 'clients' if another client must act first, as when a member's SyncGroup waits for the group's leader. */
    readonly waitsFor: 'cluster' | 'clients' = 'cluster',
  ) {}
}

/** The result of a handler: a response, one that has to wait, or a connection that closes without a response. */
export type Outcome<A extends ApiName> = Response<A> | DelayedAnswer<A> | 'disconnect';

/**
 * The code that answers one type of request. `answeredBy` says which node answers:
 *
 * - receiving-node: the broker or controller that receives the request. If the node must be a partition's leader or a
 *   coordinator, the handler checks that itself.
 * - controller: the active controller. The request waits while there is none.
 * - last-controller-read-only: like `controller`, but a quorum leader that lost its majority answers too.
 *
 * A read-only handler gets a view of the cluster. The other handlers get a turn, so they may write.
 */
export type Handler<A extends ApiName> =
  | {
      readonly answeredBy: 'receiving-node-read-only';
      readonly answer: (view: ClusterView, request: Request<A>, call: RequestContext<A>) => Outcome<A>;
    }
  | {
      readonly answeredBy: 'receiving-node';
      readonly answer: (turn: Turn, request: Request<A>, call: RequestContext<A>) => Outcome<A>;
      /** Called if the broker does not read the request now. After `closed`, the client may send it to another one. */
      readonly onUnreadRequest?: (
        turn: Turn,
        request: Request<A>,
        call: RequestContext<A>,
        reason: UnreadReason | 'closed',
      ) => void;
    }
  | (ControllerHandling<A> & {
      readonly answeredBy: 'controller';
      readonly answer: (turn: Turn, request: Request<A>, call: RequestContext<A>) => Outcome<A>;
    })
  | (ControllerHandling<A> & {
      readonly answeredBy: 'last-controller-read-only';
      readonly answer: (view: ClusterView, request: Request<A>, call: RequestContext<A>) => Outcome<A>;
    });

interface ControllerHandling<A extends ApiName> {
  /**
   * The response if no controller answers in time (AbstractRequest.getErrorResponse). Undefined if the client times out
   * before the broker does, as recordings of real KRaft clusters show for some requests.
   */
  readonly errorResponse: (view: ClusterView, request: Request<A>, failure: Failure) => Response<A> | undefined;
  /**
   * Whether a quorum leader without a majority refuses the request as a change of metadata. The broker that forwarded
   * the request then looks for another leader.
   */
  readonly changesMetadata: boolean;
  /** Whether the node that receives this request can answer it alone. It then does not wait for a controller. */
  readonly needsNoController?: (view: ClusterView, request: Request<A>, connection: BrokerConnection) => boolean;
}

/**
 * The result of a request.
 *
 * - waiting: call `resume` when `isReady` is true or the cluster's clock reaches `untilMs`. `waitsFor` is 'clients' if
 *   another client must act first. Call `abandon` instead if the client closes its connection.
 * - closed: the node stopped or closed the connection.
 * - unsupported: this listener does not support the request.
 */
export type Answer<T> =
  | { readonly kind: 'response'; readonly value: T }
  | {
      readonly kind: 'waiting';
      readonly isReady: (view: ClusterView) => boolean;
      readonly untilMs: number;
      readonly waitsFor: 'cluster' | 'clients';
      readonly resume: () => Answer<T>;
      readonly abandon?: () => void;
    }
  | { readonly kind: 'closed' }
  | { readonly kind: 'unsupported' };

/** An answer that never arrives. It is used where a real client times out before real Kafka answers. */
export const neverAnswered: Answer<never> = {
  kind: 'waiting',
  isReady: () => false,
  untilMs: Number.POSITIVE_INFINITY,
  waitsFor: 'cluster',
  resume: () => neverAnswered,
};
