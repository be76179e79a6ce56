import { localTime, zoneName } from '../../../base/jvm/timeZone';
import { clockOf } from '../clock';
import type { Context } from '../context';
import { CommandError, ShellLimit } from '../errors';

export const monthNames: readonly string[] =
  'January February March April May June July August September October November December'.split(' ');
const dayNames: readonly string[] = 'Sunday Monday Tuesday Wednesday Thursday Friday Saturday'.split(' ');
const dayMs = 86_400_000;

const combinations: Readonly<Record<string, string>> = {
  c: '%a %b %e %T %Y',
  D: '%m/%d/%y',
  F: '%Y-%m-%d',
  h: '%b',
  r: '%I:%M:%S %p',
  R: '%H:%M',
  T: '%H:%M:%S',
  x: '%D',
  X: '%T',
};

/** The zone in which the shell shows times. Undefined stands for the computer's. @throws CommandError */
export function timeZoneOf(context: Context): string | undefined {
  const zone = context.state.variables.environment().TZ?.replace(/^:?(?:UTC0?)?$/, 'UTC') ?? clockOf(context).timeZone;
  try {
    localTime(0, zone);
    return zone;
  } catch {
    throw new ShellLimit(`this shell does not know the time zone ${zone}. Use a name such as Asia/Seoul`);
  }
}

/** A number has a width, and a character that fills it. */
type Field = string | readonly [number: number, width: number, filler?: string];

function fieldsOf(timeMs: number, zone: string | undefined): Readonly<Record<string, Field>> {
  const time = localTime(Math.floor(timeMs), zone);
  const [year, month, day, weekday, hours] = [
    time.getUTCFullYear(),
    time.getUTCMonth(),
    time.getUTCDate(),
    time.getUTCDay(),
    time.getUTCHours(),
  ];
  const offsetMs = time.getTime() - Math.floor(timeMs);
  const offset = (offsetMs < 0 ? '-' : '+') + new Date(Math.abs(offsetMs)).toISOString().slice(11, 16);
  return {
    '%': '%',
    ':z': offset,
    a: dayNames[weekday]!.slice(0, 3),
    A: dayNames[weekday]!,
    b: monthNames[month]!.slice(0, 3),
    B: monthNames[month]!,
    d: [day, 2],
    e: [day, 2, ' '],
    H: [hours, 2],
    I: [hours % 12 || 12, 2],
    j: [Math.floor((time.getTime() - Date.UTC(year, 0)) / dayMs) + 1, 3],
    k: [hours, 2, ' '],
    l: [hours % 12 || 12, 2, ' '],
    m: [month + 1, 2],
    M: [time.getUTCMinutes(), 2],
    n: '\n',
    N: String(time.getUTCMilliseconds()).padStart(3, '0').padEnd(9, '0'),
    p: hours < 12 ? 'AM' : 'PM',
    s: [Math.floor(timeMs / 1000), 1],
    S: [time.getUTCSeconds(), 2],
    t: '\t',
    u: [weekday || 7, 1],
    w: [weekday, 1],
    y: [year % 100, 2],
    Y: [year, 1],
    z: offset.replace(':', ''),
    Z: zoneName(timeMs, zone),
  };
}

/** A time in a format of `date`, such as "%F %T". @throws CommandError */
export function dateText(format: string, timeMs: number, zone: string | undefined): string {
  if (Number.isNaN(new Date(timeMs).getTime())) throw new CommandError('time is out of range');
  const fields = fieldsOf(timeMs, zone);
  return format.replace(/%([-_0^]?)(\d*)(:z|.)/gs, (all, flag: string, width: string, letter: string) => {
    const field = fields[letter] ?? (combinations[letter] && dateText(combinations[letter], timeMs, zone));
    if (!field) throw new ShellLimit(`this shell does not have the format ${all}`);
    if (letter === 'N') return String(field).slice(0, Number(width) || undefined);
    if (typeof field === 'string') return (flag === '^' ? field.toUpperCase() : field).padStart(Number(width));
    const [number, ownWidth, filler = '0'] = field;
    return String(number).padStart(Number(width) || ownWidth, { '-': '', _: ' ', 0: '0' }[flag] ?? filler);
  });
}
