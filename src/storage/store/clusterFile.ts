import { dataView, toText } from '../../base/bytes';
import { fixedCommand } from '../../base/text/phrase';
import { isWiped, keepAndReport } from '../../host/files/damagedFiles';
import { ClusterFileError, withFileErrors } from '../../host/files/fileErrors';
import { journalSuffixes } from '../../host/files/ownership';
import { unlessMissing } from '../../host/files/unlessMissing';
import { fileSystem } from '../../host/host';
import type { OpenFile } from '../../host/interfaces/files';
import { applicationId, schemaVersion } from './fileLayout';

/** The byte offsets of the application id and of the schema version (user_version) in SQLite's file header. */
const applicationIdOffset = 68;
const versionOffset = 60;
/** The byte offsets of the size of a page, and of the number of pages. */
const pageSizeOffset = 16;
const pageCountOffset = 28;
export const headerBytes = 100;
/** The byte offset of the journal mode in the header, and the bytes of each mode. */
export const journalMode = { offset: 18, rollbackJournal: Uint8Array.of(1, 1), writeAheadLog: Uint8Array.of(2, 2) };
const sqliteMagic = 'SQLite format 3\0';

/**
 * Checks the header of a file, and nothing else.
 * @throws ClusterFileError when the file is missing, not readable, or not a cluster's file
 */
export function requireCluster(path: string): void {
  withFileErrors(path, 'read', () => {
    const stats = fileSystem().status(path);
    if (!stats.isFile())
      throw new ClusterFileError([
        '{0} is {1}, not the file of a cluster. Move it away, then run: {2}',
        path,
        stats.isDirectory() ? ['a folder'] : ['a special file'],
        fixedCommand`kafka-lab init`,
      ]);
    if (!isClusterFile(path))
      throw new ClusterFileError(
        [
          '{0} is not a cluster of kafka-lab, or it is badly damaged. Move it away, then run: {1}',
          path,
          fixedCommand`kafka-lab init`,
        ],
        isWiped(firstBytes(path, headerBytes)) ? path : undefined,
      );
  });
}

/**
 * Checks that a cluster's file may be replaced or removed. A symbolic link is refused, because other users may need its
 * target.
 * @throws ClusterFileError
 */
export function requireReplaceableCluster(path: string): void {
  requireCluster(path);
  if (fileSystem().entryIfExists(path)?.isSymbolicLink())
    throw new ClusterFileError([
      '{0} is a link to a cluster in another folder. Replace or remove the cluster there',
      path,
    ]);
}

/** Whether the file starts like a cluster's file. */
export function isClusterFile(path: string): boolean {
  return applicationIdIn(firstBytes(path, headerBytes)) === applicationId;
}

/** Keeps the cluster of a lesson under another name if it is wiped or cut. Call it before you replace the file. */
export function keepBrokenCluster(path: string): void {
  if (!fileSystem().entryIfExists(path)?.isFile()) return;
  const header = withFileErrors(path, 'read', () => firstBytes(path, headerBytes));
  const sizeIn = (view: DataView) => view.getUint16(pageSizeOffset) * view.getUint32(pageCountOffset);
  const isCut = applicationIdIn(header) === applicationId && fileSystem().status(path).size < sizeIn(dataView(header));
  if (isWiped(header) || isCut) keepAndReport(path);
}

/** Whether a cluster's file opens without a migration. */
export function hasCurrentLayout(path: string): boolean {
  return versionIn(firstBytes(path, headerBytes)) === schemaVersion;
}

/** The application id in a SQLite header; undefined if the file is not a SQLite database. */
export function applicationIdIn(header: Uint8Array): number | undefined {
  if (header.length < headerBytes || !toText(header, 'latin1').startsWith(sqliteMagic)) return undefined;
  return dataView(header).getUint32(applicationIdOffset);
}

export function versionIn(header: Uint8Array): number {
  return dataView(header).getInt32(versionOffset);
}

/** The first bytes of SQLite's journals. An unused journal may be empty or full of zeros. */
const journalHeaders: Readonly<Record<string, RegExp>> = {
  '-wal': /^(?:\x37\x7f\x06[\x82\x83]|\0*$)/,
  '-shm': /^(?:\x18\xe2\x2d\0|\0\x2d\xe2\x18|\0*$)/,
  '-journal': /^(?:\xd9\xd5\x05\xf9|\0*$)/,
};

/**
 * The paths of the SQLite journals that exist for a cluster's file. If the file is replaced and they stay, SQLite
 * applies them to the new file. Remove them only while no process has the file open.
 * @throws ClusterFileError when a file with such a name is not a journal
 */
export function journalsOf(path: string): readonly string[] {
  return journalSuffixes.map((suffix) => path + suffix).filter(journalExists);
}

function journalExists(path: string): boolean {
  const entry = fileSystem().entryIfExists(path);
  if (!entry) return false;
  const startsLikeJournal = unlessMissing(() => entry.isFile() && isJournal(path));
  // Another process has just closed the cluster's file.
  if (startsLikeJournal === undefined) return false;
  if (startsLikeJournal) return true;
  throw new ClusterFileError([
    '{0} has the name of a SQLite journal, but other content. Move it away, then try again',
    path,
  ]);
}

/** Whether a file starts like the kind of SQLite journal that its suffix names, such as "-wal". */
export function isJournal(path: string): boolean {
  const start = journalHeaders[path.slice(path.lastIndexOf('-'))];
  return start?.test(toText(firstBytes(path, 4), 'latin1')) === true;
}

/** Whether the path exists, even as a broken symbolic link. */
export function pathExists(path: string): boolean {
  return fileSystem().entryIfExists(path) !== undefined;
}

/** The first `length` bytes of a file, or all of them if it is shorter. */
export function firstBytes(path: string, length: number): Uint8Array {
  const file = fileSystem().open(path, 'read');
  try {
    return firstBytesOf(file, length);
  } finally {
    file.close();
  }
}

/** The first bytes of an open file, or all of them if it is shorter. */
export function firstBytesOf(file: OpenFile, length: number): Uint8Array {
  const bytes = new Uint8Array(length);
  return bytes.subarray(0, file.read(bytes, 0));
}
