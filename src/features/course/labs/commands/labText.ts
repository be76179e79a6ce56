import { LimitReached } from '../../../../base/jvm/limit';
import { rewrittenText } from '../../../../base/text/rewrittenText';
import { encodingMessage, isUnicodeText, normalizedText } from '../../../../base/text/textEncoding';
import { unlessFailed } from '../../../../base/unlessFailed';
import { readBytes } from '../../../../host/files/wholeText';
import { fileSystem } from '../../../../host/host';
import type { SystemError } from '../../../../host/interfaces/files';
import { pathToOpen } from '../../../../host/process/commandState';
import { CliRefusal } from '../../../common/command/context';
import { maxFileBytes, tooLargeMessage } from '../format/limits';

/** A lab's file is missing, not readable or too large. */
export class UnreadableLab extends CliRefusal {}

/** @throws UnreadableLab */
export function readLabText(path: string): string {
  const bytes = readLabBytes(path);
  if (bytes.length > maxFileBytes) throw new UnreadableLab(tooLargeMessage(path));
  return normalizedText(bytes);
}

/** Reading a file in another encoding replaces some letters, so a change would lose them. @throws UnreadableLab */
export function requireUnicode(path: string): void {
  if (!hasKnownEncoding(path)) throw new UnreadableLab(encodingMessage(path));
}

/** @throws UnreadableLab */
export function hasKnownEncoding(path: string): boolean {
  // A pipe cannot be read twice.
  const isFile = unlessFailed(() => fileSystem().status(pathToOpen(path)).isFile());
  return !isFile || isUnicodeText(readLabBytes(path));
}

/**
 * The bytes of a lab's file with a new text. `oldText` is the result of `readLabText`.
 * @throws CliRefusal if the file no longer has that text
 */
export function updatedLabBytes(path: string, oldText: string, newText: string): Uint8Array {
  const bytes = readLabBytes(path);
  if (!isUnicodeText(bytes) || normalizedText(bytes) !== oldText)
    throw new CliRefusal([
      '{0} has changed while its commands ran, so it was not updated. Run the command again',
      path,
    ]);
  return rewrittenText(bytes, newText, normalizedText);
}

function readLabBytes(path: string): Uint8Array {
  try {
    return readBytes(path);
  } catch (error) {
    if (error instanceof LimitReached) throw new UnreadableLab(tooLargeMessage(path));
    const { code, message } = error as SystemError;
    throw new UnreadableLab(
      code === 'ENOENT'
        ? ['There is no file {0}. See the labs with: kafka-lab lab list', path]
        : ['{0} cannot be read: {1}', path, code === 'EISDIR' ? ['it is a folder'] : message],
    );
  }
}
