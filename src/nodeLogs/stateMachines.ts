import { noLeader } from '../model/cluster';
import type { PartitionChangeRecord } from '../model/records';
import type { LoggedCluster } from './loggedCluster';
import { inImmutableMap, inMutableMap } from './orders';
import { type LoggedNode, type LoggedPartition, leadershipAfter } from './state';
import { receiveLeaderAndIsr, receiveStopReplica, type SentStates } from './zooKeeperBroker';

// The steps of ZooKeeper's controller: its two state machines, and the requests after each step. They decide nothing.
// Each step takes its decisions from the history.

type Partitions = readonly LoggedPartition[];

/** Applies the partition's next waiting change, if it is the expected one. */
export function takeChange(
  cluster: LoggedCluster,
  partition: LoggedPartition,
  isExpected: (change: PartitionChangeRecord) => boolean,
): boolean {
  const waiting = cluster.changes.get(partition);
  if (!waiting || !isExpected(waiting[0]!)) return false;
  partition.state = leadershipAfter(partition.state, waiting.shift()!);
  if (waiting.length === 0) cluster.changes.delete(partition);
  return true;
}

/** Whether a change elects a leader. */
export const isElection = ({ leader }: PartitionChangeRecord): boolean => leader !== undefined && leader !== noLeader;

function send(cluster: LoggedCluster, node: LoggedNode, receive: () => void): void {
  cluster.deliver(node, () => {
    if (node.isRead) receive();
    node.memory.correlationId++;
  });
}

const statesOf = (partitions: Partitions): SentStates =>
  new Map(inMutableMap(partitions).map((each) => [each, each.state]));

/** Sends UpdateMetadata. After a step without news, the controller logs a request to no broker. */
export function updateMetadata(
  cluster: LoggedCluster,
  count: number,
  receivers = count > 0 ? cluster.alive : [],
  deletes = false,
): void {
  cluster.write(cluster.controller, 'sends-metadata', { receivers, count });
  const counts = { added: deletes ? 0 : count, deleted: deletes ? count : 0 };
  for (const node of receivers) send(cluster, node, () => cluster.write(node, 'metadata-received', counts));
}

/** Sends LeaderAndIsr to the partitions' brokers, and UpdateMetadata to all. */
export function sendStates(
  cluster: LoggedCluster,
  partitions: Partitions,
  isReceiver = (_: LoggedNode): boolean => true,
): void {
  for (const peer of cluster.alive.filter(isReceiver)) {
    const own = partitions.filter(({ state }) => state.replicas.includes(peer.id));
    if (own.length === 0) continue;
    const leaders = own.filter(({ state }) => state.leader === peer.id).length;
    cluster.write(cluster.controller, 'sends-leader-and-isr', { peer, leaders, followers: own.length - leaders });
    const states = statesOf(peer.isRead ? own : []);
    send(cluster, peer, () => receiveLeaderAndIsr(cluster, peer, states));
  }
  updateMetadata(cluster, partitions.length);
}

/** Sends StopReplica. */
export function stopReplicas(
  cluster: LoggedCluster,
  peer: LoggedNode,
  partitions: Partitions,
  deletes = false,
  states = statesOf(partitions),
): void {
  if (!peer.isAlive || partitions.length === 0) return;
  cluster.write(cluster.controller, 'sends-stop-replica', { peer, count: partitions.length });
  send(cluster, peer, () => receiveStopReplica(cluster, peer, states, deletes));
}

/** Whether a partition has no leader that works. */
export function isOffline(cluster: LoggedCluster, partition: LoggedPartition): boolean {
  const leader = cluster.nodes.get(partition.state.leader);
  return !leader?.isAlive || leader.failedDirs.has(leader.dirOf(partition));
}

/** Moves partitions to OnlinePartition. Returns those whose election failed. */
export function elect(
  cluster: LoggedCluster,
  partitions: Partitions,
  isReceiver?: (node: LoggedNode) => boolean,
): Partitions {
  if (partitions.length === 0) return [];
  const offline = new Set(partitions.filter((each) => isOffline(cluster, each)));
  const elected = new Set(inMutableMap(partitions).filter((each) => takeChange(cluster, each, isElection)));
  const failed = partitions.filter((each) => !elected.has(each));
  for (const each of [...failed, ...elected])
    cluster.write(cluster.controller, elected.has(each) ? 'elected' : 'election-fails', each, each.state, {
      wasOffline: offline.has(each),
    });
  sendStates(cluster, [...elected], isReceiver);
  return failed;
}

/** PartitionStateMachine.triggerOnlinePartitionStateChange */
export function electOfflinePartitions(cluster: LoggedCluster): void {
  elect(
    cluster,
    cluster.partitionsOn().filter((each) => isOffline(cluster, each)),
  );
}

/** Moves a broker's replicas to OfflineReplica. The controller logs this even if they have left the ISR before. */
export function takeOffline(cluster: LoggedCluster, peer: LoggedNode, partitions: Partitions): void {
  if (partitions.length === 0) return;
  const before = statesOf(peer.isRead ? partitions : []);
  for (const each of inImmutableMap(partitions)) {
    if (each.state.isr.includes(peer.id))
      takeChange(
        cluster,
        each,
        (change) => !isElection(change) && (change.isr?.includes(peer.id) === false || change.isr?.length === 1),
      );
    cluster.write(cluster.controller, 'replica-removed', each, each.state, { peer });
  }
  sendStates(cluster, partitions, (node) => node !== peer);
  stopReplicas(cluster, peer, partitions, false, before);
}
