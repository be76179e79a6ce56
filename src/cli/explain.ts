import { type Command, Option } from 'commander';
import { verbatim } from '../base/text/phrase';
import type { ExplainOptions } from '../features/advice/explain/options';
import { planKinds } from '../features/advice/explain/options';
import { type CliContext, CliUsageError } from '../features/common/command/context';
import { formatOption } from './arguments';
import { example } from './help';

/** `kafka-lab explain`: explains the state of a partition, and the meaning of terms and configurations. */
export function addExplainCommand(program: Command, context: CliContext): void {
  program
    .command('explain')
    .purpose('reads')
    .argument('[name...]', 'a topic, partition, broker, group, term, setting or error message; default: what fails now')
    .description('explain a topic, a partition, a broker, a group, a term, a setting, or a message of a tool')
    .option('--line <text>', 'a line of --describe output, a log line, or an error message')
    .option('--all', 'also print the history, the disks, all fixes and their outcomes')
    .addOption(new Option('--plan <fix>', "print only the reassignment plan of a partition's fix").choices(planKinds))
    .option('--lang <language>', 'en for English, ko for Korean')
    .addOption(formatOption())
    .addHelpText(
      'after',
      example(
        'kafka-lab explain',
        'kafka-lab explain orders',
        'kafka-lab explain orders-0',
        'kafka-lab explain broker 1',
        'kafka-lab explain high watermark',
        'kafka-lab explain retention.ms',
        "kafka-lab explain --line 'Leader: 2 Replicas: 1,2,3 Isr: 2,3'",
      ),
    )
    .action(async (names: readonly string[], options: ExplainOptions) => {
      const { explain } = await import('../features/advice/explain/names');
      const { labThatTeaches } = await import('../features/course/labs/catalog/labCatalog');
      const errorText = await explain(context, names.join(' ').trim(), { ...options, labThatTeaches });
      if (errorText !== undefined) throw new CliUsageError(verbatim(errorText));
    });
}
