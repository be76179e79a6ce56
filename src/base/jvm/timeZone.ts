/** Returns the name of the time zone in which times are printed, or undefined for the zone of the process. */
let defaultZone: () => string | undefined = () => undefined;

/** Like Java's `TimeZone.setDefault`. It takes a function, because commands in one process can have different zones. */
export function setDefaultZone(lookUp: () => string | undefined): void {
  defaultZone = lookUp;
}

/** A Date whose UTC fields show the local date and time of an instant. */
export function localTime(timeMs: number, zone = defaultZone()): Date {
  const time = new Date(timeMs);
  // Intl takes long to start, so the two common cases do without it.
  if (zone === 'UTC' || Number.isNaN(time.getTime())) return time;
  if (zone === undefined) return new Date(timeMs - time.getTimezoneOffset() * 60_000);
  // The offset looks like "GMT+09:00". Old offsets have seconds too.
  const [, sign, hours = 0, minutes = 0, seconds = 0] =
    /([+-])(\d+):(\d+)(?::(\d+))?/.exec(zoneText(time, zone, 'longOffset')) ?? [];
  const offsetMs = ((Number(hours) * 60 + Number(minutes)) * 60 + Number(seconds)) * 1000;
  return new Date(sign === '-' ? timeMs - offsetMs : timeMs + offsetMs);
}

/** Java's short name for the time zone, the same in every locale: "UTC", "KST". */
export function zoneName(timeMs: number, zone = defaultZone()): string {
  if (zone === 'UTC') return zone;
  const longName = englishZoneName(new Date(timeMs), zone);
  if (longName === 'Coordinated Universal Time') return 'UTC';
  // For most zones, Java's short name is the initials of the long name. The result is wrong for a few zones, such as
  // Moscow (MSK). Java writes "CET" for Central European Standard Time, so the word "Standard" is removed there.
  return longName.replace('European Standard', 'European').replace(/(\S)\S*\s*/g, '$1');
}

/**
 * Returns a name such as "Korean Standard Time". `Date.toString` is fast, but it knows only the zone of the process,
 * and names it in the language of the locale.
 */
function englishZoneName(time: Date, zone: string | undefined): string {
  const name = /\((.*)\)/.exec(time.toString())?.[1] ?? '';
  const isEnglish = /^[ -~]*\bTime$/.test(name);
  return zone === undefined && isEnglish ? name : zoneText(time, zone, 'long');
}

const formats = new Map<string, Intl.DateTimeFormat>();

function zoneText(time: Date, timeZone: string | undefined, timeZoneName: 'long' | 'longOffset'): string {
  const key = `${timeZone} ${timeZoneName}`;
  const format = formats.get(key) ?? new Intl.DateTimeFormat('en-US', { timeZone, timeZoneName });
  // The zone of the process can change.
  if (timeZone !== undefined) formats.set(key, format);
  return format.formatToParts(time).find(({ type }) => type === 'timeZoneName')?.value ?? 'Coordinated Universal Time';
}
