import type { Command } from 'commander';
import type { CliContext } from '../features/common/command/context';
import type { FormatOption } from '../features/common/command/printing/output';
import { verifyCluster } from '../features/views/verify';
import { formatOption } from './arguments';
import { example } from './help';

/** `kafka-lab verify`: checks that the cluster's state is consistent. */
export function addVerifyCommand(program: Command, context: CliContext): void {
  program
    .command('verify')
    .purpose('reads')
    .description("check that the cluster's state is consistent")
    .addOption(formatOption())
    .addHelpText('after', example('kafka-lab verify && echo all is well'))
    .action((options: FormatOption) => verifyCluster(context, options));
}
