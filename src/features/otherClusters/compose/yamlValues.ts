import {
  type Alias,
  type Document,
  isAlias,
  isMap,
  isScalar,
  isSeq,
  Lexer,
  LineCounter,
  Parser,
  parseDocument,
  visit,
} from 'yaml';
import { composeLimits, LineProblem } from './problems';
import { tooDeep, tooLong, type Variables } from './variables';

/** A value of a YAML file. An empty value has only its line. */
export interface YamlValue {
  /** In a map, the line of the value's key. */
  readonly line: number;
  readonly text?: string;
  /** `!reset` and `!override` decide how a value is merged. */
  readonly tag?: string;
  readonly list?: readonly YamlValue[];
  readonly map?: ReadonlyMap<string, YamlValue>;
}

/** Parses a compose file, and replaces its aliases, merge keys and variables. @throws LineProblem */
export function parseYaml(text: string, variables: Variables): YamlValue {
  requireShallow(text);
  const { document, lineCounter } = parseLikeDocker(text);
  const lineAt = (offset: number) => lineCounter.linePos(offset).line;
  const [error] = document.errors;
  if (error) throw new LineProblem(lineAt(error.pos[0]), ['this is not valid YAML: {0}', error.message]);
  const lineOf = (node: unknown) => lineAt((node as Alias | null)?.range?.[0] ?? 0);

  const anchors = new Map<string, unknown>();
  const targets = new Map<Alias, unknown>();
  visit(document, {
    Node(_, node) {
      if (!isAlias(node)) return void (node.anchor && anchors.set(node.anchor, node));
      if (!anchors.has(node.source)) throw new LineProblem(lineOf(node), ['there is no anchor {0}', `&${node.source}`]);
      targets.set(node, anchors.get(node.source));
    },
  });

  let [count, size] = [0, 0];
  const convert = (node: unknown, line: number, depth: number): YamlValue => {
    if (depth > composeLimits.depth) throw tooDeep(line);
    if (++count > composeLimits.values)
      throw new LineProblem(line, ['with its aliases, the file has more than {0} values', composeLimits.values]);
    if (isAlias(node)) return convert(targets.get(node), line, depth + 1);
    if (isSeq(node)) return { line, list: node.items.map((item) => convert(item, lineOf(item), depth + 1)) };
    if (isMap(node)) {
      const own = new Map<string, YamlValue>();
      const merged: YamlValue[] = [];
      for (const { key, value } of node.items) {
        const name = isScalar(key) ? String(key.source ?? key.value) : '';
        const tag = (value as { readonly tag?: string } | null)?.tag;
        const converted = { ...convert(value, lineOf(key), depth + 1), ...(tag && { tag }) };
        if (name === '<<') merged.push(...(converted.list ?? [converted]));
        else if (own.has(name)) throw new LineProblem(lineOf(key), ['the key {0} is there twice', name]);
        else own.set(name, converted);
      }
      for (const source of merged)
        for (const [name, value] of mapOf(source, '<<')) if (!own.has(name)) own.set(name, value);
      return { line, map: own };
    }
    if (!isScalar(node) || node.value === null) return { line };
    const source = String(node.source ?? node.value);
    // Docker reads 60_000 as a number, unless it is quoted.
    const isNumber = node.type === 'PLAIN' && !node.tag && /^-?[1-9][\d_]*$/.test(source);
    const expanded = isNumber ? source.replaceAll('_', '') : variables.expand(source, line);
    size += expanded.length;
    if (size > composeLimits.bytes) throw tooLong(line);
    return { line, text: expanded };
  };
  return convert(document.contents, 1, 0);
}

const maxRepairs = 20;
const quotedText = /^(?:"(?:[^"\\]|\\[\s\S])*"|'(?:[^']|'')*')/;

/** Docker accepts a quoted text whose later lines are not indented. YAML does not, so those lines get indented. */
function parseLikeDocker(text: string, repairs = 0): { document: Document; lineCounter: LineCounter } {
  const lineCounter = new LineCounter();
  // The library's own search for repeated keys takes quadratic time.
  const document = parseDocument(text, { lineCounter, prettyErrors: false, uniqueKeys: false });
  const [error] = document.errors;
  let start: number | undefined;
  if (error?.code === 'MISSING_CHAR' && repairs < maxRepairs)
    visit(document, {
      Scalar(_, { range, type }) {
        if (type?.startsWith('QUOTE') && range?.[1] === error.pos[0]) start = range[0];
      },
    });
  const quoted = start === undefined ? undefined : quotedText.exec(text.slice(start, start + 10_000))?.[0];
  if (quoted === undefined) return { document, lineCounter };
  const indented = quoted.replaceAll('\n', `\n${' '.repeat(Math.min(100, lineCounter.linePos(start!).col))}`);
  const repaired = parseLikeDocker(text.slice(0, start) + indented + text.slice(start! + quoted.length), repairs + 1);
  // If the quote is really missing, the first error names the right line.
  return repaired.document.errors.length === 0 ? repaired : { document, lineCounter };
}

/** `parseDocument` calls itself for each level. Its first stage does not, so it can measure any depth. */
function requireShallow(text: string): void {
  const parser = new Parser();
  for (const lexeme of new Lexer().lex(text)) {
    Array.from(parser.next(lexeme));
    if (parser.stack.length > composeLimits.depth) throw tooDeep(text.slice(0, parser.offset).split('\n').length);
  }
}

/** The entries of a map, which may be missing or empty. @throws LineProblem if the value is something else */
export function mapOf(value: YamlValue | undefined, name: string): ReadonlyMap<string, YamlValue> {
  if (value?.list || value?.text !== undefined) throw new LineProblem(value.line, ['{0} must be a map', name]);
  return value?.map ?? new Map();
}

/** The items of a list, which may be missing or empty. @throws LineProblem if the value is something else */
export function listOf(value: YamlValue | undefined, name: string): readonly YamlValue[] {
  if (value?.map || value?.text !== undefined) throw new LineProblem(value.line, ['{0} must be a list', name]);
  return value?.list ?? [];
}

/** A text or a number. @throws LineProblem if the value is a map or a list */
export function textOf(value: YamlValue | undefined, name: string): string | undefined {
  if (value?.map || value?.list) throw new LineProblem(value.line, ['{0} must be a single value', name]);
  return value?.text;
}
