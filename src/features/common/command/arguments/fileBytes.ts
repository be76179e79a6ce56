import { readBytes } from '../../../../host/files/wholeText';
import type { SystemError } from '../../../../host/interfaces/files';
import { absolutePath } from '../../../../host/process/commandState';
import { CliRefusal } from '../context';

/** Reads a file whose path the user gave. @throws CliRefusal if it cannot be read */
export function fileBytes(name: string): Uint8Array {
  try {
    return readBytes(absolutePath(name));
  } catch (error) {
    const { code } = error as SystemError;
    if (code === undefined) throw error;
    throw new CliRefusal(code === 'ENOENT' ? ['There is no file {0}', name] : ['{0} cannot be read ({1})', name, code]);
  }
}
