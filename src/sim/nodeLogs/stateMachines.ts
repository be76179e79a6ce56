import type { ElectionType } from '../../base/protocol/fields';
import { noLeader } from '../model/cluster';
import type { PartitionChangeRecord } from '../model/records';
import { immutableMapOrder, mutableMapOrder } from './collections';
import { currentStatesOf, sendRequest } from './controllerRequests';
import type { LoggedCluster } from './loggedCluster';
import { type LoggedNode, type LoggedPartition, partitionValues, stateAfterChange } from './state';
import { receiveLeaderAndIsr, receiveStopReplica } from './zooKeeperBroker';

// The steps of the controller in ZooKeeper mode: its two state machines, and the requests after each step. These
// functions decide nothing. They read the decisions from the history.

type Partitions = readonly LoggedPartition[];

/** Applies the partition's next pending change, if it is the expected one. Returns whether it was applied. */
export function applyChangeIf(
  cluster: LoggedCluster,
  partition: LoggedPartition,
  isExpected: (change: PartitionChangeRecord) => boolean,
): boolean {
  const pendingChanges = cluster.pendingChanges.get(partition);
  if (!pendingChanges || !isExpected(pendingChanges[0]!)) return false;
  partition.state = stateAfterChange(partition.state, pendingChanges.shift()!);
  if (pendingChanges.length === 0) cluster.pendingChanges.delete(partition);
  return true;
}

export const isElection = ({ leader }: PartitionChangeRecord): boolean => leader !== undefined && leader !== noLeader;

/**
 * Sends UpdateMetadata. Without partitions, the default list of receivers is empty. The controller logs the request
 * even then.
 */
export function sendUpdateMetadata(
  cluster: LoggedCluster,
  partitions: Partitions = [],
  receivers = partitions.length > 0 ? cluster.aliveBrokers : [],
  { isDeletion = false } = {},
): void {
  const count = partitions.length;
  cluster.write(cluster.controller, 'sends-metadata', { receivers, count });
  const counts = { count, added: isDeletion ? 0 : count, deleted: isDeletion ? count : 0 };
  const request = { type: 'UpdateMetadata', states: () => currentStatesOf(partitions) } as const;
  for (const node of receivers) {
    node.processMemory.hasPartitionMetadata ||= count > 0;
    const onReceived = () => cluster.write(node, 'metadata-received', counts);
    sendRequest(cluster, node, request, onReceived);
  }
}

/** Sends LeaderAndIsr to the partitions' brokers, and UpdateMetadata to all live brokers. */
export function sendLeaderAndIsr(
  cluster: LoggedCluster,
  partitions: Partitions,
  isReceiver = (_node: LoggedNode, _partition: LoggedPartition): boolean => true,
): void {
  for (const peer of cluster.aliveBrokers) {
    const assigned = partitions.filter((each) => each.state.replicas.includes(peer.id) && isReceiver(peer, each));
    if (assigned.length === 0) continue;
    const leaders = assigned.filter(({ state }) => state.leader === peer.id).length;
    cluster.write(cluster.controller, 'sends-leader-and-isr', { peer, leaders, followers: assigned.length - leaders });
    // The states are needed only if the user has asked for this broker's log lines.
    const states = currentStatesOf(peer.isLogWanted ? assigned : []);
    const request = { type: 'LeaderAndIsr', states: () => currentStatesOf(assigned) } as const;
    sendRequest(cluster, peer, request, () => receiveLeaderAndIsr(cluster, peer, states));
  }
  sendUpdateMetadata(cluster, partitions);
}

/** Tells a live broker to stop its replicas of these partitions. */
export function sendStopReplica(
  cluster: LoggedCluster,
  peer: LoggedNode,
  partitions: Partitions,
  { deletePartitions = false, states = currentStatesOf(partitions) } = {},
): void {
  if (!peer.hasSession || partitions.length === 0) return;
  cluster.write(cluster.controller, 'sends-stop-replica', { peer, count: partitions.length });
  const request = { type: 'StopReplica', states: () => states, deletePartitions } as const;
  sendRequest(cluster, peer, request, () => receiveStopReplica(cluster, peer, states, deletePartitions));
}

/** Whether a partition has no live leader, or the leader's log directory has failed. */
export function isOffline(cluster: LoggedCluster, partition: LoggedPartition): boolean {
  const leader = cluster.nodes.get(partition.state.leader);
  return !leader?.hasSession || leader.failedDirs.has(leader.dirOf(partition));
}

/**
 * Logs leader elections, which move partitions to OnlinePartition. Returns the partitions whose election failed.
 * @param requested the type of the elections, if a client has asked for them
 */
export function electLeaders(cluster: LoggedCluster, partitions: Partitions, requested?: ElectionType): Partitions {
  if (partitions.length === 0) return [];
  const offline = new Set(partitions.filter((each) => isOffline(cluster, each)));
  const elected = new Set(mutableMapOrder(partitions).filter((each) => applyChangeIf(cluster, each, isElection)));
  const failed = partitions.filter((each) => !elected.has(each));
  for (const each of [...failed, ...elected])
    cluster.write(cluster.controller, elected.has(each) ? 'elected' : 'election-fails', {
      ...partitionValues(each),
      wasOffline: offline.has(each),
      isPreferred: requested === 'preferred',
      isUnclean: requested === 'unclean',
    });
  sendLeaderAndIsr(
    cluster,
    [...elected],
    (node, each) => !node.failedDirs.size || !node.failedDirs.has(node.dirOf(each)),
  );
  return failed;
}

/** Logs an election for each offline partition (PartitionStateMachine.triggerOnlinePartitionStateChange). */
export function electOfflinePartitions(cluster: LoggedCluster): void {
  electLeaders(
    cluster,
    cluster.partitionsOn(/* any broker */).filter((each) => isOffline(cluster, each)),
  );
}

/**
 * Moves a broker's replicas to OfflineReplica. The controller logs this even if the replicas are already outside the
 * ISR.
 */
export function setReplicasOffline(cluster: LoggedCluster, peer: LoggedNode, partitions: Partitions): void {
  if (partitions.length === 0) return;
  // Copying the states is slow for many partitions. They are needed only for the broker's own log lines, or for the
  // controller's line about a failed request.
  const before = currentStatesOf(peer.isLogWanted || !cluster.hasControllerLink(peer) ? partitions : []);
  for (const each of immutableMapOrder(partitions)) {
    // The expected change removes the broker from the ISR. But if the broker is the last member, it stays in the ISR.
    if (each.state.isr.includes(peer.id))
      applyChangeIf(
        cluster,
        each,
        (change) => !isElection(change) && (change.isr?.includes(peer.id) === false || change.isr?.length === 1),
      );
    cluster.write(cluster.controller, 'replica-removed', { ...partitionValues(each), peer });
  }
  sendLeaderAndIsr(cluster, partitions, (node) => node !== peer);
  sendStopReplica(cluster, peer, partitions, { states: before });
}
