import type { Translator } from '../../../base/text/phrase';
import { isPlainWord, splitShellWords } from '../../../base/text/typedWords';
import { unlessFailed } from '../../../base/unlessFailed';
import { currentHost } from '../../../host/host';
import { join } from '../../../host/paths';
import { snapshotsOf } from '../../../storage/files/snapshots';
import { baseHome, openedLinkNames } from '../../../storage/locations/clusterPaths';
import { currentActivity } from '../../common/activity/current';
import type { CliContext } from '../../common/command/context';
import { requireInstalledTool } from '../../common/command/installedTool';
import { userLanguage, userTranslator } from '../../common/command/language';
import { commandNames, launcherOf } from '../../common/commandsOnPath/links';
import { usesScripts } from '../../common/commandsOnPath/userShell';
import { bundledLabsFolder, labTitles } from '../../course/labs/catalog/labCatalog';
import type { Candidate, CompletionSources, Completions } from './candidates';
import { complete } from './complete';
import { drillWords } from './drillWords';
import { completionScript, type ShellName } from './scripts';
import { readToolHelp, type ToolHelp } from './toolHelp';

/** The options and subcommands of the kafka-lab command with these names, such as ['broker', 'stop']. */
export type OwnHelp = (names: readonly string[]) => ToolHelp;

/** `kafka-lab completion` */
export function printCompletionScript(context: CliContext, shell: ShellName): void {
  requireInstalledTool('completion');
  context.print(completionScript(shell, commandNames, launcherOf(context)));
}

/** `kafka-lab complete`, which the completion script calls. */
export async function printCompletions(
  context: CliContext,
  ownHelp: OwnHelp,
  { line, shell }: { readonly line: string; readonly shell?: string },
): Promise<void> {
  const completions = await completeLine(line, ownHelp, context);
  // The "companion" is the background process of --shell. It runs `accompany`. `ensureCompanion` adds the argument
  // <folder>, through which the shell talks to the companion.
  // Windows lacks the named pipes of Unix, which a companion needs.
  if (shell !== undefined && !usesScripts())
    currentHost().programs.ensureCompanion(shell, [launcherOf(context), 'accompany', shell], line);
  // "*" tells the shell's script to complete file names.
  if (completions === 'files') return context.print('*');
  const translate = userTranslator(context);
  for (const candidate of completions) context.print(candidateLine(candidate, translate));
}

/** `kafka-lab accompany` */
export function accompanyShell(context: CliContext, shell: string, folder: string): Promise<void> {
  requireInstalledTool('completion');
  // The companion ends if an update of kafka-lab changes the file `program`.
  return currentHost().programs.runCompanion(
    { shell: Number(shell), folder, program: join(context.packageFolder, 'dist', 'modules.js') },
    context.pause,
    async (completionRequest) => {
      const { texts } = await context.runCall({
        ...completionRequest,
        name: 'kafka-lab',
        argv: ['complete', '--line', completionRequest.line],
        input: new Uint8Array(),
        language: context.language ?? 'en',
      });
      // Stream 1 is standard output.
      return texts.map(({ stream, text }) => (stream === 1 ? text : '')).join('');
    },
  );
}

/** A completion as the shell's script reads it: the word, then a tab and its description. */
const candidateLine = ({ text, description }: Candidate, translate: Translator) =>
  description === '' ? text : `${text}\t${translate(description)}`;

/**
 * Returns the completions for the last command of a line. Words with special characters of the shell are left out,
 * because a group's id can contain any characters, even a command such as $(...).
 */
export async function completeLine(line: string, ownHelp: OwnHelp, context: CliContext): Promise<Completions> {
  const { words, isOpen: endsInsideWord } = splitShellWords(line.split(/\|\|?|&&|;/).at(-1)!);
  const current = endsInsideWord ? words.at(-1)! : '';
  const before = endsInsideWord ? words.slice(0, -1) : words;
  const sources = completionSources(ownHelp, context);
  const completions = currentActivity().isFromMemory
    ? await (await import('./inRound')).completeInRound({ before, current }, sources, context)
    : await complete({ before, current }, sources);
  return completions === 'files' ? completions : completions.filter(({ text }) => isPlainWord(text));
}

function completionSources(ownHelp: OwnHelp, context: CliContext): CompletionSources {
  return {
    help: async ([name = '', ...rest]) => {
      if (!commandNames.includes(name)) return { options: [], commands: [] };
      if (name === 'kafka-lab') return ownHelp(rest);
      const { texts } = await context.runCaptured(name, [...rest, '--help']);
      return readToolHelp(texts.map(({ text }) => text).join(''));
    },
    // Without a cluster, its topics, groups and brokers are not offered.
    read: (action) => unlessFailed(() => context.withCluster(context.path, (session) => session.read(action))),
    commands: commandNames,
    snapshots: () => snapshotsOf(context.path).map(({ name }) => name),
    links: () => openedLinkNames(baseHome()),
    drills: drillWords(context),
    labs: () =>
      Array.from(labTitles(bundledLabsFolder(context.packageFolder), userLanguage(context)), ([number, title]) => ({
        text: String(number),
        description: title,
      })),
  };
}
