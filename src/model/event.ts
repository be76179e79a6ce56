import type { Tell } from '../text/phrase';
import type { RecordCause } from './records';

export type EventKind =
  | 'cluster'
  | 'node'
  | 'session'
  | 'controller'
  | 'topic'
  | 'election'
  | 'unclean-election'
  | 'offline'
  | 'isr'
  | 'reassignment'
  | 'loss'
  | 'refusal'
  | 'fault'
  | 'deletion'
  | 'partition'
  | 'config';

/** An event with its cause. Its texts are in one language. */
export interface ClusterEvent {
  readonly offset: number;
  /** Cluster time, ms. */
  readonly timeMs: number;
  readonly cause: RecordCause;
  readonly kind: EventKind;
  /** The id of the event's broker or controller. */
  readonly node?: number | undefined;
  /** The thing that the event is about, such as a partition or a broker. */
  readonly subject: string;
  /** The text that says what happened to the subject. */
  readonly what: string;
  readonly isr?: readonly number[] | undefined;
}

/**
 * Events of one cause that only differ in their subject. Most groups have one event. Only a larger group is shown as
 * one entry.
 */
export interface EventGroup {
  readonly first: ClusterEvent;
  readonly count: number;
}

/**
 * The history as readable events, oldest first. `topics` selects the events of these topics and their partitions.
 * `tell` translates the texts.
 */
export interface Events {
  each(topics?: readonly string[], tell?: Tell): Iterable<ClusterEvent>;
  groups(topics?: readonly string[], tell?: Tell): Iterable<EventGroup>;
  /** The last groups up to an offset of the history. Fast for a history of any length. */
  lastGroups(count: number, topics?: readonly string[], untilOffset?: number, tell?: Tell): readonly EventGroup[];
  /** The groups after a row, by the ids of their causes. Start with row 0, and continue with `lastRow`. */
  after(
    row: number,
    tell?: Tell,
  ): { readonly lastRow: number; readonly byCause: ReadonlyMap<number, readonly EventGroup[]> };
  /** The last event of a node's process, or the node's creation. */
  lastOfNode(node: number, beforeOffset?: number, tell?: Tell): ClusterEvent | undefined;
  /** The event of the topic itself, not of a partition, at an offset of the history. */
  ofTopicAt(topic: string, offset: number, tell?: Tell): ClusterEvent | undefined;
  /** Every topic with events, including deleted ones. */
  topics(): readonly string[];
}
