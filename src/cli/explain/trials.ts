import { copyFileSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { clusterIn } from '../../runtime/clusterPlace';
import type { ClusterSession } from '../../runtime/clusterSession';
import { keepCluster } from '../../runtime/keptClusters';
import { inScratchFolder } from '../../runtime/scratchFolder';
import type { CliContext } from '../context';

/** Runs commands in a copy of the cluster and returns what `look` finds there. Undefined if a command fails. */
export type TryOut = <T>(
  commands: readonly (readonly string[])[],
  look: (session: ClusterSession) => T,
) => Promise<T | undefined>;

/**
 * Lets `action` try commands in copies of the present cluster, which are deleted afterwards. Closes the open sessions
 * of this process.
 * @throws ClusterFileError if no copy can be made
 */
export function withTrials<T>(context: CliContext, action: (tryOut: TryOut) => Promise<T>): Promise<T> {
  const { path } = context;
  return inScratchFolder('trial', async (folder) => {
    const kept = join(folder, 'kept.db');
    keepCluster(path, kept, context.wallClock);
    let count = 0;
    return action(async (commands, look) => {
      const home = join(folder, String(++count));
      mkdirSync(home, { mode: 0o755 });
      copyFileSync(kept, clusterIn(home));
      for (const [name, ...argv] of commands) {
        const { exitCode } = await context.answer({ folder, home, name: name!, argv, input: new Uint8Array() });
        if (exitCode !== 0) return undefined;
      }
      return context.at(clusterIn(home), look);
    });
  });
}
