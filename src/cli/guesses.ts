import type { Command } from 'commander';
import { nearestWord } from '../base/text/nearestWord';
import { areExactOpposites } from '../base/text/opposites';
import type { CliContext } from '../features/common/command/context';
import { suggestedLine } from '../features/common/command/hints/suggestedCommand';
import { worksNow } from '../features/course/exams/worksNow';
import { endings, meanings, meaningsAlone } from './meanings';
import { subcommand, suggestCommands, toolLine, verbLines } from './suggestions';
import { meantLines } from './usageHints';

/** A word that is no command, with the command before it and the words after it. */
interface UnknownCommand {
  readonly parent: Command;
  readonly word: string;
  readonly rest: readonly string[];
}

/** They delete data, or end a learner's work for good. */
const destructiveCommands: readonly string[] = [
  ...['init', 'destroy', 'reset', 'compact', 'import', 'snapshot delete', 'snapshot restore', 'broker remove'],
  ...['fault lose-disk', 'fault power-off', 'migrate next', 'migrate rollback'],
  ...['lab reset', 'lab back', 'lab goto', 'drill quit', 'drill finish', 'exam next', 'exam hand-in'],
];

const destructiveNames = (argv: readonly string[]): readonly string[] | undefined =>
  destructiveCommands.map((each) => each.split(' ')).find((names) => names.every((name, at) => argv[at] === name));

/** What a terminal suggests for an unknown command: by its meaning, by the typed words, or else by its spelling. */
export function guessCommands(typed: UnknownCommand, context: CliContext): readonly string[] {
  const works = (line: string) => !line.startsWith('kafka-lab ') || worksNow(argvOf(line), context);
  const ordered = inUsualOrder(typed);
  const { parent, word, rest } = ordered;
  const named = [...callLines(parent, subcommand(parent, word)?.name(), rest, context)];
  const ofBroker =
    parent.parent || !/^(?:stop|kill|start)$/.test(word) ? undefined : subcommand(subcommand(parent, 'broker')!, word);
  if (ofBroker) named.push(...meantLines(ofBroker, rest, context));
  const meant = named.length > 0 ? [named] : byMeaning(ordered, context);
  const candidates =
    meant.length > 0 ? meant : [suggestCommands(word, rest, parent, context).flatMap(helpIfDestructive(word))];
  // A word that has a meaning is not misspelt, even if its command is closed now.
  if (candidates.flat().length === 0) return bySpelling(ordered, context);
  return candidates.map((lines) => lines.filter(works)).find(({ length }) => length > 0) ?? [];
}

/** Like `verbLines`, but it also reads arguments such as "all" and "broker1". */
function callLines(
  parent: Command,
  verb: string | undefined,
  rest: readonly string[],
  context: CliContext,
): readonly string[] {
  const command = subcommand(parent, verb);
  if (command && subcommand(command, rest[0])) return callLines(command, rest[0], rest.slice(1), context);
  const meant = command ? meantLines(command, rest, context) : [];
  if (meant.length > 0) return meant;
  // A stop and a start without an id would each show their help.
  return verbLines(parent, verb, rest).map((line) =>
    line.includes('--help && ') ? line.replaceAll('--help', 'ID') : line,
  );
}

const argvOf = (line: string): readonly string[] => line.split(' ').slice(1);

/** Reads "reboot broker 1" and "broker 1 reboot" as "broker reboot 1", and "list topics" as "topics list". */
function inUsualOrder({ parent, word, rest }: UnknownCommand): UnknownCommand {
  const [next = '', ...others] = rest;
  if (!parent.parent && next === 'cluster') return { parent, word, rest: others };
  if (!parent.parent && word === 'cluster' && /^(?:create|new|delete|remove|start)$/.test(next))
    return { parent, word: next, rest: [] };
  const isSwapped = parent.parent
    ? /^\d+$/.test(word) && /^[a-z]/.test(next)
    : /^(?:list|ls|get|show|describe|create|add|new|delete|remove|rm) (?:topic|group)s?$/.test(`${word} ${next}`);
  if (isSwapped) return { parent, word: next, rest: [word, ...others] };
  const object = parent.parent ? undefined : subcommand(parent, next.replace(/s$/, ''));
  return object?.commands.length ? { parent: object, word, rest: others } : { parent, word, rest };
}

/** The command lines of each meaning of the word. */
function byMeaning(typed: UnknownCommand, context: CliContext): readonly (readonly string[])[] {
  const { parent, word, rest } = typed;
  const program = parent.parent ?? parent;
  const linesOf = (command: string): readonly string[] => {
    const [name = '', ...words] = command.split(' ');
    if (name.startsWith('kafka-')) return [toolLine(name, toolArguments(name, words, typed), context)];
    if (name === '--version') return ['kafka-lab --version'];
    const values = command === 'clock advance' ? [durationIn(rest)] : rest;
    return words[0] === 'restart'
      ? callLines(subcommand(program, name)!, 'restart', values, context)
      : callLines(program, name, [...words, ...values], context);
  };
  const isAlone = parent === program && rest.length === 0;
  const rows = [...(isAlone ? meaningsAlone : []), ...(meanings[parent.name()] ?? [])]
    .filter(([words]) => words.split(' ').includes(word.toLowerCase()))
    .map(([, ...commands]) => commands);
  return (rows.length > 0 ? rows : byOpposite(typed)).map((commands) => commands.flatMap(linesOf));
}

/** For a word such as "uncut", the commands that end what its opposite causes. */
function byOpposite({ parent, word }: UnknownCommand): readonly (readonly string[])[] {
  const own = parent.commands.map((each) => [each.name(), `${parent.name()} ${each.name()}`] as const);
  const causes = [...own, ...(meanings[parent.name()] ?? [])]
    .filter(([words, command = '']) => {
      const [, verb = ''] = command.split(' ');
      return [verb, ...words.split(' ')].some((each) => areExactOpposites(word, each));
    })
    .map(([, command = '']) => command);
  return endings.filter(([command]) => causes.some((each) => command.test(each))).map(([, ...commands]) => commands);
}

/** Shortens "5 minutes". A plain number counts seconds, as for `sleep`. */
const durationIn = (words: readonly string[]): string =>
  words
    .join(' ')
    .replace(/^\d+$/, '$&s')
    .replace(/^(\d+) ?(?:([smhd])|(s)ec(?:ond)?s?|(m)in(?:ute)?s?|(h)ours?|(d)ays?)$/, '$1$2$3$4$5$6');

/** Without arguments, the tool's line shows its help. Options such as --delete never move to a guessed tool. */
function toolArguments(tool: string, usual: readonly string[], { word, rest }: UnknownCommand): readonly string[] {
  const [first] = rest;
  const isConsumer = tool === 'kafka-console-consumer';
  if (first?.startsWith('-')) return isConsumer || [`kafka-${word}`, `kafka-${word}s`].includes(tool) ? rest : [];
  if (isConsumer) return first === undefined ? [] : ['--topic', first, ...usual];
  const [name, ...others] = rest.filter((each) => !readingWords.test(each));
  if (name === undefined) return usual;
  const [created] = others;
  if (tool === 'kafka-topics' && /^(?:create|add|new)$/.test(name))
    return created && others.length === 1 && /^\w/.test(created) ? ['--create', '--topic', created] : [];
  const onlyReads = others.length === 0 && usual.includes('--describe') && !changingWords.test(name);
  if (!onlyReads) return [];
  return tool === 'kafka-topics' ? ['--describe', '--topic', name] : ['--describe', '--group', name];
}

const readingWords = /^(?:list|ls|get|show|describe)$/;
const changingWords = /^(?:create|add|new|alter|delete|remove|rm|drop|reset)$/;

/** The user has not typed such a command as a whole. Only its exact verb leads to its help. */
const helpIfDestructive = (word: string) => (line: string) => {
  const names = destructiveNames(argvOf(line));
  if (!names) return [line];
  return names[1] === word ? [suggestedLine(['kafka-lab', ...names, '--help'])] : [];
};

function bySpelling({ parent, word, rest }: UnknownCommand, context: CliContext): readonly string[] {
  const name = nearestWord(
    word,
    parent.commands.map((each) => each.name()),
  );
  if (name === undefined) return [];
  const argv = [...(parent.parent ? [parent.name()] : []), name, ...rest];
  return !destructiveNames(argv) && worksNow(argv, context) ? [name] : [];
}
