import type { Command } from 'commander';
import type { TopicPattern } from '../features/common/command/arguments/topicPattern';
import type { CliContext } from '../features/common/command/context';
import { printTimeline, type TimelineOptions } from '../features/views/picture/printTimeline';
import { selectionArgument, topicPattern } from './arguments';
import { example } from './help';

/** `kafka-lab timeline`: leaders and ISRs over time, as text, as a picture, or as a page that plays by itself. */
export function addTimelineCommand(program: Command, context: CliContext): void {
  program
    .command('timeline')
    .purpose('reads', { on: 'topic', targets: ['topic'] })
    .addArgument(selectionArgument())
    .description('show leaders and ISRs over time, as text, as a picture, or as a web page')
    .option('--topic <pattern>', 'only these topics: a name, a list with commas, or a regular expression', topicPattern)
    .option('--all', 'on a terminal, also print what does not fit the screen')
    .option('--svg <file>', 'write an SVG picture to this file')
    .option('--html <file>', 'write a web page to this file; the page needs no server')
    .addHelpText('after', example('kafka-lab timeline orders', 'kafka-lab timeline --svg story.svg --html story.html'))
    .action((argument: TopicPattern | undefined, options: TimelineOptions) =>
      printTimeline(context, { ...options, argument }),
    );
}
