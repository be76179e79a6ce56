import { decodeRecords } from '../../../base/protocol/records';
import { decodeGroupRecord } from '../../../sim/coordinators/groupRecords';
import { batchesOf } from '../../../sim/log/read';
import type { RecordOf, RecordType } from '../../../sim/model/records';
import type { StoredCluster } from '../../../sim/model/storedCluster';
import { offsetsTopic } from '../../../sim/model/topicNames';

/** The topics and groups that a tool has really changed, according to the history. Each list is sorted. */
export class DoneChanges {
  /** @param firstOffset the history's offset when the tool began */
  constructor(
    private readonly view: StoredCluster,
    private readonly firstOffset: number,
    private readonly tool: string,
  ) {}

  deletedTopics(): readonly string[] {
    return sorted(this.records('RemoveTopicRecord').map(({ name }) => name));
  }

  /** With ZooKeeper, a deletion waits until each broker has deleted its replicas. */
  markedTopics(): readonly string[] {
    const ids = this.records('TopicDeletionRecord').map(({ topicId }) => topicId);
    const marked = this.view.deletingTopics().filter(({ topicId }) => ids.includes(topicId));
    return sorted(marked.map(({ name }) => name));
  }

  topicsWithNewPartitions(): readonly string[] {
    const ids = new Set(this.records('PartitionRecord').map(({ topicId }) => topicId));
    const grown = this.view.topics().filter(({ topicId }) => ids.has(topicId));
    return sorted(grown.map(({ name }) => name));
  }

  /** Deleted groups, and those whose offsets were overwritten or deleted. */
  changedGroups(): readonly string[] {
    const { view } = this;
    const offsetsTopicId = view.topic(offsetsTopic)?.topicId;
    const groups: string[] = [];
    for (const { topicId, partitionId, leader, baseOffset, lastOffset } of this.records('AppendRecord')) {
      const partition = topicId === offsetsTopicId ? view.partitionById(topicId, partitionId) : undefined;
      const log = partition && view.replicaLogs(partition).get(leader);
      if (!log) continue;
      for (const batch of batchesOf(view, partition, log, baseOffset, lastOffset + 1)) {
        for (const { key, value } of decodeRecords(batch)) {
          const record = key && decodeGroupRecord(key, value);
          if (record) groups.push(record.group);
        }
      }
    }
    return sorted(groups);
  }

  /** Timers and other tools may have written to the history meanwhile. */
  private records<T extends RecordType>(type: T): readonly RecordOf<T>[] {
    return [...this.view.past.records({ type, firstOffset: this.firstOffset })]
      .filter(({ cause }) => cause.kind === 'command' && cause.words[0] === this.tool)
      .map(({ record }) => record as RecordOf<T>);
  }
}

const sorted = (names: readonly string[]): readonly string[] => [...new Set(names)].sort();
