import { byRules } from '../../../../base/orderedRules';
import { fixedCommand, type Phrase, phraseKey } from '../../../../base/text/phrase';
import type { Cell, Searches } from '../search/answer';
import type { Finding } from '../search/search';
import type { Subject } from '../survey/subject';
import type { FailureKind, Goal } from '../terms';
import { type Change, changesFor, type Weakness } from './changes';
import type { Question, Questions } from './questions';
import { survivedCount, TriedCopy } from './triedCopy';

// An advice is applied to a copy of the whole cluster, and the table is asked again. Its gain and its price are
// differences between the two tables. Without a rise of an asked number, there is no advice.

/** A number of the table, without and with the advice. */
export interface Difference extends Question {
  readonly before: Finding;
  readonly after: Finding;
}

export interface Advice {
  /** Several only if fewer do not help. */
  readonly changes: readonly Change[];
  /** The partitions to change. */
  readonly names: readonly string[];
  readonly gain: Difference;
  readonly losses: readonly Difference[];
}

/** The changed cluster must survive `count` failures. */
interface Demand extends Question {
  readonly count: number;
}

/** Each trial with more than one failure takes long. */
const maxTrials = { forOneFailure: 150, forMore: 16 } as const;

const commonKindsFirst: readonly FailureKind[] = ['crash', 'rack', 'rack-cut', 'any', 'disk', 'power'];
const worseGoalsFirst: readonly Goal[] = ['lose', 'stop', 'read'];

const weakestFirst = byRules<Cell>(
  (cell) => cell.failureCount !== 0,
  (cell) => !isLossByCrashes(cell),
  (cell) => cell.failureCount!,
  (cell) => cell.failureCount! > 1 && cell.goal !== 'lose',
  (cell) => commonKindsFirst.indexOf(cell.kind),
  (cell) => worseGoalsFirst.indexOf(cell.goal),
);

function isLossByCrashes({ kind, goal }: Question): boolean {
  return kind === 'crash' && goal === 'lose';
}

export class Adviser {
  /** Every advice for a cluster with faults begins with this, because the copy has none. */
  private readonly repair: readonly Change[];

  constructor(
    private readonly searches: Searches,
    private readonly subject: Subject,
    private readonly questions: Questions,
    private readonly table: readonly Cell[],
  ) {
    const { blueprint, needsRepair } = subject;
    const text: Phrase = ['repair the cluster first ({0})', fixedCommand`kafka-lab status`];
    this.repair = needsRepair ? [{ blueprint, text, costs: [['the replicas need time to catch up']] }] : [];
  }

  /** The fewest changes that raise the weakest of the asked numbers that can rise. */
  adviceFor(asked: readonly Cell[]): Advice | undefined {
    const cells = asked.filter(({ failureCount }) => failureCount !== undefined).sort(weakestFirst);
    if (this.subject.needsRepair) {
      const repaired = this.copyAfter(this.repair);
      const cell = cells.find((each) => repaired.weakSets(each, each.failureCount!).length === 0);
      const advice = cell && this.compare(cell, this.repair);
      if (advice) return advice;
    }
    for (const cell of cells) {
      // It is best to meet --require at once, but a smaller rise helps too.
      for (const count of new Set([
        Math.max(cell.failureCount!, this.questions.wantedCount(cell)),
        cell.failureCount!,
      ])) {
        const changes = this.changesToMeet({ ...cell, count });
        const advice = changes && this.compare(cell, changes);
        if (advice) return advice;
      }
    }
    return undefined;
  }

  /**
   * What to say if there is no advice for these numbers. It says for how many failures, because "nothing to change"
   * reads like a mistake under the story of a loss.
   */
  textWithoutAdvice(asked: readonly Cell[], told: Cell | undefined): Phrase {
    if (!this.areEnough(asked)) return ['The search has found no single change that raises a number.'];
    const count = Math.max(1, ...asked.map((cell) => this.questions.wantedCount(cell)));
    const failures: Phrase = count === 1 ? ['one failure'] : ['{0} failures ({1})', count, this.questions.requiredKind];
    const text: Phrase = [
      this.hasDoubt(asked)
        ? 'Nothing to change for {0}, as far as the search has counted.'
        : 'Nothing to change for {0}.',
      failures,
    ];
    const neededCount = told?.failureCount ?? 0;
    return neededCount > count ? ['{0} This accident needs {1}.', text, neededCount] : text;
  }

  private areEnough(asked: readonly Cell[]): boolean {
    const isEnough = (cell: Cell): boolean => survivedCount(cell) >= this.questions.wantedCount(cell);
    return asked.every(isEnough) && asked.some((cell) => survivedCount(cell) >= 1);
  }

  private hasDoubt(asked: readonly Cell[]): boolean {
    const { doubts, needsRepair, notes } = this.subject;
    // Two failures include the doubt about voters that lose their majority with one.
    const isAffected = doubts.some(({ affects }) => asked.some(({ kind, goal }) => affects?.(kind, goal, 2) ?? true));
    return isAffected || needsRepair || notes.length > 0;
  }

  private copyAfter(changes: readonly Change[]): TriedCopy {
    return new TriedCopy(this.searches, (changes.at(-1) ?? this.subject).blueprint);
  }

  /** Tries each change, then each pair, and so on. No other number may become too low by them. */
  private changesToMeet(demand: Demand): readonly Change[] | undefined {
    const kept = this.table.map((cell) => ({
      ...cell,
      count: Math.min(survivedCount(cell), this.questions.wantedCount(cell)),
    }));
    const queue = new Map<string, readonly Change[]>([['', this.repair]]);
    const limit = demand.count > 1 ? maxTrials.forMore : maxTrials.forOneFailure;
    for (const changes of queue.values()) {
      const copy = this.copyAfter(changes);
      if (!copy.fitsSearch) continue;
      const weakness = this.firstWeakness(copy, [demand, ...kept]);
      if (!weakness) return changes.length > 0 ? changes : undefined;
      for (const change of changesFor(weakness, this.questions.options)) {
        const longer = [...changes, change];
        const key = [...new Set(longer.map(({ text }) => phraseKey(text)))].sort().join();
        if (queue.size < limit && !queue.has(key)) queue.set(key, longer);
      }
    }
    return undefined;
  }

  private firstWeakness(copy: TriedCopy, demands: readonly Demand[]): Weakness | undefined {
    for (const demand of demands) {
      const { kind, goal, count } = demand;
      const weak = copy.weakSets(demand, count);
      if (weak.length > 0)
        return { kind, goal, blueprint: copy.blueprint, weak, isUrgent: count <= this.questions.wantedCount(demand) };
    }
    return undefined;
  }

  private compare(cell: Cell, changes: readonly Change[]): Advice | undefined {
    const copy = this.copyAfter(changes);
    const after = copy.answerTo(cell, this.questions.wantedCount(cell));
    if (survivedCount(after) <= survivedCount(cell)) return undefined;
    const losses: Difference[] = [];
    for (const before of this.table) {
      const lower = copy.lowerThan(before);
      if (lower) losses.push({ kind: before.kind, goal: before.goal, before, after: lower });
    }
    const weakest = cell.weakest.map(({ group }) => group);
    const names = changes.flatMap(({ sets }) => (sets ?? weakest).flatMap((each) => each.names));
    return {
      changes,
      names: [...new Set(names)],
      gain: { kind: cell.kind, goal: cell.goal, before: cell, after },
      losses,
    };
  }
}
