import type { Command } from 'commander';
import type { OpenPrompt } from '../features/common/activity/promptGuide';
import type { CliContext } from '../features/common/command/context';
import { runPrompt, runScriptFile, runShell } from '../features/waysIn/shell/shell';
import { cliHelp } from './completion';
import { example } from './help';

/** `kafka-lab shell`: a prompt or a bash script, whose tools run in this process without start-up time. */
export function addShellCommand(program: Command, context: CliContext): void {
  program
    .command('shell')
    .purpose('reads')
    .description('open a prompt with all tools, or run the commands of a file in one process')
    .argument('[file]', 'a script for bash')
    .argument('[argument...]', 'arguments of the script')
    .passThroughOptions()
    .addHelpText('after', example('kafka-lab shell', 'kafka-lab shell script.sh', 'kafka-lab shell < script.sh'))
    .action((path: string | undefined, args: readonly string[]) =>
      path === undefined
        ? runShell(context, (names) => cliHelp(program, names, context))
        : runScriptFile(context, { path, args }),
    );
}

export function promptOf(program: Command, context: CliContext): OpenPrompt {
  return (guide) => runPrompt(context, (names) => cliHelp(program, names, context), guide);
}
