import { unlessFailed } from '../../../base/unlessFailed';
import { Project } from '../../../host/box/project';
import { relativePath } from '../../../host/files/relativePath';
import { isLabScratchFolder } from '../../../host/files/scratchFolder';
import { currentHost, fileSystem } from '../../../host/host';
import { basename, dirname, join } from '../../../host/paths';
import { absolutePath } from '../../../host/process/commandState';
import { targetOf } from '../../../storage/files/userFile';
import { homeFolderName } from '../../../storage/locations/clusterPaths';
import { CliRefusal } from '../../common/command/context';

/** What a script in this folder may see. */
export function projectOf(folder: string): Project {
  const isOurs = (name: string) => name === homeFolderName || isLabScratchFolder(name);
  return new Project(currentHost(), folder, absolutePath('.'), isOurs);
}

/** A path of the project as seen from the script's folder, which the user may have named through a link. */
export function pathFromFolder(project: Project, folder: string, path: string): string {
  if (folder === project.folder) return path;
  const named = join(folder, relativePath(currentHost().paths, project.folder, path));
  return project.isSame(named, path) ? named : path;
}

/**
 * Git and tar carry symbolic links, so another person's golden file may be a link to one of the user's files.
 * `--update` would replace that file, and a diff would show it.
 * @throws CliRefusal
 */
export function refuseLinkOutOfProject(path: string): void {
  const link = absolutePath(path);
  if (!unlessFailed(() => fileSystem().entryIfExists(link)?.isSymbolicLink())) return;
  const project = projectOf(dirname(link));
  const staysInside = unlessFailed(() => {
    const target = targetOf(link);
    const folder = fileSystem().realPath(dirname(target));
    // After a link to a folder, `..` leads the system elsewhere than it leads `realPath`.
    return project.isSame(folder, dirname(target)) && project.includes(join(folder, basename(target)));
  });
  if (!staysInside)
    throw new CliRefusal(['{0} is a symbolic link that leaves the project. Replace the link by a file', path]);
}
