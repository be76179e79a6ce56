import type { ClusterEvent } from '../model/event';
import type { HistoryEntry } from '../model/history';
import type { ClusterRecord } from '../model/records';
import type { Told } from '../story/event';
import { Retelling } from '../story/retelling';
import { english, type Tell } from '../text/phrase';
import type { Statements } from './connection';
import { topicRanges } from './eventRanges';
import { history } from './history';

/** All events one by one, oldest first. `topics` selects the events of these topics and their partitions. */
export function* singleEvents(
  file: Statements,
  topics?: readonly string[],
  tell: Tell = english,
): Iterable<ClusterEvent> {
  let told: (readonly [Told, number])[] = [];
  const retelling = new Retelling(
    (event, offset) => {
      if (!topics || topics.includes(event.topic)) told.push([event, offset]);
    },
    () => undefined,
  );
  let present: HistoryEntry | undefined;
  function* tellNow(): Iterable<ClusterEvent> {
    const { timeMs, cause } = present!;
    for (const [event, offset] of told) {
      const { kind, node, isr } = event;
      yield { offset, timeMs, cause, kind, node, subject: tell(event.subject()), what: tell(event.what()), isr };
    }
    told = [];
  }
  for (const entry of topics?.length === 1 ? topicHistory(file, topics[0]!) : history(file)) {
    if (present && present.cause.id !== entry.cause.id) {
      retelling.finish();
      yield* tellNow();
    }
    present = entry;
    retelling.tell(entry.record, entry.offset, entry.cause.id);
    if (told.length > 0) yield* tellNow();
  }
  retelling.finish();
  if (told.length > 0) yield* tellNow();
}

/** The records behind the events of a topic with this name, or of one of its partitions, oldest first. */
export function* topicHistory(file: Statements, topic: string, partition?: number): Iterable<HistoryEntry> {
  const ids = new Set<string>();
  const concerns = (record: ClusterRecord): boolean => {
    if (record.type === 'TopicRecord' && record.name === topic) ids.add(record.topicId);
    if (record.type === 'ClearElrRecord') return record.topicName === '' || record.topicName === topic;
    if (record.type === 'ConfigRecord') return record.resourceType === 'topic' && record.resourceName === topic;
    return 'topicId' in record && ids.has(record.topicId);
  };
  for (const { first, last } of topicRanges(file, topic))
    for (const entry of history(file, { firstOffset: first, lastOffset: last, partition }))
      if (concerns(entry.record)) yield entry;
}
