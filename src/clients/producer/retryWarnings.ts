import type { Failure } from '../../protocol/errors';
import { type ClientIdentity, logAs } from '../bootstrap';
import type { ClusterMetadata } from '../cluster';
import { exceptionOf } from '../exceptions';
import { clientVersions } from '../versions';

const sender = 'org.apache.kafka.clients.producer.internals.Sender';

/**
 * The log line of a producer that will retry a batch (Sender.completeBatch).
 * @param place the partition, such as "t-0"
 * @param left the number of remaining retries
 */
export function warnOfRetry(
  { correlationId, identity }: ClusterMetadata,
  failed: Failure,
  place: string,
  left: number,
): void {
  const warn = (message: string) => logAs(identity, 'WARN', message, sender);
  const { errorCode, errorMessage } = failed;
  const details = errorMessage === null ? '' : `. Error Message: ${errorMessage}`;
  warn(
    `Got error produce response with correlation id ${correlationId} on topic-partition ${place}, retrying ` +
      `(${left} attempts left). Error: ${errorCode}${details}`,
  );
  warnOfOldMetadata(identity, failed, place);
}

/** The log line for an error that calls for new metadata. It also follows the last attempt. */
export function warnOfOldMetadata(identity: ClientIdentity, failed: Failure, place: string): void {
  const warn = (message: string) => logAs(identity, 'WARN', message, sender);
  const { errorCode } = failed;
  if (errorCode === 'UNKNOWN_TOPIC_OR_PARTITION') {
    warn(
      `Received unknown topic or partition error in produce request on partition ${place}. The topic-partition may ` +
        `not exist or the user may not have Describe access to it`,
    );
  } else if (errorCode === 'NOT_LEADER_OR_FOLLOWER' || errorCode === 'NETWORK_EXCEPTION') {
    const { exception, message } = exceptionOf(failed);
    const { endsMetadataReason } = clientVersions[identity.environment.profile.toolVersion];
    warn(
      `Received invalid metadata error in produce request on partition ${place} due to ${exception}: ` +
        `${message}${endsMetadataReason} Going to request metadata update now`,
    );
  }
}

/** Like `warnOfRetry`, for a batch that is too large and will be split. This attempt does not count. */
export function warnOfSplit(
  { correlationId, identity }: ClusterMetadata,
  { errorCode }: Failure,
  place: string,
  left: number,
): void {
  const message =
    `Got error produce response in correlation id ${correlationId} on topic-partition ${place}, splitting ` +
    `and retrying (${left} attempts left). Error: ${errorCode}`;
  logAs(identity, 'WARN', message, sender);
}
