import { win32 } from 'node:path';
import { invalidNameCode } from '../../files/fileErrors';
import { replacementLockOf } from '../../files/processLock';
import type { FileSystem, SystemError } from '../../interfaces/files';

/**
 * How long an operation is repeated after an error, ms. Virus scanners and search indexers open each new file for a
 * moment (EBUSY). A removed file keeps its name until they close it (EPERM, ENOTEMPTY). EPERM can also mean a missing
 * permission, so its time is short.
 */
const patienceMs: Readonly<Record<string, number>> = { EBUSY: 5000, ENOTEMPTY: 1000, EPERM: 500 };
const retryMs = 20;

/** Adapts a file system to Windows: it repeats operations that fail for a moment, and refuses impossible names. */
export function withWindowsRules(
  files: FileSystem & Required<Pick<FileSystem, 'tryToLock'>>,
  sleep: (ms: number) => void,
): FileSystem {
  function patiently<T>(operation: () => T): T {
    for (let waitedMs = 0; ; waitedMs += retryMs) {
      try {
        return operation();
      } catch (error) {
        if (waitedMs >= (patienceMs[(error as SystemError).code ?? ''] ?? 0)) throw error;
        sleep(retryMs);
      }
    }
  }

  function creating<T>(path: string, operation: () => T): T {
    if (!isWindowsPath(path)) throw fileError(invalidNameCode, 'Windows does not allow this name', path);
    return patiently(operation);
  }

  /** Uses no hard link. FAT has none, and on NTFS the draft could not be removed while the new file is open. */
  function placeNew(draft: string, path: string): void {
    const lock = files.tryToLock(replacementLockOf(path));
    if (!lock) throw fileError('EBUSY', 'resource busy or locked', path);
    try {
      if (files.entryIfExists(path)) throw fileError('EEXIST', 'file already exists', path);
      files.rename(draft, path);
    } finally {
      lock.release();
    }
  }

  return {
    ...files,
    status: (path) => patiently(() => files.status(path)),
    statusIfExists: (path) => patiently(() => files.statusIfExists(path)),
    entryIfExists: (path) => patiently(() => files.entryIfExists(path)),
    changeMark: (path) => patiently(() => files.changeMark(path)),

    read: (path) => patiently(() => files.read(path)),
    readText: (path) => patiently(() => files.readText(path)),
    write: (path, content, options) => creating(path, () => files.write(path, content, options)),
    open: (path, purpose, mode) => {
      const open = () => files.open(path, purpose, mode);
      return purpose === 'create' ? creating(path, open) : patiently(open);
    },
    copy: (from, to) => creating(to, () => files.copy(from, to)),
    rename: (from, to) => creating(to, () => files.rename(from, to)),
    placeNew: (draft, path) => creating(path, () => placeNew(draft, path)),
    remove: (path) => patiently(() => files.remove(path)),
    removeIfExists: (path) => patiently(() => files.removeIfExists(path)),
    tryToLock: (path) => patiently(() => files.tryToLock(path)),

    makeFolder: (path, options) => creating(path, () => files.makeFolder(path, options)),
    removeTree: (path) => patiently(() => files.removeTree(path)),
    // Windows may report a write only when the writer closes the file, and a producer keeps its journal open.
    watch: (folder) => {
      throw fileError('ENOTSUP', 'changes are not reported in time', folder);
    },

    canRemoveOpenFiles: false,
    ignoresCase: true,
  };
}

const deviceName = /^(?:con|prn|aux|nul|(?:com|lpt)[1-9\u00b9\u00b2\u00b3]) *(?:\.|$)/i;
const forbiddenCharacter = /[<>:"|?*\u0000-\u001f]|[. ]$/u;

/**
 * Whether Windows allows every name in a path. Node can create some other names, but SQLite and Explorer cannot open
 * them. After a colon, NTFS stores the content in a hidden stream of another file.
 */
export function isWindowsPath(path: string): boolean {
  const names = path.slice(win32.parse(path).root.length).split(/[\\/]/);
  return names.every(
    (name) => name === '.' || name === '..' || !(deviceName.test(name) || forbiddenCharacter.test(name)),
  );
}

function fileError(code: string, reason: string, path: string): SystemError {
  return Object.assign(new Error(`${code}: ${reason}, '${path}'`), { code, syscall: 'open', path });
}
