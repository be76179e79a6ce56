import { compareTexts } from '../../../../base/compareTexts';
import type { Message, Phrase } from '../../../../base/text/phrase';
import { scoreText } from '../attempt/score';
import type { HandInResult } from '../handIns/handIn';
import type { ClassWork, LearnerResult } from '../handIns/learners';
import { type ReplayedResult, withHints } from '../handIns/replayedResult';
import type { AnswerKey } from './answerKey';
import { type LearnerColumn, learnerCsvColumns, learnerTextColumns } from './learnerColumns';

export type Row = readonly (Phrase | number)[];

/** The titles, and then the rows. */
export type Table = readonly [titles: Row, ...rows: Row[]];

type Column<Result> = readonly [title: Phrase, cell: (result: Result) => Phrase | number];

const columns: readonly (readonly [title: Message, cell: (result: HandInResult) => Phrase | number])[] = [
  [['Name'], ({ name }) => name],
  [['Lab'], ({ lab }) => lab],
  [['Steps done'], ({ stepsDone }) => stepsDone],
  [['Finished'], finishedText],
  [['Right answers'], ({ rightAnswers, answers }) => ['{1} of {0}', answers, rightAnswers]],
  [['Hints'], ({ hints }) => hints],
  [['Solutions'], ({ solutions }) => solutions],
  [['Failed checks'], ({ failedChecks }) => failedChecks],
  [['Minutes'], ({ minutes }) => minutes],
  [['Skipped steps'], ({ stepsSkipped }) => stepsSkipped],
  [['Score'], ({ score }) => scoreText(score)],
  [['Attempt'], attemptText],
];

/** A row of these columns fits one line of 80 characters. */
const mainColumns = ['Name', 'Lab', 'Score', 'Hints', 'Solutions', 'Attempt', 'Finished'];

function tableOf<Result>(shown: readonly Column<Result>[], results: readonly Result[]): Table {
  return [shown.map(([title]) => title), ...results.map((result) => shown.map(([, cell]) => cell(result)))];
}

/** The score comes first, with the help that the learner had. */
export function scoreTable(
  results: readonly HandInResult[],
  labText: (lab: string) => string,
  { hasAllColumns }: { readonly hasAllColumns: boolean },
): Table {
  const main = mainColumns.flatMap((name) => columns.filter(([[title]]) => title === name));
  const named = results
    .map((result) => ({ ...result, lab: labText(result.lab) }))
    .sort((one, other) => compareTexts(one.name, other.name) || compareTexts(one.lab, other.lab));
  return tableOf(hasAllColumns ? [...new Set([...main, ...columns])] : main, named);
}

/** Exams and drills have a table of their own, because their scores are computed here and those of labs are not. */
export function replayedTable(
  replayed: readonly ReplayedResult[],
  key: AnswerKey,
  { hasAllColumns }: { readonly hasAllColumns: boolean },
): Table {
  const drillOf = ({ kind, drills }: ReplayedResult) => (kind === 'drill' ? drills[0] : undefined);
  const main: readonly Column<ReplayedResult>[] = [
    [['Name'], ({ name }) => name],
    [
      ['Exam or drill'],
      (result) => {
        const drill = drillOf(result);
        return drill
          ? ['drill {0} (seed {1}, level {2})', drill.drill, drill.seed, drill.level]
          : key.nameOf(result.lab);
      },
    ],
    [['Score'], (result) => withHints(`${result.score}%${drillOf(result)?.score.passed ? ' ✓' : ''}`, result.hints)],
  ];
  const details: readonly Column<ReplayedResult>[] = [
    [['Tasks done'], ({ tasks, tasksDone }) => ['{1} of {0}', tasks, tasksDone]],
    [['Right answers'], ({ questions }) => rightAnswersText(questions)],
    [
      ['Replayed drills'],
      ({ drills }) =>
        drills.map(({ drill, score: { total, passed } }) => `${drill}: ${total}${passed ? ' ✓' : ''}`).join(', '),
    ],
  ];
  return tableOf(hasAllColumns ? [...main, ...details] : main, replayed);
}

export function learnerTable(learners: readonly LearnerResult[]): Table {
  return tableOf(learnerTextColumns, learners);
}

/** The learners who have practised. */
export function practiceTable(learners: readonly LearnerResult[]): Table {
  const rows = learners.flatMap(({ name, practice }): Row[] =>
    practice ? [[name, ['{1} of {0}', practice.tried, practice.known]]] : [],
  );
  return [[['Name'], ['Exercises known']], ...rows];
}

export function learnerCsvTable(learners: readonly LearnerResult[]): Table {
  const shown: readonly LearnerColumn[] = [...columns, ...learnerCsvColumns];
  return tableOf(shown, learners);
}

/** Labs, exams and drills in one table. */
export function csvTable({ results, replayed }: ClassWork): Table {
  return [...tableOf(columns, results), ...replayed.map(replayedCells)];
}

/** The cells of an exam or a drill under the titles of `columns`. */
function replayedCells(result: ReplayedResult): Row {
  const { name, lab, tasksDone, tasks, questions, score, hints } = result;
  const cells: Readonly<Record<string, Phrase | number>> = {
    Name: name,
    Lab: lab,
    'Steps done': tasksDone,
    Finished: [tasksDone === tasks ? 'yes' : 'no'],
    'Right answers': rightAnswersText(questions),
    Hints: hints ?? '',
    Score: scoreText(score),
  };
  return columns.map(([[title]]) => cells[title] ?? '');
}

function rightAnswersText(questions: ReplayedResult['questions']): Phrase {
  if (questions.length === 0) return '';
  return ['{1} of {0}', questions.length, questions.filter(({ result }) => result === 'right').length];
}

/** Such as "1 of 2" if the learner has started the lab again, without a better result. */
function attemptText({ attempt, attempts }: HandInResult): Phrase | number {
  if (attempts === null) return ['unknown'];
  return attempt === attempts ? attempts : ['{1} of {0}', attempts, attempt ?? '?'];
}

function finishedText({ finished, skippedCompletely }: HandInResult): Phrase {
  if (skippedCompletely) return ['skipped'];
  return [finished ? 'yes' : 'no'];
}
