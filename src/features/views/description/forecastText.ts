import { byRules } from '../../../base/orderedRules';
import { groupBy } from '../../../base/protocol/perTopic';
import { durationPhrase } from '../../../base/text/durations';
import type { Paint } from '../../../base/text/paint';
import type { Phrase } from '../../../base/text/phrase';
import { shortTimeText } from '../../../base/text/timeText';
import { isInternalTopic } from '../../../sim/model/topicNames';
import type { Scope } from './description';
import { inScope } from './description';
import type { PartitionEffect } from './effect';
import { fails } from './effect';
import type { ComingChange, Forecast } from './forecast';
import { effectSentence, subjectOf, toneOf } from './wording';

export interface ForecastLine {
  /** The cluster time (ms) of the change. Missing if the line says that the rest is unknown. */
  readonly atMs?: number;
  readonly text: Phrase;
  readonly tone: keyof Paint;
  readonly isLoss?: true;
}

/** A line about a failure or a loss is never left out. */
const maxLines = 3;

export const forecastTitle: Phrase = ['If nobody acts'];

/** The lines below `forecastTitle`, the earliest first. Partitions that change alike share one. */
export function forecastLines(
  { changes, knownUntilMs }: Forecast,
  nowMs: number,
  scope: Scope,
): readonly ForecastLine[] {
  const selected = inScope(changes, scope);
  // A loss cannot be taken back, so it appears also if the user has asked about another partition.
  const losing = changes.filter(
    (each) => each.lostRecords > 0 && (!isInternalTopic(each.topic) || scope.hasTopic(each.topic)),
  );
  const lines: (ForecastLine & { readonly atMs: number })[] = [];
  const add = (atMs: number, line: ForecastLine): void =>
    void lines.push({ ...line, atMs, text: timed(atMs, nowMs, line.text) });
  const changing = selected.filter(({ effects }) => effects !== undefined);
  for (const alike of groupBy(changing, (each) => `${each.atMs} ${outcomeOf(each)}`).values())
    add(alike[0]!.atMs, changeLine(alike));
  for (const [atMs, alike] of groupBy(losing, (each) => each.atMs)) add(atMs, lossLine(alike));
  lines.sort(byRules(({ atMs }) => atMs));
  const room = Math.max(1, maxLines - lines.filter(({ tone }) => tone === 'bad').length);
  const milder = lines.filter(({ tone }) => tone !== 'bad').slice(0, room);
  const shown = lines.filter((line) => line.tone === 'bad' || milder.includes(line));
  if (knownUntilMs === undefined) return shown;
  const limit: Phrase =
    knownUntilMs > nowMs
      ? ['What happens after {0} is unknown. The dry run ended there.', shortTimeText(knownUntilMs, nowMs)]
      : ['Unknown. No dry run was possible, as in a very large cluster.'];
  return [...shown, { text: limit, tone: 'warning' }];
}

export const timed = (atMs: number, nowMs: number, text: Phrase): Phrase => [
  'In {0}, {1}',
  durationPhrase(Math.max(0, atMs - nowMs)),
  text,
];

/** After an outage, it matters only that requests work again. */
function outcomeOf({ effects }: ComingChange): PartitionEffect | 'works' {
  const { before, after } = effects!;
  return fails(before) && !fails(after) ? 'works' : after;
}

function changeLine(alike: readonly ComingChange[]): ForecastLine {
  const [outcome, subject] = [outcomeOf(alike[0]!), subjectOf(alike)];
  const leader = alike[0]!.election?.leader;
  const hasOneLeader = leader !== undefined && alike.every(({ election }) => election?.leader === leader);
  if (outcome === 'healthy') return { text: ['all replicas of {0} are in sync.', subject], tone: 'good' };
  const isUnclean = alike.every(({ election }) => election?.isUnclean);
  if (outcome === 'works') {
    if (!hasOneLeader) return { text: ['writes and reads work again in {0}.', subject], tone: 'good' };
    return isUnclean
      ? { text: ['broker {0} leads {1} after an unclean election.', leader, subject], tone: 'warning' }
      : { text: ['broker {0} leads {1}, and writes and reads work again.', leader, subject], tone: 'good' };
  }
  const effect = effectSentence(outcome, subject, alike.length);
  if (!hasOneLeader) return { text: effect, tone: toneOf(outcome) };
  const election = isUnclean ? 'broker {0} wins an unclean election. Then {1}' : 'broker {0} leads. Then {1}';
  return { text: [election, leader, effect], tone: toneOf(outcome) };
}

function lossLine(alike: readonly ComingChange[]): ForecastLine {
  const count = alike.reduce((sum, { lostRecords }) => sum + lostRecords, 0);
  const sentence = count === 1 ? '{0} loses 1 acknowledged record.' : '{0} loses {1} acknowledged records.';
  const text: Phrase =
    alike.length === 1
      ? [sentence, subjectOf(alike), count]
      : ['{0} lose {1} acknowledged records.', subjectOf(alike), count];
  return { text, tone: 'bad', isLoss: true };
}
