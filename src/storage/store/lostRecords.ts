import { hasOldEffect } from '../../base/oldEffects';
import { CorruptBatchError } from '../../base/protocol/recordBatch';
import { unlessThrown } from '../../base/unlessFailed';
import { leaderLog } from '../../sim/log/read';
import type { Partition, Topic } from '../../sim/model/cluster';
import {
  type DeletedTopicLoss,
  hasOldChecks,
  type Ledger,
  type LedgerBatch,
  type LossEvent,
} from '../../sim/model/ledger';
import type { ReplicaLog } from '../../sim/model/log';
import type { LossesByEpoch } from '../../sim/model/lossesByEpoch';
import { isInternalTopic } from '../../sim/model/topicNames';
import { fateOf } from '../../sim/rules/fate';
import { epochRanges } from '../../sim/rules/lineage';
import { DecidingLogs } from './decidingLogs';
import type { EpochOffset, Gap } from './emptyGaps';
import { history } from './history';
import { ledgerBatch, ledgerRows } from './ledgerRows';
import { type BatchPlace, descendsFrom, LossCauses } from './losses';
import { recordFates } from './recordFates';
import { type RemainingRecords, type RemovalCauses, remainingRecordsOf } from './removals';
import { type BatchRow, batchFromRow } from './rows';
import type { StateView } from './stateView';
import { storedPast, type TopicPast } from './topicPast';
import { TransactionEnds } from './transactionEnds';

type MissingBatch = BatchPlace & Pick<LedgerBatch, 'lastOffset'>;
const placeColumns =
  'partition, record, leader_epoch AS leaderEpoch, base_offset AS baseOffset, last_offset AS lastOffset';

/**
 * Counts the records with the fate 'lost'. A topic's key is its numeric id in the SQLite tables. Without a loss, the
 * function reads no batch of records.
 * @param isCounted selects topics by name
 */
export function lostRecords(
  view: StateView,
  pastOf: (topic: Topic) => TopicPast,
  isCounted = (name: string): boolean => !isInternalTopic(name),
): LossesByEpoch {
  const counts = new Map<string, ReadonlyMap<number, number>>();
  const pasts = new Map<number, TopicPast>();
  const rows = view.sql('SELECT DISTINCT topic, partition FROM acknowledged').all();
  for (const { topic: topicKey, partition: partitionId } of rows as { topic: number; partition: number }[]) {
    const topic = view.topicByKey(topicKey);
    const partition = isCounted(topic.name) ? view.partition(topic, partitionId) : undefined;
    if (!pasts.has(topicKey)) pasts.set(topicKey, pastOf(topic));
    const byEpoch = partition && countLostRecords(view, partition, pasts.get(topicKey)!);
    if (byEpoch?.size) counts.set(`${topicKey}-${partitionId}`, byEpoch);
  }
  return counts;
}

function countLostRecords(view: StateView, partition: Partition, past: TopicPast): ReadonlyMap<number, number> {
  const logs = new DecidingLogs(view, partition, past);
  const byEpoch = new Map<number, number>();
  const add = ({ leaderEpoch }: Pick<LedgerBatch, 'leaderEpoch'>, count: number): void => {
    if (count > 0) byEpoch.set(leaderEpoch, (byEpoch.get(leaderEpoch) ?? 0) + count);
  };
  // The records of such a transaction are in no gap.
  if (new TransactionEnds(view, partition).hasLostCommit(logs.undisputed)) {
    for (const { batch, fate } of recordFates(view, view.topicByKey(partition.topicKey), past))
      if (fate === 'lost' && batch.partition === partition.partition) add(batch, 1);
    return byEpoch;
  }
  const batchesInGap = view.sql(
    `SELECT ${placeColumns} FROM batch JOIN acknowledged USING (topic, partition, leader_epoch, base_offset)
     WHERE topic = ? AND partition = ? AND control = 'none'
     AND (leader_epoch, base_offset) >= (?, ?) AND (leader_epoch, base_offset) < (?, ?)`,
  );
  for (const gap of gaps(logs.undisputed)) {
    if (past.emptyGaps?.has(partition.partition, gap)) continue;
    const { from, to } = gap;
    const rows = batchesInGap.all(
      partition.topicKey,
      partition.partition,
      from.epoch,
      from.offset,
      to.epoch,
      to.offset,
    );
    if (rows.length === 0) past.emptyGaps?.add(partition.partition, gap);
    for (const batch of rows as MissingBatch[])
      if (!logs.logOf(batch))
        add(batch, lostCount(view, partition.topicKey, { ...batch, isAcknowledged: true }, past.removals()));
  }
  return byEpoch;
}

/** The number of lost records in a batch that no possible leader has. */
function lostCount(
  view: StateView,
  topicKey: number,
  batch: MissingBatch & Pick<LedgerBatch, 'isAcknowledged'>,
  removals: RemovalCauses,
): number {
  const { baseOffset, lastOffset, isAcknowledged } = batch;
  const remaining = removals.hasCompaction ? remainingIfIntact(view, topicKey, batch) : [];
  const isLost = (offset: number): boolean =>
    fateOf({ offset, isAcknowledged, isAborted: false }, undefined, () => ({
      deletedAt: removals.deletion(batch, offset)?.record,
      compactedAt: removals.compaction(remaining, offset)?.record,
    })) === 'lost';
  // A deletion removes the first records. Without a compaction, the others have the fate of the first one that remains.
  const firstOffset = Math.max(baseOffset, removals.deletedBelow(batch));
  if (remaining[0]) return [...remaining[0].offsets].filter(isLost).length;
  return isLost(firstOffset) ? Math.max(0, lastOffset + 1 - firstOffset) : 0;
}

export function remainingIfIntact(view: StateView, topicKey: number, batch: BatchPlace): readonly RemainingRecords[] {
  const { partition, leaderEpoch, baseOffset } = batch;
  const row = view
    .sql('SELECT * FROM batch WHERE topic = ? AND partition = ? AND leader_epoch = ? AND base_offset = ?')
    .get(topicKey, partition, leaderEpoch, baseOffset) as BatchRow;
  return (
    unlessThrown(CorruptBatchError, () => remainingRecordsOf(view, { topicKey, partition }, batchFromRow(row))) ?? []
  );
}

/** See `Ledger.lossAt`. It needs at most two index searches for each leader epoch. */
export function lossAt(
  view: StateView,
  past: TopicPast,
  partition: Partition,
  offset: number,
  leaderEpoch: number,
): ReturnType<Ledger['lossAt']> {
  const lastBatchUpTo = view.sql(`SELECT ${placeColumns} FROM batch WHERE topic = ? AND partition = ?
    AND (leader_epoch, base_offset) <= (?, ?) ORDER BY leader_epoch DESC, base_offset DESC LIMIT 1`);
  for (let epoch = leaderEpoch < 0 ? partition.leaderEpoch : leaderEpoch; epoch >= Math.max(0, leaderEpoch); ) {
    const batch = lastBatchUpTo.get(partition.topicKey, partition.partition, epoch, offset) as MissingBatch | undefined;
    if (!batch || batch.leaderEpoch < leaderEpoch) break;
    const hasOffset = batch.baseOffset <= offset && offset <= batch.lastOffset;
    const isMissing = hasOffset && !descendsFrom(leaderLog(view, partition), batch);
    const event = isMissing && isFinal(view, past.losses(), batch) && past.losses().causeOf(batch);
    if (event) return { event, leaderEpoch: batch.leaderEpoch };
    epoch = Math.min(epoch - 1, batch.leaderEpoch);
  }
  return undefined;
}

function isFinal(view: StateView, losses: LossCauses, batch: BatchPlace): boolean {
  return hasOldEffect(view, 'ledgerCallsLossEarly') || losses.isGivenUp(batch);
}

/** The deleted topics that had lost records before their deletion. Only their batches and their history remain. */
export function* lossesOfDeletedTopics(view: StateView): Iterable<DeletedTopicLoss> {
  const topics = view
    .sql(`SELECT key, (SELECT data ->> 'topicId' FROM record WHERE offset =
        (SELECT record FROM batch WHERE topic = key LIMIT 1)) AS topicId
      FROM (SELECT DISTINCT topic AS key FROM batch EXCEPT SELECT key FROM topic)`)
    .all() as Pick<Topic, 'key' | 'topicId'>[];
  const hasOldRule = hasOldEffect(view, 'deletionHidesLossByLeader');
  for (const { key, topicId } of topics) {
    const losses = new LossCauses();
    const acknowledged = new Set<string>();
    let name = '';
    for (const entry of history(view, { topicId })) {
      const { record } = entry;
      if (record.type === 'TopicRecord') name = record.name;
      if (record.type === 'RemoveTopicRecord') break;
      if (record.type === 'AcknowledgeRecord' || (record.type === 'AppendRecord' && record.acknowledged))
        acknowledged.add(`${record.partitionId} ${record.leaderEpoch} ${record.baseOffset}`);
      losses.apply(entry);
    }
    const past = storedPast(view, { name, topicId });
    const lostBy = new Map<number, LossEvent>();
    const transactions = new Map<number, TransactionEnds>();
    const lostCommitOf = (batch: LedgerBatch): LossEvent | undefined => {
      const { partition } = batch;
      const log = batch.isTransactional && !hasOldChecks(view) ? losses.decidingLog(partition) : undefined;
      if (!log || !descendsFrom(log, batch)) return undefined;
      if (!transactions.has(partition))
        transactions.set(partition, new TransactionEnds(view, { topicKey: key, partition }));
      const { lostCommit } = transactions.get(partition)!.endOf(batch, log);
      return lostCommit && losses.causeOf(lostCommit);
    };
    let lost = 0;
    for (const row of isInternalTopic(name) ? [] : ledgerRows(view, { key })) {
      const batch = ledgerBatch({ ...row, records: null });
      if (batch.control !== 'none') continue;
      const isMissing = isFinal(view, losses, batch) && (!hasOldRule || losses.isLostByOldRule(batch));
      const loss = isMissing ? losses.causeOf(batch) : lostCommitOf(batch);
      if (!loss) continue;
      const isAcknowledged = acknowledged.has(`${batch.partition} ${batch.leaderEpoch} ${batch.baseOffset}`);
      const count = lostCount(view, key, { ...batch, isAcknowledged }, past.removals());
      if (count > 0) lostBy.set(loss.record, loss);
      lost += count;
    }
    if (lost > 0) yield { topic: name, lost, lostBy: [...lostBy.values()] };
  }
}

function* gaps(log: ReplicaLog): Iterable<Gap> {
  let from: EpochOffset = { epoch: 0, offset: 0 };
  for (const { epoch, startOffset, endOffset } of epochRanges(log)) {
    yield { from, to: { epoch, offset: startOffset } };
    from = { epoch, offset: endOffset };
  }
  yield { from, to: { epoch: Number.MAX_SAFE_INTEGER, offset: 0 } };
}
