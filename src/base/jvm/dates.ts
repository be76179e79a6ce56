import { err, ok, type Result } from '../result';
import type { JavaException } from './exception';
import { localTime, zoneName } from './timeZone';

function pad(value: number, width = 2): string {
  return String(value).padStart(width, '0');
}

function clockText(time: Date): string {
  return `${pad(time.getUTCHours())}:${pad(time.getUTCMinutes())}:${pad(time.getUTCSeconds())}`;
}

/** The time of a log line, log4j's `[%d]` as Kafka's tools configure it: "[2026-11-21 12:09:09,005]". */
export function logTime(timeMs: number, zone?: string): string {
  const time = localTime(timeMs, zone);
  const day = `${time.getUTCFullYear()}-${pad(time.getUTCMonth() + 1)}-${pad(time.getUTCDate())}`;
  return `[${day} ${clockText(time)},${pad(time.getUTCMilliseconds(), 3)}]`;
}

/** `java.util.Date.toString`: "Sat Nov 21 12:09:09 UTC 2026". */
export function javaDateText(timeMs: number): string {
  const time = localTime(timeMs);
  const [weekday, day, month] = time.toUTCString().split(/,? /);
  return `${weekday} ${month} ${day} ${clockText(time)} ${zoneName(timeMs)} ${time.getUTCFullYear()}`;
}

/**
 * `Utils.getDateTime` of every Kafka release: "2026-11-21T12:09:09.005", followed by "Z", "+01", "+0100", "+01:00", or
 * nothing for UTC. The milliseconds are required. As in Kafka, minutes without a colon are ignored: "+0130" means
 * "+01". Text after the zone is ignored too. The result is in milliseconds.
 */
export function parseKafkaDateTime(text: string): Result<number, JavaException<string>> {
  const parts = text.replace(/T+$/, '').split('T');
  if (parts.length < 2) {
    return err({
      exception: 'java.text.ParseException',
      message: "Error parsing timestamp. It does not contain a 'T' according to ISO8601 format",
    });
  }
  const textWithZone = /[+\-Z]/.test(parts[1]!) ? text : `${text}Z`;
  const unparseable = err({ exception: 'java.text.ParseException', message: `Unparseable date: "${textWithZone}"` });
  const match =
    /^\s*(\d+)-\s*(\d+)-\s*(\d+)T\s*(\d+):\s*(\d+):\s*(\d+)\.\s*(\d+)\s*(?:Z|([+-])(\d\d)(?::(\d\d))?)/.exec(
      textWithZone,
    );
  if (match === null) return unparseable;
  const [year = 0, month = 0, day = 0, hour = 0, minute = 0, second = 0, millis = 0] = match.slice(1).map(Number);
  const zoneSign = match[8] === '-' ? -1 : 1;
  const zoneHours = zoneSign * Number(match[9] ?? 0);
  const zoneMinutes = Number(match[10] ?? 0);
  const utcDate = new Date(0);
  utcDate.setUTCFullYear(year, month - 1, day);
  const isValidDate = year > 0 && utcDate.getUTCMonth() === month - 1 && utcDate.getUTCDate() === day;
  if (!isValidDate || hour > 23 || minute > 59 || second > 59 || millis > 999 || !isValidOffset(zoneHours * 60))
    return unparseable;
  utcDate.setUTCHours(hour, minute, second, millis);
  // Kafka first parses the zone with its minutes. If that fails, it reads only the hours, so "+01:99" means "+01".
  const fullOffset = zoneHours * 60 + zoneSign * zoneMinutes;
  const offset = zoneMinutes <= 59 && isValidOffset(fullOffset) ? fullOffset : zoneHours * 60;
  return ok(utcDate.getTime() - offset * 60_000);
}

/** Java's calendar accepts offsets from -13 to +14 hours. */
function isValidOffset(minutes: number): boolean {
  return minutes >= -13 * 60 && minutes <= 14 * 60;
}

/** `java.time.Duration.parse(text).toMillis()`: "P1DT2H3M4.005S". Weeks, months and years are refused. */
export function parseJavaDuration(text: string): Result<number, JavaException<string>> {
  const parseError = err({
    exception: 'java.time.format.DateTimeParseException',
    message: 'Text cannot be parsed to a Duration',
  });
  const number = '([-+]?\\d+)';
  const pattern = `^([-+]?)P(?:${number}D)?(T(?:${number}H)?(?:${number}M)?(?:${number}(?:[.,](\\d{0,9}))?S)?)?$`;
  const match = new RegExp(pattern, 'i').exec(text);
  if (match === null) return parseError;
  const [, sign, days, time, hours, minutes, seconds, fraction] = match;
  const hasTime = hours !== undefined || minutes !== undefined || seconds !== undefined;
  if ((time !== undefined && !hasTime) || (days === undefined && !hasTime)) return parseError;
  const micros = Number((fraction ?? '').padEnd(6, '0').slice(0, 6));
  const fractionMs = (seconds?.startsWith('-') ? -1 : 1) * (micros / 1000);
  const totalMs =
    (((Number(days ?? 0) * 24 + Number(hours ?? 0)) * 60 + Number(minutes ?? 0)) * 60 + Number(seconds ?? 0)) * 1000 +
    fractionMs;
  // Adding 0 turns -0 into 0.
  return ok((sign === '-' ? -1 : 1) * Math.trunc(totalMs) + 0);
}
