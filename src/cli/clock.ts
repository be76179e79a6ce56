import type { Command } from 'commander';
import type { CliContext } from '../features/common/command/context';
import type { FormatOption } from '../features/common/command/printing/output';
import { advanceClock, chooseClockMode, showClock } from '../features/operations/clock/clock';
import { type SettleOptions, settleCluster } from '../features/operations/clock/settle';
import { fetchOnce } from '../features/operations/replication';
import { maxDurationMs, parseDuration } from '../sim/model/time';
import { formatOption, invalidValue, refuseUnknownSubcommand } from './arguments';
import { example } from './help';

const modeDescriptions = {
  manual: 'use the simulated clock, which moves only when something waits',
  script: 'the same as manual',
  live: 'let the clock follow the wall clock',
} as const;

/** `kafka-lab clock` and `kafka-lab settle`: show and move the simulated time. */
export function addClockCommand(program: Command, context: CliContext): void {
  const clock = program
    .command('clock')
    .purpose('reads')
    .description("show the cluster's clock, move it, or stop it")
    .enablePositionalOptions()
    .addOption(formatOption())
    .addHelpText('after', example('kafka-lab clock', 'kafka-lab clock advance 22s', 'kafka-lab clock manual'))
    .allowExcessArguments()
    .action((options: FormatOption, command: Command) => {
      refuseUnknownSubcommand(command);
      return showClock(context, options);
    });
  clock
    .command('show')
    .purpose('reads')
    .description('show the time, and whether the clock is live or simulated')
    .addOption(formatOption())
    .addHelpText('after', example('kafka-lab clock show'))
    .action((options: FormatOption) => showClock(context, options));
  clock
    .command('advance')
    .purpose('changes')
    .argument('<duration>', '500ms, 22s, 5m, 2h or 30d', parseDurationMs)
    .description('move the clock forward; everything that is due in that time happens')
    .addHelpText('after', example('kafka-lab clock advance 22s'))
    .action((ms: number) => advanceClock(context, ms));
  clock
    .command('step')
    .purpose('changes')
    .description('let one follower fetch once (after kafka-lab replication stepwise)')
    .addHelpText(
      'after',
      example('kafka-lab replication stepwise', 'kafka-lab clock step', 'kafka-lab replication show orders-0'),
    )
    .action(() => fetchOnce(context));
  for (const mode of ['manual', 'script', 'live'] as const) {
    clock
      .command(mode)
      .purpose('changes')
      .description(modeDescriptions[mode])
      .addHelpText('after', example(`kafka-lab clock ${mode}`))
      .action(() => chooseClockMode(context, mode));
  }
  program
    .command('settle')
    .purpose('changes')
    .description('move the clock forward until all pending changes are complete')
    .option('--until <check...>', 'stop as soon as these checks pass; exit with 1 if they do not')
    .option('--limit <duration>', 'with --until: move the clock at most this far; default: 10m', parseDurationMs)
    .addHelpText(
      'after',
      example(
        'kafka-lab broker kill 1 && kafka-lab settle',
        "kafka-lab broker start 1 && kafka-lab settle --until 'orders-0 isr at least 3'",
      ),
    )
    .action((options: SettleOptions) => settleCluster(context, options));
}

function parseDurationMs(text: string): number {
  const ms = parseDuration(text);
  if (ms === undefined)
    throw invalidValue(
      /^\d+$/.test(text)
        ? ['{0} what? Write {0}s, {0}m or {0}h.', text]
        : ['Write a duration such as 500ms, 22s, 5m or 2h.'],
    );
  if (ms > maxDurationMs)
    throw invalidValue(['The clock can move by 100 years at most ({0}h).', maxDurationMs / 3_600_000]);
  return ms;
}
