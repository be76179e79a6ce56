import { byRules } from '../../../base/orderedRules';
import { groupBy } from '../../../base/protocol/perTopic';
import { durationPhrase } from '../../../base/text/durations';
import type { Paint } from '../../../base/text/paint';
import { fixedCommand, type Phrase } from '../../../base/text/phrase';
import { shortTimeText } from '../../../base/text/timeText';
import { isInternalTopic } from '../../../sim/model/topicNames';
import type { Scope } from './description';
import type { ComingChange, ComingLine, FirstLine, Forecast } from './forecast';
import { subjectOf } from './wording';

export interface ForecastLine {
  /** The cluster time (ms) of the change. Missing if the line says that the rest is unknown. */
  readonly atMs?: number;
  readonly text: Phrase;
  readonly tone: keyof Paint;
  readonly isLoss?: true;
}

export const forecastTitle: Phrase = ['If nobody acts'];

/** The lines below `forecastTitle`, the earliest first: each loss, and how `status` would begin at some moments. */
export function forecastLines(forecast: Forecast, nowMs: number, scope: Scope): readonly ForecastLine[] {
  // A loss cannot be taken back, so it appears also if the user has asked about another partition.
  const losing = forecast.changes.filter(
    (each) => each.lostRecords > 0 && (!isInternalTopic(each.topic) || scope.hasTopic(each.topic)),
  );
  const lines = [
    ...Array.from(
      groupBy(losing, ({ atMs }) => atMs),
      ([atMs, alike]) => ({
        ...timedLine(atMs, nowMs, { text: lossText(alike), tone: 'bad' }),
        isLoss: true as const,
      }),
    ),
    ...nextWorstAndLast(forecast.lines).map((line) => timedLine(line.atMs, nowMs, line)),
  ].sort(byRules(({ atMs }) => atMs));
  const limit = limitText(forecast, nowMs);
  return limit ? [...lines, { text: limit, tone: 'warning' }] : lines;
}

export function timedLine(atMs: number, nowMs: number, { text, tone }: FirstLine): ForecastLine & { atMs: number } {
  return { atMs, text: ['In {0}: {1}', durationPhrase(Math.max(0, atMs - nowMs)), text], tone };
}

/** Each line has the whole state, so the lines between these add nothing that a user must know. */
function nextWorstAndLast(lines: readonly ComingLine[]): readonly ComingLine[] {
  const [worst] = lines.toSorted(
    byRules(
      ({ tone }) => tone !== 'bad',
      ({ severity }) => -severity,
    ),
  );
  return lines.filter((line, index) => index === 0 || index === lines.length - 1 || line === worst);
}

function lossText(alike: readonly ComingChange[]): Phrase {
  const count = alike.reduce((sum, { lostRecords }) => sum + lostRecords, 0);
  if (alike.length > 1) return ['{0} lose {1} acknowledged records.', subjectOf(alike), count];
  return [
    count === 1 ? '{0} loses 1 acknowledged record.' : '{0} loses {1} acknowledged records.',
    subjectOf(alike),
    count,
  ];
}

function limitText({ knownUntilMs, isLeftToExplain }: Forecast, nowMs: number): Phrase | undefined {
  if (isLeftToExplain) return ['In a cluster of this size, ask: {0}', fixedCommand`kafka-lab explain`];
  if (knownUntilMs === undefined) return undefined;
  return knownUntilMs > nowMs
    ? ['What happens after {0} is unknown. The dry run ended there.', shortTimeText(knownUntilMs, nowMs)]
    : ['Unknown. No dry run was possible, as in a very large cluster.'];
}
