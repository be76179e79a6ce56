import { LimitReached } from '../../../base/jvm/limit';
import { normalizedText } from '../../../base/text/textEncoding';
import { readBytes } from '../../../host/files/wholeText';
import type { SystemError } from '../../../host/interfaces/files';
import { CliRefusal } from '../../command/context';
import { maxFileBytes, tooLargeMessage } from '../limits';

/** A lab's file is missing, not readable or too large. */
export class UnreadableLab extends CliRefusal {}

/** @throws UnreadableLab */
export function readLabText(path: string): string {
  const bytes = readLabBytes(path);
  if (bytes.length > maxFileBytes) throw new UnreadableLab(tooLargeMessage(path));
  return normalizedText(bytes);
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
        : ['{0} cannot be read: {1}', path, message],
    );
  }
}
