import { type Command, Option } from 'commander';
import { type AssertOptions, assertChecks } from '../features/common/checks/assert';
import type { CliContext } from '../features/common/command/context';
import { formatOption } from './arguments';
import { example } from './help';

const commonChecks = [
  "kafka-lab assert 'cluster healthy' 'leaders preferred'",
  "kafka-lab assert 'no under-replicated partitions' 'no offline partitions'",
  "kafka-lab assert 'no record lost' 'no record deleted'",
  "kafka-lab assert 'orders-0 leader 1' 'orders-0 isr at least 2'",
  "kafka-lab assert 'orders-0 online' 'broker 1 running' 'topic orders exists'",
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
    .addOption(
      new Option('--condition', 'only answer with the exit code: print nothing, and never fail a test').conflicts(
        'format',
      ),
    )
    .addOption(formatOption())
    .addHelpText('after', example(...commonChecks))
    .action((texts: readonly string[], options: AssertOptions) => assertChecks(context, texts, options));
}
