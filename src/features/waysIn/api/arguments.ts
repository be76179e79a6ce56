import { inspect } from 'node:util';
import {
  array,
  bigint,
  boolean,
  custom,
  type GenericSchema,
  is,
  minValue,
  nan,
  number,
  optional,
  picklist,
  pipe,
  record,
  string,
  union,
} from 'valibot';
import { commandNameIn } from '../../../base/text/commandNames';
import { type Message, PhraseError } from '../../../base/text/phrase';
import { splitShellWords } from '../../../base/text/typedWords';
import { dockerNames } from '../../../host/process/dockerNames';
import { toolNames } from '../../../kafka/tools/registry';
import { clockModes } from '../../../sim/model/time';
import { suggested } from '../../common/command/hints/suggestedCommand';
import type { ClusterOptions, RunOptions, ServeOptions, ShellOptions } from './types';

// Callers in JavaScript have no type checks, so this file checks what they pass to the API.

/** The values that an option accepts, and their type as TypeScript writes it. */
type OptionType = readonly [name: string, schema: GenericSchema];
type OptionTypes<Options> = Readonly<Record<keyof Options, OptionType>>;

const isRecord = (value: unknown): value is object => Object.prototype.toString.call(value) === '[object Object]';
const word = union([string(), number()]);
const oneOf = (...values: string[]): OptionType => [values.map((each) => inspect(each)).join(' | '), picklist(values)];
const text: OptionType = ['string', string()];
// `kafka-lab init` checks the numbers. It also accepts them as texts, for example from an environment variable.
const count: OptionType = ['number', union([word, bigint(), nan()])];
const texts: OptionType = ['string | string[]', union([string(), array(string())])];
const flag: OptionType = ['true | false', boolean()];
const language = oneOf('en', 'ko');
const clock = oneOf(...clockModes);

/** The options of `createCluster`. */
export const clusterOptionTypes: OptionTypes<ClusterOptions> = {
  profile: text,
  seed: count,
  brokers: count,
  firstId: count,
  empty: flag,
  controllers: count,
  combined: flag,
  dynamicQuorum: flag,
  clock,
  timeZone: text,
  hostName: texts,
  brokerConfig: [
    'Record<string, string | number | boolean>',
    pipe(custom<Record<string, unknown>>(isRecord), record(string(), union([word, boolean()]))),
  ],
  compose: text,
  from: text,
  like: texts,
  commandConfig: text,
  anonymous: flag,
  language,
  throwOnFailure: flag,
  report: flag,
};

/** The options of `run`. */
export const runOptionTypes: OptionTypes<RunOptions> = {
  input: ['string | Uint8Array', union([string(), custom(ArrayBuffer.isView)])],
  language,
  throwOnFailure: flag,
};

/** The options of `shell`. */
export const shellOptionTypes: OptionTypes<ShellOptions> = {
  ...runOptionTypes,
  args: ['(string | number)[]', array(word)],
  env: [
    'Record<string, string | number>',
    pipe(custom<Record<string, unknown>>(isRecord), record(string(), optional(word))),
  ],
  timeoutMs: ['number >= 1', pipe(number(), minValue(1))],
};

/** @throws PhraseError if the first argument of `shell` is no script */
export function checkScript(script: unknown): void {
  if (typeof script !== 'string' && !ArrayBuffer.isView(script))
    throw new PhraseError(['A script must be a string or a Uint8Array, not {0}', inspect(script)]);
}

/** The options of `serve`. */
export const serveOptionTypes: OptionTypes<ServeOptions> = { clock };

/** @throws PhraseError if an option is unknown, or its value has the wrong type */
export function checkOptions(method: string, options: unknown, types: Readonly<Record<string, OptionType>>): void {
  if (!isRecord(options))
    throw new PhraseError(['The options of {0} must be an object, not {1}', method, inspect(options)]);
  for (const [name, value] of Object.entries(options)) {
    if (!Object.hasOwn(types, name))
      throw new PhraseError(['{0} has no option {1}. It has: {2}', method, name, Object.keys(types).join(', ')]);
    const [typeName, schema] = types[name]!;
    if (value !== undefined && !is(schema, value))
      throw new PhraseError(['The option {0} of {1} must be {2}, not {3}', name, method, typeName, inspect(value)]);
  }
}

/** The arguments of `kafka-lab` that create a cluster with these options. */
export function initArguments({
  language: _language,
  throwOnFailure: _throws,
  report: _report,
  ...options
}: ClusterOptions): readonly string[] {
  const words = ['init'];
  for (const [name, value] of Object.entries(options)) {
    if (value === undefined || value === false) continue;
    const option = `--${name.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}`;
    if (value === true) words.push(option);
    else if (isRecord(value)) words.push(...Object.entries(value).flatMap((pair) => [option, pair.join('=')]));
    else words.push(option, ...[value].flat().map(String));
  }
  return words;
}

/** A call of kafka-lab or of one of Kafka's tools. */
export interface Call {
  readonly name: string;
  readonly argv: readonly string[];
  /** The value of KAFKA_LAB_FROM, if the command begins with that variable. */
  readonly from?: string | undefined;
}

const fromPrefix = 'KAFKA_LAB_FROM=';
/** These commands of kafka-lab run until the user ends them, or they belong to the user's shell. */
const processCommands = ['shell', 'test', 'web', 'watch', 'env', 'complete', 'accompany'];

/** Whether a call cannot run inside the test's process. */
export function needsProcess({ name, argv }: Call): boolean {
  if (argv.join(' ') === 'env --clock') return false;
  return name === 'kafka-lab' && !argv.includes('--help') && ['serve', ...processCommands].includes(argv[0] ?? '');
}

/** The commands of kafka-lab that may replace the cluster's file, or its profile. They need the file for themselves. */
const replacesFile = /^(?:init|import|reset|destroy|lab|snapshot restore|migrate (?:next|rollback))\b/;

/** Whether a call needs the cluster's file for itself. A server that starts in a new directory replaces it. */
export function mayReplaceFile({ name, argv }: Call): boolean {
  const startsServer = name.includes('-server-start') || (dockerNames.includes(name) && argv.includes('up'));
  const isOurs = name === 'kafka-lab' || dockerNames.includes(name);
  return startsServer || (isOurs && replacesFile.test(argv.join(' ')));
}

/** Parses the first argument of `run`. @throws PhraseError if `run` cannot run it */
export function parseCommand(command: unknown): Call {
  const words = [...wordsOf(command)];
  const from = words[0]?.startsWith(fromPrefix) ? words.shift()?.slice(fromPrefix.length) : undefined;
  const [program = '', ...argv] = words;
  const name = commandNameIn(program);
  if (name === 'sleep')
    throw new PhraseError([
      'run has no sleep. Use cluster.shell, in which sleep moves the clock, or run: {0}',
      suggested`kafka-lab clock advance ${/^\d+$/.test(argv[0] ?? '') ? `${argv[0]}s` : '10s'}`,
    ]);
  if (name !== 'kafka-lab' && !toolNames.includes(name) && !dockerNames.includes(name))
    throw new PhraseError([
      "A command must begin with kafka-lab or one of Kafka's tools, such as kafka-topics, not with {0}",
      inspect(program),
    ]);
  const [subcommand = ''] = argv;
  if (needsProcess({ name, argv })) {
    if (subcommand === 'serve') throw new PhraseError(['To open the ports of the brokers, call cluster.serve()']);
    throw new PhraseError(['kafka-lab {0} needs a process of its own, so run cannot start it', subcommand]);
  }
  return { name, argv, from };
}

function wordsOf(command: unknown): readonly string[] {
  if (is(array(word), command)) return command.map(String);
  if (typeof command !== 'string')
    throw new PhraseError(['A command must be a string or an array of strings, not {0}', inspect(command)]);
  const line = command.trim();
  const problem = shellProblem(line);
  if (problem) throw new PhraseError(problem);
  return splitShellWords(line).words;
}

/** The start of a text that a shell replaces even between double quotes: a variable, or the output of a command. */
const expansion = /`|\$[\w{(@*#?$!-]\w*/;

/**
 * Finds what only a shell could do. Brackets, braces and wildcards are no problem. They stay as they are, as in a shell
 * if no file matches, so `cleanup.policy=[compact,delete]` needs no quotes.
 */
function shellProblem(line: string): Message | undefined {
  const unquoted = line.replace(
    /\\.|'[^']*'|"((?:\\.|[^"\\])*)"/gs,
    (_, inDoubleQuotes = '') => expansion.exec(inDoubleQuotes.replace(/\\./gs, ' '))?.[0] ?? '.',
  );
  if (/['"]/.test(unquoted)) return ['A quote is not closed in this command: {0}', line];
  if (unquoted.includes('\n')) return ['run takes one command, but this text has several lines. Call run for each'];
  const [syntax] = expansion.exec(unquoted) ?? /[|&;<>()]+|(?<=\s)#/.exec(unquoted) ?? [];
  if (syntax === undefined) return undefined;
  return [
    '{0}. {1}',
    ['run uses no shell, so {0} does not work outside single quotes', inspect(syntax)],
    ['Pass standard input as the option input, and read stdout from the result. Or call cluster.shell'],
  ];
}
