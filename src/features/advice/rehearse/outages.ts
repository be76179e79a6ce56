import { brokerIdList } from '../../../base/protocol/fields';
import { hasActiveLeader, requiredIsrSize } from '../../../sim/log/replication';
import { catchUpStartMs } from '../../../sim/model/catchUp';
import { noLeader, type Topic } from '../../../sim/model/cluster';
import { allowedLagMs } from '../../../sim/model/effectiveConfig';
import type { HistoryEntry } from '../../../sim/model/history';
import { isOpenToClients } from '../../../sim/model/linkedNodes';
import { isBroker, isConsideredAlive } from '../../../sim/model/liveness';
import { addedLosses, type LossesByEpoch } from '../../../sim/model/lossesByEpoch';
import { isIsrTooSmall } from '../../../sim/model/partitionHealth';
import type { PartitionChangeRecord } from '../../../sim/model/records';
import type { StoredCluster } from '../../../sim/model/storedCluster';
import { deliveryTimeoutMs } from '../../common/command/cluster/deliveryTimeout';
import type { WriteTarget } from './testWrites';

/** The outage of a partition. Durations are in ms of cluster time: 0 if it did not happen, null if it has not ended. */
export interface Outage {
  readonly topic: string;
  readonly partition: number;
  readonly withoutLeaderMs: number | null;
  readonly belowMinIsrMs: number | null;
  /** The first leader after the partition was offline; null if it was never offline, or is still offline. */
  readonly nextLeader: number | null;
  readonly isrSize: number;
  readonly minIsr: number;
  /** The ISR keeps a broker that died, because no controller can remove it. So writes with acks=all time out. */
  readonly waitsForDead: boolean;
  /** How long writes with acks=all waited for a new leader or a dead follower, if producers give up earlier. */
  readonly overdueWaitMs?: number;
  /** Acknowledged records that were lost. */
  readonly lostRecords: number;
  /** A replica outside the ISR became leader. A real cluster may lose records, even if the simulated logs are empty. */
  readonly hasUncleanElection: boolean;
}

/** Measures how long a problem lasts. A problem that began before the measurement does not count. */
class ProblemTimer {
  private totalMs = 0;
  private sinceMs: number | undefined;

  constructor(private isOldProblem: boolean) {}

  update(hasProblem: boolean, nowMs: number): void {
    if (hasProblem) {
      if (!this.isOldProblem) this.sinceMs ??= nowMs;
      return;
    }
    if (this.sinceMs !== undefined) this.totalMs += nowMs - this.sinceMs;
    this.sinceMs = undefined;
    this.isOldProblem = false;
  }

  /** Begins a new measurement. A problem that exists now does not count in it. */
  restart(): void {
    this.isOldProblem ||= this.sinceMs !== undefined;
    this.sinceMs = undefined;
    this.totalMs = 0;
  }

  /** The measured time; null if the problem has not ended. */
  get ms(): number | null {
    return this.sinceMs === undefined ? this.totalMs : null;
  }
}

interface TrackedPartition {
  readonly topic: Topic;
  readonly partition: number;
  /** What the present or last leader requires. Brokers can have different values of min.insync.replicas. */
  minIsr: number;
  leader: number;
  replicas: readonly number[];
  isr: readonly number[];
  /**
   * Replicas that stay outside the ISR although their brokers run. This happens in a copy of a real cluster
   * (`kafka-lab init --like`). The simulation does not know why they lag, and adds them to the ISR at the next
   * election. In the real cluster they might stay outside. So OutageTracker counts them as in sync only after their
   * broker's restart, after an unclean election, or after their own election from the ELR.
   */
  lagging: readonly number[];
  /** The simulation has added a lagging replica to the ISR, so the real cluster may elect other leaders from now on. */
  hasAssumedCatchUp: boolean;
  nextLeader: number | null;
  hasUncleanElection: boolean;
  readonly withoutLeader: ProblemTimer;
  readonly belowMinIsr: ProblemTimer;
  /** Made at the first death of a follower in the ISR. */
  withDeadFollower?: ProblemTimer;
}

/** How long writes with acks=all have waited in an outage that has ended, if producers give up earlier. */
function overdueWaitMsOf(view: StoredCluster, state: TrackedPartition): number | undefined {
  const { withoutLeader, withDeadFollower, leader } = state;
  if (withoutLeader.ms === null) return undefined;
  // A rehearsal has no steady writes. With them, the leader would remove the follower after its allowed lag.
  const forFollowerMs = withDeadFollower?.ms ? Math.min(withDeadFollower.ms, allowedLagMs(view, leader)) : 0;
  const waitMs = Math.max(withoutLeader.ms, forFollowerMs);
  return waitMs > deliveryTimeoutMs ? waitMs : undefined;
}

/** The history shows an election, but not that a cut link keeps the news or the clients from the new leader. */
function isLeaderCutOff(view: StoredCluster, { topic, partition, leader }: TrackedPartition): boolean {
  const current = view.cuts().length > 0 && view.partitionById(topic.topicId, partition);
  return current ? !hasActiveLeader(view, current) || !isOpenToClients(view, leader) : false;
}

/**
 * Finds the partitions that had no leader, were below min.insync.replicas, or lost records since this object was
 * created. It reads the cluster's history, so all times are cluster time.
 */
export class OutageTracker {
  /** The key is the topic id. The index in the array is the partition's number. */
  private readonly partitions = new Map<string, TrackedPartition[]>();
  private readonly byBroker = new Map<number, TrackedPartition[]>();
  private readonly runningIds: Set<number>;
  /** Brokers whose process has run since the beginning, at first without a session. */
  private readonly startingIds: Set<number>;
  /** Brokers that died since the beginning and have not returned. */
  private readonly deadIds = new Set<number>();
  /** Partitions that changed since the last call of `outagesSinceLastCall`. Only these are checked. */
  private readonly changedPartitions = new Set<TrackedPartition>();
  /** The lost records at the last check. */
  private lostBefore: LossesByEpoch;
  /** The offset of the first record of the history that has not been read yet. */
  private firstOffset: number;

  constructor(view: StoredCluster) {
    this.firstOffset = view.past.nextOffset();
    this.lostBefore = view.ledger.lossesByEpoch();
    const running = view.nodes().filter((node) => isBroker(node) && node.process === 'running');
    const brokers = running.filter(isConsideredAlive);
    this.startingIds = new Set(running.filter((node) => !isConsideredAlive(node)).map(({ id }) => id));
    this.runningIds = new Set(brokers.map(({ id }) => id));
    // A broker that is catching up or is throttled has a known reason to be outside an ISR.
    const idsWithoutReasonToLag = new Set(
      brokers
        .filter((node) => (catchUpStartMs(view, node.id) ?? node.catchUpSinceMs ?? node.throttledSinceMs) === null)
        .map(({ id }) => id),
    );
    for (const { id } of view.nodes()) this.byBroker.set(id, []);
    for (const topic of view.topics()) {
      const states: TrackedPartition[] = [];
      this.partitions.set(topic.topicId, states);
      for (const { partition, leader, replicas, isr } of view.partitionTexts(topic)) {
        // `isr` and `replicas` are texts such as "1,2,3".
        const inSync = brokerIdList(isr);
        const replicaIds = brokerIdList(replicas);
        const lagging = this.runningIds.has(leader)
          ? replicaIds.filter((id) => idsWithoutReasonToLag.has(id) && !inSync.includes(id))
          : [];
        const minIsr = requiredIsrSize(view, topic.name, leader, replicaIds.length);
        const state: TrackedPartition = {
          topic,
          partition,
          minIsr,
          leader,
          replicas: replicaIds,
          isr: inSync,
          // `brokerIdList` reuses one array for equal texts. Separate arrays would need more memory than all other
          // fields together.
          lagging: brokerIdList(lagging.join()),
          hasAssumedCatchUp: false,
          nextLeader: null,
          withoutLeader: new ProblemTimer(!this.runningIds.has(leader)),
          belowMinIsr: new ProblemTimer(isIsrTooSmall(inSync, minIsr)),
          hasUncleanElection: false,
        };
        states[partition] = state;
        for (const id of replicaIds) this.byBroker.get(id)?.push(state);
      }
    }
  }

  /** The present state of the partitions that changed since the last call of `outagesSinceLastCall`. */
  changedSinceLastCall(view: StoredCluster): Iterable<WriteTarget> {
    this.readHistory(view);
    return this.changedPartitions;
  }

  /** The outages since the last call, or since the beginning. */
  outagesSinceLastCall(view: StoredCluster): readonly Outage[] {
    this.readHistory(view);
    const lostNow = view.ledger.lossesByEpoch();
    const newlyLost = addedLosses(this.lostBefore, lostNow);
    const outages: Outage[] = [];
    for (const state of this.changedPartitions) {
      const { topic, partition, minIsr, isr, nextLeader, hasUncleanElection } = state;
      if (nextLeader !== null && isLeaderCutOff(view, state)) state.withoutLeader.update(true, view.nowMs);
      const withoutLeaderMs = state.withoutLeader.ms;
      const belowMinIsrMs = state.belowMinIsr.ms;
      const lost = newlyLost.get(`${topic.key}-${partition}`) ?? 0;
      const overdueWaitMs = overdueWaitMsOf(view, state);
      state.withDeadFollower?.restart();
      state.withoutLeader.restart();
      state.belowMinIsr.restart();
      state.nextLeader = null;
      state.hasUncleanElection = false;
      const waitsForDead = withoutLeaderMs !== null && isr.some((id) => this.deadIds.has(id));
      const wasInterrupted = withoutLeaderMs !== 0 || belowMinIsrMs !== 0 || waitsForDead || overdueWaitMs;
      if (!wasInterrupted && lost === 0 && !hasUncleanElection) continue;
      outages.push({
        topic: topic.name,
        partition,
        withoutLeaderMs,
        belowMinIsrMs,
        nextLeader: withoutLeaderMs === null ? null : nextLeader,
        isrSize: isr.length,
        minIsr,
        waitsForDead,
        ...(overdueWaitMs !== undefined && { overdueWaitMs }),
        lostRecords: lost,
        hasUncleanElection,
      });
    }
    this.changedPartitions.clear();
    this.lostBefore = lostNow;
    return outages;
  }

  /** Whether a broker was missing from the ISR of a partition with a leader, at the last check. */
  isBehind(broker: number): boolean {
    return (this.byBroker.get(broker) ?? []).some(
      ({ leader, replicas, isr }) => this.runningIds.has(leader) && replicas.includes(broker) && !isr.includes(broker),
    );
  }

  private readHistory(view: StoredCluster): void {
    for (const entry of view.past.records({ firstOffset: this.firstOffset })) this.apply(view, entry);
    this.firstOffset = view.past.nextOffset();
  }

  private apply(view: StoredCluster, { record, timeMs }: HistoryEntry): void {
    if (record.type === 'PartitionChangeRecord') this.applyPartitionChange(view, record, timeMs);
    else if (record.type === 'NodeProcessRecord') {
      const [from, to] =
        record.process === 'running' ? [this.deadIds, this.runningIds] : [this.runningIds, this.deadIds];
      from.delete(record.id);
      this.startingIds.delete(record.id);
      to.add(record.id);
      for (const state of this.byBroker.get(record.id) ?? []) {
        if (state.lagging.length > 0) state.lagging = state.lagging.filter((id) => id !== record.id);
        if (state.isr.includes(record.id)) this.changedPartitions.add(state);
        if (state.leader === record.id) this.trackLeader(state, timeMs);
        this.trackFollowers(state, timeMs);
      }
    }
  }

  private applyPartitionChange(
    view: StoredCluster,
    { topicId, partitionId, leader, replicas, isr, unclean }: PartitionChangeRecord,
    timeMs: number,
  ): void {
    const state = this.partitions.get(topicId)?.[partitionId];
    if (!state) return;
    if (unclean) {
      state.hasUncleanElection = true;
      state.lagging = [];
    }
    const isLagging = (id: number): boolean => state.lagging.includes(id);
    const isFromElr = leader !== undefined && isLagging(leader) && !state.hasAssumedCatchUp;
    if (isFromElr) state.lagging = state.lagging.filter((id) => id !== leader);
    if (isr?.some(isLagging)) state.hasAssumedCatchUp = true;
    state.replicas = replicas ?? state.replicas;
    // A broker that had no session at the beginning has one if the controller elects it.
    if (leader !== undefined && this.startingIds.delete(leader)) this.runningIds.add(leader);
    state.leader = leader ?? state.leader;
    if (state.leader !== noLeader && (leader !== undefined || replicas))
      state.minIsr = requiredIsrSize(view, state.topic.name, state.leader, state.replicas.length);
    if (isr) state.isr = brokerIdList(isr.filter((id) => !isLagging(id)).join());
    state.belowMinIsr.update(isIsrTooSmall(state.isr, state.minIsr), timeMs);
    this.trackLeader(state, timeMs);
    this.trackFollowers(state, timeMs);
  }

  private trackFollowers(state: TrackedPartition, timeMs: number): void {
    const hasDeadFollower = state.isr.some((id) => id !== state.leader && this.deadIds.has(id));
    if (hasDeadFollower) state.withDeadFollower ??= new ProblemTimer(false);
    state.withDeadFollower?.update(hasDeadFollower, timeMs);
  }

  private trackLeader(state: TrackedPartition, timeMs: number): void {
    this.changedPartitions.add(state);
    const hasLeader = this.runningIds.has(state.leader) && state.isr.length > 0;
    if (hasLeader && state.withoutLeader.ms === null) state.nextLeader ??= state.leader;
    state.withoutLeader.update(!hasLeader, timeMs);
  }
}
