/** The end of cluster time, ms since the epoch: the last instant with a four-digit year. */
export const lastInstantMs = Date.UTC(9999, 11, 31, 23, 59, 59, 999);

/** The longest single wait, ms: a hundred years. Longer waits are shortened to this. */
export const maxDurationMs = 36_525 * 86_400_000;

const unitMs: Readonly<Record<string, number>> = { ms: 1, s: 1000, m: 60_000, h: 3_600_000, d: 86_400_000 };

/** Parses a duration such as "22s", "1.5m" or "30d" into ms; undefined if the text is not a duration. */
export function parseDuration(text: string): number | undefined {
  const match = /^(\d+(?:\.\d+)?)(ms|s|m|h|d)$/.exec(text);
  const factor = unitMs[match?.[2] ?? ''];
  return match && factor !== undefined ? Math.round(Number(match[1]) * factor) : undefined;
}

/**
 * How a tool keeps its rate. With 'real-time' and 'cluster-time' it writes evenly, and in cluster time its waits move
 * the clock. With 'each-second' it writes a second's records at once, and then moves the clock.
 * 'script-time' is cluster time in which the other parts of a script work during the waits.
 */
export type Pacing = 'real-time' | 'cluster-time' | 'script-time' | 'each-second';

/** The values of `--clock`. */
export const clockModes = ['live', 'manual', 'script'] as const;
