import { type ErrorCode, failure } from '../../../base/protocol/errors';
import type { Waiting } from '../../../base/waiting';
import { CallFailed } from '../callFailures';
import type { ClientFailure } from '../exceptions';

/** The error code for each exception class that the client itself throws, without an error from a broker. */
const clientSideErrors: ReadonlyMap<string, ErrorCode> = new Map([
  ['org.apache.kafka.common.errors.TimeoutException', 'REQUEST_TIMED_OUT'],
  ['org.apache.kafka.common.errors.UnsupportedVersionException', 'UNSUPPORTED_VERSION'],
]);

/**
 * Runs an admin call and returns its result. A timeout or an unsupported request is returned as a `Failure`.
 * @throws CallFailed after any other failure
 */
export function* resultOrFailure<T>(call: () => Waiting<T>): Waiting<T | ClientFailure> {
  try {
    return yield* call();
  } catch (error) {
    const errorCode = error instanceof CallFailed ? clientSideErrors.get(error.thrown.exception) : undefined;
    if (errorCode === undefined) throw error;
    const { message, cause } = (error as CallFailed).thrown;
    return { ...failure(errorCode, message), ...(cause && { cause }) };
  }
}
