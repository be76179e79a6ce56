import type { ProfileId } from '../../../../base/profiles/profile';
import { PhraseError } from '../../../../base/text/phrase';
import { shellQuote } from '../../../../base/text/shell';
import { fileSystem } from '../../../../host/host';
import { keepPreparedFiles } from '../../../../storage/files/preparedFiles';
import { restoreCluster } from '../../../../storage/files/savedClusters';
import type { LabFolder } from '../attempt/labFolder';
import type { Lab, Scenario, Step } from '../format/lab';
import { mayChangeShell, tokensOf, usesCluster } from './literalCommand';
import { Sandbox, type SandboxHost } from './sandbox';
import { ShellRefusal } from './shellRefusal';
import { commandsIn, runAll, setupAndSolution, writesFile } from './solutions';

/** The lab cannot go on. The message tells the learner what to do. */
export class LabError extends PhraseError {}

/** The commands of a lab that come before a step's own set-up. */
export function commandsBefore(lab: Lab, scenario: Scenario, step: Step): readonly string[] {
  const earlierSteps = lab.steps.slice(0, lab.steps.indexOf(step));
  return [
    ...(lab.frontMatter.variants[scenario.variant] ?? []),
    ...commandsIn(lab.intro, scenario),
    ...earlierSteps.flatMap((each) => [
      ...setupAndSolution(each, scenario),
      ...commandsIn(each.shownWhenDone, scenario),
    ]),
  ];
}

/**
 * Gives a new sandbox the files, variables and functions that earlier commands of the lab have left. A command that
 * takes them from the cluster needs the cluster of its time, so then all commands before it run too.
 * @returns false if the box has refused a command, so that something may be missing
 */
export async function restoreShell(
  sandbox: Sandbox,
  lab: Lab,
  scenario: Scenario,
  earlier: readonly string[],
): Promise<boolean> {
  const matters = (command: string) => mayChangeShell(command) && (!sandbox.allowsShell || isSafeToRepeat(command));
  const lastWithCluster = earlier.findLastIndex((command) => matters(command) && usesCluster(command));
  if (lastWithCluster >= 0) sandbox.createCluster(lab.frontMatter, scenario.profile as ProfileId);
  let isComplete = true;
  for (const [index, command] of earlier.entries()) {
    const changesCluster =
      index < lastWithCluster && usesCluster(command) && !(sandbox.allowsShell && mayChangeShell(command));
    if (!matters(command) && !changesCluster) continue;
    try {
      await sandbox.runSilently(command);
    } catch (error) {
      if (!(error instanceof ShellRefusal)) throw error;
      isComplete = false;
    }
  }
  return isComplete;
}

/** With --shell, a command may have an effect on the computer that the author wants only once. */
function isSafeToRepeat(command: string): boolean {
  const writesText = /^(?:echo|printf|cat) /.test(command) && writesFile(command) && tokensOf(command) !== undefined;
  return writesText || /^(?:export )?\w+=(?:'[^']*'|"[^"`(]*"|[^\s`(;&|]*)$/.test(command);
}

export interface Setup {
  readonly commands: readonly string[];
  /** The lab's commands before these. */
  readonly earlier: readonly string[];
  /** Whether a command may fail, because the learner may have run the same command already. */
  readonly mayFail: boolean;
}

/** Finds out whether a lab can begin without --shell, before an earlier attempt is replaced. @throws ShellRefusal */
export function tryFirstSetup(host: SandboxHost, lab: Lab, scenario: Scenario): Promise<void> {
  return Sandbox.use(host, async (sandbox) => {
    sandbox.createCluster(lab.frontMatter, scenario.profile as ProfileId);
    await runAll(sandbox, [...lab.frontMatter.variants[scenario.variant]!, ...lab.steps[0]!.setup]);
  });
}

/**
 * Runs the set-up of a lab or of a step on the learner's cluster, and keeps the files that it writes. If the box
 * refuses a command, the cluster returns to its earlier state, so that the user can repeat the set-up with --shell.
 * @throws ShellRefusal, or LabError if a command fails
 */
export async function runSetup(
  host: SandboxHost,
  { folder, lab, scenario }: { readonly folder: LabFolder; readonly lab: Lab; readonly scenario: Scenario },
  { earlier, commands, mayFail }: Setup,
): Promise<void> {
  const home = fileSystem().realPath(folder.path);
  const setUp = async (sandbox: Sandbox) => {
    await restoreShell(sandbox, lab, scenario, earlier);
    const earlierFiles = sandbox.files();
    if (!sandbox.allowsShell) sandbox.copyClusterFrom(folder.cluster);
    try {
      for (const command of [`export KAFKA_LAB_HOME=${shellQuote(sandbox.pathInside(home))}`, ...commands]) {
        const { output, exitCode } = await sandbox.run(command);
        if (exitCode !== 0 && !mayFail)
          throw new LabError(['The lab cannot be prepared: {0}', `${command}: ${output.trim()}`]);
      }
    } catch (error) {
      if (error instanceof ShellRefusal && fileSystem().exists(sandbox.cluster))
        restoreCluster(sandbox.cluster, folder.cluster);
      throw error;
    }
    keepPreparedFiles(folder.path, sandbox.files(), earlierFiles);
  };
  await Sandbox.use(host, setUp, home);
}
