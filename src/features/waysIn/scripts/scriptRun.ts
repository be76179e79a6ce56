import type { Phrase } from '../../../base/text/phrase';
import { unlessFailed } from '../../../base/unlessFailed';
import { inScratchFolder } from '../../../host/files/scratchFolder';
import { join } from '../../../host/paths';
import type { StoredCluster } from '../../../sim/model/storedCluster';
import { parseStoredPlan } from '../../../storage/files/createCluster';
import { clusterFileIn, homeFolderName } from '../../../storage/locations/clusterPaths';
import { KeptFile } from '../../../storage/store/keptFile';
import { type CliContext, CliRefusal } from '../../common/command/context';
import { adviceForEndlessScript } from '../../common/command/scripts/setUpAdvice';
import { markAsSpare, type TestChoices } from '../../common/command/scripts/testedScript';
import { clusterProblemOf } from './clusterProblem';
import { maxOutputMegabytes, type ScriptOutput } from './scriptOutput';
import type { Finding, Verdict } from './verdict';

/** A script that runs with a cluster of its own. */
export interface TestScript extends TestChoices {
  readonly text: string;
  /** The name of its file, without a folder. */
  readonly name: string;
  /** As the user has named it. Default: `name`. */
  readonly path?: string;
  /** The absolute path of the user's folder in which it starts. Without one, it starts in an empty folder. */
  readonly folder?: string;
  /** Real time. */
  readonly limitMs: number;
  readonly args?: readonly string[];
  /** It needs `folder`. */
  readonly setUp?: SetUp | undefined;
  /** That of its hints. Without one, it gets none. */
  readonly language?: string;
}

/** The file of `--setup`. */
export interface SetUp {
  /** As the user has named it. */
  readonly path: string;
  readonly absolutePath: string;
  readonly text: string;
}

/** How a script has ended. */
export interface ScriptEnd {
  readonly verdict: Verdict;
  /** That of the set-up, if the script has not begun. */
  readonly output: ScriptOutput;
  /** Why the script may pass without doing its job. */
  readonly notes: readonly Phrase[];
  /** What may help if the script fails, or if it does nothing. */
  readonly notesForFailure: readonly Phrase[];
  /** The user's files that the script has used. */
  readonly usedFiles: readonly string[];
  /** The absolute paths of the user's files that the script has read with `.`. */
  readonly sourcedFiles: readonly string[];
}

/** The temporary folder of a script. */
export interface ScriptPlace {
  readonly scratch: string;
  readonly keptFile: KeptFile;
}

export type ScriptShell = (context: CliContext, script: TestScript, place: ScriptPlace) => Promise<ScriptEnd>;

export interface ScriptResult<Facts> extends ScriptEnd {
  /** Undefined if the script has left no cluster. */
  readonly facts: Facts | undefined;
}

/**
 * Runs a script with a new cluster in a temporary folder.
 * @param inspect reads the cluster after the script's end
 */
export function runScript<Facts>(
  context: CliContext,
  script: TestScript,
  shell: ScriptShell,
  inspect: (view: StoredCluster) => Facts,
): Promise<ScriptResult<Facts>> {
  // Commands do not search for a cluster above a folder of this purpose.
  return inScratchFolder('run', async (scratch) => {
    const path = clusterFileIn(join(scratch, homeFolderName));
    await createSpareCluster(context, scratch, script);
    markAsSpare(path);
    const keptFile = new KeptFile(path);
    try {
      const end = await shell(context, script, { scratch, keptFile });
      const read = <T>(action: (view: StoredCluster) => T) =>
        unlessFailed(() => context.withCluster(path, (session) => session.read(action)));
      const { verdict } = end;
      if (verdict.failure?.isOverTime)
        verdict.failure = { ...verdict.failure, ...read((view) => factsOfEndlessRun(view, script)) };
      return { ...end, facts: read(inspect) };
    } finally {
      keptFile.close();
    }
  });
}

/** The time that has passed in a script's cluster. */
export const clusterMsOf = (view: StoredCluster): number => view.nowMs - parseStoredPlan(view.meta('made')!).startMs;

/** A script that has moved the clock by more than its limit waits in a loop, so more real time may not end it. */
function factsOfEndlessRun(view: StoredCluster, { name, limitMs }: TestScript): Partial<Finding> {
  const hint = clusterMsOf(view) > limitMs ? adviceForEndlessScript(name) : undefined;
  return { clusterProblem: clusterProblemOf(view), hint };
}

async function createSpareCluster(context: CliContext, folder: string, { profile, seed }: TestChoices): Promise<void> {
  const choices = [...(profile ? ['--profile', profile] : []), ...(seed === undefined ? [] : ['--seed', `${seed}`])];
  const argv = ['init', '--quiet', '--clock', 'script', ...choices];
  const home = join(folder, homeFolderName);
  const { texts, exitCode } = await context.runCall({ folder, home, name: 'kafka-lab', argv, input: new Uint8Array() });
  if (exitCode !== 0)
    throw new CliRefusal([
      '{0}',
      texts
        .map(({ text }) => text)
        .join('')
        .trim(),
    ]);
}

/** Why a script fails that we have ended at one of its limits. */
export function limitFailure({ limitMs }: TestScript, { isTooLong }: ScriptOutput): Finding {
  if (isTooLong) return { reason: ['prints more than {0} MB', maxOutputMegabytes] };
  return { reason: ['does not end within {0} s (see --timeout)', limitMs / 1000], isOverTime: true };
}
