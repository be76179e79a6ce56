import { toBytes, toText } from '../../base/bytes';
import { unlessFailed } from '../../base/unlessFailed';
import { useAndClose } from '../../base/useAndClose';
import { ClusterFileError } from '../../host/files/fileErrors';
import { freeDraftPath } from '../../host/files/wholeText';
import { currentHost, fileSystem } from '../../host/host';
import type { FileStatus, SystemError } from '../../host/interfaces/files';
import { dirname } from '../../host/paths';
import { isOwnOutput, keyOfPath, makeBackup, rememberOwnOutput, removeBackup, removeOldBackups } from './backups';

/** Content that may not fit into memory is a function, which returns its pieces. */
export type FileContent = string | Uint8Array | (() => Iterable<Uint8Array>);

/** Who wrote the new content. It is 'user' if any part is the user's, as in an updated lab. */
export type Author = 'kafka-lab' | 'user';

/**
 * With these errors, no other file can take a file's place: its folder is read-only, it is mounted or shared, or its
 * owner has no id in this container.
 */
const fixedFileCodes: readonly unknown[] = ['EACCES', 'EPERM', 'EROFS', 'EBUSY', 'EINVAL'];
const openStream = /^\/(?:dev\/std(?:out|err)$|(?:dev|proc\/\w+)\/fd\/)/;
const pieceBytes = 1 << 16;

/**
 * Creates or replaces a file outside kafka-lab's own folders, in one step. Symbolic links, the owner and the mode stay.
 * The old content gets a backup, unless it is kafka-lab's own unchanged output.
 * @returns the path of the backup
 * @throws SystemError, or a ClusterFileError about the backup
 */
export function replaceUserFile(path: string, content: FileContent, author: Author): string | undefined {
  const files = fileSystem();
  const pieces =
    typeof content === 'function' ? content : () => [typeof content === 'string' ? toBytes(content) : content];
  const old = files.statusIfExists(path);
  // A device or a pipe has no text to lose. For a folder, the system gives the right error.
  if (old?.isFile() === false || openStream.test(path) || /(?:^|\/)$/.test(path)) {
    writeInPlace(path, pieces());
    return undefined;
  }
  const target = targetOf(path);
  if (old) files.requireAccess(target, 'write');
  const digest = digestOf(pieces());
  const oldDigest = old?.size ? digestOf(piecesOfFile(target)) : undefined;
  const needsBackup = oldDigest !== undefined && oldDigest !== digest && !isOwnOutput(oldDigest);
  const backup = needsBackup ? makeBackup(target, (copy) => createFile(copy, piecesOfFile(target))) : undefined;
  try {
    putInPlace(target, pieces, old);
  } catch (error) {
    if (backup === undefined) throw error;
    const isIntact = () => unlessFailed(() => digestOf(piecesOfFile(target))) === oldDigest;
    if (!isIntact()) unlessFailed(() => writeInPlace(target, piecesOfFile(backup)));
    if (!isIntact()) throw new ClusterFileError(['{0} cannot be written. Its old content is in {1}', path, backup]);
    removeBackup(backup);
    throw error;
  }
  if (author === 'kafka-lab') rememberOwnOutput(digest);
  if (backup !== undefined) removeOldBackups(backup);
  return backup;
}

export function* piecesOfFile(path: string): Iterable<Uint8Array> {
  const file = fileSystem().open(path, 'read');
  try {
    for (;;) {
      const piece = new Uint8Array(pieceBytes);
      const length = file.read(piece);
      if (length === 0) return;
      yield piece.subarray(0, length);
    }
  } finally {
    file.close();
  }
}

/** Follows symbolic links, also one whose target does not exist yet. */
export function targetOf(path: string): string {
  if (!fileSystem().entryIfExists(path)?.isSymbolicLink()) return path;
  const target = fileSystem().readLink(path);
  return targetOf(currentHost().paths.isAbsolute(target) ? target : beside(path, target));
}

/** `join` would remove `..` with the name before it, which is wrong if that name is a link. */
const beside = (path: string, name: string): string => dirname(path) + currentHost().paths.sep + name;

function putInPlace(path: string, pieces: () => Iterable<Uint8Array>, old: FileStatus | undefined): void {
  // With an access list, the mode's bits for the group are the list's mask. A new file would give them to the group.
  if (old && fileSystem().hasAccessList?.(path)) {
    writeInPlace(path, pieces());
    return;
  }
  // The file's own name may be too long for a suffix.
  const draft = freeDraftPath(beside(path, `.${keyOfPath(path)}`));
  try {
    createFile(draft, pieces(), old);
    fileSystem().rename(draft, path);
  } catch (error) {
    if (!old || !fixedFileCodes.includes((error as SystemError).code)) throw error;
    writeInPlace(path, pieces());
  } finally {
    unlessFailed(() => fileSystem().removeIfExists(draft));
  }
}

/** @param model the new file gets its owner and its mode */
function createFile(path: string, pieces: Iterable<Uint8Array>, model?: FileStatus): void {
  useAndClose(fileSystem().open(path, 'create', model && 0o600), (file) => {
    if (model) {
      const { uid, gid, mode } = fileSystem().status(path);
      if (uid !== model.uid || gid !== model.gid) file.setOwner?.(model.uid, model.gid);
      if (mode !== model.mode) file.setMode(model.mode & 0o777);
    }
    for (const piece of pieces) file.write(piece);
    file.sync();
  });
}

function writeInPlace(path: string, pieces: Iterable<Uint8Array>): void {
  let count = 0;
  for (const piece of pieces) fileSystem().write(path, piece, count++ > 0 ? { ifExists: 'append' } : {});
  if (count === 0) fileSystem().write(path, '');
}

function digestOf(pieces: Iterable<Uint8Array>): string {
  const hash = currentHost().algorithms.hash('sha256');
  for (const piece of pieces) hash.update(piece);
  return toText(hash.digest(), 'hex');
}
