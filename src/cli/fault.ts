import { type Command, Option } from 'commander';
import type { TopicPartition } from '../base/protocol/topicPartition';
import { type CliContext, CliUsageError } from '../features/common/command/context';
import { suggested } from '../features/common/command/hints/suggestedCommand';
import { emptyDirs } from '../features/operations/faults/emptyDirs';
import { runFault } from '../features/operations/faults/faults';
import { type AfterOption, cancelPending } from '../features/operations/faults/schedule';
import type { Action, ZooKeeperChange } from '../sim/model/actions';
import type { LinkGroup } from '../sim/model/faults';
import { isNodeId } from '../sim/model/nodeIds';
import { parseDuration } from '../sim/model/time';
import { afterOption, invalidValue, nodeId, nodeIds, partitionName } from './arguments';
import { example } from './help';

/** The options as Commander names them. An action is stored, so it gets its fields one by one. */
interface DiskFlags extends AfterOption {
  readonly dir?: string;
  readonly unformatted?: true;
}

/** `kafka-lab fault`: faults such as frozen processes, lost disks and cut links. */
export function addFaultCommand(program: Command, context: CliContext): void {
  const fault = program
    .command('fault')
    .description(
      'cause a fault: a paused process, a power failure, a slow follower, a lost response, a bad link or disk',
    )
    .addHelpText(
      'after',
      example(
        'kafka-lab fault pause 2',
        'kafka-lab fault resume 2',
        'kafka-lab fault slow-follower 3',
        'kafka-lab fault cut 1 2',
        'kafka-lab fault clear',
      ),
    );
  fault
    .command('pause')
    .purpose('changes', { on: 'node' })
    .argument('<id...>', 'ids of brokers or controllers, or zookeeper', idsOrZooKeeper)
    .description('freeze the process (SIGSTOP); it still exists but does not answer')
    .addHelpText('after', example('kafka-lab fault pause 2'))
    .action((targets: readonly ProcessName[], options: AfterOption) =>
      runFault(context, signalAction('pause', targets), options),
    );
  fault
    .command('resume')
    .purpose('changes', { on: 'node' })
    .argument('<id...>', 'ids of brokers or controllers, or zookeeper', idsOrZooKeeper)
    .description('resume a paused process (SIGCONT)')
    .addHelpText('after', example('kafka-lab fault resume 2'))
    .action((targets: readonly ProcessName[], options: AfterOption) =>
      runFault(context, signalAction('resume', targets), options),
    );
  fault
    .command('power-off')
    .purpose('changes', { on: 'node' })
    .argument('<id...>', 'ids of brokers or controllers', nodeIds)
    .description('cut the power; the nodes end at once, and lose the records that are not on their disks yet')
    .addHelpText('after', example('kafka-lab fault power-off 1 2 3', 'kafka-lab broker start 1 2 3'))
    .action((ids: readonly number[], options: AfterOption) => runFault(context, { kind: 'power-off', ids }, options));
  fault
    .command('slow-follower')
    .purpose('changes', { on: 'node' })
    .argument('<id...>', 'ids of brokers', nodeIds)
    .description(
      'make a broker stop fetching until kafka-lab fault clear; it leaves ISRs after replica.lag.time.max.ms',
    )
    .addHelpText('after', example('kafka-lab fault slow-follower 3', 'kafka-lab fault clear'))
    .action((ids: readonly number[], options: AfterOption) =>
      runFault(context, { kind: 'slow-follower', ids }, options),
    );
  fault
    .command('lose-ack')
    .purpose('changes', { on: 'partition' })
    .argument('<topic-partition>', 'such as orders-0', partitionName)
    .description('lose the response to the next write; the record is still written')
    .addHelpText('after', example('kafka-lab fault lose-ack orders-0'))
    .action(({ topic, partition }: TopicPartition, options: AfterOption) =>
      runFault(context, { kind: 'lose-ack', topic, partition }, options),
    );
  fault
    .command('lose-disk')
    .purpose('changes', { on: 'node' })
    .argument(
      '<id...>',
      'ids of stopped brokers; with --dir also of running ones. Or zookeeper, or the paths that you would rm -rf',
      idsOrPaths,
    )
    .option('--dir <directory>', 'lose only this directory of log.dirs; a running broker goes on without it')
    .option('--unformatted', 'KRaft: leave the new disk unformatted; run kafka-storage format before the start')
    .description("replace a stopped broker's disk with an empty one; the broker copies everything again")
    .addHelpText(
      'after',
      example(
        'kafka-lab broker kill 2',
        'kafka-lab fault lose-disk 2',
        'kafka-lab broker start 2',
        'kafka-lab fault lose-disk 3 --dir /var/kafka/data-3',
        'kafka-lab broker stop 1',
        'kafka-lab fault lose-disk /var/kafka/data-1',
      ),
    )
    .action((targets: readonly (number | string)[], options: DiskFlags) => {
      const { dir, unformatted } = options;
      if (targets.includes(zooKeeperName))
        return runFault(context, zooKeeperAction('lose-disk', targets.length === 1 && !dir && !unformatted), options);
      if (targets.every((target) => typeof target === 'number'))
        return runFault(context, { kind: 'lose-disk', ids: targets, dir, unformatted }, options);
      if (targets.every((target) => typeof target === 'string') && Object.keys(options).length === 0)
        return emptyDirs(context, targets);
      throw new CliUsageError(['give either ids, or paths without options']);
    });
  addFillDiskCommand(fault, context);
  addCutCommand(fault, context);
  addDelayCommand(fault, context);
  fault
    .command('clear')
    .purpose('changes', { on: 'node' })
    .argument('[id...]', 'end only the faults of these nodes; default: all faults', nodeIds)
    .description('end these faults: slow-follower, cut, delay, lose-ack, fill-disk and lose-disk --dir')
    .addOption(
      new Option('--pending', 'end no fault, but cancel the commands that wait because of --after').conflicts('after'),
    )
    .addHelpText('after', example('kafka-lab fault clear'))
    .action((ids: readonly number[], options: AfterOption & { readonly pending?: true }) =>
      options.pending ? cancelPending(context, ids) : runFault(context, { kind: 'clear', ids }, options),
    );
  for (const command of fault.commands) command.addOption(afterOption());
}

const zooKeeperName = 'zookeeper';

type ProcessName = number | typeof zooKeeperName;

function idsOrZooKeeper(text: string, earlier: readonly ProcessName[] = []): readonly ProcessName[] {
  return [...earlier, text === zooKeeperName ? text : nodeId(text)];
}

function signalAction(kind: 'pause' | 'resume', targets: readonly ProcessName[]): Action {
  if (targets.every((target) => target !== zooKeeperName)) return { kind, ids: targets };
  return zooKeeperAction(kind, targets.length === 1);
}

function zooKeeperAction(change: ZooKeeperChange, isAlone: boolean): Action {
  if (!isAlone) throw new CliUsageError(['give zookeeper alone, without ids, paths, --dir or --unformatted']);
  return { kind: 'change-zookeeper', change };
}

/** A word that looks like a number is an id. */
function idsOrPaths(text: string, earlier: readonly (number | string)[] = []): readonly (number | string)[] {
  return [...earlier, /^[-+]?\d[\d.,]*$/.test(text) ? nodeId(text) : text];
}

/** `kafka-lab fault fill-disk`: simulates that a broker's disks have no space left. */
function addFillDiskCommand(fault: Command, context: CliContext): void {
  fault
    .command('fill-disk')
    .purpose('changes', { on: 'node' })
    .argument('<id...>', 'ids of brokers', nodeIds)
    .option('--dir <directory>', 'fill only the disk of this log directory')
    .description("fill a broker's disks; a full log directory goes offline, and the broker stops if all are offline")
    .addHelpText(
      'after',
      example(
        'kafka-lab fault fill-disk 2',
        'kafka-lab fault clear 2',
        'kafka-lab broker start 2',
        'kafka-lab fault fill-disk 3 --dir /var/kafka/data-3',
      ),
    )
    .action((ids: readonly number[], options: DiskFlags) =>
      runFault(context, { kind: 'fill-disk', ids, dir: options.dir }, options),
    );
}

/** The names that a user can give in place of the id of a peer. */
const peerGroups: readonly string[] = ['controllers', 'zookeeper', 'clients'] satisfies readonly LinkGroup[];

const maxDelayMs = 3_600_000;

/** `kafka-lab fault cut`: cuts a node's connections to other nodes. */
function addCutCommand(fault: Command, context: CliContext): void {
  fault
    .command('cut')
    .purpose('changes', { on: 'link' })
    .argument('<id>', 'id of a node', nodeId)
    .argument('[peer]', 'id of another node, or controllers, zookeeper or clients; default: all', parsePeer)
    .option('--outgoing', 'block only the connections that the first node opens')
    .description('break the link between a node and others; kafka-lab fault clear repairs it')
    .addHelpText(
      'after',
      example(
        'kafka-lab fault cut 1 2',
        'kafka-lab fault cut 1 controllers',
        'kafka-lab fault cut 1 clients',
        'kafka-lab fault cut 1',
        'kafka-lab fault clear',
      ),
    )
    .action((node: number, peer: number | LinkGroup | undefined, options: AfterOption & { readonly outgoing?: true }) =>
      runFault(context, { kind: 'cut', node, peer: peer ?? 'all', isOutgoing: options.outgoing === true }, options),
    );
}

/** `kafka-lab fault delay`: slows a broker's links down. */
function addDelayCommand(fault: Command, context: CliContext): void {
  fault
    .command('delay')
    .purpose('changes', { on: 'link' })
    .usage('[options] <id> [peer] <duration>')
    .argument('<id>', 'id of a broker', nodeId)
    .argument('[peer]', 'id of another broker, or clients; default: all')
    .argument('[duration]', 'the delay in each direction, such as 200ms; 0ms ends it')
    .description('slow down the link between a broker and others; kafka-lab fault clear repairs it')
    .addHelpText(
      'after',
      example('kafka-lab fault delay 2 200ms', 'kafka-lab fault delay 3 1 10s', 'kafka-lab fault clear'),
    )
    .action((node: number, first: string | undefined, second: string | undefined, options: AfterOption) => {
      // The optional peer comes before the duration, so a single argument is the duration.
      const peer = second === undefined ? undefined : first;
      const delayMs = parseDuration(second ?? first ?? '');
      if (delayMs === undefined || delayMs > maxDelayMs)
        throw new CliUsageError([
          'write a delay with its unit, at most 1h: {0}',
          suggested`kafka-lab fault delay ${node} 200ms`,
        ]);
      if (peer !== undefined && peer !== 'clients' && !isNodeId(peer))
        throw new CliUsageError(["a link to '{0}' cannot be slowed down. Write the id of a broker, or clients.", peer]);
      const other = peer === undefined || peer === 'clients' ? (peer ?? 'all') : Number(peer);
      runFault(context, { kind: 'delay', node, peer: other, delayMs }, options);
    });
}

function parsePeer(text: string): number | LinkGroup {
  if (peerGroups.includes(text)) return text as LinkGroup;
  if (!isNodeId(text))
    throw invalidValue(['Write the id of a node, or one of these words: {0}.', peerGroups.join(', ')]);
  return Number(text);
}
