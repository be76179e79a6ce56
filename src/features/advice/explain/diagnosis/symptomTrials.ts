import type { ClusterSession } from '../../../../storage/sessions/clusterSession';
import { waitOnCopy } from '../../../common/command/cluster/waitOnCopy';
import { isReadAfterAcks1 } from '../partition/writes';
import { type AfterFix, type Aftermath, aftermathOf, type Baseline, conditionOf, tryFix } from '../repairs/outcome';
import type { Outcome } from '../repairs/repair';
import { type Horizon, horizonOf } from './horizon';
import type { SymptomCase } from './symptomCase';
import type { RunTrial, TrialStep } from './trials';

/** When the symptom ends without a command. Null if it stays. */
export type OwnEnd = Horizon & { readonly atMs: number | null; readonly outcome?: Outcome };

/** Asks copies of the cluster about one symptom. An undefined result means that it stays, or that a step fails. */
export class SymptomTrials {
  constructor(
    private readonly runTrial: RunTrial,
    readonly known: SymptomCase,
    readonly baseline: Baseline,
    private readonly deadlineMs = Infinity,
  ) {}

  /** The same trials, in which an end counts only before this cluster time. */
  before(deadlineMs: number): SymptomTrials {
    return new SymptomTrials(this.runTrial, this.known, this.baseline, deadlineMs);
  }

  /** False for a group's offset, because a copy has no consumer that keeps ahead of retention. */
  get letsTimePass(): boolean {
    return this.known.symptom.kind !== 'group-offset';
  }

  async ownEnd(): Promise<OwnEnd> {
    const { partition } = this.known.symptom;
    if ((await this.baseline.afterWaiting())?.isStill) return { atMs: null };
    const result = await this.runTrial([], (copy): OwnEnd => {
      // The page names the time of this end, so a partition counts as recovered only if it is so by then.
      const end = this.waitForEnd(copy, (ended) => this.aftermathOf(ended, ended.view.nowMs));
      if (end && !this.letsTimePass) return { atMs: end.atMs };
      // The next leader of a partition without one names the records that it lacks.
      if (end)
        return { atMs: end.atMs, outcome: this.baseline.outcomeOfWaiting(end.seen, this.known.solutions && partition) };
      const horizon = copy.read((view) => horizonOf(view, partition ? [partition] : [], ({ replicas }) => replicas));
      return { atMs: null, ...horizon };
    });
    return result ?? { atMs: null };
  }

  /** The whole cluster after these steps, if they end the symptom. */
  aftermath(steps: readonly TrialStep[]): Promise<AfterFix | undefined> {
    return tryFix(this.runTrial, steps, (copy) => {
      const typedAtMs = copy.view.nowMs;
      const end = this.waitForEnd(copy, (ended) => this.aftermathOf(ended));
      return end && { ...end.seen, waitMs: end.atMs - typedAtMs };
    });
  }

  async deliversWithAcks1(): Promise<boolean> {
    return (await this.runTrial([], (copy) => isReadAfterAcks1(copy, this.known.symptom.partition!))) ?? false;
  }

  private aftermathOf(copy: ClusterSession, soonMs?: number): Aftermath {
    if (this.letsTimePass) return aftermathOf(copy, this.baseline.now, soonMs);
    const condition = copy.read(conditionOf);
    return { ...condition, troublesSoon: condition.troubles };
  }

  /** @param goOn lets more time pass, because the next preferred election can bring the symptom back */
  private waitForEnd<Seen>(
    copy: ClusterSession,
    goOn: (copy: ClusterSession) => Seen,
  ): { readonly atMs: number; readonly seen: Seen } | undefined {
    const { factsIn } = this.known.symptom;
    const isGone = () => factsIn(copy.view).length === 0;
    if (!waitOnCopy(copy, isGone) || copy.view.nowMs >= this.deadlineMs) return undefined;
    const atMs = copy.view.nowMs;
    const seen = goOn(copy);
    return copy.read(isGone) ? { atMs, seen } : undefined;
  }
}
