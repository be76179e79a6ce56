// The JSON of `explain`, as short text. One run of the trials gives both the page and the fields that it does not show.
import { english } from '../../../../src/base/text/phrase';
import { timeText } from '../../../../src/base/text/timeText';
import type { Diagnosis } from '../../../../src/features/advice/explain/diagnosis/diagnosis';
import { printDiagnoses } from '../../../../src/features/advice/explain/diagnosis/diagnosisPage';
import type { PartitionAnswer } from '../../../../src/features/advice/explain/partition/partition';
import { printPartition } from '../../../../src/features/advice/explain/partition/partitionPage';
import type { ExplainPrinter } from '../../../../src/features/advice/explain/printer';
import { causePhrase } from '../../../../src/sim/story/causeText';

/** The page of a partition, and then its other fields. */
export function partitionLines(answer: PartitionAnswer): string[] {
  const { writes, offline, preferred, reassignment, diagnoses } = answer;
  const { minIsr, isTopics, ...ofWrites } = writes;
  return [
    ...printed((printer) => printPartition(printer, answer)),
    ...fieldLines({
      writes: ofWrites,
      offline,
      preferred: preferred && { could: preferred.could, hasController: preferred.hasController },
      'reassignment.recovery': reassignment?.recovery,
    }),
    ...diagnoses.flatMap(diagnosisFields),
  ];
}

export function diagnosisLines(diagnoses: readonly Diagnosis[]): string[] {
  if (diagnoses.length === 0) return ['no diagnosis'];
  return diagnoses.flatMap((each) => [
    ...printed((printer) => printDiagnoses(printer, [each])).map((line) => line.slice(2)),
    ...diagnosisFields(each),
  ]);
}

function diagnosisFields({ kind, subject, endsAtMs, causes, repairs }: Diagnosis): string[] {
  const fields = {
    subject,
    endsAtMs,
    causes: causes.map((cause) => [cause.kind, ...cause.nodes].join(' ')),
    repairs: repairs.map((repair) => repair.kind),
  };
  return fieldLines({ [kind]: fields });
}

/** A sentence has one line. The date and the options of a topic's creation are left out. */
function printed(print: (printer: ExplainPrinter) => void): string[] {
  const lines: string[] = [];
  const printer: Partial<ExplainPrinter> = {
    printText: (text, indent = 0) => lines.push(' '.repeat(indent) + english(text)),
    printHeading: (text) => lines.push(english(text)),
    printCommands: (commands, indent = 2) => lines.push(...commands.map((each) => `${' '.repeat(indent)}$ ${each}`)),
    printEvent: ({ timeMs, subject, what, cause }) =>
      lines.push(`  ${timeText(timeMs)} ${subject}: ${what} (${english(causePhrase(cause))})`),
  };
  print(printer as ExplainPrinter);
  return lines.map((line) => line.replace(/2026-01-01 (\S+) UTC/g, '$1').replace(/(\(by kafka-(?!lab)\S+) .*/, '$1)'));
}

function fieldLines(fields: object): string[] {
  return Object.entries(fields).flatMap(([name, value]) => (value ? `json ${name}: ${valueText(value)}` : []));
}

/** A true field shows only its name. False and empty fields are left out. */
function valueText(value: unknown): string {
  if (typeof value !== 'object' || value === null) return String(value);
  if (Array.isArray(value)) return `[${value.map(itemText).join(', ')}]`;
  return Object.entries(value)
    .filter(([, field]) => field !== false && field !== undefined && field?.length !== 0)
    .map(([name, field]) =>
      field === true ? name : `${name} ${name === 'endsAtMs' ? endText(field) : itemText(field)}`,
    )
    .join(', ');
}

function itemText(value: unknown): string {
  if (Array.isArray(value)) return isCommand(value) ? value.join(' ') : valueText(value);
  return typeof value === 'object' && value !== null ? `{${valueText(value)}}` : String(value);
}

const isCommand = ([first]: readonly unknown[]) => typeof first === 'string' && /^(?:kafka|zookeeper)-/.test(first);

function endText(ms: number | null): string {
  return ms === null ? 'null' : timeText(ms).split(' ')[1]!;
}
