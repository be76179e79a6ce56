import { errorCodes } from '../../../../base/protocol/errors';
import { shortened } from '../../../../base/text/columns';
import { printEnvelope } from '../../../../base/text/envelope';
import { translationOf } from '../../../../base/text/language';
import { english } from '../../../../base/text/phrase';
import { shellText } from '../../../../base/text/shell';
import { exceptionFacts } from '../../../../kafka/clients/exceptionFacts';
import { subjectOfLine } from '../../../../sim/nodeLogs/recognize';
import { type LogTexts, readLogTexts } from '../../../../sim/nodeLogs/texts';
import type { CliContext } from '../../../common/command/context';
import { userLanguage } from '../../../common/command/language';
import { inEnglish } from '../../../common/command/printing/claimData';
import type { ComposeAdvice } from '../../../otherClusters/composeAdvice/advice';
import { type Diagnosis, diagnose } from '../diagnosis/diagnosis';
import { printDiagnoses } from '../diagnosis/diagnosisPage';
import { type Field, type LogSubject, readIndex, readTable, type ToolError } from '../glossary/entries';
import { ExampleCluster } from '../glossary/exampleCluster';
import type { ExplainOptions } from '../options';
import { ExplainPrinter } from '../printer';
import { printAdvice } from '../repairs/composeFile';
import { priceOfEdits } from '../repairs/editPrice';
import { searchedPart } from './lineSubjects';

/** Columns of kafka-consumer-groups --describe, whose rows have no labels. */
const groupColumns = [
  'GROUP',
  'TOPIC',
  'PARTITION',
  'CURRENT-OFFSET',
  'LOG-END-OFFSET',
  'LAG',
  'CONSUMER-ID',
  'HOST',
  'CLIENT-ID',
];

/** Longer values are shortened, so that their explanation fits beside them. */
const maxValueLength = 24;

/** A field of a line, with its value if the line has one. */
interface FoundField {
  readonly name: string;
  readonly value: string | undefined;
  readonly field: Field;
}

/** Only this many characters at each end of a line are searched, so that the search stays fast. */
const searchedLength = 2000;

type Searchable = Pick<LogSubject, 'says'>;

/** The position of the first match of an entry's `says` in a line, or -1. */
function positionOf({ says = [] }: Searchable, line: string): number {
  const ends = line.slice(0, searchedLength) + line.slice(searchedLength).slice(-searchedLength);
  return says.length === 0 ? -1 : ends.search(new RegExp(says.join('|'), 'i'));
}

/** The first entry of errors.yaml that matches a line. */
export function errorIn<Entry extends Searchable>(errors: readonly Entry[], line: string): Entry | undefined {
  return errors.find((entry) => positionOf(entry, line) >= 0);
}

/** The entry whose match begins first. A later match is often another message, which the line quotes as its reason. */
function earliestIn<Entry extends Searchable>(entries: readonly Entry[], line: string): Entry | undefined {
  return entries
    .map((entry) => ({ entry, position: positionOf(entry, line) }))
    .filter(({ position }) => position >= 0)
    .sort((one, other) => one.position - other.position)[0]?.entry;
}

/** The entry of logs.yaml for a line that a node or a client logged. General entries are not searched. */
export function logSubjectIn<Entry extends Pick<LogSubject, 'subject' | 'says' | 'isGeneral'>>(
  subjects: readonly Entry[],
  texts: LogTexts,
  line: string,
): Entry | undefined {
  const found = earliestIn(specific(subjects), line)?.subject ?? subjectOfLine(texts, line);
  return subjects.find(({ subject }) => subject === found);
}

function specific<Entry extends Pick<LogSubject, 'isGeneral'>>(entries: readonly Entry[]): readonly Entry[] {
  return entries.filter(({ isGeneral }) => !isGeneral);
}

type LineEntry = LogSubject | ToolError;

/** The entry of logs.yaml or errors.yaml for a line. `packageFolder` is the folder of the kafka-lab package. */
export function entryFor(packageFolder: string, line: string): LineEntry | undefined {
  return entriesFor(packageFolder, line)[0];
}

/** The entry that answers a line, and then that of the line's exception, if it says something else. */
function entriesFor(packageFolder: string, line: string): readonly LineEntry[] {
  const own = firstMatch(packageFolder, line);
  const start = searchedPart(line).search(/(?<![\w.$])(?:[a-z]\w*\.)+[A-Z][\w$]*(?:Exception|Error)\b/);
  const quoted = start > 0 ? firstMatch(packageFolder, line.slice(start)) : undefined;
  if (!own) return quoted ? [quoted] : [];
  if (!quoted || quoted.pointsToException || quoted.title === own.title) return [own];
  if (quoted.isGeneral) return own.pointsToException ? [own, quoted] : [own];
  if (!own.pointsToException && !own.isGeneral) return [own, quoted];
  return [quoted.finds || !own.finds ? quoted : { ...quoted, finds: own.finds }];
}

function firstMatch(packageFolder: string, line: string): LineEntry | undefined {
  const [logs, errors] = [readIndex(packageFolder, 'logs'), readIndex(packageFolder, 'errors')];
  const code = protocolErrorIn(line);
  // A line may have only the message of a protocol error. The entries list its name or its Java exception.
  const names = code ? `${code} ${exceptionFacts[code][0]}` : '';
  const found =
    logSubjectIn(logs, readLogTexts(packageFolder), line) ??
    errorIn(specific(errors), line) ??
    errorIn(specific([...logs, ...errors]), names) ??
    errorIn([...errors, ...logs], `${line} ${names}`.trimEnd());
  return found?.read();
}

/** A message with fewer characters is too general to identify its error. */
const minMessageLength = 15;

/** The error of Kafka's protocol in a line. It is found by its name, its exception, or its message alone. */
function protocolErrorIn(line: string): keyof typeof exceptionFacts | undefined {
  const words = new Set(line.split(/\W+/));
  const codes = Object.keys(exceptionFacts) as (keyof typeof exceptionFacts)[];
  // Many libraries have a TimeoutException, and Kafka's clients also throw theirs without a request.
  words.delete('TimeoutException');
  return (
    codes.find((code) => words.has(code) || words.has(exceptionFacts[code][0])) ??
    codes.find((code) => {
      const defaultMessage = exceptionFacts[code][1].replace(/\.$/, '');
      // kafka-go prints the error's number, and its name as words.
      if (line.toUpperCase().includes(`[${errorCodes[code]}] ${code.replaceAll('_', ' ')}`)) return true;
      return defaultMessage.length >= minMessageLength && line.includes(defaultMessage);
    })
  );
}

/** The fields of a line that --describe printed, in their order. A copied line may have lost its tabs. */
export function fieldsIn(fields: readonly Field[], line: string): readonly FoundField[] {
  const find = (name: string) => fields.find((each) => each.fields.includes(name));
  const withValue = (name: string, value: string | undefined): readonly FoundField[] => {
    const field = find(name);
    return field ? [{ name, value, field }] : [];
  };
  const words = line.trim().split(/\s+/);
  // The header of kafka-consumer-groups --describe. It has at least the columns up to LAG.
  if (words.length > groupColumns.indexOf('LAG') && words.every((word) => groupColumns.includes(word)))
    return words.flatMap((word) => withValue(word, undefined));
  // A row of that table: group, topic, partition, and three offsets or "-".
  if (/^\s*\S+\s+\S+\s+\d+\s+(?:\d+|-)\s+(?:\d+|-)\s+(?:\d+|-)\s/.test(`${line} `))
    return groupColumns.flatMap((name, index) => withValue(name, words[index]));
  // Any other line is read as "Label: value Label: value".
  const labels = fields.flatMap((each) => each.fields).sort((one, other) => other.length - one.length);
  const parts = line.split(new RegExp(`(?<![\\w-])(${labels.join('|')}):`));
  // A sentence or a log line can contain a label too. --describe prints no words before its first label.
  if (/[a-z]{2} +[a-z]{2}|\b(?:INFO|WARN|ERROR)\b/i.test(parts[0]!)) return [];
  return parts.flatMap((name, index) => (index % 2 === 1 ? withValue(name, parts[index + 1]!.trim()) : []));
}

/** Whether there is an explanation for a line of a tool or a log. */
export function isKnownLine(packageFolder: string, line: string): boolean {
  return (
    entryFor(packageFolder, line) !== undefined ||
    protocolErrorIn(line) !== undefined ||
    fieldsIn(readTable(packageFolder, 'fields'), line).length > 0
  );
}

/** The mistakes of the compose file, if they can be the cause: a container has exited, or no command is a repair. */
function fileAdviceFor(
  cluster: ExampleCluster,
  { finds }: Pick<ToolError, 'finds'>,
  diagnoses: readonly Diagnosis[],
): ComposeAdvice | undefined {
  if (diagnoses.some(({ repairs, endsAtMs }) => repairs.length === 0 && !endsAtMs)) return cluster.fileAdvice();
  const advice = finds === 'start' || finds === 'zookeeper-session' ? cluster.fileAdvice() : undefined;
  return advice?.mistakes.some(({ kind }) => kind === 'exit') ? advice : undefined;
}

/** The commands that bring back a node, if that is the line's problem. */
function nodeRepair([diagnosis]: readonly Diagnosis[]): readonly string[] | undefined {
  return diagnosis?.kind === 'absent-node' ? diagnosis.repairs[0]?.commands.map(shellText) : undefined;
}

/**
 * Explains a line from one of Kafka's tools or from a node's log. It prints the meaning of each field, of a log line,
 * or of an error with its solution.
 * @returns an error message if there is no explanation for the line
 */
export async function explainLine(
  context: CliContext,
  line: string,
  { format, all = false, lang = userLanguage(context) }: ExplainOptions,
): Promise<string | undefined> {
  const printer = await ExplainPrinter.open(context, lang);
  const [entry, ofException] = entriesFor(context.packageFolder, line);
  const code = entry ? undefined : protocolErrorIn(line);
  const foundFields = entry || code ? [] : fieldsIn(readTable(context.packageFolder, 'fields'), line);
  if (code) {
    const [exception, message] = exceptionFacts[code];
    // `way` lists commands that help to find the cause. Only entries of errors.yaml and logs.yaml can have them.
    if (format === 'json') printEnvelope(context.print, 'explain', { error: { title: code, text: message, way: [] } });
    else {
      printer.printHeading(code);
      printer.printText(['Its default message in Kafka 4.4: {0}', message]);
      printer.printText(['Java clients throw {0}. Its number in the protocol is {1}.', exception, errorCodes[code]]);
    }
    return undefined;
  }
  if (!entry && foundFields.length === 0)
    return printer.translate([
      'kafka-lab does not know this line. Paste a line of --describe output, or an error message of a tool',
    ]);
  const finding = ExampleCluster.use(
    context,
    (cluster) =>
      cluster.finding(entry ?? { finds: 'partition' }, line) ?? (ofException && cluster.finding(ofException, line)),
  );
  const symptom = finding?.symptom;
  const diagnoses = symptom ? await diagnose(context, () => [symptom], { format }) : [];
  const other = ExampleCluster.use(context, (cluster) => cluster.otherSymptom(line, finding));
  const otherDiagnoses = other ? await diagnose(context, () => [other], { format }) : [];
  const advice =
    entry && ExampleCluster.use(context, (cluster) => fileAdviceFor(cluster, entry, [...diagnoses, ...otherDiagnoses]));
  const price = format === 'json' ? undefined : await priceOfEdits(context, advice);
  return ExampleCluster.use(context, (cluster) => {
    if (entry) {
      const { title, text } = translationOf(entry, lang) ?? entry;
      const way = finding ? [printer.translate(finding.command)] : cluster.wayOut(entry, line);
      const events = finding ? [] : cluster.relatedEvents(entry, line, format === 'json' ? english : printer.translate);
      const findings = finding?.sentences.map((sentence) => printer.translate(sentence));
      const exception = ofException && (translationOf(ofException, lang) ?? ofException);
      const { isGeneral } = entry;
      if (format === 'json')
        printEnvelope(context.print, 'explain', {
          error: { title, text, way: nodeRepair(diagnoses) ?? way, isGeneral, findings },
          ...(exception && { exception: { title: exception.title, text: exception.text } }),
          ...(events.length > 0 && { events }),
          ...(symptom && { diagnoses: inEnglish(diagnoses) }),
          ...(other && { otherDiagnoses: inEnglish(otherDiagnoses) }),
        });
      else {
        printer.printHeading(title);
        if ((findings || advice) && !symptom) printer.printHeading(['In this cluster:']);
        else if (events.length > 0)
          printer.printText([
            other
              ? 'These earlier events may explain the line:'
              : 'kafka-lab finds no cause now. These earlier events may explain the line:',
          ]);
        else if (entry.finds && cluster.exists && !other && !symptom)
          printer.printText(['kafka-lab finds no cause in this cluster now. It may have ended, or be in the client.']);
        if (symptom) printDiagnoses(printer, diagnoses, all);
        else for (const sentence of findings ?? []) printer.printText(sentence, /* indent */ 2);
        for (const event of events) printer.printEvent(event);
        if (other) printer.printHeading(['This also fails now. It may not be the cause of the line:']);
        printDiagnoses(printer, otherDiagnoses, all);
        if (advice) printAdvice(printer, advice, price);
        if (findings || advice || other || events.length > 0) printer.printHeading(['In general:']);
        if (isGeneral && !symptom)
          printer.printMarkdown(['Only a general rule matches this line, so the exact cause is unknown.']);
        printer.printMarkdown(text);
        if (exception) {
          printer.printHeading(['The exception in the line: {0}', exception.title]);
          printer.printMarkdown(exception.text);
        }
        if (way.length > 0) printer.printHeading([cluster.exists ? 'Look at it:' : 'Look at it on your cluster:']);
        printer.printCommands(way);
      }
      return undefined;
    }
    const fields = foundFields.map(({ name, value, field }) => ({
      name,
      value,
      text: translationOf(field, lang) ?? field.text,
    }));
    if (format === 'json')
      printEnvelope(context.print, 'explain', { fields, ...(symptom && { diagnoses: inEnglish(diagnoses) }) });
    else {
      printDiagnoses(printer, diagnoses, all);
      if (symptom) printer.printHeading(['In general:']);
      printer.printTable(
        fields.map(({ name, value, text }) => ({
          label: value ? `${name}: ${shortened(value, maxValueLength)}` : name,
          text,
        })),
      );
    }
    return undefined;
  });
}
