import type { Command } from 'commander';
import { assertChecks } from '../features/common/checks/assert';
import type { CliContext } from '../features/common/command/context';
import type { FormatOption } from '../features/common/command/printing/output';
import { formatOption } from './arguments';
import { commandSection, example } from './help';

const commonChecks = [
  "'cluster healthy'                 'orders-0 leader 2'",
  "'no under-replicated partitions'  'orders-0 isr at least 2'",
  "'no offline partitions'           'orders-0 online'",
  "'leaders preferred'               'broker 1 stopped'",
  "'no record lost'                  'records orders count 10'",
  "'no record deleted'               'group billing lag 0'",
];

/**
 * `kafka-lab assert`: evaluates checks such as "orders-0 leader 1". It is meant for scripts. Labs use the same checks.
 */
export function addAssertCommand(program: Command, context: CliContext): void {
  program
    .command('assert')
    .purpose('reads')
    .argument('<check...>', 'what must be true, each check in quotes')
    .description('check the cluster: exit with 0 if all checks pass, else with 1 and the reason')
    .addOption(formatOption())
    .addHelpText('after', commandSection('Common checks:', commonChecks))
    .addHelpText('after', example("kafka-lab assert 'orders-0 leader 1' 'orders-0 isr 1,2,3' 'cluster healthy'"))
    .action((texts: readonly string[], options: FormatOption) => assertChecks(context, texts, options));
}
