import type { Phrase } from '../../../../base/text/phrase';
import { effectiveMinIsr, hasActiveLeader } from '../../../../sim/log/replication';
import type { Partition } from '../../../../sim/model/cluster';
import { knowledgeOf } from '../../../../sim/model/knowledge';
import type { StoredCluster } from '../../../../sim/model/storedCluster';
import { allowsTrials } from '../../../common/command/cluster/trialLimit';
import { hangingFollowers } from '../../../common/obstacles/blockedWrites';
import type { Repair } from '../repairs/repair';
import { repairsBesidesRestoring } from '../repairs/repairs';
import { planSolutions, type SolutionPlan } from '../repairs/solutions';
import { type Suspect, suspectsFor } from './suspects';
import { endlessCopies, type Symptom } from './symptoms';

/** All that a diagnosis needs from the cluster itself. It is read first, because a trial closes the cluster. */
export interface SymptomCase {
  readonly symptom: Symptom;
  readonly nowMs: number;
  readonly sentences: readonly Phrase[];
  /** Why the symptom lasts, although it may end on a copy, which has no producers. */
  readonly lastsBecause: readonly Phrase[];
  readonly suspects: readonly Suspect[];
  /** The possible causes, if no trial proves one. */
  readonly likelySuspects: readonly Suspect[];
  /** The possible causes of a symptom that ends by itself: those on the brokers for which the partition waits. */
  readonly awaitedSuspects: readonly Suspect[];
  /** The state of the symptom's partition, if it has one. */
  readonly leadership: 'led' | 'leaderless' | undefined;
  readonly otherRepairs: readonly Repair[];
  /** What can give the partition a leader again, if that is its symptom and the cluster allows trials. */
  readonly solutions: SolutionPlan | undefined;
  /** False for a copy of a real cluster, in which no trial can show a loss. */
  readonly hasRecords: boolean;
  readonly canTry: boolean;
}

/** With more suspects, the trials take too long. */
const maxSuspects = 12;

/** Reads the case of a symptom that the cluster has now. */
export function caseOf(view: StoredCluster, symptom: Symptom): SymptomCase {
  const { partition } = symptom;
  const suspects = suspectsFor(view, symptom);
  const { involvedIds, awaitedIds } = nodesOf(view, symptom);
  const likelySuspects = suspects
    .filter(({ needsProof }) => !needsProof)
    .filter((suspect) => suspect.nodes.length === 0 || concerns(suspect, involvedIds));
  const canTry = allowsTrials(view) && suspects.length <= maxSuspects;
  return {
    symptom,
    nowMs: view.nowMs,
    sentences: symptom.factsIn(view),
    lastsBecause: partition && waitsForFollower(view, symptom.kind, partition) ? endlessCopies(view, partition) : [],
    suspects,
    likelySuspects,
    awaitedSuspects: likelySuspects.filter((suspect) => concerns(suspect, awaitedIds)),
    leadership: partition && (hasActiveLeader(view, partition) ? 'led' : 'leaderless'),
    otherRepairs: canTry ? [...repairsBesidesRestoring(view, symptom)] : [],
    solutions: symptom.kind === 'no-leader' && allowsTrials(view) ? planSolutions(view, partition!) : undefined,
    hasRecords: !knowledgeOf(view),
    canTry,
  };
}

function waitsForFollower(view: StoredCluster, kind: Symptom['kind'], partition: Partition): boolean {
  if (kind === 'no-writes') return partition.isr.length < effectiveMinIsr(view, partition);
  return kind === 'waiting-move' || kind === 'small-isr';
}

const concerns = ({ nodes }: Suspect, ids: readonly number[]): boolean => nodes.some((id) => ids.includes(id));

function nodesOf(
  view: StoredCluster,
  { partition, broker }: Symptom,
): Record<'involvedIds' | 'awaitedIds', readonly number[]> {
  const allIds = view.nodes().map(({ id }) => id);
  if (!partition) return { involvedIds: broker === undefined ? allIds : [broker], awaitedIds: allIds };
  const { leader, replicas, isr } = partition;
  if (!hasActiveLeader(view, partition)) return { involvedIds: replicas, awaitedIds: [leader] };
  const behind = [...replicas.filter((id) => !isr.includes(id)), ...hangingFollowers(view, partition)];
  return { involvedIds: [leader, ...behind], awaitedIds: behind };
}
