import { unlessFailed } from '../../base/unlessFailed';
import type { FileStatus, FileSystem } from '../interfaces/files';
import type { FileFacts } from '../interfaces/shell';

const folderBytes = 4096;
const permissionBits = 0o7777;
/** Of two files from one moment, the later one is newer by this time, for `ls -t` and `test -nt`. */
const tickMs = 2 ** -10;

/**
 * The same files with the times of the cluster's clock, and with the permissions of the umask 022. A file that a tool
 * has written gets the time at which the script first looks at it.
 * @param files an object whose methods are its own properties
 */
export function repeatableFiles(files: FileSystem, facts: Map<string, FileFacts>, nowMs: () => number): FileSystem {
  const keyOf = (path: string) => unlessFailed(() => files.realPath(path)) ?? path;
  let lastMs = 0;
  const note = (path: string, mode: number | undefined): FileFacts => {
    const clockMs = nowMs();
    lastMs = Math.floor(lastMs) === clockMs ? Math.min(lastMs + tickMs, clockMs + 1 - tickMs) : clockMs;
    const noted = { mtimeMs: lastMs, mode };
    facts.set(keyOf(path), noted);
    return noted;
  };
  const factsOf = (path: string) => facts.get(keyOf(path)) ?? note(path, undefined);
  const change = (path: string, modeIfNew: number | undefined, write: () => void) => {
    const mode = files.exists(path) ? facts.get(keyOf(path))?.mode : modeIfNew;
    write();
    note(path, mode);
  };
  const shown = (path: string, status: FileStatus): FileStatus => {
    const { mtimeMs, mode = status.isDirectory() ? 0o755 : 0o644 } = factsOf(path);
    return {
      isFile: () => status.isFile(),
      isDirectory: () => status.isDirectory(),
      isSymbolicLink: () => status.isSymbolicLink(),
      size: status.isSymbolicLink() ? files.readLink(path).length : sizeOf(status),
      mtimeMs,
      mode: (status.mode & ~permissionBits) | (status.isSymbolicLink() ? 0o777 : mode),
      uid: 0,
      gid: 0,
      dev: status.dev,
      ino: status.ino,
    };
  };
  const shownIfExists = (path: string, status: FileStatus | undefined) => status && shown(path, status);
  return {
    ...files,
    status: (path) => shown(path, files.status(path)),
    statusIfExists: (path) => shownIfExists(path, files.statusIfExists(path)),
    entryIfExists: (path) => shownIfExists(path, files.entryIfExists(path)),
    write: (path, content, options) => change(path, options?.mode, () => files.write(path, content, options)),
    copy: (from, to) => change(to, facts.get(keyOf(from))?.mode, () => files.copy(from, to)),
    makeFolder: (path, options) => change(path, options?.mode, () => files.makeFolder(path, options)),
    rename: (from, to) => {
      const oldKey = keyOf(from);
      files.rename(from, to);
      const newKey = keyOf(to);
      for (const [key, moved] of [...facts]) {
        if (`${key}/`.startsWith(`${oldKey}/`)) facts.set(newKey + key.slice(oldKey.length), moved);
      }
    },
    open: (path, purpose, mode) => {
      const file = files.open(path, purpose, mode);
      return {
        read: (into, position) => file.read(into, position),
        write: (bytes, position) => change(path, mode, () => file.write(bytes, position)),
        setMode: (bits) => {
          file.setMode(bits);
          facts.set(keyOf(path), { ...factsOf(path), mode: bits & permissionBits });
        },
        sync: () => file.sync(),
        close: () => file.close(),
      };
    },
  };
}

const sizeOf = (status: FileStatus): number => (status.isDirectory() ? folderBytes : status.size);
