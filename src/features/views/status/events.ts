import { displayWidth, wrapWords } from '../../../base/text/columns';
import type { Paint } from '../../../base/text/paint';
import { english, type Translator } from '../../../base/text/phrase';
import { timeText } from '../../../base/text/timeText';
import type { ClusterEvent, EventGroup } from '../../../sim/model/event';
import { isPartOfCopying } from '../../../sim/model/knowledge';
import type { StoredCluster } from '../../../sim/model/storedCluster';
import { causePhrase } from '../../../sim/story/causeText';
import { reasonSentences } from '../../../sim/story/reasonText';
import type { Canvas } from '../../common/command/printing/canvas';
import { CauseHeadings, type HeadingStyle } from './causeHeadings';

/** An event. If `count` is greater than 1, it is the first of `count` similar events with the same cause. */
export interface EventOverview extends ClusterEvent {
  readonly count: number;
  /** The cause as text, such as "by kafka-lab broker kill 1". */
  readonly why: string;
}

export function eventOverview({ first, count }: EventGroup, translate: Translator = english): EventOverview {
  const { offset, timeMs, cause, kind, node, subject, what, isr, reasons } = first;
  const why = translate(causePhrase(cause));
  return { offset, timeMs, cause, kind, node, subject, what, isr, reasons, count, why };
}

/**
 * The latest events, oldest first.
 * @param untilOffset last offset in the history that is included; undefined for the present
 */
export function lastEvents(
  view: StoredCluster,
  count: number,
  translate: Translator = english,
  untilOffset?: number,
): readonly EventOverview[] {
  return view.events
    .lastGrouped(count, /* topics: all */ undefined, untilOffset, translate)
    .map((group) => eventOverview(group, translate));
}

/**
 * The latest events without the requests in which a controller with ZooKeeper passes on its decisions.
 * @param lastOf returns so many of the latest events
 */
export function toldEvents(
  view: StoredCluster,
  count: number,
  lastOf: (count: number) => readonly EventOverview[],
): readonly EventOverview[] {
  // Each set of such requests ends with UpdateMetadata. The refusal of an old controller names that request too.
  const isRequest = ({ kind, what, offset }: EventOverview): boolean => {
    if (kind !== 'controller' || !what.includes('UpdateMetadata')) return false;
    const [entry] = view.past.records({ firstOffset: offset, lastOffset: offset });
    return entry?.record.type !== 'ControllerFencedRecord';
  };
  // A cause has at most one such event, and one of its own.
  return lastOf(2 * count)
    .filter((event) => !isRequest(event) && !isPartOfCopying(event.cause))
    .slice(-count);
}

export interface EventStyle extends HeadingStyle {
  /** The reason of each event follows it, unless the event before has the same one. */
  readonly showsReasons?: boolean;
}

/** Events as lines. Consecutive events with the same cause show their time and cause once, above them. */
export function* eventLines(events: Iterable<EventOverview>, canvas: Canvas, style?: EventStyle): Iterable<string> {
  const { paint, translate, columns = Number.POSITIVE_INFINITY } = canvas;
  const headings = new CauseHeadings(canvas, style);
  let lastReason = '';
  for (const event of events) {
    yield* headings.above(event);
    const text = eventText(event, translate);
    const rows = displayWidth(text) <= columns - 2 ? [text] : wrapWords(text, columns - 4);
    for (const [at, row] of rows.entries()) yield (at === 0 ? '  ' : '    ') + colourOf(event, paint)(row);
    if (!style?.showsReasons || !event.reasons) continue;
    const sentences = reasonSentences(event.reasons, 'detail').map(translate);
    const reason = `${event.cause.id} ${sentences.join()}`;
    if (reason === lastReason) continue;
    lastReason = reason;
    for (const row of sentences.flatMap((each) => wrapWords(each, columns - 4))) yield `    ${paint.faint(row)}`;
  }
}

/** An event on one line, followed by its time and cause. */
export function eventLine(event: EventOverview, { paint, translate }: Pick<Canvas, 'paint' | 'translate'>): string {
  const timeAndCause = paint.faint(`${timeText(event.timeMs)} ${event.why}`);
  return `${colourOf(event, paint)(eventText(event, translate))}  ${timeAndCause}`;
}

/** The text of an event: its `subject`, such as a partition or a broker, and `what` happened to that subject. */
function eventText({ count, subject, what }: EventOverview, translate: Translator): string {
  const text = `${subject}: ${what}`;
  return count === 1 ? text : translate(['{0} similar events, such as {1}', count, text]);
}

/** Whether an event is a problem: records may be lost, a write was refused, or a partition has no leader. */
export function isProblem({ kind }: ClusterEvent): boolean {
  return ['offline', 'unclean-election', 'loss', 'refusal'].includes(kind);
}

/** Decides which events stay if a screen has no room for all. */
export function eventUrgency(event: ClusterEvent): number {
  if (isProblem(event)) return 3;
  return event.kind === 'election' ? 2 : 1;
}

function colourOf(event: EventOverview, paint: Paint): (text: string) => string {
  if (isProblem(event)) return paint.bad;
  if (event.kind === 'election' || event.kind === 'controller') return paint.warning;
  return (text) => text;
}
