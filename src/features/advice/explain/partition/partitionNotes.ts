import { partitionText } from '../../../../base/protocol/topicPartition';
import { countPhrase, type Phrase } from '../../../../base/text/phrase';
import { leaderLog, openTransactions, transactionalBatches } from '../../../../sim/log/read';
import { hasActiveLeader } from '../../../../sim/log/replication';
import type { Partition } from '../../../../sim/model/cluster';
import type { LossEvent } from '../../../../sim/model/ledger';
import type { StoredCluster } from '../../../../sim/model/storedCluster';
import { offsetsTopic } from '../../../../sim/model/topicNames';
import { nextHighWatermark } from '../../../../sim/rules/highWatermark';
import { lossReason } from '../../../../sim/story/lossText';
import { offsetProblems } from '../../../common/findings/offsetProblems';
import { hangingFollowers } from '../../../common/obstacles/blockedWrites';
import { automaticCreation } from '../cluster/topicOrigin';
import { lostAfterReading } from './lostAfterReading';

/** Facts of a partition that its leader and its ISR do not show. */
export function partitionNotes(view: StoredCluster, state: Partition): readonly Phrase[] {
  const { topic, partition, leaderEpoch } = state;
  // The search reads the whole offsets topic, and a loss comes with a new leader epoch.
  const losses =
    leaderEpoch > 0 ? lostAfterReading(view, (each) => each.topic === topic && each.partition === partition) : [];
  const lostCommits = topic === offsetsTopic ? offsetProblems(view).filter(({ kind }) => kind === 'lost') : [];
  return [
    ...automaticCreation(view, view.topic(topic)!),
    ...lossNotes(view, [state]),
    ...losses,
    ...lostCommits.map(({ sentences }) => sentences[0]!),
    ...openTransactionNotes(view, state),
    ...idleWatermarkNotes(view, state),
  ];
}

/** How many acknowledged records these partitions of one topic have lost, and why. */
export function lossNotes(view: StoredCluster, partitions: readonly Partition[]): readonly Phrase[] {
  const topic = view.topic(partitions[0]?.topic ?? '');
  if (!topic || view.ledger.lostCounts((name) => name === topic.name).size === 0) return [];
  const numbers = new Set(partitions.map(({ partition }) => partition));
  const losses = new Map<number, { readonly name: string; readonly lostBy: LossEvent; readonly count: number }>();
  for (const { partition, lostBy, count } of view.ledger.fateRuns(topic)) {
    if (!lostBy || !numbers.has(partition.partition)) continue;
    const key = lostBy.record * view.partitionCount(topic) + partition.partition;
    losses.set(key, { name: partitionText(partition), lostBy, count: (losses.get(key)?.count ?? 0) + count });
  }
  return [...losses.values()].map(({ name, lostBy, count }) => [
    '{0} has lost {1} after an acknowledgement: {2}.',
    name,
    countPhrase(count, 'record'),
    lossReason(lostBy),
  ]);
}

/** Says which transaction stops consumers with read_committed. */
export function openTransactionNotes(view: StoredCluster, partition: Partition): readonly Phrase[] {
  const log = leaderLog(view, partition);
  const [oldest] = openTransactions(transactionalBatches(view, partition, log));
  if (!oldest) return [];
  const [producerId, firstOffset] = oldest;
  const name = partitionText(partition);
  const owner = view.transactions().find((each) => each.producerId === producerId);
  const isKnown = owner?.partitions.some((each) => partitionText(each) === name);
  return [
    [
      isKnown
        ? 'Consumers with read_committed stop at offset {0} of {1}, because the transaction {2} is open.'
        : 'Consumers with read_committed stop at offset {0} of {1}. A transaction of {2} hangs without a coordinator.',
      Math.max(firstOffset, log.startOffset),
      name,
      owner?.transactionalId ?? ['producer {0}', producerId],
    ],
  ];
}

/** Says why records that the whole ISR has are not readable (KAFKA-13091). */
export function idleWatermarkNotes(view: StoredCluster, partition: Partition): readonly Phrase[] {
  const { replicas, isr } = partition;
  if (view.profile.raisesHighWatermarkOnShrink || isr.length === replicas.length) return [];
  if (!hasActiveLeader(view, partition) || hangingFollowers(view, partition).length > 0) return [];
  const log = leaderLog(view, partition);
  const unreadable = nextHighWatermark(log, isr, view.replicaLogs(partition)) - log.highWatermark;
  if (unreadable === 0) return [];
  const fact: Phrase = [
    'Consumers cannot read {1} of {0} that the whole ISR has: the high watermark stands at offset {2}.',
    partitionText(partition),
    countPhrase(unreadable, 'record'),
    log.highWatermark,
  ];
  return [['{0} After a follower has left the ISR, this release moves it only with the next write.', fact]];
}
