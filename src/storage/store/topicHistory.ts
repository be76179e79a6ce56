import { english, type Translator } from '../../base/text/phrase';
import type { ClusterEvent } from '../../sim/model/event';
import type { HistoryEntry } from '../../sim/model/history';
import type { ClusterRecord } from '../../sim/model/records';
import type { StoryEvent } from '../../sim/story/event';
import { reasonsOfEvent } from '../../sim/story/eventReasons';
import { EventRebuilder } from '../../sim/story/eventRebuilder';
import type { Statements } from './connection';
import { historyRangesOfTopic } from './eventRanges';
import { history } from './history';

/**
 * All events, oldest first. Similar events are not grouped.
 * @param topics if set, only the events of these topics and of their partitions
 */
export function* singleEvents(
  file: Statements,
  topics?: readonly string[],
  translate: Translator = english,
): Iterable<ClusterEvent> {
  let pending: (readonly [event: StoryEvent, offset: number])[] = [];
  const rebuilder = new EventRebuilder(
    (event, offset) => {
      if (!topics || topics.includes(event.topic)) pending.push([event, offset]);
    },
    () => undefined, // Called after the last event of each cause (a command or timer). Not needed here.
  );
  let latestEntry: HistoryEntry | undefined;
  function* flush(): Iterable<ClusterEvent> {
    const { timeMs, cause, record } = latestEntry!;
    for (const [event, offset] of pending) {
      const { kind, groupKey, node, isr } = event;
      yield {
        offset,
        timeMs,
        cause,
        kind,
        node,
        subject: translate(event.subject()),
        what: translate(event.what()),
        isr,
        reasons: reasonsOfEvent(kind, groupKey, () => record),
      };
    }
    pending = [];
  }
  for (const entry of topics?.length === 1 ? topicHistory(file, topics[0]!) : history(file)) {
    if (latestEntry && latestEntry.cause.id !== entry.cause.id) {
      rebuilder.finish();
      yield* flush();
    }
    latestEntry = entry;
    rebuilder.addRecord(entry.record, entry.offset, entry.cause.id);
    if (pending.length > 0) yield* flush();
  }
  rebuilder.finish();
  if (pending.length > 0) yield* flush();
}

/**
 * The records that caused the events of a topic with this name, oldest first.
 * @param partition if set, only the records of this partition, the topic's creation and removal, and ClearElrRecords
 */
export function* topicHistory(file: Statements, topic: string, partition?: number): Iterable<HistoryEntry> {
  const ids = new Set<string>();
  const concernsTopic = (record: ClusterRecord): boolean => {
    if (record.type === 'TopicRecord' && record.name === topic) ids.add(record.topicId);
    // A ClearElrRecord with an empty name concerns all topics.
    if (record.type === 'ClearElrRecord') return record.topicName === '' || record.topicName === topic;
    if (record.type === 'ConfigRecord') return record.resourceType === 'topic' && record.resourceName === topic;
    return 'topicId' in record && ids.has(record.topicId);
  };
  for (const { first, last } of historyRangesOfTopic(file, topic))
    for (const entry of history(file, { firstOffset: first, lastOffset: last, partition }))
      if (concernsTopic(entry.record)) yield entry;
}
