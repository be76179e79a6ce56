import { durationPhrase } from '../../../base/text/durations';
import type { Message } from '../../../base/text/phrase';
import { catchingUpUntilMs } from '../../../sim/model/catchUp';
import type { ClusterView } from '../../../sim/model/turn';
import type { ClusterOverview } from './overview';

/** Names the brokers that are catching up. Without any, it names the time that the next one will need. */
export function catchUpTexts({ brokers, nowMs, catchUpMs }: ClusterOverview): readonly Message[] {
  const texts = brokers.flatMap((broker) => brokerTexts(broker.id, broker.catchingUpUntilMs, nowMs));
  if (texts.length > 0 || catchUpMs === undefined) return texts;
  return [['A broker that starts needs {0} to catch up.', durationPhrase(catchUpMs)]];
}

/** A sentence for each of these brokers that is catching up. */
export function catchingUpNotes(view: ClusterView, ids: readonly number[]): readonly Message[] {
  return ids.flatMap((id) => brokerTexts(id, catchingUpUntilMs(view, id), view.nowMs));
}

/** A throttle, a fault or a missing leader can keep the broker out of an ISR for longer. */
function brokerTexts(id: number, untilMs: number | undefined, nowMs: number): readonly Message[] {
  if (untilMs === undefined) return [];
  return [['Broker {0} needs at least {1} more to catch up.', id, durationPhrase(Math.max(0, untilMs - nowMs))]];
}
