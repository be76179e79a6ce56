import type { Phrase } from '../../../base/text/phrase';
import type { StoredCluster } from '../../../sim/model/storedCluster';
import { commandOrReason } from '../../../sim/story/causeText';
import { type Interruption, interruptionsIn } from '../harm/interruptions';
import type { Aspect } from './aspect';
import { topicFilter } from './knownNames';

/** The number of commands and timers that have interrupted a partition. The argument lists the topics that count. */
export const interruptionsAspect: Aspect<undefined> = {
  kind: 'number',
  onlyGrows: true,
  argument: 'optional',
  label: (_subject, topics) =>
    topics === ''
      ? ['number of times that a partition was without a leader or under its minimum']
      : ['number of times that a partition of {0} was without a leader or under its minimum', topics],
  read: (view, _subject, topics) => new Set(interruptionsOf(view, topics).map(({ offset }) => offset)).size,
  tooHighMessage: (view, topics) => describe(interruptionsOf(view, topics)[0]!),
};

function interruptionsOf(view: StoredCluster, topics: string): readonly Interruption[] {
  const counts = topicFilter(view, topics);
  return interruptionsIn(view).filter(({ topic }) => counts(topic));
}

function describe({ cause, what, stoppedIds, missingId }: Interruption): Phrase {
  const command = commandOrReason(cause);
  if (stoppedIds.length > 1) return ['{0} stopped brokers {1} at once: {2}', command, stoppedIds.join(', '), what];
  if (stoppedIds.length === 1 && missingId !== undefined)
    return ['{0} came too early, because broker {1} was not back in sync: {2}', command, missingId, what];
  return ['{0}, because of this: {1}', what, command];
}
