import type { JavaException } from './exceptions';

export type Properties = ReadonlyMap<string, string>;

const int32Max = 2147483647;
const int64Max = 2n ** 63n - 1n;

/** An invalid value in a client's configuration (org.apache.kafka.common.config.ConfigDef). */
export class ConfigRefused extends Error {
  readonly thrown: JavaException;

  constructor(message: string, exception = 'org.apache.kafka.common.config.ConfigException') {
    super(message);
    this.thrown = { exception, message };
  }
}

function refusedValue(name: string, value: string, reason: string): ConfigRefused {
  return new ConfigRefused(`Invalid value ${value} for configuration ${name}: ${reason}`);
}

/** A number of a client's configuration (ConfigDef.Type INT or LONG, Range.atLeast). @throws ConfigRefused */
export function readNumber(
  properties: Properties,
  name: string,
  fallback: number,
  type: 'INT' | 'LONG' = 'INT',
  min = 0,
): number {
  const text = properties.get(name)?.trim();
  if (text === undefined) return fallback;
  const limit = type === 'INT' ? BigInt(int32Max) : int64Max;
  if (!/^[-+]?\d+$/.test(text) || BigInt(text.replace('+', '')) > limit || BigInt(text.replace('+', '')) < -limit - 1n)
    throw refusedValue(name, text, `Not a number of type ${type}`);
  const value = Number(text);
  if (value < min) throw refusedValue(name, text, `Value must be at least ${min}`);
  return value;
}

/** A boolean of a client's configuration. @throws ConfigRefused */
export function readFlag(properties: Properties, name: string, fallback: boolean): boolean {
  const text = properties.get(name)?.trim();
  if (text === undefined) return fallback;
  if (!/^(?:true|false)$/i.test(text)) throw refusedValue(name, text, 'Expected value to be either true or false');
  return text.toLowerCase() === 'true';
}

/**
 * Checks that a value is in the allowed list (ConfigDef.ValidString, or CaseInsensitiveValidString).
 * @throws ConfigRefused
 */
export function checkOneOf(
  properties: Properties,
  name: string,
  allowed: readonly string[],
  ignoringCase = false,
): void {
  const text = properties.get(name)?.trim();
  if (text === undefined || allowed.includes(ignoringCase ? text.toUpperCase() : text)) return;
  throw refusedValue(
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

/** Checks a producer's partitioner.class (ConfigDef.Type CLASS). @throws ConfigRefused */
export function checkPartitioner(properties: Properties): void {
  const name = properties.get('partitioner.class')?.trim();
  if (name !== undefined && !partitioners.has(name))
    throw refusedValue('partitioner.class', name, `Class ${name} could not be found.`);
}

/**
 * Checks settings with a user's classes, such as interceptor.classes (AbstractConfig.getConfiguredInstances). The
 * simulator cannot load such classes. Returns the constructor's exception.
 */
export function missingClassError(properties: Properties, client: 'producer' | 'consumer'): JavaException | undefined {
  for (const setting of ['metric.reporters', 'interceptor.classes']) {
    const [name] = (properties.get(setting) ?? '').split(',').map((each) => each.trim());
    if (name === '' || name === undefined || name === 'org.apache.kafka.common.metrics.JmxReporter') continue;
    return {
      exception: 'org.apache.kafka.common.KafkaException',
      message:
        `Failed to construct kafka ${client}\nCaused by: org.apache.kafka.common.KafkaException: Class ${name} ` +
        `cannot be found\nCaused by: java.lang.ClassNotFoundException: ${name}`,
    };
  }
  return undefined;
}

/** The warning if retry.backoff.ms is greater than retry.backoff.max.ms, else undefined. */
export function staticBackoffWarning(properties: Properties): string | undefined {
  const firstMs = readNumber(properties, 'retry.backoff.ms', 100, 'LONG');
  const longestMs = readNumber(properties, 'retry.backoff.max.ms', 1000, 'LONG');
  if (firstMs <= longestMs) return undefined;
  return (
    `Configuration 'retry.backoff.ms' with value '${firstMs}' is greater than configuration ` +
    `'retry.backoff.max.ms' with value '${longestMs}'. A static backoff with value '${longestMs}' will be applied.`
  );
}
