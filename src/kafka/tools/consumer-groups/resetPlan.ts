import { type JavaException, stackTraceText } from '../../../base/jvm/exception';
import { parseJavaInt, parseJavaLong } from '../../../base/jvm/numbers';
import type { TopicPartition } from '../../../base/protocol/topicPartition';
import { err, ok, type Result } from '../../../base/result';
import type { Session } from '../adminSession';
import { printError } from '../failures';
import { runtimeException, unreadableFile } from '../javaExceptions';
import { ToolError } from './messages';
import { type ConsumerGroupsOptions, usageError } from './options';
import type { OutputRules } from './versions';

export type NewOffset = TopicPartition & { readonly offset: number };

interface PlannedOffset extends NewOffset {
  readonly group: string;
}

/**
 * The error for a checked exception that the tool's own code throws (`own`), as opposed to one from a KafkaFuture of
 * the admin client. Since 3.9 the tool wraps such an exception in a RuntimeException.
 */
export function resetError(rules: OutputRules, thrown: JavaException): ToolError {
  return new ToolError(rules.resetExceptionWrapping.own === 'runtime' ? runtimeException(thrown) : thrown);
}

/**
 * Reads the new offsets of a group from a CSV file (parseResetPlan). Each line is "topic,partition,offset" or
 * "group,topic,partition,offset". With exactly one --group, the first line decides the format. Otherwise every line
 * must have a group.
 */
export function readPlan(
  session: Session,
  rules: OutputRules,
  options: ConsumerGroupsOptions,
  path: string,
  group: string,
): readonly NewOffset[] {
  const { context } = session;
  const text = context.readFile(path);
  if (text === undefined) throw resetError(rules, unreadableFile(path));
  const isOneGroup = options.groups.length === 1;
  // The releases that wrap their exceptions in a RuntimeException (since 3.9) also read the file twice.
  const readsTwice = rules.resetExceptionWrapping.own === 'runtime';
  const { firstLineError, hasGroupColumn, offsets, lineError } = cachedPlan(session, text, isOneGroup, rules);
  // Each time it reads the file, the tool prints the parser's error about the first line.
  // If a line is wrong, the first reading fails and there is no second one.
  for (let pass = 0; pass < 2 && readsTwice && firstLineError; pass++) {
    context.err(stackTraceText(firstLineError));
    if (lineError) break;
  }
  if (lineError === 'negative') throw usageError(context.profile, 'Invalid negative offset');
  if (lineError) throw resetError(rules, lineError);
  const groupOffsets = offsets.get(hasGroupColumn ? group : '');
  if (!groupOffsets) printError(context, `No reset plan for group ${group} found`, 'NoResetPlan');
  return [...(groupOffsets?.values() ?? [])];
}

/** A parsed CSV file with new offsets. */
interface Plan {
  readonly text: string;
  /** The error from parsing the first line as "topic,partition,offset". Usually it means that the line has a group. */
  readonly firstLineError: JavaException | undefined;
  readonly hasGroupColumn: boolean;
  /** New offsets by group and partition. The group is '' if the lines have none. */
  readonly offsets: ReadonlyMap<string, ReadonlyMap<string, NewOffset>>;
  /** The error in the first wrong line. 'negative' means that this line has a negative offset. */
  readonly lineError: JavaException | 'negative' | undefined;
}

/** The parsed file of each run. The real tool parses the file again for each group, which is not needed here. */
const plans = new WeakMap<Session, Plan>();

function cachedPlan(session: Session, text: string, isOneGroup: boolean, rules: OutputRules): Plan {
  const cached = plans.get(session);
  if (cached?.text === text) return cached;
  const plan = parsePlan(text, isOneGroup, rules);
  plans.set(session, plan);
  return plan;
}

function parsePlan(text: string, isOneGroup: boolean, rules: OutputRules): Plan {
  const lines = text.replace(/\n+$/, '').split('\n');
  const firstRow = readRow(lines[0]!, rules, { hasGroupColumn: false });
  const firstLineError = firstRow.ok ? undefined : firstRow.error;
  const hasGroupColumn = firstLineError !== undefined || !isOneGroup;
  const offsets = new Map<string, Map<string, NewOffset>>();
  for (const line of lines) {
    const read = readRow(line, rules, { hasGroupColumn });
    if (!read.ok) return { text, firstLineError, hasGroupColumn, offsets, lineError: read.error };
    const row = read.value;
    if (row.offset < 0) return { text, firstLineError, hasGroupColumn, offsets, lineError: 'negative' };
    const groupOffsets = offsets.get(row.group) ?? new Map<string, NewOffset>();
    offsets.set(row.group, groupOffsets);
    // The last line for a partition wins.
    groupOffsets.set(`${row.topic}-${row.partition}`, row);
  }
  return { text, firstLineError, hasGroupColumn, offsets, lineError: undefined };
}

/**
 * Parses a line as Jackson does. Missing numbers are 0.
 */
function readRow(
  line: string,
  rules: OutputRules,
  { hasGroupColumn }: { readonly hasGroupColumn: boolean },
): Result<PlannedOffset, JavaException> {
  const jackson = 'com.fasterxml.jackson';
  if (line === '')
    return err({
      exception: `${jackson}.databind.exc.MismatchedInputException`,
      message: 'No content to map due to end-of-input',
    });
  const fields = line.split(',').map((field) => field.replace(/^"(.*)"$/, '$1'));
  const maxFields = hasGroupColumn ? 4 : 3;
  const [group = '', topic = '', partition = '', offset = ''] = hasGroupColumn ? fields : ['', ...fields];
  const parsedPartition = parseJavaInt(partition.trim() || '0');
  if (!parsedPartition.ok) return err(parseError(rules, 'int', partition));
  const parsedOffset = parseJavaLong(offset.trim() || '0');
  if (!parsedOffset.ok) return err(parseError(rules, 'long', offset));
  const extra = fields[maxFields];
  if (extra !== undefined)
    return err({
      exception: `${jackson}.dataformat.csv.${rules.csvErrors.tooManyEntries}`,
      message:
        `Too many entries: expected at most ${maxFields} (value #${maxFields} (${extra.length} ` + `chars) "${extra}")`,
    });
  return ok({ group, topic, partition: parsedPartition.value, offset: Number(parsedOffset.value) });
}

function parseError(rules: OutputRules, type: 'int' | 'long', text: string): JavaException {
  return {
    exception: 'com.fasterxml.jackson.databind.exc.InvalidFormatException',
    message:
      `Cannot deserialize value of type \`${type}\` from String "${text}": ` +
      `not a valid ${rules.csvErrors[type]} value`,
  };
}
