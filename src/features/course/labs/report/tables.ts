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
  [['Attempt'], ({ attempt }) => attempt ?? ['unknown']],
];

/** A row of these columns fits one line of 80 characters. */
const mainColumns = ['Name', 'Lab', 'Score', 'Hints', 'Solutions', 'Attempt', 'Finished'];

function tableOf<Result>(shown: readonly Column<Result>[], results: readonly Result[]): Table {
  return [shown.map(([title]) => title), ...results.map((result) => shown.map(([, cell]) => cell(result)))];
}

/** One row for each learner and lab, with all columns. */
export function labTable(results: readonly HandInResult[]): Table {
  return tableOf(columns, results);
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

/** The scores of exams and drills. */
export function replayedScoreTable(replayed: readonly ReplayedResult[], key: AnswerKey): Table {
  const rows = replayed.map(({ name, lab, kind, score, hints, drills }): Row => {
    const drill = kind === 'drill' ? drills[0] : undefined;
    return [
      name,
      drill ? ['drill {0} (seed {1}, level {2})', drill.drill, drill.seed, drill.level] : key.nameOf(lab),
      withHints(`${score}%${drill?.score.passed ? ' ✓' : ''}`, hints),
    ];
  });
  return [[['Name'], ['Exam or drill'], ['Score']], ...rows];
}

/** Exams and drills have a table of their own, because their scores are computed here and those of labs are not. */
export function replayedTable(results: readonly ReplayedResult[]): Table {
  const hasHints = results.some(({ hints }) => hints);
  const titles: Message[] = [['Name'], ['Exam or drill'], ['Tasks done'], ['Right answers'], ['Replayed drills']];
  const rows = results.map(
    ({ name, lab, tasksDone, tasks, questions, drills, score, hints }): Row => [
      name,
      lab,
      ['{1} of {0}', tasks, tasksDone],
      rightAnswersText(questions),
      drills.map(({ drill, score: { total, passed } }) => `${drill}: ${total}${passed ? ' ✓' : ''}`).join(', '),
      scoreText(score),
      ...(hasHints ? [hints ?? 0] : []),
    ],
  );
  return [[...titles, ['Score'], ...(hasHints ? [['Hints'] as const] : [])], ...rows];
}

export function learnerTable(learners: readonly LearnerResult[]): Table {
  return tableOf(learnerTextColumns, learners);
}

export function learnerCsvTable(learners: readonly LearnerResult[]): Table {
  const shown: readonly LearnerColumn[] = [...columns, ...learnerCsvColumns];
  return tableOf(shown, learners);
}

/** Labs, exams and drills in one table. */
export function csvTable({ results, replayed }: ClassWork): Table {
  return [...labTable(results), ...replayed.map(replayedCells)];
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

function finishedText({ finished, skippedCompletely }: HandInResult): Phrase {
  if (skippedCompletely) return ['skipped'];
  return [finished ? 'yes' : 'no'];
}
