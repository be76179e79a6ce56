import { unlessFailed } from '../../base/unlessFailed';
import { currentHost, fileSystem } from '../host';
import type { FileLock, SystemError } from '../interfaces/files';
import { currentCommand } from '../process/commandState';
import { pollUntil } from '../process/pollUntil';
import { wallClock } from '../process/wallClock';
import { isUnseenWriter, ownWriterId } from './writerId';

/** A command holds a lock only briefly. After this time, a lock of another container counts as abandoned. */
const maxUnseenMs = 30_000;
/** A lock's link has the owner's identity, this text, and the owner's id as a writer. */
const separator = ' by ';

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
    files.makeLink(currentCommand().identity + separator + ownWriterId(), path);
    return { release };
  } catch (error) {
    if ((error as SystemError).code !== 'EEXIST') throw error;
    if (isAbandoned(path)) removeAbandoned(path);
    return undefined;
  }
}

/** Like `tryToLock`, but tries again for `waitMs` of real time. @throws SystemError */
export function waitForLock(path: string, waitMs: number, clock: () => number = wallClock): FileLock | undefined {
  let lock: FileLock | undefined;
  const tryToTake = (): boolean => {
    lock = tryToLock(path);
    return lock !== undefined;
  };
  pollUntil(tryToTake, waitMs, clock);
  return lock;
}

/** Only one waiter at a time may check and remove a lock. Otherwise it could remove one that another has just taken. */
function removeAbandoned(link: string): void {
  const removal = tryToLock(`${link}.removal`);
  if (!removal) return;
  try {
    if (isAbandoned(link)) fileSystem().removeIfExists(link);
  } finally {
    removal.release();
  }
}

function mayStillRun(owner: string, link: string): boolean {
  const [identity = '', writerId = ''] = owner.split(separator);
  if (!isUnseenWriter(writerId)) return currentHost().processes.isRunning(identity, /* orSuspended */ true);
  const entry = fileSystem().entryIfExists(link);
  return !entry || wallClock() - entry.mtimeMs < maxUnseenMs;
}

function isAbandoned(link: string): boolean {
  // The link is gone if the owner has just released the lock.
  const readOwner = (): string | undefined => unlessFailed(() => fileSystem().readLink(link));
  const owner = readOwner();
  if (owner === undefined || mayStillRun(owner, link)) return false;
  // The owner may have released the lock before it ended, and a third command may hold it by now.
  return readOwner() === owner;
}

/** The lock that a process holds while it puts another file at `path`, on a host that cannot remove open files. */
export function replacementLockOf(path: string): string {
  return `${path}.kafka-lab-lock`;
}
