import type { Command } from 'commander';
import type { TopicPattern } from '../features/common/command/arguments/topicPattern';
import type { CliContext } from '../features/common/command/context';
import { type LedgerOptions, printLedger } from '../features/views/ledger/ledger';
import { formatOption, selectionArgument } from './arguments';
import { example } from './help';

/** `kafka-lab ledger`: lists each record with its acknowledgement, the brokers that store it, and its status. */
export function addLedgerCommand(program: Command, context: CliContext): void {
  program
    .command('ledger')
    .purpose('reads', { on: 'topic' })
    .addArgument(selectionArgument())
    .description('list every record: whether it was acknowledged, which brokers have it, and why it was lost')
    .option('--all', 'on a terminal, also print what does not fit the screen')
    .option('--problems', 'only records that were lost or refused')
    .option('--summary', 'only the numbers of acknowledged, lost and refused records')
    .addOption(formatOption())
    .addHelpText(
      'after',
      example('kafka-lab ledger', 'kafka-lab ledger orders-0', 'kafka-lab ledger payments --problems'),
    )
    .action((pattern: TopicPattern | undefined, options: LedgerOptions) => printLedger(context, pattern, options));
}
