import { apiVersions } from '../../../base/profiles/apiVersions';
import { apiKeys } from '../../../base/protocol/apiKeys';
import { codecOf } from '../../../base/protocol/codec';
import type { ErrorCode } from '../../../base/protocol/errors';
import { MalformedMessage, MessageReader, MessageWriter } from '../../../base/protocol/messageBytes';
import type { ApiName, Request } from '../../../base/protocol/messages';
import type { Codec } from '../../../base/protocol/scalarCodecs';
import type { Brokers } from '../../../sim/broker/brokers';
import type { Answer, BrokerConnection } from '../../../sim/broker/handler';
import { handlerOf } from '../../../sim/broker/handlers';
import type { ClusterHost } from '../../../sim/broker/host';
import { brokerSetting } from '../../../sim/model/effectiveConfig';
import { withAuthorizedOperations } from './authorizedOperations';
import { checkRequest, hasChecks } from './checkRequest';
import { type Documentation, withConfigDetails } from './configDetails';
import type { ConnectedMembers } from './connectedMembers';
import { type AdvertiseOptions, withAdvertisedAddresses, withBrokerAsController } from './endpoints';
import { FetchSessions } from './fetchSessions';
import { withLeaderHints } from './leaderHints';
import { type Message, messages } from './messages';
import { readOnlyRefusal, refusalOf } from './refusals';
import { type ReceivedHeader, skipTags } from './requestHeader';
import { usesTopicIds, withIds, withNames } from './topicIds';
import { downgradeResponse, type MessageData, upgradeRequest } from './versionConversion';

/** The header of a received request, and the answer to that request. */
export interface Exchange {
  readonly header: ReceivedHeader;
  readonly answer: Answer<EncodedResponse>;
}

export interface EncodedResponse {
  /** The bytes with their length before them. Undefined if no response is sent. */
  readonly bytes: Uint8Array | undefined;
  readonly errorCode: ErrorCode;
}

const apiNames = new Map<number, ApiName>(Object.entries(apiKeys).map(([name, key]) => [key, name as ApiName]));
/**
 * A client sends ApiVersions before it knows the broker's versions, so the response always has the oldest header
 * (KIP-511).
 */
const apiVersionsKey = apiKeys.ApiVersions;
/** Since this version, fetches have sessions (KIP-227). */
const firstVersionWithSessions = 7;
/** How long to wait for a controller if the request has no timeout, ms (default.api.timeout.ms). */
const defaultWaitMs = 60_000;

export interface RequestOptions extends AdvertiseOptions {
  /** Clients may not change anything. */
  readonly isReadOnly: boolean;
  /** Wall time, ms. */
  readonly now: () => number;
  /** Returns the documentation that DescribeConfigs shows for a configuration. */
  readonly documentation?: Documentation;
}

/** Decodes the requests of all connections, lets the simulated nodes answer them, and encodes the responses. */
export class Requests {
  private readonly sessionsByNode = new Map<number, FetchSessions>();
  /** The supported versions, by listener and API key. */
  private readonly ranges = new Map<string, ReadonlyMap<number, { readonly min: number; readonly max: number }>>();
  private readonly codecs = new Map<string, { readonly request: Codec; readonly response: Codec }>();

  constructor(
    private readonly host: ClusterHost,
    private readonly brokers: Brokers,
    private readonly options: RequestOptions,
    private readonly members: ConnectedMembers,
  ) {}

  /**
   * Answers one request.
   * @param frame the request without its length
   * @param hasWaited the request arrived while an earlier one of its connection waited
   * @throws MalformedMessage if the request or its version is not supported. The connection must then be closed. An
   * unsupported version of ApiVersions gets an error response instead
   */
  answer(connection: BrokerConnection, frame: Buffer, hasWaited = false): Exchange {
    const reader = new MessageReader(frame);
    const key = reader.int16();
    const version = reader.int16();
    const correlationId = reader.int32();
    const message = messages.get(key)?.();
    const range = this.rangeOf(connection, key);
    if (!message || !range) throw new MalformedMessage(`unsupported API key ${key}`);
    // The client id has an int16 length even in flexible versions.
    const clientId = reader.text() ?? '';
    const header: ReceivedHeader = { name: message.name, version, clientId, correlationId };
    if (version < range.min || version > range.max) {
      if (key !== apiVersionsKey) throw new MalformedMessage(`unsupported version ${version} of ${message.name}`);
      return { header: { ...header, version: 0 }, answer: this.refuseVersion(connection, message, header) };
    }
    if (version >= message.flexibleFrom) skipTags(reader);
    const codec = this.codecOf(message, version);
    const request = codec.request.read(reader) as MessageData;
    const name = apiNames.get(key);
    const respond = (response: MessageData) => this.encode(message, version, correlationId, response);
    // `apiNames` has only the requests that are simulated.
    if (name === undefined)
      return { header, answer: { kind: 'response', value: respond(refusalOf(message, version, request)) } };
    if (this.options.isReadOnly && isChange(name, request))
      return { header, answer: { kind: 'response', value: respond(readOnlyRefusal(message, version, request)) } };
    return { header, answer: this.dispatch(connection, name, message, header, request, respond, hasWaited) };
  }

  /** Converts and checks a request, passes it to its handler, and completes the response for this version. */
  private dispatch(
    connection: BrokerConnection,
    name: ApiName,
    message: Message,
    { version, clientId, correlationId }: ReceivedHeader,
    received: MessageData,
    respond: (response: MessageData) => EncodedResponse,
    hasWaited = false,
  ): Answer<EncodedResponse> {
    const { nowMs } = this.host.view;
    const { timeoutMs = defaultWaitMs } = received as { readonly timeoutMs?: number };
    // A real client does not say how old a batch is. A live clock shows a woken leader which ones come too late.
    const mayBeOld = hasWaited || this.host.view.meta('clockMode') === 'live';
    const times = { deadlineMs: nowMs + timeoutMs, wallMs: this.options.now(), createdMs: mayBeOld ? 0 : nowMs };
    const apiHeader = { apiKey: name, apiVersion: version, clientId, correlationId, ...times };
    const hasSession = name === 'Fetch' && version >= firstVersionWithSessions;
    const session = hasSession ? this.sessionsOf(connection.nodeId).applyRequest(version, received, nowMs) : undefined;
    if (session?.kind === 'refused') return { kind: 'response', value: respond(session.response) };
    // A fetch in a session lists only its changes. `session.request` has all partitions.
    const complete = session?.request ?? received;
    const allowed = this.options.isReadOnly ? { ...complete, allowAutoTopicCreation: false } : complete;
    const upgraded = upgradeRequest(name, version, allowed);
    const withTopics = usesTopicIds(name, upgraded)
      ? this.host.read((view) => withNames(name, upgraded, (id) => view.partitionById(id, 0)?.topic))
      : upgraded;
    const { nodeId, listener } = connection;
    const toCheck = { nodeId, listener, version };
    // `checked` is undefined if nothing is refused. `checked.rest` is the accepted part of the request, if any.
    const checked = hasChecks(name)
      ? this.host.read((view) =>
          // Old versions of Metadata refuse a topic without a name, so check it without the added names.
          checkRequest(message, { ...toCheck, view, request: name === 'Metadata' ? upgraded : withTopics }),
        )
      : undefined;
    const hasNoResponse = name === 'Produce' && (received as { readonly acks: number }).acks === 0;
    const finish = (response: MessageData) => {
      this.members.noteAnswer(connection, name, received, response);
      const fullResponse = this.host.read((view) => {
        const withRefusals = checked ? checked.addRefusals(response) : response;
        const hinted = withLeaderHints(name, version, withRefusals, view, connection);
        const detailed =
          name === 'DescribeConfigs' ? withConfigDetails(view, received, hinted, this.options.documentation) : hinted;
        const withOperations = withAuthorizedOperations(view, name, received, detailed);
        const withTopicIds = withIds(name, withOperations, (topic) => view.topic(topic)?.topicId);
        // KRaft's brokers report one of the brokers as the controller, because they forward requests to the real one.
        const isKraft = view.controller.quorum.brokersUseKraft;
        return isKraft ? withBrokerAsController(name, withTopicIds) : withTopicIds;
      });
      const shortened = session ? session.shorten(fullResponse) : fullResponse;
      const withReachableAddresses = withAdvertisedAddresses(name, shortened, this.options);
      const sent = respond(downgradeResponse(name, version, withReachableAddresses));
      return hasNoResponse ? { ...sent, bytes: undefined } : sent;
    };
    if (checked && !checked.rest) return { kind: 'response', value: finish({}) };
    const request = (checked?.rest ?? withTopics) as unknown as Request<ApiName>;
    return this.brokers.answer(connection, apiHeader, request, (response) =>
      finish(response as unknown as MessageData),
    );
  }

  private sessionsOf(nodeId: number): FetchSessions {
    let sessionsByNode = this.sessionsByNode.get(nodeId);
    if (!sessionsByNode) {
      const maxSessions = this.host.read((view) =>
        brokerSetting(view, view.node(nodeId), 'max.incremental.fetch.session.cache.slots'),
      );
      sessionsByNode = new FetchSessions(Number(maxSessions), this.host.view.nowMs);
      this.sessionsByNode.set(nodeId, sessionsByNode);
    }
    return sessionsByNode;
  }

  /** Removes the fetch sessions of a node whose process has ended. */
  dropFetchSessions(nodeId: number): void {
    this.sessionsByNode.delete(nodeId);
  }

  /** Answers a client that is newer than this release with the supported versions, in the oldest format. */
  private refuseVersion(
    connection: BrokerConnection,
    message: Message,
    header: ReceivedHeader,
  ): Answer<EncodedResponse> {
    const respond = (response: MessageData) =>
      this.encode(message, 0, header.correlationId, { ...response, errorCode: 'UNSUPPORTED_VERSION' });
    return this.dispatch(connection, 'ApiVersions', message, { ...header, version: 0 }, {}, respond);
  }

  private encode(message: Message, version: number, correlationId: number, response: MessageData): EncodedResponse {
    const writer = new MessageWriter();
    writer.int32(0); // The length, filled in below.
    writer.int32(correlationId);
    // A flexible header ends with the number of its tagged fields.
    if (version >= message.flexibleFrom && message.key !== apiVersionsKey) writer.unsignedVarint(0);
    this.codecOf(message, version).response.write(writer, response);
    writer.patchInt32(0, writer.length - 4);
    return { bytes: writer.toBuffer(), errorCode: firstError(response) ?? 'NONE' };
  }

  private codecOf(message: Message, version: number) {
    const name = `${message.key} ${version}`;
    let codec = this.codecs.get(name);
    if (!codec) {
      const isFlexible = version >= message.flexibleFrom;
      codec = {
        request: codecOf(message.request, version, isFlexible),
        response: codecOf(message.response, version, isFlexible),
      };
      this.codecs.set(name, codec);
    }
    return codec;
  }

  private rangeOf({ listener }: BrokerConnection, key: number) {
    let ranges = this.ranges.get(listener);
    if (!ranges) {
      const offered = apiVersions(this.host.view.profile.id, listener);
      ranges = new Map(offered.flatMap((each) => (each.range ? [[each.key, each.range] as const] : [])));
      this.ranges.set(listener, ranges);
    }
    return ranges.get(key);
  }
}

/**
 * Whether a request may change the cluster. FindCoordinator does not count, although it can create an internal topic.
 */
function isChange(name: ApiName, request: MessageData): boolean {
  const { answeredBy } = handlerOf(name, { ...request, allowAutoTopicCreation: false } as unknown as Request<ApiName>);
  return name !== 'FindCoordinator' && (answeredBy === 'receiving-node' || answeredBy === 'controller');
}

function firstError(response: MessageData): ErrorCode | undefined {
  const { errorCode } = response as { readonly errorCode?: ErrorCode };
  if (errorCode !== undefined && errorCode !== 'NONE') return errorCode;
  for (const part of Object.values(response)) {
    if (!Array.isArray(part) || typeof part[0] !== 'object') continue;
    for (const each of part as readonly MessageData[]) {
      const found = firstError(each);
      if (found) return found;
    }
  }
  return undefined;
}
