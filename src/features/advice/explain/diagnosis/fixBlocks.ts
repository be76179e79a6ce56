import { parsePartitionName } from '../../../../base/protocol/topicPartition';
import { durationPhrase } from '../../../../base/text/durations';
import { countPhrase, type Phrase } from '../../../../base/text/phrase';
import { shellText } from '../../../../base/text/shell';
import type { ForecastLine } from '../../../views/description/forecastText';
import type { PlanKind } from '../options';
import { lossText, valueText } from '../partition/newLeader';
import type { ExplainPrinter } from '../printer';
import { blockIndent } from '../printer';
import { protectionTexts, repairLossTexts } from '../repairs/outcome';
import { planFile } from '../repairs/reassignmentPlans';
import type { Repair } from '../repairs/repair';
import type { Diagnosis } from './diagnosis';
import { isTouchedBy } from './suspects';
import { troubleList } from './troubles';

/** How much of a diagnosis is printed. */
export interface DiagnosisDetail {
  /** All fixes, and not only the best one without a loss and the best one with a loss. */
  readonly isWhole: boolean;
  /** The notes appear also if it is not whole. */
  readonly showsNotes?: boolean;
  /** The nodes that are down share one row. */
  readonly groupsRows?: boolean;
  /** A fix with many rows of commands shows this command in their place. */
  readonly insteadOfLongFix?: Phrase | undefined;
  /** A window that is very low has only the best fix, and only the first obstacle. */
  readonly maxFixes?: number;
  readonly maxReasons?: number;
  /** The obstacle shares a row with its heading. The one fix does not name the other troubles that it ends. */
  readonly isTerse?: boolean;
  /** What the page's description expects of the partitions. Missing if the page has no description. */
  readonly forecast?: { readonly lines: readonly ForecastLine[]; readonly knownUntilMs: number };
  readonly maxForecastLines?: number;
  /** The brokers whose whole state the page has drawn. */
  readonly drawnIds?: readonly number[];
  /** Nothing above the obstacles says which partition they are about. */
  readonly namesSubject?: boolean;
}

export const topicOf = ({ subject }: Diagnosis): string => parsePartitionName(subject)!.topic;

/** A fix with more rows of commands, such as a long plan, would push everything else off a screen. */
const maxCommandRows = 8;
/** Two rows. The user gets a longer plan from a command. */
const maxPlanLength = 130;
/** A title names up to this many lost records by their values. */
const maxNamedRecords = 2;

const riskyKinds: readonly Repair['kind'][] = ['broker-settings', 'fewer-replicas', 'lower-min-isr', 'acks-1'];

const lostBy = ({ newLeader, price }: Repair): number => (newLeader?.lostCount ?? 0) + (price?.lostRecords ?? 0);

/** Whether a fix makes a later loss likelier, or may lose records that a copy does not have. */
const isRisky = ({ kind, isSafe, newLeader }: Repair): boolean =>
  (!isSafe && riskyKinds.includes(kind)) || newLeader?.mayLoseRealRecords === true;

const hasLoss = (repair: Repair): boolean =>
  lostBy(repair) > 0 || isRisky(repair) || repair.outcome?.deletedCopies !== undefined;

/**
 * The best fix without a loss, and the best one with a loss. "Why" invites the user to bring back what it names, so a
 * loss by such a return is left out last.
 */
function bestFixes(repairs: readonly Repair[], { maxFixes, isTerse }: DiagnosisDetail): readonly Repair[] {
  const bestTwo = [repairs.find((each) => !hasLoss(each)), repairs.find(hasLoss)];
  const best = repairs.filter((each) => bestTwo.includes(each)).slice(0, maxFixes);
  return repairs.filter((each) => best.includes(each) || (each.kind === 'restore' && hasLoss(each) && !isTerse));
}

export function printFixes(printer: ExplainPrinter, diagnosis: Diagnosis, detail: DiagnosisDetail): void {
  const { isWhole, insteadOfLongFix, drawnIds = [] } = detail;
  const bystanders = detail.isTerse ? [] : (diagnosis.page?.bystanders ?? []);
  const unnamed = bystanders.filter(({ nodes: [id] }) => !drawnIds.includes(id!));
  for (const repair of isWhole ? diagnosis.repairs : bestFixes(diagnosis.repairs, detail)) {
    const { outcome } = repair;
    printer.beginBlock();
    printer.printPainted(titleOf(repair, diagnosis), hasLoss(repair) ? 'warning' : 'good');
    const printCommands = (page: ExplainPrinter): void => page.printCommands(fixLines(repair, diagnosis), blockIndent);
    if (insteadOfLongFix && printer.rowsOf(printCommands) > maxCommandRows)
      printer.printText(['Its commands are long. See them: {0}', insteadOfLongFix], blockIndent);
    else printCommands(printer);
    for (const { text } of unnamed.filter((each) => isTouchedBy(repair.commands, each)))
      printer.printText(['It also ends this: {0}.', text], blockIndent);
    for (const text of costTexts(repair, diagnosis)) printer.printPainted(text, 'bad', blockIndent);
    // The title of a risky fix says that it protects less.
    if (outcome && (isWhole || !isRisky(repair)))
      for (const text of protectionTexts(outcome)) printer.printPainted(text, 'warning', blockIndent);
    const titleSaysAll = diagnosis.kind === 'small-isr' && !repair.text && repair.afterwards?.tone === 'good';
    if (!titleSaysAll) printAfterwards(printer, repair);
  }
}

export function printAfterwards(printer: ExplainPrinter, { afterwards }: Pick<Repair, 'afterwards'>): void {
  if (afterwards) printer.printPainted(['Then: {0}', afterwards.text], afterwards.tone, blockIndent);
}

function fixLines(repair: Repair, { subject }: Diagnosis): readonly string[] {
  if ((repair.plan?.length ?? 0) <= maxPlanLength) return commandLines(repair);
  const kind: PlanKind = repair.kind === 'more-replicas' ? repair.kind : 'replace-replicas';
  const printing = shellText([
    'kafka-lab',
    'explain',
    '--plan',
    kind,
    ...(subject.startsWith('-') ? ['--'] : []),
    subject,
  ]);
  return [`${printing} > ${planFile}`, ...repair.commands.map(shellText)];
}

export function commandLines({ commands, plan }: Pick<Repair, 'commands' | 'plan'>): readonly string[] {
  return [...(plan ? [`echo '${plan}' > ${planFile}`] : []), ...commands.map(shellText)];
}

/** The values of the lost records, if they are few, and say all. */
function namedLoss(repair: Repair): string | undefined {
  const lost = repair.newLeader?.lost ?? [];
  const saysAll = lost.length === lostBy(repair) && lost.every(({ isAcknowledged, owner }) => isAcknowledged && !owner);
  return saysAll && lost.length <= maxNamedRecords ? lost.map(({ value }) => valueText(value)).join(', ') : undefined;
}

function titleOf(repair: Repair, diagnosis: Diagnosis): Phrase {
  const { kind, newLeader, outcome } = repair;
  const result = resultOf(repair, diagnosis);
  if (lostBy(repair) > 0)
    return ['Fix that loses {0}: {1}', namedLoss(repair) ?? countPhrase(lostBy(repair), 'record'), result];
  if (isRisky(repair)) return ['Fix that can lose records: {0}', result];
  if (outcome?.lostByWaiting || outcome?.deletedCopies || newLeader?.isInCopy || kind === 'reset-offset')
    return ['Fix: {0}', result];
  return [newLeader?.hasEarlierLoss ? 'Fix without a further loss: {0}' : 'Fix without a loss: {0}', result];
}

const results: Partial<Record<Diagnosis['kind'], Phrase>> = {
  'no-writes': ['writes work again'],
  'small-isr': ['the replicas are in sync again'],
  'waiting-move': ['the reassignment ends'],
};

function resultOf({ text, newLeader, waitMs = 0 }: Repair, { kind }: Diagnosis): Phrase {
  if (text) return text;
  const result: Phrase = newLeader ? ['broker {0} leads', newLeader.leader] : (results[kind] ?? ['the problem ends']);
  return waitMs < 1000 ? result : ['{0} after {1}', result, durationPhrase(waitMs)];
}

function* costTexts(repair: Repair, diagnosis: Diagnosis): Iterable<Phrase> {
  const { newLeader, price, outcome } = repair;
  if (newLeader?.mayLoseRealRecords) yield ['An imported cluster cannot know how many acknowledged records it loses.'];
  else if (newLeader?.isInCopy) yield ['That broker has all committed records, unless its disk has lost some.'];
  if (newLeader?.lostCount && namedLoss(repair) === undefined) yield lossText(newLeader, topicOf(diagnosis));
  if (newLeader && price?.lostRecords) yield ['Other partitions lose {0}.', countPhrase(price.lostRecords, 'record')];
  if (outcome) yield* repairLossTexts(outcome);
  if (outcome?.meanwhile) yield ['Meanwhile: {0}.', troubleList(outcome.meanwhile)];
}
