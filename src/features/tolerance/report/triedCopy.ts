import { offsetsTopic } from '../../../sim/model/topicNames';
import { type Case, type Cell, cellOf, fewestOf, minFailures, Searches } from '../search/answer';
import type { Finding } from '../search/search';
import { type Blueprint, type PartitionSet, surveyBlueprint } from '../survey/blueprint';
import { fitsSearch } from '../survey/partitionReader';
import type { ShapeGroup } from '../survey/survey';
import type { Goal } from '../terms';
import type { Question } from './questions';

/** The most failures that are known to do no harm. */
export function survivedCount({ failureCount, searchedUpTo }: Finding): number {
  return failureCount === undefined ? searchedUpTo : failureCount - 1;
}

/** Asks the questions of the table again, about a changed blueprint. */
export class TriedCopy {
  private readonly groupsBySet: ReadonlyMap<PartitionSet, readonly ShapeGroup[]>;

  constructor(
    private readonly searches: Searches,
    readonly blueprint: Blueprint,
  ) {
    this.groupsBySet = surveyBlueprint(blueprint);
  }

  get fitsSearch(): boolean {
    return [...this.groupsBySet.values()].every((groups) => groups.every(fitsSearch));
  }

  /** The partitions that are not known to survive this many failures. */
  weakSets({ kind, goal }: Question, count: number): readonly PartitionSet[] {
    const bounds = { minFailures: count, maxFailures: count };
    const isWeak = (each: Case): boolean =>
      survivedCount(this.searches.find(each.group.shape, kind, each.goal, bounds)) < count;
    return this.blueprint.sets.filter((set) => this.casesOf(set, goal).some(isWeak));
  }

  /** The new number, as the table would show it. Earlier searches may have ended too soon for that. */
  answerTo(question: Question, requiredCount: number): Cell {
    return cellOf(new Searches(), this.allCases(question.goal), question, requiredCount);
  }

  /** The new number if it is lower. That needs a much shorter search than `answerTo`. */
  lowerThan(cell: Cell): Finding | undefined {
    const maxFailures = survivedCount(cell);
    const bounds = { minFailures: Math.min(minFailures, maxFailures), maxFailures };
    const fewest = fewestOf(
      this.allCases(cell.goal).map(({ group, goal }) => this.searches.find(group.shape, cell.kind, goal, bounds)),
    );
    return fewest && fewest.failureCount! <= maxFailures ? fewest : undefined;
  }

  private allCases(goal: Goal): readonly Case[] {
    const cases = this.blueprint.sets.flatMap((set) => this.casesOf(set, goal));
    return [...new Map(cases.map((each) => [JSON.stringify([each.group.shape, each.goal]), each])).values()];
  }

  private casesOf(set: PartitionSet, goal: Goal): readonly Case[] {
    const groups = this.groupsBySet.get(set)!;
    if (goal === 'read' && set.topic === offsetsTopic) return groups.map((group) => ({ group, goal: 'stop' }));
    return set.isAsked ? groups.map((group) => ({ group, goal })) : [];
  }
}
