import { FatalError, Unsupported } from './errors';
import { addPart, literal, type Word, type WordPart } from './syntax';

/** A part of a word. Unquoted text is a string, in which each brace and each comma is a token of its own. */
type Token = string | WordPart;

const maxWords = 1_000_000;

/** The words that `{a,b}` and `{1..3}` in a word stand for. @throws FatalError if they would fill the memory */
export function expandBraces(word: Word): Word[] {
  if (!word.some((part) => part.type === 'Literal' && part.value.includes('{'))) return [word];
  const tokens = word.flatMap((part): Token[] =>
    part.type === 'Literal' ? part.value.match(/[{,}]|[^{,}]+/g)! : [part],
  );
  return expand(tokens).map(wordOf);
}

function wordOf(tokens: readonly Token[]): Word {
  const parts: WordPart[] = [];
  for (const token of tokens) {
    const last = parts.at(-1);
    if (typeof token !== 'string') parts.push(token);
    else if (last?.type === 'Parameter' && last.isBare) {
      // bash expands braces first, so `$host{1,2}` means `$host1 $host2`.
      const [, letters = '', rest] = /^(\w*)(.*)$/s.exec(token)!;
      parts[parts.length - 1] = { ...last, name: last.name + letters };
      if (rest) parts.push(literal(rest));
    } else addPart(parts, literal(token));
  }
  return parts;
}

function expand(tokens: readonly Token[]): (readonly Token[])[] {
  for (let start = tokens.indexOf('{'); start >= 0; start = tokens.indexOf('{', start + 1)) {
    const group = groupAt(tokens, start);
    if (!group) continue;
    const choices = group.items.length > 1 ? group.items.flatMap(expand) : rangeOf(group.items[0]!);
    if (!choices) continue;
    const endings = expand(tokens.slice(group.end + 1));
    requireRoom(choices.length * endings.length);
    return choices.flatMap((choice) => endings.map((ending) => [...tokens.slice(0, start), ...choice, ...ending]));
  }
  return [tokens];
}

/** What is between the commas of the brace at `start`, and the index of its closing brace. */
function groupAt(tokens: readonly Token[], start: number): { items: Token[][]; end: number } | undefined {
  const items: Token[][] = [[]];
  let depth = 0;
  for (let end = start + 1; end < tokens.length; end++) {
    const token = tokens[end]!;
    if (token === '}' && depth === 0) return { items, end };
    depth += Number(token === '{') - Number(token === '}');
    if (token === ',' && depth === 0) items.push([]);
    else items.at(-1)!.push(token);
  }
  return undefined;
}

function requireRoom(wordCount: number): void {
  if (wordCount > maxWords) throw new FatalError(`brace expansion: more than ${maxWords} words`);
}

function rangeOf([text, ...others]: readonly Token[]): Token[][] | undefined {
  const range = /^(?:[-+]?\d+\.\.[-+]?\d+|[a-z]\.\.[a-z])(?:\.\.[-+]?\d+)?$/i;
  if (typeof text !== 'string' || others.length > 0 || !range.test(text)) return undefined;
  const [start = '', end = '', step = '1'] = text.split('..');
  const hasLetters = /[a-z]/i.test(start);
  const [first = 0, last = 0] = [start, end].map((each) => (hasLetters ? each.charCodeAt(0) : Number(each)));
  const distance = (Math.abs(Number(step)) || 1) * (first <= last ? 1 : -1);
  const length = Math.floor((last - first) / distance) + 1;
  requireRoom(length);
  const width = /^-?0\d/.test(start) || /^-?0\d/.test(end) ? Math.max(start.length, end.length) : 0;
  return Array.from({ length }, (_, index) => {
    const value = first + index * distance;
    // Between Z and a are a backslash and a backquote, which bash would go on to expand.
    if (hasLetters && '\\`'.includes(String.fromCharCode(value))) throw new Unsupported(`{${text}}`);
    if (hasLetters) return [String.fromCharCode(value)];
    return [value < 0 ? `-${String(-value).padStart(width - 1, '0')}` : String(value).padStart(width, '0')];
  });
}
