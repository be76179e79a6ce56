import { wrapCommand } from '../../../../base/text/columns';
import { keptWhole } from '../../../../base/text/fitLine';
import { tableLines } from '../../../../base/text/table';
import { byQuestion } from '../handIns/classAnswers';
import { byLearner, type ClassWork } from '../handIns/learners';
import type { AnswerKey } from './answerKey';
import { learnerLegend } from './learnerColumns';
import { canHaveMisses, type Miss, missesOf, missesTitle, missHeading, nothingMissed, repeatLine } from './misses';
import { namesakeWarning } from './namesakes';
import { indented, questionLines, type TextStyle } from './questionReport';
import type { HandedInWork } from './readClass';
import { learnerTable, practiceTable, replayedTable, scoreTable, type Table } from './tables';

/** What `--by` selects. Without it, a report has all results. */
export type View = 'learner' | 'person' | 'question' | undefined;

/** From this width on, all columns of a lab fit. */
const wideTerminal = 150;
const maxMisses = 5;
const maxSolutionLines = 4;
/** The title of the misses, the line that counts the others with its blank row, and the row that waits for a key. */
const rowsAroundMisses = 4;

/** The text, in parts that begin on a new screen if the whole text does not fit one. */
export function textParts(
  style: TextStyle,
  rows: number,
  work: HandedInWork,
  key: AnswerKey,
  by: View,
): readonly (readonly string[])[] {
  const warning = namesakeWarning(work.namesakes);
  const top = warning ? [...indented(style, '', warning).map((line) => style.paint.warning(line)), ''] : [];
  const [first = [], ...rest] = viewParts(style, rows - top.length, work, key, by);
  return [[...top, ...first], ...rest];
}

function viewParts(
  style: TextStyle,
  rows: number,
  work: HandedInWork,
  key: AnswerKey,
  by: View,
): readonly (readonly string[])[] {
  if (by === 'person' || by === 'learner') return [learnerLines(style, work)];
  if (by === 'question') {
    const questions = byQuestion([...work.results, ...work.replayed]);
    const inCourseOrder = questions.toSorted((one, other) => key.positionOf(one.lab) - key.positionOf(other.lab));
    return [questionLines(style, inCourseOrder, key)];
  }
  const labText = (lab: string): string => `${String(key.numberOf(lab) ?? '-').padStart(2)} ${lab}`;
  const hasAllColumns = (style.columns ?? Number.POSITIVE_INFINITY) >= wideTerminal;
  const results = paragraphs(
    linesOf(style, scoreTable(work.results, labText, { hasAllColumns })),
    linesOf(style, replayedTable(work.replayed, key, { hasAllColumns })),
    linesOf(style, practiceTable(byLearner(work))),
    [
      style.translate(['Other views: --by learner, --by question    All columns: --out class.csv']),
      style.translate(['A page for the projector: --out class.html']),
    ],
  );
  return canHaveMisses(work) ? [missesLines(style, rows, missesOf(work, key), key), ['', ...results]] : [results];
}

/** As many misses as fit the screen. */
function missesLines(style: TextStyle, rows: number, misses: readonly Miss[], key: AnswerKey): readonly string[] {
  const { paint, translate } = style;
  if (misses.length === 0) return [translate(nothingMissed)];
  const shown: (readonly string[])[] = [];
  for (const miss of misses.slice(0, maxMisses)) {
    const lines = ['', ...missLines(style, miss, key)];
    if (shown.length > 0 && shown.flat().length + lines.length + rowsAroundMisses > rows) break;
    shown.push(lines);
  }
  const rest = misses.length - shown.length;
  const more = rest > 0 ? ['', translate(['And {0} more. To see all: --out class.html', rest])] : [];
  return [paint.heading(translate(missesTitle)), ...shown.flat(), ...more];
}

function missLines(style: TextStyle, miss: Miss, key: AnswerKey): readonly string[] {
  const { paint, translate } = style;
  const linesOfText = (text: Miss['text'] | undefined): readonly string[] => (text ? indented(style, '  ', text) : []);
  return [
    paint.heading(translate(missHeading(miss, key))),
    ...linesOfText(miss.text),
    ...linesOfText(miss.rightAnswer).map((line) => paint.good(line)),
    ...miss.mistakes.flatMap(linesOfText).map((line) => paint.warning(line)),
    ...solutionLines(style, miss.solution),
    ...linesOfText(repeatLine(miss, key)),
  ];
}

/** A solution that would fill the screen is left to the page. */
function solutionLines({ translate, columns }: TextStyle, commands: readonly string[]): readonly string[] {
  if (commands.length === 0) return [];
  const indent = '    ';
  const width = (columns || Number.POSITIVE_INFINITY) - indent.length - '  '.length;
  const lines = commands.flatMap((command) => wrapCommand(command, width).join('\n  ').split('\n'));
  if (lines.length > maxSolutionLines) return [`  ${translate(['{0}: {1}', ['Solution'], ['see --out class.html']])}`];
  return [`  ${translate(['Solution'])}:`, ...lines.map((line) => keptWhole(indent + line))];
}

function learnerLines(style: TextStyle, work: ClassWork): readonly string[] {
  return paragraphs(linesOf(style, learnerTable(byLearner(work))), [style.translate(learnerLegend)]);
}

/** A table without rows has no lines. */
function linesOf({ paint, translate, columns }: TextStyle, [titles, ...rows]: Table): readonly string[] {
  if (rows.length === 0) return [];
  return [...tableLines(paint, titles.map(translate), () => rows.map((row) => row.map(translate)), columns)];
}

function paragraphs(...texts: readonly (readonly string[])[]): readonly string[] {
  return texts.flatMap((lines) => (lines.length > 0 ? ['', ...lines] : [])).slice(1);
}
