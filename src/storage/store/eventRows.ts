import { english, type Phrase, type Translator } from '../../base/text/phrase';
import { isLagCause } from '../../sim/model/causes';
import type { ClusterEvent, EventGroup, EventKind } from '../../sim/model/event';
import type { StoryEvent } from '../../sim/story/event';
import { reasonsOfEvent } from '../../sim/story/eventReasons';
import { brokersLeavingIsr } from '../../sim/story/partitionStory';
import type { Statements } from './connection';
import { causeOfText, recordAt } from './history';
import { causeDataSql } from './historyRows';

/**
 * A row stores up to this many similar events of one cause, and only counts further ones. If a cause has more similar
 * events than this, readers get them as one group.
 */
const maxSeparateEvents = 5;

/** `offset` is in the cluster's history. `what` says what happened to the subject. `isr` is a partition's new ISR. */
type StoredEvent = readonly [offset: number, subject: Phrase, what: Phrase, isr?: readonly number[]];

interface SimilarEvents {
  readonly kind: EventKind;
  /** The events' `groupKey`. Events that differ only in their subject have the same key. */
  readonly shape: string;
  /** The broker or controller that the event is about; null if it is not about a node. */
  readonly node: number | null;
  count: number;
  /** `first` and `last` are the history offsets of the first and the last record that the events describe. */
  readonly first: number;
  last: number;
  /** The group's first events. */
  readonly storedEvents: StoredEvent[];
}

/** Collects the events of one cause (a command or a timer), and writes them into the table `event`. */
export class EventWriter {
  /** By topic and shape. Each event of a node has its own row, so that the node's last event can be found. */
  private readonly similarEvents = new Map<string, Map<string, SimilarEvents>>();

  constructor(private readonly statements: Statements) {}

  /** Adds an event that describes the records from `fromOffset` to `offset`. The class Story calls it. */
  readonly addEvent = (event: StoryEvent, offset: number, fromOffset: number): void => {
    let topicEvents = this.similarEvents.get(event.topic);
    if (!topicEvents) {
      topicEvents = new Map();
      this.similarEvents.set(event.topic, topicEvents);
    }
    const { kind, groupKey, node = null } = event;
    const key = node === null ? groupKey : `${groupKey} ${node} ${offset}`;
    let similar = topicEvents.get(key);
    if (!similar) {
      similar = { kind, shape: groupKey, node, count: 0, first: fromOffset, last: offset, storedEvents: [] };
      topicEvents.set(key, similar);
    }
    similar.count++;
    similar.last = offset;
    if (similar.storedEvents.length >= maxSeparateEvents) return;
    const { isr } = event;
    similar.storedEvents.push(
      isr ? [offset, event.subject(), event.what(), isr] : [offset, event.subject(), event.what()],
    );
  };

  /** Writes the collected events. Call it after the last event of a cause. */
  finish(causeId: number): void {
    const insert = this.statements.sql(
      'INSERT INTO event (cause, topic, kind, shape, count, first, last, node, told) ' +
        'VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?)',
    );
    for (const [topic, topicEvents] of this.similarEvents)
      for (const { kind, shape, count, first, last, node, storedEvents } of topicEvents.values())
        insert.run(causeId, topic, kind, shape, count, first, last, node, JSON.stringify(storedEvents));
    this.similarEvents.clear();
  }
}

interface EventRow {
  readonly id: number;
  readonly cause: number;
  readonly kind: EventKind;
  /** The events' `groupKey`. */
  readonly shape: string;
  readonly count: number;
  readonly node: number | null;
  /** A list of StoredEvent, as JSON. */
  readonly told: string;
  readonly time_ms: number;
  /** The event's cause, as JSON. */
  readonly data: string;
}

const select = `SELECT e.id, e.cause, e.kind, e.shape, e.count, e.node, e.told, c.time_ms, ${causeDataSql} AS data
  FROM event e JOIN cause c ON c.id = e.cause`;

/**
 * All events, oldest first, with similar events of one cause grouped. `topics` selects the events of these topics and
 * their partitions.
 */
export function* eventGroups(
  statements: Statements,
  topics?: readonly string[],
  translate: Translator = english,
): Iterable<EventGroup> {
  for (const rows of rowsByCause(statements, topics, 'ASC')) yield* groupsOf(statements, rows, translate);
}

/**
 * The last `count` event groups, oldest first. Fast for a history of any length.
 * @param untilOffset the last offset of the history that counts, for views of the past
 */
export function lastEventGroups(
  statements: Statements,
  count: number,
  topics?: readonly string[],
  untilOffset = Number.MAX_SAFE_INTEGER,
  translate = english,
): readonly EventGroup[] {
  const newestFirst: EventGroup[] = [];
  for (const rows of rowsByCause(statements, topics, 'DESC', 'AND e.first <= $until', untilOffset)) {
    newestFirst.push(...groupsOf(statements, rows, translate).reverse());
    if (newestFirst.length >= count) break;
  }
  return newestFirst.slice(0, count).reverse();
}

/** The event groups from an offset of the history on, oldest first. It does not read the earlier ones. */
export function eventGroupsSince(statements: Statements, offset: number, translate = english): readonly EventGroup[] {
  const newestFirst: EventGroup[] = [];
  for (const rows of rowsByCause(statements, undefined, 'DESC', '', undefined, /* pageSize */ 32)) {
    const groups = groupsOf(statements, rows, translate);
    newestFirst.push(...groups.filter(({ first }) => first.offset >= offset).reverse());
    if (groups.some(({ first }) => first.offset < offset)) break;
  }
  return newestFirst.reverse();
}

/** The events after a row id of the table `event`, in a map by cause id. Pass `lastRow` as `row` to the next call. */
export function eventsAfter(
  statements: Statements,
  row: number,
  translate: Translator = english,
): { readonly lastRow: number; readonly byCause: ReadonlyMap<number, readonly EventGroup[]> } {
  const rows = statements.sql(`${select} WHERE e.id > ? ORDER BY e.id`).all(row) as EventRow[];
  const byCause = new Map<number, EventRow[]>();
  for (const each of rows) byCause.set(each.cause, [...(byCause.get(each.cause) ?? []), each]);
  return {
    lastRow: rows.at(-1)?.id ?? row,
    byCause: new Map([...byCause].map(([cause, causeRows]) => [cause, groupsOf(statements, causeRows, translate)])),
  };
}

/** The last event of a node's process, or the node's creation, before an offset of the history. */
export function lastNodeEvent(
  statements: Statements,
  node: number,
  beforeOffset = Number.MAX_SAFE_INTEGER,
  translate = english,
): ClusterEvent | undefined {
  const row = statements
    .sql(`${select} WHERE e.node = ? AND e.kind = 'node' AND e.last < ? ORDER BY e.id DESC LIMIT 1`)
    .get(node, beforeOffset) as EventRow | undefined;
  return row && eventsOf(statements, row, translate)[0];
}

/** The event of the topic itself (not of a partition) whose range of history offsets includes `offset`. */
export function topicEventAt(
  statements: Statements,
  topic: string,
  offset: number,
  translate = english,
): ClusterEvent | undefined {
  const row = statements
    .sql(`${select} WHERE e.topic = ? AND e.kind = 'topic' AND ? BETWEEN e.first AND e.last ORDER BY e.id LIMIT 1`)
    .get(topic, offset) as EventRow | undefined;
  return row && eventsOf(statements, row, translate)[0];
}

/** Every topic with events, including deleted ones. An event that is not about a topic has the topic ''. */
export function topicsWithEvents(statements: Statements): readonly string[] {
  return statements.sql("SELECT DISTINCT topic FROM event WHERE topic <> ''").pluck().all() as string[];
}

/** Yields the rows of each cause, oldest row first. `order` sorts the causes. `condition` is SQL and may use $until. */
function* rowsByCause(
  statements: Statements,
  topics: readonly string[] | undefined,
  order: 'ASC' | 'DESC',
  condition = '',
  until?: number,
  pageSize = 1000,
): Iterable<readonly EventRow[]> {
  // An index finds the rows of one topic. For several topics the index would not return the rows in order, so the "+"
  // in the query tells SQLite not to use it.
  const topicCondition = { 0: '', 1: 'AND e.topic = $topics' }[topics?.length ?? 0];
  const next = statements.sql(
    `${select}
     WHERE e.id ${order === 'ASC' ? '>' : '<'} $from
     ${topicCondition ?? 'AND +e.topic IN (SELECT value FROM json_each($topics))'} ${condition}
     ORDER BY e.id ${order} LIMIT ${pageSize}`,
  );
  const parameters = {
    ...(topics && { topics: topics.length === 1 ? topics[0] : JSON.stringify(topics) }),
    ...(until !== undefined && { until }),
  };
  let from = order === 'ASC' ? -1 : Number.MAX_SAFE_INTEGER;
  let causeRows: EventRow[] = [];
  const inOrder = () => (order === 'ASC' ? causeRows : causeRows.reverse());
  for (;;) {
    const rows = next.all({ from, ...parameters }) as EventRow[];
    for (const row of rows) {
      if (causeRows[0] && causeRows[0].cause !== row.cause) {
        yield inOrder();
        causeRows = [];
      }
      causeRows.push(row);
    }
    if (rows.length < pageSize) break;
    from = rows.at(-1)!.id;
  }
  if (causeRows.length > 0) yield inOrder();
}

/** Groups similar events of one cause across topics, in the order of their first event. */
function groupsOf(statements: Statements, rows: readonly EventRow[], translate = english): EventGroup[] {
  const byShape = new Map<string, { count: number; readonly events: ClusterEvent[] }>();
  for (const row of rows) {
    const similar = byShape.get(row.shape);
    if (!similar) byShape.set(row.shape, { count: row.count, events: eventsOf(statements, row, translate) });
    else {
      similar.count += row.count;
      if (similar.events.length <= maxSeparateEvents) similar.events.push(...eventsOf(statements, row, translate));
    }
  }
  const groups = [...byShape.values()].flatMap(({ count, events }): EventGroup[] => {
    if (count <= maxSeparateEvents) return events.map((first) => ({ first, count: 1 }));
    return [{ first: events.reduce((one, other) => (other.offset < one.offset ? other : one)), count }];
  });
  return groups.sort((one, other) => one.first.offset - other.first.offset);
}

function eventsOf(statements: Statements, row: EventRow, translate: Translator): ClusterEvent[] {
  let cause = causeOfText(row.cause, row.data);
  if (isLagCause(cause)) {
    const followerIds = brokersLeavingIsr(row.shape);
    if (followerIds.length > 1) cause = { ...cause, followerIds };
  }
  return (JSON.parse(row.told) as StoredEvent[]).map(([offset, subject, what, isr]) => ({
    offset,
    timeMs: row.time_ms,
    cause,
    kind: row.kind,
    ...(row.node !== null && { node: row.node }),
    subject: translate(subject),
    what: translate(what),
    ...(isr && { isr }),
    reasons: reasonsOfEvent(row.kind, row.shape, () => recordAt(statements, offset)),
  }));
}
