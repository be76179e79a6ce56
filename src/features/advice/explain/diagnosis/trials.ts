import { succeeds } from '../../../../base/unlessFailed';
import { inScratchFolder } from '../../../../host/files/scratchFolder';
import { fileSystem } from '../../../../host/host';
import { join } from '../../../../host/paths';
import type { CommandCause } from '../../../../sim/model/causes';
import { RefusedOperation } from '../../../../sim/operations/operation';
import { saveCluster } from '../../../../storage/files/savedClusters';
import { clusterFileIn } from '../../../../storage/locations/clusterPaths';
import { clientLocation } from '../../../../storage/sessions/clientPlace';
import type { ClusterSession } from '../../../../storage/sessions/clusterSession';
import type { CliContext } from '../../../common/command/context';
import { cancelPendingInCopy } from '../../../operations/faults/schedule';

// `kafka-lab explain` has no rules that predict elections or repairs. It runs commands on copies and reads the result.

/** A command, split into words. */
export type Words = readonly string[];

/** A command, or a change for which no command exists. `folder` is the working directory of the commands. */
export type TrialStep = Words | TrialChange;
export type TrialChange = (session: ClusterSession, folder: string) => void;

/** The cause of a change in a copy that no command makes. */
export const trialCause: CommandCause = { kind: 'command', words: [] };

/** The step that writes a file for the later commands. */
export function writePlan(name: string, text: string): TrialChange {
  return (_, folder) => fileSystem().write(join(folder, name), text);
}

/** Runs commands in a copy of the cluster and returns the result of `inspect`, or undefined if a command fails. */
export type RunTrial = <T>(
  commands: readonly TrialStep[],
  inspect: (session: ClusterSession) => T,
) => Promise<T | undefined>;

/**
 * Calls `action` with a function that runs commands in a fresh copy of the present cluster. The copies are deleted
 * afterwards. Each command closes all `ClusterSession`s of this process, including those that the caller has opened.
 * @throws ClusterFileError if no copy can be made
 */
export function withTrials<T>(context: CliContext, action: (runTrial: RunTrial) => Promise<T>): Promise<T> {
  const { path } = context;
  return inScratchFolder('trial', async (folder) => {
    const baseCopy = join(folder, 'kept.db');
    saveCluster(path, baseCopy, context.wallClock);
    cancelPendingInCopy(context, baseCopy);
    let count = 0;
    return action(async (commands, inspect) => {
      const home = join(folder, String(++count));
      fileSystem().makeFolder(home, { mode: 0o755 });
      fileSystem().copy(baseCopy, clusterFileIn(home));
      // `folder` is the working directory of the commands. `home` is their KAFKA_LAB_HOME.
      for (const step of commands) {
        if (typeof step === 'function') {
          if (!succeeds(() => context.withCluster(clusterFileIn(home), (copy) => step(copy, folder)), RefusedOperation))
            return undefined;
          continue;
        }
        const [name, ...argv] = step;
        const { exitCode } = await context.runCall({
          folder,
          home,
          from: clientLocation(),
          name: name!,
          argv,
          input: new Uint8Array(),
        });
        if (exitCode !== 0) return undefined;
      }
      return context.withCluster(clusterFileIn(home), inspect);
    });
  });
}
