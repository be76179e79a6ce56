import type { Request, Response } from '../../../../base/protocol/messages';
import type { Address } from '../../../../base/protocol/network';
import type { BrokerConnection, ConnectionError, SentApi } from '../../../common/wire/brokerConnection';

/** The requests of `init --like`. FindCoordinator is not one of them, because it creates __consumer_offsets. */
type ReadOnlyApi = Exclude<SentApi, 'DeleteTopics'>;

/** Metadata can create the topics that it names, so only a request without names is allowed. */
type ReadOnlyRequest<A extends ReadOnlyApi> = A extends 'Metadata'
  ? { readonly topics: null | readonly []; readonly allowAutoTopicCreation: false }
  : Request<A>;

/** A connection on which a request that changes the cluster does not compile. */
export interface ReadOnlyConnection extends Pick<BrokerConnection, 'address' | 'versions' | 'maxVersionOf'> {
  sendRequest<A extends ReadOnlyApi>(name: A, request: Request<A> & ReadOnlyRequest<A>): Promise<Response<A>>;
}

/** Connects to a broker, and reads from it. A failed connection is a result, and no exception. */
export type ReadFrom = <T>(
  address: Address,
  read: (connection: ReadOnlyConnection) => Promise<T>,
) => Promise<T | ConnectionError>;
