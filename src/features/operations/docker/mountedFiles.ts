import { unlessFailed } from '../../../base/unlessFailed';
import { fileSystem } from '../../../host/host';
import { posixPaths } from '../../../host/memory/posixPaths';
import { dirname, join } from '../../../host/paths';
import { absolutePath } from '../../../host/process/commandState';
import type { Container } from '../../../sim/model/containers';
import type { DockerCall } from './call';

const maxEntries = 2000;

/**
 * The files of this computer that a container mounts, by their paths in the container. A link or a lab of a stranger
 * may choose the mounts. So only files below the working directory or the cluster's parent folder count, and no hidden
 * ones.
 */
export function mountedFiles(call: DockerCall, { mounts }: Container): ReadonlyMap<string, string> {
  const files = new Map<string, string>();
  const composeFile = call.findOwnFile();
  const system = fileSystem();
  const roots = ['.', dirname(call.context.home)].map((folder) => system.realPath(absolutePath(folder)));
  const isAllowed = (path: string) =>
    roots.some((root) => path.startsWith(root) && /^(?:[\\/][^.\\/][^\\/]*)*$/.test(path.slice(root.length)));
  let entries = 0;
  const add = (path: string, source: string): void => {
    if (++entries > maxEntries || !isAllowed(source)) return;
    const entry = system.entryIfExists(source);
    if (entry?.isFile() && !files.has(path)) files.set(path, source);
    if (entry?.isDirectory()) for (const name of system.list(source)) add(`${path}/${name}`, join(source, name));
  };
  // The mount of a file hides the file of a mounted folder.
  for (const { path, source = '' } of mounts.toSorted((one, other) => other.path.length - one.path.length)) {
    if (!/^\.|[\\/]/.test(source)) continue;
    const typed = /^(?:[A-Za-z]:)?[\\/]/.test(source) ? source : composeFile && join(dirname(composeFile), source);
    if (typed === undefined) continue;
    // The source may be missing or unreadable. A tool reports the file that it lacks.
    unlessFailed(() => add(posixPaths.resolve('/', path), system.realPath(absolutePath(typed))));
  }
  return files;
}
