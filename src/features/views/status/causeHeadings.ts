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

/** On a terminal, a cause stands above its effects. One object makes the headings of one list. */
export class CauseHeadings {
  private last: (CauseAtTime & { readonly date: string }) | undefined;

  /** @param isBrief each heading takes one row, and a command loses its address */
  constructor(
    private readonly canvas: Canvas,
    private readonly isBrief = false,
  ) {}

  /** The rows above an effect. None if the previous effect had the same cause. A new day gets its date. */
  above(next: CauseAtTime): readonly string[] {
    const { last } = this;
    if (last?.why === next.why && last.timeMs === next.timeMs) return [];
    const { paint, columns = Number.POSITIVE_INFINITY } = this.canvas;
    const [date = '', timeOfDay = ''] = timeText(next.timeMs).split(/[ ,]/);
    this.last = { ...next, date };
    const time = last && last.date !== date ? `${date} ${timeOfDay}` : timeOfDay;
    const { cause, why } = next;
    const isCommand = cause !== undefined && 'words' in cause;
    const text = isCommand ? `$ ${shellText(cause.words)}` : why;
    const width = columns - time.length - 1;
    const rows = this.isBrief ? [briefText(text, width)] : wrapped(text, width, isCommand);
    return rows.map((row, at) => `${at === 0 ? paint.faint(time) : ' '.repeat(time.length)} ${paint.heading(row)}`);
  }
}
