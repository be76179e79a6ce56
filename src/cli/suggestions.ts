import type { Command } from 'commander';
import type { CliContext } from '../features/common/command/context';
import { suggestedLine } from '../features/common/command/hints/suggestedCommand';
import { suggestedServerHere } from '../features/common/command/hints/suggestedServer';
import { toolNames } from '../kafka/tools/registry';
import { fittedCall } from './fittedCall';

/**
 * The command lines that the user may have meant by an unknown word. `guessCommands` chooses among them.
 * @param rest the words after the unknown word
 * @param parent the command before the unknown word. It may be kafka-lab itself
 */
export function suggestCommands(
  word: string,
  rest: readonly string[],
  parent: Command,
  context: CliContext,
): readonly string[] {
  const program = parent.parent ?? parent;
  if (parent === program) {
    if (/^(?:elect|election|elect-leaders?|preferred|unclean)$/.test(word))
      return [electionLine([word, ...rest], context)];
    // The user put the verb first, as in "stop broker 1".
    const object = subcommand(program, rest[0]?.replace(/s$/, ''));
    const swapped = object ? verbLines(object, word, rest.slice(1)) : [];
    if (swapped.length > 0) return swapped;
    if (word === 'restart' && /^\d+$/.test(rest[0] ?? '')) return verbLines(subcommand(program, 'broker')!, word, rest);
  } else {
    const completions = parent.commands.filter((each) => word !== '' && each.name().startsWith(word));
    const found = [
      verbLines(parent, word, rest),
      // The user swapped two words, as in "broker 1 stop".
      verbLines(parent, rest[0], [word, ...rest.slice(1)]),
      bestLines(completions, rest),
      bestLines([subcommand(program, word)], rest),
    ].find((lines) => lines.length > 0);
    if (found) return found;
  }
  const tool = toolNames.find((each) => [word, `kafka-${word}`, `kafka-${word}s`].includes(each));
  if (tool !== undefined) return [toolLine(tool, rest, context)];
  // `practice` only repeats the verbs of a lab.
  const groups = program.commands.filter((each) => each.name() !== 'practice');
  return bestLines(
    groups.map((each) => subcommand(each, word)),
    rest,
  );
}

export const subcommand = ({ commands }: Command, name?: string): Command | undefined =>
  commands.find((each) => each.name() === name);

export function verbLines(parent: Command, verb: string | undefined, rest: readonly string[]): readonly string[] {
  if (verb !== 'restart' || subcommand(parent, verb)) return bestLines([subcommand(parent, verb)], rest);
  const [stop, start] = [subcommand(parent, 'stop'), subcommand(parent, 'start')];
  if (!stop || !start) return bestLines([subcommand(parent, 'reset')], rest);
  // The start needs a complete stop, so the stop gets no option such as --no-wait.
  const calls = [
    fittedCall(stop, rest, () => false),
    fittedCall(start, rest, ({ long }) => long !== '--as-duplicate' && long !== '--after'),
  ];
  return [calls.map(({ words }) => suggestedLine(words)).join(' && ')];
}

/** The calls of those commands that accept the most of the typed arguments. */
function bestLines(commands: readonly (Command | undefined)[], rest: readonly string[]): readonly string[] {
  const calls = commands.flatMap((command) => (command ? [fittedCall(command, rest)] : []));
  const fewest = Math.min(...calls.map(({ unusedCount }) => unusedCount));
  return calls.filter(({ unusedCount }) => unusedCount === fewest).map(({ words }) => suggestedLine(words));
}

/** These tools take --bootstrap-server first. Then come only options, or a subcommand. */
const toolWithOptions =
  /^kafka-(?:topics|configs|acls|log-dirs|get-offsets|leader-.*|reassign-.*|delete-.*|.*groups|console-.*)$/;
const toolWithSubcommands = /^kafka-(?:features|metadata-quorum|transactions)$/;

export function toolLine(tool: string, typed: readonly string[], context: CliContext): string {
  const isOwnOption = (word: string, at: number) =>
    /^--(?:lang|format)(?:=|$)/.test(word) || /^--(?:lang|format)$/.test(typed[at - 1] ?? '');
  const rest = typed.filter((word, at) => !isOwnOption(word, at));
  if (!toolWithOptions.test(tool) && !toolWithSubcommands.test(tool)) return suggestedLine([tool, ...rest]);
  if (rest.length === 0 || (toolWithOptions.test(tool) && !rest[0]!.startsWith('-'))) return `${tool} --help`;
  const needsServer = !rest.some((word) =>
    /^--(?:bootstrap-|broker-list|zookeeper|authorizer|help|version$)/.test(word),
  );
  return suggestedLine([tool, ...(needsServer ? ['--bootstrap-server', suggestedServerHere(context)] : []), ...rest]);
}

/** An unclean election can lose records, so its suggestion does not name all partitions. */
function electionLine(words: readonly string[], context: CliContext): string {
  const options = words.some((word) => /unclean/i.test(word))
    ? ['unclean', '--topic', 'TOPIC', '--partition', '0']
    : ['preferred', '--all-topic-partitions'];
  return suggestedLine([
    'kafka-leader-election',
    '--bootstrap-server',
    suggestedServerHere(context),
    '--election-type',
    ...options,
  ]);
}
