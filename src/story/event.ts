import type { EventKind } from '../model/event';
import type { Phrase } from '../text/phrase';

/**
 * The meaning of a record for a user who watches the cluster. Its texts are created on use, because only a few of
 * thousands of similar events are shown.
 */
export interface StoryEvent {
  readonly kind: EventKind;
  /** The topic of the event, even if it concerns only a partition; '' for none. */
  readonly topic: string;
  /** The id of the event's broker or controller. */
  readonly node?: number;
  /** The grouping key. It is the same for similar events of one cause, which only differ in their subject. */
  readonly shape: string;
  /** The new ISR, if a partition's ISR has changed. */
  readonly isr?: readonly number[] | undefined;
  /** The subject of the event: "broker 1", "topic orders", "orders-0". */
  subject(): Phrase;
  /** The text that says what happened to the subject. */
  what(): Phrase;
}
