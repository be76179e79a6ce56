import { concatBytes, toText } from '../../base/bytes';
import { LimitReached } from '../../base/jvm/limit';
import type { Phrase } from '../../base/text/phrase';
import { TranslatedCommandError } from '../../base/text/translatedCommandError';
import { unlessFailed } from '../../base/unlessFailed';
import { useAndClose } from '../../base/useAndClose';
import { fileSystem } from '../host';
import type { SystemError } from '../interfaces/files';
import { basename, dirname } from '../paths';
import { commandListener, currentCommand, pathToOpen } from '../process/commandState';
import { draftsIn, hasWriterEnded, ownWriterId } from './writerId';

const pieceBytes = 1 << 16;

/** The size limit of an input, bytes. A reassignment plan for a million partitions has half this size. */
export const maxInputBytes = 200_000_000;

/** Joins pieces of an input that may never end, for example from a device or a pipe. */
export class ChunkCollector {
  private readonly pieces: Uint8Array[] = [];
  private size = 0;

  /** @param name the input's name in the error message */
  constructor(private readonly name: Phrase) {}

  /** @throws TranslatedCommandError (a subclass of LimitReached) when the input becomes too long */
  add(piece: Uint8Array): void {
    this.pieces.push(piece);
    this.size += piece.length;
    if (this.size > maxInputBytes)
      throw new TranslatedCommandError(['{0} is larger than 200 MB, or never ends', this.name]);
  }

  bytes(): Uint8Array {
    return concatBytes(this.pieces);
  }
}

/** The bytes of a file that the user specifies. @throws LimitReached when it is too long, and SystemError */
export function readBytes(path: string): Uint8Array {
  const bytes = readUnreportedBytes(path);
  reportFileRead(path, bytes);
  return bytes;
}

/** Like `readBytes`, but the command's listener does not see the file. */
export function readUnreportedBytes(path: string): Uint8Array {
  const { readFile = readFileFromDisk } = currentCommand();
  try {
    return readFile(path);
  } catch (error) {
    commandListener()?.noteUnreadFile(path);
    throw error;
  }
}

/** Tells the command's listener that it has used these bytes of a file. */
export function reportFileRead(path: string, bytes: Uint8Array): void {
  commandListener()?.noteReadFile(path, bytes);
}

/** Like `readBytes`, also if the command has its own `readFile`. */
export function readFileFromDisk(path: string): Uint8Array {
  return useAndClose(fileSystem().open(pathToOpen(path), 'read'), (file) => {
    const pieces = new ChunkCollector(path);
    for (;;) {
      const piece = new Uint8Array(pieceBytes);
      const length = file.read(piece);
      if (length === 0) return pieces.bytes();
      pieces.add(piece.subarray(0, length));
    }
  });
}

/** The text of a file, or undefined if it can't be read. @throws LimitReached when it is too long */
export function readTextIfReadable(path: string, encoding: 'utf8' | 'latin1' = 'utf8'): string | undefined {
  try {
    return toText(readBytes(path), encoding);
  } catch (error) {
    if (error instanceof LimitReached) throw error;
    return undefined;
  }
}

const draftMark = '.kafka-lab-new-';

/**
 * Replaces the text of one of kafka-lab's small files. If the process is killed, the file has either the old text or
 * the new one. A symbolic link is replaced, not followed.
 */
export function replaceText(path: string, text: string, mode = 0o644): void {
  const draft = freeDraftPath(path);
  try {
    fileSystem().write(draft, text, { mode, ifExists: 'fail' });
  } catch (error) {
    // A full disk leaves an empty draft. An existing one belongs to another writer.
    if ((error as SystemError).code !== 'EEXIST') fileSystem().removeIfExists(draft);
    throw error;
  }
  fileSystem().rename(draft, path);
}

/** Each process has its own draft, because two commands can replace one file at the same time. */
export function freeDraftPath(file: string): string {
  // A folder for hand-ins may allow writing, but no listing.
  unlessFailed(() => removeAbandonedDraftsOf(file));
  return file + draftMark + ownWriterId();
}

function removeAbandonedDraftsOf(file: string): void {
  for (const { path, writerId, entry } of draftsIn(dirname(file), basename(file) + draftMark)) {
    // This process may have got the id of a killed one.
    if (writerId === ownWriterId() || hasWriterEnded(writerId, entry.mtimeMs)) fileSystem().removeIfExists(path);
  }
}
