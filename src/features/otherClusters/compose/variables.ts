import { composeLimits, LineProblem } from './problems';

/** Replaces `$NAME`, `${NAME}`, `${NAME:-default}` and their relatives, as Docker Compose does. */
export class Variables {
  /** The variables that were used without a value and without a default. */
  readonly missing = new Set<string>();

  constructor(private readonly valueOfName: (name: string) => string | undefined) {}

  /** The value of a variable. Undefined if it is not set. */
  get(name: string): string | undefined {
    return this.valueOfName(name);
  }

  /** @throws LineProblem */
  expand(text: string, line: number, depth = 0): string {
    if (depth > composeLimits.depth) throw tooDeep(line);
    const start = /\$(?:(\$)|([A-Za-z_]\w*)|\{)/g;
    let result = '';
    let end = 0;
    for (let found = start.exec(text); found; found = start.exec(text)) {
      result += text.slice(end, found.index);
      const [, dollar, name] = found;
      if (dollar ?? name) result += dollar ?? this.valueOrNothing(name!);
      else {
        const close = closingBrace(text, start.lastIndex, line);
        result += this.expandBraces(text.slice(start.lastIndex, close), line, depth);
        start.lastIndex = close + 1;
      }
      end = start.lastIndex;
      if (result.length > composeLimits.bytes) throw tooLong(line);
    }
    return result + text.slice(end);
  }

  private expandBraces(content: string, line: number, depth: number): string {
    const [, name, colon, operator, rest = ''] = /^([A-Za-z_]\w*)(?:(:?)([-+?])(.*))?$/s.exec(content) ?? [];
    if (name === undefined) throw invalidVariable(line);
    if (operator === undefined) return this.valueOrNothing(name);
    const value = this.get(name);
    const isSet = colon ? Boolean(value) : value !== undefined;
    if (operator === '+') return isSet ? this.expand(rest, line, depth + 1) : '';
    if (isSet) return value!;
    if (operator === '-') return this.expand(rest, line, depth + 1);
    throw new LineProblem(line, ['the variable {0} needs a value. Set it in .env or in your shell', name]);
  }

  private valueOrNothing(name: string): string {
    const value = this.get(name);
    if (value === undefined) this.missing.add(name);
    return value ?? '';
  }
}

function closingBrace(text: string, from: number, line: number): number {
  for (let at = from, open = 1; at < text.length; at++) {
    if (text[at] === '{') open++;
    else if (text[at] === '}' && --open === 0) return at;
  }
  throw invalidVariable(line);
}

function invalidVariable(line: number): LineProblem {
  // biome-ignore lint/suspicious/noTemplateCurlyInString: the syntax of a compose file
  return new LineProblem(line, ['a variable is not valid. Write {0}, or $$ for a dollar sign', '${NAME:-default}']);
}

/** The problem of a file whose variables or aliases make it too large. */
export function tooLong(line: number): LineProblem {
  return new LineProblem(line, ['the values have more than {0} characters together', composeLimits.bytes]);
}

/** The problem of a file with too many levels. */
export function tooDeep(line: number): LineProblem {
  return new LineProblem(line, ['the values are nested more than {0} levels deep', composeLimits.depth]);
}

const assignment =
  /^[ \t]*(?:export[ \t]+)?([\w.-]+)[ \t]*(?:$|[=:][ \t]*(?:'([^']*)'|"((?:[^"\\]|\\[\s\S])*)"|([^\r\n]*)))/gm;

/**
 * Parses `.env` or an `env_file`. A value may use the variables of `outer` and of earlier lines. A name alone
 * takes its value from `outer`.
 * @throws LineProblem
 */
export function parseEnvFile(text: string, outer: Variables): ReadonlyMap<string, string> {
  const values = new Map<string, string>();
  const variables = new Variables((name) => outer.get(name) ?? values.get(name));
  let [line, counted, size] = [1, 0, 0];
  for (const { 1: name, 2: literal, 3: quoted, 4: plain, index } of text.matchAll(assignment)) {
    for (; counted < index; counted++) if (text[counted] === '\n') line++;
    const unquoted = quoted?.replace(/\\([n"\\$])/g, unescaped) ?? plain?.replace(/\s#.*/s, '').trim();
    const value = literal ?? (unquoted === undefined ? outer.get(name!) : variables.expand(unquoted, line));
    if (value === undefined) continue;
    size += value.length;
    if (size > composeLimits.bytes) throw tooLong(line);
    values.set(name!, value);
  }
  return values;
}

function unescaped(_: string, character: string): string {
  return { n: '\n', $: '$$' }[character] ?? character;
}
