import type { Phrase } from '../../../../base/text/phrase';
import { effectiveMinIsr, hasActiveLeader } from '../../../../sim/log/replication';
import type { Partition } from '../../../../sim/model/cluster';
import { knowledgeOf } from '../../../../sim/model/knowledge';
import type { StoredCluster } from '../../../../sim/model/storedCluster';
import { allowsTrials } from '../../../common/command/cluster/trialLimit';
import { nodeObstacle } from '../../../common/obstacles/nodeObstacles';
import type { Obstacle } from '../../../common/obstacles/obstacle';
import { absenceOf, replicaObstacle } from '../../../common/obstacles/replicaObstacles';
import type { Repair } from '../repairs/repair';
import { downVoters, repairsBesidesRestoring } from '../repairs/repairs';
import { planSolutions, type SolutionPlan } from '../repairs/solutions';
import { isSuspectOf, type Suspect, suspectsFor } from './suspects';
import { endlessCopies, type Symptom } from './symptoms';
import { awaitedBrokers } from './troubles';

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
  /** Those that need no trial: they keep away a node for which the symptom waits. */
  readonly shownSuspects: readonly Suspect[];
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
    shownSuspects: shownAmong(view, symptom, likelySuspects, awaitedIds),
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

function shownAmong(
  view: StoredCluster,
  { partition, broker, kind }: Symptom,
  suspects: readonly Suspect[],
  awaitedIds: readonly number[],
): readonly Suspect[] {
  const obstacleOf = (id: number): Obstacle | undefined =>
    partition && id !== partition.leader && hasActiveLeader(view, partition)
      ? replicaObstacle(view, partition, id)
      : (nodeObstacle(view, id) ?? absenceOf(view, partition, id));
  const voterIds = kind === 'no-controller' ? downVoters(view).map(({ id }) => id) : [];
  const ids = partition || broker !== undefined ? awaitedIds : voterIds;
  const obstacles = ids.flatMap((id) => obstacleOf(id) ?? []);
  return suspects.filter((suspect) => obstacles.some((obstacle) => isSuspectOf(obstacle, suspect)));
}

function nodesOf(
  view: StoredCluster,
  { partition, broker, kind }: Symptom,
): Record<'involvedIds' | 'awaitedIds', readonly number[]> {
  if (!partition) {
    const ids = broker === undefined ? view.nodes().map(({ id }) => id) : [broker];
    return { involvedIds: ids, awaitedIds: ids };
  }
  const awaitedIds = awaitedBrokers(view, partition, kind);
  const involvedIds = hasActiveLeader(view, partition) ? [partition.leader, ...awaitedIds] : partition.replicas;
  return { involvedIds, awaitedIds };
}
