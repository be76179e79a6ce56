import { logTime } from '../jvm/dates';
import { zoneName } from '../jvm/timeZone';

/** Formats a cluster's time (ms since the epoch), by default in the command's zone: "2026-01-01 00:00:09,000 UTC". */
export function timeText(timeMs: number, zone?: string): string {
  // `slice` removes the square brackets around log4j's time.
  return `${logTime(timeMs, zone).slice(1, -1)} ${zoneName(timeMs, zone)}`;
}

/** Returns `timeText` with a cache for the last time, because many events often have the same time. */
export function timeFormatter(): (timeMs: number) => string {
  let last = { timeMs: Number.NaN, text: '' };
  return (timeMs) => {
    if (last.timeMs !== timeMs) last = { timeMs, text: timeText(timeMs) };
    return last.text;
  };
}

/** "00:00:09". It has the date too if that is not the one of `nowMs`. */
export function shortTimeText(timeMs: number, nowMs: number): string {
  const [date, time = ''] = timeText(timeMs).split(/[ ,]/);
  return timeText(nowMs).startsWith(`${date} `) ? time : `${date} ${time}`;
}
