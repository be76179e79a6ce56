import type { Message } from '../../../base/text/phrase';
import { unlessFailed } from '../../../base/unlessFailed';
import { BorrowedFolder } from '../../../host/box/borrowedFolder';
import { inScratchFolder } from '../../../host/files/scratchFolder';
import { currentHost } from '../../../host/host';
import { join } from '../../../host/paths';
import type { StoredCluster } from '../../../sim/model/storedCluster';
import { clusterFileIn, homeFolderName } from '../../../storage/locations/clusterPaths';
import { KeptFile } from '../../../storage/store/keptFile';
import { type CliContext, CliRefusal } from '../../common/command/context';
import { markAsSpare, type TestChoices } from '../../common/command/scripts/testedScript';
import { rootFolderIn } from '../api/testComputer';

/** A script that runs with a cluster of its own. */
export interface TestScript extends TestChoices {
  readonly text: string;
  /** The name of its file, without a folder. */
  readonly name: string;
  /** The absolute path of the user's folder in which it starts. Without one, it starts in an empty folder. */
  readonly folder?: string;
  /** Real time. */
  readonly limitMs: number;
}

/** How a script has ended. */
export interface ScriptEnd {
  /** Standard output and standard error, in their order. */
  readonly output: string;
  /** Undefined if the script has passed. */
  readonly failure: Message | undefined;
  /** What the built-in shell lacks for it. The other fields then mean nothing. */
  readonly missing?: string | undefined;
}

/** The temporary folder of a script. */
export interface ScriptPlace {
  readonly scratch: string;
  readonly keptFile: KeptFile;
  readonly borrowed: BorrowedFolder | undefined;
}

export type ScriptShell = (context: CliContext, script: TestScript, place: ScriptPlace) => Promise<ScriptEnd>;

export interface ScriptResult<Facts> extends ScriptEnd {
  /** Undefined if the script has left no cluster. */
  readonly facts: Facts | undefined;
  /** The user's files that the script has used. */
  readonly usedFiles: readonly string[];
}

/** The name of the folder below `/` in which a script finds the user's files. */
export const borrowedTop = 'test';

/**
 * Runs a script in a temporary folder, where it finds a new cluster.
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
    const top = join(rootFolderIn(scratch), borrowedTop);
    const isHidden = (name: string) => name === homeFolderName;
    const borrowed =
      script.folder === undefined ? undefined : new BorrowedFolder(currentHost(), top, script.folder, isHidden);
    const keptFile = new KeptFile(path);
    try {
      const end = await shell(context, script, { scratch, keptFile, borrowed });
      const facts = unlessFailed(() => context.withCluster(path, (session) => session.read(inspect)));
      return { ...end, facts, usedFiles: borrowed?.copiedFiles ?? [] };
    } finally {
      keptFile.close();
    }
  });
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

/** Why a script has failed that has ended by itself. @param failedAssert the place of the first one */
export function failureOf(exitCode: number, failedAssert: string | undefined): Message | undefined {
  if (failedAssert !== undefined) return ['an assert fails ({0})', failedAssert];
  return exitCode === 0 ? undefined : ['exits with {0}', exitCode];
}

export const timeoutFailure = ({ limitMs }: TestScript): Message => [
  'does not end within {0} s (see --timeout)',
  limitMs / 1000,
];
