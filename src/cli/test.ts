import { type Command, Option } from 'commander';
import { type CliContext, CliUsageError } from '../features/common/command/context';
import { defaultLimitSeconds } from '../features/common/command/scripts/testedScript';
import type { TestOptions } from '../features/waysIn/scripts/test';
import { formatOption, seedNumber, wholeNumber } from './arguments';
import { example } from './help';
import { repeatedProfileOption } from './profileOption';

const maxSeeds = 10_000;
const maxTimeoutSeconds = 86_400;

/** `kafka-lab test`: runs plain scripts as tests. */
export function addTestCommand(program: Command, context: CliContext): void {
  program
    .command('test')
    .purpose('reads')
    .argument(
      '<path...>',
      "a script, a folder with .sh files, or a Markdown file. Words after -- are the scripts' arguments",
    )
    .description('run scripts as tests, each with its own cluster and without waits')
    .option('--update', 'write the output and the errors of each script into NAME.golden')
    .option('--setup <file>', 'run this script before each one, in the same shell and cluster')
    .option('--shell', 'run the named files in your bash, with your real files and programs')
    .addOption(repeatedProfileOption("run with this version and mode instead of the script's; can be repeated"))
    .option('--seeds <n>', 'run with the seeds 1 to n, to find a script that passes by luck', wholeNumber(1, maxSeeds))
    .addOption(
      new Option('--seed <n>', "run with this seed instead of the script's").argParser(seedNumber).conflicts('seeds'),
    )
    .option(
      '--timeout <seconds>',
      'real time after which a script fails',
      wholeNumber(1, maxTimeoutSeconds),
      defaultLimitSeconds,
    )
    .option('--junit <file>', 'also write the results as JUnit XML')
    .addOption(formatOption())
    .addHelpText(
      'after',
      example(
        'kafka-lab test crash.sh --update',
        'kafka-lab test crash.sh',
        'kafka-lab test crash.sh --profile 3.9-zk --profile 4.3-kraft',
        'kafka-lab test crash.sh --seeds 20',
        'kafka-lab test crash.sh --setup topics.sh -- pay',
      ),
    )
    .action(async (words: readonly string[], options: TestOptions) => {
      const args = context.argv.includes('--') ? context.argv.slice(context.argv.indexOf('--') + 1) : [];
      const paths = words.slice(0, words.length - args.length);
      if (paths.length === 0) throw new CliUsageError(["missing required argument '{0}'", 'path']);
      return (await import('../features/waysIn/scripts/test')).runTests(context, paths, { ...options, args });
    });
}
