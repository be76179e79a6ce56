import { fixedCommand } from '../../../base/text/phrase';
import { shellQuote } from '../../../base/text/shell';
import { unlessFailed } from '../../../base/unlessFailed';
import { makeScratchFolderFor } from '../../../host/files/scratchFolder';
import { currentHost, fileSystem } from '../../../host/host';
import type { Invocation } from '../../../host/interfaces/processes';
import { join } from '../../../host/paths';
import { bashScriptAround } from '../../../host/process/commandState';
import { peekAtCluster } from '../../../storage/sessions/peekAtCluster';
import { type CliContext, CliRefusal } from '../command/context';
import { printHintLine } from '../command/hints/hint';
import { requireInstalledTool } from '../command/installedTool';
import { localized } from '../command/language';
import { printCode } from '../command/printing/output';
import { scriptClockIfReadable } from '../command/scripts/shellClock';
import { putFirstInSh } from './env';
import { launcherOf, linkFolder } from './links';
import { ProgramEnvironment } from './programEnvironment';
import { type EnvShell, usesScripts } from './userShell';

const clockLine = 'eval "$(kafka-lab env --clock)"';
/** It has the KAFKA_LAB_HOME of the shell that has last run the line. */
const homeVariable = 'KAFKA_LAB_CLOCK_HOME';

/** Our own shell has the tools and the clock already. */
const isInOwnShell = (invocation: Invocation): boolean => !currentHost().isInstalled || invocation.script !== undefined;

const unsupportedShell = (): CliRefusal =>
  new CliRefusal([
    'env --clock needs sh, bash or zsh, and does not work on Windows. Run your script with: {0}',
    fixedCommand`kafka-lab shell FILE`,
  ]);

/** `kafka-lab env --clock`. Only the shell that runs the lines knows its process, so they call kafka-lab again. */
export function printClockLines(context: CliContext, shell: EnvShell = 'sh'): void {
  if (isInOwnShell(context.invocation)) return;
  requireInstalledTool('env');
  if (usesScripts() || !['sh', 'bash', 'zsh'].includes(shell)) throw unsupportedShell();
  // In a subshell, $$ is the parent's id, and bash 3.2 has no BASHPID.
  printCode(context, `_kl_shell=$(exec /bin/sh -c 'echo $PPID')`);
  const launcher = [currentHost().processes.programSupport?.().nodePath ?? 'node', launcherOf(context)];
  printCode(
    context,
    `eval "$(${launcher.map((each) => shellQuote(each)).join(' ')} env --clock-for "$_kl_shell" || echo false)"`,
  );
}

/** Prints the lines that give one running shell the commands of `cluster.env`. */
export function printClockVariables(context: CliContext, shellId: number): void {
  requireInstalledTool('env');
  const { PATH = '', KAFKA_LAB_HOME: home = '', [homeVariable]: outerHome = home } = context.invocation.environment;
  const folders = PATH.split(':');
  // A script must wait in turn with its caller, unless it has a cluster of its own.
  const outer = home === outerHome ? folders.find((each) => currentHost().processes.scriptOnPath?.(each)) : undefined;
  if (outer === undefined) {
    // A job that outlives the temporary folder must not find Kafka's real tools.
    printCode(context, putFirstInSh(shellQuote(`${writeCommands(shellId)}:${linkFolder(context)}`)));
  } else if (outer !== folders[0]) printCode(context, putFirstInSh(shellQuote(outer)));
  printCode(context, `export ${homeVariable}=${shellQuote(home)}`);
  const zone = scriptClockIfReadable(context.streams)?.timeZone;
  if (zone) printCode(context, `export TZ=${shellQuote(zone)}`);
  // Without TZ, `date` shows the zone of the cluster that the script will create.
  else if (!fileSystem().exists(context.path)) printCode(context, 'unset TZ');
  else if (hasLiveClock(context))
    context.err(
      localized(context, [
        'kafka-lab: the cluster in {0} stays live, so sleep takes real time. To change that: {1}',
        context.home,
        fixedCommand`kafka-lab clock manual`,
      ]),
    );
}

/** `env` must also work beside a cluster that does not open. */
function hasLiveClock({ path }: CliContext): boolean {
  return unlessFailed(() => peekAtCluster(path, (view) => view.meta('clockMode'))) === 'live';
}

/** Returns the folders for the PATH. */
function writeCommands(shellId: number): string {
  const support = currentHost().processes.programSupport?.();
  if (!support || usesScripts()) throw unsupportedShell();
  const folder = join(makeScratchFolderFor('env', shellId), 'commands');
  const { folderForSh, standInFolder } = new ProgramEnvironment(folder, support, {}, {}, shellId);
  return `${folderForSh}:${standInFolder}`;
}

/** Names the line after `init --clock script`, if the user's `sleep` does not move that clock yet. */
export function printClockHint(context: CliContext): void {
  if (isInOwnShell(context.invocation) || usesScripts() || bashScriptAround(context.invocation)) return;
  const text = localized(context, ['to let sleep move this clock in your own script, begin the script with:']);
  printHintLine(context.streams, text, clockLine);
}
