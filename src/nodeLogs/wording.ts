import { isSince, type Release } from '../profiles/releases';
import { visible } from '../text/visible';
import { type LogLevel, type LogTexts, placePattern, type TextRow } from './texts';

/** The files of a node. */
export const logFiles = ['server.log', 'controller.log', 'state-change.log'] as const;
export type LogFile = (typeof logFiles)[number];

/** What is known of a line before it has values. */
export interface LineKind {
  readonly file: LogFile;
  readonly level: LogLevel;
  readonly logger: string;
  readonly isImportant: boolean;
}

/** Objects with the values for a text. The first one that has a name gives its value. */
export type Values = readonly object[];
type Filler = (values: Values) => string;

/** A line that waits for its values. */
export interface LineForm extends LineKind {
  readonly holds: (values: Values) => boolean;
  readonly message: Filler;
  /** The lines after the message. Empty without an exception. */
  readonly exception: Filler;
}

/** The texts of one release and mode. */
export class Wording {
  private readonly forms = new Map<string, readonly LineForm[]>();

  /** @param isWanted other lines are left out before they cost time */
  constructor(
    private readonly texts: LogTexts,
    private readonly release: Release,
    private readonly mode: string,
    private readonly isWanted: (kind: LineKind) => boolean,
  ) {}

  /** The lines of a passage. */
  lines(passage: string): readonly LineForm[] {
    let forms = this.forms.get(passage);
    if (!forms) this.forms.set(passage, (forms = this.compile(passage, [])));
    return forms;
  }

  private compile(passage: string, outer: readonly string[]): readonly LineForm[] {
    return this.ofRelease(this.texts.passages.get(passage)!.rows).flatMap(({ kind, name, text, ...row }) => {
      const conditions = [...outer, ...row.conditions];
      if (kind === 'include') return this.compile(name, conditions);
      const [logger = '', ...prefix] = this.defined(name).at(-1)!.text.split(' ');
      const line = { file: fileOf(logger), level: kind as LogLevel, logger, isImportant: row.isImportant };
      if (!this.isWanted(line)) return [];
      const [message, exception = ''] = text.split(' !! ');
      const fillers = { message: this.filler([...prefix, message].join(' ')), exception: this.filler(exception) };
      return [{ ...line, ...fillers, holds: testOf(conditions) }];
    });
  }

  private defined(name: string): readonly TextRow[] {
    return this.ofRelease(this.texts.definitions.get(name) ?? []);
  }

  private ofRelease(rows: readonly TextRow[]): readonly TextRow[] {
    const holds = (condition: string): boolean => {
      if (condition.endsWith('+')) return isSince(this.release, condition.slice(0, -1));
      if (condition.startsWith('<')) return !isSince(this.release, condition.slice(1));
      return condition.startsWith('?') || condition === this.mode;
    };
    return rows.filter(({ conditions }) => conditions.every(holds));
  }

  private filler(text: string): Filler {
    const parts = text.split(placePattern).map((part, index) => (index % 2 === 0 ? part : this.place(part)));
    return (values) => {
      let filled = '';
      for (const part of parts) filled += typeof part === 'string' ? part : part(values);
      return filled;
    };
  }

  private place(place: string): Filler {
    const [name = '', itemText] = place.replace(/[, ]$/, '').split(':');
    if (this.texts.definitions.has(name)) {
      const choices = this.defined(name).map((row) => ({ holds: testOf(row.conditions), fill: this.filler(row.text) }));
      return (values) => choices.findLast(({ holds }) => holds(values))?.fill(values) ?? '';
    }
    const separator = /[, ]$/.exec(place)?.[0] ?? ', ';
    const fillItem = itemText === undefined ? undefined : this.place(itemText);
    const textOf = (item: unknown, values: Values): string => {
      if (fillItem) return fillItem([typeof item === 'object' && item ? item : { item }, ...values]);
      // A name from a user must not begin a new line.
      return typeof item === 'string' ? visible(item) : String(item);
    };
    return (values) => {
      const value = valueIn(values, name);
      return Array.isArray(value) ? value.map((item) => textOf(item, values)).join(separator) : textOf(value, values);
    };
  }
}

/** The file that the release's log4j configuration gives a logger. */
function fileOf(logger: string): LogFile {
  if (logger === 'state.change.logger') return 'state-change.log';
  return logger.includes('kafka.controller.') ? 'controller.log' : 'server.log';
}

/** `?name` asks for a value that is not false, 0 or empty. `?!name` asks for the opposite. */
function testOf(conditions: readonly string[]): (values: Values) => boolean {
  const tests = conditions
    .filter((each) => each.startsWith('?'))
    .map((each) => ({ name: each.replace(/^\?!?/, ''), wanted: each[1] !== '!' }));
  return (values) =>
    tests.every(({ name, wanted }) => {
      const value = valueIn(values, name);
      return Boolean(Array.isArray(value) ? value.length : value) === wanted;
    });
}

function valueIn(values: Values, name: string): unknown {
  for (const each of values) {
    const value = (each as Readonly<Record<string, unknown>>)[name];
    if (value !== undefined) return value;
  }
  return undefined;
}
