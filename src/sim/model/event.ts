import type { Translator } from '../../base/text/phrase';
import type { Reason } from './reasons';
import type { RecordCause } from './records';

export type EventKind =
  | 'cluster' // its creation or migration
  | 'node'
  | 'session'
  | 'controller'
  | 'topic'
  | 'election'
  | 'unclean-election'
  | 'offline' // a partition has lost its leader
  | 'isr'
  | 'reassignment'
  | 'loss' // a truncated log, or a lost or failed disk
  | 'refusal' // a refused write
  | 'fault'
  | 'deletion' // of log records, also by compaction
  | 'partition' // any other event of a partition
  | 'config';

/** An event with its cause. Its texts are in one language. */
export interface ClusterEvent {
  /** The history offset of the record that the event describes. */
  readonly offset: number;
  /** Cluster time, ms. */
  readonly timeMs: number;
  readonly cause: RecordCause;
  readonly kind: EventKind;
  /** The id of the broker or controller that the event is about. */
  readonly node?: number | undefined;
  /** The thing that the event is about, such as a partition or a broker. */
  readonly subject: string;
  /** What happened to the subject. */
  readonly what: string;
  /** The partition's ISR after the event, if the event reports it. */
  readonly isr?: readonly number[] | undefined;
  /** Why the rules have decided this change. */
  readonly reasons?: readonly Reason[] | undefined;
}

/**
 * Events of one cause that differ only in their subject. Events are grouped only if there are many of them, so most
 * groups have one event.
 */
export interface EventGroup {
  readonly first: ClusterEvent;
  readonly count: number;
}

/**
 * The history as readable events, oldest first. `topics` selects the events of these topics and their partitions.
 */
export interface Events {
  all(topics?: readonly string[], translate?: Translator): Iterable<ClusterEvent>;
  /** Like `all`, but similar events are combined. */
  grouped(topics?: readonly string[], translate?: Translator): Iterable<EventGroup>;
  /** The groups from an offset of the history on. Fast for a history of any length. */
  groupedSince(offset: number, translate?: Translator): readonly EventGroup[];
  /** The last groups up to an offset of the history. Fast for a history of any length. */
  lastGrouped(
    count: number,
    topics?: readonly string[],
    untilOffset?: number,
    translate?: Translator,
  ): readonly EventGroup[];
  /**
   * Reads only the groups that are new since the previous call, as a map from cause id to groups. `row` is the id of a
   * row in the SQL table `event`. Pass 0 in the first call, and the returned `lastRow` in the next one.
   */
  groupedAfterRow(
    row: number,
    translate?: Translator,
  ): { readonly lastRow: number; readonly byCause: ReadonlyMap<number, readonly EventGroup[]> };
  /** A node's last event of the kind 'node': the node was created, or its process changed, for example by a stop. */
  lastOfNode(node: number, beforeOffset?: number, translate?: Translator): ClusterEvent | undefined;
  /** The event of the topic itself, not of a partition, at an offset of the history. */
  ofTopicAt(topic: string, offset: number, translate?: Translator): ClusterEvent | undefined;
  /** Every topic with events, including deleted ones. */
  topics(): readonly string[];
}
