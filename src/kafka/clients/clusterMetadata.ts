import type { JavaException } from '../../base/jvm/exception';
import type { ApiName, Request, Response } from '../../base/protocol/messages';
import type { MetadataResponseBroker, MetadataResponseTopic } from '../../base/protocol/messages/metadata';
import type { InFlight, NodeConnection } from '../../base/protocol/network';
import type { Waiting } from '../../base/waiting';
import {
  awaitAnswer,
  type ClientContext,
  connectToAny,
  isAnswering,
  logWithPrefix,
  networkClientLogger,
  reconnectPauseMs,
  warnUnreachable,
} from './bootstrap';
import { unsupportedApiError } from './callNames';
import { clientVersions } from './versions';

/** After the clock jumps forward, the client logs only the failed connection attempts of the last 5 minutes. */
const warningWindowMs = 300_000;

export interface ConnectedNode {
  readonly nodeId: number;
  readonly connection: NodeConnection;
}

/**
 * What a producer or consumer knows of the cluster (org.apache.kafka.clients.Metadata and NetworkClient): the nodes
 * in the last metadata, connections and correlation ids.
 */
export class ClusterMetadata {
  private nodes: readonly MetadataResponseBroker[] = [];
  private readonly connections = new Map<number, NodeConnection>();
  /** The number of failed connections to each node, and the time of the next attempt (cluster time, ms). */
  private readonly failedConnects = new Map<number, { readonly count: number; readonly nextMs: number }>();
  private passedNodeCount = 0;
  private lastCorrelationId = 1;
  /** How many times the metadata was stale, because a connection closed or a node was no longer the leader. */
  invalidationCount = 0;
  /** Set when the connected node is a controller, which does not serve metadata to clients. */
  fatalError: JavaException | undefined;

  /** @param clientContext the client's id, bootstrap list and environment */
  constructor(readonly clientContext: ClientContext) {}

  /** Ids of connected nodes, in the order in which their connections were opened. */
  get nodeIds(): readonly number[] {
    return [...this.connections.keys()];
  }

  /** The correlation id of the last request. It is 1 before this object has sent a request. */
  get correlationId(): number {
    return this.lastCorrelationId;
  }

  /**
   * A connection to any known node or one of the bootstrap list. If no node answers immediately, the client logs its
   * warnings and tries until the timeout (ms). Then the result is undefined.
   */
  *bootstrap(timeoutMs: number): Waiting<NodeConnection | undefined> {
    return (
      (this.nodes.length > 0 ? yield* this.connectToAnyNode() : undefined) ??
      (yield* connectToAny(this.clientContext, timeoutMs))
    );
  }

  /** A connection to any node that answers now, known nodes first; undefined if there is none. Logs nothing. */
  *connectToAnyNode(): Waiting<NodeConnection | undefined> {
    const { network } = this.clientContext.environment;
    const start = this.passedNodeCount % (this.nodes.length || 1);
    for (const address of [
      ...this.nodes.slice(start),
      ...this.nodes.slice(0, start),
      ...this.clientContext.addresses,
    ]) {
      const connection = network.connect(address);
      if (connection && (yield* isAnswering(this.clientContext, connection))) return connection;
    }
    return undefined;
  }

  /** Lets `connectToAnyNode` begin with the next node. */
  askAnotherNode(): void {
    this.passedNodeCount++;
  }

  /** Sends a request and waits at most `timeoutMs`. `extract` converts the response to the result's `value`. */
  *sendAndWait<A extends ApiName, T = Response<A>>(
    connection: NodeConnection,
    apiKey: A,
    request: Request<A>,
    timeoutMs: number,
    extract: (response: Response<A>) => T = (response) => response as unknown as T,
  ): Waiting<InFlight<T>> {
    const inFlight = yield* awaitAnswer(
      this.clientContext,
      yield* this.send(connection, apiKey, request, timeoutMs, extract),
      timeoutMs,
    );
    if (inFlight.state === 'unsupported' && apiKey === 'Metadata') this.fatalError = unsupportedApiError(apiKey);
    return inFlight;
  }

  /** Sends a request without waiting. If the answer is not ready at once, `Network.poll` delivers it. */
  *send<A extends ApiName, T>(
    connection: NodeConnection,
    apiKey: A,
    request: Request<A>,
    timeoutMs: number,
    extract: (response: Response<A>) => T,
    createdMs?: number,
  ): Waiting<InFlight<T>> {
    const { clientId } = this.clientContext;
    const options = { clientId, correlationId: ++this.lastCorrelationId, timeoutMs, createdMs };
    return yield* connection.send(apiKey, request, options, extract);
  }

  /**
   * Requests the metadata of these topics, and updates the addresses of the nodes. The request creates missing topics
   * if the client and the brokers allow that.
   */
  *fetchTopics(
    connection: NodeConnection,
    names: readonly string[],
    { allowAutoTopicCreation, timeoutMs }: { readonly allowAutoTopicCreation: boolean; readonly timeoutMs: number },
  ): Waiting<readonly MetadataResponseTopic[]> {
    const request = { topics: names.map((name) => ({ name })), allowAutoTopicCreation };
    const inFlight = yield* this.sendAndWait(connection, 'Metadata', request, timeoutMs, ({ brokers, topics }) => {
      this.nodes = brokers;
      // `topics` and the getter `partitions` read the database lazily, so copy them while the transaction is open.
      return Array.from(topics, (topic) => ({ ...topic, partitions: topic.partitions }));
    });
    return inFlight.value ?? [];
  }

  /** Logs the errors of a Metadata response, such as "orders=UNKNOWN_TOPIC_OR_PARTITION". */
  warnOfTopicErrors(correlationId: number, errors: string): void {
    const { metadataErrorPrefix } = clientVersions[this.clientContext.environment.profile.toolVersion];
    const message = `${metadataErrorPrefix} with correlation id ${correlationId} : {${errors}}`;
    logWithPrefix(this.clientContext, 'WARN', message, networkClientLogger);
  }

  /** Logs that a broker refused these topic names, and returns the client's exception. */
  reportInvalidTopics(names: string): JavaException {
    const message = `Metadata response reported invalid topics [${names}]`;
    logWithPrefix(this.clientContext, 'ERROR', message, 'org.apache.kafka.clients.Metadata');
    return { exception: 'org.apache.kafka.common.errors.InvalidTopicException', message: `Invalid topics: [${names}]` };
  }

  findNode(nodeId: number): MetadataResponseBroker | undefined {
    return this.nodes.find((each) => each.nodeId === nodeId);
  }

  /** Returns the open connection to a node. Without one, it connects if the metadata has the node and it answers. */
  *connectTo(nodeId: number): Waiting<ConnectedNode | undefined> {
    const openConnection = this.connections.get(nodeId);
    if (openConnection) return { nodeId, connection: openConnection };
    const address = this.findNode(nodeId);
    const connection = address && this.clientContext.environment.network.connect(address);
    if (address && !connection) this.warnOfAttempts(address);
    if (!connection || !(yield* isAnswering(this.clientContext, connection))) {
      this.clientContext.environment.noteSetback?.({ kind: 'broker', id: nodeId });
      return undefined;
    }
    this.failedConnects.delete(nodeId);
    this.connections.set(nodeId, connection);
    return { nodeId, connection };
  }

  /**
   * A new connection to a coordinator. The client logs a failure if it is a group's member already, or if the
   * address belongs to no node, neither running nor stopped.
   */
  connectToCoordinator(node: MetadataResponseBroker, { isMember = false } = {}): NodeConnection | undefined {
    const { network } = this.clientContext.environment;
    const connection = network.connect(node);
    if (!connection && (isMember || network.lookUp(node).hasNoNode)) this.warnOfAttempts(node);
    return connection;
  }

  /**
   * Logs one warning for each connection attempt that a real client would have made. If the node advertises a wrong
   * address, this includes the attempts in the time that the simulated clock has skipped since the last warning.
   */
  private warnOfAttempts(node: MetadataResponseBroker): void {
    const { clock, network } = this.clientContext.environment;
    const { nowMs } = clock;
    const hasWrongAddress = (each: MetadataResponseBroker) => network.lookUp(each).hasNoNode;
    const fromMs = hasWrongAddress(node) ? nowMs - warningWindowMs : nowMs;
    // A failure makes the client ask any node for new metadata. If all addresses are wrong, that fails too.
    const triedNodes = [node, ...(this.nodes.every(hasWrongAddress) ? this.nodes : [])];
    const attempts: (readonly [atMs: number, node: MetadataResponseBroker])[] = [];
    for (const each of triedNodes) {
      let { count = 0, nextMs = nowMs } = this.failedConnects.get(each.nodeId) ?? {};
      for (nextMs = Math.max(nextMs, fromMs); nextMs <= nowMs; nextMs += reconnectPauseMs(count++))
        attempts.push([nextMs, each]);
      this.failedConnects.set(each.nodeId, { count, nextMs });
    }
    for (const [atMs, each] of attempts.sort(([a], [b]) => a - b))
      warnUnreachable(this.clientContext, each.nodeId, each, atMs);
  }

  /** Drops the connection and marks the metadata as stale, after the connection closed or the node's role changed. */
  disconnect(nodeId: number): void {
    this.invalidationCount++;
    this.connections.delete(nodeId);
  }
}
