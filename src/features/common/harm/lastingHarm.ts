import { type Cause, isByCommand } from '../../../sim/model/causes';
import type { HistoryEntry } from '../../../sim/model/history';
import type { AppendRecord, ClusterRecord, PartitionChangeRecord, ReplicaLogsRecord } from '../../../sim/model/records';
import type { StoredCluster } from '../../../sim/model/storedCluster';
import { isInternalTopic } from '../../../sim/model/topicNames';
import type { Harm } from './harm';
import { WeakerSettings } from './weakerSettings';

/** A topic as it was at the start. */
interface StartTopic {
  readonly name: string;
  readonly replicas: Map<number, readonly number[]>;
  /** The end of each partition that has records. */
  readonly endOffsets: Map<number, number>;
}

/** A command with such a record may be the reason for what a timer does later. */
const preparingRecords: readonly ClusterRecord['type'][] = ['NodeProcessRecord', 'FaultRecord', 'ConfigRecord'];

/**
 * The lasting harm that the history has done from `firstOffset` on, the worst first. It has each kind once for a topic.
 * Topics that came later do not count, and neither does the deletion of records that came later.
 */
export function lastingHarmSince(view: StoredCluster, firstOffset: number): readonly Harm[] {
  if (view.past.nextOffset() <= firstOffset) return [];
  const search = new HarmSearch(view, firstOffset);
  for (const entry of view.past.records()) {
    if (entry.offset < firstOffset) search.applyBeforeStart(entry);
    else search.apply(entry);
  }
  return search.result();
}

class HarmSearch {
  /** By their ids. A topic leaves when it is deleted. */
  private readonly topics = new Map<string, StartTopic>();
  private readonly settings: WeakerSettings;
  private readonly deletedTopics: Harm[] = [];
  private readonly removals: Harm[] = [];
  private readonly smallerPartitions = new Map<string, Harm>();
  private readonly preparations: Pick<HistoryEntry, 'offset' | 'cause'>[] = [];
  private brokersOfTopics: ReadonlyMap<string, ReadonlySet<number>> | undefined;

  constructor(
    private readonly view: StoredCluster,
    private readonly firstOffset: number,
  ) {
    this.settings = new WeakerSettings(view);
  }

  applyBeforeStart(entry: HistoryEntry): void {
    const { record } = entry;
    this.settings.applyBeforeStart(entry);
    if (record.type === 'TopicRecord' && !isInternalTopic(record.name))
      this.topics.set(record.topicId, { name: record.name, replicas: new Map(), endOffsets: new Map() });
    if (record.type === 'RemoveTopicRecord' || isDeletionMark(record)) this.topics.delete(record.topicId);
    if (record.type === 'AppendRecord') this.noteAppend(record);
    if (record.type === 'PartitionRecord' || record.type === 'PartitionChangeRecord') {
      const replicas = lastingReplicas(record);
      if (replicas) this.topics.get(record.topicId)?.replicas.set(record.partitionId, replicas);
    }
  }

  apply(entry: HistoryEntry): void {
    const { record, cause } = entry;
    this.brokersOfTopics ??= new Map(
      Array.from(this.topics.values(), ({ name, replicas }) => [name, new Set([...replicas.values()].flat())]),
    );
    this.settings.apply(entry, this.brokersOfTopics);
    if (isByCommand(cause) && preparingRecords.includes(record.type)) this.preparations.push(entry);
    const topic = 'topicId' in record ? this.topics.get(record.topicId) : undefined;
    if (!topic) return;
    if (record.type === 'ReplicaLogsRecord') this.noteRemoval(topic, record, cause);
    if (record.type === 'PartitionChangeRecord') this.noteReplicas(topic, record, cause);
    if (record.type === 'RemoveTopicRecord' || isDeletionMark(record)) {
      const { name } = topic;
      this.topics.delete(record.topicId);
      this.deletedTopics.push({ kind: 'topic-deleted', topic: name, what: ['the topic {0} was deleted', name], cause });
    }
  }

  result(): readonly Harm[] {
    const remaining = Array.from(this.topics.values(), ({ name }) => name);
    const others = [
      ...remaining.flatMap((name) => this.firstLossIn(name) ?? []),
      ...this.removals,
      ...this.smallerPartitions.values(),
      ...this.settings.all,
    ].filter(({ topic }) => remaining.includes(topic));
    const keyOf = ({ kind, topic, setting }: Harm) => [kind, topic, setting?.name, setting?.value].join(' ');
    const keys = others.map(keyOf);
    return [...this.deletedTopics, ...others.filter((harm, at) => keys.indexOf(keyOf(harm)) === at)];
  }

  private noteAppend({ topicId, partitionId, lastOffset }: AppendRecord): void {
    this.topics.get(topicId)?.endOffsets.set(partitionId, lastOffset + 1);
  }

  private noteRemoval({ name: topic, endOffsets }: StartTopic, record: ReplicaLogsRecord, cause: Cause): void {
    const { deletion, compaction, partitionId } = record;
    const endOffset = endOffsets.get(partitionId) ?? 0;
    const isDeletion = deletion !== undefined && deletion.fromOffset < Math.min(endOffset, deletion.endOffset);
    if (isDeletion && !deletion.config) {
      const what = ['records of {0} were deleted', `${topic}-${partitionId}`] as const;
      this.removals.push({ kind: 'records-deleted', topic, what, cause });
      return;
    }
    const isCompaction = compaction !== undefined && compaction.records > 0 && endOffset > 0;
    if (!isDeletion && !isCompaction) return;
    // Under the settings of the start, Kafka does only what it was asked to do.
    const weaker =
      this.settings.find(topic, deletion?.config?.name ?? '') ?? this.settings.find(topic, 'cleanup.policy');
    if (!weaker?.setting) return;
    const { setting } = weaker;
    const what = ['Kafka removed records of {0} because of {1}', topic, `${setting.name}=${setting.value}`] as const;
    this.removals.push({ kind: 'records-expired', topic, what, cause: weaker.cause, setting });
  }

  private noteReplicas({ name: topic, replicas }: StartTopic, record: PartitionChangeRecord, cause: Cause): void {
    const [old, now] = [replicas.get(record.partitionId)?.length ?? 0, lastingReplicas(record)?.length];
    const name = `${topic}-${record.partitionId}`;
    if (now === undefined) return;
    if (now >= old) this.smallerPartitions.delete(name);
    else if (isByCommand(cause) || !this.smallerPartitions.has(name)) {
      const what = ['{0} has fewer replicas: {1} instead of {2}', name, now, old] as const;
      this.smallerPartitions.set(name, { kind: 'fewer-replicas', topic, what, cause });
    }
  }

  private firstLossIn(name: string): Harm | undefined {
    const { view } = this;
    const topic = view.topic(name);
    if (!topic || view.ledger.lostCounts((each) => each === name).size === 0) return undefined;
    for (const { fate, lostBy } of view.ledger.notableFates(topic)) {
      if (fate !== 'lost' || !lostBy || lostBy.record < this.firstOffset) continue;
      const { cause } = lostBy;
      const after = isByCommand(cause) ? undefined : this.preparations.findLast(({ offset }) => offset < lostBy.record);
      const what = ['{0} has lost acknowledged records', name] as const;
      return { kind: 'records-lost', topic: name, what, cause, after: after?.cause };
    }
    return undefined;
  }
}

/** With ZooKeeper, a marked topic goes as soon as all its brokers run. */
const isDeletionMark = (record: ClusterRecord): record is Extract<ClusterRecord, { type: 'TopicDeletionRecord' }> =>
  record.type === 'TopicDeletionRecord' && record.mark === undefined;

/** The replicas after the end of a running reassignment. Undefined if the record does not change them. */
function lastingReplicas(
  record: Pick<PartitionChangeRecord, 'replicas' | 'removingReplicas'>,
): readonly number[] | undefined {
  return record.replicas?.filter((id) => !record.removingReplicas?.includes(id));
}
