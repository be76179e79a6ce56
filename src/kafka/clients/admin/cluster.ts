import type { DescribeClusterResponse } from '../../../base/protocol/messages/metadata';
import type { Waiting } from '../../../base/waiting';
import type { AdminClient } from '../adminClient';
import { logWithPrefix } from '../bootstrap';
import { throwIfFailed } from '../callFailures';
import { exceptionOf } from '../exceptions';

/** Results of unregisterBroker that the admin client does not log. REQUEST_TIMED_OUT: no controller answered. */
const unloggedErrors: ReadonlySet<string> = new Set(['NONE', 'UNSUPPORTED_VERSION', 'REQUEST_TIMED_OUT']);

/**
 * Admin.describeCluster: the cluster's id and its brokers. With bootstrap.controllers it lists the controllers instead.
 * @throws CallFailed
 */
export function* describeCluster(admin: AdminClient, includeFencedBrokers = false): Waiting<DescribeClusterResponse> {
  const endpointType = admin.usesControllers ? 'controller' : 'broker';
  // 'listNodes' is the name of this call in Kafka's timeout messages.
  const described = yield* admin.call('listNodes', 'DescribeCluster', { endpointType, includeFencedBrokers });
  throwIfFailed(described);
  return described;
}

/**
 * Admin.unregisterBroker: removes a broker's registration. The client logs errors, except `unloggedErrors`.
 * @throws CallFailed
 */
export function* unregisterBroker(admin: AdminClient, brokerId: number): Waiting<void> {
  const answer = yield* admin.call('unregisterBroker', 'UnregisterBroker', { brokerId });
  if (!unloggedErrors.has(answer.errorCode)) {
    const message = `Unregister broker request for broker ID ${brokerId} failed: ${exceptionOf(answer).message}`;
    const logger = 'org.apache.kafka.clients.admin.KafkaAdminClient';
    logWithPrefix(admin.identity, 'ERROR', message, logger);
  }
  throwIfFailed(answer);
}
