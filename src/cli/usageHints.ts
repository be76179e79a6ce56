import type { Command } from 'commander';
import { parsePartitionName } from '../base/protocol/topicPartition';
import type { Phrase } from '../base/text/phrase';
import type { CliContext } from '../features/common/command/context';
import { hasCluster, whereClusterIs } from '../features/common/command/hints/clusterHere';
import { suggested, suggestedLine } from '../features/common/command/hints/suggestedCommand';
import { worksNow } from '../features/course/exams/worksNow';
import { join } from '../host/paths';
import { namesOf } from './fittedCall';
import { hasOption, mendedCall } from './mendedCall';
import { subcommand, toolLine } from './suggestions';

// The hints that follow the error after a wrong call of kafka-lab.

type Words = readonly string[];

const manyClusters: Phrase = [
  'Each folder has one cluster, without a name. For another, use another folder or set KAFKA_LAB_HOME.',
];

const installGuide = ({ packageFolder }: CliContext): string => join(packageFolder, 'docs', 'guide', 'install.md');

/** Words that are no command, because their answer is a fact. */
const answers: readonly (readonly [words: string, answer: (context: CliContext) => Phrase])[] = [
  ['clusters use switch select connect context contexts', () => manyClusters],
  ['where which pwd path current whoami', whereClusterIs],
  [
    'uninstall',
    (context) => ['Run npm uninstall --global kafka-lab. The other steps are in {0}', installGuide(context)],
  ],
  ['install update upgrade', (context) => ['How to install another version of kafka-lab: {0}', installGuide(context)]],
  [
    'docs doc manual guide readme',
    ({ packageFolder }) => ['The manual begins in {0}', join(packageFolder, 'docs', 'README.md')],
  ],
];

/** The answer to a first word that names no command, such as "where" or "list clusters". */
export function answerToWord([first = '', second = '']: Words, context: CliContext): Phrase | undefined {
  const wantsAnother = /^(?:create|new|add) cluster$|^cluster (?:create|new|add)$/.test(`${first} ${second}`);
  if (wantsAnother && hasCluster(context)) return manyClusters;
  const asksForClusters = second === 'clusters' || (first === 'cluster' && /^(?:list|ls|use|switch)$/.test(second));
  const word = asksForClusters ? 'clusters' : first.toLowerCase();
  return answers.find(([words]) => words.split(' ').includes(word))?.[1](context);
}

/** The command that the words name, and its own words. An option before the command's name moves to the end. */
function typedCommand(program: Command, argv: Words): { readonly command: Command; readonly typed: Words } {
  const at = Math.max(
    0,
    argv.findIndex((word) => subcommand(program, word)),
  );
  let [command, typed] = [program, [...argv.slice(at), ...argv.slice(0, at)]];
  for (let next = subcommand(command, typed[0]); next; next = subcommand(command, typed[0]))
    [command, typed] = [next, typed.slice(1)];
  return { command, typed };
}

/** The command lines that the user may have meant by a known command with a wrong option or argument. */
export function otherCalls(program: Command, context: CliContext): readonly string[] {
  const { command, typed } = typedCommand(program, context.argv);
  return meantLines(command, typed, context);
}

/** Empty if the words need no change, or if their meaning is unknown. */
export function meantLines(command: Command, typed: Words, context: CliContext): readonly string[] {
  const mended = mendedCall(command, typed, context);
  if (mended) return [suggestedLine(mended)];
  const lines = otherCommands(command, typed)
    .filter((words) => worksNow(words.slice(1), context))
    .map(suggestedLine);
  const topic = topicOfLog(command, typed);
  return topic
    ? [...lines, toolLine('kafka-console-consumer', ['--topic', topic, '--from-beginning'], context)]
    : lines;
}

function otherCommands(command: Command, typed: Words): readonly Words[] {
  const names = namesOf(command);
  const has = (flags: string) => flags.split(' ').some((flag) => typed.includes(flag) && !hasOption(command, flag));
  if (names.length === 0) return has('-v -V -version') ? [['kafka-lab', '--version']] : [];
  if (command.declaredPurpose?.effect === 'reads' && has('-f --follow -w --watch')) return [['kafka-lab', 'watch']];
  if (topicOfLog(command, typed)) return [['kafka-lab', 'replication', 'show', typed[0]!]];
  if (command.name() !== 'stop' || !has('-f --force -9')) return [];
  return [['kafka-lab', names[0]!, 'kill', ...typed.filter((word) => /^\d+$/.test(word))]];
}

/** `log` prints the log file of a node, but Kafka also calls the records of a partition a log. */
function topicOfLog(command: Command, [name = '']: Words): string | undefined {
  if (namesOf(command).join() !== 'log' || !/^[a-z_][\w.-]*$/i.test(name)) return undefined;
  return parsePartitionName(name)?.topic ?? name;
}

const clusterOptions = /^--(?:name|cluster|cluster-name|context|home|path|data-dir)(?:=|$)/;
const maxListedOptions = 10;

/**
 * The way on, if no other call is known.
 * @param wrongPart what commander has refused
 */
export function hintAtUsage(
  wrongPart: 'option' | 'arguments',
  program: Command,
  context: CliContext,
): Phrase | undefined {
  const { command, typed } = typedCommand(program, context.argv);
  const line = ['kafka-lab', ...namesOf(command)].join(' ');
  if (wrongPart === 'arguments') {
    if (line === 'kafka-lab init') return manyClusters;
    const role = /^(broker|controller) /.exec(namesOf(command).join(' '))?.[1];
    const usage: Phrase = ['Usage: {0}', `${line} ${command.usage()}`];
    const needsIds = role && command.declaredPurpose?.on === 'node' && worksNow([role, 'list'], context);
    return needsIds ? ['{0}. The ids: {1}', usage, suggested`kafka-lab ${role} list`] : usage;
  }
  if (typed.some((word) => clusterOptions.test(word) && !hasOption(command, word))) return manyClusters;
  if (command.commands.length > 0) return undefined;
  const flags = command.options.filter(({ hidden }) => !hidden).map(({ long }) => long);
  if (flags.length === 0) return ['{0} has no options.', line];
  return flags.length <= maxListedOptions ? ['The options of {0}: {1}', line, flags.join(', ')] : undefined;
}
