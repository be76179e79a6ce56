import { translatorFor } from '../base/text/language';
import type { Translator } from '../base/text/phrase';
import { withProgress } from '../features/common/command/commandStreams';
import type { CliContext, CommandStreams } from '../features/common/command/context';
import { userLanguage, userTranslator } from '../features/common/command/language';
import { reportFailure } from '../features/common/command/reportFailure';
import { mayConfuseWithRealKafka, warnOfRealTool } from '../features/common/commandsOnPath/realToolHints';
import { currentHost } from '../host/host';
import type { Pager } from '../host/interfaces/terminal';
import { clusterHome, currentPaths } from '../storage/locations/clusterPaths';
import { pathExists } from '../storage/store/clusterFile';

/** These commands use the terminal themselves, or work for other programs until the user stops them. */
const commandsWithoutProgress: ReadonlySet<string> = new Set(['learn', 'shell', 'watch', 'web', 'serve']);

/** Runs a command of kafka-lab, such as `kafka-lab status`, and returns its exit code. */
export async function runCli(
  argv: readonly string[],
  streams: CommandStreams,
  openContext: (pager: Pager | undefined) => Promise<CliContext>,
): Promise<number> {
  const { rememberCluster } = await import('../storage/locations/userFolder');
  const { cli } = await import('../cli/cli');
  const pager = streams.isTerminal(1) ? currentHost().terminal.pagerFor(argv) : undefined;
  const context = await openContext(pager);
  try {
    const showsProgress = !commandsWithoutProgress.has(argv[0] ?? '');
    const exitCode = await withProgress(streams, showsProgress ? progressTranslator(context) : undefined, () =>
      cli(context),
    );
    // Labs and the web page run commands too. Do not remember their folders: the user did not choose them.
    if (exitCode === 0 && streams.belongsToUser)
      rememberCluster(() => (pathExists(currentPaths.path) ? clusterHome() : undefined));
    return exitCode;
  } catch (error) {
    return reportFailure(error, streams, userTranslator(context));
  } finally {
    streams.notices.language = context.chosenLanguage;
    pager?.end((text) => streams.output.write(1, text));
    // The warning comes last, so that a long text does not push it off the screen.
    if (mayConfuseWithRealKafka(streams)) warnOfRealTool(context);
  }
}

/** Reads the language first, because progress also appears during a replay, whose folder has no activity. */
function progressTranslator(context: CliContext): Translator {
  const { notices } = context.streams;
  const language = context.streams.isTerminal(2) ? userLanguage(context) : undefined;
  return (phrase) => translatorFor(context.chosenLanguage ?? notices.language ?? language)(phrase);
}
