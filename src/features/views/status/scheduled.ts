import { durationPhrase } from '../../../base/text/durations';
import type { Phrase, Translator } from '../../../base/text/phrase';
import { shellText } from '../../../base/text/shell';
import { timeText } from '../../../base/text/timeText';
import type { ClusterEvent } from '../../../sim/model/event';
import type { StoredCluster } from '../../../sim/model/storedCluster';
import type { ClusterView } from '../../../sim/model/turn';

const maxListed = 6;

/** A command with `--after` that is pending, or that has failed with `problem`. */
export interface ScheduledOverview {
  readonly command: string;
  readonly atMs: number;
  readonly problem?: string;
}

/** The pending and the failed commands, earliest first. */
export function scheduledOverviews(view: ClusterView, translate: Translator): readonly ScheduledOverview[] {
  return view.scheduledActions().map(({ words, atMs, problem }) => ({
    command: shellText(words),
    atMs,
    ...(problem && { problem: translate(problem) }),
  }));
}

/** Lets the event of a command with `--after` say what will happen and when. JSON has the stored sentence. */
export function withTimerPlan<Event extends ClusterEvent>(
  view: StoredCluster,
  event: Event,
  translate: Translator,
): Event {
  if (event.kind !== 'fault') return event;
  const [entry] = view.past.records({ firstOffset: event.offset, lastOffset: event.offset });
  if (entry?.record.type !== 'ScheduledActionRecord' || entry.record.state !== 'pending') return event;
  const { words, atMs } = entry.record.scheduled;
  const command = words.filter((word, at) => !/^--after(?:=|$)/.test(word) && words[at - 1] !== '--after');
  return {
    ...event,
    what: translate(['in {0}, it will run {1}', durationPhrase(atMs - event.timeMs), shellText(command)]),
  };
}

/** The lines of `kafka-lab status` about these commands. */
export function* scheduledTexts(all: readonly ScheduledOverview[], nowMs: number): Iterable<Phrase> {
  for (const { command, atMs, problem } of all.slice(0, maxListed))
    yield problem === undefined
      ? ['Pending, due in {0}: {1}', durationPhrase(atMs - nowMs), command]
      : ['Failed at {0}: {1} ({2})', timeText(atMs), command, problem];
  if (all.length > maxListed) yield ['More scheduled actions: {0}', all.length - maxListed];
}
