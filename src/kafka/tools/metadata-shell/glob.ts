import { compareTexts } from '../../../base/compareTexts';
import { compileJavaPattern } from '../../../base/jvm/pattern';

/**
 * An entry in the shell's tree. A string is a file's text. A function is a folder, and returns its content by name.
 * Null is an entry that its folder lists, but that has no content. An example is the entry of a default quota.
 */
export type ShellNode = string | ShellFolder | null;
export type ShellFolder = () => ReadonlyMap<string, ShellNode>;

export interface FoundNode {
  readonly path: readonly string[];
  readonly node: ShellNode;
}

/** The content of a folder, sorted by name. */
export function childrenOf(folder: ShellFolder): readonly (readonly [name: string, node: ShellNode])[] {
  return [...folder()].sort(([a], [b]) => compareTexts(a, b));
}

/** Splits a path into names and resolves "." and ".." (CommandUtils). */
function componentsOf(path: string): readonly string[] {
  const components: string[] = [];
  for (const component of path.split('/'))
    if (component === '..') components.pop();
    else if (component !== '' && component !== '.') components.push(component);
  return components;
}

/** All nodes that match a path with patterns (GlobVisitor). */
export function findNodes(root: ShellNode, workingFolder: string, glob: string): readonly FoundNode[] {
  const components = componentsOf(glob.startsWith('/') ? glob : `${workingFolder}/${glob}`);
  let found: readonly FoundNode[] = [{ path: [], node: root }];
  for (const component of components) {
    const matches = matcherOf(component);
    found = found.flatMap(({ path, node }) => {
      if (typeof node !== 'function') return [];
      const children = childrenOf(node).filter(([name]) => matches(name));
      return children.map(([name, child]) => ({ path: [...path, name], node: child }));
    });
  }
  return found;
}

const regexCharacters = new Set('$()+.[]^{|');
const escapable = new Set([...regexCharacters, ...'*?\\}']);

/** Matches names with `*`, `?` and groups such as `{a,b}`. Other text must equal the name (GlobComponent). */
function matcherOf(component: string): (name: string) => boolean {
  const pattern = patternOf(component);
  const compiled = pattern === undefined ? undefined : compileJavaPattern(pattern);
  if (!compiled?.ok) return (name) => name === component;
  return compiled.value.matches;
}

/** Converts a glob to a Java pattern. Undefined for a plain name, and if a `{` is nested or not closed. */
function patternOf(glob: string): string | undefined {
  let pattern = '';
  let isPattern = false;
  let inGroup = false;
  for (let at = 0; at < glob.length; at++) {
    const character = glob[at]!;
    const next = glob[at + 1];
    if (character === '\\' && next !== undefined) {
      pattern += (escapable.has(next) ? '\\' : '') + next;
      at++;
    } else if (character === '?' || character === '*') {
      pattern += character === '?' ? '.' : '.*';
      isPattern = true;
    } else if (character === '{') {
      if (inGroup) return undefined;
      pattern += '(?:(?:';
      inGroup = isPattern = true;
    } else if (inGroup && (character === ',' || character === '}')) {
      pattern += character === ',' ? ')|(?:' : '))';
      inGroup = character === ',';
    } else pattern += (regexCharacters.has(character) ? '\\' : '') + character;
  }
  return isPattern && !inGroup ? pattern : undefined;
}
