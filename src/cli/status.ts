import type { Command } from 'commander';
import { NoEffectTable } from '../features/advice/explain/glossary/noEffect';
import type { TopicPattern } from '../features/common/command/arguments/topicPattern';
import type { CliContext } from '../features/common/command/context';
import { printStatus, type StatusOptions } from '../features/views/status/status';
import { formatOption, selectionArgument, topicPattern } from './arguments';
import { example } from './help';

/** `kafka-lab status`: an overview of the cluster. */
export function addStatusCommand(program: Command, context: CliContext): void {
  program
    .command('status')
    .purpose('reads', { on: 'topic', targets: ['topic'] })
    .addArgument(selectionArgument())
    .description('show problems, brokers, partitions, groups and the latest events')
    .option('--all', "list all partitions, also those of Kafka's own topics")
    .option('--problems', 'list only partitions with problems')
    .option('--topic <pattern>', 'only these topics: a name, a list with commas, or a regular expression', topicPattern)
    .addOption(formatOption())
    .addHelpText(
      'after',
      example(
        'kafka-lab status',
        'kafka-lab status orders-0',
        'kafka-lab status --topic "orders.*" --problems',
        'kafka-lab status --format json',
      ),
    )
    .action((argument: TopicPattern | undefined, options: StatusOptions) =>
      printStatus(context, { ...options, argument }, (view) =>
        new NoEffectTable(context.packageFolder, view.profile).inCluster(view),
      ),
    );
}
