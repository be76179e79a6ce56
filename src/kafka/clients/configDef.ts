import type { JavaException } from '../../base/jvm/exception';
import { parseSetting } from '../../base/profiles/settingValues';
import { err, ok, type Result } from '../../base/result';
import { constructionFailed, kafkaException } from './exceptions';

export type Properties = ReadonlyMap<string, string>;

const int32Max = 2147483647;
const int64Max = 2n ** 63n - 1n;

/** An invalid value in a client's configuration (org.apache.kafka.common.config.ConfigDef). */
export class ConfigError extends Error {
  readonly thrown: JavaException;

  constructor(message: string, exception = 'org.apache.kafka.common.config.ConfigException', cause?: JavaException) {
    super(message);
    this.thrown = { exception, message, cause };
  }
}

/** Returns the result of `read`, or the Java exception if `read` finds an invalid setting. */
export function catchConfigError<T>(read: () => T): Result<T, JavaException> {
  try {
    return ok(read());
  } catch (error) {
    if (error instanceof ConfigError) return err(error.thrown);
    throw error;
  }
}

export function invalidValueError(name: string, value: string, reason: string): ConfigError {
  return new ConfigError(`Invalid value ${value} for configuration ${name}: ${reason}`);
}

/** Reads a setting as text, which Kafka trims. Undefined if it is not set. */
export function readText(properties: Properties, name: string): string | undefined {
  const text = properties.get(name);
  return text && parseSetting.text(text);
}

/** Reads a numeric setting (ConfigDef.Type INT or LONG, Range.atLeast). @throws ConfigError */
export function readNumber(
  properties: Properties,
  name: string,
  fallback: number,
  type: 'INT' | 'LONG' = 'INT',
  min = 0,
): number {
  const text = readText(properties, name);
  if (text === undefined) return fallback;
  const limit = type === 'INT' ? BigInt(int32Max) : int64Max;
  if (!/^[-+]?\d+$/.test(text) || BigInt(text.replace('+', '')) > limit || BigInt(text.replace('+', '')) < -limit - 1n)
    throw invalidValueError(name, text, `Not a number of type ${type}`);
  const value = Number(text);
  if (value < min) throw invalidValueError(name, text, `Value must be at least ${min}`);
  return value;
}

/** Reads a boolean setting. @throws ConfigError */
export function readFlag(properties: Properties, name: string, fallback: boolean): boolean {
  const text = readText(properties, name);
  if (text === undefined) return fallback;
  if (!/^(?:true|false)$/i.test(text)) throw invalidValueError(name, text, 'Expected value to be either true or false');
  return parseSetting.boolean(text);
}

/**
 * Checks that a value is in `allowed` (ConfigDef.ValidString). With `ignoringCase`, `allowed` must be in upper case
 * (CaseInsensitiveValidString). @throws ConfigError
 */
export function checkOneOf(
  properties: Properties,
  name: string,
  allowed: readonly string[],
  { ignoringCase = false } = {},
): void {
  const text = readText(properties, name);
  if (text === undefined || allowed.includes(ignoringCase ? text.toUpperCase() : text)) return;
  throw invalidValueError(
    name,
    text,
    `String must be one of${ignoringCase ? ' (case insensitive)' : ''}: ${allowed.join(', ')}`,
  );
}

/** Kafka's own partitioner classes. The simulator cannot load other classes. */
const partitioners = new Set(
  ['internals.DefaultPartitioner', 'UniformStickyPartitioner', 'RoundRobinPartitioner'].map(
    (name) => `org.apache.kafka.clients.producer.${name}`,
  ),
);

/** Checks a producer's partitioner.class (ConfigDef.Type CLASS). @throws ConfigError */
export function checkPartitioner(properties: Properties): void {
  const name = readText(properties, 'partitioner.class');
  if (name !== undefined && !partitioners.has(name))
    throw invalidValueError('partitioner.class', name, `Class ${name} could not be found.`);
}

/**
 * The exception of `new KafkaProducer` or `new KafkaConsumer` if a setting such as interceptor.classes names a custom
 * Java class (AbstractConfig.getConfiguredInstances). The simulator cannot load such classes.
 */
export function missingClassError(properties: Properties, client: 'producer' | 'consumer'): JavaException | undefined {
  for (const setting of ['metric.reporters', 'interceptor.classes']) {
    const names = parseSetting.list(properties.get(setting) ?? '');
    const name = names.find((each) => each !== '' && each !== 'org.apache.kafka.common.metrics.JmxReporter');
    if (name === undefined) continue;
    const notFound = { exception: 'java.lang.ClassNotFoundException', message: name };
    return constructionFailed(client, kafkaException(`Class ${name} cannot be found`, notFound));
  }
  return undefined;
}
