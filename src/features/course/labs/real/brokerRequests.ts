import { apiKeys } from '../../../../base/protocol/apiKeys';
import type { Request, Response } from '../../../../base/protocol/messages';
import type { Address } from '../../../../base/protocol/network';
import { ValueUnavailable } from '../../../common/checks/realView';
import { BrokerConnection, ConnectionError, type SentApi } from '../../../common/wire/brokerConnection';
import { RealClusterError } from './realClusterError';

/** Labs stop and start brokers. So the timeouts (ms) are short, and each request has its own connection. */
const options = { connectTimeout: 2000, requestTimeout: 5000, retries: 0 } as const;

/** Chooses the broker of a real cluster that gets a request. */
export class BrokerRequests {
  /** The brokers' addresses by id, as the cluster reported them at the first connection. */
  readonly addresses = new Map<number, Address>();
  /** The API keys that the cluster offers. */
  private offeredKeys: readonly number[] = [];
  private lastGoodAddress: Address | undefined;

  private constructor(private readonly bootstrap: readonly Address[]) {}

  /**
   * @param bootstrap such as "localhost:9092,localhost:9093"
   * @throws RealClusterError if no broker answers
   */
  static async connect(bootstrap: string): Promise<BrokerRequests> {
    const requests = new BrokerRequests(bootstrap.split(',').map(addressOf));
    const { brokers } = await requests.metadata([]).catch((error: Error) => {
      throw new RealClusterError(['No broker of a real cluster answers at {0}: {1}', bootstrap, error.message]);
    });
    for (const { nodeId, host, port } of brokers) requests.addresses.set(nodeId, { host, port });
    return requests;
  }

  offers(name: SentApi): boolean {
    return this.offeredKeys.includes(apiKeys[name]);
  }

  /** Asks any broker for the live brokers and for these topics (null for all). Creates no topic. */
  metadata(names: readonly string[] | null): Promise<Response<'Metadata'>> {
    const topics = names?.map((name) => ({ name })) ?? null;
    return this.sendToAny('Metadata', { topics, allowAutoTopicCreation: false });
  }

  /** Asks one broker. @throws ValueUnavailable if it does not answer */
  async sendTo<A extends SentApi>(id: number, name: A, request: Request<A>): Promise<Response<A>> {
    const address = this.addresses.get(id);
    if (!address) throw new ValueUnavailable(['there is no broker {0}', id]);
    try {
      return await this.send(address, name, request);
    } catch (error) {
      if (!(error instanceof ConnectionError)) throw error;
      throw new ValueUnavailable(['broker {0} does not answer, and no other broker has the value', id]);
    }
  }

  /** Asks the first broker that answers. @throws the error of the last broker if none answers */
  async sendToAny<A extends SentApi>(name: A, request: Request<A>): Promise<Response<A>> {
    const others = this.addresses.size > 0 ? [...this.addresses.values()] : this.bootstrap;
    let failure: unknown;
    for (const address of new Set([...(this.lastGoodAddress ? [this.lastGoodAddress] : []), ...others])) {
      try {
        const answer = await this.send(address, name, request);
        this.lastGoodAddress = address;
        return answer;
      } catch (error) {
        if (!(error instanceof ConnectionError)) throw error;
        failure = error;
      }
    }
    throw failure;
  }

  isListening(address: Address): Promise<boolean> {
    return new BrokerConnection(address, options).isListening();
  }

  private send<A extends SentApi>(address: Address, name: A, request: Request<A>): Promise<Response<A>> {
    return new BrokerConnection(address, options).whileConnected((connection) => {
      this.offeredKeys = connection.versions.apiKeys.map(({ apiKey }) => apiKey);
      if (connection.maxVersionOf(name) === undefined)
        throw new ValueUnavailable(['the client and the cluster support no common version of the request']);
      return connection.sendRequest(name, request);
    });
  }
}

function addressOf(text: string): Address {
  const match = /^(?:\[([^\]]+)\]|([^:]+)):(\d{1,5})$/.exec(text.trim());
  if (!match) throw new RealClusterError(['--real takes brokers such as localhost:9092, not {0}', text]);
  return { host: match[1] ?? match[2]!, port: Number(match[3]) };
}
