import { illegalArgument, type JavaException } from '../../../base/jvm/exception';
import { parseJavaInt } from '../../../base/jvm/numbers';
import type { ConfigCatalog } from '../../../base/profiles/configs/configCatalog';
import { compressionTypes } from '../../../base/profiles/configs/sharedValidators';
import { ok, type Result } from '../../../base/result';
import { brokerValues } from './brokerConfigState';
import { blame, requirementFailed } from './configFailure';
import { type ConfigTexts, type ConfigValues, parseConfigs } from './configValue';
import { checkListeners, parsePairs } from './listeners';
import { retentionMs, rollMs } from './topicDefaults';

/**
 * The errors of `KafkaConfig`'s constructor: values with a wrong type or range, and values that contradict each other.
 * Checks of settings that cannot change dynamically are in `checkServerProperties`.
 * @param texts the effective configurations of a broker
 */
export function checkBrokerConfigs(catalog: ConfigCatalog, texts: ConfigTexts): JavaException<string> | undefined {
  const parsed = parseConfigs(catalog.broker, texts);
  if (!parsed.ok) return parsed.error;
  const config = brokerValues(catalog, texts);
  const overrides = connectionOverrides(String(config.get('max.connections.per.ip.overrides')));
  if (!overrides.ok) return overrides.error;
  return (
    checkAssignmentIntervals(catalog, config) ??
    checkLog(config) ??
    checkCompression(catalog, config) ??
    checkListeners(catalog, texts) ??
    checkCordonedLogDirs(config) ??
    checkConnectionOverrides(config, overrides.value)
  );
}

/**
 * In Kafka 4.3 the group coordinator's intervals can change while the broker runs, but only within the bounds in
 * server.properties.
 */
function checkAssignmentIntervals(catalog: ConfigCatalog, config: ConfigValues): JavaException<string> | undefined {
  for (const protocol of ['consumer', 'share', 'streams']) {
    const name = `group.${protocol}.assignment.interval.ms`;
    const min = `group.${protocol}.min.assignment.interval.ms`;
    const max = `group.${protocol}.max.assignment.interval.ms`;
    if (!catalog.broker.has(min)) continue;
    if (config.int(name) < config.int(min))
      return blame(illegalArgument(`${name} must be greater than or equal to ${min}`), name, min);
    if (config.int(name) > config.int(max))
      return blame(illegalArgument(`${name} must be less than or equal to ${max}`), name, max);
  }
  return undefined;
}

const minBytesPerCleaner = 1024n * 1024n;

function checkLog(config: ConfigValues): JavaException<string> | undefined {
  if (rollMs(config) < 1n)
    return blame(requirementFailed('log.roll.ms must be greater than or equal to 1'), 'log.roll.ms');
  if (config.has('log.roll.jitter.ms') && config.long('log.roll.jitter.ms') < 0n)
    return blame(requirementFailed('log.roll.jitter.ms must be greater than or equal to 0'), 'log.roll.jitter.ms');
  const retention = retentionMs(config);
  if (retention < 1n && retention !== -1n) {
    return blame(
      requirementFailed('log.retention.ms must be unlimited (-1) or, greater than or equal to 1'),
      'log.retention.ms',
    );
  }
  const cleaners = BigInt(config.int('log.cleaner.threads'));
  if (cleaners === 0n) return { exception: 'java.lang.ArithmeticException', message: '/ by zero' };
  if (config.long('log.cleaner.dedupe.buffer.size') / cleaners <= minBytesPerCleaner) {
    return blame(
      requirementFailed('log.cleaner.dedupe.buffer.size must be at least 1MB per cleaner thread.'),
      'log.cleaner.dedupe.buffer.size',
    );
  }
  return undefined;
}

/** Checks compression.type in releases where its definition has no validator. */
function checkCompression(catalog: ConfigCatalog, config: ConfigValues): JavaException<string> | undefined {
  if (catalog.broker.get('compression.type')?.validator !== undefined) return undefined;
  const type = String(config.get('compression.type'));
  if (compressionTypes.includes(type.toLowerCase())) return undefined;
  return blame(
    requirementFailed(`compression.type : ${type} is not valid. Valid options are ${compressionTypes.join(',')}`),
    'compression.type',
  );
}

function checkCordonedLogDirs(config: ConfigValues): JavaException<string> | undefined {
  if (!config.has('cordoned.log.dirs')) return undefined;
  const cordoned = config.list('cordoned.log.dirs');
  if (cordoned.includes('*')) {
    return cordoned.length === 1
      ? undefined
      : blame(
          requirementFailed('When cordoned.log.dirs is set to *, it must not contain other values'),
          'cordoned.log.dirs',
        );
  }
  const logDirs = config.list(config.has('log.dirs') ? 'log.dirs' : 'log.dir');
  const missing = cordoned.filter((dir) => !logDirs.includes(dir));
  if (missing.length === 0) return undefined;
  return blame(
    requirementFailed(
      'All entries in cordoned.log.dirs must be present in log.dirs or log.dir. ' +
        `Missing entries : ${missing.join(', ')}`,
    ),
    'cordoned.log.dirs',
    'log.dirs',
    'log.dir',
  );
}

function connectionOverrides(text: string): Result<readonly string[], JavaException<string>> {
  const pairs = parsePairs('max.connections.per.ip.overrides', text);
  if (!pairs.ok) return pairs;
  for (const limit of pairs.value.values()) {
    const parsed = parseJavaInt(limit);
    if (!parsed.ok) return parsed;
  }
  return ok([...pairs.value.keys()]);
}

function checkConnectionOverrides(
  config: ConfigValues,
  addresses: readonly string[],
): JavaException<string> | undefined {
  if (config.get('max.connections.per.ip') === 0 && addresses.length === 0) {
    return blame(
      requirementFailed(
        'max.connections.per.ip can be set to zero only if max.connections.per.ip.overrides property is set.',
      ),
      'max.connections.per.ip',
      'max.connections.per.ip.overrides',
    );
  }
  const invalid = addresses.filter((address) => !/^[0-9a-zA-Z\-%._:]*$/.test(address));
  if (invalid.length === 0) return undefined;
  return blame(
    illegalArgument(`max.connections.per.ip.overrides contains invalid addresses : ${invalid.join(',')}`),
    'max.connections.per.ip.overrides',
  );
}
