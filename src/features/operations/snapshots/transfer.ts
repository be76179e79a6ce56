import type { Phrase } from '../../../base/text/phrase';
import { withWriteErrors } from '../../../host/files/fileErrors';
import { unlessMissing } from '../../../host/files/unlessMissing';
import { fileSystem } from '../../../host/host';
import { absolutePath } from '../../../host/process/commandState';
import { privateDataOf, restoreCluster, saveCluster } from '../../../storage/files/savedClusters';
import { importedSnapshotName, saveSnapshot } from '../../../storage/files/snapshots';
import { isClusterFile, pathExists, requireCluster } from '../../../storage/store/clusterFile';
import { requireNoLabHere } from '../../common/command/arguments/clusterPath';
import { renewMarkers } from '../../common/command/cluster/markedDirs';
import { type CliContext, CliRefusal } from '../../common/command/context';
import { suggestedCommand } from '../../common/command/hints/suggestedCommand';
import { printWrapped } from '../../common/command/printing/output';
import { removeSpareCluster } from '../../common/command/scripts/testedScript';

export interface ForceOption {
  readonly force?: boolean;
}

export function exportCluster(context: CliContext, file: string, options: ForceOption): void {
  const path = absolutePath(file);
  const importCommand = suggestedCommand(['kafka-lab', 'import', file]);
  requireCluster(context.path);
  // Missing folders are created later. Any other fault of the path gets its reason here.
  withWriteErrors(path, () => unlessMissing(() => fileSystem().status(path)));
  if (pathExists(path) && !(fileSystem().statusIfExists(path)?.isFile() && isClusterFile(path)))
    throw new CliRefusal(['{0} exists and is not an exported cluster. Choose another file name', path]);
  saveCluster(context.path, path, context.wallClock, forceHint(['export'], file, options));
  printWrapped(context, ['Wrote the cluster to {0}. Another user can load it with: {1}', path, importCommand]);
  hintAtPrivateData(context);
}

export function hintAtPrivateData(context: CliContext): void {
  const { hasRecords, hasPasswordHashes } = privateDataOf(context.path);
  if (hasRecords) printWrapped(context, ['The file contains your records. It is not encrypted.']);
  if (hasPasswordHashes)
    printWrapped(context, [
      'The file contains hashes of SCRAM or ZooKeeper passwords. A weak password can be guessed from them.',
    ]);
}

/**
 * Copies an exported cluster to the path where `kafka-lab init` would create a cluster.
 * @param command the words between "kafka-lab" and the file's name, for the hint in an error message
 */
export function importCluster(
  context: CliContext,
  command: readonly string[],
  file: string,
  options: ForceOption,
): void {
  removeSpareCluster(context.ownPath);
  if (!options.force) requireNoLabHere(context);
  const path = context.ownPath;
  if (!fileSystem().exists(absolutePath(file))) context.streams.notes.unreadFile = file;
  restoreCluster(absolutePath(file), path, context.wallClock, forceHint(command, file, options), /* isImported */ true);
  // `kafka-lab reset` returns to this snapshot.
  saveSnapshot(path, importedSnapshotName, context.wallClock);
  renewMarkers(context);
  printWrapped(context, ['Loaded the cluster from {0} into {1}', absolutePath(file), path]);
}

/**
 * The same command with --force. An error message suggests it if the target exists. Returns undefined if the user gave
 * --force. A function that gets undefined as its hint replaces the target.
 */
export function forceHint(command: readonly string[], file: string, { force }: ForceOption): Phrase | undefined {
  return force ? undefined : suggestedCommand(['kafka-lab', ...command, file, '--force']);
}
