import type { JavaException } from '../../../base/jvm/exception';
import type { Profile } from '../../../base/profiles/profile';
import { type Failure, failure } from '../../../base/protocol/errors';
import type { PartitionProduceResponse } from '../../../base/protocol/messages/records';
import { exceptionOf, kafkaException } from '../exceptions';
import { type ClientVersion, clientVersions } from '../versions';

/** After these errors (InvalidMetadataException, or a timeout), a producer looks up the leader and retries. */
export const staleLeaderErrors: ReadonlySet<string> = new Set([
  'NOT_LEADER_OR_FOLLOWER',
  'UNKNOWN_TOPIC_OR_PARTITION',
  'UNKNOWN_TOPIC_ID',
  'REQUEST_TIMED_OUT',
  'LEADER_NOT_AVAILABLE',
  'FENCED_LEADER_EPOCH',
  'KAFKA_STORAGE_ERROR',
  'NETWORK_EXCEPTION',
]);

/** Errors after which a producer retries the batch (RetriableException). */
export const retriableErrors: ReadonlySet<string> = new Set([
  ...staleLeaderErrors,
  'CONCURRENT_TRANSACTIONS',
  'CORRUPT_MESSAGE',
  'NOT_ENOUGH_REPLICAS',
  'NOT_ENOUGH_REPLICAS_AFTER_APPEND',
  'UNKNOWN_LEADER_EPOCH',
]);

/**
 * Errors that report a gap between the producer's batches and those in the leader's log. An idempotent producer raises
 * its epoch and retries (TransactionManager.canRetry). A transactional one must abort.
 */
export const sequenceGapErrors: ReadonlySet<string> = new Set(['OUT_OF_ORDER_SEQUENCE_NUMBER', 'UNKNOWN_PRODUCER_ID']);

/** A broker's answer to a batch, with the errors of single records. */
export type BatchResult = Failure & Partial<Pick<PartitionProduceResponse, 'recordErrors' | 'baseOffset'>>;

/** The error of each record in a batch that was not written. */
export type RecordErrorLookup = (recordIndex: number) => JavaException;

/** The errors of the records in a failed batch (Sender.failBatch). Since 3.x each record can get its own error. */
export function exceptionByRecordIndex(
  { recordErrors = [], ...failed }: BatchResult,
  version: Profile['toolVersion'],
): RecordErrorLookup {
  const batchException = exceptionOf(failed);
  if (recordErrors.length === 0 || !clientVersions[version].reportsRecordErrors) return () => batchException;
  return (recordIndex) => {
    const recordError = recordErrors.find(({ batchIndex }) => batchIndex === recordIndex);
    // The typo "one more more" is Kafka's.
    if (!recordError)
      return kafkaException(
        'Failed to append record because it was part of a batch which had one more more invalid records',
      );
    // The response has only one error code. If several records failed, it may not fit all, so Kafka uses
    // INVALID_RECORD.
    const errorCode = recordErrors.length === 1 ? failed.errorCode : 'INVALID_RECORD';
    return exceptionOf(failure(errorCode, recordError.batchIndexErrorMessage ?? failed.errorMessage));
  };
}

/**
 * The error of a produce request without a response.
 * @param state 'disconnected' if the node closed the connection. Otherwise the producer closed it after its timeout
 */
export function disconnectError({ reportsRequestTimeouts }: ClientVersion, state: string, nodeId: number): Failure {
  const message = `Disconnected from node ${nodeId}`;
  return state === 'disconnected' || !reportsRequestTimeouts
    ? failure('NETWORK_EXCEPTION', message)
    : failure('REQUEST_TIMED_OUT', `${message} due to timeout`);
}
