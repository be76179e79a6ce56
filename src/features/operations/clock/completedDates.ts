import { monthNames } from '../../../host/shell/text/dateText';

const weekdays = ['sun', 'mon', 'tue', 'wed', 'thu', 'fri', 'sat'];
const ordinals: Readonly<Record<string, number>> = {
  last: -1,
  this: 0,
  next: 1,
  first: 1,
  third: 3,
  fourth: 4,
  fifth: 5,
};
const ordinalWords = Object.keys(ordinals).join('|');
const weekday = new RegExp(
  String.raw`(?:(?<!\S)(${ordinalWords}|\d+) +)?\b(${weekdays.join('|')})(?:s|nes|rs?|ur)?(?:day)?\b[.,]?`,
);
const month = `(?:${monthNames.map((name) => name.slice(0, 3).toLowerCase()).join('|')})[a-z]*`;
const dayAndMonth = new RegExp(String.raw`(?<!\S)(?:\d\d?/\d\d?|\d\d?[ -]*${month}|${month}\.? +\d\d?)(?!\S)`);

/**
 * GNU's `date -d` takes from the real time what a text leaves out, and refuses a text that has a part twice. So the
 * first of these texts that it accepts has all missing parts from the cluster's time.
 * @param day the cluster's local day, such as 2026-01-31
 */
export function completedDates(given: string, day: string, time: string): readonly string[] {
  const text = given.trim().toLowerCase();
  const year = day.slice(0, 4);
  const withYear = text.replace(dayAndMonth, (found) =>
    found.includes('/') ? `${found}/${year}` : `${found.replace(/\d$/, '$&,')} ${year}`,
  );
  // A second year would count as a time of the day.
  const dated = /(?<![-+\d])\d{4}/.test(text) ? [] : [withYear];
  const [found, ordinal = 'this', name = ''] = weekday.exec(text) ?? [];
  // `date` ignores a weekday beside a date.
  if (found)
    return [`${dayOfWeekday(day, name, ordinals[ordinal] ?? Number(ordinal))} ${text.replace(found, '')}`, ...dated];
  return [...(text ? [`${time} ${day} ${text}`] : []), `${day} ${text}`, ...dated];
}

/** @param ordinal with 0, the result may be today */
function dayOfWeekday(today: string, name: string, ordinal: number): string {
  const date = new Date(today);
  const daysAhead = (weekdays.indexOf(name) - date.getUTCDay() + 7) % 7;
  const weeks = ordinal > 0 && daysAhead > 0 ? ordinal - 1 : ordinal;
  date.setUTCDate(date.getUTCDate() + daysAhead + 7 * weeks);
  return date.toISOString().slice(0, 10);
}
