import { isSince, type Release } from '../../base/profiles/releases';
import { escapeControls } from '../../base/text/visible';
import { type LogLevel, type LogTexts, placeholderPattern, type TextRow } from './texts';

export const logFiles = ['server.log', 'controller.log', 'state-change.log'] as const;
export type LogFile = (typeof logFiles)[number];

/** The properties of a log line that do not depend on its values. */
export interface LineKind {
  readonly file: LogFile;
  readonly level: LogLevel;
  readonly logger: string;
  /** Whether `kafka-lab watch` and the web page show the line. */
  readonly isImportant: boolean;
}

/**
 * Objects with the values for a template. A placeholder gets its value from the first object that has a property of
 * that name.
 */
export type TemplateValues = readonly object[];
type Renderer = (values: TemplateValues) => string;

export interface LineTemplate extends LineKind {
  readonly appliesTo: (values: TemplateValues) => boolean;
  readonly message: Renderer;
  /** The lines after the message. Empty without an exception. */
  readonly exception: Renderer;
}

/** The templates of the log lines of one release and mode. */
export class LogTemplates {
  private readonly templates = new Map<string, readonly LineTemplate[]>();

  /** @param isWanted selects lines. The other lines are not compiled, which saves time. */
  constructor(
    private readonly texts: LogTexts,
    private readonly release: Release,
    private readonly mode: string,
    private readonly isWanted: (kind: LineKind) => boolean,
  ) {}

  /** The lines of a passage. A passage is a named group of lines in fixtures/logs that a node writes together. */
  lines(passage: string): readonly LineTemplate[] {
    let templates = this.templates.get(passage);
    if (!templates) {
      templates = this.compile(passage, []);
      this.templates.set(passage, templates);
    }
    return templates;
  }

  private compile(passage: string, outerConditions: readonly string[]): readonly LineTemplate[] {
    return this.applicableRows(this.texts.passages.get(passage)!.rows).flatMap(({ kind, name, text, ...row }) => {
      const conditions = [...outerConditions, ...row.conditions];
      // An 'include' row inserts the passage `name`. In other rows, `kind` is the log level and `name` is the logger.
      if (kind === 'include') return this.compile(name, conditions);
      // The definition of a logger is its class name, followed by the template for the prefix of its messages.
      const [logger = '', ...prefix] = this.definitionsOf(name).at(-1)!.text.split(' ');
      const line = { file: fileOf(logger), level: kind as LogLevel, logger, isImportant: row.isImportant };
      if (!this.isWanted(line)) return [];
      // In a template, " !! " separates the message from the exception.
      const [message, exception = ''] = text.split(' !! ');
      const renderers = {
        message: this.compileText([...prefix, message].join(' ')),
        exception: this.compileText(exception),
      };
      return [{ ...line, ...renderers, appliesTo: compileConditions(conditions) }];
    });
  }

  /** The rows in fixtures/logs that define a name: a logger, or a text that templates insert with `{name}`. */
  private definitionsOf(name: string): readonly TextRow[] {
    return this.applicableRows(this.texts.definitions.get(name) ?? []);
  }

  /**
   * Keeps the rows for this release and mode. A condition is "3.9+" (since that release), "<3.9" (before it), "zk" or
   * "kraft". Conditions that begin with `?` are checked later, with the values.
   */
  applicableRows(rows: readonly TextRow[]): readonly TextRow[] {
    const applies = (condition: string): boolean => {
      if (condition.endsWith('+')) return isSince(this.release, condition.slice(0, -1));
      if (condition.startsWith('<')) return !isSince(this.release, condition.slice(1));
      return condition.startsWith('?') || condition === this.mode;
    };
    return rows.filter(({ conditions }) => conditions.every(applies));
  }

  private compileText(text: string): Renderer {
    // After the split, even indices have literal text and odd indices have placeholders.
    const parts = text
      .split(placeholderPattern)
      .map((part, index) => (index % 2 === 0 ? part : this.compilePlaceholder(part)));
    return (values) => {
      let result = '';
      for (const part of parts) result += typeof part === 'string' ? part : part(values);
      return result;
    };
  }

  /**
   * `{name}` inserts a defined text or a value. `{list,}` and `{list }` join the items of a list with a comma or a
   * space. `{peer:id}` inserts `{id}` of the object `peer`, or of each item if `peer` is a list. An item that is not an
   * object has the name `item`. If several definitions of a text apply, the last one is used.
   * @param placeholder the text between the braces
   */
  private compilePlaceholder(placeholder: string): Renderer {
    const [name = '', itemTemplate] = placeholder.replace(/[, ]$/, '').split(':');
    if (this.texts.definitions.has(name)) {
      const choices = this.definitionsOf(name).map((row) => ({
        appliesTo: compileConditions(row.conditions),
        render: this.compileText(row.text),
      }));
      return (values) => choices.findLast(({ appliesTo }) => appliesTo(values))?.render(values) ?? '';
    }
    const separator = /[, ]$/.exec(placeholder)?.[0] ?? ', ';
    const renderItem = itemTemplate === undefined ? undefined : this.compilePlaceholder(itemTemplate);
    const textOf = (item: unknown, values: TemplateValues): string => {
      if (renderItem) return renderItem([typeof item === 'object' && item ? item : { item }, ...values]);
      // A name that a user chose must not add a line break to the log.
      return typeof item === 'string' ? escapeControls(item) : String(item);
    };
    return (values) => {
      const value = valueIn(values, name);
      return Array.isArray(value) ? value.map((item) => textOf(item, values)).join(separator) : textOf(value, values);
    };
  }
}

/** The file that a logger writes to in Kafka's default log4j configuration. */
function fileOf(logger: string): LogFile {
  if (logger === 'state.change.logger') return 'state-change.log';
  return logger.includes('kafka.controller.') ? 'controller.log' : 'server.log';
}

/** The condition `?name` is true unless the value is missing, false, 0 or empty. `?!name` is the opposite. */
function compileConditions(conditions: readonly string[]): (values: TemplateValues) => boolean {
  const tests = conditions
    .filter((each) => each.startsWith('?'))
    .map((each) => ({ name: each.replace(/^\?!?/, ''), expected: each[1] !== '!' }));
  return (values) =>
    tests.every(({ name, expected }) => {
      const value = valueIn(values, name);
      return Boolean(Array.isArray(value) ? value.length : value) === expected;
    });
}

function valueIn(values: TemplateValues, name: string): unknown {
  for (const each of values) {
    const value = (each as Readonly<Record<string, unknown>>)[name];
    if (value !== undefined) return value;
  }
  return undefined;
}
