import { settingIn } from '../../../base/profiles/settingValues';
import type { Phrase } from '../../../base/text/phrase';
import type { Cause } from '../../../sim/model/causes';
import { noLeader } from '../../../sim/model/cluster';
import { brokerSetting } from '../../../sim/model/effectiveConfig';
import { PastConfigs } from '../../../sim/model/pastConfigs';
import type { ClusterRecord } from '../../../sim/model/records';
import type { StoredCluster } from '../../../sim/model/storedCluster';
import { commandOrReason } from '../../../sim/story/causeText';
import { applyChange, initialPartitionState, type PartitionState } from '../../../sim/story/partitionStory';
import type { Aspect } from './aspect';

// A partition is *interrupted* while it has no running leader, or fewer running replicas in sync than its minimum. The
// retries of a producer can hide that.

interface Interruption {
  readonly cause: Cause;
  readonly what: Phrase;
  /** The brokers whose processes the cause has ended or frozen. */
  readonly stoppedIds: readonly number[];
  /** Another broker that was missing in the partition already. */
  readonly missingId: number | undefined;
}

interface FollowedPartition {
  readonly topic: string;
  /** Lowering min.insync.replicas must not hide an interruption. */
  readonly firstMinIsr: number;
  state: PartitionState;
  isInterrupted: boolean;
}

/** The number of commands and timers that have interrupted a partition. */
export const interruptionsAspect: Aspect<undefined> = {
  kind: 'number',
  onlyGrows: true,
  label: () => ['number of times that a partition was without a leader or under its minimum'],
  read: (view) => interruptionsIn(view).length,
  tooHighMessage: (view) => describe(interruptionsIn(view)[0]!),
};

function describe({ cause, what, stoppedIds, missingId }: Interruption): Phrase {
  const command = commandOrReason(cause);
  if (stoppedIds.length > 1) return ['{0} stopped brokers {1} at once: {2}', command, stoppedIds.join(', '), what];
  if (stoppedIds.length === 1 && missingId !== undefined)
    return ['{0} came too early, because broker {1} was not back in sync: {2}', command, missingId, what];
  return ['{0}, because of this: {1}', what, command];
}

/** Looks at the cluster after each turn, because a clean stop ends a process and moves its leaders in one. */
function interruptionsIn(view: StoredCluster): readonly Interruption[] {
  const cluster = new FollowedCluster(view);
  const found: (Interruption | undefined)[] = [];
  let turn: (Cause & { readonly id: number }) | undefined;
  for (const { record, cause } of view.past.records()) {
    if (turn && turn.id !== cause.id) found.push(cluster.endTurn(turn));
    turn = cause;
    cluster.apply(record);
  }
  if (turn) found.push(cluster.endTurn(turn));
  return found.filter((each) => each !== undefined);
}

class FollowedCluster {
  private readonly configs: PastConfigs;
  private readonly topicNames = new Map<string, string>();
  private readonly partitions = new Map<string, FollowedPartition>();
  private readonly downIds = new Set<number>();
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
        const partition = { topic, state, firstMinIsr, isInterrupted: false };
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
        break;
      case 'ConfigRecord':
        break;
      default:
        return;
    }
    this.hasChanged = true;
  }

  /** The first partition that the turn has interrupted. */
  endTurn(cause: Cause): Interruption | undefined {
    if (!this.hasChanged) return undefined;
    const partitions = [...this.partitions.values()];
    const stoppedIds = this.stoppedIds.filter((id) => partitions.some(({ state }) => state.replicas.includes(id)));
    this.stoppedIds = [];
    this.hasChanged = false;
    let first: Interruption | undefined;
    for (const partition of partitions) {
      const what = this.problemOf(partition);
      const { state, isInterrupted } = partition;
      partition.isInterrupted = what !== undefined;
      if (!what || isInterrupted) continue;
      const missingId = state.replicas.find((id) => !stoppedIds.includes(id) && !this.inSyncIds(state).includes(id));
      first ??= { cause, what, stoppedIds, missingId };
    }
    return first;
  }

  private problemOf({ topic, state, firstMinIsr }: FollowedPartition): Phrase | undefined {
    const name = `${topic}-${state.partition}`;
    if (state.leader === noLeader || this.downIds.has(state.leader)) return ['{0} had no leader', name];
    const inSync = this.inSyncIds(state).length;
    const needed = Math.max(firstMinIsr, this.minIsrOf(topic, state));
    return inSync < needed
      ? ['{0} had {1} of the {2} in-sync replicas that it needs', name, inSync, needed]
      : undefined;
  }

  private inSyncIds({ isr }: PartitionState): readonly number[] {
    return isr.filter((id) => !this.downIds.has(id));
  }

  private minIsrOf(topic: string, { leader: id }: PartitionState): number {
    const { configs } = this;
    const leader = { id, properties: configs.node(id)?.properties ?? {} };
    const name = 'min.insync.replicas';
    return settingIn(configs.configs('topic', topic), name) ?? brokerSetting(configs, leader, name);
  }
}
