import { partitionText } from '../../../base/protocol/topicPartition';
import type { ClusterNode } from '../../../sim/model/cluster';
import type { RecordOf, RecordType } from '../../../sim/model/records';
import type { StoredCluster } from '../../../sim/model/storedCluster';
import { NotFoundError } from './notFoundError';

/** What an id in a check must name. */
export type NodeKind = 'broker' | 'controller';

function* pastRecords<Type extends RecordType>(view: StoredCluster, type: Type): Iterable<RecordOf<Type>> {
  for (const { record } of view.past.records({ type })) yield record as RecordOf<Type>;
}

/** The largest number of partitions that a topic with this name has had. It is 0 if there never was such a topic. */
function mostPartitions(view: StoredCluster, name: string): number {
  const topic = view.topic(name);
  let count = topic ? view.partitionCount(topic) : 0;
  for (const { topicId, name: pastName } of [...pastRecords(view, 'TopicRecord')]) {
    if (pastName !== name || topicId === topic?.topicId) continue;
    for (const { record } of view.past.records({ type: 'PartitionRecord', topicId }))
      if (record.type === 'PartitionRecord') count = Math.max(count, record.partitionId + 1);
  }
  return count;
}

/** @throws NotFoundError if the cluster has never had this topic */
export function requireKnownTopic(view: StoredCluster, name: string): void {
  if (mostPartitions(view, name) === 0) throw new NotFoundError(['there is no topic {0}', name]);
}

/**
 * Selects the topics of a list such as "orders,payments". An empty list selects all topics.
 * @throws NotFoundError if the cluster has never had one of them
 */
export function topicFilter(view: StoredCluster, list: string): (topic: string) => boolean {
  if (list === '') return () => true;
  const names = list.split(',');
  for (const name of names) requireKnownTopic(view, name);
  return (topic) => names.includes(topic);
}

/** @throws NotFoundError if the cluster has never had a topic or a partition with this name */
export function requireKnownTopicOrPartition(view: StoredCluster, name: string): void {
  const [, topic, number] = /^(.+)-(0|[1-9]\d{0,8})$/.exec(name) ?? [];
  if (topic === undefined || mostPartitions(view, name) > 0) {
    requireKnownTopic(view, name);
    return;
  }
  requireKnownTopic(view, topic);
  if (Number(number) >= mostPartitions(view, topic))
    throw new NotFoundError(['there is no partition {0}', partitionText({ topic, partition: Number(number) })]);
}

/** @throws NotFoundError if the cluster has never had such a node */
export function requireKnownNode(view: StoredCluster, kind: NodeKind | 'node', id: string): void {
  // With ZooKeeper, every broker can become the controller.
  const otherRole = kind === 'broker' ? 'controller' : kind === 'controller' && hasAlwaysUsedKraft(view) && 'broker';
  const matches = (node: Pick<ClusterNode, 'id' | 'role'>) => String(node.id) === id && node.role !== otherRole;
  if (view.nodes().some(matches) || [...pastRecords(view, 'RegisterNodeRecord')].some(matches)) return;
  throw new NotFoundError([`there is no ${kind} {0}`, id]);
}

function hasAlwaysUsedKraft(view: StoredCluster): boolean {
  return view.controller.quorum.brokersUseKraft && view.migration().phase === 'not-started';
}
