import { absolutePath } from '../../../host/process/commandState';
import { namesBelow } from '../../../sim/cluster/disks/paths';
import { diskEntry, expandOnDisks, type SimulatedDir } from '../../../sim/cluster/disks/tree';
import { zooKeeperDirs } from '../../../sim/cluster/zookeeper/dataDirs';
import { isZooKeeperAt, zooKeeperPort } from '../../../sim/model/ports';
import type { ClusterView } from '../../../sim/model/turn';
import { hasCurrentDataDir, removeDirs } from '../../common/command/cluster/removeDirs';
import { type CliContext, CliRefusal, CliUsageError, causeOf } from '../../common/command/context';
import { suggested } from '../../common/command/hints/suggestedCommand';
import { localized } from '../../common/command/language';
import { simulatedDirs } from '../../common/command/scripts/simulatedDirs';

/** `kafka-lab fault lose-disk PATH...`: does to the simulated disks what `rm -rf` does to real ones. */
export function emptyDirs(context: CliContext, typedPaths: readonly string[]): void {
  const { unknown } = removeDirs(context.open(), causeOf(context), (view) => chooseDirs(view, typedPaths));
  if (unknown.length > 0)
    context.err(localized(context, ['Skipped, because no simulated disk has it: {0}', unknown.join(' ')]));
}

/** The directories that the paths remove, and the paths that do not exist. @throws if nothing may be removed */
function chooseDirs(
  view: ClusterView,
  typedPaths: readonly string[],
): { readonly removed: readonly SimulatedDir[]; readonly unknown: readonly string[] } {
  const dirs = simulatedDirs(view);
  const existing = (pattern: string) => expandOnDisks(dirs, pattern).filter((path) => diskEntry(dirs, path));
  // A relative path may be the text of the setting, or lead from the working directory to an absolute one.
  const matches = typedPaths.map((typed) => (typed === '' ? [] : [typed, absolutePath(typed)].flatMap(existing)));
  const paths = matches.flat();
  if (paths.length === 0) throw unknownPaths(typedPaths, dirs);
  const removed = dirs.filter((dir) => isRemoved(dir, paths));
  for (const path of paths) {
    const dir = dirs.find((each) => namesBelow(each.path, path));
    if (dir && !removed.includes(dir))
      throw new CliRefusal([
        'Only a whole simulated directory can be removed, not {0}. Remove all of it: {1}',
        path,
        suggested`kafka-lab fault lose-disk ${dir.path}`,
      ]);
  }
  if (isZooKeeperAt(view, zooKeeperPort) && hasCurrentDataDir(view, removed))
    throw new CliRefusal([
      'ZooKeeper is running, and uses {0}. First run: kafka-server-stop; zookeeper-server-stop',
      zooKeeperDirs(view).current!,
    ]);
  return { removed, unknown: typedPaths.filter((_, at) => matches[at]!.length === 0) };
}

/** The paths name the directory, one of its parents, or all that `DIR/*` matches. */
function isRemoved({ path: dir, folder }: SimulatedDir, paths: readonly string[]): boolean {
  if (paths.some((path) => namesBelow(path, dir))) return true;
  const named = new Set(paths.map((path) => namesBelow(dir, path)?.join('/')));
  return folder.names().every((name) => name.startsWith('.') || named.has(name));
}

function unknownPaths(typedPaths: readonly string[], dirs: readonly SimulatedDir[]): Error {
  const typed = typedPaths.join(' ');
  if (!/[/\\]/.test(typed)) return new CliUsageError(['{0} is no id of a broker and no simulated directory', typed]);
  if (dirs.length === 0) return new CliRefusal(['No simulated disk has {0}. The disks are empty', typed]);
  const known = [...new Set(dirs.map(({ path }) => path))].join(', ');
  return new CliRefusal(['No simulated disk has {0}. The directories are {1}', typed, known]);
}
