import type { Uuid } from '../../../base/protocol/fields';
import type { DescribeQuorumPartitionData, Listener } from '../../../base/protocol/messages/quorum';
import type { Waiting } from '../../../base/waiting';
import type { AdminClient } from '../adminClient';
import { throwIfFailed } from '../callFailures';

/**
 * The state of the KRaft quorum as its leader reports it, with the listeners of each voter by node id
 * (org.apache.kafka.clients.admin.QuorumInfo).
 */
export interface QuorumInfo extends DescribeQuorumPartitionData {
  readonly listeners: ReadonlyMap<number, readonly Listener[]>;
}

const metadataPartition = { topicName: '__cluster_metadata', partitions: [{ partitionIndex: 0 }] };

/** The cluster id is optional in the requests that add or remove a voter. */
const noClusterId = null;

/** Admin.describeMetadataQuorum. @throws CallFailed */
export function* describeMetadataQuorum(admin: AdminClient): Waiting<QuorumInfo> {
  const request = { topics: [metadataPartition] };
  const answer = yield* admin.call('describeMetadataQuorum', 'DescribeQuorum', request);
  throwIfFailed(answer);
  const partition = answer.topics[0]!.partitions[0]!;
  throwIfFailed(partition);
  return { ...partition, listeners: new Map(answer.nodes.map(({ nodeId, listeners }) => [nodeId, listeners])) };
}

/** Admin.addRaftVoter. @throws CallFailed */
export function* addRaftVoter(
  admin: AdminClient,
  voterId: number,
  voterDirectoryId: Uuid,
  listeners: readonly Listener[],
): Waiting<void> {
  const request = { clusterId: noClusterId, timeoutMs: admin.timeoutMs, voterId, voterDirectoryId, listeners };
  throwIfFailed(yield* admin.call('addRaftVoter', 'AddRaftVoter', request));
}

/** Admin.removeRaftVoter. @throws CallFailed */
export function* removeRaftVoter(admin: AdminClient, voterId: number, voterDirectoryId: Uuid): Waiting<void> {
  const request = { clusterId: noClusterId, voterId, voterDirectoryId };
  throwIfFailed(yield* admin.call('removeRaftVoter', 'RemoveRaftVoter', request));
}
