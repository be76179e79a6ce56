import { zeroUuid } from '../../../base/protocol/fields';
import type { ClusterNode } from '../../model/cluster';
import { controllerHost } from '../../model/containerNetwork';
import { unlinkedSinceMs } from '../../model/linkedNodes';
import { controllerPort } from '../../model/ports';
import type { ClusterView } from '../../model/turn';
import { listedVoters } from '../configs/checkNodeFile';
import { isDynamicQuorum } from './features';
import { lastNoOpMs, metadataEndOffset } from './metadataLog';
import { isSameVoter, voters } from './quorum';
import { voterAddress } from './voterAddress';

/** What the quorum's leader knows about a replica that fetches the metadata log. */
export interface ReplicaState {
  readonly replicaId: number;
  /** zeroUuid for the voters of a static quorum. */
  readonly directoryId: string;
  /** -1 if it has not fetched from this leader. */
  readonly logEndOffset: number;
  /** Cluster time, ms; null if it has not fetched or has not caught up. */
  readonly lastFetchMs: number | null;
  readonly lastCaughtUpMs: number | null;
}

/** DescribeQuorumResponse. */
export interface QuorumDescription {
  readonly leaderId: number;
  readonly leaderEpoch: number;
  readonly highWatermark: number;
  readonly voters: readonly ReplicaState[];
  readonly observers: readonly ReplicaState[];
  /** The voters' controller listeners. */
  readonly nodes: readonly { readonly id: number; readonly host: string; readonly port: number }[];
}

/** The leader removes an observer that has not fetched for this time, ms (LeaderState.OBSERVER_SESSION_TIMEOUT_MS). */
const observerSessionMs = 300_000;
/** How long a follower's fetch waits for new records, ms (KafkaRaftClient.MAX_FETCH_WAIT_MS). */
const fetchWaitMs = 500;

/** Answers DescribeQuorum (LeaderState.describeQuorum). We assume that a replica that can fetch has the whole log. */
export function describeQuorum(view: ClusterView): QuorumDescription {
  const { id: leaderId, epoch: leaderEpoch, sinceMs } = view.controller.quorum.leader(view);
  const endOffset = metadataEndOffset(view);
  const isDynamic = isDynamicQuorum(view);
  const fetchedMs = lastNoOpMs(view); // An idle follower fetches after each NoOpRecord.
  // The nodes of a new cluster have fetched in the millisecond of the first election.
  const hasFetchedFromLeader = (node: ClusterNode, untilMs: number): boolean =>
    untilMs > sinceMs || (untilMs === sinceMs && node.process === 'running' && node.processSinceMs === sinceMs);
  const replicaState = (node: ClusterNode, directoryId: string): ReplicaState => {
    const replica = { replicaId: node.id, directoryId };
    if (node.id === leaderId)
      return { ...replica, logEndOffset: endOffset, lastFetchMs: view.nowMs, lastCaughtUpMs: view.nowMs };
    const silentSinceMs = lastFetchEndMs(view, node, leaderId);
    if (silentSinceMs === undefined)
      return { ...replica, logEndOffset: endOffset, lastFetchMs: fetchedMs, lastCaughtUpMs: fetchedMs };
    // If the node has restarted with another disk, `node` is the voter with the old disk, which no longer fetches.
    const hasSameDisk = isSameVoter(node, view.node(node.id)!);
    const endedMs = hasSameDisk ? silentSinceMs : voterEndedMs(view, node);
    // The replica stopped fetching before this leader was elected (`sinceMs`), so the leader knows nothing about it.
    if (!hasFetchedFromLeader(node, endedMs))
      return { ...replica, logEndOffset: -1, lastFetchMs: null, lastCaughtUpMs: null };
    const lastFetchMs = lastNoOpMs(view, endedMs);
    return {
      ...replica,
      logEndOffset: metadataEndOffset(view, endedMs),
      lastFetchMs,
      lastCaughtUpMs: Math.max(sinceMs, lastFetchMs - fetchWaitMs),
    };
  };
  const allVoters = voters(view);
  const listed = listedVoters(view.node(leaderId)?.properties ?? {});
  const hostOf = (node: ClusterNode) => listed.find(({ id }) => id === node.id)?.host ?? controllerHost(view, node);
  const hasObserverSession = (node: ClusterNode): boolean => {
    const silentSinceMs = lastFetchEndMs(view, node, leaderId);
    if (silentSinceMs === undefined) return true;
    return hasFetchedFromLeader(node, silentSinceMs) && silentSinceMs + observerSessionMs > view.nowMs;
  };
  return {
    leaderId,
    leaderEpoch,
    highWatermark: endOffset,
    voters: allVoters.map((node) => replicaState(node, isDynamic ? node.directoryId : zeroUuid)),
    // Brokers in ZooKeeper mode do not fetch the metadata log, even during a migration.
    observers: view
      .nodes()
      .filter(
        (node) =>
          view.controller.quorum.brokersUseKraft &&
          !allVoters.some((voter) => isSameVoter(voter, node)) &&
          hasObserverSession(node),
      )
      .map((node) => replicaState(node, node.directoryId)),
    nodes: allVoters.map((node) => ({
      id: node.id,
      ...(isDynamic ? voterAddress(node) : { host: hostOf(node), port: controllerPort(node) }),
    })),
  };
}

/** The time (ms) at which a node's fetches stopped reaching the leader. Undefined if they still reach it. */
function lastFetchEndMs(view: ClusterView, node: ClusterNode, leaderId: number): number | undefined {
  const cutMs = unlinkedSinceMs(view, node.id, leaderId);
  if (cutMs === undefined) return node.process === 'running' ? undefined : node.processSinceMs;
  if (node.process !== 'running') return Math.min(cutMs, node.processSinceMs);
  // A process that started after the cut has never fetched. `lastContactMs` is then from the process before it.
  return node.processSinceMs > cutMs ? Math.min(cutMs, node.lastContactMs) : cutMs;
}

/** For a voter whose node later started with another disk: the time (ms) at which the voter's process ended. */
function voterEndedMs(view: ClusterView, { id, directoryId }: ClusterNode): number {
  let lastProcessChangeMs = 0;
  // The last change of the process before the node got another directory id.
  let beforeNewDiskMs: number | undefined;
  for (const { record } of view.history(['NodeProcessRecord', 'NodeConfigRecord'])) {
    if (record.type === 'NodeProcessRecord' && record.id === id) lastProcessChangeMs = record.sinceMs;
    else if (record.type === 'NodeConfigRecord' && record.id === id && record.directoryId !== undefined)
      beforeNewDiskMs = record.directoryId === directoryId ? undefined : (beforeNewDiskMs ?? lastProcessChangeMs);
  }
  return beforeNewDiskMs ?? lastProcessChangeMs;
}
