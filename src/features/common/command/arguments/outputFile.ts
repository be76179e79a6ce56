import { includesText } from '../../../../base/bytes';
import { withWriteErrors } from '../../../../host/files/fileErrors';
import { fileSystem } from '../../../../host/host';
import { pathToOpen } from '../../../../host/process/commandState';
import { type Author, type FileContent, replaceUserFile } from '../../../../storage/files/userFile';
import { firstBytes } from '../../../../storage/store/clusterFile';
import { type CliContext, CliRefusal } from '../context';
import { printHintLine } from '../hints/hint';
import { localized } from '../language';

/** The number of bytes at the start of a file that are searched for the marker. */
const headBytes = 4096;

/** `replaceUserFile` for a command: a terminal names the backup. @throws ClusterFileError */
export function writeUserFile(context: CliContext, path: string, content: FileContent, author: Author): void {
  const backup = withWriteErrors(path, () => replaceUserFile(pathToOpen(path), content, author));
  if (backup !== undefined)
    printHintLine(context.streams, localized(context, ['The old text of {0} is kept here:', path]), backup);
}

/**
 * Writes a file that the user names. An existing file is replaced only if it is empty or the same command wrote it.
 * @param markers each file that the command writes has one of these near its beginning. Other files have none
 * @throws CliRefusal if another file has this path, and ClusterFileError
 */
export function writeOutput(context: CliContext, path: string, text: FileContent, ...markers: readonly string[]): void {
  if (withWriteErrors(path, () => isForeignFile(pathToOpen(path), markers)))
    throw new CliRefusal(['{0} exists, and was not written by this command. Move it away, or name another file', path]);
  writeUserFile(context, path, text, 'kafka-lab');
}

function isForeignFile(path: string, markers: readonly string[]): boolean {
  const stats = fileSystem().statusIfExists(path);
  if (!stats?.isFile() || stats.size === 0) return false;
  const head = firstBytes(path, headBytes);
  return !markers.some((marker) => includesText(head, marker));
}
