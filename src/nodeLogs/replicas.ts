import { noLeader } from '../model/cluster';
import type { PartitionChangeRecord } from '../model/records';
import type { LoggedCluster } from './loggedCluster';
import { groupedBy, immutableMapOrder, mutableMapOrder, settingsOf } from './orders';
import { type Leadership, type LoggedNode, type LoggedPartition, Replica, replicaLogOf } from './state';

// What a broker logs about its replicas in both modes: kafka.cluster.Partition and the fetcher threads.

/** A broker's replica of a partition. It is in `hosted` only after its log was created. */
export function replicaOn(node: LoggedNode, partition: LoggedPartition): Replica {
  return node.hosted.get(partition) ?? new Replica(node, partition);
}

/** Partition.createLogIfNotExists */
export function openLog(cluster: LoggedCluster, replica: Replica): void {
  const { node, of } = replica;
  if (!node.hosted.has(of) && cluster.wouldLog(node, 'log-created'))
    cluster.writeAbout(replica, 'log-created', {
      settings: settingsOf(cluster.configs.get(`topic ${of.topic}`)).sort((a, b) => (a.key < b.key ? -1 : 1)),
    });
  node.hosted.set(of, replica);
  if (!replica.known) cluster.writeAbout(replica, 'log-opened');
}

/** Partition.makeLeader and makeFollower. Returns whether the leader epoch is new. */
export function applyRole(cluster: LoggedCluster, replica: Replica, state: Leadership): boolean {
  const { known, node, of } = replica;
  const isLeader = state.leader === node.id;
  const isNewEpoch = !known || state.leaderEpoch > known.leaderEpoch;
  openLog(cluster, replica);
  replica.known = state;
  if (isLeader) replica.ledEpoch = state.leaderEpoch;
  const passage = isNewEpoch ? (isLeader ? 'becomes-leader' : 'becomes-follower') : 'keeps-role';
  if (cluster.wouldLog(node, passage))
    cluster.writeAbout(replica, passage, {
      leads: isLeader,
      before: known && known.leaderEpoch >= 0 ? known : null,
      isUnderMinIsr: isLeader && known?.leader === node.id && isUnderMinIsr(cluster, replica, state),
      directories: isNewEpoch ? [] : directoriesOf(cluster, of, state),
    });
  return isNewEpoch;
}

/** The ids of the replicas' directories. */
export function directoriesOf(cluster: LoggedCluster, partition: LoggedPartition, { replicas }: Leadership): string[] {
  return replicas
    .map((id) => cluster.nodes.get(id))
    .map((node) => node?.idOfDir(node.dirOf(partition)) || 'A'.repeat(22));
}

function isUnderMinIsr(cluster: LoggedCluster, { node, of }: Replica, { isr, replicas }: Leadership): boolean {
  const name = 'min.insync.replicas';
  const configured = Number(cluster.configs.get(`topic ${of.topic}`)?.get(name) ?? cluster.setting(node, name));
  return isr.length < Math.min(configured, replicas.length);
}

/** True if the partition's leader requested this change. False if the controller started it. */
export function isLeaderRequest(cluster: LoggedCluster, before: Leadership, change: PartitionChangeRecord): boolean {
  if (change.isr === undefined || change.leader !== undefined) return false;
  if (!cluster.hasQuorum) return change.leaderEpoch === before.leaderEpoch;
  const isCausedByLag = cluster.rule === 'stopped-fetching' || cluster.rule === 'fell-behind';
  return isCausedByLag || change.isr.some((id) => !before.isr.includes(id));
}

/**
 * Groups ISR changes into requests. A leader sends its first change immediately, and all others in its next request
 * (AlterPartitionManager).
 */
export function splitIntoRequests(partitions: readonly LoggedPartition[]): readonly (readonly LoggedPartition[])[] {
  const byLeader = groupedBy(mutableMapOrder(partitions), ({ state }) => state.leader);
  return [...byLeader.values()].flatMap((all) => (all.length > 1 ? [all.slice(0, 1), all.slice(1)] : [all]));
}

/** The leader has changed the partition's ISR. */
export function logIsrChange(cluster: LoggedCluster, partition: LoggedPartition, before: Leadership): void {
  const { state } = partition;
  const replica = cluster.nodes.get(before.leader)?.hosted.get(partition);
  if (!replica) return;
  const dropped = before.isr.filter((id) => !state.isr.includes(id) && state.replicas.includes(id));
  const outOfSync = dropped.map((id) => ({
    id,
    endOffset: replicaLogOf(partition, id).fetchedOffset,
    caughtUpMs: partition.caughtUpMs?.get(id) ?? 0,
  }));
  const values = { oldIsr: before.isr, late: outOfSync, isUnderMinIsr: isUnderMinIsr(cluster, replica, state) };
  if (outOfSync.length > 0) cluster.writeAbout(replica, 'isr-shrinks', values, state);
  cluster.writeAbout(replica, 'isr-updated', values, state);
}

/**
 * A broker that is no longer the leader has written a record, and no follower fetches it. The broker asks the
 * controller to shrink the ISR, but gets no answer.
 */
export function logFailedShrink(cluster: LoggedCluster, partition: LoggedPartition, leaderId: number): void {
  const replica = cluster.nodes.get(leaderId)?.hosted.get(partition);
  if (!replica?.known || replica.shrinksFrom === replica.known) return;
  const known = (replica.shrinksFrom = replica.known);
  const position = { endOffset: replica.log.highWatermark, caughtUpMs: cluster.nowMs };
  const outOfSync = known.isr.filter((id) => id !== leaderId).map((id) => ({ id, ...position }));
  cluster.schedule(replica.node, cluster.setting(replica.node, 'replica.lag.time.max.ms') / 2, () => {
    if (replica.known === known && outOfSync.length > 0)
      cluster.writeAbout(replica, 'isr-shrinks', { oldIsr: known.isr, isr: [leaderId], late: outOfSync });
  });
}

/** AbstractFetcherManager.removeFetcherForPartitions. @param setName the class of the set, as Scala prints it */
export function removeFetchers(cluster: LoggedCluster, removed: readonly Replica[], setName = 'Set'): void {
  for (const replica of removed) {
    replica.node.memory.fetchers.get(replica.fetchesFrom)?.delete(replica);
    replica.fetchesFrom = noLeader;
  }
  cluster.write(removed[0]?.node, 'fetchers-removed', { removed, setName });
}

/** AbstractFetcherManager.addFetcherForPartitions, and the first step of each fetcher. */
export function addFetchers(cluster: LoggedCluster, node: LoggedNode, replicas: readonly Replica[]): void {
  const { fetchers } = node.memory;
  for (const [leaderId, added] of [...groupedBy(replicas, ({ known }) => known!.leader)].sort(([a], [b]) => a - b)) {
    const peer = cluster.nodes.get(leaderId);
    if (!peer) continue;
    if (!fetchers.has(leaderId)) {
      fetchers.set(leaderId, new Set());
      cluster.write(node, 'fetcher-starts', { peer });
    }
    const mapName = node.isKraft || replicas.length > 4 ? 'HashMap' : 'Map';
    cluster.write(node, 'fetchers-added', { peer, added, mapName });
    for (const replica of added) {
      fetchers.get(leaderId)!.add(replica);
      replica.fetchesFrom = leaderId;
      checkLastEpoch(cluster, replica, peer);
    }
  }
}

/**
 * A follower logs a truncation that removes nothing in two cases: its log has no epoch, or it was the leader in an
 * epoch without records.
 */
function checkLastEpoch(cluster: LoggedCluster, replica: Replica, peer: LoggedNode): void {
  const { lineage, endOffset } = replica.log;
  const commonEpoch = lineage.at(-1)?.epoch ?? replica.ledEpoch;
  const values = { peer, commonEpoch, offset: endOffset, lastOffset: endOffset - 1 };
  if (replica.lastEpoch < 0) cluster.writeAbout(replica, 'truncates-to-watermark', values);
  else if (replica.ledEpoch > commonEpoch) cluster.writeAbout(replica, 'truncates-nothing', values);
  if (lineage.length > 0) replica.ledEpoch = -1;
}

/** AbstractFetcherManager.shutdownIdleFetcherThreads. At a shutdown all threads end. */
export function endFetchers(cluster: LoggedCluster, node: LoggedNode, which: 'idle' | 'all' = 'idle'): void {
  for (const [leaderId, replicas] of node.memory.fetchers) {
    if (replicas.size > 0 && which === 'idle') continue;
    node.memory.fetchers.delete(leaderId);
    cluster.write(
      node,
      'fetcher-ends',
      { peer: { id: leaderId }, isWaiting: cluster.nodes.get(leaderId)?.process === 'paused' },
      fetchSessionValues(cluster, node, leaderId),
    );
  }
}

/**
 * The values for lines about a fetch session. Kafka uses a random session id, but we compute it from the broker ids. An
 * idle follower fetches twice per second.
 */
export function fetchSessionValues(cluster: LoggedCluster, node: LoggedNode, leaderId: number): object {
  const sessionId = Math.imul(node.id * 1000 + leaderId, 0x9e3779b1) >>> 1;
  return { sessionId, fetchCount: 1 + Math.floor((cluster.nowMs - node.sinceMs) / 500), timeoutMs: 0 };
}

/** ReplicaManager.stopPartitions, without deletion. */
export function stopFetching(cluster: LoggedCluster, replicas: readonly Replica[]): void {
  removeFetchers(cluster, immutableMapOrder(replicas), replicas.length > 4 ? 'HashSet' : 'Set');
}

/** A leader refuses the fetches of a follower that still uses an old leader epoch. */
export function fenceOldFetches(cluster: LoggedCluster, node: LoggedNode): void {
  for (const [leaderId, replicas] of node.memory.fetchers) {
    const peer = cluster.nodes.get(leaderId);
    if (!peer || !cluster.hasControllerLink(peer) || cluster.isCut(node, peer)) continue;
    for (const replica of replicas) {
      if (replica.known!.leaderEpoch >= replica.of.state.leaderEpoch) continue;
      replicas.delete(replica);
      cluster.writeAbout(replica, 'fetch-fenced', { peer });
    }
  }
}
