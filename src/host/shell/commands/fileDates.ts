import { localTime } from '../../../base/jvm/timeZone';
import { wallClock } from '../../process/wallClock';
import { clockOf } from '../clock';
import type { Context } from '../context';
import { timeZoneOf } from '../text/dateText';

/**
 * A file's time for the programs of just-bash. They print it in the computer's time zone, and compare it with the real
 * time. On a simulated computer, this date makes them use the shell's zone and clock.
 * @param isForAge the program subtracts the time from the real one, as `find -mtime` does
 */
export function fileDates(context: Context, isForAge: boolean): (timeMs: number) => Date {
  if (!context.state.system.fileFacts) return (timeMs) => new Date(timeMs);
  const realMs = wallClock();
  return (timeMs) => {
    const local = localTime(timeMs, timeZoneOf(context));
    const sameAgeMs = realMs - 1 - (clockOf(context).nowMs - timeMs);
    return Object.assign(new Date(timeMs), {
      getFullYear: () => local.getUTCFullYear(),
      getMonth: () => local.getUTCMonth(),
      getDate: () => local.getUTCDate(),
      getHours: () => local.getUTCHours(),
      getMinutes: () => local.getUTCMinutes(),
      getTime: () => (isForAge ? sameAgeMs : timeMs),
      valueOf: () => sameAgeMs,
    });
  };
}
