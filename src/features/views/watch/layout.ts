import { displayWidth, wrapWords } from '../../../base/text/columns';
import { fixedCommand, type Phrase } from '../../../base/text/phrase';
import { timeText } from '../../../base/text/timeText';
import type { Canvas } from '../../common/command/printing/canvas';
import { urgencyOf } from '../../common/findings/brokers';
import { brokersInShort, brokerTable, groupTable } from '../status/draw';
import { type EventOverview, eventLine, eventLines } from '../status/events';
import { balanceRows, balanceTable, joinedRows, problemRows, problemTable } from '../status/largeCluster';
import { noOmissions, type Omissions } from '../status/omissions';
import type { ClusterOverview } from '../status/overview';
import { partitionTable } from '../status/partitionTable';
import { answerBlocks, headerTexts } from '../status/summary';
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

type Content = Pick<ScreenData, 'overview' | 'description' | 'topicCounts' | 'position' | 'alerts' | 'logLines'>;

/** A part of the screen, such as the table of brokers. */
interface Part {
  /** All lines, not shortened. */
  readonly lines: readonly string[];
  /** With fewer lines, the part would say nothing. */
  readonly minHeight: number;
  /** The height that shows what matters most, such as all failed brokers. */
  readonly urgentHeight: number;
  /** Returns at most `height` lines: the most important rows, and the number of hidden rows. */
  readonly shortenTo: (height: number) => readonly string[];
}

/** From top to bottom. */
const partNames = ['brokers', 'partitions', 'groups', 'events', 'logs'] as const;
type PartName = (typeof partNames)[number];
type Parts = Readonly<Record<PartName, Part>>;

/** From this width on, each event is drawn on one line. */
const wideColumns = 120;
/** Below this width, tables leave out the less important columns. */
const narrowColumns = 100;
/** From this height on, an empty line separates the parts. */
const tallRows = 30;
/** Minimum height of a table: its header, one row, and the line with the number of hidden rows. */
const minHeight = 3;
/** The lines that the header, the titles of the tables and a few events take. */
const contextRows = 12;

/**
 * Draws the cluster as a whole screen. The last line explains the keyboard keys. If there is not enough room, parts get
 * shorter, and the least important ones disappear.
 */
export function screenLines(content: Content, options: ViewOptions, style: TextStyle, size: Size): readonly string[] {
  const { columns, rows } = size;
  const head = headerLines(content, style, size);
  const gap = rows >= tallRows ? 1 : 0;
  const height = rows - 1 - head.length;
  const canvas = { ...style, columns, isNarrow: columns < narrowColumns };
  const { overview, topicCounts } = content;
  const list = partitionList(content, options.scrollOffset, canvas);
  const isLarge = list.lines.length > height - 1 - 2 * gap && topicCounts.length > 0 && overview.partitionCount > 1;
  const parts: Parts = {
    brokers: isLarge ? balancePart(content, canvas) : brokerPart(overview, canvas),
    partitions: isLarge ? problemPart(content, list, canvas) : list,
    groups: tablePart(content.overview.groups, (subset) => groupTable(subset, canvas), canvas),
    events: eventPart(content.overview, canvas),
    logs: logPart(content.logLines, canvas),
  };
  const heights = partHeights(parts, height, gap);
  const lines = partNames.flatMap((name) => {
    const [part, lineCount] = [parts[name], heights[name]];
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

/** @param totalCount the number of rows, including those that were not read from the cluster */
function tablePart<T>(
  items: readonly T[],
  draw: (items: readonly T[]) => Iterable<string>,
  style: TextStyle,
  totalCount = items.length,
): Part {
  return {
    lines: totalCount === 0 ? [] : withMoreLine([...draw(items)], totalCount - items.length, style),
    minHeight,
    urgentHeight: minHeight + 1,
    shortenTo: (height) => truncatedTable(items, draw, height, totalCount, style),
  };
}

/** Brokers without room for a row share one line. */
function brokerPart({ brokers }: ClusterOverview, canvas: Canvas): Part {
  const byUrgency = brokers.toSorted((one, other) => urgencyOf(other) - urgencyOf(one));
  const failedCount = brokers.filter((broker) => urgencyOf(broker) > 0).length;
  const withRows = (count: number): readonly string[] => [
    ...(count > 0 ? brokerTable(byUrgency.slice(0, count), canvas, /* hasLegend */ false) : []),
    ...(count < brokers.length ? [brokersInShort(byUrgency.slice(count), count > 0, canvas)] : []),
  ];
  const shortenTo = (height: number): readonly string[] => {
    let count = Math.min(failedCount, height);
    while (count > 0 && withRows(count).length > height) count--;
    // A table for one of several failed brokers would only split their list.
    return withRows(count === 1 && failedCount > 1 ? 0 : count);
  };
  const lines = brokers.length === 0 ? [] : [...brokerTable(brokers, canvas)];
  return { lines, minHeight: 1, urgentHeight: withRows(failedCount).length, shortenTo };
}

/** What each broker leads and should lead, for a cluster whose partitions do not fit. */
function balancePart({ overview: { brokers }, topicCounts }: Content, canvas: Canvas): Part {
  const rows = balanceRows(brokers, topicCounts);
  const lines = [...balanceTable(rows, canvas)];
  const joined = tablePart(joinedRows(rows), (subset) => balanceTable(subset, canvas), canvas);
  const shortenTo = (height: number): readonly string[] => {
    if (height < minHeight) return [brokersInShort(brokers, false, canvas)];
    return joined.lines.length <= height ? joined.lines : joined.shortenTo(height);
  };
  return { lines, minHeight: 1, urgentHeight: lines.length, shortenTo };
}

/** @param scrollOffset the number of partitions above the first visible one. They are not in `overview.partitions` */
function partitionList(
  { overview: { partitions, partitionCount }, description }: Content,
  scrollOffset: number,
  canvas: Canvas,
): Part {
  if (partitionCount === 0)
    return { lines: [canvas.translate(['No topics yet.'])], minHeight: 1, urgentHeight: 1, shortenTo: () => [] };
  const totalCount = Math.max(0, partitionCount - scrollOffset);
  const list = tablePart(partitions, (subset) => partitionTable(subset, description, canvas), canvas, totalCount);
  return { ...list, urgentHeight: list.lines.length };
}

/** The problems by their kind, and then the worst partitions. */
function problemPart({ description, topicCounts: topics }: Content, list: Part, canvas: Canvas): Part {
  const problems = tablePart(
    problemRows(description, topics),
    (subset) => problemTable(subset, topics.length, canvas),
    canvas,
  );
  const shortenTo = (height: number): readonly string[] => {
    const listHeight = height - problems.lines.length;
    if (listHeight < 0) return problems.shortenTo(height);
    return listHeight < minHeight ? problems.lines : [...problems.lines, ...list.shortenTo(listHeight)];
  };
  const urgentHeight = Math.min(Math.max(minHeight, problems.lines.length), 2 * minHeight);
  return { lines: [...problems.lines, ...list.lines], minHeight, urgentHeight, shortenTo };
}

/** The last important lines of all nodes' logs, each with its node. */
function logPart(logLines: Content['logLines'], { paint, translate }: Canvas): Part {
  const lines = logLines.map(({ timeMs, node, level, message }) => {
    const painted = level === 'INFO' ? level : paint.bad(level);
    const [timeOfDay] = /\d\d:\d\d:\d\d/.exec(timeText(timeMs))!;
    return `${paint.faint(timeOfDay)} ${String(node).padStart(3)} ${painted} ${message}`;
  });
  const heading = paint.heading(
    translate(['Last log lines (for the full log of a node: {0})', fixedCommand`kafka-lab log ID`]),
  );
  return {
    lines: lines.length === 0 ? [] : [heading, ...lines],
    minHeight,
    urgentHeight: minHeight,
    shortenTo: (height) => [heading, ...lines.slice(1 - height)],
  };
}

/** The latest events, oldest first. */
function eventPart({ events, nowMs }: ClusterOverview, canvas: Canvas): Part {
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
  return { lines: events.length === 0 ? [] : draw(events), minHeight, urgentHeight: minHeight + 1, shortenTo };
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

/** The order in which the parts grow, and the height to which each may grow then. A number is a share of the screen. */
const growth: readonly (readonly [PartName, 'min' | 'urgent' | number])[] = [
  ['partitions', 'min'],
  ['brokers', 'min'],
  ['partitions', 'urgent'],
  ['brokers', 'urgent'],
  ['groups', 'urgent'],
  ['events', 'urgent'],
  ['brokers', 0.25],
  ['partitions', 0.5],
  ['groups', 0.15],
  ['events', 0.25],
  ['logs', 0.15],
  ['partitions', 1],
  ['brokers', 1],
  ['groups', 1],
  ['events', 1],
  ['logs', 1],
];

/** How many lines each part gets, 0 for a hidden part. `gap` is the number of empty lines before each part. */
function partHeights(parts: Parts, height: number, gap: number): Readonly<Record<PartName, number>> {
  const heights = { brokers: 0, partitions: 0, groups: 0, events: 0, logs: 0 };
  let freeLines = height;
  for (const [name, limit] of growth) {
    const { lines, minHeight, urgentHeight, shortenTo } = parts[name];
    const wanted =
      typeof limit === 'number' ? Math.floor(limit * height) : { min: minHeight, urgent: urgentHeight }[limit];
    const ownGap = heights[name] === 0 ? gap : 0;
    const offered = Math.min(wanted, lines.length, heights[name] + freeLines - ownGap);
    if (offered <= heights[name] || offered < Math.min(minHeight, lines.length)) continue;
    // A part may have no use for some of the lines.
    const used = offered === lines.length ? offered : Math.max(heights[name], shortenTo(offered).length);
    freeLines -= used - heights[name] + ownGap;
    heights[name] = used;
  }
  return heights;
}

/**
 * The header: the answer, the forecast, and texts about the whole cluster, several on a line if they fit. It may use a
 * third of the screen, or a quarter of a crowded one. The texts get at least two lines, and lose their first ones.
 * `position` is set only while the screen shows the past.
 */
export function headerLines(
  { overview, description, position, alerts }: Content,
  style: TextStyle,
  { columns, rows }: Size,
): readonly string[] {
  const isCrowded = overview.partitionCount + overview.brokers.length + contextRows > rows;
  const omitted: Omissions = isCrowded ? new Set(['identity']) : noOmissions;
  const lines: string[] = [];
  const separator = '   ';
  // A screen with few rows shows only the alerts that fire.
  const alertTexts = alerts.flatMap(({ name, value, isFiring }) => {
    if (isFiring) return [style.paint.bad(style.translate(['ALERT {0} {1}', name, value]))];
    return rows >= tallRows ? [style.paint.faint(`${name} ${value}`)] : [];
  });
  for (const text of [
    ...headerTexts(overview, description, style, { isPast: position !== undefined, omitted }),
    ...alertTexts,
  ]) {
    const last = lines.at(-1);
    if (last !== undefined && displayWidth(last) + displayWidth(text) + separator.length <= columns)
      lines[lines.length - 1] = `${last}${separator}${text}`;
    else lines.push(...wrapWords(text, columns));
  }
  const [answer = [], forecast = []] = answerBlocks(description, overview, { ...style, columns });
  const room = Math.floor(rows / (isCrowded ? 4 : 3));
  // A low window keeps the first line of the forecast, below its title.
  const head = [...answer, ...forecast.slice(0, Math.max(2, room - answer.length))];
  return [...head, ...lines.slice(-Math.max(2, room - head.length))];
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
