import { type Command, Option } from 'commander';
import type { CliContext } from '../features/common/command/context';
import { printClockLines, printClockVariables } from '../features/common/commandsOnPath/clockEnv';
import { type EnvOptions, printEnv } from '../features/common/commandsOnPath/env';
import { envShells, usesScripts } from '../features/common/commandsOnPath/userShell';
import { wholeNumber } from './arguments';
import { example } from './help';

const unixExamples = [
  'eval "$(bin/kafka-lab.cjs env)"',
  'eval "$(node_modules/.bin/kafka-lab env)"',
  'eval "$(kafka-lab env --shell fish)"',
  'eval "$(kafka-lab env --clock)"',
  'kafka-lab env --bin kafka/bin',
];
/** The output says how to run it, which differs between PowerShell and cmd. */
const windowsExamples = ['kafka-lab env', 'kafka-lab env --shell cmd', 'kafka-lab env --bin bin'];

/** `kafka-lab env`: shell lines that put every tool on the PATH. */
export function addEnvCommand(program: Command, context: CliContext): void {
  program
    .command('env')
    .purpose('reads')
    .description("print shell lines that put kafka-lab and Kafka's tools on the PATH")
    .option('--bin <folder>', 'create a folder with these commands, for calls such as ./kafka-topics.sh')
    .addOption(
      new Option('--shell <name>', 'the shell that runs the lines; default: the one that you seem to use').choices(
        envShells,
      ),
    )
    .addOption(
      new Option('--clock', 'for a test script: sleep, date and timeout also use a simulated clock').conflicts('bin'),
    )
    .addOption(new Option('--clock-for <pid>').argParser(wholeNumber(1)).hideHelp())
    .addHelpText('after', example(...(usesScripts() ? windowsExamples : unixExamples)))
    .action((options: EnvOptions & { clock?: true; clockFor?: number }) => {
      if (options.clockFor !== undefined) printClockVariables(context, options.clockFor);
      else if (options.clock) printClockLines(context, options.shell);
      else printEnv(context, options);
    });
}
