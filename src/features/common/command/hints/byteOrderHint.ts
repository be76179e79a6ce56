import { toText } from '../../../../base/bytes';
import type { Message, Phrase } from '../../../../base/text/phrase';
import type { CommandStreams } from '../context';
import { terminalTranslator } from '../language';
import { printHintLine } from './hint';

/** The marks, decoded as Latin-1 or as UTF-8. */
export const utf16Mark = /^(?:\u00ff\u00fe|\u00fe\u00ff|\ufffd\ufffd.?\0)/s;
export const utf8Mark = /^(?:\u00ef\u00bb\u00bf|\ufeff)/;

/**
 * Kafka's tools read a byte order mark as data, and their errors do not name it. Windows often writes one. So kafka-lab
 * explains it, but only on a terminal: scripts get exactly what the tool prints.
 * @param start the beginning of a file, or of standard input if there is no `path`
 */
export function hintAtByteOrderMark(streams: CommandStreams, start: string | Uint8Array, path?: string): void {
  const text = typeof start === 'string' ? start : toText(start.subarray(0, 3), 'latin1');
  const hint = hintFor(text, path ?? ['Standard input']);
  if (hint) printHintLine(streams, terminalTranslator(streams)(hint));
}

export function utf16Problem(name: Phrase): Message {
  return [
    "{0} is UTF-16, which Kafka's tools misread. The > of PowerShell 5 writes that. Save it as UTF-8 without a BOM",
    name,
  ];
}

function hintFor(text: string, name: Phrase): Message | undefined {
  if (utf16Mark.test(text)) return utf16Problem(name);
  if (!utf8Mark.test(text)) return undefined;
  return ["{0} begins with a byte order mark, which Kafka's tools read as data. Save it as UTF-8 without a BOM", name];
}
