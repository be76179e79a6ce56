import type { Command } from 'commander';
import type { TopicPartition } from '../base/protocol/topicPartition';
import type { CliContext } from '../features/common/command/context';
import type { FormatOption } from '../features/common/command/output';
import { setReplicationMode, showReplication } from '../features/views/replication';
import { formatOption, partitionName } from './arguments';
import { example } from './help';

/** `kafka-lab replication`: draws the replicas' logs, and sets whether followers fetch at once or step by step. */
export function addReplicationCommand(program: Command, context: CliContext): void {
  const replication = program
    .command('replication')
    .description('show the logs of replicas, and choose how followers fetch')
    .addHelpText('after', example('kafka-lab replication show orders-0'));
  replication
    .command('show')
    .argument('<topic-partition>', 'such as orders-0', partitionName)
    .description('draw the log of each replica with its end offset (LEO) and high watermark (HW)')
    .addOption(formatOption())
    .addHelpText('after', example('kafka-lab replication show orders-0'))
    .action((name: TopicPartition, options: FormatOption) => showReplication(context, name, options));
  for (const [mode, description] of [
    ['stepwise', 'let followers fetch one by one: at each kafka-lab clock step, or after replica.fetch.wait.max.ms'],
    ['settled', 'let followers fetch immediately, as in a new cluster'],
  ] as const) {
    replication
      .command(mode)
      .description(description)
      .addHelpText('after', example(`kafka-lab replication ${mode}`))
      .action(() => setReplicationMode(context, mode));
  }
}
