import { LimitReached } from '../../../../base/jvm/limit';
import { fixedCommand } from '../../../../base/text/phrase';
import { rewrittenText } from '../../../../base/text/rewrittenText';
import { UnknownEncoding } from '../../../../base/text/unknownEncoding';
import { charactersOf, userText, withPlainLines, withPlainSpaces } from '../../../../base/text/userText';
import { readBytes } from '../../../../host/files/wholeText';
import type { SystemError } from '../../../../host/interfaces/files';
import { CliRefusal } from '../../../common/command/context';
import { maxFileBytes, tooLargeMessage } from '../format/limits';

/** A lab's file is missing, not readable, too large or no text. */
export class UnreadableLab extends CliRefusal {}

/** @throws UnreadableLab */
export function readLabText(path: string): string {
  const bytes = readLabBytes(path);
  if (bytes.length > maxFileBytes('lesson')) throw new UnreadableLab(tooLargeMessage(path, 'lesson'));
  try {
    return withPlainSpaces(userText(bytes, path));
  } catch (error) {
    throw error instanceof UnknownEncoding ? new UnreadableLab(error.phrase) : error;
  }
}

/**
 * The bytes of a lab's file with a new text. `oldText` is the result of `readLabText`.
 * @throws CliRefusal if the file no longer has that text
 */
export function updatedLabBytes(path: string, oldText: string, newText: string): Uint8Array {
  const stored = charactersOf(readLabBytes(path), path);
  if (withPlainSpaces(withPlainLines(stored)) !== oldText)
    throw new CliRefusal([
      '{0} has changed while its commands ran, so it was not updated. Run the command again',
      path,
    ]);
  return rewrittenText(stored, newText, withPlainSpaces);
}

function readLabBytes(path: string): Uint8Array {
  try {
    return readBytes(path);
  } catch (error) {
    if (error instanceof LimitReached) throw new UnreadableLab(tooLargeMessage(path, 'lesson'));
    const { code, message } = error as SystemError;
    throw new UnreadableLab(
      code === 'ENOENT'
        ? ['There is no file {0}. See the labs with: {1}', path, fixedCommand`kafka-lab lab list`]
        : ['{0} cannot be read: {1}', path, code === 'EISDIR' ? ['it is a folder'] : message],
    );
  }
}
