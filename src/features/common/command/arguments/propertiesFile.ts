import { toText } from '../../../../base/bytes';
import { parseProperties } from '../../../../base/jvm/properties';
import type { Message } from '../../../../base/text/phrase';
import { commandListener } from '../../../../host/process/commandState';
import { CliRefusal } from '../context';
import { utf8Mark, utf16Mark, utf16Problem } from '../hints/byteOrderHint';

/**
 * The settings that Kafka finds in a properties file. Java reads ISO-8859-1, so a byte order mark becomes a part of the
 * first name, and a file in UTF-16 has no usable setting.
 * @param warn receives the warning about a byte order mark
 * @throws CliRefusal
 */
export function propertiesIn(
  bytes: Uint8Array,
  path: string,
  warn: ((warning: Message) => void) | undefined = commandListener()?.warn,
): ReadonlyMap<string, string> {
  const text = toText(bytes, 'latin1');
  if (utf16Mark.test(text)) throw new CliRefusal(utf16Problem(path));
  const parsed = parseProperties(text);
  if (!parsed.ok) throw new CliRefusal(['{0} cannot be read: {1}', path, parsed.error.message]);
  if (utf8Mark.test(text))
    warn?.([
      '{0} begins with a byte order mark, so Kafka ignores its first line. Save it as UTF-8 without a BOM',
      path,
    ]);
  return parsed.value;
}
