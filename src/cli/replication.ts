import type { Command } from 'commander';
import type { TopicPattern } from '../features/common/command/arguments/topicPattern';
import type { CliContext } from '../features/common/command/context';
import type { FormatOption } from '../features/common/command/printing/output';
import { chooseCatchUpTime, chooseLoad, setReplicationMode } from '../features/operations/replication';
import { showReplication } from '../features/views/replication/show';
import { maxCatchUpTimeMs } from '../sim/model/catchUp';
import { parseDuration } from '../sim/model/time';
import { formatOption, invalidValue, selectionArgument } from './arguments';
import { example } from './help';

/** `kafka-lab replication`: draws the replicas' logs, and sets how followers fetch. */
export function addReplicationCommand(program: Command, context: CliContext): void {
  const replication = program
    .command('replication')
    .description('show the logs of replicas, and choose how followers fetch')
    .addHelpText('after', example('kafka-lab replication show orders-0'));
  replication
    .command('show')
    .purpose('reads', { on: 'partition' })
    .addArgument(selectionArgument('<topic-or-partition>'))
    .description('draw the log of each replica with its end offset (LEO) and high watermark (HW)')
    .addOption(formatOption())
    .addHelpText('after', example('kafka-lab replication show orders-0'))
    .action((argument: TopicPattern, options: FormatOption) => showReplication(context, argument, options));
  for (const [mode, description] of [
    ['stepwise', 'let followers fetch one by one: at each kafka-lab clock step, or after replica.fetch.wait.max.ms'],
    ['settled', 'let followers fetch immediately, as in a new cluster'],
  ] as const) {
    replication
      .command(mode)
      .purpose('changes')
      .description(description)
      .addHelpText('after', example(`kafka-lab replication ${mode}`))
      .action(() => setReplicationMode(context, mode));
  }
  replication
    .command('catch-up')
    .purpose('changes', { on: 'duration' })
    .argument('<duration>', 'such as 45s; 0s means at once, as in a new cluster', parseCatchUpTime)
    .description('let a broker that starts need this long to return to the ISRs, as in a busy cluster')
    .addHelpText('after', example('kafka-lab replication catch-up 45s'))
    .action((durationMs: number) => chooseCatchUpTime(context, durationMs));
  replication
    .command('load')
    .purpose('changes', { on: 'topic' })
    .argument('[topics...]', 'the topics to write to')
    .description('write to each partition with acks=all while the clock moves, as in a busy cluster')
    .option('--off', 'end the load of these topics, or of all')
    .addHelpText('after', example('kafka-lab replication load orders'))
    .action((topics: readonly string[], options: { readonly off?: true }) => chooseLoad(context, topics, options));
}

function parseCatchUpTime(text: string): number {
  const ms = parseDuration(text);
  if (ms === undefined || ms > maxCatchUpTimeMs)
    throw invalidValue(['Write a duration with its unit, at most 1h, such as 45s, 5m or 0s.']);
  return ms;
}
