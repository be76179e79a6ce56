import type { Phrase, Translator } from '../../../base/text/phrase';
import { adviceForGroup } from '../../common/command/scripts/setUpAdvice';
import type { DiffPart } from './outputDiff';
import type { TestResult } from './testResult';
import { type Finding, type Place, placeText } from './verdict';

/** A line below the verdict of a test. Only 'text' may be wrapped. An empty one parts two blocks. */
export interface ReportLine {
  readonly kind: 'text' | 'command' | 'output' | 'diff' | 'context';
  readonly text: string;
}

const maxCommandLines = 4;
const maxMessageLines = 5;
const maxCallers = 3;
const maxOtherErrors = 3;
const maxOutputLines = 5;
const maxDiffLines = 40;

const gap: ReportLine = { kind: 'text', text: '' };

/** The name of a test, with the line of its failure if that is in its own file. */
export function nameWithLine({ path, failure }: TestResult): string {
  return failure?.place?.file === path ? placeText(failure.place) : path;
}

/** The failure of a test. If the script has exited at a command with an error, as with `set -e`, it has that error. */
export function mainFindingOf({ failure, lastFailed }: TestResult): Finding {
  const { message, place, clusterProblem } = failure!;
  if (message !== undefined || !lastFailed || !isSamePlace({ ...lastFailed, place }, lastFailed)) return failure!;
  return { ...lastFailed, clusterProblem: clusterProblem ?? lastFailed.clusterProblem };
}

/** What the screen and JUnit XML say below the verdict. */
export function reportOf(result: TestResult, translate: Translator): readonly ReportLine[] {
  const { path, failure, lastFailed, diff, lastOutput = [], errors = [] } = result;
  const report = new Report(translate);
  if (diff) report.addDiff(diff, path);
  else if (failure) {
    const main = mainFindingOf(result);
    report.addFinding(main, main.place?.file === path && placeText(main.place) === nameWithLine(result));
    const earlier = [
      ...errors.filter(({ isExpected }) => !isExpected),
      ...(lastFailed && !main.message ? [lastFailed] : []),
    ];
    const others = earlier.filter(
      (each, at) => ![main, ...earlier.slice(0, at)].some((other) => isSamePlace(other, each)),
    );
    for (const other of others.slice(0, maxOtherErrors))
      report.addOther(['Also, {0}: {1}', other.reason, other.place ? placeText(other.place) : path], other);
    if (others.length > maxOtherErrors) report.add('context', ['Other errors: {0}', others.length - maxOtherErrors]);
    if (!main.message) report.addOutput(lastOutput);
  } else if (result.isUpdated)
    for (const error of errors)
      report.addOther(['Saved as expected: {0}', error.name], { ...error, hint: undefined, missingPart: undefined });
  return report.lines[0] === gap ? report.lines.slice(1) : report.lines;
}

/** How to get past the failure, or why a script may have passed without doing its job. */
export function notesOn({ failure, errors = [], notes = [] }: TestResult): readonly Phrase[] {
  // A script that exits after an error, as with `set -e`, has that error's way on.
  const finding =
    failure?.message === undefined ? errors.find((each) => failure && isSamePlace(each, failure)) : failure;
  return finding?.wayOn ? [finding.wayOn, ...notes] : notes;
}

function isSamePlace({ place: one }: Finding, { place: other }: Finding): boolean {
  return (
    one !== undefined && other !== undefined && placeText(one) === placeText(other) && one.command === other.command
  );
}

class Report {
  readonly lines: ReportLine[] = [];

  constructor(private readonly translate: Translator) {}

  add(kind: ReportLine['kind'], phrase: Phrase): void {
    this.lines.push({ kind, text: this.translate(phrase) });
  }

  /** @param isLocated the verdict has the file and the line */
  addFinding({ place, message, hint, clusterProblem, missingPart }: Finding, isLocated: boolean): void {
    if (place) this.addPlace(place, isLocated);
    for (const line of firstLines(this.translate(message ?? '').trim(), maxMessageLines)) this.add('text', line);
    // The state is the first thing to know about a wait that never ends.
    const state: Phrase = clusterProblem === undefined ? '' : ['At that moment: {0}', clusterProblem];
    const group = missingPart?.kind === 'group' ? adviceForGroup(missingPart) : '';
    for (const advice of message === undefined ? [state, hint] : [hint, group, state]) this.addAdvice(advice);
  }

  /** A line after its first one is a command. */
  private addAdvice(phrase: Phrase = ''): void {
    const [advice, ...commands] = firstLines(this.translate(phrase), maxMessageLines);
    if (advice !== undefined) this.add('text', advice);
    for (const command of commands) this.add('output', `    ${command}`);
  }

  addOther(heading: Phrase, finding: Finding): void {
    this.lines.push(gap);
    this.add('text', heading);
    this.addFinding({ ...finding, clusterProblem: undefined }, /* isLocated */ true);
  }

  addOutput(lines: readonly string[]): void {
    if (lines.length === 0) return;
    this.lines.push(gap);
    this.add('context', ['The last output:']);
    for (const line of lines.slice(-maxOutputLines)) this.add('output', withVisibleBytes(line));
  }

  addDiff(parts: readonly DiffPart[], path: string): void {
    let leftLines = maxDiffLines;
    for (const [at, { place, lines }] of parts.entries()) {
      if (leftLines > 0 && parts[at - 1]?.lines.length) this.lines.push(gap);
      if (leftLines > 0 && place) this.addPlace(place, at === 0 && place.file === path);
      for (const line of lines) if (leftLines-- > 0) this.add('diff', withVisibleBytes(line));
    }
    if (leftLines < 0) this.add('context', ['The diff has {0} more lines.', -leftLines]);
  }

  private addPlace(place: Place, isLocated: boolean): void {
    if (!isLocated) this.add('context', placeText(place));
    for (const [at, line] of firstLines(place.command, maxCommandLines).entries())
      this.add('command', at === 0 ? `$ ${line}` : `    ${line.trim()}`);
    for (const caller of callersOf(place).slice(0, maxCallers))
      this.add('context', ['called from {0}', placeText(caller)]);
  }
}

/** The innermost comes first. */
export const callersOf = ({ caller }: Place): readonly Place[] => (caller ? [caller, ...callersOf(caller)] : []);

function firstLines(text: string, max: number): readonly string[] {
  const lines = text === '' ? [] : text.split('\n');
  return lines.length > max ? [...lines.slice(0, max - 1), '...'] : lines;
}

/** Shows each byte that is not UTF-8 as \xNN. Otherwise two different lines would look the same. */
export function withVisibleBytes(line: string): string {
  return line.replace(/\p{Cs}/gu, (raw) => `\\x${(raw.charCodeAt(0) & 0xff).toString(16)}`);
}
