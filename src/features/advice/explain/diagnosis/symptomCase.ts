import type { Phrase } from '../../../../base/text/phrase';
import { hasActiveLeader, isBelowMinIsr } from '../../../../sim/log/replication';
import type { Partition } from '../../../../sim/model/cluster';
import type { StoredCluster } from '../../../../sim/model/storedCluster';
import { allowsTrials } from '../../../common/command/cluster/trialLimit';
import type { Repair } from '../repairs/repair';
import { repairsBesidesRestoring } from '../repairs/repairs';
import { planSolutions, type SolutionPlan } from '../repairs/solutions';
import { type Obstacles, obstaclesOf } from './requestPath';
import { type Suspect, suspectsFor } from './suspects';
import { endlessCopies, keyedWrites, type Symptom } from './symptoms';

/** All that a diagnosis needs from the cluster itself. It is read first, because a trial closes the cluster. */
export interface SymptomCase extends Obstacles {
  readonly symptom: Symptom;
  readonly nowMs: number;
  readonly sentences: readonly Phrase[];
  /** Why the symptom lasts, although it may end on a copy, which has no producers. */
  readonly lastsBecause: readonly Phrase[];
  readonly suspects: readonly Suspect[];
  /** What else a user should know about the symptom. */
  readonly notes: readonly Phrase[];
  /** The state of the symptom's partition, if it has one. */
  readonly leadership: 'led' | 'leaderless' | undefined;
  readonly otherRepairs: readonly Repair[];
  /** What can give the partition a leader again, if that is its symptom and the cluster allows trials. */
  readonly solutions: SolutionPlan | undefined;
}

/** Reads the case of a symptom that the cluster has now. */
export function caseOf(view: StoredCluster, symptom: Symptom, maxListedRecords: number): SymptomCase {
  const { partition } = symptom;
  const suspects = suspectsFor(view, symptom);
  const canTry = allowsTrials(view);
  return {
    symptom,
    nowMs: view.nowMs,
    sentences: symptom.factsIn(view),
    lastsBecause: partition && waitsForFollower(view, symptom.kind, partition) ? endlessCopies(view, partition) : [],
    suspects,
    ...obstaclesOf(view, symptom, suspects),
    notes: partition ? keyedWrites(view, partition) : [],
    leadership: partition && (hasActiveLeader(view, partition) ? 'led' : 'leaderless'),
    otherRepairs: canTry ? [...repairsBesidesRestoring(view, symptom)] : [],
    solutions: symptom.kind === 'no-leader' && canTry ? planSolutions(view, partition!, maxListedRecords) : undefined,
  };
}

function waitsForFollower(view: StoredCluster, kind: Symptom['kind'], partition: Partition): boolean {
  if (kind === 'no-writes') return isBelowMinIsr(view, partition);
  return kind === 'waiting-move' || kind === 'small-isr';
}
