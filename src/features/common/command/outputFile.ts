import { includesText } from '../../../base/bytes';
import type { Phrase } from '../../../base/text/phrase';
import { ClusterFileError, whyNameIsInvalid } from '../../../host/files/fileErrors';
import { fileSystem } from '../../../host/host';
import type { SystemError } from '../../../host/interfaces/files';
import { pathToOpen } from '../../../host/process/commandState';
import { firstBytes } from '../../../storage/store/clusterFile';
import { CliRefusal } from './context';
import { rewriteFile } from './rewriteFile';

/** The number of bytes at the start of a file that are searched for the marker. */
const headBytes = 4096;

/**
 * Writes a file that the user names. An existing file is replaced only if it is empty or the same command wrote it.
 * @param marker text near the beginning of every file that the command writes. Other files do not contain it
 * @throws CliRefusal if the file can't be written, or if another file has this path
 */
export function writeOutput(path: string, text: string, marker: string): void {
  try {
    if (isForeignFile(pathToOpen(path), marker))
      throw new CliRefusal([
        '{0} exists, and was not written by this command. Move it away, or name another file',
        path,
      ]);
    rewriteFile(pathToOpen(path), text);
  } catch (error) {
    if (error instanceof CliRefusal || error instanceof ClusterFileError) throw error;
    const code = String((error as SystemError).code);
    const reason: Phrase = code === 'ENOENT' ? ['its folder does not exist'] : (whyNameIsInvalid(error) ?? code);
    throw new CliRefusal(["{0} can't be written: {1}", path, reason]);
  }
}

function isForeignFile(path: string, marker: string): boolean {
  const stats = fileSystem().statusIfExists(path);
  if (!stats?.isFile() || stats.size === 0) return false;
  return !includesText(firstBytes(path, headBytes), marker);
}
