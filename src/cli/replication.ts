import type { Command } from 'commander';
import type { TopicPattern } from '../features/common/command/arguments/topicPattern';
import type { CliContext } from '../features/common/command/context';
import type { FormatOption } from '../features/common/command/printing/output';
import { type CatchUpOptions, chooseCatchUp, chooseLoad, setReplicationMode } from '../features/operations/replication';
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
    ['stepwise', 'let followers fetch one by one: at each kafka-lab clock step, or when a command moves the clock'],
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
    .argument('[duration]', 'a broker that starts needs at least this long; 0s in a new cluster', parseCatchUpTime)
    .description('set how long a broker needs to return to the ISRs, and how fast it copies')
    .option('--rate <bytes>', 'what a broker copies in a second, or unlimited; 100MB in a new cluster', parseCopyRate)
    .addHelpText('after', example('kafka-lab replication catch-up 45s'))
    .action((durationMs: number | undefined, options: CatchUpOptions) => chooseCatchUp(context, durationMs, options));
  replication
    .command('load')
    .purpose('changes', { on: 'topic' })
    .argument('[topics...]', 'the topics to write to')
    .description('write to each partition with acks=all while the clock moves, as in a busy cluster')
    .option('--off', 'end the load of these topics, or of all')
    .addHelpText('after', example('kafka-lab replication load orders'))
    .action((topics: readonly string[], options: { readonly off?: true }) => chooseLoad(context, topics, options));
}

const unitBytes: Readonly<Record<string, number>> = { '': 1, k: 1e3, m: 1e6, g: 1e9 };

function parseCopyRate(text: string): NonNullable<CatchUpOptions['rate']> {
  if (text === 'unlimited') return text;
  const match = /^(\d+(?:\.\d+)?)(?:([kmg]?)b)?(?:\/s)?$/i.exec(text);
  const rate = match ? Math.round(Number(match[1]) * unitBytes[match[2]?.toLowerCase() ?? '']!) : 0;
  if (rate < 1e3 || rate > 1e12)
    throw invalidValue(['Write the bytes of a second, from 1kB to 1000GB, such as 20MB. Or write unlimited.']);
  return rate;
}

function parseCatchUpTime(text: string): number {
  const ms = parseDuration(text);
  if (ms === undefined || ms > maxCatchUpTimeMs)
    throw invalidValue(['Write a duration with its unit, at most 1h, such as 45s, 5m or 0s.']);
  return ms;
}
