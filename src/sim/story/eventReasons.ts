import type { EventKind } from '../model/event';
import type { Reason } from '../model/reasons';
import type { ClusterRecord } from '../model/records';

// A record can have several events, and its reasons belong to only one each. The table of events does not repeat them.

/** The `groupKey` of the event that names a new active controller, without its kind. */
export const newControllerKey = 'controller';

/** The `groupKey` of a broker's truncation, without its kind. */
export const truncationKey = (broker: number): string => `truncation on ${broker}`;

const partitionChangeKinds: readonly EventKind[] = ['election', 'unclean-election', 'offline', 'isr', 'reassignment'];

/**
 * The reasons of an event. Undefined if it has none.
 * @param readRecord returns the record at the event's offset. Most kinds of events do not need it
 */
export function reasonsOfEvent(
  kind: EventKind,
  groupKey: string,
  readRecord: () => ClusterRecord | undefined,
): readonly Reason[] | undefined {
  const isNewController = groupKey === `controller ${newControllerKey}`;
  if (kind !== 'loss' && !isNewController && !partitionChangeKinds.includes(kind)) return undefined;
  const record = readRecord();
  const reasons = record && 'reasons' in record ? record.reasons : undefined;
  if (kind !== 'loss') return reasons;
  const own = reasons?.find((each) => each.kind === 'diverged' && groupKey === `loss ${truncationKey(each.broker)}`);
  return own && [own];
}
