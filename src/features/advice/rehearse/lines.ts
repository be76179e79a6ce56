import { durationPhrase, secondsPhrase } from '../../../base/text/durations';
import type { Sentence } from '../../../base/text/korean/sentences';
import { countPhrase, offeredCommand, type Phrase } from '../../../base/text/phrase';
import { brokersPhrase } from '../../../sim/story/basicEvents';
import type { Canvas } from '../../common/command/printing/canvas';
import { limitedTable, sentenceLines } from './layout';
import type { Outage } from './outages';
import { countsOf } from './ranking';
import { type BrokerLoss, hasInterruption, type Restart, type RollingRestart } from './trials';
import { paintIfSafe } from './verdict';

const maxRanges = 8;

/**
 * Partitions of a topic with the same outage. In an `Outage`:
 * - A duration of null means that the problem lasts until a broker returns.
 * - `waitsForDead` means that a dead broker stays in the ISR, because no controller can remove it.
 */
type OutageGroup = readonly [Outage, ...Outage[]];

/** What happens if brokers die: a summary, then a table that starts with the worst outage. */
export function* lossLines(loss: BrokerLoss, canvas: Canvas, showAll: boolean): Iterable<string> {
  const { brokers, hasController, outages } = loss;
  const { paint } = canvas;
  const { offline, belowMinIsr, waiting: withDeadBrokerInIsr, interrupted } = countsOf(outages);
  const report = (count: number, sentence: Sentence, colour = paint.bad) =>
    count > 0 ? sentenceLines(canvas, [sentence, countPhrase(count, 'partition')], colour) : [];
  const heading = brokers.length === 1 ? 'If broker {0} dies:' : 'If brokers {0} die:';
  yield* sentenceLines(canvas, [heading, brokers.join(', ')], paint.heading);
  if (!hasController)
    yield* sentenceLines(canvas, ['No controller is left that can elect leaders or change an ISR'], paint.bad);
  yield* report(offline, '{0} offline until a broker returns');
  yield* lostRecordLines(outages, canvas);
  yield* uncleanElectionLines(outages, canvas);
  yield* report(belowMinIsr, '{0} below min.insync.replicas: writes with acks=all fail until a broker returns');
  yield* report(withDeadBrokerInIsr, '{0} with a dead broker in the ISR: writes with acks=all time out');
  yield* report(interrupted, '{0} interrupted only temporarily', paint.warning);
  if (outages.length === 0) {
    yield* sentenceLines(canvas, ['No partition is interrupted'], paintIfSafe(loss.judgement, canvas));
    return;
  }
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
export function* restartLines(result: RollingRestart, canvas: Canvas, showAll: boolean): Iterable<string> {
  const { paint } = canvas;
  const { restarts, waitedMs, waitedFor, settledMs, catchUpMs, startFirst, resumeFirst, hasBetterOrder } = result;
  const idsOf = (some: readonly Restart[]) => some.map(({ broker }) => broker).join(', ');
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
  const harmless = restarts.filter(({ outages, losesController }) => outages.length === 0 && !losesController);
  if (harmless.length > 0)
    yield* sentenceLines(
      canvas,
      ['No further partition goes offline or under min ISR when these brokers restart: {0}', idsOf(harmless)],
      paintIfSafe(result.judgement, canvas),
    );
  for (const { broker, outages } of restarts.filter(({ outages }) => outages.length > 0)) {
    const count = countPhrase(outages.length, 'partition');
    yield* sentenceLines(canvas, ['Restart of broker {0}: {1} interrupted', broker, count], paint.warning);
  }
  const allOutages = restarts.flatMap(({ outages }) => outages);
  yield* lostRecordLines(allOutages, canvas);
  const behind = restarts.filter(({ staysBehind }) => staysBehind);
  if (behind.length > 0)
    yield* sentenceLines(
      canvas,
      ['These brokers do not return to all their ISRs after the restart: {0}. See: kafka-lab status', idsOf(behind)],
      paint.bad,
    );
  yield* uncleanElectionLines(allOutages, canvas);
  if (startFirst.length > 0)
    yield* sentenceLines(canvas, [
      'Some replicas are on brokers that are down. Brokers to start before the rolling restart: {0}',
      startFirst.join(', '),
    ]);
  if (resumeFirst) yield* sentenceLines(canvas, resumeText(resumeFirst));
  if (hasBetterOrder)
    yield* sentenceLines(canvas, [
      'Lagging brokers should restart earlier. Try: kafka-lab rehearse restart --safe-order',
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
  yield* limitedTable(head, rows, canvas, showAll);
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
    const key = fields.join(' ');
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
  const [{ withoutLeaderMs, belowMinIsrMs, isrSize, minIsr, waitsForDead, hasUncleanElection }] = group;
  const lost = group.reduce((sum, { lostRecords }) => sum + lostRecords, 0);
  const texts: Phrase[] = [];
  if (withoutLeaderMs === null) texts.push(['offline']);
  if (lost > 0) texts.push(['{0} lost after an acknowledgement', countPhrase(lost, 'record')]);
  if (withoutLeaderMs !== null && belowMinIsrMs === null) texts.push(['under min ISR: {0} < {1}', isrSize, minIsr]);
  if (hasUncleanElection && lost === 0) texts.push(['unclean election: records may be lost']);
  if (belowMinIsrMs) texts.push(['under min ISR for {0}', durationPhrase(belowMinIsrMs)]);
  if (waitsForDead) texts.push(['a dead broker stays in the ISR']);
  return texts.length === 0 ? '-' : paint.bad(texts.map(translate).join(', '));
}

function lostRecordLines(outages: readonly Outage[], canvas: Canvas): Iterable<string> {
  const { lostRecords } = countsOf(outages);
  const sentence: Phrase = ['{0} lost after an acknowledgement', countPhrase(lostRecords, 'record')];
  return lostRecords > 0 ? sentenceLines(canvas, sentence, canvas.paint.bad) : [];
}

function uncleanElectionLines(outages: readonly Outage[], canvas: Canvas): Iterable<string> {
  const { length } = outages.filter(({ hasUncleanElection, lostRecords }) => hasUncleanElection && lostRecords === 0);
  const sentence: Phrase = ['{0} with an unclean election: records may be lost', countPhrase(length, 'partition')];
  return length > 0 ? sentenceLines(canvas, sentence, canvas.paint.bad) : [];
}

/** The heading of `rehearse restart --safe-order`. It lists the brokers in the chosen order. */
export function orderLines({ restarts, judgement }: RollingRestart, canvas: Canvas): Iterable<string> {
  const ids = restarts.map(({ broker }) => broker).join(', ');
  let heading: Phrase = ['The best order that kafka-lab found: {0}', ids];
  if (judgement.verdict === 'safe') heading = ['A safe order: {0}', ids];
  else if (hasInterruption(restarts))
    heading = ['kafka-lab found no order without an interruption. The best order: {0}', ids];
  return sentenceLines(canvas, heading, canvas.paint.heading);
}
