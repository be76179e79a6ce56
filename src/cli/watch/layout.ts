import { columnsOf, wrapped } from '../../text/columns';
import type { Phrase } from '../../text/phrase';
import { timeText } from '../../text/timeText';
import type { BrokerOverview } from '../overview/brokers';
import type { Canvas } from '../overview/canvas';
import { brokerTable, groupTable, headTexts } from '../overview/draw';
import { type EventOverview, eventLine, eventLines } from '../overview/events';
import { partitionTable } from '../overview/partitionTable';
import type { HistoryPosition } from './past';
import type { ScreenData } from './screenData';
import type { ViewOptions } from './viewOptions';

/** A screen's size, in characters. */
export interface Size {
  readonly columns: number;
  readonly rows: number;
}

/** The colours and the language of texts. */
export type TextStyle = Pick<Canvas, 'paint' | 'tell'>;

/** The cluster as it is drawn. */
type Content = Pick<ScreenData, 'overview' | 'place' | 'alerts' | 'logLines'>;

/** A part of the screen. */
interface Part {
  /** All its lines. */
  readonly lines: readonly string[];
  /** Its fraction of the height, if the parts do not all fit on the screen. */
  readonly share: number;
  /** Returns fewer lines: the most important rows, and the number of the others. */
  readonly within: (height: number) => readonly string[];
}

/** From this width on, an event fits on one line. */
const wideColumns = 120;
/** Below this width, tables leave out the less important columns. */
const narrowColumns = 100;
/** From this height on, an empty line separates the parts. */
const tallRows = 30;
/** Minimum height of a table: its head, one row, and the line with the number of the others. */
const minHeight = 3;

/**
 * Draws the cluster as a whole screen, with the keys in the last line. If there is not enough room, parts get shorter,
 * and the least important ones disappear.
 */
export function screenLines(content: Content, options: ViewOptions, style: TextStyle, size: Size): readonly string[] {
  const { columns, rows } = size;
  const head = headLines(content, style, size);
  const gap = rows >= tallRows ? 1 : 0;
  const height = rows - 1 - head.length;
  const parts = partsOf(content, options.above, { ...style, columns, isTight: columns < narrowColumns });
  const heights = partHeights(parts, height, gap);
  const lines = parts.flatMap((part, at) => {
    const lineCount = heights[at]!;
    if (lineCount === 0) return [];
    return [...Array<string>(gap).fill(''), ...(part.lines.length <= lineCount ? part.lines : part.within(lineCount))];
  });
  const body = [...head, ...lines].slice(0, Math.max(0, rows - 1));
  const rest = Array<string>(Math.max(0, rows - 1 - body.length)).fill('');
  return [...body, ...rest, footLine(options, content.place, style)];
}

/** The parts from top to bottom: brokers, partitions, groups, events, log lines. */
function partsOf({ overview, logLines }: Content, above: number, canvas: Canvas): readonly Part[] {
  const { brokers, partitions, partitionCount, groups, events } = overview;
  const table = <T>(
    items: readonly T[],
    draw: (items: readonly T[]) => Iterable<string>,
    share: number,
    all = items.length,
    first = items,
  ): Part => ({
    lines: all === 0 ? [] : withMoreLine([...draw(items)], all - items.length, canvas),
    share,
    within: (height) => firstOf(first, draw, height, all, canvas),
  });
  const unhealthyFirst = brokers.toSorted((one, other) => Number(isHealthy(one)) - Number(isHealthy(other)));
  return [
    table(brokers, (subset) => brokerTable(subset, canvas), 0.2, brokers.length, unhealthyFirst),
    partitionCount === 0
      ? { lines: [canvas.tell(['No topics yet.'])], share: 0, within: () => [] }
      : table(
          partitions,
          (subset) => partitionTable(subset, brokers, canvas),
          0.4,
          Math.max(0, partitionCount - above),
        ),
    table(groups, (subset) => groupTable(subset, canvas), 0.15),
    eventPart(events, canvas),
    logPart(logLines, canvas),
  ];
}

/** The last important lines of all nodes' logs, each with its node. */
function logPart(logLines: Content['logLines'], { paint, tell }: Canvas): Part {
  const lines = logLines.map(({ timeMs, node, level, message }) => {
    const painted = level === 'INFO' ? level : paint.bad(level);
    return `${paint.faint(timeText(timeMs).slice(11, 19))} ${String(node).padStart(3)} ${painted} ${message}`;
  });
  const heading = paint.heading(tell(['Last log lines (all of a node: kafka-lab log ID)']));
  return {
    lines: lines.length === 0 ? [] : [heading, ...lines],
    share: 0.15,
    within: (height) => [heading, ...lines.slice(1 - height)],
  };
}

function isHealthy({ state, process }: BrokerOverview): boolean {
  return state === 'alive' && process === 'running';
}

/** The latest events, the last one at the end. */
function eventPart(events: readonly EventOverview[], canvas: Canvas): Part {
  const { paint, tell, columns = 0 } = canvas;
  const draw = (subset: readonly EventOverview[]) => [
    paint.heading(tell(['What happened last'])),
    ...(columns >= wideColumns ? subset.map((event) => eventLine(event, canvas)) : eventLines(subset, canvas)),
  ];
  const within = (height: number) => {
    for (let from = Math.max(0, events.length - height + 1); from < events.length; from++) {
      const lines = draw(events.slice(from));
      if (lines.length <= height) return lines;
    }
    return draw(events.slice(-1)).slice(0, height);
  };
  return { lines: events.length === 0 ? [] : draw(events), share: 0.25, within };
}

/** As many rows of a table as fit, and the number of the others. */
function firstOf<T>(
  items: readonly T[],
  draw: (items: readonly T[]) => Iterable<string>,
  height: number,
  all: number,
  style: TextStyle,
): readonly string[] {
  for (let count = Math.min(items.length, height - 1); count > 1; count--) {
    const lines = withMoreLine([...draw(items.slice(0, count))], all - count, style);
    if (lines.length <= height) return lines;
  }
  return withMoreLine([...draw(items.slice(0, 1))].slice(0, height - 1), all - 1, style);
}

function withMoreLine(lines: readonly string[], rest: number, { paint, tell }: TextStyle): readonly string[] {
  return rest > 0 ? [...lines, paint.faint(tell(['... {0} more', rest]))] : lines;
}

/** The parts by importance, the least important first. It disappears first, and gets spare lines last. */
const byImportance = [4, 2, 3, 0, 1] as const;

/** How many lines each part gets, 0 for none. */
function partHeights(parts: readonly Part[], height: number, gap: number): readonly number[] {
  const needs = parts.map(({ lines }) => lines.length);
  const sum = (numbers: readonly number[]) => numbers.reduce((all, each) => all + each + (each > 0 ? gap : 0), 0);
  const minimums = needs.map((need) => Math.min(need, minHeight));
  for (const at of byImportance) if (sum(minimums) > height) minimums[at] = 0;
  const heights = minimums.map((lineCount, at) =>
    lineCount === 0 ? 0 : Math.max(lineCount, Math.min(needs[at]!, Math.floor(parts[at]!.share * height))),
  );
  for (const at of byImportance)
    heights[at]! -= Math.min(heights[at]! - minimums[at]!, Math.max(0, sum(heights) - height));
  for (const at of byImportance.toReversed())
    if (heights[at]! > 0) heights[at]! += Math.min(needs[at]! - heights[at]!, Math.max(0, height - sum(heights)));
  return heights;
}

/**
 * Texts about the whole cluster, as many on a line as fit. If there are too many lines, the first ones are left out.
 */
export function headLines(
  { overview, place, alerts }: Content,
  style: TextStyle,
  { columns, rows }: Size,
): readonly string[] {
  const lines: string[] = [];
  // A screen with few rows shows only the alerts that fire.
  const alertTexts = alerts.flatMap(({ name, value, isFiring }) => {
    if (isFiring) return [style.paint.bad(style.tell(['ALERT {0} {1}', name, value]))];
    return rows >= tallRows ? [style.paint.faint(`${name} ${value}`)] : [];
  });
  for (const text of [...headTexts(overview, style, place !== undefined), ...alertTexts]) {
    const last = lines.at(-1);
    if (last !== undefined && columnsOf(last) + columnsOf(text) + 3 <= columns)
      lines[lines.length - 1] = `${last}   ${text}`;
    else lines.push(...wrapped(text, columns));
  }
  return lines.slice(-Math.max(2, Math.floor(rows / 3)));
}

/** The user's choices, and the keys. */
function footLine(
  { isTyping, topic, byName, above }: ViewOptions,
  place: HistoryPosition | undefined,
  { paint, tell }: TextStyle,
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
