import { type JavaException, throwableText } from '../../clients/exceptions';
import { parseJavaInt, parseJavaLong } from '../../jvm/numbers';
import { printError } from '../failures';
import { runtimeException } from '../futureCalls';
import { OwnThrown } from './messages';
import { type ConsumerGroupsOptions, usageError } from './options';
import type { NewOffset, Session } from './session';
import type { GroupsWords } from './versions';

interface PlannedOffset extends NewOffset {
  readonly group: string;
}

/** Creates a checked exception that the tool itself throws. */
export function own(words: GroupsWords, thrown: JavaException): OwnThrown {
  return new OwnThrown(words.resetFailures.own === 'runtime' ? runtimeException(thrown) : thrown);
}

/**
 * Reads new offsets from a file (parseResetPlan). Each line is "topic,partition,offset", or has the group before that.
 * The first line decides which. Later releases print the parser's error if it has a group, and read the file twice for
 * each group.
 */
export function readPlan(
  session: Session,
  words: GroupsWords,
  options: ConsumerGroupsOptions,
  path: string,
  group: string,
): readonly NewOffset[] {
  const { context } = session;
  const text = context.readFile(path);
  if (text === undefined)
    throw own(words, { exception: 'java.io.IOException', message: `Unable to read file ${path}` });
  const isOne = options.groups.length === 1;
  const readsTwice = words.resetFailures.own === 'runtime';
  const tooMany = readsTwice ? 'CsvReadException' : 'CsvMappingException';
  const { first, isWithGroup, offsets, failed } = planIn(session, text, isOne, tooMany);
  // Each time it reads the file, the tool prints the parser's error about the first line.
  for (let reading = 0; reading < 2 && readsTwice && first; reading++) {
    context.err(throwableText(first));
    if (failed) break;
  }
  if (failed === 'negative') throw usageError(context.profile, 'Invalid negative offset');
  if (failed) throw own(words, failed);
  const asked = offsets.get(isWithGroup ? group : '');
  if (!asked) printError(context, `No reset plan for group ${group} found`);
  return [...(asked?.values() ?? [])];
}

/** A file with new offsets. */
interface Plan {
  readonly text: string;
  /** The parser's error if the first line has a group, else undefined. */
  readonly first: JavaException | undefined;
  readonly isWithGroup: boolean;
  /** New offsets by group and partition. The group is '' if the lines have none. */
  readonly offsets: ReadonlyMap<string, ReadonlyMap<string, NewOffset>>;
  /** The error in the first wrong line. */
  readonly failed: JavaException | 'negative' | undefined;
}

/** The last plan of each run, because the tool reads the file again for each group. */
const plans = new WeakMap<Session, Plan>();

function planIn(session: Session, text: string, isOne: boolean, tooMany: string): Plan {
  const known = plans.get(session);
  if (known?.text === text) return known;
  const plan = parsePlan(text, isOne, tooMany);
  plans.set(session, plan);
  return plan;
}

function parsePlan(text: string, isOne: boolean, tooMany: string): Plan {
  const lines = text.replace(/\n+$/, '').split('\n');
  const read = readRow(lines[0]!, false, tooMany);
  const first = 'exception' in read ? read : undefined;
  const isWithGroup = first !== undefined || !isOne;
  const offsets = new Map<string, Map<string, NewOffset>>();
  for (const line of lines) {
    const row = readRow(line, isWithGroup, tooMany);
    if ('exception' in row) return { text, first, isWithGroup, offsets, failed: row };
    if (row.offset < 0) return { text, first, isWithGroup, offsets, failed: 'negative' };
    let ofGroup = offsets.get(row.group);
    if (!ofGroup) offsets.set(row.group, (ofGroup = new Map()));
    // The last line for a partition wins.
    ofGroup.set(`${row.topic}-${row.partition}`, row);
  }
  return { text, first, isWithGroup, offsets, failed: undefined };
}

/**
 * Parses a line as Jackson does. Missing numbers are 0.
 * @param tooMany the release's exception for too many values
 */
function readRow(line: string, isWithGroup: boolean, tooMany: string): PlannedOffset | JavaException {
  const jackson = 'com.fasterxml.jackson';
  if (line === '')
    return {
      exception: `${jackson}.databind.exc.MismatchedInputException`,
      message: 'No content to map due to end-of-input',
    };
  const fields = line.split(',').map((field) => field.replace(/^"(.*)"$/, '$1'));
  const most = isWithGroup ? 4 : 3;
  const [group = '', topic = '', partition = '', offset = ''] = isWithGroup ? fields : ['', ...fields];
  const number = parseJavaInt(partition.trim() || '0');
  if (number.kind !== 'number') return parseError('int', partition);
  const place = parseJavaLong(offset.trim() || '0');
  if (place.kind !== 'number') return parseError('long', offset);
  const extra = fields[most];
  if (extra !== undefined)
    return {
      exception: `${jackson}.dataformat.csv.${tooMany}`,
      message: `Too many entries: expected at most ${most} (value #${most} (${extra.length} chars) "${extra}")`,
    };
  return { group, topic, partition: number.value, offset: Number(place.value) };
}

function parseError(type: 'int' | 'long', text: string): JavaException {
  return {
    exception: 'com.fasterxml.jackson.databind.exc.InvalidFormatException',
    message: `Cannot deserialize value of type \`${type}\` from String "${text}": not a valid \`${type}\` value`,
  };
}
