import { type Command, Option } from 'commander';
import { printNoticeForNodes } from '../features/advice/explain/hints/notices';
import { type CliContext, CliUsageError } from '../features/common/command/context';
import type { FormatOption } from '../features/common/command/printing/output';
import { isClusterHidden } from '../features/course/labs/attempt/hiddenCluster';
import { type AfterOption, runLater } from '../features/operations/faults/schedule';
import { listNodes } from '../features/operations/nodes/listNodes';
import {
  type AddOptions,
  addNewBroker,
  addNewController,
  printNodeConfig,
  removeBrokers,
} from '../features/operations/nodes/membership';
import {
  killNodes,
  type StartOption,
  startDownBrokers,
  startNodes,
  stopNodes,
  type WaitOption,
} from '../features/operations/nodes/processes';
import { type RestartOptions, restartBrokers } from '../features/operations/nodes/restart';
import { leaveStopPending } from '../features/operations/servers/stopKafka';
import type { Role } from '../sim/operations/operation';
import { afterOption, formatOption, invalidValue, keyValue, nodeId, nodeIds } from './arguments';
import { example } from './help';

/** `kafka-lab broker`: manages the brokers' processes. */
export function addBrokerCommand(program: Command, context: CliContext): void {
  const broker = program.command('broker').description('stop, kill, start, restart, list, add and remove brokers');
  addNodeCommands(broker, 'broker', context);
  addMembershipCommands(broker, context);
}

/** `kafka-lab controller`: manages the processes of the KRaft controllers. */
export function addControllerCommand(program: Command, context: CliContext): void {
  const controller = program.command('controller').description('stop, kill, start, list and add KRaft controllers');
  addNodeCommands(controller, 'controller', context);
  addQuorumCommands(controller, context);
}

/** The subcommands that brokers and controllers have in common. */
function addNodeCommands(command: Command, role: Role, context: CliContext): void {
  const exampleId = role === 'broker' ? '1' : '101';
  command.addHelpText('after', example(`kafka-lab ${role} list`, `kafka-lab ${role} stop ${exampleId}`));
  command
    .command('stop')
    .purpose('changes', { on: 'node' })
    .argument('<id...>', `ids of ${role}s`, nodeIds)
    .description(
      role === 'broker'
        ? 'shut down cleanly (SIGTERM); the broker first moves its leadership to other brokers'
        : 'shut down cleanly (SIGTERM)',
    )
    .option('--no-wait', 'do not wait until the shutdown is complete')
    // The built-in shell runs this for `kill`.
    .addOption(new Option('--as-signal').hideHelp())
    .addHelpText('after', example(`kafka-lab ${role} stop ${exampleId}`))
    .addOption(afterOption())
    .action(
      (ids: readonly number[], { after, asSignal, ...options }: WaitOption & AfterOption & { asSignal?: true }) => {
        if (after !== undefined) return runLater(context, { kind: 'stop', role, ids }, after);
        return asSignal && leaveStopPending(context, ids) ? undefined : stopNodes(context, role, ids, options);
      },
    );
  command
    .command('kill')
    .purpose('changes', { on: 'node' })
    .argument('<id...>', `ids of ${role}s`, nodeIds)
    .description('kill the process (SIGKILL); the cluster notices later')
    .addHelpText('after', example(`kafka-lab ${role} kill ${exampleId}`))
    .addOption(afterOption())
    .action((ids: readonly number[], { after }: AfterOption) =>
      after === undefined ? killNodes(context, role, ids) : runLater(context, { kind: 'kill', role, ids }, after),
    );
  const start = command
    .command('start')
    .purpose('changes', { on: 'node' })
    .argument('<id...>', `ids of ${role}s`, nodeIds)
    .description(role === 'broker' ? 'start the process, and wait until it has joined' : 'start the process')
    .option('--no-wait', 'do not wait until the node has joined')
    .addHelpText('after', example(`kafka-lab ${role} start ${exampleId}`))
    .addOption(afterOption().conflicts(['asDuplicate', 'brokerConfig']))
    .action(async (ids: readonly number[], { after, all, ...options }: StartOption & AfterOption & { all?: true }) => {
      if (all && ids.length > 0) throw new CliUsageError(['--all takes no ids']);
      if (after !== undefined) return runLater(context, { kind: 'start', role, ids }, after);
      await (all ? startDownBrokers(context, options) : startNodes(context, role, ids, options));
      if (options.brokerConfig) printNoticeForNodes(context);
    });
  if (role === 'broker') {
    addBrokerStartOptions(start);
    addRestartCommand(command, context);
  }
  command
    .command('list')
    .purpose('reads')
    .description(`list ${role}s`)
    .addOption(formatOption())
    .addHelpText('after', example(`kafka-lab ${role} list`))
    .action((options: FormatOption) => listNodes(context, role, options));
}

function addBrokerStartOptions(start: Command): void {
  start
    .addOption(
      new Option('--all', 'in place of ids: all brokers that are stopped or killed').conflicts([
        'after',
        'asDuplicate',
      ]),
    )
    .on('option:all', () => start.registeredArguments[0]!.argOptional())
    .option('--as-duplicate', 'start a second process with the id of a running broker; Kafka refuses it')
    .addOption(brokerConfigOption().conflicts('asDuplicate'));
}

function brokerConfigOption(): Option {
  return new Option(
    '--broker-config <key=value>',
    'change this line of server.properties before the start; KEY= removes the line',
  ).argParser(keyValue);
}

function addRestartCommand(broker: Command, context: CliContext): void {
  broker
    .command('restart')
    .purpose('changes', { on: 'node' })
    .argument('<id...>', 'ids of brokers', nodeIds)
    .description('stop and start; each broker is back in its ISRs before the next one stops')
    .addOption(brokerConfigOption())
    .addOption(afterOption().hideHelp())
    .addHelpText(
      'after',
      example('kafka-lab broker restart 1', 'kafka-lab broker restart 1 2 3 --broker-config num.io.threads=4'),
    )
    .action(async (ids: readonly number[], { after, ...options }: RestartOptions & AfterOption) => {
      if (after !== undefined)
        throw new CliUsageError(['a restart cannot be scheduled. Use --after with broker stop and broker start']);
      await restartBrokers(context, ids, options, () => isClusterHidden(context.streams));
      if (options.brokerConfig) printNoticeForNodes(context);
    });
}

/** `kafka-lab broker add`, `broker remove` and `broker config`. */
function addMembershipCommands(broker: Command, context: CliContext): void {
  broker
    .command('add')
    .purpose('changes')
    .description('add an empty broker with the next free id, and wait until it has joined')
    .option('--rack <rack>', 'value of broker.rack', rackName)
    .addOption(
      new Option(
        '--properties <file>',
        'take id, port, rack and log.dirs from this server.properties; with KRaft, run kafka-storage format first',
      ).conflicts('rack'),
    )
    .option('--no-wait', 'do not wait until the broker has joined')
    .addHelpText(
      'after',
      example(
        'kafka-lab broker add --rack b',
        "kafka-lab broker config 3 | sed '/^num.part/d; s/=3$/=5/; s/data-3/data-5/; s/9094/9096/' > b5.properties",
        'kafka-storage format -t MkU3OEVBNTcwNTJENDM2Qg -c b5.properties',
        'kafka-lab broker add --properties b5.properties',
      ),
    )
    .action(async (options: AddOptions) => {
      await addNewBroker(context, options);
      if (options.properties) printNoticeForNodes(context);
    });
  broker
    .command('remove')
    .purpose('changes', { on: 'node' })
    .argument('<id...>', 'ids of brokers', nodeIds)
    .description('remove these brokers; they must have no replicas')
    .addHelpText('after', example('kafka-lab broker remove 3'))
    .action((ids: readonly number[]) => removeBrokers(context, ids));
  addConfigCommand(broker, 'broker', context);
}

/** `kafka-lab broker config` and `controller config`: prints a node's properties file, for tools that need one. */
function addConfigCommand(command: Command, role: Role, context: CliContext): void {
  const exampleId = role === 'broker' ? '1' : '101';
  command
    .command('config')
    .purpose('reads', { on: 'node' })
    .argument('<id>', `id of a ${role}`, nodeId)
    .description(
      role === 'broker'
        ? "print a broker's server.properties; kafka-storage needs this file"
        : "print a controller's server.properties; kafka-metadata-quorum add-controller needs this file",
    )
    .addHelpText('after', example(`kafka-lab ${role} config ${exampleId}`))
    .action((id: number) => printNodeConfig(context, role, id));
}

/** `kafka-lab controller add` and `controller config`. A new controller is an observer at first (KIP-853). */
function addQuorumCommands(controller: Command, context: CliContext): void {
  controller
    .command('add')
    .purpose('changes')
    .description('start a new controller; kafka-metadata-quorum add-controller then makes it a voter')
    .addHelpText(
      'after',
      example(
        'kafka-features --bootstrap-server localhost:9092 upgrade --feature kraft.version=1',
        'kafka-lab controller add',
      ),
    )
    .action(() => addNewController(context));
  addConfigCommand(controller, 'controller', context);
}

function rackName(text: string): string {
  if (text.trim() === '') throw invalidValue(['Write a name.']);
  return text.trim();
}
