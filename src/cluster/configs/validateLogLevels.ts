import type { Profile } from '../../profiles/profile';
import { type Failure, failure } from '../../protocol/errors';

const levels: ReadonlySet<string> = new Set(['DEBUG', 'ERROR', 'FATAL', 'INFO', 'TRACE', 'WARN']);

/**
 * The error of a change of a broker's loggers (RuntimeLoggerManager.validateLogLevelConfigs).
 * @param changes new levels by logger; null removes one
 */
export function validateLogLevels(
  { badLogLevel }: Profile,
  brokerId: string,
  changes: ReadonlyMap<string, string | null>,
): Failure | undefined {
  for (const [logger, level] of changes) {
    if (level === null && logger === 'root')
      return failure('INVALID_REQUEST', 'Removing the log level of the root logger is not allowed');
    if (level !== null && !levels.has(level))
      return failure(badLogLevel.errorCode, badLogLevel.message(brokerId, logger, level));
  }
  return undefined;
}
