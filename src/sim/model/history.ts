import type { Translator } from '../../base/text/phrase';
import type { DueCause } from './causes';
import type { EventGroup } from './event';
import type { FailedActionEntry } from './failedActions';
import type { LoggedRecord, RecordCause, RecordType } from './records';

export interface HistoryEntry extends Omit<LoggedRecord, 'cause'> {
  readonly cause: RecordCause;
}

export interface HistoryFilter {
  readonly firstOffset?: number;
  readonly lastOffset?: number;
  /** Records of partitions with this number. Records that concern a whole topic or every partition are included. */
  readonly partition?: number | undefined;
  /** Records with this topic id. Records of lost disks are included, because they concern every topic. */
  readonly topicId?: string;
  readonly type?: RecordType;
}

/** The moment after the last record of one cause. */
export interface PastMoment {
  /** The offset of that record in the history. */
  readonly offset: number;
  /** Cluster time, ms. */
  readonly timeMs: number;
  readonly cause: RecordCause;
}

/**
 * A part of the history. It begins with a command, or with a timer that added an entry to `kafka-lab events`. It ends
 * where the next chapter begins.
 */
export interface Chapter {
  /** The offset of its last record in the history. */
  readonly lastOffset: number;
}

/** A command that changed something, and the events since then. */
export interface LastCommand {
  /** The arguments as the user typed them. */
  readonly words: readonly string[];
  readonly events: readonly EventGroup[];
  readonly canBeUndone: boolean;
}

/** The records that led to the present state, oldest first. */
export interface History {
  records(filter?: HistoryFilter): Iterable<HistoryEntry>;
  /** The records that caused the events of the topics with this name, or of one partition. */
  recordsOfTopic(topic: string, partition?: number): Iterable<HistoryEntry>;
  /** Failed node starts and failed leader elections, from the id `firstId` on. They are not history records. */
  failedActions(firstId: number, maxCount?: number): readonly FailedActionEntry[];
  /** The offset of the last record; -1 if there is none. */
  lastOffset(): number;
  nextOffset(): number;
  /** The offsets at which the latest commands began. Only those that are stored for undo are known. */
  commandStarts(): ReadonlySet<number>;
  /** The `cause.id` of each record whose cause is a timer of one of these kinds, such as 'session-expired'. */
  causeIdsOfTimers(timerKinds: readonly DueCause['rule'][]): ReadonlySet<number>;
  /** The whole history, divided into chapters. */
  chapters(): readonly Chapter[];
  /** Undefined if no command has changed anything. Without `translate`, the events are in English. */
  lastCommand(translate?: Translator): LastCommand | undefined;
  /** The words of the latest commands, also of those that have only waited. */
  latestCommandLines(): readonly (readonly string[])[];
  /** A text that tells the history up to this record from another one, as after an undo. '' without that record. */
  markAt(offset: number): string;
  /** A text that changes with each command that changes something, and with each undo and redo. */
  lastCommandKey(): string;
}
