import { type Command, Option } from 'commander';
import type { CliContext } from '../features/common/command/context';
import type { LearnOptions } from '../features/course/learn/learn';
import { formatOption } from './arguments';
import { example } from './help';
import { promptOf } from './shell';

/** `kafka-lab learn`: the whole course at one prompt. */
export function addLearnCommand(program: Command, context: CliContext): void {
  program
    .command('learn')
    .purpose('reads')
    .description('take the course, or go on with it')
    .option('--menu', 'show the whole course, and choose')
    .addOption(
      new Option('--summary', 'show what you can do now, and what you have missed').conflicts(['menu', 'format']),
    )
    .addOption(
      new Option('--real-cluster', 'show the guide for real clusters; a pipe gets Markdown').conflicts([
        'menu',
        'format',
        'summary',
      ]),
    )
    .addOption(formatOption())
    .addHelpText('after', example('kafka-lab learn', 'kafka-lab learn --real-cluster', 'kafka-lab learn --format json'))
    .action(async (options: LearnOptions) =>
      (await import('../features/course/learn/learn')).learn(context, options, promptOf(program, context)),
    );
}
