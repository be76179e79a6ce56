import { unlessFailed } from './unlessFailed';

// In a *pattern*, a backslash takes the special meaning from the next character.

const namedClasses: Readonly<Record<string, string>> = {
  alnum: '\\p{L}0-9',
  alpha: '\\p{L}',
  blank: ' \\t',
  cntrl: '\\p{Cc}',
  digit: '0-9',
  graph: '\\p{L}\\p{N}\\p{P}\\p{S}',
  lower: '\\p{Ll}',
  print: ' \\p{L}\\p{N}\\p{P}\\p{S}',
  punct: '\\p{P}\\p{S}',
  space: '\\s',
  upper: '\\p{Lu}',
  word: '\\p{L}0-9_',
  xdigit: '0-9A-Fa-f',
};

const patternToken = /\\.|\[(?:[!^]|(?![!^]))(?:\]|(?!\]))(?:\[:\w+:\]|\\.|[^\]\\])*\]|[@?*+!]\(|./gsu;

/** The regular expression that matches exactly this text. */
export const escapeRegex = (text: string): string => text.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&');

/** The pattern that matches exactly this text, also between brackets. */
export const quotePattern = (text: string): string => text.replace(/[\\^*+?()[\]|!@-]/g, '\\$&');

/** The source of a regular expression with the flags "su" that matches what a pattern matches. */
export function patternSource(pattern: string): string {
  const tokens: string[] = pattern.match(patternToken) ?? [];
  /** @param isBackwards the text is part of a lookbehind, which is matched from its end */
  const convert = (ends: readonly string[], isBackwards: boolean): string => {
    let source = '';
    while (tokens.length > 0 && !ends.includes(tokens[0]!)) {
      const token = tokens.shift()!;
      if (!/^[^\\]\($/.test(token)) source += tokenSource(token);
      else if (tokens.includes(')')) source += convertGroup(token[0]!, isBackwards);
      else source += [...token].map(tokenSource).join('');
    }
    return source;
  };
  const convertGroup = (sign: string, isBackwards: boolean): string => {
    const mark = `rest${tokens.length}`;
    const choices: string[] = [];
    do choices.push(convert(['|', ')'], isBackwards !== (sign === '!')));
    while (tokens.shift() === '|');
    const group = `(?:${choices.join('|')})`;
    if (sign !== '!') return sign === '@' ? group : group + sign;
    // `!(...)` marks a position by the text after it, takes any text, and checks that the group does not span it.
    const [setMark, atMark] = [`(?=(?<${mark}>.*))`, `(?=\\k<${mark}>$)`];
    return isBackwards ? `(?!${group}${atMark}).*${setMark}` : `${setMark}.*(?<!${atMark}${group})`;
  };
  return convert([], false);
}

function tokenSource(token: string): string {
  if (token === '*') return '.*';
  if (token === '?') return '.';
  if (token.length > 2 && token[0] === '[') return classSource(token.replace(/^\[!/, '[^'));
  return escapeRegex(token.length > 1 && token[0] === '\\' ? token.slice(1) : token);
}

function classSource(token: string): string {
  const members = token.slice(1, -1).replace(/\[:(\w+):\]|\\?(.)/gsu, (all, name?: string, character = '') => {
    if (name !== undefined) return namedClasses[name] ?? '';
    return all === '^' || all === '-' ? all : `\\u{${character.codePointAt(0).toString(16)}}`;
  });
  // A range such as [z-a] matches nothing.
  return unlessFailed(() => new RegExp(`[${members}]`, 'u').source) ?? '[]';
}

/** A regular expression that matches the same whole texts as a pattern. */
export const patternRegex = (pattern: string, { ignoresCase = false } = {}): RegExp =>
  new RegExp(`^(?:${patternSource(pattern)})$`, ignoresCase ? 'isu' : 'su');

/** Whether a pattern can match more than one text. */
export const hasWildcard = (pattern: string): boolean => /[*?]|\[.+\]|[@+!]\(/.test(pattern.replace(/\\./gs, '_'));

/**
 * The sorted paths that a pattern may stand for. A name without a wildcard is kept even if it does not exist.
 * @param namesIn lists a folder, whose path is empty or ends with a slash
 * @param matchesHidden a wildcard also matches the dot at the start of a name
 */
export function candidatePaths(
  pattern: string,
  namesIn: (folder: string) => readonly string[],
  matchesHidden = false,
): string[] {
  let paths = [''];
  for (const [index, part] of pattern.split('/').entries()) {
    const prefixes = index === 0 ? paths : paths.map((path) => `${path}/`);
    if (!hasWildcard(part)) {
      paths = prefixes.map((prefix) => prefix + part.replace(/\\(.)/gs, '$1'));
      continue;
    }
    const regex = patternRegex(part);
    const showsHidden = matchesHidden || /^\\?\./.test(part);
    paths = prefixes.flatMap((prefix) =>
      namesIn(prefix)
        .filter((name) => regex.test(name) && (showsHidden || !name.startsWith('.')))
        .map((name) => prefix + name),
    );
  }
  return paths.sort();
}
