// The values that a placeholder can have, and how a judge reads them.

import { idsIn } from './moment';

export interface Value<T> {
  readonly pattern: string;
  readonly read: (text: string) => T;
}

const value = <T>(pattern: string, read: (text: string) => T): Value<T> => ({ pattern, read });
export const textLike = (pattern: string) => value(pattern, String);

/** The placeholder is another sentence, before or after this one. It goes to its own judge. */
export const otherSentence = textLike('');
export const restOfLine = textLike('.+');
export const clause = textLike('.+?');
export const word = textLike('[\\w.=-]*\\w');
export const number = value('\\d+', Number);
export const numbers = value('\\d+(?:, ?\\d+)*', idsIn);
export const partitionName = textLike('\\w+-\\d+');
export const command = textLike('kafka-.+');
/** The id at the end of a suggested command. */
export const nodeOfCommand = value('kafka-lab [a-z ]+\\d+', (text) => idsIn(text)[0]!);

/** Such as "3 partitions". */
export const counted = (noun: string) => value(`\\d+ ${noun}s?`, Number.parseInt);

export interface Nodes {
  readonly noun: string;
  readonly ids: readonly number[];
}

export const nodes = value(
  '(?:[Bb]roker|[Cc]ontroller|[Nn]ode)s? \\d+(?:, \\d+)*',
  (text): Nodes => ({ noun: text.toLowerCase().replace(/s? .*/, ''), ids: idsIn(text) }),
);

/** A number of things, and the names of some or all of them. */
export class Selection {
  constructor(
    readonly count: number,
    readonly names: readonly string[],
  ) {}

  is(all: readonly (string | { readonly name: string })[]): boolean {
    const names = all.map((each) => (typeof each === 'string' ? each : each.name));
    return names.length === this.count && this.names.every((name) => names.includes(name));
  }
}

/** "a-0", "3 partitions" or "3 partitions, such as a-0". */
export const partitions = value('\\d+ partitions(?:, such as \\w+-\\d+)?|\\w+-\\d+', (text) => {
  const names = text.match(/\w+-\d+/g) ?? [];
  return new Selection(text.includes(' ') ? Number.parseInt(text, 10) : 1, names);
});

/** "a, b" or "a, b, and 3 more". */
export const listOf = (item: string, separator = ', ') =>
  value(`${item}(?:${separator}(?!and )${item})*(?:,? and \\d+ more)?`, (text) => {
    const [, list, more = '0'] = /^(.*?)(?:,? and (\d+) more)?$/.exec(text)!;
    const names = list!.split(separator);
    return new Selection(names.length + Number(more), names);
  });

export const partitionList = listOf(partitionName.pattern);

/** A rounded time. The true one lies between `minMs` and `maxMs`. */
export class Duration {
  readonly minMs: number;
  readonly maxMs: number;

  constructor(readonly text: string) {
    const amountOf = (unit: string) => Number(new RegExp(`([\\d.]+) ${unit}\\b`).exec(text)?.[1] ?? 0);
    const ms = Math.round(1000 * (3600 * amountOf('h') + 60 * amountOf('min') + amountOf('s')));
    const roundingMs = text.endsWith('min') ? 30_000 : 50;
    [this.minMs, this.maxMs] = [ms - roundingMs, ms + roundingMs];
  }

  is(ms: number): boolean {
    return this.minMs <= ms && ms <= this.maxMs;
  }
}

export const duration = value('(?:up to )?(?:[\\d.]+ s|(?:\\d+ h )?\\d+ min)', (text) => new Duration(text));

/** In ms since the epoch. */
export const time = value('[\\d-]{10} [\\d:,]{12} UTC', (text) =>
  Date.parse(text.replace(' ', 'T').replace(',', '.').replace(' UTC', 'Z')),
);
