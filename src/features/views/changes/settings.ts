import { partitionText } from '../../../base/protocol/topicPartition';
import { durationPhrase } from '../../../base/text/durations';
import { somePartitions } from '../../../base/text/phrase';
import { noLeader, type Partition } from '../../../sim/model/cluster';
import type { ConfigRecord } from '../../../sim/model/records';
import type { StoredCluster } from '../../../sim/model/storedCluster';
import { isInternalTopic } from '../../../sim/model/topicNames';
import { overdueDeletionMs } from '../../../sim/timers/logTasks';
import { sizeLimitTexts } from '../../common/obstacles/sizeLimitText';
import type { Finding } from './finding';
import { type ClusterState, hasContinued } from './states';

/** What new settings do to records. The states of the partitions show the effect of min.insync.replicas. */
export function settingFindings(view: StoredCluster, before: ClusterState): readonly Finding[] {
  if (!hasContinued(view, before)) return [];
  const records: ConfigRecord[] = [];
  for (const { record } of view.past.records({ firstOffset: before.nextOffset, type: 'ConfigRecord' }))
    if (record.type === 'ConfigRecord') records.push(record);
  const oldTopics = new Set(before.topics.map(({ name }) => name));
  /** The partitions that have a new value for such a setting, of their topic or of the brokers. */
  const partitionsWith = (setting: RegExp): readonly Partition[] => {
    const changes = records.filter(({ name }) => setting.test(name));
    const isChanged = (topic: string) =>
      changes.some(({ resourceType, resourceName }) => resourceType === 'broker' || resourceName === topic);
    const topics = changes.length === 0 ? [] : view.topics();
    return topics
      .filter(({ name }) => oldTopics.has(name) && !isInternalTopic(name) && isChanged(name))
      .flatMap((topic) => view.partitions(topic).filter(({ leader }) => leader !== noLeader));
  };
  const refusals = sizeLimitTexts(view, partitionsWith(/^(?:max\.message|message\.max)\.bytes$/));
  return [
    ...refusals.map((text): Finding => ({ text, tone: 'bad' })),
    ...retentionFindings(view, partitionsWith(/^(?:log\.)?(?:retention\.ms|cleanup\.policy)$/)),
  ];
}

function retentionFindings(view: StoredCluster, partitions: readonly Partition[]): readonly Finding[] {
  const due = partitions
    .map((partition) => ({ partition, atMs: overdueDeletionMs(view, partition) }))
    .filter(({ atMs }) => Number.isFinite(atMs))
    .sort((one, other) => one.atMs - other.atMs);
  const [first] = due;
  if (!first) return [];
  const [which, wait] = [
    somePartitions(due.length, partitionText(first.partition)),
    durationPhrase(first.atMs - view.nowMs),
  ];
  return [{ text: ['In {1}, retention begins to delete records of {0}.', which, wait], tone: 'warning' }];
}
