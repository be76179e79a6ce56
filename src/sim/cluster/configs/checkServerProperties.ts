import { illegalArgument, type JavaException } from '../../../base/jvm/exception';
import type { ConfigCatalog } from '../../../base/profiles/configs/configCatalog';
import { logDirsOf, reportedDir } from '../../model/logDirs';
import { brokerValue } from './brokerConfigState';
import { checkBrokerConfigs } from './checkBrokerConfigs';
import { blame, requirementFailed } from './configFailure';
import type { ConfigTexts } from './configValue';

/**
 * The first error that prevents the start of a broker. It is an error of `checkBrokerConfigs`, a contradiction between
 * values that cannot change while the broker runs (KafkaConfig.validateValues, GroupCoordinatorConfig), or a duplicate
 * log directory.
 * @param texts the settings in server.properties
 */
export function checkServerProperties(catalog: ConfigCatalog, texts: ConfigTexts): JavaException<string> | undefined {
  return (
    checkBrokerConfigs(catalog, texts) ??
    checkGroups(catalog, texts) ??
    checkRequirements((name) => Number(brokerValue(catalog, texts, name))) ??
    checkLogDirs(texts)
  );
}

/** No log directory may be listed twice. Trailing slashes are ignored (LogManager.createAndValidateLogDirs). */
function checkLogDirs(texts: ConfigTexts): JavaException<string> | undefined {
  const dirs = logDirsOf({ properties: Object.fromEntries(texts) }).map(reportedDir);
  return new Set(dirs).size < dirs.length
    ? illegalArgument(`Duplicate log directory found: ${dirs.join(', ')}`)
    : undefined;
}

function checkRequirements(valueOf: (name: string) => number): JavaException<string> | undefined {
  const fetchWaitMs = valueOf('replica.fetch.wait.max.ms');
  if (fetchWaitMs > valueOf('replica.socket.timeout.ms'))
    return blame(
      requirementFailed(
        'replica.socket.timeout.ms should always be at least replica.fetch.wait.max.ms to prevent unnecessary socket ' +
          'timeouts',
      ),
      'replica.socket.timeout.ms',
      'replica.fetch.wait.max.ms',
    );
  if (fetchWaitMs > valueOf('replica.lag.time.max.ms'))
    return blame(
      requirementFailed(
        'replica.fetch.wait.max.ms should always be less than or equal to replica.lag.time.max.ms to prevent ' +
          'frequent changes in ISR',
      ),
      'replica.fetch.wait.max.ms',
      'replica.lag.time.max.ms',
    );
  const queuedBytes = valueOf('queued.max.request.bytes');
  if (queuedBytes > 0 && queuedBytes < valueOf('socket.request.max.bytes'))
    return blame(
      requirementFailed('queued.max.request.bytes must be larger or equal to socket.request.max.bytes'),
      'queued.max.request.bytes',
      'socket.request.max.bytes',
    );
  const delayMs = valueOf('connection.failed.authentication.delay.ms');
  const idleMs = valueOf('connections.max.idle.ms');
  if (idleMs < 0 || delayMs < idleMs) return undefined;
  return blame(
    requirementFailed(
      `connection.failed.authentication.delay.ms=${delayMs} should always be less than connections.max.idle.ms=` +
        `${idleMs} to prevent failed authentication responses from timing out`,
    ),
    'connection.failed.authentication.delay.ms',
    'connections.max.idle.ms',
  );
}

/**
 * Checks that the heartbeat intervals and session timeouts of consumer, share and streams groups are within their
 * bounds. In releases with `comparesHeartbeats`, the interval must also be less than the timeout.
 */
function checkGroups(catalog: ConfigCatalog, texts: ConfigTexts): JavaException<string> | undefined {
  const { orEqualWording, comparesHeartbeats } = catalog.rules.groupBounds;
  const valueOf = (name: string) => Number(brokerValue(catalog, texts, name));
  for (const protocol of ['consumer', 'share', 'streams']) {
    const group = `group.${protocol}`;
    if (!catalog.broker.has(`${group}.min.heartbeat.interval.ms`)) continue;
    for (const suffix of ['heartbeat.interval.ms', 'session.timeout.ms']) {
      const [name, min, max] = [`${group}.${suffix}`, `${group}.min.${suffix}`, `${group}.max.${suffix}`] as const;
      for (const each of [max, name])
        if (valueOf(each) < valueOf(min))
          return blame(illegalArgument(`${each} must be greater than ${orEqualWording} ${min}`), each, min);
      if (valueOf(name) > valueOf(max))
        return blame(illegalArgument(`${name} must be less than ${orEqualWording} ${max}`), name, max);
    }
    const [interval, timeout] = [`${group}.heartbeat.interval.ms`, `${group}.session.timeout.ms`];
    if (comparesHeartbeats && valueOf(interval) >= valueOf(timeout))
      return blame(illegalArgument(`${interval} must be less than ${timeout}`), interval, timeout);
  }
  return undefined;
}
