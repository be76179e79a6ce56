import { displayWidth, padEnd } from '../../../base/text/columns';
import { durationPhrase, secondsPhrase } from '../../../base/text/durations';
import type { Paint } from '../../../base/text/paint';
import { joinPhrases, type Phrase } from '../../../base/text/phrase';
import { withoutTabs } from '../../../base/text/tabs';
import type { CliContext } from '../../common/command/context';
import { suggestedCommand } from '../../common/command/hints/suggestedCommand';
import { localized } from '../../common/command/language';
import { printCode, printWrapped } from '../../common/command/printing/output';
import { differenceLine } from '../../course/labs/commands/differenceLine';
import type { TestResult } from './testResult';

type TestCase = Pick<TestResult, 'path' | 'profile'>;

const maxDiffLines = 40;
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
  ) {
    const widths = cases.map(({ path }) => displayWidth(path));
    this.profileWidth = cases.reduce((most, { profile = '' }) => Math.max(most, profile.length), 0);
    this.nameWidth = widths.reduce((most, width) => (width > maxNameWidth ? most : Math.max(most, width)), 0);
  }

  printResult(result: TestResult): void {
    const { context, paint } = this;
    const { path, profile, failure, details, isDifference } = result;
    const name = padEnd(path, this.nameWidth) + (profile ? `  ${profile.padEnd(this.profileWidth)}` : '');
    const verdict = failure ? paint.bad('FAIL') : `${paint.good('ok')}  `;
    printCode(context, `${verdict}  ${name}  ${localized(context, joinPhrases(remarksOn(result), '{0}, {1}')!)}`);
    this.isAfterBlankLine = details.length > 0;
    if (details.length === 0) return;
    context.out('');
    for (const line of details.slice(0, maxDiffLines))
      printCode(context, isDifference ? differenceLine(line, paint) : `    ${withoutTabs(line)}`);
    if (details.length > maxDiffLines)
      context.out(`    ${localized(context, ['The diff has {0} more lines.', details.length - maxDiffLines])}`);
    context.out('');
  }

  printSummary(results: readonly TestResult[]): void {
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
    const toUpdate = failed.filter(({ isDifference }) => isDifference);
    if (toUpdate.length > 0) this.suggest('Accept the new output: {0}', [...pathsOf(toUpdate), '--update']);
    for (const { path, profile, seed } of failed.filter((each) => each.seed !== undefined).slice(0, maxSuggestions))
      this.suggest('Repeat the failure: {0}', [path, ...(profile ? ['--profile', profile] : []), '--seed', `${seed}`]);
  }

  private suggest(sentence: 'Accept the new output: {0}' | 'Repeat the failure: {0}', words: readonly string[]): void {
    printWrapped(this.context, [sentence, suggestedCommand(['kafka-lab', 'test', ...words])]);
  }
}

function pathsOf(results: readonly TestResult[]): readonly string[] {
  return results.length > maxSuggestions ? ['PATH'] : results.map(({ path }) => path);
}

function remarksOn(result: TestResult): readonly Phrase[] {
  const { failure, seed, profile, runs, golden, isUpdated, neededBashFor } = result;
  const remarks: Phrase[] = [failure ?? secondsPhrase(result.realMs)];
  if (seed !== undefined) remarks.push(failure || runs === 1 ? ['seed {0}', `${seed}`] : ['{0} seeds', runs]);
  if (isUpdated) remarks.push(['wrote {0}', golden!]);
  const isVaried = seed !== undefined || profile !== undefined;
  if (!failure && golden === undefined)
    remarks.push(isVaried ? ['by its exit code'] : ['by its exit code (no golden file)']);
  if (neededBashFor !== undefined) remarks.push(['in bash because of {0}', neededBashFor]);
  return remarks;
}
