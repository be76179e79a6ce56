import type { Topic } from '../../sim/model/cluster';
import type { HistoryEntry } from '../../sim/model/history';
import type { DeletedRecords } from '../../sim/model/ledger';
import { isInternalTopic } from '../../sim/model/topicNames';
import { history } from './history';
import { ledgerBatch, ledgerRows } from './ledgerRows';
import { LossCauses } from './losses';
import { remainingIfIntact } from './lostRecords';
import { RemovalCauses } from './removals';
import type { StateView } from './stateView';

/** See `Ledger.deletedRecords`. The batches of a deleted topic stay in the file. */
export function deletedRecords(view: StateView): readonly DeletedRecords[] {
  const topics = view
    .sql(`SELECT key, (SELECT data ->> 'topicId' FROM record WHERE offset =
        (SELECT record FROM batch WHERE topic = key LIMIT 1)) AS topicId
      FROM (SELECT DISTINCT topic AS key FROM batch)`)
    .all() as Pick<Topic, 'key' | 'topicId'>[];
  return topics.flatMap(({ key, topicId }) => deletionsIn(view, key, pastOf(view, topicId)));
}

interface Past {
  name: string;
  /** With ZooKeeper, this is the mark. The topic then goes as soon as all its brokers run. */
  topicDeletion: HistoryEntry | undefined;
  /** The offsets in the history of the deletions that a client has asked for. */
  readonly requests: Set<number>;
  readonly acknowledged: Set<string>;
  readonly losses: LossCauses;
  readonly removals: RemovalCauses;
}

function pastOf(view: StateView, topicId: string): Past {
  const past: Past = {
    name: '',
    topicDeletion: undefined,
    requests: new Set(),
    acknowledged: new Set(),
    losses: new LossCauses(),
    removals: new RemovalCauses(topicId),
  };
  for (const entry of history(view, { topicId })) {
    const { record } = entry;
    if (record.type === 'TopicRecord') past.name = record.name;
    if (record.type === 'RemoveTopicRecord') return { ...past, topicDeletion: past.topicDeletion ?? entry };
    if (record.type === 'TopicDeletionRecord' && record.mark !== 'removed')
      past.topicDeletion = record.mark === 'missed' ? undefined : entry;
    if (record.type === 'ReplicaLogsRecord' && record.deletion && !record.deletion.config)
      past.requests.add(entry.offset);
    if (record.type === 'AcknowledgeRecord' || (record.type === 'AppendRecord' && record.acknowledged))
      past.acknowledged.add(`${record.partitionId} ${record.leaderEpoch} ${record.baseOffset}`);
    past.losses.apply(entry);
    past.removals.apply(entry);
  }
  return past;
}

function deletionsIn(view: StateView, key: number, past: Past): readonly DeletedRecords[] {
  const { name: topic, topicDeletion, requests, losses, removals } = past;
  if (isInternalTopic(topic) || (!topicDeletion && requests.size === 0)) return [];
  const withTopic = topicDeletion && { record: topicDeletion.offset, cause: topicDeletion.cause };
  const deletions = new Map<string, DeletedRecords>();
  for (const row of ledgerRows(view, { key })) {
    const batch = ledgerBatch({ ...row, records: null });
    const { partition, leaderEpoch, baseOffset, lastOffset } = batch;
    if (batch.control !== 'none' || !past.acknowledged.has(`${partition} ${leaderEpoch} ${baseOffset}`)) continue;
    const isLost = losses.isGivenUp(batch) && losses.causeOf(batch) !== undefined;
    const remaining = removals.hasCompaction ? remainingIfIntact(view, key, batch) : [];
    for (let offset = baseOffset; offset <= lastOffset; offset++) {
      const event = removals.deletion(batch, offset) ?? (isLost ? undefined : withTopic);
      if (!event || (event !== withTopic && !requests.has(event.record))) continue;
      const { record, cause } = event;
      if ((removals.compaction(remaining, offset)?.record ?? Infinity) < record) continue;
      const id = `${partition} ${record}`;
      const count = (deletions.get(id)?.count ?? 0) + 1;
      deletions.set(id, { topic, partition, record, cause, count, isWithTopic: event === withTopic });
    }
  }
  return [...deletions.values()];
}
