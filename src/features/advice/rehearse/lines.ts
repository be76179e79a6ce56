import { durationPhrase, secondsPhrase } from '../../../base/text/durations';
import { countPhrase, fixedCommand, offeredCommand, type Phrase } from '../../../base/text/phrase';
import { brokersPhrase } from '../../../sim/story/basicEvents';
import { deliveryTimeoutMs } from '../../common/command/cluster/deliveryTimeout';
import type { Canvas } from '../../common/command/printing/canvas';
import { summaryLines } from './findings';
import { lossHappenings, restartHappenings } from './happenings';
import { limitedTable, sentenceLines } from './layout';
import type { Outage } from './outages';
import type { BrokerLoss, Restart, RollingRestart } from './trials';

const maxRanges = 8;

/**
 * Partitions of a topic with the same outage. In an `Outage`:
 * - A duration of null means that the problem lasts until a broker returns.
 * - `waitsForDead` means that a dead broker stays in the ISR, because no controller can remove it.
 */
type OutageGroup = readonly [Outage, ...Outage[]];

/** What happens if brokers die: a summary, then a table that starts with the worst outage. */
export function* lossLines(loss: BrokerLoss, canvas: Canvas, showAll: boolean): Iterable<string> {
  const { controllers, outages, findings } = loss;
  yield* summaryLines(lossHappenings(loss), findings, canvas);
  if (controllers)
    yield* sentenceLines(canvas, ['These controllers die with the machines of the rack: {0}', controllers.join(', ')]);
  if (outages.length === 0) return;
  yield '';
  const head: readonly Phrase[] = [['Topic'], ['Partition ids'], ['Without a leader'], ['Next leader'], ['Problem']];
  const rows = groupOutages(outages).map((group) => [
    group[0].topic,
    partitionRangesText(group, canvas),
    durationText(group[0].withoutLeaderMs, canvas),
    [...new Set(group.flatMap(({ nextLeader }) => nextLeader ?? []))].sort((one, other) => one - other).join(', ') ||
      '-',
    problemText(group, canvas),
  ]);
  yield* limitedTable(head, rows, canvas, showAll);
}

/** What is interrupted while the brokers restart one after another. */
export function* restartLines(
  result: RollingRestart,
  canvas: Canvas,
  { all = false, safeOrder }: { readonly all?: boolean; readonly safeOrder?: boolean },
): Iterable<string> {
  const { restarts, waitedMs, waitedFor, settledMs, catchUpMs, startFirst, resumeFirst, hasBetterOrder } = result;
  const idsOf = (some: readonly Restart[]) => some.map(({ broker }) => broker).join(', ');
  yield* summaryLines(restartHappenings(result), result.findings, canvas);
  if (safeOrder) yield* sentenceLines(canvas, ['The best order that kafka-lab found: {0}', idsOf(restarts)]);
  if (waitedFor?.inSyncMs !== undefined)
    yield* sentenceLines(canvas, [
      'In sync again after {0}: {1}. An earlier stop can interrupt more partitions. The restarts begin after {2}.',
      durationPhrase(waitedFor.inSyncMs),
      brokersPhrase(waitedFor.brokers),
      durationPhrase(waitedFor.durationMs),
    ]);
  else if (waitedMs > 0)
    yield* sentenceLines(canvas, [
      'The restarts begin after {0}, when the throttled replicas have caught up',
      durationPhrase(waitedMs),
    ]);
  else if (waitedFor)
    yield* sentenceLines(canvas, [
      'The restarts begin after {0}, with {1} in sync again. An earlier stop can interrupt more partitions.',
      durationPhrase(waitedFor.durationMs),
      brokersPhrase(waitedFor.brokers),
    ]);
  else if (settledMs !== undefined)
    yield* sentenceLines(canvas, [
      'The restarts begin after {0}, when the cluster has settled. An earlier stop can interrupt more partitions.',
      durationPhrase(settledMs),
    ]);
  if (startFirst.length > 0)
    yield* sentenceLines(canvas, [
      'Some replicas are on brokers that are down. Brokers to start before the rolling restart: {0}',
      startFirst.join(', '),
    ]);
  if (resumeFirst) yield* sentenceLines(canvas, resumeText(resumeFirst));
  if (hasBetterOrder)
    yield* sentenceLines(canvas, [
      'Lagging brokers should restart earlier. Try: {0}',
      fixedCommand`kafka-lab rehearse restart --safe-order`,
    ]);
  const waiting = restarts.filter(({ hasWaited }) => hasWaited);
  if (catchUpMs && waiting.length > 0)
    yield* sentenceLines(canvas, [
      waiting.length === restarts.length
        ? 'After each start, the rehearsal waits {0} for the broker to catch up. You must wait for full ISRs too.'
        : 'The rehearsal waits {0} for these brokers to catch up after a start: {1}. You must wait for full ISRs too.',
      durationPhrase(catchUpMs),
      idsOf(waiting),
    ]);
  const longestMs = Math.max(...restarts.map(({ durationMs }) => durationMs));
  yield* sentenceLines(canvas, [
    'A simulated restart takes up to {0}. If your real brokers restart more slowly, the interruptions are longer.',
    secondsPhrase(longestMs),
  ]);
  const rows = restarts.flatMap(({ broker, outages }) =>
    groupOutages(outages).map((group) => [
      String(broker),
      group[0].topic,
      partitionRangesText(group, canvas),
      durationText(group[0].withoutLeaderMs, canvas),
      durationText(group[0].belowMinIsrMs, canvas),
    ]),
  );
  if (rows.length === 0) return;
  yield '';
  const head: readonly Phrase[] = [
    ['Broker'],
    ['Topic'],
    ['Partition ids'],
    ['Without a leader'],
    ['Below min.insync.replicas'],
  ];
  yield* limitedTable(head, rows, canvas, all);
}

export function resumeText(frozenIds: readonly number[]): Phrase {
  const command = offeredCommand('recovery', ['fault', 'resume', ...frozenIds]);
  return ['Some replicas are on paused brokers. Before the rolling restart, run: {0}', command];
}

/** Groups the partitions of a topic that have the same outage. The groups keep the order of the input. */
function groupOutages(outages: readonly Outage[]): readonly OutageGroup[] {
  const groups = new Map<string, [Outage, ...Outage[]]>();
  for (const outage of outages) {
    const { topic, withoutLeaderMs, belowMinIsrMs, isrSize, waitsForDead, lostRecords, hasUncleanElection } = outage;
    const fields = [topic, withoutLeaderMs, belowMinIsrMs, isrSize, waitsForDead, lostRecords > 0, hasUncleanElection];
    const key = [...fields, outage.overdueWaitMs].join(' ');
    const group = groups.get(key);
    if (group) group.push(outage);
    else groups.set(key, [outage]);
  }
  return [...groups.values()];
}

/** "0-2, 5": the numbers of partitions. If there are many ranges, only the first ones are listed. */
function partitionRangesText(group: OutageGroup, { translate }: Canvas): string {
  const ranges: [first: number, last: number][] = [];
  for (const number of group.map(({ partition }) => partition).sort((one, other) => one - other)) {
    const range = ranges.at(-1);
    if (range?.[1] === number - 1) range[1] = number;
    else ranges.push([number, number]);
  }
  const shownRanges = ranges.slice(0, maxRanges);
  const text = shownRanges.map(([first, last]) => (first === last ? String(first) : `${first}-${last}`)).join(', ');
  const omittedCount = group.length - shownRanges.reduce((sum, [first, last]) => sum + last - first + 1, 0);
  return omittedCount > 0 ? `${text} ${translate(['... {0} more', omittedCount])}` : text;
}

function durationText(ms: number | null, { paint, translate }: Canvas): string {
  if (ms === null) return paint.bad(translate(['until a broker returns']));
  return ms === 0 ? '-' : paint.warning(translate(durationPhrase(ms)));
}

function problemText(group: OutageGroup, { paint, translate }: Canvas): string {
  const [{ withoutLeaderMs, belowMinIsrMs, isrSize, minIsr, waitsForDead, hasUncleanElection, overdueWaitMs }] = group;
  const lost = group.reduce((sum, { lostRecords }) => sum + lostRecords, 0);
  const texts: Phrase[] = [];
  if (withoutLeaderMs === null) texts.push(['offline']);
  if (lost > 0) texts.push(['{0} lost after an acknowledgement', countPhrase(lost, 'record')]);
  if (withoutLeaderMs !== null && belowMinIsrMs === null) texts.push(['under min ISR: {0} < {1}', isrSize, minIsr]);
  if (hasUncleanElection && lost === 0) texts.push(['unclean election: records may be lost']);
  if (belowMinIsrMs) texts.push(['under min ISR for {0}', durationPhrase(belowMinIsrMs)]);
  if (waitsForDead) texts.push(['a dead broker stays in the ISR']);
  if (overdueWaitMs) texts.push(['producers give up after {0}', durationPhrase(deliveryTimeoutMs)]);
  return texts.length === 0 ? '-' : paint.bad(texts.map(translate).join(', '));
}
