import { offsetsTopic, transactionsTopic } from '../../../../sim/model/topicNames';
import { type Case, type Cell, cellOf, fewestOf, minFailures, Searches } from '../search/answer';
import type { Finding } from '../search/search';
import { type Blueprint, type PartitionSet, type SurveyedSets, surveyBlueprint } from '../survey/blueprint';
import { fitsSearch } from '../survey/partitionReader';
import type { Goal } from '../terms';
import type { Question } from './questions';

/** The most failures that are known to do no harm. */
export function survivedCount({ failureCount, searchedUpTo }: Finding): number {
  return failureCount === undefined ? searchedUpTo : failureCount - 1;
}

/** Asks the questions of the table again, about a changed blueprint. */
export class TriedCopy {
  private readonly surveyed: readonly SurveyedSets[];

  constructor(
    private readonly searches: Searches,
    readonly blueprint: Blueprint,
  ) {
    this.surveyed = surveyBlueprint(blueprint);
  }

  get fitsSearch(): boolean {
    return this.surveyed.every(({ groups }) => groups.every(fitsSearch));
  }

  /** The partitions that are not known to survive this many failures. */
  weakSets({ kind, goal }: Question, count: number): readonly PartitionSet[] {
    const bounds = { minFailures: count, maxFailures: count };
    const isWeak = (each: Case): boolean =>
      survivedCount(this.searches.find(each.group.shape, kind, each.goal, bounds)) < count;
    return this.surveyed.filter((each) => casesOf(each, goal).some(isWeak)).flatMap(({ sets }) => sets);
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
    return this.surveyed.flatMap((each) => casesOf(each, goal));
  }
}

function casesOf({ groups, sets }: SurveyedSets, goal: Goal): readonly Case[] {
  const { topic, isAsked } = sets[0]!;
  if (goal === 'read' && topic === offsetsTopic) return groups.map((group) => ({ group, goal: 'stop' }));
  const isNeededByWrites = topic === transactionsTopic && goal !== 'read';
  return isAsked || isNeededByWrites ? groups.map((group) => ({ group, goal })) : [];
}
