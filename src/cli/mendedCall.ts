import type { Command } from 'commander';
import { profiles } from '../base/profiles/profiles';
import type { CliContext } from '../features/common/command/context';
import { nodesForHint } from '../features/common/command/hints/clusterHere';
import type { ClusterNode } from '../sim/model/cluster';
import { hasProcess, isBroker, isController } from '../sim/model/liveness';
import { fittedCall, namesOf } from './fittedCall';

type Words = readonly string[];

/** An option of other programs, and the words that mean the same here. The first that the command has counts. */
interface ForeignOption {
  readonly flags: string;
  readonly takesValue?: true;
  readonly meant: (value: string | undefined) => Words;
}

const newestProfile = (part: string): string => Object.keys(profiles).findLast((id) => id.includes(part)) ?? part;

const foreignOptions: readonly ForeignOption[] = [
  { flags: '--json -j', meant: () => ['--format', 'json'] },
  { flags: '-o --output', takesValue: true, meant: (format = 'json') => ['--format', format] },
  { flags: '--tail --lines --limit --count -n', takesValue: true, meant: (count = '20') => ['--last', count] },
  { flags: '-f -w --watch', meant: () => ['--follow'] },
  { flags: '-f', meant: () => ['--force'] },
  { flags: '-a', meant: () => ['--all'] },
  { flags: '--zookeeper --zk', meant: () => ['--profile', newestProfile('-zk')] },
  {
    flags: '--version --kafka-version --release',
    takesValue: true,
    meant: (version = '?') => ['--profile', newestProfile(version.split('.', 2).join('.'))],
  },
  { flags: '--nodes --size', takesValue: true, meant: (count = '?') => ['--brokers', count] },
  { flags: '--config --override --set', takesValue: true, meant: (setting = '?') => ['--broker-config', setting] },
  // The commands of kafka-lab need no address.
  { flags: '--bootstrap-server --broker-list', takesValue: true, meant: () => [] },
];

/** Options whose value is an argument here. */
const argumentOptions: Words = ['--topic', '--id', '--broker', '--broker-id', '--node', '--node-id'];

export const hasOption = ({ options }: Command, flag: string): boolean =>
  options.some(({ long, short }) => flag === long || flag === short);

/**
 * The call that the user means, if it is written in the manner of another program, such as "status -o json".
 * @param typed the words after the command's names
 * @returns undefined unless the command accepts all words of the new call
 */
export function mendedCall(command: Command, typed: Words, context: CliContext): Words | undefined {
  const words = withOwnArguments(command, withOwnOptions(command, typed), context);
  if (words.join(' ') === typed.join(' ')) return undefined;
  const call = ['kafka-lab', ...namesOf(command), ...words];
  const startsAll = words.join() === '--all' && hasOption(command, '--all');
  const fitted = fittedCall(command, words).words;
  return startsAll || (fitted.length === call.length && !fitted.includes('--help')) ? call : undefined;
}

function withOwnOptions(command: Command, typed: Words): Words {
  const words: string[] = [];
  const rest = [...typed];
  for (let word = rest.shift(); word !== undefined; word = rest.shift()) {
    const [flag = '', attached] = word.split(/=(.*)/s);
    const takeValue = () => attached ?? (/^[^-]/.test(rest[0] ?? '') ? rest.shift() : undefined);
    const foreign = foreignOptions.find(({ flags, meant }) => {
      const [own] = meant(undefined);
      return flags.split(' ').includes(flag) && (own === undefined || hasOption(command, own));
    });
    if (hasOption(command, flag)) words.push(word);
    else if (foreign) words.push(...foreign.meant(foreign.takesValue && takeValue()));
    else if (argumentOptions.includes(flag)) words.unshift(takeValue() ?? word);
    else words.push(word);
  }
  return words;
}

function withOwnArguments(command: Command, words: Words, context: CliContext): Words {
  const name = namesOf(command).join(' ');
  const [first = ''] = words;
  if (name === 'init' && /^\d+$/.test(first)) return ['--brokers', ...words];
  if (name !== 'log' && command.declaredPurpose?.on !== 'node') return words;
  if (name === 'log' && !/^[^-]/.test(first) && !words.includes('--dir'))
    return [...idsOf(command, context).slice(0, 1), ...words];
  const optionsAt = words.findIndex((word) => word.startsWith('-') && word !== '--all');
  const operands = optionsAt < 0 ? words : words.slice(0, optionsAt);
  const ids = operands.flatMap((word) => {
    if (!/^(?:(?:--)?all|\*)$/.test(word))
      return word.split(',').map((each) => each.replace(/^(?:broker|controller|node|kafka)-?(?=\d+$)/, ''));
    return hasOption(command, '--all') ? '--all' : idsOf(command, context);
  });
  return [...ids, ...words.slice(operands.length)];
}

/** The nodes that a command for all of them would name. Empty if the learner must find that out. */
function idsOf(command: Command, context: CliContext): Words {
  const hasRole = command.parent?.name() === 'controller' ? isController : isBroker;
  const needsProcess = ['stop', 'kill', 'pause'].includes(command.name());
  const fits = (node: ClusterNode) =>
    command.name() === 'start' ? !hasProcess(node) : !needsProcess || hasProcess(node);
  return nodesForHint(context)
    .filter((node) => hasRole(node) && fits(node))
    .map(({ id }) => String(id));
}
