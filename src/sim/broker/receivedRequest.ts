import type { ApiName, Request, Response } from '../../base/protocol/messages';
import type { RequestHeader } from '../../base/protocol/network';
import type { CommandCause } from '../model/causes';
import type { Answer, BrokerConnection } from './handler';
import type { ClusterHost } from './host';

/** A request with all that a node needs to answer it after a wait. */
export interface ReceivedRequest<A extends ApiName, T> {
  readonly host: ClusterHost;
  readonly cause: CommandCause;
  readonly connection: BrokerConnection;
  readonly header: RequestHeader<A>;
  readonly request: Request<A>;
  readonly extract: (response: Response<A>) => T;
  readonly retry: () => Answer<T>;
}
