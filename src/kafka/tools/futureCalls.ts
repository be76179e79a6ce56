import { type JavaException, wrappedIn } from '../../base/jvm/exception';
import type { Waiting } from '../../base/waiting';
import { CallFailed } from '../clients/callFailures';
import { runtimeException } from './javaExceptions';
import { Thrown } from './thrown';

/** Waits for an admin call like Future.get, which wraps errors in an ExecutionException. @throws Thrown */
export function* getOrExecutionException<T>(call: () => Waiting<T>): Waiting<T> {
  try {
    return yield* call();
  } catch (error) {
    if (error instanceof CallFailed) throw new Thrown(executionException(error.thrown));
    throw error;
  }
}

/** Like `getOrExecutionException`, for tools that wrap the ExecutionException in a RuntimeException. @throws Thrown */
export function* getOrRuntimeException<T>(call: () => Waiting<T>): Waiting<T> {
  try {
    return yield* getOrExecutionException(call);
  } catch (error) {
    if (error instanceof Thrown) throw new Thrown(runtimeException(error.thrown));
    throw error;
  }
}

/**
 * Wraps an exception in a java.util.concurrent.ExecutionException. An exception of that package, such as the
 * TimeoutException of Future.get itself, stays unchanged.
 */
export function executionException(thrown: JavaException): JavaException {
  return thrown.exception.startsWith('java.util.concurrent.')
    ? thrown
    : wrappedIn('java.util.concurrent.ExecutionException', thrown);
}
