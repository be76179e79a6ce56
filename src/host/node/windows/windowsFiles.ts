import { closeSync, constants, openSync, realpathSync, renameSync } from 'node:fs';
import { toNamespacedPath } from 'node:path';
import { unlessFailed } from '../../../base/unlessFailed';
import type { FileLock, FileSystem, SystemError } from '../../interfaces/files';
import { nodeFiles } from '../nodeFiles';
import { sleepSync } from '../runningProcess';
import { withWindowsRules } from './windowsRules';

// Windows may refuse symbolic and hard links. So a lock is a file that no other process can open, and a new file gets
// its name under such a lock. Node shows no owners and modes there, so the check of ownership is skipped. Windows may
// report a write only when the file is closed, so live views poll the file's size and time.

// libuv's flags UV_FS_O_EXLOCK and UV_FS_O_TEMPORARY. Node passes them on, but Node 20 and 22 have no names for them.
const shareWithNoProcess = 0x1000_0000;
const removeOnClose = 0x40;

export const windowsFiles: FileSystem = withWindowsRules(
  {
    ...nodeFiles,
    rename,
    tryToLock,
    // Only the native function expands short names such as C:\Users\RUNNER~1, which TEMP often contains.
    // It fails on some RAM disks and virtual drives.
    realPath: (path) => unlessFailed(() => realpathSync.native(path)) ?? realpathSync(path),
  },
  sleepSync,
);

/** Windows allows 259 characters in an ordinary path. SQLite adds a suffix for its journals. */
const maxOrdinaryLength = 259 - '-journal'.length;

/** Gives a long path the prefix that lifts this limit. Node adds the prefix itself, but SQLite does not. */
export function nameForSqlite(path: string): string {
  return path.length > maxOrdinaryLength ? toNamespacedPath(path) : path;
}

/** Windows closes the files of a process that ends, and then removes this one. */
function tryToLock(path: string): FileLock | undefined {
  try {
    const descriptor = openSync(path, constants.O_RDWR | constants.O_CREAT | shareWithNoProcess | removeOnClose);
    return { release: () => closeSync(descriptor) };
  } catch (error) {
    if ((error as SystemError).code === 'EBUSY') return undefined;
    throw error;
  }
}

/** Windows reports an open target as EPERM, like a missing permission. This function throws EBUSY for it. */
function rename(from: string, to: string): void {
  try {
    renameSync(from, to);
  } catch (error) {
    if ((error as SystemError).code === 'EPERM' && isOpen(to)) Object.assign(error as Error, { code: 'EBUSY' });
    throw error;
  }
}

function isOpen(path: string): boolean {
  try {
    closeSync(openSync(path, constants.O_RDONLY | shareWithNoProcess));
    return false;
  } catch (error) {
    return (error as SystemError).code === 'EBUSY';
  }
}
