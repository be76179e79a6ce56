import { hasOldEffect } from '../../base/oldEffects';
import { hasActiveLeader } from '../../sim/log/replication';
import { noLeader, type Partition } from '../../sim/model/cluster';
import { emptyLog, type ReplicaLog } from '../../sim/model/log';
import { commonEndOffset } from '../../sim/rules/lineage';
import { type BatchPlace, descendsFrom } from './losses';
import type { StateView } from './stateView';
import type { TopicPast } from './topicPast';

/**
 * The logs that decide which batches a partition has now: those of the ISR and, if no leader answers, those of all
 * replicas, because an unclean election can choose any of them.
 */
export class DecidingLogs {
  private readonly logs: readonly ReplicaLog[];
  private readonly hasOldRule: boolean;
  private readonly isLeaderActive: boolean;
  /** The leader's log. Without a leader, the part that all candidates of a clean election share. */
  readonly undisputed: ReplicaLog;

  constructor(
    view: StateView,
    partition: Partition,
    private readonly past: TopicPast,
  ) {
    const { leader, replicas, isr, elr, lastKnownElr } = partition;
    const logs = view.replicaLogs(partition);
    const logOf = (id: number) => logs.get(id) ?? emptyLog(id);
    this.hasOldRule = hasOldEffect(view, 'ledgerCallsLossEarly');
    this.isLeaderActive = hasActiveLeader(view, partition);
    const successors = [...isr, ...elr, ...lastKnownElr];
    const isRunning = (id: number) => view.node(id)?.process === 'running';
    const candidates = (): readonly number[] => {
      if (this.isLeaderActive) return this.hasOldRule ? [] : isr;
      if (this.hasOldRule && leader !== noLeader) return successors;
      const running = successors.some((id) => replicas.includes(id)) ? replicas.filter(isRunning) : replicas;
      return [...successors, ...running, ...(this.hasOldRule ? [] : replicas)];
    };
    this.logs = [...new Set([leader, ...candidates()])].map(logOf);
    const [first = logOf(leader), ...others] = leader === noLeader ? successors.map(logOf) : [];
    const endOffset = Math.min(first.endOffset, ...others.map((log) => commonEndOffset(first, log)));
    this.undisputed = { ...first, endOffset };
  }

  /** The log that has the batch, or has removed it on purpose. A lost batch returns only if a leader has it again. */
  logOf(batch: BatchPlace): ReplicaLog | undefined {
    const log = this.logs.find((each) => descendsFrom(each, batch));
    if (!log || descendsFrom(this.undisputed, batch)) return log;
    const losses = this.past.losses();
    if (this.hasOldRule ? losses.isLostByOldRule(batch) : losses.isGivenUp(batch)) return undefined;
    // A follower's high watermark commits nothing that its leader lacks.
    return this.isLeaderActive ? { ...log, highWatermark: 0 } : log;
  }

  isMissingOnLeader(batch: BatchPlace): boolean {
    return this.isLeaderActive && !descendsFrom(this.undisputed, batch);
  }
}
