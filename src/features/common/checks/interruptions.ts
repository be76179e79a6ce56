import type { Phrase } from '../../../base/text/phrase';
import { commandOrReason } from '../../../sim/story/causeText';
import { type Interruption, interruptionsIn } from '../harm/interruptions';
import type { Aspect } from './aspect';

/** The number of commands and timers that have interrupted a partition. */
export const interruptionsAspect: Aspect<undefined> = {
  kind: 'number',
  onlyGrows: true,
  label: () => ['number of times that a partition was without a leader or under its minimum'],
  read: (view) => new Set(interruptionsIn(view).map(({ offset }) => offset)).size,
  tooHighMessage: (view) => describe(interruptionsIn(view)[0]!),
};

function describe({ cause, what, stoppedIds, missingId }: Interruption): Phrase {
  const command = commandOrReason(cause);
  if (stoppedIds.length > 1) return ['{0} stopped brokers {1} at once: {2}', command, stoppedIds.join(', '), what];
  if (stoppedIds.length === 1 && missingId !== undefined)
    return ['{0} came too early, because broker {1} was not back in sync: {2}', command, missingId, what];
  return ['{0}, because of this: {1}', what, command];
}
