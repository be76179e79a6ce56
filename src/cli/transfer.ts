import { resolve } from 'node:path';
import type { Command } from 'commander';
import { mayBePackedLab, packLab, unpackLab } from '../labs/packedLab';
import { activeLab, setActiveLab } from '../runtime/clusterPaths';
import { restoreCluster, saveCluster } from '../runtime/savedClusters';
import { importedName, saveSnapshot } from '../runtime/snapshots';
import { requireCluster } from '../store/clusterFile';
import { shellText } from '../text/shell';
import { newClusterPath } from './clusterPath';
import type { CliContext } from './context';
import { example, say } from './format';

interface ForceOption {
  readonly force?: boolean;
}

/** `kafka-lab export`: writes the cluster, or the active lab, to one file. */
export function addExportCommand(program: Command, context: CliContext): void {
  program
    .command('export')
    .argument('<file>', 'the new file')
    .description('write the whole cluster, or the active lab, into a file')
    .option('--force', 'replace this file if it has a cluster')
    .addHelpText('after', example('kafka-lab export broken.klab'))
    .action((file: string, options: ForceOption) => {
      const path = resolve(file);
      const lab = activeLab(context.home);
      if (lab !== undefined) {
        packLab(context.home, lab, path, forceHint(['export'], file, options));
        return say(
          context,
          `Wrote the lab ${lab}, as far as you are, to ${path}. Go on elsewhere with: ` +
            shellText(['kafka-lab', 'import', file]),
        );
      }
      requireCluster(context.path);
      saveCluster(context.path, path, context.wallClock, forceHint(['export'], file, options));
      return say(
        context,
        `Wrote the cluster to ${path}. Another user can load it with: ${shellText(['kafka-lab', 'import', file])}`,
      );
    });
}

/** `kafka-lab import`: reads an exported cluster, or an exported lab in progress. */
export function addImportCommand(program: Command, context: CliContext): void {
  program
    .command('import')
    .argument('<file>', 'a file that kafka-lab export wrote')
    .description('load an exported cluster into this folder, or continue an exported lab')
    .option('--force', 'replace the cluster that is there')
    .addHelpText('after', example('kafka-lab export broken.klab', 'kafka-lab import --force broken.klab'))
    .action((file: string, options: ForceOption) => {
      const path = resolve(file);
      if (!mayBePackedLab(path)) return importCluster(context, ['import'], file, options);
      const lab = unpackLab(path, context.home, forceHint(['import'], file, options));
      setActiveLab(context.home, lab);
      return say(context, `The lab ${lab} is on, as far as it was. Go on with: kafka-lab lab`);
    });
}

/**
 * Copies an exported cluster to the path that init uses.
 * @param command the words before the file's name
 */
export function importCluster(
  context: CliContext,
  command: readonly string[],
  file: string,
  options: ForceOption,
): void {
  const path = newClusterPath(context);
  restoreCluster(resolve(file), path, context.wallClock, forceHint(command, file, options), true);
  saveSnapshot(path, importedName, context.wallClock);
  say(context, `The cluster of ${resolve(file)} is in ${path} now`);
}

/** The same command with --force, for the error message; undefined if the user gave --force. */
function forceHint(command: readonly string[], file: string, { force }: ForceOption): string | undefined {
  return force ? undefined : shellText(['kafka-lab', ...command, file, '--force']);
}
