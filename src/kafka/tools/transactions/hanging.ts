import { isFailure } from '../../../base/protocol/errors';
import { brokerIdList } from '../../../base/protocol/fields';
import { mapWaiting, type Waiting } from '../../../base/waiting';
import { resultOrFailure } from '../../clients/admin/outcomes';
import { describeTopics, listTopics } from '../../clients/admin/topics';
import { describeProducers, describeTransaction, listTransactions } from '../../clients/admin/transactions';
import type { AdminClient } from '../../clients/adminClient';
import type { CommandOf } from './options';
import { requestFailed } from './requestFailed';

/** One minute. --max-transaction-timeout and the output of find-hanging use minutes. */
export const minuteMs = 60_000;

/**
 * Finds producers with an open transaction that the coordinator does not know (KIP-664). A producer counts only if its
 * last write to the partition is older than --max-transaction-timeout. Each result has the partition and the producer's
 * state there. @throws ToolExit if a request fails
 */
export function* hangingTransactions(
  admin: AdminClient,
  { topic, partition, brokerId, maxTransactionTimeoutMinutes }: CommandOf<'find-hanging'>,
  nowMs: number,
) {
  // Kafka does not check that a given partition exists, or that the broker has a replica of it.
  const targets =
    topic !== undefined && partition !== undefined
      ? [{ topic, partition }]
      : yield* partitionsOf(admin, topic, brokerId);
  const candidates = (yield* mapWaiting(targets, function* (target) {
    const producers = yield* resultOrFailure(() => describeProducers(admin, target, brokerId));
    if (isFailure(producers)) {
      const brokerText = brokerId === undefined ? 'Optional.empty' : `Optional[${brokerId}]`;
      throw requestFailed(
        `Failed to describe producers for ${targets.length} partitions on broker ${brokerText}`,
        producers,
      );
    }
    return producers
      .filter(({ currentTxnStartOffset: start = -1, lastTimestamp = -1 }) => {
        return start >= 0 && nowMs - lastTimestamp > maxTransactionTimeoutMinutes * minuteMs;
      })
      .map((producer) => ({ ...target, ...producer }));
  })).flat();
  if (candidates.length === 0) return [];
  const knownToCoordinators = yield* openPartitions(admin, [
    ...new Set(candidates.map(({ producerId }) => producerId)),
  ]);
  return candidates.filter((each) => !knownToCoordinators.has(`${each.producerId} ${each.topic}-${each.partition}`));
}

/** The partitions of one topic or of all topics. With `brokerId`, only those that have a replica on this broker. */
function* partitionsOf(admin: AdminClient, topic: string | undefined, brokerId: number | undefined) {
  const names = topic === undefined ? (yield* listTopics(admin)).map(({ name }) => name) : [topic];
  const descriptions = yield* describeTopics(admin, names, (lazyTopics) => [...lazyTopics]);
  const failed = descriptions.find(({ errorCode }) => errorCode !== 'NONE');
  if (failed) throw requestFailed(`Failed to describe ${names.length} topics`, failed);
  return descriptions.flatMap(({ name, partitions }) =>
    partitions
      .filter(({ replicas }) => brokerId === undefined || brokerIdList(replicas).includes(brokerId))
      .map(({ partition }) => ({ topic: name, partition })),
  );
}

/** The partitions in the transactions that coordinators know for these producers, as "producerId topic-partition". */
function* openPartitions(admin: AdminClient, producerIds: readonly number[]): Waiting<ReadonlySet<string>> {
  const known = new Set<string>();
  const listed = yield* resultOrFailure(() => listTransactions(admin, { producerIds }));
  if (isFailure(listed)) throw requestFailed(`Failed to list transactions for ${producerIds.length} producers`, listed);
  for (const { transactionalId } of listed) {
    const description = yield* resultOrFailure(() => describeTransaction(admin, transactionalId));
    if (isFailure(description)) {
      if (description.errorCode === 'TRANSACTIONAL_ID_NOT_FOUND') continue;
      throw requestFailed(`Failed to describe ${listed.length} transactions`, description);
    }
    for (const { topic, partitions } of description.topics)
      for (const partition of partitions) known.add(`${description.producerId} ${topic}-${partition}`);
  }
  return known;
}
