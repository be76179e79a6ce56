import { localTime } from '../../../base/jvm/timeZone';
import { requireClock } from '../clock';
import { parseGnuOptions } from '../commands/options';
import { type Command, printLines } from '../context';
import { CommandError, onFile } from '../errors';
import { hostPath } from '../shellPaths';
import { VisibleFiles } from '../visibleFiles';
import { dateText, monthNames, timeZoneOf } from './dateText';

const month = String.raw`(?<name>${monthNames.map((name) => `${name}|${name.slice(0, 3)}`).join('|')})\b`;
const weekday = '(?:(?:mon|tue|wed|thu|fri|sat|sun),? +)?';
const time = String.raw`(?<hour>[01]?\d|2[0-3]):(?<minute>[0-5]\d)(?::(?<second>[0-5]\d(?:[.,]\d+)?))?`;
const timeUnit = String.raw`(?<unit>year|month|week|day|hour|min|sec)(?:ute|ond)?s?\b`;
const offset = String.raw`(?: *(?<sign>[-+]) *(?<offsetHours>\d\d?)(?::?(?<offsetMinutes>\d\d))?(?!\d))?`;

/** The parts of which a date consists. As in GNU's `date`, a signed number after a time is its zone. */
const items = [
  String.raw`(?<year>\d{4})(?<mark>[-/]?)(?<month>\d\d?)\k<mark>(?<day>\d\d?)(?:t(?=\d)|\b)(?! *(?:sec|min|hour|day))`,
  String.raw`${weekday}(?<day>\d\d?) +${month} +(?<year>\d{4})`,
  String.raw`${weekday}${month} +(?<day>\d\d?)(?:,? +(?<year>\d{4}))?\b`,
  time + offset,
  String.raw`(?<utc>z|utc|gmt)\b(?! *[-+]\d+(?:$|:))`,
  String.raw`(?:(?<count>[-+]? *\d+|last|next) *)?${timeUnit}(?<ago> +ago)?`,
  String.raw`(?<word>now|today|yesterday|tomorrow)\b`,
  String.raw`(?<year>\d{4})$`,
].map((source) => new RegExp(`^${source}`, 'i'));

const unitSeconds: Readonly<Record<string, number>> = { hour: 3600, min: 60, sec: 1 };

/** The time for a text such as "1 hour ago" or "2024-01-02 03:04". Undefined if it is not understood. */
function parseDate(text: string, nowMs: number, zone: string | undefined): number | undefined {
  if (/^@-?\d+(?:\.\d+)?$/.test(text)) return Math.round(Number(text.slice(1)) * 1000);
  const given: Record<string, string | undefined> = {};
  const shift = { year: 0, month: 0, day: 0, seconds: 0 };
  for (let rest = text; rest !== ''; ) {
    const match = items.map((item) => item.exec(rest)).find((each) => each);
    if (!match) return undefined;
    rest = rest.slice(match[0].length).trim();
    const { count = '1', unit, ago, word, ...fields } = match.groups!;
    const amount = ({ last: -1, next: 1 }[count] ?? Number(count.replaceAll(' ', ''))) * (ago ? -1 : 1);
    if (word) shift.day += { yesterday: -1, tomorrow: 1 }[word] ?? 0;
    else if (unit === 'year' || unit === 'month') shift[unit] += amount;
    else if (unit === 'week' || unit === 'day') shift.day += amount * (unit === 'week' ? 7 : 1);
    else if (unit) shift.seconds += amount * unitSeconds[unit]!;
    for (const [name, value] of Object.entries(fields)) {
      if (value !== undefined && given[name] !== undefined) return undefined;
      given[name] ??= value;
    }
  }
  const offsetMs =
    Number(`${given.sign}1`) * (Number(given.offsetHours) * 60 + Number(given.offsetMinutes ?? 0)) * 60_000;
  const offsetAt = (ms: number) => (given.sign ? offsetMs : localTime(ms, given.utc ? 'UTC' : zone).getTime() - ms);
  const local = new Date(nowMs + offsetAt(nowMs));
  if (given.year && !given.day) return undefined;
  if (given.day) {
    const monthIndex = given.name
      ? monthNames.findIndex((name) => name.toLowerCase().startsWith(given.name!))
      : Number(given.month) - 1;
    local.setUTCFullYear(Number(given.year ?? local.getUTCFullYear()), monthIndex, Number(given.day));
    if (local.getUTCMonth() !== monthIndex) return undefined;
  }
  if (given.day || given.hour || text === '')
    local.setUTCHours(
      Number(given.hour ?? 0),
      Number(given.minute ?? 0),
      0,
      Math.floor(Number(`${given.second?.replace(',', '.') ?? 0}e3`)),
    );
  local.setUTCFullYear(
    local.getUTCFullYear() + shift.year,
    local.getUTCMonth() + shift.month,
    local.getUTCDate() + shift.day,
  );
  const localMs = local.getTime();
  // At the end of summer time, a local time occurs twice. So the present is not calculated from it.
  if (localMs === nowMs + offsetAt(nowMs)) return nowMs + shift.seconds * 1000;
  return localMs - offsetAt(localMs - offsetAt(localMs)) + shift.seconds * 1000;
}

const isoFormats: Readonly<Record<string, string>> = {
  date: '%F',
  hours: '%FT%H%:z',
  minutes: '%FT%R%:z',
  seconds: '%FT%T%:z',
  ns: '%FT%T,%N%:z',
};

/** It cannot set the time. */
export const date: Command = (context, args) => {
  const longNames = { date: 'd', 'iso-8601': 'I', reference: 'r', 'rfc-email': 'R', universal: 'u', utc: 'u' };
  const { options, operands } = parseGnuOptions(args, 'd:I::r:Ru', longNames);
  const zone = options.has('u') ? 'UTC' : timeZoneOf(context);
  const [file, text = 'now', precision] = ['r', 'd', 'I'].map((letter) => options.get(letter));
  const timeMs =
    file === undefined
      ? parseDate(text.trim().toLowerCase(), requireClock(context).nowMs, zone)
      : onFile(file, () => new VisibleFiles(context).status(hostPath(context.state, file)).mtimeMs);
  if (timeMs === undefined)
    throw new CommandError(
      `invalid date '${text}'. This shell knows forms such as '1 hour ago' and '2024-01-31 12:00'`,
    );
  const [word, extra] = operands;
  if (extra !== undefined || word?.startsWith('+') === false)
    throw new CommandError(`extra operand '${extra ?? word}'`);
  const isoFormat = Object.entries(isoFormats).find(
    ([name]) => precision !== undefined && name.startsWith(precision),
  )?.[1];
  if (precision !== undefined && !isoFormat) throw new CommandError(`invalid argument '${precision}' for '--iso-8601'`);
  const format = word?.slice(1) ?? isoFormat ?? (options.has('R') ? '%a, %d %b %Y %T %z' : '%a %b %e %T %Z %Y');
  return printLines(context, [dateText(format, timeMs, zone)]);
};
