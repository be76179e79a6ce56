import { displayWidth, padEnd, wrapCommand } from '../../../base/text/columns';
import { durationPhrase, secondsPhrase } from '../../../base/text/durations';
import { fitLine } from '../../../base/text/fitLine';
import type { Sentence } from '../../../base/text/korean/sentences';
import type { Paint } from '../../../base/text/paint';
import { joinPhrases, type Phrase } from '../../../base/text/phrase';
import { withoutTabs } from '../../../base/text/tabs';
import type { CliContext } from '../../common/command/context';
import { suggestedCommand } from '../../common/command/hints/suggestedCommand';
import { localized, userTranslator } from '../../common/command/language';
import { printCode, printWrapped } from '../../common/command/printing/output';
import { differenceLine } from '../../course/labs/commands/differenceLine';
import { nameWithLine, notesOn, type ReportLine, reportOf } from './failureReport';
import { isMarkdown } from './testFiles';
import type { TestResult } from './testResult';

type TestCase = Pick<TestResult, 'path' | 'profile'>;

/** The options that a suggested command must repeat. */
interface RepeatedOptions {
  readonly shell?: boolean;
  readonly setup?: string;
  readonly args: readonly string[];
}

const indent = '    ';
/** A longer name does not widen the column for the others. */
const maxNameWidth = 40;
const maxSuggestions = 3;

/** Prints a line for each test as soon as it has ended. */
export class TestPrinter {
  private readonly nameWidth: number;
  private readonly profileWidth: number;
  private isAfterBlankLine = false;

  constructor(
    private readonly context: CliContext,
    private readonly paint: Paint,
    cases: readonly TestCase[],
    private readonly options: RepeatedOptions,
  ) {
    const widths = cases.map(({ path }) => displayWidth(path));
    this.profileWidth = cases.reduce((most, { profile = '' }) => Math.max(most, profile.length), 0);
    this.nameWidth = widths.reduce((most, width) => (width > maxNameWidth ? most : Math.max(most, width)), 0);
  }

  printResult(result: TestResult): void {
    const { context, paint } = this;
    const { profile, failure } = result;
    const name =
      padEnd(nameWithLine(result), this.nameWidth) + (profile ? `  ${profile.padEnd(this.profileWidth)}` : '');
    const verdict = failure ? paint.bad('FAIL') : `${paint.good('ok')}  `;
    context.out(`${verdict}  ${name}  ${localized(context, joinPhrases(remarksOn(result), '{0}, {1}')!)}`);
    const report = reportOf(result, userTranslator(context));
    for (const line of report) this.printReportLine(line);
    const notes = notesOn(result);
    if (report.length > 0 && notes.length > 0) context.out('');
    for (const note of notes) this.printReportLine({ kind: 'context', text: localized(context, note) });
    this.isAfterBlankLine = report.length > 0;
    if (this.isAfterBlankLine) context.out('');
  }

  private printReportLine({ kind, text }: ReportLine): void {
    const { context, paint } = this;
    const width = (context.columns ?? Number.POSITIVE_INFINITY) - indent.length;
    if (text === '' && kind === 'text') context.out('');
    else if (kind === 'diff') printCode(context, differenceLine(text, paint));
    else if (kind === 'command')
      for (const [at, row] of wrapCommand(withoutTabs(text), width - indent.length).entries())
        printCode(context, indent.repeat(at === 0 ? 1 : 2) + row);
    else if (kind === 'output') printCode(context, indent + withoutTabs(text));
    else
      for (const row of fitLine(withoutTabs(text), Number.isFinite(width) ? width : undefined))
        printCode(context, indent + (kind === 'context' ? paint.faint(row) : row));
  }

  /** @param leftOut the scripts of subfolders */
  printSummary(results: readonly TestResult[], leftOut: readonly string[]): void {
    const { context } = this;
    const failed = results.filter(({ failure }) => failure);
    const sumOf = (field: 'realMs' | 'clusterMs') => results.reduce((sum, result) => sum + result[field], 0);
    const [passed, time] = [results.length - failed.length, secondsPhrase(sumOf('realMs'))];
    const counts: Phrase = ['{0} passed, {1} failed in {2}', passed, failed.length, time];
    const hasWaited = sumOf('clusterMs') >= 1000;
    if (!this.isAfterBlankLine) context.out('');
    printWrapped(
      context,
      hasWaited ? ['{0}, with {1} of cluster time', counts, durationPhrase(sumOf('clusterMs'))] : counts,
    );
    if (leftOut.length > 0) printWrapped(context, leftOutNote(leftOut));
    if (this.options.shell && results.some(({ path }) => !isMarkdown(path)))
      printWrapped(context, ["With --shell, only kafka-lab, Kafka's tools and the script's exit code are judged."]);
    const toUpdate = failed.filter(({ isAcceptable }) => isAcceptable);
    const paths = [...new Set(toUpdate.map(({ path }) => path))];
    const profiles = [...new Set(toUpdate.flatMap(({ profile }) => (profile ? [profile] : [])))];
    const sentence = toUpdate.some(({ diff }) => !diff)
      ? 'If these errors are on purpose, save them: {0}'
      : 'Accept the new output: {0}';
    if (paths.length > 0)
      this.suggest(sentence, paths.length > maxSuggestions ? ['PATH'] : paths, profiles, ['--update']);
    for (const { path, profile, seed } of failed.filter((each) => each.seed !== undefined).slice(0, maxSuggestions))
      this.suggest('Repeat the failure: {0}', [path], profile ? [profile] : [], ['--seed', `${seed}`]);
  }

  private suggest(
    sentence: Sentence,
    paths: readonly string[],
    profiles: readonly string[],
    words: readonly string[],
  ): void {
    const { shell, setup, args } = this.options;
    const command = [
      ...['kafka-lab', 'test', ...paths],
      ...(shell ? ['--shell'] : []),
      ...(setup === undefined ? [] : ['--setup', setup]),
      ...profiles.flatMap((profile) => ['--profile', profile]),
      ...words,
      ...(args.length > 0 ? ['--', ...args] : []),
    ];
    printWrapped(this.context, [sentence, suggestedCommand(command)]);
  }
}

export function leftOutNote(scripts: readonly string[]): Phrase {
  return ['Scripts of subfolders that have not run: {0}, such as {1}', scripts.length, scripts[0]!];
}

function remarksOn(result: TestResult): readonly Phrase[] {
  const { failure, seed, runs } = result;
  const remarks: Phrase[] = [failure?.reason ?? secondsPhrase(result.realMs)];
  if (seed !== undefined) remarks.push(failure || runs === 1 ? ['seed {0}', `${seed}`] : ['{0} seeds', runs]);
  return failure ? remarks : [...remarks, ...groundsOf(result)];
}

/** What a pass rests on. We do not know the script's purpose, so "ok" claims no more than this. */
function groundsOf({ assertCount = 0, golden, isUpdated, seed, profile }: TestResult): readonly Phrase[] {
  const asserts: Phrase[] = assertCount === 0 ? [] : [assertCount === 1 ? ['1 assert'] : ['{0} asserts', assertCount]];
  if (golden !== undefined && !isUpdated) return [...asserts, ['equal output']];
  const checks: readonly Phrase[] = asserts.length > 0 ? asserts : [['checked only for errors']];
  if (isUpdated) return [...checks, ['wrote {0}', golden!]];
  return [...checks, seed === undefined && profile === undefined ? ['no golden file'] : ['output not compared']];
}
