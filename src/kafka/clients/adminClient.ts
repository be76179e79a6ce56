import { type JavaException, stackTraceText } from '../../base/jvm/exception';
import { apiVersions } from '../../base/profiles/apiVersions';
import type { ProfileId } from '../../base/profiles/profile';
import type { Failure } from '../../base/protocol/errors';
import type { EndpointType } from '../../base/protocol/fields';
import type { ApiName, Request, Response } from '../../base/protocol/messages';
import type { MetadataResponse, MetadataResponseBroker } from '../../base/protocol/messages/metadata';
import type { Address, InFlight, NodeConnection } from '../../base/protocol/network';
import { err, ok, type Result } from '../../base/result';
import type { Waiting } from '../../base/waiting';
import {
  type AdminClientSettings,
  type AdminTimeouts,
  type CallOptions,
  clientIdOf,
  readAdminSettings,
} from './adminSettings';
import { exponentialBackoffMs } from './backoff';
import {
  awaitAnswer,
  type ClientContext,
  connectToAny,
  isAnswering,
  logWithPrefix,
  resolveBootstrap,
  warnUnreachable,
} from './bootstrap';
import { BrokerLeft, CallFailed } from './callFailures';
import { unsupportedApiError } from './callNames';
import { type ClientEnvironment, logNow } from './environment';
import { configException, constructionFailed, exceptionOf, timeoutException } from './exceptions';
import { missingLoginError } from './login';
import { findBroker, findController, type NotSentReason, whyNotSent } from './requiredBroker';
import { RetryDeadline } from './retryDeadline';
import { type ClientVersion, clientVersions, notSentMessages } from './versions';

/** Requests that an admin client sends to the controller (KafkaAdminClient.ControllerNodeProvider). */
const controllerApis: ReadonlySet<ApiName> = new Set([
  'CreateTopics',
  'DeleteTopics',
  'CreatePartitions',
  'ElectLeaders',
  'AlterPartitionReassignments',
  'ListPartitionReassignments',
]);

/** Requests that a client with bootstrap.controllers can send (NodeProvider.supportsUseControllers). */
const apisSupportedByControllers: ReadonlySet<ApiName> = new Set<ApiName>([
  'DescribeCluster',
  'DescribeAcls',
  'CreateAcls',
  'DeleteAcls',
  'DescribeConfigs',
  'AlterConfigs',
  'IncrementalAlterConfigs',
  'AlterPartitionReassignments',
  'ListPartitionReassignments',
  'ApiVersions',
  'UpdateFeatures',
  'DescribeQuorum',
  'AddRaftVoter',
  'RemoveRaftVoter',
  'UnregisterBroker',
]);

/** With bootstrap.controllers, all other calls fail with this error before anything is sent. */
const brokerOnlyError: JavaException = {
  exception: 'org.apache.kafka.common.errors.UnsupportedEndpointTypeException',
  message: 'This Admin API is not yet supported when communicating directly with the controller quorum.',
};

const metadataManagerLogger = 'org.apache.kafka.clients.admin.internals.AdminMetadataManager';

/** How many times Kafka's client asks a node that is not a broker. We ask once, but log the warnings this often. */
const maxBrokerChecks = 4;

/** The time that a client needs for its first connection, ms. A call with a shorter limit fails. */
const firstConnectionMs = 20;

/**
 * The field of `ClientVersion` that builds a timeout's message: no node was found (`noNodeTimeout`), the client could
 * not connect to the node (`noSendTimeout`), or the node did not answer (`unansweredTimeout`).
 */
type TimeoutKind = NotSentReason | 'unansweredTimeout';

/**
 * org.apache.kafka.clients.admin.KafkaAdminClient: finds the node for a request, sends it and retries. The methods of
 * Kafka's Admin interface are functions in admin/.
 */
export class AdminClient {
  private correlationId = 0;
  private isConnected = false;
  private firstMetadata: Response<'Metadata'> | undefined;
  /** Default time limit of a call, ms. */
  timeoutMs: number;

  private constructor(
    readonly environment: ClientEnvironment,
    /** The client's id, its bootstrap list and the prefix of its log lines. */
    readonly identity: ClientContext,
    private readonly endpointType: EndpointType,
    apiTimeoutMs: number,
    readonly settings: Pick<AdminTimeouts, 'requestTimeoutMs' | 'backoffMs'>,
  ) {
    this.timeoutMs = apiTimeoutMs;
  }

  /** Creates a client. Returns its construction error for invalid settings or a list without a usable address. */
  static create(
    environment: ClientEnvironment,
    { bootstrapServers, endpointType = 'broker', properties, clientId }: AdminClientSettings,
  ): Result<AdminClient, JavaException> {
    const read = readAdminSettings(properties, clientVersions[environment.profile.toolVersion].adminClient);
    if (!read.ok) return read;
    const settings = read.value;
    if (
      bootstrapServers.trim() === '' &&
      clientVersions[environment.profile.toolVersion].adminClient.hasBootstrapControllers
    )
      return err(
        constructionFailed('admin', configException('You must set either bootstrap.servers or bootstrap.controllers')),
      );
    const setting = endpointType === 'broker' ? 'bootstrap.servers' : 'bootstrap.controllers';
    const addresses = resolveBootstrap(environment, bootstrapServers, 'Failed to create new KafkaAdminClient', setting);
    if (!addresses.ok) return addresses;
    const loginError = missingLoginError(environment, properties, addresses.value, 'admin');
    if (loginError) return err(loginError);
    for (const { message, logger } of settings.warnings) logNow(environment, 'WARN', message, logger);
    const id = clientIdOf(properties, clientId);
    const identity: ClientContext = {
      environment,
      addresses: addresses.value,
      clientId: id,
      logPrefix: `[AdminClient clientId=${id}] `,
    };
    return ok(new AdminClient(environment, identity, endpointType, settings.apiTimeoutMs, settings));
  }

  private get versions(): ClientVersion {
    return clientVersions[this.environment.profile.toolVersion];
  }

  /** Whether the client talks to controllers instead of brokers (KIP-919). */
  get usesControllers(): boolean {
    return this.endpointType === 'controller';
  }

  /**
   * Sends a request and waits for the response. Retries if the node closes the connection.
   * @param method the method of Kafka's Admin, for timeout messages
   * @param extract copies the needed parts of the response. Lazy fields must be read here: they need the open database
   * transaction of the simulated cluster
   * @throws CallFailed
   */
  *call<A extends ApiName, T = Response<A>>(
    method: string,
    apiKey: A,
    request: Request<A>,
    options: CallOptions = {},
    extract: (response: Response<A>) => T = (response) => response as unknown as T,
  ): Waiting<T> {
    if (this.usesControllers && !apisSupportedByControllers.has(apiKey)) throw new CallFailed(brokerOnlyError);
    const callTimeoutMs = options.timeoutMs ?? this.timeoutMs;
    // If the tool's limit for Future.get expires first, Java's own TimeoutException is thrown.
    const limitMs = Math.min(callTimeoutMs, options.futureTimeoutMs ?? callTimeoutMs);
    const timeoutError = (messageKey: TimeoutKind): CallFailed =>
      new CallFailed(
        limitMs < callTimeoutMs
          ? { exception: 'java.util.concurrent.TimeoutException', message: null }
          : this.timedOut(this.versions.callName(method, apiKey, options.nodeId), messageKey, options.nodeId),
      );
    const deadline = new RetryDeadline(this.environment.clock, limitMs);
    if (!this.isConnected && limitMs < firstConnectionMs) throw timeoutError('noNodeTimeout');
    for (let retries = 0; ; retries++) {
      const leftMs = deadline.leftMs;
      const bootstrapNode = (yield* this.openConnection()) ?? (yield* connectToAny(this.identity, leftMs));
      if (!bootstrapNode) throw timeoutError('noNodeTimeout');
      this.isConnected = true;
      if (!this.firstMetadata && !this.usesControllers) yield* this.checkBroker(bootstrapNode, leftMs);
      // `candidates` are the brokers that may get the request. If it is false or undefined, the bootstrap node is used.
      const candidates = options.nodeId === undefined && candidateBrokers(this.identity, this.firstMetadata, apiKey);
      const chosenNode = candidates ? yield* connectToAny(this.identity, deadline.leftMs, candidates) : bootstrapNode;
      if (!chosenNode) throw timeoutError(whyNotSent(this.identity, candidates || []));
      const found =
        controllerApis.has(apiKey) && this.talksToController
          ? yield* this.connectToControllerBroker(chosenNode, deadline)
          : yield* this.connectForCall(chosenNode, options, deadline);
      if (found && !found.ok) throw timeoutError(found.error);
      const sent = found && (yield* this.send(found.value, apiKey, request, deadline.leftMs, extract));
      if (sent?.state === 'answered') return sent.value as T;
      if (sent?.state === 'unsupported') throw new CallFailed(unsupportedApiError(apiKey));
      // 'waiting' means that the time limit passed without an answer.
      if (sent?.state === 'waiting' || !(yield* deadline.waitForNextAttempt(this.backoffMs(retries))))
        throw timeoutError('unansweredTimeout');
    }
  }

  /** Kafka's client keeps its connection from call to call, so it warns only once of a server that is down. */
  private *openConnection(): Waiting<NodeConnection | undefined> {
    for (const address of this.isConnected ? this.identity.addresses : []) {
      const connection = yield* this.connectSilently(address);
      if (connection) return connection;
    }
    return undefined;
  }

  private *connectSilently(address: Address): Waiting<NodeConnection | undefined> {
    const connection = this.environment.network.connect(address);
    return connection && (yield* isAnswering(this.identity, connection)) ? connection : undefined;
  }

  /** The pause before the next attempt of a call, ms. `settings.backoffMs` has the first and the longest pause. */
  backoffMs(retries: number): number {
    return exponentialBackoffMs(...this.settings.backoffMs, retries);
  }

  /** Whether a broker is in the metadata and answers now. Logs nothing if it does not. @throws CallFailed */
  *isBrokerReachable(nodeId: number): Waiting<boolean> {
    const { brokers } = yield* this.call('fetchMetadata', 'Metadata', { topics: [] });
    const broker = brokers.find((each) => each.nodeId === nodeId);
    return broker !== undefined && (yield* this.canReach(broker));
  }

  *canReach(address: Address): Waiting<boolean> {
    return (yield* this.connectSilently(address)) !== undefined;
  }

  /** Connects to the active controller or to broker `nodeId`, if the call needs one. Undefined after a disconnect. */
  private *connectForCall(
    connectedNode: NodeConnection,
    { nodeId, failsIfBrokerLeft = false }: CallOptions,
    deadline: RetryDeadline,
  ): Waiting<Result<NodeConnection, NotSentReason> | undefined> {
    if (this.usesControllers) return yield* this.connectToActiveController(connectedNode, deadline.leftMs);
    if (nodeId === undefined) return ok(connectedNode);
    const brokers = () => this.brokersKnownTo(connectedNode, deadline.leftMs);
    // If the broker is not in the metadata, the client normally waits until it returns.
    const waitsForReturn = !(failsIfBrokerLeft && this.versions.retriesIfBrokerLeft);
    const found = yield* findBroker(
      this.identity,
      nodeId,
      brokers,
      deadline,
      this.settings.requestTimeoutMs,
      waitsForReturn,
    );
    if (found === 'left') throw new BrokerLeft();
    if (typeof found === 'string') return err(found);
    return found && ok(found);
  }

  private *brokersKnownTo(node: NodeConnection, limitMs: number) {
    return (yield* this.requestMetadata(node, 'Metadata', { topics: [] }, limitMs))?.brokers;
  }

  /** Whether the client must itself reach the broker that is the controller. */
  private get talksToController(): boolean {
    const { profile, hasOldEffect } = this.environment;
    if (this.usesControllers || brokersForwardToController(profile.id)) return false;
    return !hasOldEffect?.('messagesShareLinks');
  }

  /**
   * With ZooKeeper, the client waits until it reaches the broker that is the controller. Undefined after a disconnect.
   */
  private *connectToControllerBroker(
    connectedNode: NodeConnection,
    deadline: RetryDeadline,
  ): Waiting<Result<NodeConnection, NotSentReason> | undefined> {
    const readMetadata = () => this.requestMetadata(connectedNode, 'Metadata', { topics: [] }, deadline.leftMs);
    return yield* findController(this.identity, connectedNode, this.firstMetadata, readMetadata, deadline);
  }

  /** With bootstrap.controllers, the client sends all requests to the quorum's leader. */
  private *connectToActiveController(
    bootstrapNode: NodeConnection,
    limitMs: number,
  ): Waiting<Result<NodeConnection, 'noNodeTimeout'> | undefined> {
    const request = { endpointType: 'controller', includeFencedBrokers: false } as const;
    const described = yield* this.requestMetadata(bootstrapNode, 'DescribeCluster', request, limitMs);
    if (!described) return undefined;
    if (described.errorCode !== 'NONE') throw this.reportWrongEndpoint(described);
    const leader = described.brokers.find(({ brokerId }) => brokerId === described.controllerId);
    const connection = leader && this.environment.network.connect(leader);
    if (connection) return ok(connection);
    this.environment.noteSetback?.({ kind: 'controller', id: undefined });
    if (leader) warnUnreachable(this.identity, leader.brokerId, leader);
    yield* this.environment.clock.sleep(limitMs);
    return err('noNodeTimeout');
  }

  /** Checks that the node is a broker. Controllers do not support the Metadata request. */
  private *checkBroker(bootstrapNode: NodeConnection, limitMs: number): Waiting<void> {
    const { state, value } = yield* this.send(
      bootstrapNode,
      'Metadata',
      { topics: [] },
      limitMs,
      (response) => response,
    );
    this.firstMetadata = value;
    if (state !== 'unsupported') return;
    const { fatalMetadataMessage } = this.versions;
    const thrown = unsupportedApiError('Metadata');
    for (let attempt = 0; attempt < maxBrokerChecks; attempt++) {
      if (fatalMetadataMessage !== null) this.warn(fatalMetadataMessage, thrown);
      this.warn('The remote node is not a BROKER that supports the METADATA api.', thrown);
    }
    throw new CallFailed(thrown);
  }

  private reportWrongEndpoint(failure: Failure): CallFailed {
    const thrown = exceptionOf(failure);
    this.environment.noteSetback?.({ kind: 'bootstrap' });
    this.warn(this.versions.mismatchedEndpointMessage, thrown);
    return new CallFailed(thrown);
  }

  private warn(message: string, thrown: JavaException): void {
    logWithPrefix(this.identity, 'WARN', message, metadataManagerLogger);
    this.environment.log(stackTraceText(thrown));
  }

  private *send<A extends ApiName, T>(
    connection: NodeConnection,
    apiKey: A,
    request: Request<A>,
    timeoutMs: number,
    extract: (response: Response<A>) => T,
  ): Waiting<InFlight<T>> {
    const { clientId } = this.identity;
    const options = { clientId, correlationId: this.correlationId++, timeoutMs };
    return yield* awaitAnswer(this.identity, yield* connection.send(apiKey, request, options, extract), timeoutMs);
  }

  /** Sends a request for the client's own metadata. Undefined if the connection closed. @throws CallFailed */
  private *requestMetadata<A extends ApiName>(
    connection: NodeConnection,
    apiKey: A,
    request: Request<A>,
    limitMs: number,
  ): Waiting<Response<A> | undefined> {
    const sent = yield* this.send(connection, apiKey, request, limitMs, (response) => response);
    if (sent.state === 'disconnected') return undefined;
    if (sent.value === undefined) throw new CallFailed(this.timedOut('fetchMetadata', 'noNodeTimeout'));
    return sent.value;
  }

  /**
   * A connection answers its calls in order. So this call to the controller times out too, if it waits behind an
   * unanswered describeConfigs. Undefined if that went to another broker.
   */
  timedOutBehindConfigs(callName: string): JavaException | undefined {
    const sharesConnection = this.talksToController && this.versions.asksControllerForConfigs;
    return sharesConnection ? this.timedOut(callName, 'unansweredTimeout') : undefined;
  }

  /** The exception of a call that has reached its time limit (Call.handleTimeoutFailure). */
  timedOut(callName: string, messageKey: TimeoutKind, nodeId?: number): JavaException {
    const message = this.versions[messageKey](callName, this.environment.clock.nowMs);
    const cause =
      messageKey === 'unansweredTimeout'
        ? this.cancelled(callName, nodeId)
        : timeoutException(notSentMessages[messageKey](callName));
    // Later releases throw a cause that is itself a timeout without wrapping it.
    return cause.message === message ? cause : timeoutException(message, cause);
  }

  /** The client closes the connection of a request that gets no answer in time. */
  private cancelled(callName: string, nodeId = this.firstMetadata?.brokers[0]?.nodeId ?? -1): JavaException {
    return {
      exception: 'org.apache.kafka.common.errors.DisconnectException',
      message:
        `Cancelled ${callName} request with correlation id ${this.correlationId - 1} due to node ` +
        `${nodeId} being disconnected`,
    };
  }
}

/**
 * After its first Metadata response, an admin client uses the brokers' advertised addresses. Returns the brokers that
 * it may send this request to. Returns undefined if the client can keep using the bootstrap list. There are two cases:
 *
 * - The client has no metadata yet.
 * - All entries of the list have the same host, and a broker advertises one of these entries.
 */
function candidateBrokers(
  { addresses, environment: { network, profile } }: ClientContext,
  metadata: MetadataResponse | undefined,
  apiKey: ApiName,
): readonly MetadataResponseBroker[] | undefined {
  if (!metadata) return undefined;
  const { brokers, controllerId } = metadata;
  const controller = controllerApis.has(apiKey) && brokers.find(({ nodeId }) => nodeId === controllerId);
  // If no node has the address that the controller advertises, the request must fail at that address.
  if (controller && network.lookUp(controller).hasNoNode && !brokersForwardToController(profile.id))
    return [controller];
  // Brokers on a port of the bootstrap list are tried first.
  const onBootstrapPorts = brokers.filter((broker) => addresses.some(({ port }) => port === broker.port));
  const isBootstrapListAdvertised = onBootstrapPorts.some((broker) =>
    addresses.every(({ host }) => host === broker.host),
  );
  return isBootstrapListAdvertised ? undefined : [...new Set([...onBootstrapPorts, ...brokers])];
}

/** Only KRaft's brokers forward requests to the controller, and only they support DescribeQuorum. */
function brokersForwardToController(profileId: ProfileId): boolean {
  return apiVersions(profileId).some(({ name, range }) => name === 'DescribeQuorum' && range);
}
