import { noLeader } from '../model/cluster';
import { moveCoordinators } from './groups';
import type { LoggedCluster } from './loggedCluster';
import { inJavaMap, inMutableMap } from './orders';
import { addFetchers, endFetchers, removeFetchers, replicaOn, stopFetching, takeRole } from './replicas';
import { deleteLogs } from './segments';
import type { LoggedNode, LoggedPartition, Replica } from './state';
import { receiveLeaderAndIsr } from './zooKeeperBroker';

/** A broker applies the changes of the metadata log that it has not seen yet (ReplicaManager.applyDelta). */
export function applyMetadata(cluster: LoggedCluster, node: LoggedNode): void {
  const { unapplied, isReady } = node.memory;
  if (unapplied.size === 0 || !isReady || !cluster.hearsController(node)) return;
  const changed = [...unapplied];
  unapplied.clear();
  const isOwn = ({ topicId, state }: LoggedPartition): boolean =>
    cluster.topics.has(topicId) && state.replicas.includes(node.id);
  const deleted = changed.flatMap((partition) => (!isOwn(partition) && node.hosted.get(partition)) || []);
  if (deleted.length > 0) {
    cluster.write(node, 'deleting-replicas', { count: deleted.length });
    stopFetching(cluster, deleted);
    deleteLogs(cluster, node, deleted);
  }
  const own = changed.filter(isOwn);
  if (own.length === 0) return;
  // During a migration, the quorum sends requests to the brokers that still use ZooKeeper.
  if (!node.isKraft) return receiveLeaderAndIsr(cluster, node, new Map(own.map((each) => [each, each.state])));
  const inRole = (leads: boolean): readonly Replica[] =>
    inJavaMap(own.filter(({ state }) => (state.leader === node.id) === leads)).map((each) => replicaOn(node, each));
  const [leaders, followers] = [inRole(true), inRole(false)];
  if (leaders.length > 0) cluster.write(node, 'transitioning', { count: leaders.length, roles: 'leaders' });
  removeFetchers(cluster, leaders);
  for (const replica of leaders) apply(cluster, replica);
  if (followers.length > 0) follow(cluster, node, followers);
  endFetchers(cluster, node);
  moveCoordinators(cluster, [...leaders, ...followers]);
}

function follow(cluster: LoggedCluster, node: LoggedNode, followers: readonly Replica[]): void {
  cluster.write(node, 'transitioning', { count: followers.length, roles: 'followers' });
  const stops = ({ of: { state } }: Replica): boolean =>
    node.memory.isShuttingDown && (state.leader === noLeader || !state.isr.includes(node.id));
  const started = inMutableMap(followers.filter((replica) => apply(cluster, replica) && !stops(replica)));
  const stopped = inMutableMap(followers.filter(stops));
  removeFetchers(cluster, started);
  addFetchers(cluster, node, started);
  stopFetching(cluster, stopped);
  cluster.write(node, 'followers-applied', { started: started.length, stopped: stopped.length });
}

/** Returns whether the replica has a new leader epoch. */
function apply(cluster: LoggedCluster, replica: Replica): boolean {
  const { state } = replica.of;
  if (replica.isOffline) {
    cluster.writeAbout(replica, 'replica-offline');
    return false;
  }
  if (!replica.known) {
    // The broker complains about each new replica of a topic that it already knew.
    const isUnexpected = replica.node.memory.hasStarted && !cluster.newTopics.has(replica.of.topicId);
    cluster.writeAbout(replica, isUnexpected ? 'replica-unexpected' : 'replica-created');
  }
  return takeRole(cluster, replica, state);
}
