import { toBytes, toText } from '../bytes';
import { parseProperties } from '../jvm/properties';
import { lenientText } from '../text/userText';
import { placeholder, storedSetting } from './storedSettings';
import { argumentsOf, isOneOf, isZooKeeperShell, storedShellLines } from './storedWords';

const jsonOptions = ['offset-json-file', 'path-to-json-file', 'reassignment-json-file', 'topics-to-move-json-file'];
/** All fields that Kafka's tools read from their JSON files. */
const jsonFields = ['version', 'topics', 'partitions', 'topic', 'partition', 'replicas', 'log_dirs', 'offset'];

/** The beginning of the text that stands for a compose file. It has only stored settings, and no other variables. */
export const storedProjectStart = '{"kafka-lab-project":';

/**
 * What a command has used of a file. A file counts as a properties file, unless its option names another kind.
 * @param words the command line, as typed or as stored
 * @param path as in the command line
 */
export function storedFile(words: readonly string[], path: string, bytes: Uint8Array): Uint8Array {
  const follows = (names: readonly string[]) => followsOption(words, path, names);
  if (isPayloadFile(words, path)) return bytes;
  if (toText(bytes.subarray(0, storedProjectStart.length)) === storedProjectStart) return bytes;
  if (follows(jsonOptions)) return toBytes(storedJson(toText(bytes)));
  if (follows(['from-file'])) return toBytes(storedOffsetLines(toText(bytes)));
  // Kafka's tools misread a byte order mark and UTF-16. kafka-lab's own commands do not.
  return toBytes(storedProperties(words[0] === 'kafka-lab' ? lenientText(bytes) : toText(bytes, 'latin1')));
}

/** Whether a file of a command line has records, which are the user's data. */
export function isPayloadFile(words: readonly string[], path: string): boolean {
  return followsOption(words, path, ['payload-file']);
}

function followsOption(words: readonly string[], path: string, names: readonly string[]): boolean {
  return argumentsOf(words).some(({ value, option }) => value === path && isOneOf(option, names));
}

/** What a command has used of its standard input. Only zookeeper-shell reads something else than records from it. */
export function storedInput(words: readonly string[], bytes: Uint8Array): Uint8Array {
  return isZooKeeperShell(words) ? toBytes(storedShellLines(words, toText(bytes, 'latin1')), 'latin1') : bytes;
}

/** One line in ASCII for each setting, and no comments. A malformed file stays malformed. */
function storedProperties(text: string): string {
  const parsed = parseProperties(text);
  if (!parsed.ok) return `${placeholder}=\\u\n`;
  const settings = new Map([...parsed.value].map(([name, value]) => storedSetting(name, value)));
  return [...settings].map(([name, value]) => `${escaped(name)}=${escaped(value)}\n`).join('');
}

function escaped(text: string): string {
  return text.replace(/^ |[^ -[\]-~]/g, (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`);
}

/** Keeps the form of the text, because a tool may refuse it. Other fields, comments and stray words are hidden. */
function storedJson(text: string): string {
  if (!/^\s*\{/.test(text)) return placeholder;
  let field = '';
  const token = /("(?:[^"\\]|\\.)*")(\s*:)?|(?:#|\/\/).*|\/\*[\s\S]*?(?:\*\/|$)|[^\s{}[\],:"]+/g;
  return text.replace(token, (whole, quoted: string | undefined, colon: string | undefined) => {
    if (quoted && colon) field = quoted.slice(1, -1);
    const isUsed = jsonFields.includes(field);
    if (quoted) return isUsed ? whole : `"${placeholder}"${colon ?? ''}`;
    if (/^-?\d[\d.eE+-]*$/.test(whole)) return isUsed ? whole : '0';
    return /^(?:true|false|null)$/.test(whole) ? whole : placeholder;
  });
}

/** The lines of kafka-consumer-groups --from-file end with a partition and an offset. */
function storedOffsetLines(text: string): string {
  return text.replace(/[^\r\n]+/g, (line) =>
    /^\s*$|,[\s"]*[-+]?\d+[\s"]*,[\s"]*[-+]?\d+[\s"]*$/.test(line) ? line : placeholder,
  );
}
