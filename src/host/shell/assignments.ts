import { calculate, keyOf, splitSubscript } from './arithmetic';
import type { Context } from './context';
import { expandSource, expandText, expandWords } from './expansion';
import type { ShellState } from './shellState';
import type { Assignment, Word, WordPart } from './syntax';

/** Sets a variable or an element such as a[1], whose subscript is expanded. */
export function assignText(state: ShellState, place: string, text: string, { append = false } = {}): void {
  const { variables } = state;
  const [name, subscript] = splitSubscript(place);
  const key = subscript === undefined ? undefined : keyOf(variables, name, subscript);
  const before = append ? (variables.get(name, key) ?? '') : '';
  const variable = variables.change(name);
  const value = variable.isInteger ? String(calculate(variables, before) + calculate(variables, text)) : before + text;
  variables.set(name, value, key);
  if (state.options.has('allexport')) variable.isExported = true;
  if (name === 'SECONDS') state.startMs = performance.now() - (Number(value) || 0) * 1000;
}

/** Runs `name=value` or `name=(...)`. */
export async function assign(context: Context, { name: place, value, array, append }: Assignment): Promise<void> {
  const [name, subscript] = splitSubscript(place);
  if (array) return assignArray(context, name, array, append);
  const text = value ? await expandText(context, value) : '';
  const expandedPlace = subscript === undefined ? name : `${name}[${await expandSource(context, subscript)}]`;
  assignText(context.state, expandedPlace, text, { append });
}

async function assignArray(context: Context, name: string, words: readonly Word[], append: boolean): Promise<void> {
  const { variables } = context.state;
  const values = new Map(append ? variables.entries(name) : []);
  let index = append ? variables.nextIndex(name) : 0;
  for (const word of words) {
    const [first] = word.parts;
    const mayHaveKey = first?.type === 'Glob' && first.pattern.startsWith('[');
    const [, subscript, value = ''] = (mayHaveKey && /^\[(.*?)\]=(.*)$/s.exec(await expandText(context, word))) || [];
    if (subscript === undefined) {
      for (const field of await expandWords(context, [word])) values.set(String(index++), field);
      continue;
    }
    const key = keyOf(variables, name, await expandSource(context, subscript));
    values.set(key, value);
    index = Number(key) + 1;
  }
  const variable = variables.change(name);
  variable.values = values;
  if (variable.kind === 'text') variable.kind = 'indexed';
}

/** The assignment in an argument such as `a=(1 2)` of `declare`, which the parser leaves as one word. */
export function arrayArgument({ parts }: Word): Assignment | undefined {
  const [first, ...others] = parts;
  const [, name, plus, start = ''] = (first?.type === 'Literal' && /^(\w+)(\+?)=\((.*)$/s.exec(first.value)) || [];
  if (name === undefined) return undefined;
  const content: WordPart[] = [{ type: 'Literal', value: start }, ...others];
  const words: WordPart[][] = [[]];
  for (const part of content) {
    if (part.type !== 'Literal') {
      words.at(-1)!.push(part);
      continue;
    }
    const text = part === content.at(-1) ? part.value.replace(/\)$/, '') : part.value;
    for (const [index, value] of text.split(/\s+/).entries()) {
      if (index > 0) words.push([]);
      if (value !== '') words.at(-1)!.push({ type: 'Literal', value });
    }
  }
  const array = words.filter((word) => word.length > 0).map((word): Word => ({ type: 'Word', parts: word }));
  return { type: 'Assignment', name, value: null, array, append: plus === '+' };
}
