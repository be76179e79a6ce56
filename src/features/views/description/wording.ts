import type { Sentence } from '../../../base/text/korean/sentences';
import type { Phrase } from '../../../base/text/phrase';
import { countPhrase } from '../../../base/text/phrase';
import type { TroubleEffect } from '../../common/findings/partitionEffect';
import { fails } from '../../common/findings/partitionEffect';
import type { EffectGroup, SomePartitions } from './description';
import { partitionCount, partitionNames } from './description';

interface Wording {
  readonly one: Sentence;
  readonly several: Sentence;
  /** For a row of a table. */
  readonly label: Sentence;
}

const wordings: Readonly<Record<TroubleEffect, Wording>> = {
  'no-leader': {
    one: '{0} has no leader, so its producers and consumers wait.',
    several: '{0} have no leader, so their producers and consumers wait.',
    label: 'no leader',
  },
  'silent-leader': {
    one: '{0} does not answer, so its producers and consumers wait.',
    several: '{0} do not answer, so their producers and consumers wait.',
    label: 'leader does not answer',
  },
  'too-large': {
    one: '{0} refuses every record as too large.',
    several: '{0} refuse every record as too large.',
    label: 'every record is too large',
  },
  'refused-and-unread': {
    one: '{0} refuses writes with acks=all, and consumers get nothing new.',
    several: '{0} refuse writes with acks=all, and consumers get nothing new.',
    label: 'acks=all fails, nothing new to read',
  },
  refused: {
    one: '{0} refuses writes with acks=all, but acks=1 and reads work.',
    several: '{0} refuse writes with acks=all, but acks=1 and reads work.',
    label: 'acks=all fails',
  },
  waiting: {
    one: '{0} delays writes with acks=all, and consumers get nothing new.',
    several: '{0} delay writes with acks=all, and consumers get nothing new.',
    label: 'acks=all waits, nothing new to read',
  },
  'under-replicated': {
    one: '{0} is under-replicated.',
    several: '{0} are under-replicated.',
    label: 'under-replicated',
  },
  moving: { one: '{0} is being reassigned.', several: '{0} are being reassigned.', label: 'unfinished reassignment' },
};

/** @param subject the names or the number of the partitions */
export function effectSentence(effect: TroubleEffect, subject: Phrase, count = 1): Phrase {
  return [wordings[effect][count === 1 ? 'one' : 'several'], subject];
}

export const effectLabel = (effect: TroubleEffect): Phrase => [wordings[effect].label];

export const toneOf = (effect: TroubleEffect): 'bad' | 'warning' => (fails(effect) ? 'bad' : 'warning');

/** "pay-0", "pay-0 and pay-1" or "12 partitions". */
export function subjectOf(some: SomePartitions): Phrase {
  const count = partitionCount(some);
  if (count > 2) return countPhrase(count, 'partition');
  const [first, second] = partitionNames(some);
  return second === undefined ? first! : ['{0} and {1}', first!, second];
}

/** The one line about Kafka's own topics. Undefined if they are healthy. */
export function internalLine(groups: readonly EffectGroup[]): Phrase | undefined {
  const failing = groups.filter(({ effect }) => fails(effect));
  const shown = failing.length > 0 ? failing : groups.slice(0, 1);
  if (shown.length === 0) return undefined;
  const count = countPhrase(partitionCount(shown.flatMap(({ partitions }) => partitions)), 'partition');
  if (failing.length > 0) return ["Kafka's own topics: writes fail or wait in {0}.", count];
  return ["Kafka's own topics: {0} with a replica out of sync.", count];
}
