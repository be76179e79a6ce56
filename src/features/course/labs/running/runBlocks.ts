import { type Change, diffLines } from 'diff';
import { blocksIn, type ConsoleBlock, type Lab, type Scenario, type Step, variantOf } from '../format/lab';
import { isCause } from '../masks/condense';
import { withExitRecord } from './exitRecord';
import { printsTeachingText } from './teachingText';

/** Where commands run: in the simulation, or on a real cluster. */
export interface CommandRunner {
  /** Runs a command, and returns its output with a line end. */
  run(command: string): Promise<{ readonly output: string; readonly exitCode: number }>;
  /** What went wrong in the latest call of a tool. */
  lastProblem?: string | undefined;
  /** How many calls of `kafka-lab assert` have failed so far. */
  readonly failedAsserts?: number;
}

/** The output of a command, with a line end if it had none. */
export function withLineEnd(output: string): string {
  return output === '' || output.endsWith('\n') ? output : `${output}\n`;
}

/**
 * One action in a run of a lab. A `command` is a set-up command, whose output is not in the lab's file. A `block` has
 * commands together with their expected output. `begin` and `end` mark the start and the end of a step. `line` is a
 * line number in the file, for messages.
 */
export type LabAction =
  | { readonly kind: 'command'; readonly command: string; readonly line: number }
  | { readonly kind: 'block'; readonly block: ConsoleBlock }
  | { readonly kind: 'begin' | 'end'; readonly step: Step };

/**
 * All actions of a lab, in order. The list begins with the set-up commands that the front matter has for the variant.
 * @param scenario the profile and the variant in which the lab runs
 */
export function actionsOf({ frontMatter, intro, steps, closing }: Lab, scenario: Scenario): readonly LabAction[] {
  const commands = (texts: readonly string[], line: number) =>
    texts.map((command): LabAction => ({ kind: 'command', command, line }));
  const blocks = (parts: Lab['intro']) =>
    blocksIn(parts, scenario).map((block): LabAction => ({ kind: 'block', block }));
  return [
    ...commands(frontMatter.variants[scenario.variant]!, /* line */ 1),
    ...blocks(intro),
    ...steps.flatMap((step): readonly LabAction[] => [
      { kind: 'begin', step },
      ...commands(step.setup, step.line),
      ...blocks([...step.parts, ...(step.solution ?? [])]),
      { kind: 'end', step },
      ...blocks(step.shownWhenDone),
    ]),
    ...blocks(closing),
  ];
}

/** A block, with the actual output of each of its commands. */
export interface BlockOutput {
  readonly block: ConsoleBlock;
  readonly outputs: readonly string[];
  /** The indexes of the commands in which an assert has failed. */
  readonly withFailedAssert?: readonly number[];
}

/** The output of a command differs from the expected output in the file. */
export interface Difference {
  readonly line: number;
  readonly command: string;
  /** "-" marks lines of the file, "+" marks printed lines, and a space marks lines that are equal. */
  readonly lines: readonly string[];
  /** Set if the command prints text that every version may improve. */
  readonly isTeachingText?: true;
  readonly hasFailedAssert?: true;
}

export async function runBlock(
  runner: CommandRunner,
  block: ConsoleBlock,
  afterEach: () => void = () => undefined,
): Promise<BlockOutput> {
  const outputs: string[] = [];
  const withFailedAssert: number[] = [];
  for (const [index, entry] of block.entries.entries()) {
    runner.lastProblem = undefined;
    const { failedAsserts } = runner;
    const result = await runner.run(entry.command);
    if (runner.failedAsserts !== failedAsserts) withFailedAssert.push(index);
    outputs.push(withExitRecord(entry, result, runner.lastProblem !== undefined));
    afterEach();
  }
  return { block, outputs, withFailedAssert };
}

/**
 * Whether a block's output is compared. A block without a label such as `variant-2` shows the output of the first
 * variant (index 0), so it is not compared in other variants.
 */
export function showsOutputOfVariant({ variant }: Scenario, { labels }: ConsoleBlock): boolean {
  return variant === 0 || labels.some((label) => variantOf(label) !== undefined);
}

/**
 * Compares the actual output with the expected output in the file. Trailing spaces are ignored.
 * @param normalize returns the parts of both texts that are compared; by default everything
 */
export function differencesOf(
  { block, outputs, withFailedAssert }: BlockOutput,
  normalize: (command: string, expected: string, actual: string) => readonly [string, string] = (_, ...both) => both,
): readonly Difference[] {
  const commandLines = commandLinesOf(block);
  return block.entries.flatMap(({ command, expectedOutput }, index) => {
    const [expected, actual] = normalize(command, expectedOutput, outputs[index]!).map(trimLineEnds) as [
      string,
      string,
    ];
    if (expected === withOnlyCausesOf(expected, actual)) return [];
    const difference = {
      line: commandLines[index]!,
      command,
      lines: differingLines(expected, actual),
      ...(withFailedAssert?.includes(index) && { hasFailedAssert: true as const }),
    };
    return [printsTeachingText(command, expected) ? { ...difference, isTeachingText: true as const } : difference];
  });
}

/** The line number of each command. The first command follows the line that opens the code block. */
export function commandLinesOf(block: ConsoleBlock): readonly number[] {
  let next = block.line + 1;
  return block.entries.map(({ command, expectedOutput }) => {
    const line = next;
    next += command.split('\n').length + expectedOutput.split('\n').length - 1;
    return line;
  });
}

/** Leaves out the `Caused by:` lines that `expected` lacks, because a lab does not have to show them. */
function withOnlyCausesOf(expected: string, actual: string): string {
  const shown = new Set(expected.split('\n'));
  return actual
    .split('\n')
    .filter((line) => !isCause(line) || shown.has(line))
    .join('\n');
}

export function differingLines(before: string, after: string): readonly string[] {
  return diffLines(before, after).flatMap((change) =>
    change.value
      .replace(/\n$/, '')
      .split('\n')
      .map((each) => `${diffMark(change)} ${each}`),
  );
}

/** Removes spaces and tabs from the end of each line. */
export function trimLineEnds(text: string): string {
  return text.replace(/[ \t]+$/gm, '');
}

function diffMark({ added, removed }: Change): string {
  if (added) return '+';
  return removed ? '-' : ' ';
}
