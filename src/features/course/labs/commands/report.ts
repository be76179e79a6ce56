import { compareTexts } from '../../../../base/compareTexts';
import { isStrayFile } from '../../../../base/strayFiles';
import { printEnvelope } from '../../../../base/text/envelope';
import { loadPaint, type Paint } from '../../../../base/text/paint';
import { english, type Message, type Phrase, phraseOf } from '../../../../base/text/phrase';
import { tableLines } from '../../../../base/text/table';
import { normalizedText } from '../../../../base/text/textEncoding';
import { escapeControls } from '../../../../base/text/visible';
import { readBytes } from '../../../../host/files/wholeText';
import { fileSystem } from '../../../../host/host';
import { join } from '../../../../host/paths';
import { absolutePath, pathToOpen } from '../../../../host/process/commandState';
import { firstBytes } from '../../../../storage/store/clusterFile';
import { CheckFailed, type CliContext, CliRefusal } from '../../../common/command/context';
import { localized, userLanguage, userTranslator } from '../../../common/command/language';
import { keepsOldText } from '../../../common/command/oldText';
import { printWrapped } from '../../../common/command/output';
import { writeOutput } from '../../../common/command/outputFile';
import { scoreText } from '../attempt/score';
import { courseLabs } from '../catalog/course';
import { maxFileBytes, tooLargeMessage } from '../format/limits';
import { byQuestion } from '../handIns/classAnswers';
import { bundleKind, type HandInResult, handInKind, parseHandIn, resultOf, textsInBundle } from '../handIns/handIn';
import { byLearner, type ClassWork, type LearnerResult } from '../handIns/learners';
import { type LearnerPractice, practiceInHandIn } from '../handIns/practiceState';
import { type Grader, type ReplayedResult, withHints } from '../handIns/replayedResult';
import { type LearnerColumn, learnerCsvColumns, learnerLegend, learnerTextColumns } from './learnerColumns';
import { printQuestions, questionRows } from './questionReport';

interface ReportOptions {
  readonly format: 'text' | 'csv' | 'json';
  /** Path of a CSV file for a spreadsheet. */
  readonly out?: string;
  readonly by?: 'learner' | 'person' | 'question';
}

type Row = readonly (Phrase | number)[];

/** The number of bytes that are read to recognise a hand-in. */
const headBytes = 4096;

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

/**
 * `kafka-lab lab report`: prints the learners' results as a table, sorted by name and lab, and then by question.
 * @throws CliRefusal if a path cannot be read, or if none of the files is an intact hand-in
 * @throws CheckFailed if a hand-in is damaged, too large or cannot be replayed. The other results are printed first
 */
export async function report(
  context: CliContext,
  paths: readonly string[],
  options: ReportOptions,
  grader: Grader,
): Promise<void> {
  const results: HandInResult[] = [];
  const replayed: ReplayedResult[] = [];
  const practice: LearnerPractice[] = [];
  const kinds = [handInKind, bundleKind, ...grader.kinds];
  // CSV and JSON are always English, because programs read them.
  const language = options.format === 'text' && options.out === undefined ? userLanguage(context) : 'en';
  let unreadableCount = 0;
  let hasBundle = false;
  const files = paths.flatMap((path) => filesAt(path, kinds));
  for (const [done, file] of files.entries()) {
    const progress: Phrase = ['{0}: {1} of {2}', file, done + 1, files.length];
    context.reportProgress({ task: progress });
    const isTooLarge = fileSystem().status(pathToOpen(file)).size > maxFileBytes;
    const text = isTooLarge ? '' : normalizedText(readBytes(file));
    const parts = textsInBundle(text);
    const practised = practiceInHandIn(text);
    if (practised) practice.push(practised);
    hasBundle ||= parts !== undefined;
    for (const part of parts ?? [text]) {
      const handIn = parseHandIn(part);
      let graded: ReplayedResult | undefined;
      try {
        graded = handIn ? undefined : await grader.grade(part, language, progress);
      } catch (error) {
        // Whatever one learner's commands cause, the others get their results.
        unreadableCount++;
        const problem: Message = [
          parts ? 'A part of {0} has no score: {1}' : '{0} has no score: {1}',
          file,
          phraseOf(error),
        ];
        context.err(localized(context, problem).replaceAll(/\s+/g, ' '));
        continue;
      }
      // macOS may store a Korean name as separate letters, which sort and align differently.
      if (handIn) results.push(resultOf({ ...handIn, name: handIn.name.normalize() }, language));
      else if (graded) replayed.push({ ...graded, name: graded.name.normalize() });
      else if (parts || looksLikeHandIn(file, kinds)) {
        unreadableCount++;
        const problem: Message = isTooLarge
          ? tooLargeMessage(file)
          : ['{0} was handed in and cannot be read: it is damaged or incomplete. Ask for it again', file];
        context.err(localized(context, problem));
      } else if (paths.includes(file)) context.err(localized(context, ['{0} is not a hand-in', file]));
    }
  }
  for (const list of [results, replayed])
    list.sort((one, other) => compareTexts(one.name, other.name) || compareTexts(one.lab, other.lab));
  // Scripts rely on the rows of --by learner, one for each lab. So only a terminal's table sums them up.
  const isOnScreen = !keepsOldText(context) && options.out === undefined && (options.format ?? 'text') === 'text';
  const sumsUp = options.by === 'person' || (options.by === 'learner' && isOnScreen);
  if (results.length + replayed.length + (sumsUp ? practice.length : 0) === 0)
    throw new CliRefusal(whyNoResult(unreadableCount > 0, practice.length > 0));
  // A learner may have handed in the same work alone, and again with --all.
  const distinct = <T>(list: readonly T[]) =>
    hasBundle ? [...new Map(list.map((result) => [JSON.stringify(result), result])).values()] : list;
  const work = { results: distinct(results), replayed: distinct(replayed), practice };
  if (sumsUp) await printLearners(context, byLearner(work), options);
  else await printResults(context, work, options);
  if (unreadableCount > 0) throw new CheckFailed();
}

function whyNoResult(hasUnreadable: boolean, hasPractice: boolean): Message {
  if (hasUnreadable) return ['No hand-in has a result. The lines above give the reasons'];
  if (hasPractice) return ['The hand-ins contain only practice. Add --by person'];
  return ['There is no hand-in. A learner writes one with: kafka-lab lab hand-in'];
}

async function printLearners(
  context: CliContext,
  learners: readonly LearnerResult[],
  { format, out }: ReportOptions,
): Promise<void> {
  if (out === undefined && format === 'json') return printEnvelope(context.print, 'lab-report', learners);
  const isCsv = out !== undefined || format === 'csv';
  const shown: readonly LearnerColumn[] = isCsv ? [...columns, ...learnerCsvColumns] : learnerTextColumns;
  const titles = shown.map(([title]) => title);
  const rows = learners.map((learner) => shown.map(([, cell]) => cell(learner)));
  if (isCsv) return printCsv(context, [titles, ...rows], out);
  return printTable(context, await loadPaint(context.colour), titles, rows, '', localized(context, learnerLegend));
}

/** @param out the file that gets the rows in place of standard output */
function printCsv(context: CliContext, rows: readonly Row[], out: string | undefined): void {
  const lines = rows.map((row) => row.map(csvCell).join());
  if (out === undefined) return context.print(lines.join('\n'));
  // An existing file is replaced only if it has this marker: the titles of the first two columns.
  const marker = '\ufeffName,Lab';
  // Excel reads a file as UTF-8 only if it begins with a byte order mark.
  writeOutput(context, out, `\ufeff${lines.join('\r\n')}\r\n`, marker);
  return context.out(localized(context, ['Wrote {0}', absolutePath(out)]));
}

async function printResults(
  context: CliContext,
  { results, replayed }: ClassWork,
  { format, out, by }: ReportOptions,
): Promise<void> {
  const questions = byQuestion([...results, ...replayed]);
  if (out === undefined && format === 'json') {
    if (by === 'question') return printEnvelope(context.print, 'lab-report-questions', questions);
    return printEnvelope(context.print, 'lab-report', [...results, ...replayed]);
  }
  const titles = columns.map(([title]) => title);
  const cells = results.map((result) => columns.map(([, cell]) => cell(result)));
  if (out !== undefined || format === 'csv') {
    const rows = by === 'question' ? questionRows(questions) : [titles, ...cells, ...replayed.map(replayedCells)];
    return printCsv(context, rows, out);
  }
  const paint = await loadPaint(context.colour);
  if (by === 'question') return printQuestions(context, paint, questions);
  if (!keepsOldText(context)) return printForTerminal(context, paint, results, replayed);
  printTable(context, paint, titles, cells);
  if (results.length > 0 && replayed.length > 0) context.out('');
  if (replayed.length > 0) printReplayed(context, paint, replayed);
  if (by === 'learner' || questions.length === 0) return undefined;
  context.out('');
  return printQuestions(context, paint, questions);
}

/** A row of these columns fits one line of 80 characters. */
const mainColumns = ['Name', 'Lab', 'Score', 'Hints', 'Solutions', 'Attempt', 'Finished'];
/** From this width on, the other columns fit too. */
const wideTerminal = 150;

/** The score comes first, with the help that the learner had. The answers would push the tables off the screen. */
function printForTerminal(
  context: CliContext,
  paint: Paint,
  results: readonly HandInResult[],
  replayed: readonly ReplayedResult[],
): void {
  const main = mainColumns.flatMap((name) => columns.filter(([[title]]) => title === name));
  const shown = (context.columns ?? 0) < wideTerminal ? main : [...new Set([...main, ...columns])];
  const numbers = new Map(courseLabs(context.packageFolder, 'en').map(({ front, number }) => [front.id, number]));
  const labRows = results
    .map((result) => ({ ...result, lab: `${String(numbers.get(result.lab) ?? '-').padStart(2)} ${result.lab}` }))
    .sort((one, other) => compareTexts(one.name, other.name) || compareTexts(one.lab, other.lab))
    .map((result) => shown.map(([, cell]) => cell(result)));
  const titles = shown.map(([title]) => title);
  printTable(context, paint, titles, labRows, '');
  const replayedRows = replayed.map(({ name, lab, kind, score, hints, drills }) => [
    name,
    lab,
    withHints(`${score}%${kind === 'drill' && drills[0]!.score.passed ? ' ✓' : ''}`, hints),
  ]);
  printTable(context, paint, [['Name'], ['Exam or drill'], ['Score']], replayedRows, '');
  printWrapped(context, ['Other views: --by learner, --by question    All columns: --out class.csv']);
}

/** Exams and drills have a table of their own, because their scores are computed here and those of labs are not. */
function printReplayed(context: CliContext, paint: Paint, results: readonly ReplayedResult[]): void {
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
  printTable(context, paint, [...titles, ['Score'], ...(hasHints ? [['Hints'] as const] : [])], rows);
}

/** Prints nothing if there is no row. `after` are the lines below the table. */
function printTable(context: CliContext, paint: Paint, head: Row, rows: readonly Row[], ...after: string[]): void {
  if (rows.length === 0) return;
  const translate = userTranslator(context);
  const cells = () => rows.map((row) => row.map(translate));
  for (const line of [...tableLines(paint, head.map(translate), cells, context.columns), ...after]) context.out(line);
}

function looksLikeHandIn(path: string, kinds: readonly string[]): boolean {
  const head = normalizedText(firstBytes(pathToOpen(path), headBytes));
  return /^\s*\{/.test(head) && kinds.some((kind) => head.includes(`"${kind}"`));
}

/** For a file, returns the file itself. For a folder, returns all files in it that are hand-ins or end with .json. */
function filesAt(root: string, kinds: readonly string[]): readonly string[] {
  try {
    if (!fileSystem().status(pathToOpen(root)).isDirectory()) return [root];
    return fileSystem()
      .list(pathToOpen(root), { recursive: true })
      .filter((name) => !name.includes('node_modules') && !isStrayFile(name))
      .map((name) => join(root, name))
      .filter((path) => fileSystem().statusIfExists(pathToOpen(path))?.isFile())
      .filter((path) => path.endsWith('.json') || looksLikeHandIn(path, kinds));
  } catch (error) {
    throw new CliRefusal(['{0} cannot be read: {1}', root, (error as Error).message]);
  }
}

/** Escapes a value for CSV, so that a spreadsheet does not treat it as a formula. */
function csvCell(value: Phrase | number): string {
  const text = escapeControls(english(value));
  const safe = /^[=+\-@]/.test(text) ? `'${text}` : text;
  return /[",]/.test(safe) ? `"${safe.replaceAll('"', '""')}"` : safe;
}
