import { english, fixedCommand, type Message, verbatim } from '../../base/text/phrase';
import { fileSystem } from '../host';
import type { SystemError } from '../interfaces/files';
import { dirname } from '../paths';

/** The cluster's file cannot be used. The message is one line that tells the user what to do. */
export class ClusterFileError extends Error {
  /** @param damagedPath set if a file of a cluster is damaged. A lesson has its own repair for it */
  constructor(
    readonly phrase: Message,
    readonly damagedPath?: string,
  ) {
    super(english(phrase));
  }
}

/** There is no file at the cluster's path. */
export class NoClusterError extends ClusterFileError {
  constructor(readonly path: string) {
    super(['There is no cluster here (no {0}). Create one with: {1}', path, fixedCommand`kafka-lab init`]);
  }
}

/** The file is in use, or another process has just replaced it. A later attempt may work. */
export class TransientFileError extends ClusterFileError {}

/** The file that a running command has open is no longer at its path. */
export class ClusterGoneError extends TransientFileError {
  constructor(path: string) {
    super(['The cluster is gone: {0} was deleted or replaced while this command ran', path]);
  }
}

/** The disk is full, or it reported an I/O error. The current change was rolled back. */
export class DiskFullError extends ClusterFileError {}

/** The file system cannot map SQLite's index of the write-ahead log into shared memory, or cannot lock it. */
export class NoSharedMemoryError extends ClusterFileError {}

export class DamagedFileError extends ClusterFileError {}

/** The error for a cluster's file that was truncated, overwritten or edited. */
export function damagedFileError(path: string): DamagedFileError {
  return new DamagedFileError(
    ['{0} is damaged and cannot be read. Create a new cluster with: {1}', path, fixedCommand`kafka-lab init --force`],
    path,
  );
}

/** The error if the path no longer points to the opened file. Running the command again helps. */
export function fileReplacedError(path: string): TransientFileError {
  return new TransientFileError(['{0} was replaced by another kafka-lab command just now: try again', path]);
}

/** The error after a long wait for another command's lock. */
export function fileLockedError(path: string): TransientFileError {
  return new TransientFileError(['{0} is still locked by another kafka-lab command: try again', path]);
}

/** The error if another process keeps the file open for longer than a short command would. */
export function fileInUseError(path: string): TransientFileError {
  return new TransientFileError([
    '{0} is open in another command, such as a console consumer or kafka-lab serve. Stop it, then try again',
    path,
  ]);
}

/** Runs an action on the file and converts SQLite's errors to a ClusterFileError. Other errors pass through. */
export function withSqliteErrors<T>(path: string, action: () => T): T {
  try {
    return action();
  } catch (error) {
    throw fromSqliteError(path, error) ?? error;
  }
}

/**
 * Runs an action on files, and converts system errors to a ClusterFileError with a one-line message.
 * @param access completes the message "`path` cannot be ..."
 */
export function withFileErrors<T>(path: string, access: 'read' | 'written', action: () => T): T {
  try {
    return action();
  } catch (error) {
    throw fromSystemError(path, access, error) ?? error;
  }
}

function fromSqliteError(path: string, error: unknown): ClusterFileError | undefined {
  const code = codeOf(error);
  if (!code?.startsWith('SQLITE_')) return undefined;
  if (code === 'SQLITE_NOTADB' || code.startsWith('SQLITE_CORRUPT') || code === 'SQLITE_IOERR_SHORT_READ')
    return damagedFileError(path);
  if (code === 'SQLITE_READONLY_DBMOVED') return fileReplacedError(path);
  if (code.startsWith('SQLITE_BUSY') || code.startsWith('SQLITE_LOCKED')) return fileLockedError(path);
  if (code.startsWith('SQLITE_READONLY') || code === 'SQLITE_PERM') return permissionError('written', path);
  // SQLite does not report which permission is missing.
  if (code.startsWith('SQLITE_CANTOPEN')) return checkPermissions(path) ?? permissionError('written', path);
  if (code === 'SQLITE_IOERR_SHMMAP' || code === 'SQLITE_IOERR_SHMLOCK')
    return new NoSharedMemoryError([
      '{0} is on a file system without shared memory mapping. Set KAFKA_LAB_HOME to a folder on a local disk',
      path,
    ]);
  if (code === 'SQLITE_IOERR_LOCK' || code === 'SQLITE_IOERR_RDLOCK')
    return new ClusterFileError([
      '{0} is on a file system that cannot lock files. Set KAFKA_LAB_HOME to a folder on a local disk',
      path,
    ]);
  if (code === 'SQLITE_FULL' || code.startsWith('SQLITE_IOERR')) return checkPermissions(path) ?? diskFullError(path);
  return undefined;
}

/** The error if this process may not read the file, or may not write to the file or to its folder (for journals). */
function checkPermissions(path: string): ClusterFileError | undefined {
  try {
    withFileErrors(path, 'read', () => {
      fileSystem().status(path);
      fileSystem().requireAccess(path, 'read');
    });
    withFileErrors(path, 'written', () => {
      for (const each of [path, dirname(path)]) fileSystem().requireAccess(each, 'write');
    });
    return undefined;
  } catch (error) {
    return error as ClusterFileError;
  }
}

/** The `code` of a SystemError for a name that Windows cannot store. */
export const invalidNameCode = 'EBADNAME';

const invalidNameReason: Message = [
  'Windows does not allow names such as CON or NUL, the characters {0}, or a dot or space at the end of a name',
  '< > : " | ? *',
];

const writeReasons: readonly (readonly [codes: readonly string[], reason: Message])[] = [
  [['ENOENT'], ['its folder does not exist']],
  [['EISDIR'], ['it is a folder']],
  [['ENOTDIR', 'EEXIST'], ['a part of its path is a file, not a folder']],
  [['ENAMETOOLONG'], ['its path is too long']],
  [['ENOSPC', 'EDQUOT', 'EFBIG'], ['the disk is full']],
  [['EACCES', 'EPERM'], ['check the permissions of the file and of its folder']],
  [['EROFS'], ['it is on a read-only disk']],
  [[invalidNameCode], invalidNameReason],
];

/** The reason for a usual failure of a write; otherwise undefined. */
export function whyNotWritten(error: unknown): Message | undefined {
  return writeReasons.find(([codes]) => codes.includes(codeOf(error) ?? ''))?.[1];
}

/** The message for an unexpected system error that is the fault of the disk or of the path; otherwise undefined. */
export function fileTroubleOf(error: unknown): Message | undefined {
  const reason = whyNotWritten(error);
  // The code itself must know whether a file exists, so these two are bugs.
  if (!reason || codeOf(error) === 'ENOENT' || codeOf(error) === 'EEXIST') return undefined;
  return ['{0}: {1}', (error as SystemError).path ?? 'kafka-lab', reason];
}

/** Like `withFileErrors`, for a path that the user has named. Another KAFKA_LAB_HOME would not help there. */
export function withWriteErrors<T>(path: string, action: () => T): T {
  try {
    return action();
  } catch (error) {
    const reason = whyNotWritten(error);
    if (reason) throw new ClusterFileError(["{0} can't be written: {1}", path, reason]);
    throw fromSystemError(path, 'written', error) ?? error;
  }
}

function fromSystemError(path: string, access: 'read' | 'written', error: unknown): ClusterFileError | undefined {
  const code = codeOf(error);
  if (code === undefined || (error as SystemError).syscall === undefined) return undefined;
  if (access === 'read' && (code === 'ENOENT' || code === 'ENOTDIR')) return new NoClusterError(path);
  if (code === 'EBUSY' && !fileSystem().canRemoveOpenFiles)
    return new TransientFileError(['{0} is open in another command or program. Close it, then try again', path]);
  switch (code) {
    case 'EACCES':
    case 'EPERM':
      return permissionError(access, path);
    case 'ENOSPC':
    case 'EDQUOT':
    case 'EFBIG':
      return diskFullError(path);
    case invalidNameCode:
      return accessError(access, path, invalidNameReason);
    case 'EISDIR':
      return accessError(access, path, ['it is a folder']);
    case 'EROFS':
      return accessError(access, path, ['it is on a read-only disk']);
    case 'ELOOP':
      return accessError(access, path, ['a symbolic link in its path leads back to itself']);
    case 'ENAMETOOLONG':
      return accessError(access, path, ['its path is too long. Set KAFKA_LAB_HOME to a folder']);
    case 'EEXIST':
    case 'ENOTDIR':
      return accessError(access, path, ['a part of its path is a file, not a folder. Set KAFKA_LAB_HOME to a folder']);
    case 'ENOENT':
      return accessError(access, path, ['a folder in its path cannot be created. Set KAFKA_LAB_HOME to a folder']);
    default:
      return accessError(access, path, verbatim((error as Error).message));
  }
}

function permissionError(access: 'read' | 'written', path: string): ClusterFileError {
  return new ClusterFileError([`{0} may not be ${access}: check the permissions of the file and of its folder`, path]);
}

function accessError(access: 'read' | 'written', path: string, why: Message): ClusterFileError {
  return new ClusterFileError([`{0} cannot be ${access}: {1}`, path, why]);
}

/** The error if a write has failed. */
export function diskFullError(path: string): ClusterFileError {
  return new DiskFullError(['The disk is full or has an error, so kafka-lab cannot write {0}', path]);
}

function codeOf(error: unknown): string | undefined {
  const { code } = (error instanceof Error ? error : {}) as SystemError;
  return typeof code === 'string' ? code : undefined;
}
