import type { TopicPartition } from '../../../base/protocol/topicPartition';
import { Tail } from '../../../base/tail';
import type { Translator } from '../../../base/text/phrase';
import type { EventGroup } from '../../../sim/model/event';
import type { StoredCluster } from '../../../sim/model/storedCluster';
import type { Selection } from '../../common/command/arguments/selection';
import { type EventOverview, eventOverview, isProblem } from './events';

export interface EventScope {
  readonly selection?: Selection | undefined;
  /** Similar events with the same cause are not joined into one entry. */
  readonly all?: boolean | undefined;
  readonly last?: number | undefined;
  readonly problems?: boolean | undefined;
}

/** The events that the scope selects, oldest first. */
export function* selectedEvents(
  view: StoredCluster,
  { selection, all, last, problems }: EventScope,
  translate: Translator,
): Iterable<EventOverview> {
  const topics = selection && view.events.topics().filter((name) => selection.matches(name));
  const partition = selection?.partition;
  // A group of similar events does not know all of its partitions.
  const isGrouped = !all && !partition;
  if (isGrouped && !problems && last !== undefined) {
    for (const group of view.events.lastGrouped(last, topics, /* untilOffset */ undefined, translate))
      yield eventOverview(group, translate);
    return;
  }
  function* matching(): Iterable<EventOverview> {
    for (const group of isGrouped ? view.events.grouped(topics, translate) : singleEvents(view, topics, translate)) {
      if (problems && !isProblem(group.first)) continue;
      if (partition && namesOtherPartition(group.first.subject, partition)) continue;
      yield eventOverview(group, translate);
    }
  }
  yield* last === undefined ? matching() : new Tail<EventOverview>(last).addAll(matching()).values;
}

function* singleEvents(
  view: StoredCluster,
  topics: readonly string[] | undefined,
  translate: Translator,
): Iterable<EventGroup> {
  for (const first of view.events.all(topics, translate)) yield { first, count: 1 };
}

/** An event of the whole topic concerns each of its partitions. */
function namesOtherPartition(subject: string, { topic, partition }: TopicPartition): boolean {
  const number = /^\d+/.exec(subject.split(`${topic}-`)[1] ?? '')?.[0];
  return number !== undefined && Number(number) !== partition;
}
