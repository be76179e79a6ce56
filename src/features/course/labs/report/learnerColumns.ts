import type { Phrase } from '../../../../base/text/phrase';
import type { LearnerResult } from '../handIns/learners';

export type LearnerColumn = readonly [title: Phrase, cell: (learner: LearnerResult) => Phrase | number];

/** A row of `lab report --by learner` fits one line of 80 characters. */
export const learnerTextColumns: readonly LearnerColumn[] = [
  [['Name'], ({ name }) => name],
  [['Labs'], ({ labsDone, labsBegun }) => fraction(labsDone, labsBegun)],
  [['Score'], ({ score }) => percent(score) ?? '-'],
  [['Hints'], ({ hints }) => hints],
  [['Solutions'], ({ solutions }) => solutions],
  [['Exercises'], ({ practice }) => (practice ? fraction(practice.known, practice.tried) : '-')],
  [['Drills'], ({ drillsPassed, drillsPlayed }) => fraction(drillsPassed, drillsPlayed)],
  [['Exam'], ({ examScore }) => percent(examScore) ?? '-'],
];

export const learnerLegend: Phrase = ['Labs: done/begun. Exercises: known/tried. Drills: passed/played.'];

/** They follow the columns of a lab. A spreadsheet would read a fraction as a date. */
export const learnerCsvColumns: readonly LearnerColumn[] = [
  ['Labs begun', ({ labsBegun }) => labsBegun],
  ['Labs done', ({ labsDone }) => labsDone],
  ['Exercises tried', ({ practice }) => practice?.tried ?? ''],
  ['Exercises due', ({ practice }) => practice?.due ?? ''],
  ['Exercises learned', ({ practice }) => practice?.learned ?? ''],
  ['Drills played', ({ drillsPlayed }) => drillsPlayed],
  ['Drills passed', ({ drillsPassed }) => drillsPassed],
  ['Exam score', ({ examScore }) => percent(examScore) ?? ''],
];

function fraction(part: number, all: number): string {
  return all === 0 ? '-' : `${part}/${all}`;
}

function percent(score: number | null): string | undefined {
  return score === null ? undefined : `${score}%`;
}
