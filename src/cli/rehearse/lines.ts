import { wrapped } from '../../text/columns';
import { counted, type Phrase } from '../../text/phrase';
import { tableLines } from '../../text/table';
import type { Canvas } from '../overview/canvas';
import { secondsText } from '../overview/draw';
import type { Outage } from './outages';
import { countsOf } from './ranking';
import type { Loss, RollingRestart } from './trials';

/** Lines of a table that are printed without `--all`. */
const listedAtMost = 60;
/** Ranges of partition numbers that one line names. */
const rangesAtMost = 8;

/** Partitions of a topic that have the same outage. */
type Alike = readonly [Outage, ...Outage[]];

/** What happens if brokers die: a summary, then a table, the worst first. */
export function* lossLines(loss: Loss, canvas: Canvas, isWhole: boolean): Iterable<string> {
  const { brokers, hasController, outages } = loss;
  const { paint, tell } = canvas;
  const { offline, belowMinIsr, waiting, interrupted, lostRecords } = countsOf(outages);
  const ids = brokers.join(', ');
  const texts = [
    paint.heading(tell([brokers.length === 1 ? 'If broker {0} dies:' : 'If brokers {0} die:', ids])),
    ...(hasController ? [] : [paint.bad(tell(['No controller is left that can elect leaders or change an ISR']))]),
    ...(offline > 0 ? [paint.bad(tell(['{0} offline until a broker returns', counted(offline, 'partition')]))] : []),
    ...(lostRecords > 0 ? [paint.bad(tell(['acknowledged records lost: {0}', lostRecords]))] : []),
    ...uncleanTexts(outages, canvas),
    ...(belowMinIsr > 0
      ? [
          paint.bad(
            tell([
              '{0} below min.insync.replicas: writes with acks=all fail until a broker returns',
              counted(belowMinIsr, 'partition'),
            ]),
          ),
        ]
      : []),
    ...(waiting > 0
      ? [
          paint.bad(
            tell(['{0} with a dead broker in the ISR: writes with acks=all time out', counted(waiting, 'partition')]),
          ),
        ]
      : []),
    ...(interrupted > 0
      ? [paint.warning(tell(['{0} interrupted only for a time', counted(interrupted, 'partition')]))]
      : []),
    ...(outages.length === 0 ? [paint.good(tell(['No partition is interrupted']))] : []),
  ];
  for (const text of texts) yield* folded(text, canvas);
  if (outages.length === 0) return;
  yield '';
  const head: readonly Phrase[] = [['Topic'], ['Partitions'], ['Without a leader'], ['Next leader'], ['Problem']];
  const rows = alikeOutages(outages).map((alike) => [
    alike[0].topic,
    numbersText(alike, canvas),
    durationText(alike[0].withoutLeaderMs, canvas),
    [...new Set(alike.flatMap(({ nextLeader }) => nextLeader ?? []))].sort((one, other) => one - other).join(', ') ||
      '-',
    problemText(alike, canvas),
  ]);
  yield* limitedTable(head, rows, canvas, isWhole);
}

/** What is interrupted while the brokers restart one after another. */
export function* restartLines(rolling: RollingRestart, canvas: Canvas, isWhole: boolean): Iterable<string> {
  const { paint, tell } = canvas;
  const { restarts, waitedMs, startFirst, hasBetterOrder } = rolling;
  if (waitedMs > 0)
    yield* folded(
      tell(['The restarts begin after {0}, when the throttled replicas have caught up', spanText(waitedMs)]),
      canvas,
    );
  const calm = restarts.filter(({ outages }) => outages.length === 0).map(({ broker }) => broker);
  if (calm.length > 0)
    yield* folded(paint.good(tell(['Nothing is interrupted by the restart of: {0}', calm.join(', ')])), canvas);
  for (const { broker, outages } of restarts)
    if (outages.length > 0)
      yield* folded(
        paint.warning(tell(['Restart of broker {0}: {1} interrupted', broker, counted(outages.length, 'partition')])),
        canvas,
      );
  const behind = restarts.filter(({ staysBehind }) => staysBehind).map(({ broker }) => broker);
  const advice = [
    ...(behind.length > 0
      ? [
          paint.bad(
            tell([
              'These brokers do not return to all their ISRs after the restart: {0}. See: kafka-lab status',
              behind.join(', '),
            ]),
          ),
        ]
      : []),
    ...uncleanTexts(
      restarts.flatMap(({ outages }) => outages),
      canvas,
    ),
    ...(startFirst.length > 0
      ? [tell(['Partitions lack replicas on dead brokers. Start these first: {0}', startFirst.join(', ')])]
      : []),
    ...(hasBetterOrder
      ? [tell(['Lagging brokers should restart earlier. Try: kafka-lab rehearse restart --safe-order'])]
      : []),
  ];
  for (const text of advice) yield* folded(text, canvas);
  const longestMs = Math.max(...restarts.map(({ durationMs }) => durationMs));
  yield* folded(
    tell(['A restart takes up to {0} here. If yours takes longer, so do the interruptions.', secondsText(longestMs)]),
    canvas,
  );
  const rows = restarts.flatMap(({ broker, outages }) =>
    alikeOutages(outages).map((alike) => [
      String(broker),
      alike[0].topic,
      numbersText(alike, canvas),
      durationText(alike[0].withoutLeaderMs, canvas),
      durationText(alike[0].belowMinIsrMs, canvas),
    ]),
  );
  if (rows.length === 0) return;
  yield '';
  const head: readonly Phrase[] = [
    ['Broker'],
    ['Topic'],
    ['Partitions'],
    ['Without a leader'],
    ['Below min.insync.replicas'],
  ];
  yield* limitedTable(head, rows, canvas, isWhole);
}

/** A sentence in lines that fit the terminal. */
export function folded(text: string, { columns }: Canvas): Iterable<string> {
  return columns === undefined ? [text] : wrapped(text, columns);
}

/** A table. Without `isWhole` it has only the first rows of a long list. */
export function* limitedTable(
  head: readonly Phrase[],
  rows: readonly (readonly string[])[],
  { paint, tell, columns }: Canvas,
  isWhole: boolean,
): Iterable<string> {
  const listed = isWhole ? rows : rows.slice(0, listedAtMost);
  yield* tableLines(paint, head.map(tell), () => listed, columns);
  const left = rows.length - listed.length;
  if (left > 0) yield tell(['... and {0} more (--all lists them)', left === 1 ? ['1 line'] : ['{0} lines', left]]);
}

/** Puts partitions of a topic together that have the same outage, in the order of the first of each. */
function alikeOutages(outages: readonly Outage[]): readonly Alike[] {
  const found = new Map<string, [Outage, ...Outage[]]>();
  for (const outage of outages) {
    const { topic, withoutLeaderMs, belowMinIsrMs, isrSize, waitsForDead, lostRecords } = outage;
    const key = [
      topic,
      withoutLeaderMs,
      belowMinIsrMs,
      isrSize,
      waitsForDead,
      lostRecords > 0,
      outage.hasUncleanElection,
    ].join(' ');
    const alike = found.get(key);
    if (alike) alike.push(outage);
    else found.set(key, [outage]);
  }
  return [...found.values()];
}

/** "0-2, 5": the numbers of partitions. Of many ranges only the first ones are named. */
function numbersText(alike: Alike, { tell }: Canvas): string {
  const ranges: [first: number, last: number][] = [];
  for (const number of alike.map(({ partition }) => partition).sort((one, other) => one - other)) {
    const range = ranges.at(-1);
    if (range?.[1] === number - 1) range[1] = number;
    else ranges.push([number, number]);
  }
  const named = ranges.slice(0, rangesAtMost);
  const text = named.map(([first, last]) => (first === last ? String(first) : `${first}-${last}`)).join(', ');
  const left = alike.length - named.reduce((sum, [first, last]) => sum + last - first + 1, 0);
  return left > 0 ? `${text} ${tell(['... {0} more', left])}` : text;
}

function durationText(ms: number | null, { paint, tell }: Canvas): string {
  if (ms === null) return paint.bad(tell(['until a broker returns']));
  return ms === 0 ? '-' : paint.warning(spanText(ms));
}

function problemText(alike: Alike, { paint, tell }: Canvas): string {
  const [{ withoutLeaderMs, belowMinIsrMs, isrSize, minIsr, waitsForDead, hasUncleanElection }] = alike;
  const lost = alike.reduce((sum, { lostRecords }) => sum + lostRecords, 0);
  const texts: readonly Phrase[] = [
    ...(withoutLeaderMs === null ? [['offline'] as const] : []),
    ...(lost > 0 ? [['acknowledged records lost: {0}', lost] as const] : []),
    ...(withoutLeaderMs !== null && belowMinIsrMs === null
      ? [['under min ISR: {0} < {1}', isrSize, minIsr] as const]
      : []),
    ...(hasUncleanElection && lost === 0 ? [['unclean election: records may be lost'] as const] : []),
    ...(belowMinIsrMs ? [['under min ISR for {0}', spanText(belowMinIsrMs)] as const] : []),
    ...(waitsForDead ? [['a dead broker stays in the ISR'] as const] : []),
  ];
  return texts.length === 0 ? '-' : paint.bad(texts.map(tell).join(', '));
}

function uncleanTexts(outages: readonly Outage[], { paint, tell }: Canvas): readonly string[] {
  const { length } = outages.filter(({ hasUncleanElection, lostRecords }) => hasUncleanElection && lostRecords === 0);
  return length === 0
    ? []
    : [paint.bad(tell(['{0} with an unclean election: records may be lost', counted(length, 'partition')]))];
}

/** The first line of a rehearsal that has chosen the order. */
export function orderLines({ restarts }: RollingRestart, canvas: Canvas): Iterable<string> {
  const ids = restarts.map(({ broker }) => broker).join(', ');
  const isSafe = restarts.every(({ outages, staysBehind }) => outages.length === 0 && !staysBehind);
  return folded(
    canvas.paint.heading(
      canvas.tell([isSafe ? 'A safe order: {0}' : 'No safe order was found. The best one: {0}', ids]),
    ),
    canvas,
  );
}

/** "9.0 s", "17 min" or "2 h 5 min". */
export function spanText(ms: number): string {
  const minutes = Math.round(ms / 60_000);
  if (minutes < 10) return secondsText(ms);
  return minutes < 60 ? `${minutes} min` : `${Math.floor(minutes / 60)} h ${minutes % 60} min`;
}
