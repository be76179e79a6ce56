import type { Command } from 'commander';
import type { CliContext } from '../features/common/command/context';
import { runFault } from '../features/operations/faults/faults';
import type { AfterOption } from '../features/operations/faults/schedule';
import { afterOption } from './arguments';
import { example } from './help';

const subcommands = [
  ['stop', 'shut down cleanly (SIGTERM); the brokers go on, but no leader can change'],
  ['kill', 'kill the process (SIGKILL); its data stay on its disk'],
  ['start', 'start the process; the timeout of each session starts again'],
] as const;

export function addZooKeeperCommand(program: Command, context: CliContext): void {
  const zooKeeper = program
    .command('zookeeper')
    .description('stop, kill and start ZooKeeper')
    .addHelpText('after', example('kafka-lab zookeeper stop', 'kafka-lab zookeeper start'));
  for (const [change, description] of subcommands)
    zooKeeper
      .command(change)
      .purpose('changes')
      .description(description)
      .addOption(afterOption())
      .addHelpText('after', example(`kafka-lab zookeeper ${change}`))
      .action((options: AfterOption) => runFault(context, { kind: 'change-zookeeper', change }, options));
}
