import { unlessThrown } from '../../../base/unlessFailed';
import { CliRefusal } from '../../common/command/context';
import { notSimulated } from './refusals';

/** The options of a command, each as its spellings. The first one is its name. A final "=" asks for a value. */
export type OptionTable = readonly string[];

/** The values of each given option by its name, and the other words. An option without a value has ''. */
export interface ParsedWords {
  readonly options: ReadonlyMap<string, readonly string[]>;
  readonly operands: readonly string[];
}

/** A line of `docker`, up to the words of its command. */
export interface DockerLine {
  readonly isCompose: boolean;
  /** Such as "stop". It is '' if the line has none. */
  readonly command: string;
  readonly words: readonly string[];
  /** The values of `docker compose -f`. */
  readonly files: readonly string[];
  /** The values of `docker compose --env-file`. */
  readonly envFiles?: readonly string[] | undefined;
  /** The values of `docker compose --profile`. */
  readonly activeProfiles?: readonly string[] | undefined;
  /** The value of `docker compose -p`. */
  readonly projectName?: string | undefined;
  /** The arguments before `words`. */
  readonly start: readonly string[];
}

/**
 * Reads options as Docker does.
 * @param program names the command in a message
 * @param isMixed options may also follow operands
 * @throws CliRefusal
 */
export function parseWords(program: string, words: readonly string[], table: OptionTable, isMixed = true): ParsedWords {
  const options = new Map<string, string[]>();
  const operands: string[] = [];
  const rest = [...words];
  for (let word = rest.shift(); word !== undefined && word !== '--'; word = rest.shift()) {
    if (!/^-./.test(word)) {
      operands.push(word);
      if (isMixed) continue;
      break;
    }
    const [, spelling = '', attached] = /^(--[^=]*|-.)(.+)?$/s.exec(word)!;
    const row = table.find((each) => each.split(/[ =]/).includes(spelling));
    if (!row) throw notSimulated(`${program} ${spelling}`);
    const hasValue = row.endsWith('=');
    // Short options may share a word, as in -it.
    if (!hasValue && attached && !attached.startsWith('=')) rest.unshift(`-${attached}`);
    const value = hasValue ? (attached?.replace(/^=/, '') ?? rest.shift()) : '';
    if (value === undefined) throw new CliRefusal(['{0} needs a value', `${program} ${spelling}`]);
    const name = row.split(/[ =]/)[0]!;
    if (hasValue || attached !== '=false') options.set(name, [...(options.get(name) ?? []), value]);
  }
  return { options, operands: [...operands, ...rest] };
}

const sudoOptions: OptionTable = [
  ...'-A --askpass,-E --preserve-env,-H --set-home,-P --preserve-groups,-S --stdin,-B --bell,-N --no-update'.split(','),
  ...'-i --login,-s --shell,-k --reset-timestamp,-n --non-interactive'.split(','),
  ...'-u --user=,-g --group=,-p --prompt=,-C --close-from=,-T --command-timeout='.split(','),
];

/** The arguments of `docker` that a typed command means. Undefined for a line of `sudo` that starts something else. */
export function dockerArguments(name: string, argv: readonly string[]): readonly string[] | undefined {
  if (name === 'docker') return argv;
  if (name === 'docker-compose') return ['compose', ...argv];
  if (name !== 'sudo') return undefined;
  const operands = unlessThrown(CliRefusal, () => parseWords(name, argv, sudoOptions, false).operands) ?? [];
  const start = operands.findIndex((word) => word !== 'env' && !/^\w+=/.test(word));
  return dockerArguments(operands[start]?.replace(/^\/.*\//, '') ?? '', operands.slice(start + 1));
}

const composeOptions: OptionTable = [
  '--file -f=',
  '--env-file=',
  '--profile=',
  '--compatibility',
  '--version -v',
  '--project-name -p=',
  '--ansi=',
  '--progress=',
  '--no-ansi',
];

/** Finds the command in the arguments of `docker`. @throws CliRefusal */
export function parseLine(argv: readonly string[]): DockerLine {
  const [first = '', ...rest] = argv;
  const lineOf = (command: string, words: readonly string[]) => ({
    isCompose: first === 'compose',
    command,
    words,
    start: argv.slice(0, argv.length - words.length),
    files: [],
  });
  if (['container', 'network', 'volume', 'system', 'image'].includes(first) && rest[0] !== undefined) {
    const command = `${first} ${rest[0].replace(/^list$/, 'ls').replace(/^remove$/, 'rm')}`;
    return lineOf(command.replace(/^container ls$/, 'ps').replace(/^container (?!prune)/, ''), rest.slice(1));
  }
  if (first !== 'compose') return lineOf(first, rest);
  const { options, operands } = parseWords('docker compose', rest, composeOptions, false);
  const [command = '', ...words] = options.has('--version') ? ['version'] : operands;
  const [files = [], envFiles, activeProfiles] = ['--file', '--env-file', '--profile'].map((name) => options.get(name));
  return {
    ...lineOf(command, words),
    files,
    envFiles,
    activeProfiles,
    projectName: options.get('--project-name')?.at(-1),
  };
}

/** The commands that change only the cluster. A tool that `docker exec` runs is stored as a command of its own. */
const changingCommands = [
  ...['stop', 'kill', 'start', 'restart', 'pause', 'unpause', 'up', 'down', 'rm', 'container prune', 'system prune'],
  ...['network connect', 'network disconnect', 'volume prune'],
];

/** Whether these arguments of `docker` change the containers. */
export function changesContainers(argv: readonly string[]): boolean {
  return unlessThrown(CliRefusal, () => changingCommands.includes(parseLine(argv).command)) ?? false;
}
