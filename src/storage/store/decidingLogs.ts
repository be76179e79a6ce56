import { hasActiveLeader } from '../../sim/log/replication';
import { noLeader, type Partition } from '../../sim/model/cluster';
import { emptyLog, type ReplicaLog } from '../../sim/model/log';
import { commonEndOffset } from '../../sim/rules/lineage';
import { type BatchPlace, descendsFrom } from './losses';
import type { StateView } from './stateView';
import type { TopicPast } from './topicPast';

/**
 * The logs that decide which batches a partition has now: the leader's log and, if no leader answers, the logs of the
 * replicas that may become leader.
 */
export class DecidingLogs {
  private readonly logs: readonly ReplicaLog[];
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
    const successors = hasActiveLeader(view, partition) ? [] : [...isr, ...elr, ...lastKnownElr];
    // An unclean election can choose any running replica. After a cancelled move, it may be the only way to a leader.
    const hasSuccessor = successors.some((id) => replicas.includes(id));
    const unclean =
      leader === noLeader ? replicas.filter((id) => !hasSuccessor || view.node(id)?.process === 'running') : [];
    this.logs = [...new Set([leader, ...successors, ...unclean])].map(logOf);
    const [first = logOf(leader), ...others] = leader === noLeader ? successors.map(logOf) : [];
    const endOffset = Math.min(first.endOffset, ...others.map((log) => commonEndOffset(first, log)));
    this.undisputed = { ...first, endOffset };
  }

  /** The log that has the batch, or has removed it on purpose. A lost batch returns only if a leader has it again. */
  logOf(batch: BatchPlace): ReplicaLog | undefined {
    const log = this.logs.find((each) => descendsFrom(each, batch));
    return log && (descendsFrom(this.undisputed, batch) || !this.past.losses().provenLoss(batch)) ? log : undefined;
  }
}
