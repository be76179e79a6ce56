import type { Phrase } from '../../base/text/phrase';
import { timeText } from '../../base/text/timeText';
import type { LossEvent } from '../model/ledger';
import type { RefusedWriteRecord } from '../model/records';
import { commandOrReason } from './causeText';

/** The events that a loss needed, oldest first. */
export function neededEvents<Event extends Pick<LossEvent, 'record'> & { readonly alsoNeeded?: readonly Event[] }>(
  loss: Event,
): readonly Event[] {
  return [loss, ...(loss.alsoNeeded ?? [])].sort((one, other) => one.record - other.record);
}

/** The events that a loss needed, without their causes. */
export function lossSummary(events: readonly Pick<LossEvent, 'what'>[]): Phrase {
  return events.map(({ what }) => what).reduce((earlier, later) => ['{0}, and then {1}', earlier, later]);
}

/** The events that a loss needed, each with its cause. */
export function lossReason(loss: LossEvent): Phrase {
  const events = neededEvents(loss);
  return lossSummary(events.map(({ what, cause }) => ({ what: ['{0} ({1})', what, commandOrReason(cause)] })));
}

/** What removed records, with its time and cause. */
export function lossPhrase({ what, timeMs, cause }: LossEvent): Phrase {
  return ['{0} at {1} ({2})', what, timeText(timeMs), commandOrReason(cause)];
}

/** Why no leader wrote a batch with acks=0. */
export function dropPhrase({ drop, error }: RefusedWriteRecord): Phrase {
  switch (drop?.reason) {
    case 'cut':
      return ['broker {0} was cut off from the clients', drop.broker];
    case 'slow':
      return ['the link to broker {0} was too slow', drop.broker];
    case 'dead':
      return ['broker {0} was not running', drop.broker];
    case 'not-leader':
      return ['broker {0} was not the leader', drop.broker];
    default:
      // NETWORK_EXCEPTION is stored for a write to a frozen leader (`kafka-lab fault pause`).
      return error === 'NETWORK_EXCEPTION' ? ['the paused leader never read it'] : ['refused with {0}', error];
  }
}
