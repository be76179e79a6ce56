import { unlessFailed } from '../../../../base/unlessFailed';
import { fileSystem } from '../../../../host/host';
import type { ShellDisks } from '../../../../host/interfaces/shell';
import { dirname } from '../../../../host/paths';
import type { RunningCommand } from '../../../../host/terminal/streams';
import { diskEntry, type SimulatedDir } from '../../../../sim/cluster/disks/tree';
import { clusterHome, currentPaths } from '../../../../storage/locations/clusterPaths';
import { withSession } from '../../../../storage/sessions/openSessions';
import { simulatedDirs } from './simulatedDirs';

/**
 * The simulated disks of the cluster that the current command would use.
 * @param nodeId selects the disk of one node
 */
export function shellDisks(command: RunningCommand, nodeId?: number): ShellDisks {
  const read = <T>(action: (dirs: readonly SimulatedDir[]) => T): T =>
    withSession(currentPaths.path, command, (session) => session.read((view) => action(simulatedDirs(view, nodeId))));
  return {
    dirs: () => {
      // The user needs the shell's commands to repair a cluster that does not open.
      return unlessFailed(() => {
        if (!fileSystem().exists(currentPaths.path)) return undefined;
        return { paths: read((dirs) => dirs.map(({ path }) => path)), relativeTo: dirname(clusterHome()) };
      });
    },
    status: (path) =>
      read((dirs) => {
        const entry = diskEntry(dirs, path);
        if (!entry) return undefined;
        const isFolder = entry.kind === 'folder';
        return { isFolder, modifiedMs: entry.modifiedMs, size: isFolder ? 4096 : entry.size() };
      }),
    list: (path) =>
      read((dirs) => {
        const entry = diskEntry(dirs, path);
        return entry?.kind === 'folder' ? entry.names() : undefined;
      }),
    read: (path) =>
      read((dirs) => {
        const entry = diskEntry(dirs, path);
        return entry?.kind === 'file' ? entry.read?.() : undefined;
      }),
    removal: (paths) => ['kafka-lab', 'fault', 'lose-disk', ...paths],
  };
}
