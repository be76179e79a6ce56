import type { Command } from 'commander';
import type { TopicPattern } from '../features/common/command/arguments/topicPattern';
import type { CliContext } from '../features/common/command/context';
import { type EventsOptions, printEvents } from '../features/views/events';
import { formatOption, selectionArgument, topicPattern, wholeNumber } from './arguments';
import { example } from './help';

/** `kafka-lab events`: lists the events of the cluster with their causes, newest last. */
export function addEventsCommand(program: Command, context: CliContext): void {
  program
    .command('events')
    .purpose('reads', { on: 'topic', targets: ['topic'] })
    .addArgument(selectionArgument())
    .description('list what happened and why, newest last')
    .option('--last <n>', 'only the last n events', wholeNumber(1))
    .option('--topic <pattern>', 'only events of these topics and their partitions', topicPattern)
    .option('--problems', 'only lost records, refused writes, offline partitions and unclean elections')
    .option('--oneline', 'print each event and its cause on one line')
    .option('--all', 'print every event, even if thousands are alike')
    .addOption(formatOption())
    .addHelpText(
      'after',
      example('kafka-lab events orders-0', 'kafka-lab events --last 10', 'kafka-lab events --topic orders --oneline'),
    )
    .action((argument: TopicPattern | undefined, options: EventsOptions) =>
      printEvents(context, { ...options, argument }),
    );
}
