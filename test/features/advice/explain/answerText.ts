// The JSON of `explain`, as short text.
import { english } from '../../../../src/base/text/phrase';
import { timeText } from '../../../../src/base/text/timeText';
import type { Diagnosis } from '../../../../src/features/advice/explain/diagnosis/diagnosis';
import { printDiagnoses } from '../../../../src/features/advice/explain/diagnosis/diagnosisPage';
import type { PartitionAnswer } from '../../../../src/features/advice/explain/partition/partition';
import type { ExplainPrinter } from '../../../../src/features/advice/explain/printer';

/** The page of a partition, and then the fields that only its JSON has. */
export function partitionLines(page: readonly string[], answer: PartitionAnswer): string[] {
  const { writes, offline, preferred, reassignment, diagnoses } = answer;
  const { minIsr, isTopics, ...ofWrites } = writes;
  return [
    ...page.filter((line) => !/^(?: {2}2026-01-01 UTC)?$/.test(line)).map(shortened),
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
    ...printed((printer) => printDiagnoses(printer, [each], true)),
    ...diagnosisFields(each),
    ...[{ kind: 'waiting', outcome: each.outcome }, ...each.repairs].flatMap(outcomeFields),
  ]);
}

function outcomeFields({ kind, outcome }): string[] {
  if (!outcome) return [];
  const { remaining, worse, faults } = outcome;
  const troubles = (all) => all.map((each) => `${each.partition} ${each.kind}`);
  const fields = { remaining: troubles(remaining), worse: troubles(worse), faults: faults.slice(0, 3) };
  return Object.values(fields).flat().length > 0 ? fieldLines({ [`after ${kind}`]: fields }) : [];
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

/** A sentence has one line. */
function printed(print: (printer: ExplainPrinter) => void): string[] {
  const lines: string[] = [];
  const printer: Partial<ExplainPrinter> = {
    printText: (text, indent = 0) => lines.push(' '.repeat(indent) + english(text)),
    printPainted: (text, _, indent = 0) => lines.push(' '.repeat(indent) + english(text)),
    printClause: (text, indent) => lines.push(' '.repeat(indent) + english(text)),
    beginBlock: (title) => title && lines.push(english(title)),
    printCommands: (commands, indent = 2) => lines.push(...commands.map((each) => `${' '.repeat(indent)}$ ${each}`)),
  };
  print(printer as ExplainPrinter);
  return lines.map(shortened);
}

/** Without the date, and without the options of a topic's creation. */
function shortened(line: string): string {
  return line.replace(/2026-01-01 (\S+) UTC/g, '$1').replace(/( \$ kafka-topics) .*/, '$1');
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
