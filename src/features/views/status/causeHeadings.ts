import { cutLine, displayWidth, wrapCommand, wrapWords } from '../../../base/text/columns';
import { shellText } from '../../../base/text/shell';
import { timeText } from '../../../base/text/timeText';
import type { Cause } from '../../../sim/model/causes';
import type { Canvas } from '../../common/command/printing/canvas';

interface CauseAtTime {
  readonly timeMs: number;
  /** The cause as a text, which is used for timers. */
  readonly why: string;
  readonly cause?: Cause | undefined;
}

const serverOption = / --(?:bootstrap-server|bootstrap-controller|broker-list|zookeeper)[ =]\S+/;

/** Ends a heading that is cut. */
export const cutMark = ' ...';

function briefText(text: string, columns: number): string {
  const whole = text.replace(serverOption, '');
  if (displayWidth(whole) <= columns) return whole;
  const room = columns - cutMark.length;
  return cutLine(wrapWords(whole, room)[0]!, room) + cutMark;
}

/** An option stays beside its value, if the row has room for both. */
function wrapped(text: string, columns: number, isCommand: boolean): readonly string[] {
  const parts = isCommand ? wrapCommand(text, columns).map((row) => row.replace(/ \\$/, '')) : [text];
  return parts.flatMap((part) => wrapWords(part, columns));
}

function commandOf(cause: Cause): string | undefined {
  if ('words' in cause) return shellText(cause.words);
  return cause.kind === 'told' && cause.by === 'command' ? cause.text : undefined;
}

export interface HeadingStyle {
  /** Each heading takes one row, and a command loses its address. */
  readonly isBrief?: boolean;
  /** The view shows a clock with this time, so its day needs no row. */
  readonly shownClockMs?: number;
}

/** "2026-01-01 UTC" and "00:00:09,000". */
function dayAndTime(timeMs: number): readonly [day: string, time: string] {
  const [date, time = '', zone] = timeText(timeMs).split(' ');
  return [`${date} ${zone}`, time];
}

/** A cause stands above its effects. One object makes the headings of one list. */
export class CauseHeadings {
  private last: CauseAtTime | undefined;
  private lastDay: string | undefined;

  constructor(
    private readonly canvas: Canvas,
    private readonly style: HeadingStyle = {},
  ) {
    if (style.shownClockMs !== undefined) [this.lastDay] = dayAndTime(style.shownClockMs);
  }

  /** The rows above an effect. None if the previous effect had the same cause. Each day begins with its date. */
  above(next: CauseAtTime): readonly string[] {
    const { cause, why, timeMs } = next;
    if (this.last?.why === why && this.last.timeMs === timeMs) return [];
    const { paint, columns = Number.POSITIVE_INFINITY } = this.canvas;
    const [day, time] = dayAndTime(timeMs);
    const dayRows = day === this.lastDay ? [] : [paint.faint(day)];
    this.last = next;
    this.lastDay = day;
    const command = cause && commandOf(cause);
    const text = command === undefined ? why : `$ ${command}`;
    const width = columns - time.length - 1;
    const rows = this.style.isBrief ? [briefText(text, width)] : wrapped(text, width, command !== undefined);
    const indent = ' '.repeat(time.length);
    return [...dayRows, ...rows.map((row, at) => `${at === 0 ? paint.faint(time) : indent} ${paint.heading(row)}`)];
  }
}
