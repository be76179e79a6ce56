import { cannotRun, type ResultNotes, undone } from '../../../base/text/commandResult';
import { currentHost } from '../../../host/host';
import { clusterKindCodes, clusterKindCommand } from '../../../host/process/dockerNames';
import { cannotExecuteExitCode, isSignalExitCode, notFoundExitCode } from '../../../host/process/exitCodes';
import { CommandRecorder } from '../../../storage/sessions/commandRecorder';
import { withRecorder } from '../../../storage/sessions/openSessions';
import type { CommandStreams } from '../../common/command/context';
import { mayReport } from '../../common/command/hints/freePlay';
import { printHintLine } from '../../common/command/hints/hint';
import { localized, userTranslator } from '../../common/command/language';
import { reportFailure } from '../../common/command/reportFailure';
import { dockerReporter } from '../../views/changes/reporter';
import type { DockerContext } from './call';
import { clusterKind, mayBeFromCompose } from './clusterKind';
import { dockerArguments } from './commandLine';

/**
 * Runs the simulated `docker`, `docker-compose` or `sudo`, or answers a shell's question for the kind of its cluster.
 * The history stores each command as a line of `docker`.
 */
export async function runDockerProgram(
  name: string,
  typed: readonly string[],
  streams: CommandStreams,
  openContext: (argv: readonly string[], commandWords: readonly string[]) => Promise<DockerContext>,
): Promise<number> {
  if (name === clusterKindCommand) return clusterKindCodes[clusterKind(streams)];
  const { runDocker } = await import('./docker');
  const argv = dockerArguments(name, typed);
  const words = ['docker', ...(argv ?? [])];
  const context = await openContext(argv ?? [], words);
  try {
    const report = mayReport(streams)
      ? dockerReporter({ streams, words, openContext: async () => context })
      : undefined;
    const recorder = new CommandRecorder(words, { deadline: streams.invocation.timeLimit?.deadline });
    const exitCode = await withRecorder(streams.invocation, recorder, () => runDocker(context, argv));
    reportExitOfDocker(streams.notes, exitCode);
    await report?.(exitCode === 0);
    if (exitCode === notFoundExitCode && currentHost().isInstalled && !mayBeFromCompose(context.path, streams))
      printHintLine(streams, localized(context, ['this shell never starts the real {0} again. Leave it: exit', name]));
    return exitCode;
  } catch (error) {
    return reportFailure(error, streams, userTranslator(context));
  }
}

/** The exit code of `docker exec` is that of any program in the container. One of Kafka's tools has its own result. */
function reportExitOfDocker(notes: ResultNotes, exitCode: number): void {
  const isExplained = notes.problems.length > 0 || exitCode === notes.inner.at(-1)?.exitCode;
  if (isExplained || exitCode === 0 || isSignalExitCode(exitCode)) return;
  const message = ['exits with {0}', exitCode] as const;
  notes.report(exitCode >= cannotExecuteExitCode ? cannotRun(message) : undone('Failed', message));
}
