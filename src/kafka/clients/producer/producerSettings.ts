import type { JavaException } from '../../../base/jvm/exception';
import type { Profile } from '../../../base/profiles/profile';
import { codecNumber, compressionTypes } from '../../../base/protocol/compression';
import type { Acks } from '../../../base/protocol/fields';
import { err, ok, type Result } from '../../../base/result';
import {
  ConfigError,
  checkOneOf,
  checkPartitioner,
  invalidValueError,
  type Properties,
  readFlag,
  readNumber,
  readText,
} from '../configDef';
import { constructionFailed } from '../exceptions';
import { clientVersions } from '../versions';
import { producerVersions } from './versions';

/** Kafka's default of delivery.timeout.ms. */
export const defaultDeliveryTimeoutMs = 120_000;

export const defaultBufferMemory = 33_554_432;

const int32Max = 2147483647;
export const inFlightSetting = 'max.in.flight.requests.per.connection';

/** An error that the producer's constructor finds after parsing the configuration. A KafkaException wraps it. */
class ConstructorError extends ConfigError {}

/**
 * How records without a partition are distributed. `by-key`: by their keys; records without keys go to the same
 * partition until a batch is full. `sticky`: as if no record had a key. `round-robin`: each record goes to the next
 * partition.
 */
export type Partitioner = 'by-key' | 'sticky' | 'round-robin';

/** The producer settings that the simulation supports. Times in ms, sizes in bytes. */
export interface ProducerSettings {
  readonly clientId: string;
  readonly acks: Acks;
  readonly retries: number;
  readonly isIdempotent: boolean;
  /** The warning if the producer disabled idempotence because more than 5 requests may be in flight. */
  readonly idempotenceWarning: string | undefined;
  /** How many batches of a partition may wait for an answer. Idempotence keeps their order, so it gets the value 1. */
  readonly maxInFlight: number;
  readonly transactionalId: string | undefined;
  readonly transactionTimeoutMs: number;
  readonly batchSize: number;
  readonly maxRequestSize: number;
  readonly bufferMemory: number;
  readonly lingerMs: number;
  /** The user has set linger.ms to more than 0. A load tool ignores the few ms of the default. */
  readonly lingers: boolean;
  readonly deliveryTimeoutMs: number;
  /** linger.ms + request.timeout.ms exceeds the default of delivery.timeout.ms, so the producer raised that timeout. */
  readonly raisesDeliveryTimeout: boolean;
  readonly requestTimeoutMs: number;
  readonly maxBlockMs: number;
  readonly retryBackoffMs: number;
  /** retry.backoff.max.ms. In releases without this setting it equals `retryBackoffMs`. */
  readonly retryBackoffMaxMs: number;
  readonly partitioner: Partitioner;
  /** Each new batch gets a different sticky partition than the last batch, even if that batch was not full. */
  readonly switchesEveryBatch: boolean;
  /** compression.type as the codec's number in a batch header, such as 0 for none. */
  readonly compression: number;
}

/** Checks a producer's configuration as org.apache.kafka.clients.producer.ProducerConfig does. */
export function readProducerSettings(
  properties: Properties,
  toolVersion: Profile['toolVersion'],
): Result<ProducerSettings, JavaException> {
  try {
    return ok(read(properties, toolVersion));
  } catch (error) {
    if (error instanceof ConstructorError) return err(constructionFailed('producer', error.thrown));
    if (error instanceof ConfigError) return err(error.thrown);
    throw error;
  }
}

function read(properties: Properties, toolVersion: Profile['toolVersion']): ProducerSettings {
  const { idempotentByDefault, checksCompressionInConstructor, hasMaxBackoff } = clientVersions[toolVersion];
  const number = (name: string, fallback: number, type: 'INT' | 'LONG' = 'INT', minimum = 0) =>
    readNumber(properties, name, fallback, type, minimum);
  const isTransactional = properties.has('transactional.id');
  const wantsIdempotence = readFlag(properties, 'enable.idempotence', idempotentByDefault || isTransactional);
  const acksText = readText(properties, 'acks') ?? (wantsIdempotence ? 'all' : '1');
  checkOneOf(properties, 'acks', ['all', '-1', '0', '1']);
  const acks = acksText === 'all' ? -1 : (Number(acksText) as Acks);
  const retries = number('retries', int32Max);
  checkPartitioner(properties);
  if (readText(properties, 'transactional.id') === '')
    throw invalidValueError('transactional.id', '', 'String must be non-empty');
  if (!checksCompressionInConstructor) checkOneOf(properties, 'compression.type', compressionTypes);
  const compression = readText(properties, 'compression.type') ?? 'none';
  if (!(compressionTypes as readonly string[]).includes(compression))
    throw new ConstructorError(`Unknown compression name: ${compression}`, 'java.lang.IllegalArgumentException');
  const retryBackoffMs = number('retry.backoff.ms', 100, 'LONG');
  const settings = {
    clientId: readText(properties, 'client.id') ?? 'producer-1',
    acks,
    retries,
    transactionalId: readText(properties, 'transactional.id'),
    transactionTimeoutMs: number('transaction.timeout.ms', 60_000, 'INT', Number.NEGATIVE_INFINITY),
    batchSize: number('batch.size', 16384),
    maxRequestSize: number('max.request.size', 1048576),
    bufferMemory: number('buffer.memory', defaultBufferMemory, 'LONG'),
    lingerMs: number('linger.ms', producerVersions[toolVersion].lingerMs, 'LONG'),
    lingers: number('linger.ms', 0, 'LONG') > 0,
    deliveryTimeoutMs: number('delivery.timeout.ms', defaultDeliveryTimeoutMs),
    requestTimeoutMs: number('request.timeout.ms', 30_000),
    maxBlockMs: number('max.block.ms', 60_000, 'LONG'),
    retryBackoffMs,
    retryBackoffMaxMs: hasMaxBackoff ? number('retry.backoff.max.ms', 1000, 'LONG') : retryBackoffMs,
    partitioner: partitionerOf(properties, toolVersion),
    // DefaultPartitioner and UniformStickyPartitioner switch with every batch in all releases.
    switchesEveryBatch:
      producerVersions[toolVersion].switchesEveryBatch ||
      /\.(?:Default|UniformSticky)Partitioner$/.test(readText(properties, 'partitioner.class') ?? ''),
    compression: codecNumber(compression),
  };
  const inFlight = number(inFlightSetting, 5, 'INT', 1);
  const outcome = resolveIdempotence(properties, toolVersion, { enabled: wantsIdempotence, retries, acks, inFlight });
  const idempotenceWarning =
    outcome === 'disabled-with-warning'
      ? `Idempotence will be disabled because ${inFlightSetting} is set to ${inFlight}, which is greater than 5. ` +
        'Please note that in v4.0.0 and onward, this will become an error.'
      : undefined;
  const minDeliveryMs = Math.min(settings.lingerMs + settings.requestTimeoutMs, int32Max);
  if (settings.deliveryTimeoutMs < minDeliveryMs && properties.has('delivery.timeout.ms'))
    throw new ConstructorError('delivery.timeout.ms should be equal to or larger than linger.ms + request.timeout.ms');
  const raisesDeliveryTimeout = settings.deliveryTimeoutMs < minDeliveryMs;
  const deliveryTimeoutMs = raisesDeliveryTimeout ? minDeliveryMs : settings.deliveryTimeoutMs;
  const isIdempotent = outcome === true;
  const maxInFlight = isIdempotent ? 1 : inFlight;
  return { ...settings, isIdempotent, maxInFlight, idempotenceWarning, deliveryTimeoutMs, raisesDeliveryTimeout };
}

function partitionerOf(properties: Properties, toolVersion: Profile['toolVersion']): Partitioner {
  const name = readText(properties, 'partitioner.class');
  if (name?.endsWith('.RoundRobinPartitioner')) return 'round-robin';
  if (name?.endsWith('.UniformStickyPartitioner')) return 'sticky';
  const ignoresKeys =
    producerVersions[toolVersion].supportsIgnoreKeys && readFlag(properties, 'partitioner.ignore.keys', false);
  return ignoresKeys && name === undefined ? 'sticky' : 'by-key';
}

/**
 * ProducerConfig.postProcessAndValidateIdempotenceConfigs (in 2.8 maybeOverrideAcksAndRetries and
 * configureInflightRequests). If idempotence was requested, a conflicting setting is an error. If idempotence is only
 * the default, a conflict disables it. Returns whether the producer is idempotent, or `disabled-with-warning` if it is
 * not and logs a warning about that.
 */
function resolveIdempotence(
  properties: Properties,
  toolVersion: Profile['toolVersion'],
  {
    enabled,
    retries,
    acks,
    inFlight,
  }: Readonly<Record<'retries' | 'acks' | 'inFlight', number>> & { enabled: boolean },
): boolean | 'disabled-with-warning' {
  const { idempotentByDefault, maxInFlightCheck } = clientVersions[toolVersion];
  const isExplicit = !idempotentByDefault || properties.has('enable.idempotence');
  let outcome: boolean | 'disabled-with-warning' = enabled;
  const throwOrDisable = (message: string) => {
    if (isExplicit) throw new ConfigError(message);
    outcome = false;
  };
  if (enabled && retries === 0) throwOrDisable('Must set retries to non-zero when using the idempotent producer.');
  if (enabled && acks !== -1)
    throwOrDisable(
      'Must set acks to all in order to use the idempotent producer. Otherwise we cannot guarantee idempotence.',
    );
  if (enabled && inFlight > 5) {
    // Depending on the release, this is always an error of ProducerConfig ('always'), an error of the producer's
    // constructor ('constructor'), or an error only if idempotence was requested.
    if (maxInFlightCheck === 'always')
      throw new ConfigError(
        `To use the idempotent producer, ${inFlightSetting} must be set to at most 5. Current value is ${inFlight}.`,
      );
    const message = `Must set ${inFlightSetting} to at most 5 to use the idempotent producer.`;
    if (maxInFlightCheck === 'constructor') throw new ConstructorError(message);
    throwOrDisable(message);
    outcome = 'disabled-with-warning';
  }
  if (outcome !== true && properties.has('transactional.id'))
    throw new ConfigError('Cannot set a transactional.id without also enabling idempotence.');
  return outcome;
}
