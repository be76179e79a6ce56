import { printEnvelope } from '../../../../base/text/envelope';
import { loadPaint } from '../../../../base/text/paint';
import { english, fixedCommand, type Message, type Phrase } from '../../../../base/text/phrase';
import { escapeControls } from '../../../../base/text/visible';
import { absolutePath } from '../../../../host/process/commandState';
import { writeOutput } from '../../../common/command/arguments/outputFile';
import { CheckFailed, type CliContext, CliRefusal } from '../../../common/command/context';
import { localized, userLanguage, userTranslator } from '../../../common/command/language';
import { screenRows } from '../../../common/command/printing/scrolling';
import { heightOf, showPages } from '../commands/pages';
import { byQuestion } from '../handIns/classAnswers';
import { byLearner, type ClassWork } from '../handIns/learners';
import type { Grader } from '../handIns/replayedResult';
import { AnswerKey } from './answerKey';
import { htmlMarker, htmlReport } from './htmlReport';
import { namesakeWarning } from './namesakes';
import { questionRows } from './questionReport';
import { type HandedInWork, readClass } from './readClass';
import { csvTable, learnerCsvTable } from './tables';
import { textParts, type View } from './textReport';

type Format = 'text' | 'csv' | 'json' | 'html';

interface ReportOptions {
  readonly format?: Format;
  /** The file that gets the report in place of standard output. */
  readonly out?: string;
  readonly by?: View;
}

/** Excel reads a file as UTF-8 only if it begins with this. */
const byteOrderMark = '\ufeff';
const textMarker = '== kafka-lab lab report ==';
/** An existing file is replaced only if it has one of these near its beginning. */
const markers = [`${byteOrderMark}Name,Lab`, '"kind": "lab-report', htmlMarker, textMarker];

/**
 * `kafka-lab lab report`: shows what the class missed, and each learner's results.
 * @throws CliRefusal if a path cannot be read, or if none of the files is an intact hand-in
 * @throws CheckFailed if a hand-in is damaged, too large or cannot be replayed. The other results are printed first
 */
export async function report(
  context: CliContext,
  paths: readonly string[],
  options: ReportOptions,
  grader: Grader,
): Promise<void> {
  const { out, by } = options;
  const format = formatOf(options);
  // CSV and JSON are always English, because programs read them.
  const language = format === 'text' || format === 'html' ? userLanguage(context) : 'en';
  const work = await readClass(context, paths, grader, language);
  // CSV and JSON have a row for each lab with --by learner. The text and the page sum these up.
  const showsPractice = by === 'person' || (by !== 'question' && (format === 'text' || format === 'html'));
  if (work.results.length + work.replayed.length + (showsPractice ? work.practice.length : 0) === 0)
    throw new CliRefusal(whyNoResult(work));
  const answerKey = (): AnswerKey => new AnswerKey(context.packageFolder, work, grader, language);
  if (format === 'text' && out !== undefined) await writeText(context, work, answerKey(), by, out);
  else if (format === 'text') await printText(context, work, answerKey(), by);
  else if (format === 'html') give(context, `${htmlReport(work, answerKey(), language, by)}\n`, out);
  else if (format === 'json') give(context, jsonText(work, by), out);
  else if (out === undefined) context.print(csvLines(work, by).join('\n'));
  else give(context, `${byteOrderMark}${csvLines(work, by).join('\r\n')}\r\n`, out);
  const warning = format === 'text' ? undefined : namesakeWarning(work.namesakes);
  if (warning) context.err(escapeControls(localized(context, warning)));
  if (work.hasUnreadable) throw new CheckFailed();
}

/** Without --format, the ending of the file decides. */
function formatOf({ format, out }: ReportOptions): Format {
  if (format !== undefined || out === undefined) return format ?? 'text';
  if (/\.html?$/i.test(out)) return 'html';
  return /\.json$/i.test(out) ? 'json' : 'csv';
}

function whyNoResult({ hasUnreadable, practice }: HandedInWork): Message {
  if (hasUnreadable) return ['No hand-in has a result. The lines above give the reasons'];
  if (practice.length > 0) return ['The hand-ins contain only practice. Add --by person'];
  return ['There is no hand-in. A learner writes one with: {0}', fixedCommand`kafka-lab lab hand-in`];
}

/** The tables wait for a key if they would push the missed questions off the screen. */
async function printText(context: CliContext, work: HandedInWork, key: AnswerKey, by: View): Promise<void> {
  const { columns } = context;
  const translate = userTranslator(context);
  const rows = screenRows(context);
  const parts = textParts({ paint: await loadPaint(context.colour), translate, columns }, rows, work, key, by);
  const fits = heightOf(parts.flat(), { columns: columns || Number.POSITIVE_INFINITY }) < rows;
  await showPages(context, fits || !context.isInteractive ? [parts.flat()] : parts, translate);
}

async function writeText(
  context: CliContext,
  work: HandedInWork,
  key: AnswerKey,
  by: View,
  out: string,
): Promise<void> {
  const style = { paint: await loadPaint(undefined), translate: userTranslator(context), columns: undefined };
  const lines = textParts(style, Number.POSITIVE_INFINITY, work, key, by).flat();
  give(context, `${[textMarker, ...lines].map(escapeControls).join('\n')}\n`, out);
}

/** Prints a text that ends with a line break, or writes it into the file `out`. */
function give(context: CliContext, text: string, out: string | undefined): void {
  if (out === undefined) return context.print(text.slice(0, -1));
  writeOutput(context, out, text, ...markers);
  return context.out(localized(context, ['Wrote {0}', absolutePath(out)]));
}

function jsonText(work: ClassWork, by: View): string {
  const all = [...work.results, ...work.replayed];
  let text = '';
  const add = (lines: string): void => {
    text += `${lines}\n`;
  };
  if (by === 'question') printEnvelope(add, 'lab-report-questions', byQuestion(all));
  else printEnvelope(add, 'lab-report', by === 'person' ? byLearner(work) : all);
  return text;
}

function csvLines(work: ClassWork, by: View): readonly string[] {
  const linesOf = (rows: readonly (readonly (Phrase | number)[])[]): readonly string[] =>
    rows.map((row) => row.map(csvCell).join());
  if (by === 'question') return linesOf(questionRows(byQuestion([...work.results, ...work.replayed])));
  return linesOf(by === 'person' ? learnerCsvTable(byLearner(work)) : csvTable(work));
}

/** Escapes a value for CSV, so that a spreadsheet does not treat it as a formula. */
function csvCell(value: Phrase | number): string {
  const text = escapeControls(english(value));
  const safe = /^[=+\-@]/.test(text) ? `'${text}` : text;
  return /[",]/.test(safe) ? `"${safe.replaceAll('"', '""')}"` : safe;
}
