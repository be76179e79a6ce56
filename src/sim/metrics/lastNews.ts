import { metadataRecordTypes, unstoredRecordCount } from '../cluster/kraft/metadataLog';
import { type ClusterNode, noLeader } from '../model/cluster';
import { isolatedSinceMs, unlinkedSinceMs } from '../model/linkedNodes';
import { isController } from '../model/liveness';
import type { ClusterRecord, RecordType } from '../model/records';
import type { ClusterView } from '../model/turn';

/** The counts of the whole cluster that a controller reports. */
export interface ClusterTotals {
  readonly topics: number;
  readonly partitions: number;
  readonly offline: number;
  readonly withoutPreferredLeader: number;
  readonly activeBrokers: number;
  readonly fencedBrokers: number;
}

/** What a node last heard of the quorum. */
export interface KnownQuorum {
  readonly leaderId: number;
  readonly epoch: number;
  readonly endOffset: number;
}

/**
 * The cluster time (ms) since which cut links keep a node from the source of its metadata: the quorum's leader, or
 * ZooKeeper. Undefined if they do not.
 */
export function cutOffSinceMs(view: ClusterView, node: ClusterNode): number | undefined {
  const { quorum } = view.controller;
  if (!isController(node) && !quorum.brokersUseKraft) return node.sessionCutSinceMs;
  const leader = quorum.leader(view);
  const fromLeaderMs = unlinkedSinceMs(view, node.id, leader.id);
  const isolatedMs = isolatedSinceMs(view, node.id);
  if (fromLeaderMs === undefined) return leader.lostSinceMs === null ? undefined : isolatedMs;
  return isolatedMs ?? Math.max(fromLeaderMs, leader.sinceMs);
}

/** The cluster time (ms) since which no record of the metadata log has reached a node. Undefined if they reach it. */
export function lastNewsMs(view: ClusterView, node: ClusterNode): number | undefined {
  const cutMs = cutOffSinceMs(view, node);
  const { lostSinceMs } = view.controller.quorum.leader(view);
  return lostSinceMs === null ? cutMs : Math.min(lostSinceMs, cutMs ?? lostSinceMs);
}

/** The last leader that the quorum had at this cluster time (ms), and the end of its log at that time. */
export function quorumAt(view: ClusterView, timeMs: number): KnownQuorum {
  let known = { leaderId: noLeader, epoch: 0, unstored: 0 };
  for (const record of recordsUntil(view, ['ControllerChangeRecord'], timeMs)) {
    if (record.type !== 'ControllerChangeRecord') continue;
    const { controllerId, epoch, sinceMs, lostSinceMs = null, unlisted = 0 } = record;
    const unstored = unstoredRecordCount({ unlisted, sinceMs, lostSinceMs }, timeMs);
    known = { leaderId: controllerId === noLeader ? known.leaderId : controllerId, epoch, unstored };
  }
  const { leaderId, epoch, unstored } = known;
  return { leaderId, epoch, endOffset: view.countRecords(metadataRecordTypes, timeMs) + unstored };
}

const countedTypes: readonly RecordType[] = [
  'RegisterBrokerRecord',
  'BrokerRegistrationChangeRecord',
  'UnregisterBrokerRecord',
  'TopicRecord',
  'RemoveTopicRecord',
  'PartitionRecord',
  'PartitionChangeRecord',
];

/** The counts of the whole cluster at this cluster time (ms). */
export function totalsAt(view: ClusterView, timeMs: number): ClusterTotals {
  return totalsAfter(recordsUntil(view, countedTypes, timeMs));
}

/** The counts of a controller that has read only these records. */
export function totalsAfter(records: Iterable<ClusterRecord>): ClusterTotals {
  const isFencedById = new Map<number, boolean>();
  const topics = new Map<string, { leader: number; preferred: number | undefined }[]>();
  for (const record of records) {
    switch (record.type) {
      case 'RegisterBrokerRecord':
      case 'BrokerRegistrationChangeRecord':
        isFencedById.set(record.brokerId, record.fenced);
        break;
      case 'UnregisterBrokerRecord':
        isFencedById.delete(record.brokerId);
        break;
      case 'TopicRecord':
        topics.set(record.topicId, []);
        break;
      case 'RemoveTopicRecord':
        topics.delete(record.topicId);
        break;
      case 'PartitionRecord':
      case 'PartitionChangeRecord': {
        const partitions = topics.get(record.topicId) ?? [];
        const before = partitions[record.partitionId];
        const leader = record.leader ?? before?.leader ?? noLeader;
        partitions[record.partitionId] = { leader, preferred: record.replicas?.[0] ?? before?.preferred };
        break;
      }
    }
  }
  const partitions = [...topics.values()].flat();
  const fencedBrokers = [...isFencedById.values()].filter(Boolean).length;
  return {
    topics: topics.size,
    partitions: partitions.length,
    offline: partitions.filter(({ leader }) => leader === noLeader).length,
    withoutPreferredLeader: partitions.filter(({ leader, preferred }) => leader !== preferred).length,
    activeBrokers: isFencedById.size - fencedBrokers,
    fencedBrokers,
  };
}

/** The records up to a time. Commands may share one millisecond, so the records end at a cut of that millisecond. */
function recordsUntil(view: ClusterView, types: readonly RecordType[], untilMs: number): readonly ClusterRecord[] {
  const records: ClusterRecord[] = [];
  let countAtCut: number | undefined;
  for (const { record, timeMs } of view.history([...types, 'FaultRecord'])) {
    if (timeMs > untilMs) break;
    if (record.type !== 'FaultRecord') records.push(record);
    else if (record.kind === 'cut' && record.sinceMs === untilMs) countAtCut = records.length;
  }
  return records.slice(0, countAtCut);
}
