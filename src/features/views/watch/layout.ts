import { displayWidth, wrapWords } from '../../../base/text/columns';
import type { Phrase } from '../../../base/text/phrase';
import { timeText } from '../../../base/text/timeText';
import type { Canvas } from '../../common/command/printing/canvas';
import { urgencyOf } from '../status/brokers';
import { brokerTable, groupTable, headerTexts } from '../status/draw';
import { type EventOverview, eventLine, eventLines } from '../status/events';
import { partitionTable } from '../status/partitionTable';
import type { HistoryPosition } from './historyReplay';
import type { ScreenData } from './screenData';
import type { ViewOptions } from './viewOptions';

/** A screen's size, in characters. */
export interface Size {
  readonly columns: number;
  readonly rows: number;
}

/** Colours and language. */
export type TextStyle = Pick<Canvas, 'paint' | 'translate'>;

type Content = Pick<ScreenData, 'overview' | 'position' | 'alerts' | 'logLines'>;

/** A part of the screen, such as the table of brokers. */
interface Part {
  /** All lines, not shortened. */
  readonly lines: readonly string[];
  /** The fraction of the available height that this part gets if the parts do not all fit on the screen. */
  readonly share: number;
  /** The height that shows all its failures. The log lines make room for it. */
  readonly urgentHeight?: number;
  /** Returns at most `height` lines: the most important rows, and the number of hidden rows. */
  readonly shortenTo: (height: number) => readonly string[];
}

interface TableOptions<T> extends Pick<Part, 'share'> {
  /** The number of rows, including those that were not read from the cluster. */
  readonly totalCount?: number;
  /** The rows in the order in which they are kept if the table must be shortened. */
  readonly byPriority?: readonly T[];
}

/** From this width on, each event is drawn on one line. */
const wideColumns = 120;
/** Below this width, tables leave out the less important columns. */
const narrowColumns = 100;
/** From this height on, an empty line separates the parts. */
const tallRows = 30;
/** Minimum height of a table: its header, one row, and the line with the number of hidden rows. */
const minHeight = 3;

/**
 * Draws the cluster as a whole screen. The last line explains the keyboard keys. If there is not enough room, parts get
 * shorter, and the least important ones disappear.
 */
export function screenLines(content: Content, options: ViewOptions, style: TextStyle, size: Size): readonly string[] {
  const { columns, rows } = size;
  const head = headerLines(content, style, size);
  const gap = rows >= tallRows ? 1 : 0;
  const height = rows - 1 - head.length;
  const parts = partsOf(content, options.scrollOffset, { ...style, columns, isNarrow: columns < narrowColumns });
  const heights = partHeights(parts, height, gap);
  const lines = parts.flatMap((part, index) => {
    const lineCount = heights[index]!;
    if (lineCount === 0) return [];
    return [
      ...Array<string>(gap).fill(''),
      ...(part.lines.length <= lineCount ? part.lines : part.shortenTo(lineCount)),
    ];
  });
  const body = [...head, ...lines].slice(0, Math.max(0, rows - 1));
  const rest = Array<string>(Math.max(0, rows - 1 - body.length)).fill('');
  return [...body, ...rest, footerLine(options, content.position, style)];
}

/**
 * The parts from top to bottom: brokers, partitions, groups, events, log lines.
 * @param scrollOffset the number of partitions above the first visible one. They are not in `overview.partitions`
 */
function partsOf({ overview, logLines }: Content, scrollOffset: number, canvas: Canvas): readonly Part[] {
  const { brokers, partitions, partitionCount, groups } = overview;
  const table = <T>(
    items: readonly T[],
    draw: (items: readonly T[]) => Iterable<string>,
    { share, totalCount = items.length, byPriority = items }: TableOptions<T>,
  ): Part => ({
    lines: totalCount === 0 ? [] : withMoreLine([...draw(items)], totalCount - items.length, canvas),
    share,
    shortenTo: (height) => truncatedTable(byPriority, draw, height, totalCount, canvas),
  });
  const byPriority = brokers.toSorted((one, other) => urgencyOf(other) - urgencyOf(one));
  const brokerPart = table(brokers, (subset) => brokerTable(subset, canvas), { share: 0.2, byPriority });
  const healthyCount = brokers.filter((broker) => urgencyOf(broker) === 0).length;
  return [
    // One line counts the hidden brokers.
    { ...brokerPart, urgentHeight: brokerPart.lines.length - Math.max(0, healthyCount - 1) },
    partitionCount === 0
      ? { lines: [canvas.translate(['No topics yet.'])], share: 0, shortenTo: () => [] }
      : table(partitions, (subset) => partitionTable(subset, brokers, canvas), {
          share: 0.4,
          totalCount: Math.max(0, partitionCount - scrollOffset),
        }),
    table(groups, (subset) => groupTable(subset, canvas), { share: 0.15 }),
    eventPart(overview, canvas),
    logPart(logLines, canvas),
  ];
}

/** The last important lines of all nodes' logs, each with its node. */
function logPart(logLines: Content['logLines'], { paint, translate }: Canvas): Part {
  const lines = logLines.map(({ timeMs, node, level, message }) => {
    const painted = level === 'INFO' ? level : paint.bad(level);
    const [timeOfDay] = /\d\d:\d\d:\d\d/.exec(timeText(timeMs))!;
    return `${paint.faint(timeOfDay)} ${String(node).padStart(3)} ${painted} ${message}`;
  });
  const heading = paint.heading(translate(['Last log lines (for the full log of a node: kafka-lab log ID)']));
  return {
    lines: lines.length === 0 ? [] : [heading, ...lines],
    share: 0.15,
    shortenTo: (height) => [heading, ...lines.slice(1 - height)],
  };
}

/** The latest events, oldest first. */
function eventPart({ events, nowMs }: Content['overview'], canvas: Canvas): Part {
  const { paint, translate, columns = 0 } = canvas;
  const draw = (subset: readonly EventOverview[]) => [
    paint.heading(translate(['What happened last'])),
    ...(columns >= wideColumns
      ? subset.map((event) => eventLine(event, canvas))
      : eventLines(subset, canvas, { shownClockMs: nowMs })),
  ];
  const shortenTo = (height: number) => {
    for (let from = Math.max(0, events.length - height + 1); from < events.length; from++) {
      const lines = draw(events.slice(from));
      if (lines.length <= height) return lines;
    }
    return draw(events.slice(-1)).slice(0, height);
  };
  return { lines: events.length === 0 ? [] : draw(events), share: 0.25, shortenTo };
}

/** The rows of a table that fit into `height` lines, and a line with the number of hidden rows. */
function truncatedTable<T>(
  items: readonly T[],
  draw: (items: readonly T[]) => Iterable<string>,
  height: number,
  totalCount: number,
  style: TextStyle,
): readonly string[] {
  for (let count = Math.min(items.length, height - 1); count > 1; count--) {
    const lines = withMoreLine([...draw(items.slice(0, count))], totalCount - count, style);
    if (lines.length <= height) return lines;
  }
  return withMoreLine([...draw(items.slice(0, 1))].slice(0, height - 1), totalCount - 1, style);
}

function withMoreLine(lines: readonly string[], rest: number, { paint, translate }: TextStyle): readonly string[] {
  return rest > 0 ? [...lines, paint.faint(translate(['... {0} more', rest]))] : lines;
}

/**
 * Indices into the result of `partsOf`, the least important part first: log lines, groups, events, brokers, partitions.
 * A less important part disappears earlier, and gets spare lines later.
 */
const leastImportantFirst = [4, 2, 3, 0, 1] as const;

/** How many lines each part gets, 0 for a hidden part. `gap` is the number of empty lines before each part. */
function partHeights(parts: readonly Part[], height: number, gap: number): readonly number[] {
  const needs = parts.map(({ lines }) => lines.length);
  const sum = (numbers: readonly number[]) => numbers.reduce((all, each) => all + each + (each > 0 ? gap : 0), 0);
  // Give each part its minimum, then its share. Then take back the lines that do not fit, and distribute spare lines.
  const minimums = needs.map((need) => Math.min(need, minHeight));
  for (const index of leastImportantFirst) if (sum(minimums) > height) minimums[index] = 0;
  const heights = minimums.map((lineCount, index) =>
    lineCount === 0 ? 0 : Math.max(lineCount, Math.min(needs[index]!, Math.floor(parts[index]!.share * height))),
  );
  for (const index of leastImportantFirst)
    heights[index]! -= Math.min(heights[index]! - minimums[index]!, Math.max(0, sum(heights) - height));
  const growTo = (targets: readonly number[]): void => {
    for (const index of leastImportantFirst.toReversed())
      if (heights[index]! > 0)
        heights[index]! += Math.max(0, Math.min(targets[index]! - heights[index]!, height - sum(heights)));
  };
  const urgentHeights = parts.map(({ urgentHeight = 0 }) => urgentHeight);
  growTo(urgentHeights);
  if (urgentHeights.some((urgent, index) => heights[index]! < urgent)) {
    heights[leastImportantFirst[0]] = 0;
    growTo(urgentHeights);
  }
  growTo(needs);
  return heights;
}

/**
 * The header: texts about the whole cluster, several on a line if they fit. It may use a third of the screen, or two
 * lines if that is more. Excess lines are cut from its top. `position` is set only while the screen shows the past.
 */
export function headerLines(
  { overview, position, alerts }: Content,
  style: TextStyle,
  { columns, rows }: Size,
): readonly string[] {
  const lines: string[] = [];
  const separator = '   ';
  // A screen with few rows shows only the alerts that fire.
  const alertTexts = alerts.flatMap(({ name, value, isFiring }) => {
    if (isFiring) return [style.paint.bad(style.translate(['ALERT {0} {1}', name, value]))];
    return rows >= tallRows ? [style.paint.faint(`${name} ${value}`)] : [];
  });
  for (const text of [...headerTexts(overview, style, position !== undefined), ...alertTexts]) {
    const last = lines.at(-1);
    if (last !== undefined && displayWidth(last) + displayWidth(text) + separator.length <= columns)
      lines[lines.length - 1] = `${last}${separator}${text}`;
    else lines.push(...wrapWords(text, columns));
  }
  return lines.slice(-Math.max(2, Math.floor(rows / 3)));
}

function footerLine(
  { isTyping, topic, byName, scrollOffset }: ViewOptions,
  position: HistoryPosition | undefined,
  { paint, translate }: TextStyle,
): string {
  if (isTyping) return translate(['Topics with: {0}_', topic]);
  const texts: readonly Phrase[] = [
    ...(topic !== '' ? [['topic {0}', topic] as const] : []),
    ...(byName ? [['by name'] as const] : []),
    ...(scrollOffset > 0 ? [['from {0}', scrollOffset + 1] as const] : []),
  ];
  return [
    ...(position
      ? [paint.warning(translate(['THE PAST: {0} of {1} (p: the present)', position.chapter, position.chapters]))]
      : []),
    ...texts.map(translate),
    paint.faint(translate(['q quit  ←→ in time  p pause  t / topic  s sort  ↑↓ scroll'])),
  ].join('  ');
}
