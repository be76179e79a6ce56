import type { Command } from 'commander';
import { assertChecks } from '../features/common/checks/assert';
import type { CliContext } from '../features/common/command/context';
import type { FormatOption } from '../features/common/command/printing/output';
import { formatOption } from './arguments';
import { example } from './help';

/**
 * `kafka-lab assert`: evaluates checks such as "orders-0 leader 1". It is meant for scripts. Labs use the same checks.
 */
export function addAssertCommand(program: Command, context: CliContext): void {
  program
    .command('assert')
    .purpose('reads')
    .argument('<check...>', "such as 'orders-0 leader 1', 'orders-0 isr at least 2', 'no record lost'")
    .description('check the cluster: exit with 0 if all checks pass, else with 1 and the reason')
    .addOption(formatOption())
    .addHelpText('after', example("kafka-lab assert 'orders-0 leader 1' 'orders-0 isr 1,2,3' 'no record lost'"))
    .action((texts: readonly string[], options: FormatOption) => assertChecks(context, texts, options));
}
