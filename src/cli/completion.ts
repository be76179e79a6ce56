import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { Argument, type Command, Help } from 'commander';
import type { Candidate, Completions } from '../completion/candidates';
import { complete } from '../completion/complete';
import { completionScript, type ShellName, shells } from '../completion/scripts';
import type { CompletionSources } from '../completion/sources';
import { readToolHelp } from '../completion/toolHelp';
import { bundledLabsFolder } from '../labs/labCatalog';
import { ensureCompanion, runCompanion } from '../runtime/companion';
import { snapshotsOf } from '../runtime/snapshots';
import { isPlainWord, splitShellWords } from '../text/typedWords';
import { tools } from '../tools/registry';
import type { CliContext } from './context';
import { launcherOf } from './env';
import { example } from './help';

/** The names of all commands of the package. */
export const commandNames: readonly string[] = ['kafka-lab', ...Object.keys(tools)];

/** `kafka-lab completion SHELL`, and `kafka-lab complete`, which the completion script calls. */
export function addCompletionCommand(program: Command, context: CliContext): void {
  program
    .command('completion')
    .addArgument(new Argument('<shell>', 'your shell').choices(shells))
    .description('print shell lines that let Tab complete commands, topics, brokers and options')
    .addHelpText('after', example('eval "$(kafka-lab completion bash)"'))
    .action((shell: ShellName) => context.print(completionScript(shell, commandNames)));
  program
    .command('complete', { hidden: true })
    .requiredOption('--line <text>', 'the line up to the cursor')
    .option('--shell <pid>', 'start a background process that answers later completion requests of this shell')
    .action(async ({ line, shell }: { readonly line: string; readonly shell?: string }) => {
      const completions = await completeLine(line, program, context);
      // The "companion" is the background process of --shell. It runs `accompany`, and ends if dist/modules.js changes.
      if (shell !== undefined) ensureCompanion(shell, [launcherOf(context), 'accompany', shell], line);
      // "*" tells the shell's script to complete file names.
      for (const text of completions === 'files' ? ['*'] : completions.map(candidateLine)) context.print(text);
    });
  program
    .command('accompany <shell> <folder>', { hidden: true })
    .description('stay in the background and answer the completion requests of a shell')
    .action((shell: string, folder: string) =>
      runCompanion(
        { shell: Number(shell), folder, program: join(context.installedAt, 'dist', 'modules.js') },
        context.pause,
        async (question) => {
          const argv = ['complete', '--line', question.line];
          const { texts } = await context.runCall({ ...question, name: 'kafka-lab', argv, input: new Uint8Array() });
          // Stream 1 is standard output.
          return texts.map(({ stream, text }) => (stream === 1 ? text : '')).join('');
        },
      ),
    );
}

/** A completion as the shell's script reads it: the word, then a tab and its description. */
const candidateLine = ({ text, description }: Candidate) => (description === '' ? text : `${text}\t${description}`);

/**
 * Returns the completions for the last command of a line. Words with special characters of the shell are left out,
 * because a group's id can contain any characters, even a command such as $(...).
 */
export async function completeLine(line: string, program: Command, context: CliContext): Promise<Completions> {
  const { words, isOpen: endsInsideWord } = splitShellWords(line.split(/\|\|?|&&|;/).at(-1)!);
  const current = endsInsideWord ? words.at(-1)! : '';
  const before = endsInsideWord ? words.slice(0, -1) : words;
  const completions = await complete({ before, current }, completionSources(program, context));
  return completions === 'files' ? completions : completions.filter(({ text }) => isPlainWord(text));
}

/** The help of a command of kafka-lab. It is always English, because `readToolHelp` looks for English headings. */
function englishHelp(program: Command, names: readonly string[]): string {
  const command = names.reduce((parent, name) => parent.commands.find((each) => each.name() === name)!, program);
  const help = new Help();
  return help.formatHelp(command, help);
}

function completionSources(program: Command, context: CliContext): CompletionSources {
  return {
    help: async ([name = '', ...rest]) => {
      if (!commandNames.includes(name)) return { options: [], commands: [] };
      if (name === program.name()) return readToolHelp(englishHelp(program, rest));
      const { texts } = await context.runCaptured(name, [...rest, '--help']);
      return readToolHelp(texts.map(({ text }) => text).join(''));
    },
    read: (action) => {
      try {
        return context.withCluster(context.path, (session) => session.read(action));
      } catch {
        // Without a cluster, its topics, groups and brokers are not offered.
        return undefined;
      }
    },
    commands: commandNames,
    snapshots: () => snapshotsOf(context.path).map(({ name }) => name),
    labs: () => shippedLabs(context),
  };
}

/** The labs of the package, by number. Each file name begins with the lab's number. */
function shippedLabs({ installedAt }: CliContext): readonly Candidate[] {
  return readdirSync(bundledLabsFolder(installedAt)).flatMap((name) => {
    const [, number, title] = /^0*(\d+)-([^.]+)\.md$/.exec(name) ?? [];
    return number === undefined ? [] : [{ text: number, description: title!.replaceAll('-', ' ') }];
  });
}
