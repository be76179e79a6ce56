import { neededIsr } from '../../model/effectiveConfig';
import type { HistoryEntry } from '../../model/history';
import { isAlive, isBroker } from '../../model/liveness';
import type { PartitionChangeRecord } from '../../model/records';
import type { StoredCluster } from '../../model/storedCluster';
import { brokerIdList } from '../../protocol/fields';

/** What a partition went through. Times are cluster time in ms: 0 for never, null if it lasts. */
export interface Outage {
  readonly topic: string;
  readonly partition: number;
  readonly withoutLeaderMs: number | null;
  readonly belowMinIsrMs: number | null;
  /** The first leader after the time without one; null if there was no such time, or it lasts. */
  readonly nextLeader: number | null;
  readonly isrSize: number;
  readonly minIsr: number;
  /** The ISR keeps a broker that died, because no controller can remove it. So writes with acks=all time out. */
  readonly waitsForDead: boolean;
  /** Acknowledged records that were lost. */
  readonly lostRecords: number;
  /** A replica outside the ISR became leader. A copy has no records to count, but its original would lose some. */
  readonly hasUncleanElection: boolean;
}

/** Measures how long something is wrong. What was wrong before the measurement does not count. */
class Stopwatch {
  private totalMs = 0;
  private sinceMs: number | undefined;

  constructor(private wasWrong: boolean) {}

  note(isWrong: boolean, nowMs: number): void {
    if (isWrong) {
      if (!this.wasWrong) this.sinceMs ??= nowMs;
      return;
    }
    if (this.sinceMs !== undefined) this.totalMs += nowMs - this.sinceMs;
    this.sinceMs = undefined;
    this.wasWrong = false;
  }

  /** Begins a new measurement. What is wrong now does not count in it. */
  restart(): void {
    this.wasWrong ||= this.sinceMs !== undefined;
    this.sinceMs = undefined;
    this.totalMs = 0;
  }

  get ms(): number | null {
    return this.sinceMs === undefined ? this.totalMs : null;
  }
}

interface Watched {
  readonly topic: string;
  readonly lostKey: string;
  readonly partition: number;
  readonly minIsr: number;
  leader: number;
  replicas: readonly number[];
  isr: readonly number[];
  /**
   * Replicas of running brokers that stay outside the ISR. A copy does not know why, and lets them return at the next
   * election. To be safe, they do not count until their broker has restarted.
   */
  lagging: readonly number[];
  nextLeader: number | null;
  hasUncleanElection: boolean;
  readonly withoutLeader: Stopwatch;
  readonly belowMinIsr: Stopwatch;
}

/**
 * Follows all partitions from the moment at which it is made, and finds those that were without a leader, below
 * min.insync.replicas, or lost records. Its source is the history, so the times are those of the simulation.
 */
export class Outages {
  private readonly partitions = new Map<string, Watched>();
  private readonly byBroker = new Map<number, Watched[]>();
  private readonly serving: Set<number>;
  /** Brokers that died since the beginning and have not returned. */
  private readonly died = new Set<number>();
  /** Partitions that something happened to since the last answer. Only these are looked at. */
  private readonly touched = new Set<Watched>();
  private lostBefore: ReadonlyMap<string, number>;
  private firstOffset: number;

  constructor(view: StoredCluster) {
    this.firstOffset = view.past.nextOffset();
    this.lostBefore = view.ledger.lostCounts();
    const brokers = view.nodes().filter((node) => isBroker(node) && isAlive(node) && node.process === 'running');
    this.serving = new Set(brokers.map(({ id }) => id));
    const idle = new Set(
      brokers.filter((node) => (node.catchUpSinceMs ?? node.throttledSinceMs) === null).map(({ id }) => id),
    );
    for (const { id } of view.nodes()) this.byBroker.set(id, []);
    for (const topic of view.topics()) {
      for (const { partition, leader, replicas, isr } of view.partitionTexts(topic)) {
        const inSync = brokerIdList(isr);
        const holders = brokerIdList(replicas);
        const minIsr = neededIsr(view, topic.name, leader, holders.length);
        const watched: Watched = {
          topic: topic.name,
          lostKey: `${topic.key}-${partition}`,
          partition,
          minIsr,
          leader,
          replicas: holders,
          isr: inSync,
          lagging: this.serving.has(leader) ? holders.filter((id) => idle.has(id) && !inSync.includes(id)) : [],
          nextLeader: null,
          withoutLeader: new Stopwatch(!this.serving.has(leader)),
          belowMinIsr: new Stopwatch(inSync.length < minIsr),
          hasUncleanElection: false,
        };
        this.partitions.set(`${topic.topicId}-${partition}`, watched);
        for (const id of holders) this.byBroker.get(id)?.push(watched);
      }
    }
  }

  /** The outages since the last answer, or since the beginning. */
  found(view: StoredCluster): readonly Outage[] {
    for (const entry of view.past.records({ firstOffset: this.firstOffset })) this.take(entry);
    const lostNow = view.ledger.lostCounts();
    const outages: Outage[] = [];
    for (const watched of this.touched) {
      const { topic, partition, lostKey, minIsr, isr, nextLeader, hasUncleanElection } = watched;
      const withoutLeaderMs = watched.withoutLeader.ms;
      const belowMinIsrMs = watched.belowMinIsr.ms;
      const lost = Math.max(0, (lostNow.get(lostKey) ?? 0) - (this.lostBefore.get(lostKey) ?? 0));
      watched.withoutLeader.restart();
      watched.belowMinIsr.restart();
      watched.nextLeader = null;
      watched.hasUncleanElection = false;
      const waitsForDead = withoutLeaderMs !== null && isr.some((id) => this.died.has(id));
      if (withoutLeaderMs === 0 && belowMinIsrMs === 0 && lost === 0 && !waitsForDead && !hasUncleanElection) continue;
      outages.push({
        topic,
        partition,
        withoutLeaderMs,
        belowMinIsrMs,
        nextLeader: withoutLeaderMs === null ? null : nextLeader,
        isrSize: isr.length,
        minIsr,
        waitsForDead,
        lostRecords: lost,
        hasUncleanElection,
      });
    }
    this.touched.clear();
    this.lostBefore = lostNow;
    this.firstOffset = view.past.nextOffset();
    return outages;
  }

  /** Whether a broker was missing from the ISR of a partition with a leader, at the last answer. */
  isBehind(broker: number): boolean {
    return (this.byBroker.get(broker) ?? []).some(
      ({ leader, replicas, isr }) => this.serving.has(leader) && replicas.includes(broker) && !isr.includes(broker),
    );
  }

  private take({ record, timeMs }: HistoryEntry): void {
    if (record.type === 'PartitionChangeRecord') this.change(record, timeMs);
    else if (record.type === 'NodeProcessRecord') {
      const [from, to] = record.process === 'running' ? [this.died, this.serving] : [this.serving, this.died];
      from.delete(record.id);
      to.add(record.id);
      for (const watched of this.byBroker.get(record.id) ?? []) {
        watched.lagging = watched.lagging.filter((id) => id !== record.id);
        if (watched.isr.includes(record.id)) this.touched.add(watched);
        if (watched.leader === record.id) this.noteLeader(watched, timeMs);
      }
    }
  }

  private change(
    { topicId, partitionId, leader, replicas, isr, unclean }: PartitionChangeRecord,
    timeMs: number,
  ): void {
    const watched = this.partitions.get(`${topicId}-${partitionId}`);
    if (!watched) return;
    if (unclean) {
      watched.hasUncleanElection = true;
      watched.lagging = [];
    }
    watched.replicas = replicas ?? watched.replicas;
    watched.leader = leader ?? watched.leader;
    watched.isr = isr?.filter((id) => !watched.lagging.includes(id)) ?? watched.isr;
    watched.belowMinIsr.note(watched.isr.length < watched.minIsr, timeMs);
    this.noteLeader(watched, timeMs);
  }

  private noteLeader(watched: Watched, timeMs: number): void {
    this.touched.add(watched);
    const isLed = this.serving.has(watched.leader) && watched.isr.length > 0;
    if (isLed && watched.withoutLeader.ms === null) watched.nextLeader ??= watched.leader;
    watched.withoutLeader.note(!isLed, timeMs);
  }
}
