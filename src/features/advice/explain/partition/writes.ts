import { isFailure } from '../../../../base/protocol/errors';
import { nextExpiryMs } from '../../../../sim/cluster/nodes';
import { appendBatch } from '../../../../sim/log/append';
import { leaderLog } from '../../../../sim/log/read';
import { effectiveMinIsr, isBelowMinIsr } from '../../../../sim/log/replication';
import type { Partition } from '../../../../sim/model/cluster';
import { minInsyncReplicas } from '../../../../sim/model/effectiveConfig';
import { findPartition } from '../../../../sim/model/findPartition';
import { asKnownToLeader, roundTripMs } from '../../../../sim/model/linkedNodes';
import { cutSinceMs, type LinkEnd } from '../../../../sim/model/links';
import { isIsrTooSmall } from '../../../../sim/model/partitionHealth';
import type { StoredCluster } from '../../../../sim/model/storedCluster';
import type { ClusterView } from '../../../../sim/model/turn';
import type { ClusterSession } from '../../../../storage/sessions/clusterSession';
import { deliveryTimeoutMs } from '../../../common/command/cluster/deliveryTimeout';
import { smallestBatch } from '../../../common/command/cluster/smallestBatch';
import { leadsInOldEpoch } from '../../../common/findings/staleLeaders';
import { hangingFollowers, unmeetableSizeLimit } from '../../../common/obstacles/blockedWrites';
import { trialCause, type Words } from '../diagnosis/trials';
import { diskRepair } from '../repairs/repairs';

/** How a problem ends. Each answer comes from a trial on a copy. */
export interface Recovery {
  /** The cluster time (ms) at which it ends without a command. Null if it lasts. */
  readonly endsAtMs: number | null;
  /** Commands that remove the causes of a lasting problem. Missing if kafka-lab has found none. */
  readonly repair?: readonly Words[];
}

/** Only a trial shows whether the leader reaches a controller in time. Without one, the write `may-time-out`. */
type WaitingOutcome = 'succeeds-later' | 'fails-later' | 'times-out' | 'may-time-out';

/** Whether the partition accepts writes, and why. */
export interface WriteStatus {
  /** What becomes of a write with acks=all that arrives at the leader now. */
  readonly outcome: 'succeeds' | WaitingOutcome | 'refused' | 'no-leader' | 'old-epoch' | 'deleting';
  /** How a failure of such writes ends. */
  readonly recovery?: Recovery;
  /** All writes are refused, even those with acks=1. */
  readonly areRefused: boolean;
  /** Writes with acks=all are refused. */
  readonly areRefusedWithAll: boolean;
  /** Followers in the ISR that do not fetch, or are too slow. Writes with acks=all wait for them. */
  readonly waitFor: readonly number[];
  /** The leader reaches an active controller. Without one, it cannot change the ISR. */
  readonly canChangeIsr: boolean;
  /** The high watermark stands still, because the ISR is smaller than min.insync.replicas. */
  readonly isHighWatermarkHeld: boolean;
  readonly minIsr: number;
  /** The topic has its own min.insync.replicas, and does not use the brokers' value. */
  readonly isTopics: boolean;
  /** Brokers with a replica outside the ISR, and the command that brings each one back. */
  readonly missing: readonly {
    readonly broker: number;
    readonly remedy: Remedy;
    /** Commands that repair its disks before it starts. */
    readonly repair?: readonly (readonly string[])[];
  }[];
}

/**
 * The kafka-lab command that brings a broker back into the ISR.
 * - `start`: its process has ended.
 * - `resume`: its process is frozen.
 * - `clear`: a fault keeps it out of the ISR.
 * - `settle`: all other cases. Usually the broker only needs time.
 */
type Remedy = 'start' | 'resume' | 'clear' | 'settle';

function remedyFor(view: StoredCluster, { leader }: Partition, broker: number): Remedy {
  const follower = view.node(broker);
  if (follower?.process === 'paused') return 'resume';
  if (follower?.process !== 'running') return 'start';
  const [leaderNode, controller] = [view.node(leader), view.node(view.activeController().id)];
  // A cut link with `affectedPeer` represents a wrong advertised address. `kafka-lab fault clear` does not end it.
  const cuts = view.cuts().filter(({ affectedPeer }) => affectedPeer === undefined);
  const isCut = (from?: LinkEnd, to?: LinkEnd) => from && to && cutSinceMs(cuts, from, to) !== undefined;
  // The follower needs a session and metadata. The leader needs the controller to change the ISR.
  const isCutOff = (node?: LinkEnd) => isCut(node, controller) || isCut(controller, node) || isCut(node, 'zookeeper');
  const isBlocked = isCut(follower, leaderNode) || isCutOff(follower) || isCutOff(leaderNode);
  const hasDelayFault = roundTripMs(view, broker, leader) > 0;
  const isSlow = hasDelayFault || view.faultSinceMs('slow-follower', String(broker)) !== undefined;
  return isBlocked || isSlow ? 'clear' : 'settle';
}

/** A follower that still fetches leaves the ISR too if its session ends before the wait does. */
function isrAfterWait(view: StoredCluster, { leader, isr }: Partition, waitFor: readonly number[]): readonly number[] {
  const expiryMs = (id: number): number | null => nextExpiryMs(view, view.node(id)!);
  const waitEndMs = Math.max(...waitFor.map((id) => expiryMs(id) ?? Infinity));
  const expiresMeanwhile = (id: number): boolean => expiryMs(id) !== null && expiryMs(id)! <= waitEndMs;
  return isr.filter((id) => id === leader || !(waitFor.includes(id) || expiresMeanwhile(id)));
}

function reachesController(view: ClusterView, leader: number): boolean {
  return view.controller.isAvailable(view) && view.node(leader)?.controllerCutSinceMs === undefined;
}

/** @param isOffline no leader answers */
export function writeStatus(view: StoredCluster, partition: Partition, isOffline: boolean): WriteStatus {
  const { topic, leader, replicas, isr } = partition;
  const required = effectiveMinIsr(view, partition);
  const isUnderMinIsr = isIsrTooSmall(isr, required);
  const waitFor = isOffline ? [] : hangingFollowers(view, partition);
  const isTooLarge = unmeetableSizeLimit(view, partition) !== undefined;
  const canChangeIsr = reachesController(view, leader);
  const hasNoLeader = isOffline && !leadsInOldEpoch(view, partition);
  const outcome = (): WriteStatus['outcome'] => {
    if (view.topic(topic)!.deleting) return 'deleting';
    if (isOffline) return hasNoLeader ? 'no-leader' : 'old-epoch';
    if (isUnderMinIsr || isTooLarge) return 'refused';
    if (waitFor.length === 0) return 'succeeds';
    if (!canChangeIsr) return 'may-time-out';
    return isrAfterWait(view, partition, waitFor).length < required ? 'fails-later' : 'succeeds-later';
  };
  return {
    outcome: outcome(),
    areRefused: hasNoLeader || isTooLarge,
    areRefusedWithAll: hasNoLeader || (!isOffline && isUnderMinIsr) || isTooLarge,
    waitFor,
    canChangeIsr,
    isHighWatermarkHeld: !isOffline && isUnderMinIsr && view.profile.strictMinIsr,
    minIsr: minInsyncReplicas(view, topic, leader),
    isTopics: view.configs('topic', topic).has('min.insync.replicas'),
    missing: replicas
      .filter((broker) => !isr.includes(broker))
      .map((broker) => {
        const node = view.node(broker);
        const repair = node ? diskRepair(view, partition, node) : [];
        return repair.length > 0
          ? { broker, remedy: 'start', repair }
          : { broker, remedy: remedyFor(view, partition, broker) };
      }),
  };
}

/**
 * Writes a record in a copy, and waits for its answer. A follower that has all records stays in the ISR until then.
 * Undefined if the leader refuses the record or is replaced.
 */
export function tryWaitingWrite(session: ClusterSession, partition: Partition): WaitingOutcome | undefined {
  const result = session.change(trialCause, (turn) =>
    appendBatch(turn, asKnownToLeader(turn, partition), -1, smallestBatch(turn.nowMs)),
  );
  if (isFailure(result)) return undefined;
  const { endOffset } = session.read((view) => leaderLog(view, partition));
  const outcomeIn = (view: ClusterView): WaitingOutcome | undefined => {
    const now = findPartition(view, partition);
    if (now?.leader !== partition.leader) return undefined;
    if (isBelowMinIsr(view, now)) return 'fails-later';
    if (leaderLog(view, now).highWatermark < endOffset) return 'times-out';
    // A slow follower that cannot be removed gets the record in the end, but a request may have timed out by then.
    return reachesController(view, now.leader) ? 'succeeds-later' : 'may-time-out';
  };
  session.advanceUntil((view) => outcomeIn(view) !== 'times-out', deliveryTimeoutMs);
  return session.read(outcomeIn);
}

/** Whether consumers get a record that a producer writes with acks=1 in this copy. */
export function isReadAfterAcks1(session: ClusterSession, partition: Partition): boolean {
  const result = session.change(trialCause, (turn) =>
    appendBatch(turn, asKnownToLeader(turn, partition), 1, smallestBatch(turn.nowMs)),
  );
  const { endOffset } = session.read((view) => leaderLog(view, partition));
  const isRead = (view: ClusterView) => leaderLog(view, partition).highWatermark >= endOffset;
  return !isFailure(result) && session.advanceUntil(isRead, deliveryTimeoutMs);
}
