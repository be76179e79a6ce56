import { invalidValue } from './invalidValue';

/** Parses the name of a time zone. */
export function timeZone(text: string): string {
  try {
    return new Intl.DateTimeFormat('en', { timeZone: text }).resolvedOptions().timeZone;
  } catch {
    throw invalidValue(['Write a name such as UTC or Asia/Seoul.']);
  }
}

/** Parses the seed of a cluster's random generator. */
export function seedNumber(text: string): bigint {
  if (!/^\d{1,18}$/.test(text)) throw invalidValue(['Write a whole number.']);
  return BigInt(text);
}

/** Parses KEY=VALUE, and adds it to the earlier pairs. */
export function keyValue(text: string, collected: Record<string, string> | undefined): Record<string, string> {
  const at = text.indexOf('=');
  if (at < 1) throw invalidValue(['Write KEY=VALUE.']);
  return { ...collected, [text.slice(0, at).trim()]: text.slice(at + 1).trim() };
}
