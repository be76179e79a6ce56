import { currentHost } from '../host';

// A path has three forms. They differ only on Windows:
//
//   host's path     C:\Users\ann    for the FileSystem
//   shell's path    C:/Users/ann    in $PWD and other output. It needs no quotes, and Windows accepts it too
//   rooted path     /C:/Users/ann   for just-bash, whose absolute paths must begin with a slash

const isWindows = (): boolean => currentHost().paths.sep === '\\';

/** The first name in the rooted path of a network share. */
const shareRoot = '/UNC:';

/** The host's absolute path for a path in any form. `folder` is a host's path. */
export function hostPath(folder: string, path: string): string {
  const { paths } = currentHost();
  if (!isWindows()) return paths.resolve(folder, path);
  const unrooted = path.startsWith(shareRoot) ? `/${path.slice(shareRoot.length)}` : path;
  return paths.resolve(folder, toolArgument(unrooted.replace(/^\/([a-z]:)(?:[/\\]|$)/i, '$1/')));
}

/** An argument for a tool. Windows has no /tmp, so the shell and the tools use the user's folder for such files. */
export function toolArgument(word: string): string {
  if (!isWindows() || !/^\/tmp(?:\/|$)/.test(word)) return word;
  return shellPath(currentHost().user.tempFolder) + word.slice('/tmp'.length);
}

/** The shell's form of a host's path. */
export function shellPath(path: string): string {
  return isWindows() ? path.replaceAll('\\', '/') : path;
}

/** The rooted form of a host's absolute path. */
export function rootedPath(path: string): string {
  if (!isWindows()) return path;
  const slashed = shellPath(path).replace(/\/$/, '');
  return slashed.startsWith('//') ? shareRoot + slashed.slice(1) : `/${slashed}`;
}

/** Whether the name of a command is a path. */
export function hasFolder(name: string): boolean {
  return shellPath(name).includes('/');
}

/** The folders in PATH. Windows separates them by semicolons, but a script may have added one with a colon. */
export function searchFolders(path: string): string[] {
  return path.split(isWindows() ? /;|(?<!(?:^|[;:])[a-z]):/i : ':').filter((folder) => folder !== '');
}
