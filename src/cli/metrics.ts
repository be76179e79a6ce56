import type { Command } from 'commander';
import type { CliContext } from '../features/common/command/context';
import type { FormatOption } from '../features/common/command/printing/output';
import { printMetrics } from '../features/views/metrics/printMetrics';
import { formatOption, nodeIds } from './arguments';
import { example } from './help';

/** `kafka-lab metrics`: prints the nodes' metrics. It adds the lag of groups, for which brokers have no metric. */
export function addMetricsCommand(program: Command, context: CliContext): void {
  program
    .command('metrics')
    .purpose('reads')
    .argument('[node...]', 'ids of brokers and controllers; default: all', nodeIds)
    .description('show the JMX metrics of the nodes and the lag of groups; problems come first')
    .addOption(formatOption())
    .addHelpText('after', example('kafka-lab metrics', 'kafka-lab metrics 1 2', 'kafka-lab metrics --format json'))
    .action((ids: readonly number[], options: FormatOption) => printMetrics(context, ids, options));
}
