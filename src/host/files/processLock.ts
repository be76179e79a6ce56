import { unlessFailed } from '../../base/unlessFailed';
import { currentHost, fileSystem } from '../host';
import type { FileLock, SystemError } from '../interfaces/files';
import { currentCommand } from '../process/commandState';

/**
 * Takes a lock that ends with its process, also if the process is killed.
 * @param path a name that nothing else uses
 * @returns undefined if the lock is not free. A later attempt may work
 * @throws SystemError
 */
export function tryToLock(path: string): FileLock | undefined {
  const files = fileSystem();
  if (files.tryToLock) return files.tryToLock(path);
  const release = (): void => files.removeIfExists(path);
  try {
    // A link gets its content in the same step as its name.
    files.makeLink(currentCommand().identity, path);
    return { release };
  } catch (error) {
    if ((error as SystemError).code !== 'EEXIST') throw error;
    if (isAbandoned(path)) release();
    return undefined;
  }
}

function isAbandoned(link: string): boolean {
  // The link is gone if the owner has just released the lock.
  const readOwner = (): string | undefined => unlessFailed(() => fileSystem().readLink(link));
  const owner = readOwner();
  if (owner === undefined || currentHost().processes.isRunning(owner)) return false;
  // The owner may have released the lock before it ended, and a third command may hold it by now.
  return readOwner() === owner;
}

/** The lock that a process holds while it puts another file at `path`, on a host that cannot remove open files. */
export function replacementLockOf(path: string): string {
  return `${path}.kafka-lab-lock`;
}
