import { type Cause, isByCommand } from '../../../sim/model/causes';
import type { HistoryEntry } from '../../../sim/model/history';
import type {
  AppendRecord,
  ClusterRecord,
  PartitionChangeRecord,
  PartitionRecord,
  ReplicaLogsRecord,
} from '../../../sim/model/records';
import type { StoredCluster } from '../../../sim/model/storedCluster';
import { isInternalTopic } from '../../../sim/model/topicNames';
import { applyChange, initialPartitionState, type PartitionState } from '../../../sim/story/partitionStory';
import type { Harm } from './harm';
import { WeakerSettings } from './weakerSettings';

/** A topic as it was at the start. */
interface StartTopic {
  readonly name: string;
  readonly replicas: Map<number, readonly number[]>;
  /** These follow the history. */
  readonly states: Map<number, PartitionState>;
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
  private readonly addedPartitions: Harm[] = [];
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
      this.topics.set(record.topicId, {
        name: record.name,
        replicas: new Map(),
        states: new Map(),
        endOffsets: new Map(),
      });
    if (deletesTopic(record)) this.topics.delete(record.topicId);
    if (record.type === 'AppendRecord') this.noteAppend(record);
    if (record.type === 'PartitionRecord' || record.type === 'PartitionChangeRecord') {
      const topic = this.topics.get(record.topicId);
      const replicas = topic && replicasAfter(topic, record);
      if (replicas) topic.replicas.set(record.partitionId, replicas);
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
    if (record.type === 'PartitionRecord') this.noteNewPartition(topic, record, cause);
    if (record.type === 'PartitionChangeRecord') this.noteReplicas(topic, record, cause);
    if (deletesTopic(record)) {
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
      ...this.addedPartitions,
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

  private noteNewPartition({ name: topic, replicas }: StartTopic, record: PartitionRecord, cause: Cause): void {
    if (replicas.has(record.partitionId)) return;
    const what = ['{0} got more partitions, so a key can go to another partition than before', topic] as const;
    this.addedPartitions.push({ kind: 'more-partitions', topic, what, cause });
  }

  private noteReplicas(topic: StartTopic, record: PartitionChangeRecord, cause: Cause): void {
    const [old, now] = [topic.replicas.get(record.partitionId)?.length ?? 0, replicasAfter(topic, record)?.length];
    const name = `${topic.name}-${record.partitionId}`;
    if (now === undefined || now >= old) this.smallerPartitions.delete(name);
    else if (record.replicas || record.removingReplicas) {
      const what = ['{0} has fewer replicas: {1} instead of {2}', name, now, old] as const;
      // A timer only finishes the reassignment that a command has begun.
      const begunBy = isByCommand(cause) ? cause : (this.smallerPartitions.get(name)?.cause ?? cause);
      this.smallerPartitions.set(name, { kind: 'fewer-replicas', topic: topic.name, what, cause: begunBy });
    }
  }

  private firstLossIn(name: string): Harm | undefined {
    const { view } = this;
    const topic = view.topic(name);
    if (!topic || view.ledger.lostCounts((each) => each === name).size === 0) return undefined;
    for (const { fate, lostBy } of view.ledger.fateRuns(topic)) {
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
const deletesTopic = (
  record: ClusterRecord,
): record is Extract<ClusterRecord, { type: 'RemoveTopicRecord' | 'TopicDeletionRecord' }> =>
  record.type === 'RemoveTopicRecord' || (record.type === 'TopicDeletionRecord' && record.mark === undefined);

/** Applies the record, and returns the replicas that the partition has when its reassignment has ended. */
function replicasAfter(
  { states }: StartTopic,
  record: PartitionRecord | PartitionChangeRecord,
): readonly number[] | undefined {
  const before = states.get(record.partitionId);
  const state =
    record.type === 'PartitionRecord' ? initialPartitionState(record) : before && applyChange(before, record);
  if (state) states.set(record.partitionId, state);
  return state?.replicas.filter((id) => !state.removingReplicas.includes(id));
}
