import { hasOldEffect } from '../../base/oldEffects';
import { type ClusterNode, noLeader, type Partition } from './cluster';
import type { ClusterView } from './turn';

// A broker that is cut off from the controller misses its decisions, and goes on with what it knew before.

/** What the history says about earlier states. The storage answers these questions. */
export interface RememberedPast {
  /** The partition at this cluster time (ms), without the records from `endOffset` on. */
  partitionAt(current: Partition, timeMs: number, endOffset: number | undefined): Partition | undefined;
  /** The last ISR of this leader epoch. */
  lastIsr(current: Partition, leaderEpoch: number): readonly number[] | undefined;
  /** The cluster time (ms) at which the broker's present process started. Undefined if it was never restarted. */
  startMs(brokerId: number): number | undefined;
  /** The first registration of that process. */
  registration(brokerId: number): { readonly timeMs: number; readonly offset: number } | undefined;
}

/** See `ClusterState.partitionKnownTo`. The broker has missed the decisions since its `metadataCutSinceMs`. */
export function believedPartition(
  view: ClusterView,
  past: RememberedPast,
  broker: ClusterNode,
  partition: Partition,
): Partition | undefined {
  const known = partitionInOldMetadata(view, past, broker, partition);
  if (known === partition || known?.leader !== broker.id) return known;
  // A leader whose requests still reach the controller changes its ISR, and learns the result from the answer.
  const { controllerCutSinceMs = Infinity, metadataCutSinceMs } = broker;
  if (controllerCutSinceMs <= metadataCutSinceMs! || hasOldEffect(view, 'leaderMissesOwnIsrChanges')) return known;
  return { ...known, isr: past.lastIsr(partition, known.leaderEpoch) ?? known.isr };
}

/** See `ClusterState.partitionInMetadataOf`. */
export function partitionInOldMetadata(
  view: ClusterView,
  past: RememberedPast,
  broker: ClusterNode,
  partition: Partition,
): Partition | undefined {
  const known = past.partitionAt(partition, broker.metadataCutSinceMs!, broker.firstMissedOffset);
  if (known?.leader !== broker.id || known.leaderEpoch === partition.leaderEpoch) return known;
  return isUninformedProcess(view, past, broker) ? { ...known, leader: noLeader } : known;
}

/** A new process can register in ZooKeeper without hearing the controller. It does not lead what the old one led. */
function isUninformedProcess(view: ClusterView, past: RememberedPast, broker: ClusterNode): boolean {
  const { id, metadataCutSinceMs = Infinity, firstMissedOffset = Infinity } = broker;
  const startMs = past.startMs(id);
  if (startMs === undefined || !broker.incarnationRegistered) return false;
  if (hasOldEffect(view, 'restartedBrokerStillLeads')) return false;
  if (hasOldEffect(view, 'startingBrokerStillLeads')) return startMs > metadataCutSinceMs;
  const first = past.registration(id);
  return first !== undefined && (first.timeMs > metadataCutSinceMs || first.offset >= firstMissedOffset);
}
