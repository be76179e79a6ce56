import { compareTexts } from '../../base/compareTexts';
import { groupBy } from '../../base/protocol/perTopic';
import { isLagTimer } from '../model/causes';
import { noLeader } from '../model/cluster';
import { isIsrTooSmall } from '../model/partitionHealth';
import type { PartitionChangeRecord } from '../model/records';
import { minIsrForWrites } from '../rules/writes';
import { immutableMapOrder, mutableMapOrder, scalaClassName, settingsOf, trieOrder } from './collections';
import { sendToController } from './controllerChannels';
import type { LoggedCluster } from './loggedCluster';
import { type LoggedNode, type LoggedPartition, type PartitionState, Replica, replicaLogOf } from './state';
import { requestedIsr } from './unansweredShrinks';

// What a broker logs about its replicas in both modes: kafka.cluster.Partition and the fetcher threads.

/** Uuid.ZERO_UUID as text. It replaces the id of a directory that is not known. */
const zeroUuid = 'A'.repeat(22);

/** The topic settings of the type STRING. Kafka logs their values in quotes. */
const stringSettings = /^(?:compression\.type|message\.timestamp\.type|message\.format\.version)$/;

/** A broker's replica of a partition. A new replica is not in `localReplicas` until `openLog` adds it. */
export function replicaOn(node: LoggedNode, partition: LoggedPartition): Replica {
  return node.localReplicas.get(partition) ?? new Replica(node, partition);
}

/** Creates the replica's log, or opens the existing one (Partition.createLogIfNotExists). */
export function openLog(cluster: LoggedCluster, replica: Replica): void {
  const { node, topicPartition } = replica;
  if (!node.localReplicas.has(topicPartition) && cluster.wouldLog(node, 'log-created'))
    cluster.writeForReplica(replica, 'log-created', {
      settings: settingsOf(cluster.configs.get(`topic ${topicPartition.topic}`))
        .sort((a, b) => compareTexts(a.key, b.key))
        .map(({ key, value }) => ({ key, value: stringSettings.test(key) ? `"${value}"` : value })),
    });
  node.localReplicas.set(topicPartition, replica);
  if (!replica.appliedState) cluster.writeForReplica(replica, 'log-opened');
}

/** A replica becomes leader or follower (Partition.makeLeader, makeFollower). Returns whether the epoch is new. */
export function applyRole(cluster: LoggedCluster, replica: Replica, state: PartitionState): boolean {
  const { appliedState, node, topicPartition } = replica;
  const isLeader = state.leader === node.id;
  const isNewEpoch = !appliedState || state.leaderEpoch > appliedState.leaderEpoch;
  openLog(cluster, replica);
  replica.appliedState = state;
  if (isLeader) replica.lastEpochAsLeader = state.leaderEpoch;
  const change = isLeader ? 'becomes-leader' : 'becomes-follower';
  const passage = isNewEpoch ? change : 'keeps-role';
  if (cluster.wouldLog(node, passage)) {
    cluster.writeForReplica(replica, passage, {
      isLeader,
      before: appliedState && appliedState.leaderEpoch >= 0 ? appliedState : null,
      isUnderMinIsr: isLeader && appliedState?.leader === node.id && isUnderMinIsr(cluster, replica, state),
      directories: isNewEpoch ? [] : directoriesOf(cluster, topicPartition, state),
    });
  }
  return isNewEpoch;
}

export function directoriesOf(
  cluster: LoggedCluster,
  partition: LoggedPartition,
  { replicas }: PartitionState,
): string[] {
  return replicas.map((id) => cluster.nodes.get(id)).map((node) => node?.idOfDir(node.dirOf(partition)) || zeroUuid);
}

function isUnderMinIsr(
  cluster: LoggedCluster,
  { node, topicPartition }: Replica,
  { isr, replicas }: PartitionState,
): boolean {
  const name = 'min.insync.replicas';
  const configured = Number(
    cluster.configs.get(`topic ${topicPartition.topic}`)?.get(name) ?? cluster.numberSetting(node, name),
  );
  return isIsrTooSmall(isr, minIsrForWrites(configured, replicas.length, /* strictMinIsr */ true));
}

/** True if the partition's leader requested this change. False if the controller started it. */
export function isLeaderRequest(
  cluster: LoggedCluster,
  before: PartitionState,
  change: PartitionChangeRecord,
): boolean {
  if (change.isr === undefined || change.leader !== undefined) return false;
  // In ZooKeeper mode (no quorum), the controller raises the leader epoch when it changes the ISR. A leader does not.
  if (!cluster.isControllerKraft) return change.leaderEpoch === before.leaderEpoch;
  return isLagTimer(cluster.causingTimer) || change.isr.some((id) => !before.isr.includes(id));
}

/**
 * Groups ISR changes into requests. A leader sends its first change immediately, and all others in its next request
 * (AlterPartitionManager).
 */
export function splitIntoRequests(partitions: readonly LoggedPartition[]): readonly (readonly LoggedPartition[])[] {
  const byLeader = groupBy(mutableMapOrder(partitions), ({ state }) => state.leader);
  return [...byLeader.values()].flatMap((all) => (all.length > 1 ? [all.slice(0, 1), all.slice(1)] : [all]));
}

export function logIsrChange(cluster: LoggedCluster, partition: LoggedPartition, before: PartitionState): void {
  const { state } = partition;
  const replica = cluster.nodes.get(before.leader)?.localReplicas.get(partition);
  if (!replica) return;
  sendToController(cluster, replica.node, 'alter-partition');
  const dropped = before.isr.filter((id) => !state.isr.includes(id) && state.replicas.includes(id));
  const outOfSync = dropped.map((id) => ({
    id,
    endOffset: replicaLogOf(partition, id).fetchedOffset,
    caughtUpMs: partition.caughtUpMs?.get(id) ?? 0,
  }));
  const requested = requestedIsr(replica, before) ?? before.isr;
  if (dropped.some((id) => requested.includes(id)))
    cluster.writeForReplica(replica, 'isr-shrinks', { ...state, oldIsr: before.isr, outOfSync });
  cluster.writeForReplica(replica, 'isr-updated', { ...state, isUnderMinIsr: isUnderMinIsr(cluster, replica, state) });
}

/**
 * Removes replicas from their fetcher threads (AbstractFetcherManager.removeFetcherForPartitions).
 * @param setName the class of the set, as Scala prints it
 */
export function removeFetchers(cluster: LoggedCluster, removed: readonly Replica[], setName = 'Set'): void {
  for (const replica of removed) {
    replica.node.processMemory.fetchers.get(replica.fetchesFrom)?.delete(replica);
    replica.fetchesFrom = noLeader;
  }
  cluster.write(removed[0]?.node, 'fetchers-removed', { removed, setName });
}

/** Followers start to fetch from their leaders (AbstractFetcherManager.addFetcherForPartitions). */
export function addFetchers(cluster: LoggedCluster, node: LoggedNode, replicas: readonly Replica[]): void {
  const { fetchers } = node.processMemory;
  for (const [leaderId, added] of [...groupBy(replicas, ({ appliedState }) => appliedState!.leader)].sort(
    ([a], [b]) => a - b,
  )) {
    const peer = cluster.nodes.get(leaderId);
    if (!peer) continue;
    if (!fetchers.has(leaderId)) {
      fetchers.set(leaderId, new Set());
      cluster.write(node, 'fetcher-starts', { peer });
    }
    // Scala stores an immutable map with more than four entries as a hash trie, which changes their order.
    const isTrie = !node.isKraft && replicas.length > 4;
    const mapName = node.isKraft || isTrie ? 'HashMap' : 'Map';
    if (cluster.wouldLog(node, 'fetchers-added')) {
      const states = (isTrie ? trieOrder(added) : added).map(({ name, topicPartition, appliedState, log }) => ({
        name,
        topicPartition,
        appliedState: appliedState!,
        log,
        peer,
      }));
      cluster.write(node, 'fetchers-added', { peer, added: states, mapName });
    }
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
  const { lineage, startOffset, endOffset } = replica.log;
  // `commonEpoch` is the last epoch that both the follower and the leader have. The leader's response names it.
  const commonEpoch = lineage.at(-1)?.epoch ?? replica.lastEpochAsLeader;
  const values = { peer, commonEpoch, offset: endOffset, lastOffset: endOffset - 1 };
  // The log has no epoch if `lastEpoch` is -1, or if retention has deleted all records together with their epochs.
  if (replica.lastEpoch < 0 || (startOffset === endOffset && replica.lastEpochAsLeader < 0))
    cluster.writeForReplica(replica, 'truncates-to-watermark', values);
  else if (replica.lastEpochAsLeader > commonEpoch) cluster.writeForReplica(replica, 'truncates-nothing', values);
  // Kafka's epoch cache has `lastEpochAsLeader` even if that epoch has no records. The truncation removes such an
  // epoch from the cache, so `lastEpochAsLeader` becomes -1 (none).
  if (lineage.length > 0) replica.lastEpochAsLeader = -1;
}

/** Ends idle fetcher threads (AbstractFetcherManager.shutdownIdleFetcherThreads), or all threads at a shutdown. */
export function shutDownFetchers(cluster: LoggedCluster, node: LoggedNode, which: 'idle' | 'all' = 'idle'): void {
  for (const [leaderId, replicas] of node.processMemory.fetchers) {
    if (replicas.size > 0 && which === 'idle') continue;
    node.processMemory.fetchers.delete(leaderId);
    // The old leader answers a waiting fetch when it learns that the partition's leader or replicas have changed.
    // The fetch keeps waiting if that broker is frozen or cut off.
    const peer = cluster.nodes.get(leaderId);
    const isWaiting = peer && !peer.isDown && (!cluster.getsDecisions(peer) || cluster.isCut(node, peer));
    const isInterrupted = peer?.isRunning && node.processMemory.isShuttingDown;
    // `isWaiting` and `isInterrupted` add lines about a cancelled fetch. `isEnding` gives the shutdown as its reason.
    cluster.write(node, 'fetcher-ends', {
      ...fetchSessionValues(cluster, node, leaderId),
      peer: { id: leaderId, address: (peer ?? node).address },
      isWaiting,
      isInterrupted,
      isEnding: true,
    });
  }
}

/**
 * The values for lines about a fetch session. Kafka uses a random session id, but we compute it from the broker ids. An
 * idle follower fetches twice per second. `timeoutMs` is the elapsed time in the line about a cancelled fetch.
 */
export function fetchSessionValues(
  cluster: LoggedCluster,
  node: LoggedNode,
  leaderId: number,
): Record<'sessionId' | 'fetchCount' | 'timeoutMs', number> {
  // The large factor makes the id look random.
  const sessionId = Math.imul(node.id * 1000 + leaderId, 0x9e3779b1) >>> 1;
  return { sessionId, fetchCount: 1 + Math.floor((cluster.nowMs - node.sinceMs) / 500), timeoutMs: 0 };
}

/** Replicas stop fetching but keep their logs (ReplicaManager.stopPartitions). */
export function stopFetching(cluster: LoggedCluster, replicas: readonly Replica[]): void {
  removeFetchers(cluster, immutableMapOrder(replicas), scalaClassName('Set', replicas.length));
}

/** A leader refuses the fetches of a follower that still uses an old leader epoch. */
export function refuseFetchesWithOldEpoch(cluster: LoggedCluster, node: LoggedNode): void {
  for (const [leaderId, replicas] of node.processMemory.fetchers) {
    const peer = cluster.nodes.get(leaderId);
    if (!peer || !cluster.getsDecisions(peer) || cluster.isCut(node, peer)) continue;
    for (const replica of replicas) {
      if (replica.appliedState!.leaderEpoch >= replica.topicPartition.state.leaderEpoch) continue;
      replicas.delete(replica);
      cluster.writeForReplica(replica, 'fetch-fenced', { peer });
    }
  }
}
