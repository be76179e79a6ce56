import type { Message } from '../../../base/text/phrase';
import { shellQuote } from '../../../base/text/shell';
import { unlessThrown } from '../../../base/unlessFailed';
import { currentHost } from '../../../host/host';
import type { Invocation } from '../../../host/interfaces/processes';
import { dirname } from '../../../host/paths';
import { pathExists } from '../../../storage/store/clusterFile';
import { type CliContext, CliRefusal, type CommandStreams } from '../command/context';
import { printHintLine, showsHints } from '../command/hints/hint';
import { localized } from '../command/language';
import { pathCommand, putFirstInSh } from './env';
import { linkFolder } from './links';
import { realToolInFront, realToolInKafkaHome, realToolOnPath } from './realTools';
import { type PathShell, probableShell, usesScripts } from './userShell';

/** Whether a person has typed the command, on a computer that may also have a real Kafka. */
export function mayConfuseWithRealKafka(streams: CommandStreams): boolean {
  return streams.belongsToUser === true && streams.isTerminal(1) && showsHints(streams) && currentHost().isInstalled;
}

/** If the simulated tool hides a real one, says that it is simulated. */
export async function hintAtSimulation(
  invocation: Invocation,
  name: string,
  openContext: () => Promise<CliContext>,
): Promise<void> {
  const realTool = realToolOnPath(invocation, name) ?? realToolInKafkaHome(invocation, name);
  if (realTool === undefined) return;
  const context = await openContext();
  const hint: Message = pathExists(context.path)
    ? ['this {0} is simulated. Its cluster is in {1}', name, dirname(context.path)]
    : ['this {0} is simulated. The real one is {1}', name, realTool];
  printHintLine(context.streams, localized(context, hint));
}

/** The commands of kafka-lab after which the user types Kafka's commands. */
const invitingCommand = /^(?:init|tour|(?:lab|drill|exam)(?: --\S+(?: \S+)?)? (?:start|check))(?: |$)/;

/** Warns if the user's next command may reach a real cluster, and shows the line that prevents it. */
export function warnOfRealTool(context: CliContext): void {
  const { argv, streams } = context;
  if (!invitingCommand.test(argv.join(' ')) || argv.includes('--help')) return;
  // On Windows, `kafka-lab shell` runs every tool itself, whatever the PATH has.
  if (usesScripts() && currentHost().shell.userShell === 'bash') return;
  const warn = (warning: Message, command: string) => printHintLine(streams, localized(context, warning), command);
  const inFront = realToolInFront(context.invocation);
  if (inFront !== undefined) {
    warn(
      [
        '{0} is a real Kafka tool and can change a real cluster. To use only simulated tools in this terminal, run:',
        inFront,
      ],
      safePathCommand(context, inFront),
    );
    return;
  }
  // A user whose Kafka is not on the PATH starts its tools through KAFKA_HOME.
  const inHome = realToolInKafkaHome(context.invocation, 'kafka-topics');
  if (inHome === undefined || realToolOnPath(context.invocation, 'kafka-topics') !== undefined) return;
  warn(
    [
      'KAFKA_HOME leads to the real Kafka tool {0}. Type tools without a folder. To make this terminal safe, run:',
      inHome,
    ],
    unsetKafkaHome[typedShell(context.invocation)],
  );
}

/** Fish has no `unset`, but it has `export`. */
const unsetKafkaHome: Readonly<Record<PathShell, string>> = {
  sh: 'export KAFKA_HOME=',
  powershell: '$env:KAFKA_HOME = $null',
  cmd: 'set "KAFKA_HOME="',
};

function safePathCommand(context: CliContext, realTool: string): string {
  const shell = typedShell(context.invocation);
  // cmd searches the working directory before the PATH, unless this variable is set.
  if (shell === 'cmd' && dirname(realTool) === context.invocation.folder)
    return `set "NoDefaultCurrentDirectoryInExePath=1" & ${pathCommand(context, shell)}`;
  if (shell !== 'sh' || usesScripts()) return pathCommand(context, shell);
  // No variable tells whether the shell is fish, which cannot run the usual output of `kafka-lab env`.
  const command = unlessThrown(CliRefusal, () => putFirstInSh(shellQuote(linkFolder(context))));
  // If there is no folder of links, `kafka-lab env` reports why.
  return command ?? pathCommand(context, shell);
}

/** Like `probableShell`, but it also knows PowerShell on Linux and macOS, which sets PSModulePath. */
function typedShell(invocation: Invocation): PathShell {
  const { PSModulePath = '' } = invocation.environment;
  return PSModulePath.includes('/.local/share/powershell/Modules') ? 'powershell' : probableShell(invocation);
}
