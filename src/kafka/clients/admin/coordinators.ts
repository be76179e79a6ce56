import { type ErrorCode, errorOf, type Failure, failure } from '../../../base/protocol/errors';
import type { CoordinatorType } from '../../../base/protocol/fields';
import type { Coordinator } from '../../../base/protocol/messages/groups';
import type { Waiting } from '../../../base/waiting';
import type { AdminClient } from '../adminClient';
import type { CallOptions } from '../adminSettings';
import { BrokerLeft, CallFailed } from '../callFailures';
import { RetryDeadline } from '../retryDeadline';
import { clientVersions } from '../versions';

export type BrokerCall = CallOptions & { readonly nodeId: number };

/** After these errors the client looks up the coordinator again and retries (CoordinatorStrategy). */
const retriableErrors: ReadonlySet<ErrorCode> = new Set([
  'COORDINATOR_LOAD_IN_PROGRESS',
  'COORDINATOR_NOT_AVAILABLE',
  'NOT_COORDINATOR',
]);

/**
 * Finds the coordinator of a group or a transactional id (CoordinatorStrategy). After an error it asks once more,
 * because the first request may have created the internal topic. The result may still be an error.
 * @param method the method of Admin that needs the coordinator
 * @throws CallFailed
 */
export function* findCoordinator(
  admin: AdminClient,
  method: string,
  keyType: CoordinatorType,
  key: string,
): Waiting<Coordinator> {
  const ask = () => admin.call(method, 'FindCoordinator', { keyType, coordinatorKeys: [key] });
  const [first] = (yield* ask()).coordinators;
  return first?.errorCode === 'NONE' ? first : (yield* ask()).coordinators[0]!;
}

/**
 * Sends a request to the coordinator of a group or a transactional id. If the coordinator is loading or has changed, it
 * is looked up again until the client's timeout.
 * @param ask sends the request to one broker; its timeout is the remaining time
 * @returns the result of `ask`, or the error of FindCoordinator if no coordinator was found
 * @throws CallFailed
 */
export function* askCoordinator<T>(
  admin: AdminClient,
  method: string,
  keyType: CoordinatorType,
  key: string,
  ask: (options: BrokerCall) => Waiting<T | Failure>,
): Waiting<T | Failure> {
  const deadline = new RetryDeadline(admin.environment.clock, admin.timeoutMs);
  for (let retries = 0; ; retries++) {
    const { errorCode, nodeId } = yield* findCoordinator(admin, method, keyType, key);
    if (errorCode !== 'NONE') return failure(errorCode);
    const sinceMs = admin.environment.clock.nowMs;
    const answer = yield* unlessBrokerLeft(() => ask({ nodeId, timeoutMs: deadline.leftMs, failsIfBrokerLeft: true }));
    if (answer !== undefined && !retriableErrors.has(errorOf(answer))) return answer;
    yield* deadline.pauseIfTimedOut(sinceMs);
    if (!(yield* deadline.waitForNextAttempt(admin.backoffMs(retries)))) throw timedOut(admin, method);
  }
}

/** A broker's answer; undefined if the broker left the cluster before the request. */
export function* unlessBrokerLeft<T>(ask: () => Waiting<T>): Waiting<T | undefined> {
  try {
    return yield* ask();
  } catch (error) {
    if (error instanceof BrokerLeft) return undefined;
    throw error;
  }
}

/** The TimeoutException after the last retry. It has the release's message for a call that found no node in time. */
function timedOut(admin: AdminClient, method: string): CallFailed {
  const { callName } = clientVersions[admin.environment.profile.toolVersion];
  return new CallFailed(admin.timedOut(callName(method, 'FindCoordinator'), 'noNodeTimeout'));
}
