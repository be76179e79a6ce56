import type { JavaException } from '../../../base/jvm/exception';
import { type ErrorCode, failure } from '../../../base/protocol/errors';
import type { MetadataResponseBroker } from '../../../base/protocol/messages/metadata';
import { err, ok, type Result } from '../../../base/result';
import type { Waiting } from '../../../base/waiting';
import type { AdminClient } from '../adminClient';
import { BrokerLeft, CallFailed } from '../callFailures';
import { exceptionOf } from '../exceptions';
import { RetryDeadline } from '../retryDeadline';
import type { BrokerCall } from './coordinators';

/** The answer of one of several brokers, or the error of its call. */
export interface BrokerAnswer<T> {
  readonly broker: MetadataResponseBroker;
  readonly result: Result<T, JavaException>;
}

/**
 * Sends a request to several brokers. Kafka sends the requests in parallel. Here they are sent one after another, with
 * one shared deadline. Brokers that do not answer are asked last, so that they do not use up the time of the others. A
 * coordinator that is still loading is asked again.
 * @returns the answer or error of each broker, in the order of `brokers`
 */
export function* askEachBroker<T extends { readonly errorCode: ErrorCode }>(
  admin: AdminClient,
  brokers: readonly MetadataResponseBroker[],
  ask: (options: BrokerCall) => Waiting<T>,
): Waiting<readonly BrokerAnswer<T>[]> {
  const deadline = new RetryDeadline(admin.environment.clock, admin.timeoutMs);
  const answers = new Map<MetadataResponseBroker, Result<T, JavaException>>();
  const askBroker = function* (broker: MetadataResponseBroker) {
    try {
      const answer = yield* askUntilLoaded(admin, deadline, () =>
        ask({ nodeId: broker.nodeId, timeoutMs: deadline.leftMs }),
      );
      const isRefused = answer.errorCode !== 'NONE';
      answers.set(broker, isRefused ? err(exceptionOf(failure(answer.errorCode))) : ok(answer));
    } catch (error) {
      if (error instanceof BrokerLeft) {
        // The broker has left the metadata. Kafka 4.3.1 then tries to look up another broker, but a check in its
        // AllBrokersStrategy throws this exception.
        const message = `Unexpected key set: [BrokerKey(brokerId=OptionalInt[${broker.nodeId}])]`;
        answers.set(broker, err({ exception: 'java.lang.IllegalArgumentException', message }));
        return;
      }
      if (!(error instanceof CallFailed)) throw error;
      answers.set(broker, err(error.thrown));
    }
  };
  const unreachableBrokers: MetadataResponseBroker[] = [];
  for (const broker of brokers) if (!(yield* admin.canReach(broker))) unreachableBrokers.push(broker);
  for (const broker of brokers) if (!unreachableBrokers.includes(broker)) yield* askBroker(broker);
  for (const broker of unreachableBrokers) yield* askBroker(broker);
  return brokers.map((broker) => ({ broker, result: answers.get(broker)! }));
}

function* askUntilLoaded<T extends { readonly errorCode: ErrorCode }>(
  admin: AdminClient,
  deadline: RetryDeadline,
  ask: () => Waiting<T>,
): Waiting<T> {
  for (let retries = 0; ; retries++) {
    const answer = yield* ask();
    // The result is false if no time is left for another attempt.
    if (
      answer.errorCode !== 'COORDINATOR_LOAD_IN_PROGRESS' ||
      !(yield* deadline.waitForNextAttempt(admin.backoffMs(retries)))
    )
      return answer;
  }
}
