import { diffLines } from 'diff';
import { blocksIn, type ConsoleBlock, type Lab, type Setting, type Step, variantOf } from './lab';

/** Where commands run: in the simulation, or on a real cluster. */
export interface Playground {
  /** Runs a command, and returns its output with a line end. */
  run(command: string): Promise<{ readonly answer: string; readonly exitCode: number }>;
}

/** The output of a command, with a line end if it had none. */
export function ended(output: string): string {
  return output === '' || output.endsWith('\n') ? output : `${output}\n`;
}

/** One action in the play of a lab. The output of a `command` is not shown, that of a `block` is. */
export type Act =
  | { readonly kind: 'command'; readonly command: string; readonly line: number }
  | { readonly kind: 'block'; readonly block: ConsoleBlock }
  | { readonly kind: 'begin' | 'end'; readonly step: Step };

/** All actions of a lab, from its beginning to its end. */
export function actsOf({ front, intro, steps, after }: Lab, setting: Setting): readonly Act[] {
  const commands = (texts: readonly string[], line: number) =>
    texts.map((command): Act => ({ kind: 'command', command, line }));
  const blocks = (parts: Lab['intro']) => blocksIn(parts, setting).map((block): Act => ({ kind: 'block', block }));
  return [
    ...commands(front.variants[setting.variant]!, 1),
    ...blocks(intro),
    ...steps.flatMap((step): readonly Act[] => [
      { kind: 'begin', step },
      ...commands(step.setup, step.line),
      ...blocks([...step.parts, ...(step.solution ?? [])]),
      { kind: 'end', step },
      ...blocks(step.after),
    ]),
    ...blocks(after),
  ];
}

/** A block, with the present output of each of its commands. */
export interface PlayedBlock {
  readonly block: ConsoleBlock;
  readonly answers: readonly string[];
}

/** An answer in a file that differs from its command's output. */
export interface Difference {
  readonly line: number;
  readonly command: string;
  /** "-" marks lines of the file, "+" marks printed lines, and a blank marks lines that are equal. */
  readonly lines: readonly string[];
}

/** Runs the commands of a block, one after the other. */
export async function playBlock(
  stage: Playground,
  block: ConsoleBlock,
  afterEach: () => void = () => undefined,
): Promise<PlayedBlock> {
  const answers: string[] = [];
  for (const { command } of block.entries) {
    answers.push((await stage.run(command)).answer);
    afterEach();
  }
  return { block, answers };
}

/**
 * Whether a block's answers are compared in a setting. Answers without a variant's label belong to the first variant.
 */
export function isComparedIn({ variant }: Setting, { labels }: ConsoleBlock): boolean {
  return variant === 0 || labels.some((label) => variantOf(label) !== undefined);
}

/**
 * Compares the output with the answers in the file. Blanks at the ends of lines make no difference.
 * @param compared returns the parts of both texts that are compared; by default everything
 */
export function differencesOf(
  { block, answers }: PlayedBlock,
  compared: (command: string, stands: string, printed: string) => readonly [string, string] = (_, ...both) => both,
): readonly Difference[] {
  let line = block.line + 1;
  return block.entries.flatMap(({ command, answer }, index) => {
    const at = line;
    line += command.split('\n').length + answer.split('\n').length - 1;
    const [stands, printed] = compared(command, answer, answers[index]!).map(trimmed) as [string, string];
    return stands === printed ? [] : [{ line: at, command, lines: differingLines(stands, printed) }];
  });
}

/** The difference between two texts, line by line. */
function differingLines(before: string, after: string): readonly string[] {
  return diffLines(before, after).flatMap(({ value, added, removed }) =>
    value
      .replace(/\n$/, '')
      .split('\n')
      .map((each) => `${added ? '+' : removed ? '-' : ' '} ${each}`),
  );
}

/** A text without blanks at the ends of its lines. */
export function trimmed(text: string): string {
  return text.replace(/[ \t]+$/gm, '');
}
