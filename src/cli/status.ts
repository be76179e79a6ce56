import type { Command } from 'commander';
import { NoEffectTable } from '../features/advice/explain/glossary/noEffect';
import type { CliContext } from '../features/common/command/context';
import { printStatus, type StatusOptions } from '../features/views/status/status';
import { formatOption, topicPattern } from './arguments';
import { example } from './help';

/** `kafka-lab status`: an overview of the cluster. */
export function addStatusCommand(program: Command, context: CliContext): void {
  program
    .command('status')
    .purpose('reads', { targets: ['topic'] })
    .description('show problems, brokers, partitions, groups and the latest events')
    .option('--all', "list all partitions, also those of Kafka's own topics")
    .option('--problems', 'list only partitions with problems')
    .option('--topic <pattern>', 'only these topics: a name, a list with commas, or a regular expression', topicPattern)
    .addOption(formatOption())
    .addHelpText(
      'after',
      example('kafka-lab status', 'kafka-lab status --topic "orders.*" --problems', 'kafka-lab status --format json'),
    )
    .action((options: StatusOptions) =>
      printStatus(context, options, (view) => new NoEffectTable(context.packageFolder, view.profile).inCluster(view)),
    );
}
