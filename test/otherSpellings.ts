import { releases } from '../src/base/profiles/releases';
import { type ShellToken, shellTokens } from '../src/base/text/typedWords';
import type { TypedCall } from '../src/base/typedCall';
import { readCall } from '../src/cli/readCall';
import { isOurProgram } from '../src/features/common/command/arguments/kafkaCall';
import { type ArgparseParser, argumentsOf } from '../src/kafka/parsing/argparseParser';
import { toolSyntaxes } from '../src/kafka/tools/readToolCall';

/** An option with its values, or another word, as the shell's text has them. */
type Group = readonly string[];

const isOption = ([word]: Group) => word!.startsWith('--');

/**
 * Spellings of a shell command that the parser of its last tool accepts with the same meaning: `.sh`, `--opt=value`,
 * one dash, abbreviations, and another order. Empty if the command calls no tool.
 */
export function otherSpellings(command: string): readonly string[] {
  const tokens = shellTokens(command).filter(({ kind }) => kind !== 'blank');
  const startsCommand = (at: number) => at === 0 || tokens[at - 1]!.kind === 'separator';
  const start = tokens.findLastIndex(
    ({ kind, text }, at) => kind === 'word' && startsCommand(at) && isOurProgram(text),
  );
  if (start < 0) return [];
  const after = tokens.findIndex(
    ({ kind, text }, at) => at > start && (kind !== 'word' || (/[&)]$/.test(text) && sourceOf(tokens[at]!) === text)),
  );
  const end = after < 0 ? tokens.length : after;
  const words = tokens.slice(start, end);
  const call = readCall(words.map(({ text }) => text))!;
  const [name, groups] = [words[0]!.text, groupsOf(words.slice(1), call)];
  const lineOf = (program: string, spelling: readonly Group[]) =>
    [...tokens.slice(0, start).map(sourceOf), program, ...spelling.flat(), ...tokens.slice(end).map(sourceOf)]
      .join(' ')
      .replaceAll(' \n', '\n');
  const lines = [
    ...(name.includes('.') ? [] : [lineOf(`${name}.sh`, groups)]),
    ...(call.tool === name ? spellingsOf(groups, call).map((spelling) => lineOf(name, spelling)) : []),
  ];
  return [...new Set(lines)].filter((line) => line !== lineOf(name, groups));
}

const sourceOf = ({ pieces }: ShellToken) => pieces.map(({ source }) => source).join('');

function groupsOf(words: readonly ShellToken[], { options }: TypedCall): readonly Group[] {
  const texts = options.flatMap((option) => option.writtenAs ?? option).map(({ text }) => text);
  const groups: string[][] = [];
  for (const word of words) {
    const last = groups.at(-1);
    if (last && texts.includes(`${last[0]} ${word.text}`)) last.push(sourceOf(word));
    else groups.push([sourceOf(word)]);
  }
  return groups;
}

function spellingsOf(groups: readonly Group[], { tool, verbs }: TypedCall): readonly (readonly Group[])[] {
  const joined = groups.map((group) => (isOption(group) && group.length === 2 ? [group.join('=')] : group));
  if (tool === 'kafka-lab') {
    const rest = joined.slice(verbs.length);
    const plainOptions = groups.slice(verbs.length).filter(isOption);
    const operands = rest.filter((group) => !isOption(group));
    // `shell` passes its options on, and an option with several values would take the operands too.
    if (verbs[0] === 'shell' || plainOptions.some((group) => group.length > 2)) return [];
    return [joined, [...groups.slice(0, verbs.length), ...plainOptions, ...operands]];
  }
  const { grammar } = toolSyntaxes[tool]?.() ?? {};
  if (!grammar || tool === 'kafka-server-start') return [];
  const parsers = releases.map(grammar).filter((each) => 'arguments' in each);
  if (parsers.length === 0 || (verbs.length === 0 && parsers.length < releases.length)) {
    const withOneDash = groups.map(([word, ...values]) => [word!.replace(/^--/, '-'), ...values]);
    const isFirst = ([word]: Group) => word === groups[0]![0];
    return [joined, withOneDash, [...groups.filter((group) => !isFirst(group)), ...groups.filter(isFirst)]];
  }
  return [joined, groups.map(([word, ...values]) => [abbreviated(word!, parsers.flatMap(namesIn)), ...values])];
}

function namesIn(parser: ArgparseParser): readonly string[] {
  const commands = parser.commands?.parsers ?? [];
  return [
    ...argumentsOf(parser).flatMap(({ flags }) => flags),
    ...commands.flatMap((each) => [each.name, ...namesIn(each)]),
  ];
}

function abbreviated(word: string, names: readonly string[]): string {
  const short = word.slice(0, -1);
  const isClear = word.length > 3 && names.every((name) => name === word || !name.startsWith(short));
  return names.includes(word) && isClear ? short : word;
}
