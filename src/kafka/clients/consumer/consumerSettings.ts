import { parseJavaDuration } from '../../../base/jvm/dates';
import { illegalArgument, type JavaException } from '../../../base/jvm/exception';
import type { Profile } from '../../../base/profiles/profile';
import { type IsolationLevel, isolationLevels } from '../../../base/protocol/fields';
import type { Result } from '../../../base/result';
import { topicNameProblem } from '../../../sim/model/topicNames';
import type { Assignor } from '../assignors/assignor';
import { readAssignors } from '../assignors/assignors';
import {
  ConfigError,
  catchConfigError,
  invalidValueError,
  type Properties,
  readFlag,
  readNumber,
  readText,
} from '../configDef';
import { type ClientEnvironment, logNow } from '../environment';
import { constructionFailed } from '../exceptions';
import { clientVersions } from '../versions';

/** Where a consumer starts if it has no committed offset. `beforeMs` is by_duration: this many ms before now. */
export type OffsetReset = 'earliest' | 'latest' | 'none' | { readonly beforeMs: number };

/** The start position in a partition: the group's committed offset, a reset policy, or an offset. */
export type StartAt = 'committed' | OffsetReset | number;

/** The consumer settings that the simulation supports. Times in ms, sizes in bytes. */
export interface ConsumerSettings {
  readonly isolation: IsolationLevel;
  readonly offsetReset: OffsetReset;
  readonly isAutoCommitEnabled: boolean;
  readonly autoCommitIntervalMs: number;
  readonly sessionTimeoutMs: number;
  readonly heartbeatIntervalMs: number;
  /** max.poll.interval.ms: how long the group waits for this member during a rebalance. */
  readonly rebalanceTimeoutMs: number;
  readonly fetchMinBytes: number;
  readonly fetchMaxWaitMs: number;
  readonly fetchMaxBytes: number;
  readonly partitionMaxBytes: number;
  readonly requestTimeoutMs: number;
  /** default.api.timeout.ms: how long commitSync retries. */
  readonly apiTimeoutMs: number;
  /** client.rack: leaders redirect the consumer to a follower in this rack; '' for none. */
  readonly clientRack: string;
  /** The interval at which the consumer looks for new topics and partitions, ms. */
  readonly metadataMaxAgeMs: number;
  /** allow.auto.create.topics: whether a request for a missing topic may create it. */
  readonly allowsAutoCreateTopics: boolean;
  /** exclude.internal.topics: whether a subscription by pattern ignores internal topics. */
  readonly excludesInternalTopics: boolean;
  readonly checksCrcs: boolean;
  /** group.instance.id of a static member. */
  readonly groupInstanceId: string | null;
  readonly protocol: 'classic' | 'consumer';
  /** group.remote.assignor: the requested assignor on the broker; null for the broker's default. */
  readonly remoteAssignor: string | null;
  /** partition.assignment.strategy, in order of preference. */
  readonly assignors: readonly Assignor[];
  /** The version of ConsumerProtocolSubscription that the consumer writes. */
  readonly subscriptionVersion: number;
}

/** For each protocol, the settings that it does not allow (ConsumerConfig.checkUnsupportedConfigsPostProcess). */
const unsupportedSettings = {
  classic: ['group.remote.assignor'],
  consumer: ['partition.assignment.strategy', 'heartbeat.interval.ms', 'session.timeout.ms'],
} as const;

/** Checks a consumer's configuration as org.apache.kafka.clients.consumer.ConsumerConfig does. */
export function readConsumerSettings(
  properties: Properties,
  profile: Profile,
): Result<ConsumerSettings, JavaException> {
  return catchConfigError(() => read(properties, profile));
}

function read(properties: Properties, profile: Profile): ConsumerSettings {
  const version = clientVersions[profile.toolVersion];
  const isolation = readText(properties, 'isolation.level') ?? 'read_uncommitted';
  if (!isIsolation(isolation))
    throw invalidValueError('isolation.level', isolation, 'String must be one of: read_committed, read_uncommitted');
  const resetText = readText(properties, 'auto.offset.reset') ?? 'latest';
  const offsetReset = readReset(resetText, version.resetsByDuration);
  if (offsetReset === undefined)
    throw invalidValueError('auto.offset.reset', resetText, version.invalidOffsetResetMessage.replace('{}', resetText));
  const protocol = (
    version.groupProtocols === 'classic' ? 'classic' : (readText(properties, 'group.protocol') ?? 'classic')
  ).toLowerCase();
  if (protocol !== 'classic' && protocol !== 'consumer')
    throw invalidValueError(
      'group.protocol',
      readText(properties, 'group.protocol') ?? '',
      'String must be one of (case insensitive): CONSUMER, CLASSIC',
    );
  // While the consumer protocol is a preview, Kafka refuses unsupported settings only for the classic protocol.
  const isChecked = version.groupProtocols === 'both' || protocol === 'classic';
  const unusable = unsupportedSettings[protocol].filter((name) => Boolean(readText(properties, name)));
  if (version.groupProtocols !== 'classic' && isChecked && unusable.length > 0)
    throw new ConfigError(`${unusable.join(', ')} cannot be set when group.protocol=${protocol.toUpperCase()}`);
  const assignors = readAssignors(readText(properties, 'partition.assignment.strategy'), profile);
  if (!assignors.ok)
    throw new ConfigError(assignors.error.message ?? '', assignors.error.exception, assignors.error.cause);
  // A release with the older messages for names refuses an empty id later, in `instanceIdProblem`.
  if (readText(properties, 'group.instance.id') === '' && profile.messages.topicNameInvalid !== 'quoted')
    throw invalidValueError('group.instance.id', '', 'String must be non-empty');
  const number = (name: string, fallback: number, min = 0) => readNumber(properties, name, fallback, 'INT', min);
  number('max.poll.records', 500, 1); // Validated, but it has no effect here.
  return {
    isolation,
    offsetReset,
    isAutoCommitEnabled: readFlag(properties, 'enable.auto.commit', true),
    autoCommitIntervalMs: number('auto.commit.interval.ms', 5000),
    sessionTimeoutMs: number('session.timeout.ms', version.sessionTimeoutMs, -Infinity),
    heartbeatIntervalMs: number('heartbeat.interval.ms', 3000, -Infinity),
    rebalanceTimeoutMs: number('max.poll.interval.ms', 300_000, 1),
    fetchMinBytes: number('fetch.min.bytes', 1),
    fetchMaxWaitMs: number('fetch.max.wait.ms', 500),
    fetchMaxBytes: number('fetch.max.bytes', 52_428_800),
    partitionMaxBytes: number('max.partition.fetch.bytes', 1_048_576),
    requestTimeoutMs: number('request.timeout.ms', 30_000),
    apiTimeoutMs: number('default.api.timeout.ms', 60_000),
    clientRack: readText(properties, 'client.rack') ?? '',
    metadataMaxAgeMs: number('metadata.max.age.ms', 300_000),
    allowsAutoCreateTopics: readFlag(properties, 'allow.auto.create.topics', true),
    excludesInternalTopics: readFlag(properties, 'exclude.internal.topics', true),
    checksCrcs: readFlag(properties, 'check.crcs', true),
    groupInstanceId: readText(properties, 'group.instance.id') ?? null,
    protocol,
    remoteAssignor: readText(properties, 'group.remote.assignor') ?? null,
    assignors: assignors.value,
    subscriptionVersion: version.subscriptionVersion,
  };
}

/** AutoOffsetResetStrategy.fromString; undefined for an invalid text. */
function readReset(text: string, resetsByDuration: boolean): OffsetReset | undefined {
  if (text === 'earliest' || text === 'latest' || text === 'none') return text;
  const duration = resetsByDuration ? /^by_duration:(.*)$/s.exec(text)?.[1] : undefined;
  if (duration === undefined) return undefined;
  const parsed = parseJavaDuration(duration);
  return !parsed.ok || parsed.value < 0 ? undefined : { beforeMs: parsed.value };
}

/** The error of a subscription without an assignor (KafkaConsumer.throwIfNoAssignorsConfigured). */
export function subscriptionProblem({ assignors }: ConsumerSettings): JavaException | undefined {
  if (assignors.length > 0) return undefined;
  return {
    exception: 'java.lang.IllegalStateException',
    message:
      'Must configure at least one partition assigner class name to partition.assignment.strategy configuration ' +
      'property',
  };
}

/** The error if a classic member's heartbeat interval is not below its session timeout (constructor of Heartbeat). */
export function heartbeatProblem({
  protocol,
  heartbeatIntervalMs,
  sessionTimeoutMs,
}: ConsumerSettings): JavaException | undefined {
  if (protocol !== 'classic' || heartbeatIntervalMs < sessionTimeoutMs) return undefined;
  return constructionFailed('consumer', illegalArgument('Heartbeat must be set lower than the session timeout'));
}

/** A static member's id follows the rules for topic names (JoinGroupRequest.validateGroupInstanceId). */
export function instanceIdProblem(
  { groupInstanceId: id }: ConsumerSettings,
  { profile, hasOldEffect }: ClientEnvironment,
): JavaException | undefined {
  if (id === null || hasOldEffect?.('consumerAcceptsAnyInstanceId')) return undefined;
  const problem = topicNameProblem(id, profile.messages.topicNameInvalid);
  if (problem === undefined) return undefined;
  const message = problem
    .replace("is illegal, it can't be empty", 'must be non-empty string')
    .replace(/is illegal, it (can't be longer .*?), topic name:/, '$1:')
    .replace('Topic name', 'Group instance id');
  return constructionFailed('consumer', {
    exception: 'org.apache.kafka.common.errors.InvalidConfigurationException',
    message,
  });
}

/** Checks for an empty group.id. Since 4.x it returns the constructor's exception. Older releases log a warning. */
export function emptyGroupProblem(properties: Properties, environment: ClientEnvironment): JavaException | undefined {
  if (readText(properties, 'group.id') !== '') return undefined;
  const logger = clientVersions[environment.profile.toolVersion].emptyGroupLogger;
  // A release that refuses an empty group.id has no logger for the warning.
  if (logger === undefined)
    return constructionFailed('consumer', {
      exception: 'org.apache.kafka.common.errors.InvalidGroupIdException',
      message: 'The configured group.id should not be an empty string or whitespace.',
    });
  const clientId = readText(properties, 'client.id') ?? 'consumer--1';
  const message =
    `[Consumer clientId=${clientId}, groupId=] Support for using the empty group id by consumers is deprecated and ` +
    'will be removed in the next major release.';
  logNow(environment, 'WARN', message, logger);
  return undefined;
}

function isIsolation(text: string): text is IsolationLevel {
  return Object.hasOwn(isolationLevels, text);
}
