import type { Cause } from '../../../sim/model/causes';
import { noLeader } from '../../../sim/model/cluster';
import type { HistoryEntry } from '../../../sim/model/history';
import { PastConfigs } from '../../../sim/model/pastConfigs';
import type { ClusterRecord } from '../../../sim/model/records';
import type { StoredCluster } from '../../../sim/model/storedCluster';
import { minIsrForWrites } from '../../../sim/rules/writes';
import { applyChange, initialPartitionState, type PartitionState } from '../../../sim/story/partitionStory';
import type { Harm } from './harm';
import { protectionOn } from './protections';

// A partition is *interrupted* while it has no running leader, or would refuse a write with acks=all because too few of
// its running replicas are in sync. For example, a killed leader interrupts its partitions at once, although the
// controller notices it only when the session expires. The retries of a producer can hide an interruption.

export interface Interruption extends Harm {
  readonly cause: Cause;
  /** The end of its turn in the history. */
  readonly offset: number;
  /** False if the partition is still interrupted. */
  isOver: boolean;
  /** The brokers whose processes the cause has ended or frozen. */
  readonly stoppedIds: readonly number[];
  /** Another broker that was missing in the partition already, if the cause would have been harmless without that. */
  readonly missingId: number | undefined;
}

interface FollowedPartition {
  readonly topic: string;
  /** Lowering min.insync.replicas must not hide an interruption. */
  readonly firstMinIsr: number;
  state: PartitionState;
  isInterrupted: boolean;
  readonly interruptions: Interruption[];
}

/** Looks at the cluster after each turn, because a clean stop ends a process and moves its leaders in one. */
export function interruptionsIn(view: StoredCluster): readonly Interruption[] {
  const cluster = new FollowedCluster(view);
  const found: Interruption[] = [];
  let last: HistoryEntry | undefined;
  for (const entry of view.past.records()) {
    if (last && last.cause.id !== entry.cause.id) found.push(...cluster.endTurn(last));
    last = entry;
    cluster.apply(entry.record);
  }
  return last ? [...found, ...cluster.endTurn(last)] : found;
}

export function interruptionsSince(view: StoredCluster, firstOffset: number): readonly Interruption[] {
  return interruptionsIn(view).filter(({ offset }) => offset >= firstOffset);
}

export function endedHarmSince(view: StoredCluster, firstOffset: number): readonly Harm[] {
  return interruptionsSince(view, firstOffset).filter(({ isOver }) => isOver);
}

class FollowedCluster {
  private readonly configs: PastConfigs;
  private readonly topicNames = new Map<string, string>();
  private readonly partitions = new Map<string, FollowedPartition>();
  private readonly downIds = new Set<number>();
  /** Those of `downIds` that have had no controlled shutdown. */
  private readonly crashedIds = new Set<number>();
  private stoppedIds: number[] = [];
  private hasChanged = false;

  constructor(view: StoredCluster) {
    this.configs = new PastConfigs(view.profile);
  }

  apply(record: ClusterRecord): void {
    this.configs.apply(record);
    switch (record.type) {
      case 'TopicRecord':
        this.topicNames.set(record.topicId, record.name);
        return;
      case 'RemoveTopicRecord':
        for (const [key, { topic }] of this.partitions) if (topic === record.name) this.partitions.delete(key);
        return;
      case 'PartitionRecord': {
        const topic = this.topicNames.get(record.topicId) ?? '';
        const state = initialPartitionState(record);
        const firstMinIsr = this.minIsrOf(topic, state);
        const partition = { topic, state, firstMinIsr, isInterrupted: false, interruptions: [] };
        // No command has interrupted a partition that never worked.
        partition.isInterrupted = this.problemOf(partition) !== undefined;
        this.partitions.set(`${record.topicId}-${record.partitionId}`, partition);
        return;
      }
      case 'PartitionChangeRecord': {
        const partition = this.partitions.get(`${record.topicId}-${record.partitionId}`);
        if (partition) partition.state = applyChange(partition.state, record);
        break;
      }
      case 'NodeProcessRecord':
        if (record.process === 'running') this.downIds.delete(record.id);
        else if (!this.downIds.has(record.id)) this.stoppedIds.push(record.id);
        if (record.process !== 'running') this.downIds.add(record.id);
        if (record.process === 'killed' || record.process === 'paused') this.crashedIds.add(record.id);
        else this.crashedIds.delete(record.id);
        break;
      case 'ConfigRecord':
        break;
      default:
        return;
    }
    this.hasChanged = true;
  }

  /** What the turn that ends with this record has interrupted. */
  endTurn({ cause, offset }: HistoryEntry): readonly Interruption[] {
    if (!this.hasChanged) return [];
    const partitions = [...this.partitions.values()];
    const stoppedIds = this.stoppedIds.filter((id) => partitions.some(({ state }) => state.replicas.includes(id)));
    this.stoppedIds = [];
    this.hasChanged = false;
    const found: Interruption[] = [];
    for (const partition of partitions) {
      const problem = this.problemOf(partition);
      const { topic, isInterrupted, interruptions } = partition;
      partition.isInterrupted = problem !== undefined;
      if (!problem) for (const each of interruptions.splice(0)) each.isOver = true;
      if (!problem || isInterrupted) continue;
      const missingId = this.missedBroker(partition, stoppedIds);
      const interruption = { ...problem, topic, cause, offset, stoppedIds, missingId, isOver: false };
      interruptions.push(interruption);
      found.push(interruption);
    }
    return found;
  }

  private missedBroker(partition: FollowedPartition, stoppedIds: readonly number[]): number | undefined {
    const { state } = partition;
    const others = state.replicas.filter((id) => !stoppedIds.includes(id));
    // A leader that has crashed or is frozen stays the leader for a while, also with a full ISR.
    if (this.crashedIds.has(state.leader) || others.length < this.neededIn(partition)) return undefined;
    return others.find((id) => !this.inSyncIds(state).includes(id));
  }

  private neededIn({ topic, state, firstMinIsr }: FollowedPartition): number {
    return Math.max(firstMinIsr, this.minIsrOf(topic, state));
  }

  private problemOf(partition: FollowedPartition): Pick<Harm, 'kind' | 'what'> | undefined {
    const { topic, state } = partition;
    const name = `${topic}-${state.partition}`;
    if (state.leader === noLeader || this.downIds.has(state.leader))
      return { kind: 'no-leader', what: ['{0} had no leader', name] };
    const inSync = this.inSyncIds(state).length;
    const needed = this.neededIn(partition);
    if (inSync >= needed) return undefined;
    return {
      kind: 'under-minimum',
      what: ['{0} had {1} of the {2} in-sync replicas that it needs', name, inSync, needed],
    };
  }

  private inSyncIds({ isr }: PartitionState): readonly number[] {
    return isr.filter((id) => !this.downIds.has(id));
  }

  private minIsrOf(topic: string, { leader, replicas }: PartitionState): number {
    const setting = Number(protectionOn(this.configs, topic, leader, 'min.insync.replicas'));
    return minIsrForWrites(setting, replicas.length, this.configs.profile.strictMinIsr);
  }
}
