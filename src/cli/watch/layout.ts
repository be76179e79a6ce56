import { columnsOf, wrapped } from '../../text/columns';
import type { Phrase } from '../../text/phrase';
import { timeText } from '../../text/timeText';
import type { BrokerOverview } from '../overview/brokers';
import type { Canvas } from '../overview/canvas';
import { brokerTable, groupTable, headTexts } from '../overview/draw';
import { type EventOverview, eventLine, eventLines } from '../overview/events';
import { partitionTable } from '../overview/partitionTable';
import type { Found } from './look';
import type { PastPlace } from './past';
import type { Wishes } from './wishes';

/** A screen's size, in characters. */
export interface Size {
  readonly columns: number;
  readonly rows: number;
}

/** The colours and the language of texts. */
export type Ink = Pick<Canvas, 'paint' | 'tell'>;

/** The cluster as it is drawn. */
type Seen = Pick<Found, 'overview' | 'place' | 'alerts' | 'logLines'>;

/** A part of the screen. */
interface Part {
  /** All its lines. */
  readonly lines: readonly string[];
  /** Its share of the room if the parts together need more than there is. */
  readonly share: number;
  /** Returns fewer lines: the most important rows, and the number of the others. */
  readonly within: (room: number) => readonly string[];
}

/** From this width on, an event fits on one line. */
const wideColumns = 120;
/** Below this width, tables leave out what the user can guess. */
const tightColumns = 100;
/** From this height on, an empty line separates the parts. */
const airyRows = 30;
/** Least height of a table: its head, one row, and the line with the number of the others. */
const leastRoom = 3;

/**
 * Draws the cluster as a whole screen, with the keys in the last line. If there is not enough room, parts get shorter,
 * and the least important ones disappear.
 */
export function screenLines(seen: Seen, wishes: Wishes, ink: Ink, size: Size): readonly string[] {
  const { columns, rows } = size;
  const head = headLines(seen, ink, size);
  const gap = rows >= airyRows ? 1 : 0;
  const room = rows - 1 - head.length;
  const parts = partsOf(seen, wishes.above, { ...ink, columns, isTight: columns < tightColumns });
  const rooms = roomsFor(parts, room, gap);
  const lines = parts.flatMap((part, at) => {
    const own = rooms[at]!;
    if (own === 0) return [];
    return [...Array<string>(gap).fill(''), ...(part.lines.length <= own ? part.lines : part.within(own))];
  });
  const body = [...head, ...lines].slice(0, Math.max(0, rows - 1));
  const rest = Array<string>(Math.max(0, rows - 1 - body.length)).fill('');
  return [...body, ...rest, footLine(wishes, seen.place, ink)];
}

/** The parts from top to bottom: brokers, partitions, groups, events, log lines. */
function partsOf({ overview, logLines }: Seen, above: number, canvas: Canvas): readonly Part[] {
  const { brokers, partitions, partitionCount, groups, events } = overview;
  const table = <T>(
    items: readonly T[],
    draw: (items: readonly T[]) => Iterable<string>,
    share: number,
    all = items.length,
    first = items,
  ): Part => ({
    lines: all === 0 ? [] : withRest([...draw(items)], all - items.length, canvas),
    share,
    within: (room) => firstOf(first, draw, room, all, canvas),
  });
  const troubledFirst = brokers.toSorted((one, other) => Number(isWell(one)) - Number(isWell(other)));
  return [
    table(brokers, (some) => brokerTable(some, canvas), 0.2, brokers.length, troubledFirst),
    partitionCount === 0
      ? { lines: [canvas.tell(['No topics yet.'])], share: 0, within: () => [] }
      : table(partitions, (some) => partitionTable(some, brokers, canvas), 0.4, Math.max(0, partitionCount - above)),
    table(groups, (some) => groupTable(some, canvas), 0.15),
    eventPart(events, canvas),
    logPart(logLines, canvas),
  ];
}

/** The last important lines of all nodes' logs, each with its node. */
function logPart(logLines: Seen['logLines'], { paint, tell }: Canvas): Part {
  const lines = logLines.map(({ timeMs, node, level, message }) => {
    const painted = level === 'INFO' ? level : paint.bad(level);
    return `${paint.faint(timeText(timeMs).slice(11, 19))} ${String(node).padStart(3)} ${painted} ${message}`;
  });
  const heading = paint.heading(tell(['Last log lines (all of a node: kafka-lab log ID)']));
  return {
    lines: lines.length === 0 ? [] : [heading, ...lines],
    share: 0.15,
    within: (room) => [heading, ...lines.slice(1 - room)],
  };
}

function isWell({ state, process }: BrokerOverview): boolean {
  return state === 'alive' && process === 'running';
}

/** The latest events, the last one at the end. */
function eventPart(events: readonly EventOverview[], canvas: Canvas): Part {
  const { paint, tell, columns = 0 } = canvas;
  const draw = (some: readonly EventOverview[]) => [
    paint.heading(tell(['What happened last'])),
    ...(columns >= wideColumns ? some.map((event) => eventLine(event, canvas)) : eventLines(some, canvas)),
  ];
  const within = (room: number) => {
    for (let from = Math.max(0, events.length - room + 1); from < events.length; from++) {
      const lines = draw(events.slice(from));
      if (lines.length <= room) return lines;
    }
    return draw(events.slice(-1)).slice(0, room);
  };
  return { lines: events.length === 0 ? [] : draw(events), share: 0.25, within };
}

/** As many rows of a table as fit, and the number of the others. */
function firstOf<T>(
  items: readonly T[],
  draw: (items: readonly T[]) => Iterable<string>,
  room: number,
  all: number,
  ink: Ink,
): readonly string[] {
  for (let count = Math.min(items.length, room - 1); count > 1; count--) {
    const lines = withRest([...draw(items.slice(0, count))], all - count, ink);
    if (lines.length <= room) return lines;
  }
  return withRest([...draw(items.slice(0, 1))].slice(0, room - 1), all - 1, ink);
}

function withRest(lines: readonly string[], rest: number, { paint, tell }: Ink): readonly string[] {
  return rest > 0 ? [...lines, paint.faint(tell(['... {0} more', rest]))] : lines;
}

/** The parts by importance, the least important first. It disappears first, and gets spare lines last. */
const byImportance = [4, 2, 3, 0, 1] as const;

/** How many lines each part gets, 0 for none. */
function roomsFor(parts: readonly Part[], room: number, gap: number): readonly number[] {
  const needs = parts.map(({ lines }) => lines.length);
  const sum = (numbers: readonly number[]) => numbers.reduce((all, each) => all + each + (each > 0 ? gap : 0), 0);
  const least = needs.map((need) => Math.min(need, leastRoom));
  for (const at of byImportance) if (sum(least) > room) least[at] = 0;
  const rooms = least.map((own, at) =>
    own === 0 ? 0 : Math.max(own, Math.min(needs[at]!, Math.floor(parts[at]!.share * room))),
  );
  for (const at of byImportance) rooms[at]! -= Math.min(rooms[at]! - least[at]!, Math.max(0, sum(rooms) - room));
  for (const at of byImportance.toReversed())
    if (rooms[at]! > 0) rooms[at]! += Math.min(needs[at]! - rooms[at]!, Math.max(0, room - sum(rooms)));
  return rooms;
}

/**
 * Texts about the whole cluster, as many on a line as fit. If there are too many lines, the first ones are left out.
 */
export function headLines({ overview, place, alerts }: Seen, ink: Ink, { columns, rows }: Size): readonly string[] {
  const lines: string[] = [];
  // A low screen has room only for the alerts that fire.
  const alertTexts = alerts.flatMap(({ name, value, isFiring }) => {
    if (isFiring) return [ink.paint.bad(ink.tell(['ALERT {0} {1}', name, value]))];
    return rows >= airyRows ? [ink.paint.faint(`${name} ${value}`)] : [];
  });
  for (const text of [...headTexts(overview, ink, place !== undefined), ...alertTexts]) {
    const last = lines.at(-1);
    if (last !== undefined && columnsOf(last) + columnsOf(text) + 3 <= columns)
      lines[lines.length - 1] = `${last}   ${text}`;
    else lines.push(...wrapped(text, columns));
  }
  return lines.slice(-Math.max(2, Math.floor(rows / 3)));
}

/** The user's choices, and the keys. */
function footLine(
  { isTyping, topic, byName, above }: Wishes,
  place: PastPlace | undefined,
  { paint, tell }: Ink,
): string {
  if (isTyping) return tell(['Topics with: {0}_', topic]);
  const texts: readonly Phrase[] = [
    ...(topic !== '' ? [['topic {0}', topic] as const] : []),
    ...(byName ? [['by name'] as const] : []),
    ...(above > 0 ? [['from {0}', above + 1] as const] : []),
  ];
  return [
    ...(place ? [paint.warning(tell(['THE PAST: step {0} of {1} (p: the present)', place.step, place.steps]))] : []),
    ...texts.map(tell),
    paint.faint(tell(['q quit  ←→ in time  p pause  t / topic  s sort  ↑↓ scroll'])),
  ].join('  ');
}
