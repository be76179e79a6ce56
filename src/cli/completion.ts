import { Argument, type Command, Help } from 'commander';
import type { CliContext } from '../features/common/command/context';
import { usesScripts } from '../features/common/commandsOnPath/userShell';
import { accompanyShell, printCompletionScript, printCompletions } from '../features/waysIn/completion/commandLine';
import { type ShellName, shells } from '../features/waysIn/completion/scripts';
import { readToolHelp, type ToolHelp } from '../features/waysIn/completion/toolHelp';
import { example, translatedHelp } from './help';

/** `kafka-lab completion SHELL`, and `kafka-lab complete`, which the completion script calls. */
export function addCompletionCommand(program: Command, context: CliContext): void {
  program
    .command('completion')
    .purpose('reads')
    .addArgument(new Argument('<shell>', 'your shell').choices(shells))
    .description('print shell lines that let Tab complete commands, topics, brokers and options')
    .addHelpText(
      'after',
      example(usesScripts() ? 'kafka-lab completion powershell' : 'eval "$(kafka-lab completion bash)"'),
    )
    .action((shell: ShellName) => printCompletionScript(context, shell));
  program
    .command('complete', { hidden: true })
    .purpose('reads')
    .requiredOption('--line <text>', 'the line up to the cursor')
    .option('--shell <pid>', 'start a background process that answers later completion requests of this shell')
    .action((options: { readonly line: string; readonly shell?: string }) =>
      printCompletions(context, (names) => cliHelp(program, names, context), options),
    );
  program
    .command('accompany <shell> <folder>', { hidden: true })
    .purpose('reads')
    .description('stay in the background and answer the completion requests of a shell')
    .action((shell: string, folder: string) => accompanyShell(context, shell, folder));
}

/** The options and subcommands of a command of kafka-lab, with descriptions in the user's language. */
export function cliHelp(program: Command, names: readonly string[], context: CliContext): ToolHelp {
  const command = names.reduce((parent, name) => parent.commands.find((each) => each.name() === name)!, program);
  // `readToolHelp` looks for English headings, so it gets the English help.
  const help = new Help();
  const { options, commands } = readToolHelp(help.formatHelp(command, help));
  const translate = translatedHelp(context).styleDescriptionText!;
  return {
    options: options.map((option) => ({ ...option, description: translate(option.description) })),
    commands: commands.map(({ name, description }) => ({ name, description: translate(description) })),
  };
}
