import type { ConsumerState, Setback } from '../../../../base/protocol/clientNeeds';
import type { Exchange } from '../../../../sim/broker/commandNetwork';

/** What the clients of a tool have asked, and what they have not got. A hint takes its reason from here. */
export class RequestTrace {
  /** Only the latest entry of each kind stays, so that a long load needs no more memory. */
  private readonly entries = new Map<string, Exchange | Setback>();
  /** Set if the tool has a consumer. */
  consumer: (() => ConsumerState) | undefined;

  constructor(private readonly beforeRequest?: (exchange: Exchange) => void) {}

  readonly noteExchange = (exchange: Exchange): void => {
    this.beforeRequest?.(exchange);
    // A client sends this only to find a node that answers.
    if (exchange.apiKey === 'ApiVersions') return;
    const key = `${exchange.apiKey} ${exchange.nodeId}`;
    // A later write may succeed, but the producer has already printed its warning.
    const earlier = exchange.apiKey === 'Produce' && (this.entries.get(key) as Exchange | undefined);
    if (earlier && hasFailed(earlier)) this.add(`${earlier.response ? 'refused' : 'unanswered'} ${key}`, earlier);
    this.add(key, exchange);
  };

  readonly noteSetback = (setback: Setback): void => this.add(JSON.stringify(setback), setback);

  readonly noteConsumer = (readState: () => ConsumerState): void => {
    this.consumer = readState;
  };

  /** The latest comes first. */
  get all(): readonly (Exchange | Setback)[] {
    return [...this.entries.values()].reverse();
  }

  /** Some tools exit with 0 after such a failure. */
  get lacksAnswer(): boolean {
    return this.all.some((entry) => entry.kind !== 'exchange' || hasFailed(entry));
  }

  /** A client has looked for a node, and has reached none. */
  get isUnconnected(): boolean {
    return this.entries.size > 0 && this.all.every(({ kind }) => kind !== 'exchange');
  }

  private add(key: string, entry: Exchange | Setback): void {
    this.entries.delete(key);
    this.entries.set(key, entry);
  }
}

function hasFailed({ apiKey, response }: Exchange): boolean {
  if (!response) return true;
  if (apiKey === 'Produce')
    return response.responses.some(({ partitionResponses }) => partitionResponses.some(isError));
  return apiKey === 'FindCoordinator' && response.coordinators.some(isError);
}

const isError = ({ errorCode }: { readonly errorCode: string }): boolean => errorCode !== 'NONE';
