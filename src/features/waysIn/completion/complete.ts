import { commandNameIn } from '../../../base/text/commandNames';
import { hasProcess } from '../../../sim/model/liveness';
import type { ClusterView } from '../../../sim/model/turn';
import { type Candidate, type CompletionSources, type Completions, candidatesOf, completeList } from './candidates';
import { completeCliArgument, completeCliOption } from './cliArguments';
import { configurations, entities, liveValues } from './liveValues';
import type { HelpOption, ToolHelp } from './toolHelp';

/** A partly typed command line. */
export interface TypedLine {
  /** The words before the word at the cursor. The first one is the command's name. */
  readonly before: readonly string[];
  /** The typed part of the word at the cursor, or ''. */
  readonly current: string;
}

/** Returns the possible words at the cursor, or 'files' if a file name belongs there. */
export async function complete(line: TypedLine, sources: CompletionSources): Promise<Completions> {
  const completions = await allCompletions(line, sources);
  if (completions === 'files') return completions;
  // A complete word stays, as the first candidate. Otherwise a shell would replace "orders" with "orders-dlq".
  const isTyped = ({ text }: Candidate) => Number(text === line.current);
  return completions
    .filter(({ text }) => text.startsWith(line.current))
    .sort((one, other) => isTyped(other) - isTyped(one));
}

async function allCompletions({ before, current }: TypedLine, sources: CompletionSources): Promise<Completions> {
  const [first, ...rest] = before;
  if (first === undefined) return candidatesOf(sources.commands);
  const command = [commandNameIn(first)];
  if (/^(?:kafka|zookeeper)-server-/.test(command[0]!))
    return completeServerScript(command[0]!, { before, current }, sources);
  let help = await sources.help(command);
  const positionals: string[] = [];
  for (let index = 0; index < rest.length; index++) {
    const word = rest[index]!;
    const option = help.options.find(({ name }) => name === word);
    if (option?.takesValue && index === rest.length - 1)
      return completeCliOption(before, sources) ?? completeOptionValue(option, { before, current }, sources);
    if (option?.takesValue) index++;
    if (word.startsWith('-')) continue;
    if (help.commands.some(({ name }) => name === word)) {
      command.push(word);
      help = await sources.help(command);
    } else positionals.push(word);
  }
  if (current.startsWith('-')) return helpCandidates(help.options);
  if (help.commands.length > 0) return helpCandidates(help.commands);
  return completeCliArgument(command, { given: positionals, current }, sources) ?? helpCandidates(help.options);
}

/** The start and stop scripts have no help text to read. They would act if they were called with --help. */
function completeServerScript(name: string, { before, current }: TypedLine, sources: CompletionSources): Completions {
  if (name === 'zookeeper-server-stop') return [];
  if (name === 'kafka-server-stop') {
    const nodes = sources.read((view) => view.nodes().filter(hasProcess)) ?? [];
    const options = nodes.flatMap(({ properties: { 'node.id': id, 'process.roles': roles } }) =>
      roles === undefined ? [] : [`--node-id=${id}`, `--process-role=${roles}`],
    );
    return candidatesOf([...new Set(options)]);
  }
  if (before.at(-1) === '--override') return sources.read((view) => configurations(view, 'brokers', current)) ?? [];
  if (!current.startsWith('-')) return 'files';
  if (before.length === 1) return candidatesOf(['-daemon']);
  return candidatesOf(name === 'kafka-server-start' ? ['--override'] : []);
}

const helpCandidates = (entries: ToolHelp['commands']): readonly Candidate[] =>
  entries.map(({ name, description }) => ({ text: name, description }));

const fileOption = /file$|^--properties$|^--(?:command|consumer|producer|admin|reader)[.-]config$|^--config$/;

function completeOptionValue(option: HelpOption, line: TypedLine, sources: CompletionSources): Completions {
  const { name, choices } = option;
  if (choices.length > 0) return candidatesOf(choices);
  const [tool = ''] = line.before;
  const readValues = optionValues[name];
  const values = readValues && sources.read((view) => readValues(view, line));
  if (values !== undefined && values.length > 0) return values;
  // In kafka-topics, --config takes "name=value". In the other tools it takes a file.
  return fileOption.test(name) && !(name === '--config' && tool.includes('topics')) ? 'files' : [];
}

const optionValue = ({ before }: TypedLine, option: string): string =>
  before.includes(option) ? (before[before.lastIndexOf(option) + 1] ?? '') : '';

/** The value of --entity-type, or the type that an option implies, such as 'topics' for --topic. Otherwise ''. */
function entityType(line: TypedLine): string {
  if (line.before.includes('--entity-type')) return optionValue(line, '--entity-type');
  const shortcutType = ['topic', 'broker', 'user', 'client', 'ip', 'group', 'client-metrics'].find((type) =>
    line.before.some((word) => word === `--${type}` || word === `--${type}-defaults`),
  );
  // 'client-metrics' is already plural.
  return shortcutType ? `${shortcutType}s`.replace(/ss$/, 's') : '';
}

type ValueSource = (view: ClusterView, line: TypedLine) => readonly Candidate[];

const topics: ValueSource = (view, { current }) => liveValues.topics(view, current);
const expectsAddresses = ({ before }: TypedLine) => !/log-dirs|reassign/.test(before[0] ?? '');

/** Sources of option values, by option name. All tools share this table. */
const optionValues: Readonly<Record<string, ValueSource>> = {
  '--bootstrap-server': (view) => liveValues.bootstrapServers(view),
  '--bootstrap-controller': (view) => liveValues.bootstrapControllers(view),
  // In kafka-log-dirs and kafka-reassign-partitions, --broker-list takes ids. In the other tools it takes addresses.
  '--broker-list': (view, line) =>
    expectsAddresses(line) ? liveValues.bootstrapServers(view) : completeList(line.current, liveValues.brokers(view)),
  '--topic': topics,
  '--include': topics,
  '--whitelist': topics,
  '--group': (view) => liveValues.groups(view),
  '--partition': (view, line) => liveValues.partitions(view, optionValue(line, '--topic')),
  '--broker': (view) => liveValues.brokers(view),
  '--broker-id': (view) => liveValues.brokers(view),
  '--entity-type': () =>
    candidatesOf(['topics', 'brokers', 'broker-loggers', 'users', 'clients', 'ips', 'client-metrics', 'groups']),
  '--entity-name': (view, line) => entities(view, optionValue(line, '--entity-type'), line.current),
  '--config': (view, line) => (line.before[0]?.includes('topics') ? configurations(view, 'topics', line.current) : []),
  '--add-config': (view, line) => configurations(view, entityType(line), line.current),
  '--delete-config': (view, line) =>
    configurations(view, entityType(line), line.current).map(({ text }) => ({
      text: text.replace(/=$/, ''),
      description: '',
    })),
  '--isolation-level': () => candidatesOf(['read_uncommitted', 'read_committed']),
  '--offset': () => candidatesOf(['earliest', 'latest']),
};
