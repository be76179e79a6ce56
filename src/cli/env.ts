import { type Command, Option } from 'commander';
import type { CliContext } from '../features/command/context';
import { type EnvOptions, printEnv } from '../features/path/env';
import { pathShells } from '../features/path/userShell';
import { example } from './help';

/** `kafka-lab env`: shell lines that put every tool on the PATH. */
export function addEnvCommand(program: Command, context: CliContext): void {
  program
    .command('env')
    .description("print shell lines that put kafka-lab and Kafka's tools on the PATH")
    .option('--bin <folder>', 'create a folder with these commands, for calls such as ./kafka-topics.sh')
    .addOption(
      new Option('--shell <name>', 'the shell that runs the lines; default: the one that you seem to use').choices(
        pathShells,
      ),
    )
    .addHelpText(
      'after',
      example(
        'eval "$(bin/kafka-lab.cjs env)"            # in a checkout of kafka-lab',
        'eval "$(node_modules/.bin/kafka-lab env)"  # in a project that installed kafka-lab',
        'kafka-lab env --shell powershell           # in PowerShell, add: | Invoke-Expression',
        'kafka-lab env --bin kafka/bin',
      ),
    )
    .action((options: EnvOptions) => printEnv(context, options));
}
