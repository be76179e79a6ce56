import { findPartition } from '../../../../sim/model/findPartition';
import type { ClusterSession } from '../../../../storage/sessions/clusterSession';
import { isReadAfterAcks1 } from '../partition/writes';
import { type Damage, damageIn } from '../repairs/damage';
import { trialStepsOf } from '../repairs/repairSteps';
import type { Suspect } from './suspects';
import type { SymptomCase } from './symptomCase';
import type { RunTrial, TrialStep } from './trials';
import { comeToRest, type Horizon, horizonOf, waitOnCopy } from './trialWait';

/** How a symptom has ended on a copy. */
export interface SymptomEnd {
  readonly atMs: number;
  /** The leader of the symptom's partition at that time. */
  readonly leader: number | undefined;
  readonly damage: Damage;
}

/** Asks copies of the cluster about one symptom. An undefined end means that it stays, or that a step fails. */
export class SymptomTrials {
  constructor(
    private readonly runTrial: RunTrial,
    private readonly known: SymptomCase,
    /** The damage of the cluster itself. */
    readonly damageBefore: Damage,
    private readonly deadlineMs = Infinity,
  ) {}

  /** The same trials, in which an end counts only before this cluster time. */
  before(deadlineMs: number): SymptomTrials {
    return new SymptomTrials(this.runTrial, this.known, this.damageBefore, deadlineMs);
  }

  /** When the symptom ends without a command. Null if it stays. */
  async ownEnd(): Promise<Horizon & { readonly atMs: number | null }> {
    const { partition } = this.known.symptom;
    const result = await this.runTrial([], (copy) => {
      const end = this.waitForEnd(copy);
      if (end) return { atMs: end.atMs };
      const horizon = copy.read((view) => horizonOf(view, partition ? [partition] : [], ({ replicas }) => replicas));
      return { atMs: null, ...horizon };
    });
    return result ?? { atMs: null };
  }

  endAfter(steps: readonly TrialStep[]): Promise<SymptomEnd | undefined> {
    return this.runTrial(steps, (copy) => this.waitForEnd(copy));
  }

  endWithout(removed: readonly Suspect[]): Promise<SymptomEnd | undefined> {
    const inOrder = this.known.suspects.filter((each) => removed.includes(each));
    return this.endAfter(trialStepsOf(inOrder.flatMap((each) => each.removal ?? each.commands!)));
  }

  async deliversWithAcks1(): Promise<boolean> {
    return (await this.runTrial([], (copy) => isReadAfterAcks1(copy, this.known.symptom.partition!))) ?? false;
  }

  private waitForEnd(copy: ClusterSession): SymptomEnd | undefined {
    const { kind, factsIn, partition } = this.known.symptom;
    const isGone = () => factsIn(copy.view).length === 0;
    if (!waitOnCopy(copy, isGone) || copy.view.nowMs >= this.deadlineMs) return undefined;
    const atMs = copy.view.nowMs;
    const leader = partition && findPartition(copy.view, partition)?.leader;
    // The next preferred election can bring the symptom back.
    // A group's offset is not checked again, because a copy has no consumer that keeps ahead of retention.
    if (kind !== 'group-offset') comeToRest(copy);
    return copy.read((view) => (isGone() ? { atMs, leader, damage: damageIn(view) } : undefined));
  }
}
