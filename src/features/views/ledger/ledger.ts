import { partitionText } from '../../../base/protocol/topicPartition';
import { acksText } from '../../../base/text/acksText';
import { wrapLine } from '../../../base/text/columns';
import { printEnvelope } from '../../../base/text/envelope';
import {
  countPhrase,
  english,
  fixedCommand,
  joinPhrases,
  type Phrase,
  type Translator,
} from '../../../base/text/phrase';
import type { Topic } from '../../../sim/model/cluster';
import {
  DamagedRecords,
  hasVanished,
  type LossEvent,
  missedLeader,
  type RecordWithFate,
  type RefusedWrite,
} from '../../../sim/model/ledger';
import type { RetryEffect } from '../../../sim/model/records';
import type { StoredCluster } from '../../../sim/model/storedCluster';
import { isInternalTopic } from '../../../sim/model/topicNames';
import { dropPhrase, lossPhrase, neededEvents } from '../../../sim/story/lossText';
import { type Selection, selectionOf, selects } from '../../common/command/arguments/selection';
import type { TopicPattern } from '../../common/command/arguments/topicPattern';
import { type CliContext, CliRefusal } from '../../common/command/context';
import { printHintLine, showsHints } from '../../common/command/hints/hint';
import { type Canvas, terminalCanvas } from '../../common/command/printing/canvas';
import type { FormatOption } from '../../common/command/printing/output';
import { recordText } from '../../common/command/printing/recordText';
import { commandWith, drawnToFit, freeRows } from '../../common/command/printing/scrolling';
import { staleLeaders, staleLeaderTexts } from '../../common/findings/staleLeaders';
import { mostUrgent } from '../status/draw';
import { isProblemEntry, type LedgerEntry, type SentRecords, type TranslatedLoss } from './ledgerLines';
import { NotableEntries, recordRows } from './ledgerScreen';
import { whyKillLostNothing } from './luckyKill';

/** The counts of one topic. `--format json` prints these fields. */
interface TopicSummary {
  readonly topic: string;
  /** Set if the counts are only of this partition. */
  readonly partition?: number;
  records: number;
  acknowledged: number;
  lost: number;
  refused: number;
  /** The elections, lost disks and moves that removed records, each one once. */
  lostBy: readonly TranslatedLoss[];
  /** The records that were sent with acks=0 and are not in the topic. This field and the next ones are never 0. */
  missingWithAcks0?: { readonly records: number; readonly reasons: readonly MissingReason[] };
  /** The records in the log that a retry has doubled or reordered. */
  doubled?: number;
  reordered?: number;
}

interface MissingReason {
  readonly records: number;
  readonly what: string;
}

export interface LedgerOptions extends FormatOption {
  readonly all?: boolean;
  readonly summary?: boolean;
  readonly problems?: boolean;
}

/** `kafka-lab ledger` */
export async function printLedger(
  context: CliContext,
  pattern: TopicPattern | undefined,
  options: LedgerOptions,
): Promise<void> {
  const canvas = await terminalCanvas(context);
  const translate = options.format === 'json' ? english : canvas.translate;
  context.open().read((view) => {
    const summaries: TopicSummary[] = [];
    const selection = pattern && selectionOf(view, pattern);
    const topics = topicsOf(view, selection);
    const partition = selection?.partition?.partition;
    // A stale leader does not know that it was replaced. That can happen only while a link is cut.
    const suspects = view.cuts().length > 0 ? topics.flatMap((each) => view.partitions(each)) : [];
    const stale = staleLeaders(
      view,
      suspects.filter((each) => !selection || selects(selection, each)),
    );
    const sent = selected(sentRecords(view, topics, summaries, translate, partition), options);
    const entriesOf = (each: SentRecords): readonly LedgerEntry[] =>
      'entry' in each
        ? [each.entry]
        : [...requireIntact(() => view.ledger.recordsOf(each.run))].map((record) =>
            writtenEntry(record, each.retry, translate),
          );
    const entries = allEntries(sent, entriesOf);
    const deletedTopics = (pattern ? [] : view.ledger.lossesOfDeletedTopics()).map((each) => ({
      ...each,
      lostBy: each.lostBy.map((loss) => translateLoss(loss, translate)),
    }));
    if (options.format === 'json')
      return printEnvelope(context.print, 'ledger', {
        ...(!options.summary && { records: entries }),
        topics: completedSummaries(sent, summaries),
        ...(deletedTopics.length > 0 && { deletedTopics }),
        ...(stale.length > 0 && { staleLeaders: stale }),
      });
    const closingLines = () => {
      const { paint } = canvas;
      const lines = deletedTopics.map(({ topic, lost, lostBy }) => {
        const causes = joinPhrases(lossTexts(lostBy, canvas)) ?? '';
        return paint.bad(translate(['{0} (deleted topic): {1} lost: {2}', topic, lost, causes]));
      });
      for (const text of staleLeaderTexts(stale)) lines.push(paint.bad(translate(text)));
      if (summaries.length + deletedTopics.length === 0) lines.push(translate(['There are no topics yet.']));
      return lines;
    };
    const luckyKillHint = (): string | undefined => {
      if (!showsHints(context.streams) || summaries.some(({ lost }) => lost > 0)) return undefined;
      const hint = topics.map((topic) => whyKillLostNothing(view, topic)).find(Boolean);
      return hint && translate(hint);
    };
    const isFitted = !options.all && !options.summary && Number.isFinite(freeRows(context));
    const notable = isFitted ? new NotableEntries(sent, entriesOf, freeRows(context)) : undefined;
    if (!notable) printWhole(context, options.summary ? [] : entries, completedSummaries(sent, summaries), canvas);
    const [closing, hint] = [closingLines(), luckyKillHint()];
    const lines = notable ? oneScreen(context, notable, summaries, { closing, hint }, canvas) : closing;
    for (const line of lines) context.out(line);
    if (hint) printHintLine(context.streams, hint);
  });
}

function printWhole(
  context: CliContext,
  entries: Iterable<LedgerEntry>,
  summaries: Iterable<TopicSummary>,
  canvas: Canvas,
): void {
  let hasRows = false;
  for (const line of recordRows(entries, canvas)) {
    context.out(line);
    hasRows = true;
  }
  if (hasRows) context.out('');
  for (const summary of summaries) for (const text of summaryTexts(summary, canvas)) context.out(text);
}

/** The counts of the topics get up to a third of the screen, and the records get the rest. */
function oneScreen(
  context: CliContext,
  entries: NotableEntries,
  summaries: readonly TopicSummary[],
  { closing, hint }: { readonly closing: readonly string[]; readonly hint: string | undefined },
  canvas: Canvas,
): readonly string[] {
  const { paint, translate } = canvas;
  const listed = mostUrgent(summaries, Math.ceil(freeRows(context) / 3), urgencyOf);
  const end = [...listed.flatMap((summary) => [...summaryTexts(summary, canvas)]), ...closing];
  // The hint follows on standard error, and needs its rows too.
  const reserved = hint ? [`kafka-lab: ${hint}`] : [];
  const screen = drawnToFit(context, entries.count, (shownCount) => {
    const lines = [...recordRows(entries.first(shownCount), canvas)];
    const unlisted: Phrase[] = [];
    if (shownCount < entries.count) unlisted.push(countPhrase(entries.count - shownCount, 'record'));
    if (listed.length < summaries.length) unlisted.push(countPhrase(summaries.length - listed.length, 'topic'));
    const counts = joinPhrases(unlisted, '{0}, {1}');
    if (counts)
      lines.push(paint.faint(translate(['Not listed: {0}. See all: {1}', counts, commandWith(context, '--all')])));
    return [...lines, ...(lines.length > 0 ? [''] : []), ...end, ...reserved];
  });
  return screen.slice(0, screen.length - reserved.length);
}

function urgencyOf({ lost, refused, missingWithAcks0, doubled, reordered, records }: TopicSummary): number {
  if (lost > 0) return 3;
  if (refused > 0 || missingWithAcks0 || doubled || reordered) return 2;
  return records > 0 ? 1 : 0;
}

function* selected(all: Iterable<SentRecords>, { problems }: LedgerOptions): Iterable<SentRecords> {
  for (const each of all) if (!problems || isProblemEntry('entry' in each ? each.entry : each.run)) yield each;
}

function* allEntries(
  all: Iterable<SentRecords>,
  entriesOf: (each: SentRecords) => readonly LedgerEntry[],
): Iterable<LedgerEntry> {
  for (const each of all) yield* entriesOf(each);
}

/** `sentRecords` fills `summaries` while it yields records. So this reads the remaining ones first. */
function* completedSummaries(sent: Iterable<SentRecords>, summaries: readonly TopicSummary[]): Iterable<TopicSummary> {
  for (const _ of sent);
  yield* summaries;
}

function topicsOf(view: StoredCluster, selection: Selection | undefined): readonly Topic[] {
  return view.topics().filter(({ name }) => (selection ? selection.matches(name) : !isInternalTopic(name)));
}

/** Yields the records of topics in runs. After a topic's last record, it adds the topic to `summaries`. */
function* sentRecords(
  view: StoredCluster,
  topics: readonly Topic[],
  summaries: TopicSummary[],
  translate: Translator,
  partition: number | undefined,
): Iterable<SentRecords> {
  for (const topic of topics) {
    const summary: TopicSummary = { topic: topic.name, records: 0, acknowledged: 0, lost: 0, refused: 0, lostBy: [] };
    /** Losses by text and time. An election can affect many partitions, but is listed once. */
    const lostBy = new Map<string, TranslatedLoss>();
    const missing = new Map<string, number>();
    const countMissing = (what: string, count = 1) => missing.set(what, (missing.get(what) ?? 0) + count);
    const retryEffects = view.ledger.retryEffects(topic);
    for (const run of requireIntact(() => view.ledger.fateRuns(topic, partition))) {
      const { fate, batch, count, vanishedBy } = run;
      if (fate === 'lost') summary.lost += count;
      const loss = run.lostBy && translateLoss(run.lostBy, translate);
      if (loss && !lostBy.has(loss.what + loss.timeMs)) lostBy.set(loss.what + loss.timeMs, loss);
      if (hasVanished(run)) {
        const reasons: readonly Phrase[] = vanishedBy
          ? neededEvents(vanishedBy).map(lossPhrase)
          : [['no leader has it']];
        countMissing(reasons.map(translate).join('; '), count);
      }
      const retry = ['committed', 'waiting'].includes(fate) ? retryEffects.get(batch.record) : undefined;
      summary.records += count;
      if (batch.isAcknowledged) summary.acknowledged += count;
      if (retry) summary[retry] = (summary[retry] ?? 0) + count;
      yield { run, retry };
    }
    for (const refused of view.ledger.refusedWrites(topic)) {
      if (partition !== undefined && refused.partition !== partitionText({ topic: topic.name, partition })) continue;
      if (!missedLeader(refused.refusal)) summary.refused++;
      if (refused.refusal.acks === 0) countMissing(translate(dropPhrase(refused.refusal)));
      yield { entry: refusedEntry(topic, refused, translate) };
    }
    const reasons = [...missing].map(([what, records]) => ({ records, what }));
    const records = reasons.reduce((sum, each) => sum + each.records, 0);
    summaries.push({
      ...summary,
      ...(partition !== undefined && { partition }),
      lostBy: [...lostBy.values()],
      ...(records > 0 && { missingWithAcks0: { records, reasons } }),
    });
  }
}

/** @throws CliRefusal if the file is damaged */
function* requireIntact<Item>(read: () => Iterable<Item>): Iterable<Item> {
  try {
    yield* read();
  } catch (error) {
    if (!(error instanceof DamagedRecords)) throw error;
    throw new CliRefusal([
      '{0} is damaged at offset {1}: {2}. Find everything that is damaged: {3}',
      error.partition,
      error.offset,
      error.message,
      fixedCommand`kafka-lab verify`,
    ]);
  }
}

function writtenEntry(
  { partition, batch, record, heldBy, fate, transaction, lostBy, removedBy }: RecordWithFate,
  retry: RetryEffect | undefined,
  translate: Translator,
): LedgerEntry {
  const confirmedBy = batch.acks === -1 ? 'isr' : 'leader';
  return {
    value: recordText(partition.topic, record).value,
    partition: `${partition.topic}-${partition.partition}`,
    offset: record.offset,
    leaderEpoch: batch.leaderEpoch,
    acks: acksText(batch.acks),
    promised: batch.isAcknowledged ? confirmedBy : null,
    heldBy,
    fate,
    transaction,
    retry,
    // `lostBy` is an election or a lost disk. `takenBy` is an intended removal: retention, deletion or compaction.
    lostBy: lostBy && translateLoss(lostBy, translate),
    takenBy: removedBy && translateLoss(removedBy, translate),
  };
}

function refusedEntry(
  { name }: Topic,
  { partition, record, refusal }: RefusedWrite,
  translate: Translator,
): LedgerEntry {
  const isUnread = missedLeader(refusal) || refusal.error === 'NETWORK_EXCEPTION';
  return {
    value: recordText(name, record).value,
    partition,
    offset: null,
    leaderEpoch: null,
    acks: acksText(refusal.acks),
    promised: null,
    heldBy: [],
    fate: missedLeader(refusal) ? 'missing' : 'refused',
    error: isUnread ? translate(dropPhrase(refusal)) : refusal.error,
  };
}

function translateLoss({ alsoNeeded, election: _, ...loss }: LossEvent, translate: Translator): TranslatedLoss {
  const others = alsoNeeded?.map((other) => translateLoss(other, translate));
  return { ...loss, what: translate(loss.what), ...(others && { alsoNeeded: others }) };
}

function* summaryTexts(summary: TopicSummary, canvas: Canvas): Iterable<string> {
  const { paint, translate, columns } = canvas;
  const { refused, missingWithAcks0: missing, doubled, reordered } = summary;
  let text = verdictText(summary, canvas);
  if (refused > 0) text = translate(['{0}; {1} refused', text, refused]);
  if (doubled) text = translate(['{0}; {1} doubled by a retry', text, doubled]);
  if (reordered) text = translate(['{0}; {1} reordered by a retry', text, reordered]);
  if (!missing) return yield* columns === undefined ? [text] : wrapLine(text, columns);
  yield paint.bad(translate(['{0}; {1} sent with acks=0 and not in the topic:', text, missing.records]));
  for (const { records, what } of missing.reasons) yield `  ${translate(countPhrase(records, 'record'))}: ${what}`;
}

function lossTexts(losses: readonly TranslatedLoss[], canvas: Canvas): readonly string[] {
  const events = losses.flatMap((loss) => neededEvents(loss));
  return [...new Set(events.map((event) => canvas.translate(lossPhrase(event))))];
}

function verdictText(summary: TopicSummary, canvas: Canvas): string {
  const { paint, translate } = canvas;
  const { partition, records, acknowledged, lost, lostBy, missingWithAcks0 } = summary;
  const topic = partition === undefined ? summary.topic : partitionText({ topic: summary.topic, partition });
  const written = countPhrase(records, 'record');
  if (lost > 0) {
    const counts: Phrase = ['{0}: {1} written, {2} acknowledged, {3} lost', topic, written, acknowledged, lost];
    return paint.bad(translate(['{0}: {1}', counts, joinPhrases(lossTexts(lostBy, canvas)) ?? '']));
  }
  if (missingWithAcks0 && acknowledged === 0) return translate(['{0}: {1} written, 0 acknowledged', topic, written]);
  return translate(['{0}: {1} written, {2} acknowledged, none of these lost', topic, written, acknowledged]);
}
