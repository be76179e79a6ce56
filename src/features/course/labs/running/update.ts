import { PhraseError } from '../../../../base/text/phrase';
import { consoleText } from '../format/consoleText';
import { blockFor, type ConsoleBlock, type ConsoleEntry, type ConsoleGroup, type Scenario } from '../format/lab';
import { readConsoleGroups } from '../format/readLab';
import { type BlockOutput, showsOutputOfVariant, trimLineEnds } from './runBlocks';

/**
 * The output of a run in one scenario, block by block. A scenario is a profile and a variant. A variant is one of a
 * lab's alternative lists of set-up commands. A label such as "variant-2" marks a block for one variant.
 */
export interface ScenarioOutput extends Scenario {
  readonly blocks: readonly BlockOutput[];
}

/**
 * Writes the actual output of the commands into the console blocks of a file's text. If profiles print different
 * output, the first output stays in the block, and each other output gets a new block that is labelled with its
 * profiles.
 * @param groups the text's console blocks. Blocks that directly follow each other form a group. The blocks of a group
 * are alternatives for different profiles or variants.
 * @throws PhraseError if a line of output would not stay output
 */
export function updatedText(text: string, groups: readonly ConsoleGroup[], results: readonly ScenarioOutput[]): string {
  let updated = text;
  // Start at the end of the text, so that the positions of the earlier groups stay valid.
  for (const group of [...groups].reverse()) updated = withGroup(updated, group, results);
  return updated;
}

function withGroup(text: string, group: ConsoleGroup, results: readonly ScenarioOutput[]): string {
  const outputsByBlock = new Map<ConsoleBlock, { readonly content: string; readonly profiles: string[] }[]>();
  for (const { profile, variant, blocks } of results) {
    const block = blockFor(group, { profile, variant });
    const actual = block && blocks.find((each) => each.block.start === block.start);
    // A block without a variant label shows the first variant's output, so other variants must not change it.
    if (!actual || !showsOutputOfVariant({ profile, variant }, block)) continue;
    const beforeCommands = text.slice(block.start, block.end).split(/^\$ /m, 1)[0]!;
    const content =
      beforeCommands +
      consoleText(
        block.entries.map(
          (entry, index): ConsoleEntry => ({
            ...entry,
            expectedOutput: updatedOutput(entry, actual.outputs[index]!),
          }),
        ),
      );
    const outputs = outputsByBlock.get(block) ?? [];
    outputsByBlock.set(block, outputs);
    const same = outputs.find((each) => each.content === content);
    if (same) same.profiles.push(profile);
    else outputs.push({ content, profiles: [profile] });
  }
  let updated = text;
  for (const [block, outputs] of [...outputsByBlock].sort(([one], [other]) => other.start - one.start)) {
    const [first, ...others] = outputs;
    const fence = /^[^\n]*/.exec(updated.slice(block.end))?.[0] ?? '```';
    const extraBlocks = others.map(
      ({ content, profiles }) => `\n\n${fence.trim()}console ${profiles.join(' ')}\n${content}${fence.trim()}`,
    );
    const after = block.end + fence.length;
    updated = `${updated.slice(0, block.start)}${first!.content}${fence}${extraBlocks.join('')}${updated.slice(after)}`;
  }
  return updated;
}

/** Keeps the expected output if it differs from the printed output only in trailing spaces. */
function updatedOutput({ command, expectedOutput }: ConsoleEntry, printed: string): string {
  if (trimLineEnds(expectedOutput) === trimLineEnds(printed)) return expectedOutput;
  // The file would have it as a command, or as the end of the block.
  const ambiguous = /^(?:\$ | {0,3}(?:```|~~~)).*/m.exec(printed)?.[0];
  if (ambiguous === undefined) return trimLineEnds(printed);
  throw new PhraseError([
    'A console block cannot show the line "{0}" as output. Indent the output of this command with {1}: {2}',
    ambiguous,
    "| sed 's/^/    /'",
    command,
  ]);
}

/**
 * Replaces the console blocks in a translation's text by those of the original, in their order.
 * @returns undefined if the translation has more or fewer groups of blocks than the original
 */
export function withBlocksOf(original: string, translation: string): string | undefined {
  const [from, to] = [readConsoleGroups(original), readConsoleGroups(translation)];
  if (from.length !== to.length) return undefined;
  let text = translation;
  for (const [index, group] of [...to.entries()].reverse()) {
    const { start, end } = spanOf(text, group);
    const source = spanOf(original, from[index]!);
    text = text.slice(0, start) + original.slice(source.start, source.end) + text.slice(end);
  }
  return text;
}

/** The position of a group in its text, including the ``` lines. A block's own `start` and `end` exclude them. */
function spanOf(text: string, { blocks }: ConsoleGroup): { readonly start: number; readonly end: number } {
  // The character before a block's `start` is the line break that ends the ``` line. `- 2` starts the search before it.
  const start = text.lastIndexOf('\n', blocks[0]!.start - 2) + 1;
  const end = text.indexOf('\n', blocks.at(-1)!.end);
  return { start, end: end < 0 ? text.length : end };
}
