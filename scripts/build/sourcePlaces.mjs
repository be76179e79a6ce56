import { decode } from '@jridgewell/sourcemap-codec';
import { ancestor as walk } from 'acorn-walk';

// A source file changes three times: esbuild removes its types, lazyImports.mjs links it, and esbuild minifies it.
// This file follows the code back through these steps, for src/host/loader/debugging. Source maps would be several
// times as large as its result, and do not say which function contains a place.

/**
 * @typedef {{ code: string, map: string }} Compiled
 * @typedef {{ start: number, end: number, name: string }} NamedFunction
 * @typedef {{ linked: number, plain: number }} Anchor The offsets of the same place after and before the linking.
 */

/**
 * The functions that have a name, each before those that contain it. A callback counts as a part of its function.
 * @param {import('acorn').Program} program
 */
export function namedFunctions(program) {
  /** @type {NamedFunction[]} */
  const found = [];
  walk(program, {
    Function(node, _, ancestors) {
      const name = nameAt(ancestors, -1);
      const className = ancestors.at(-3)?.type === 'ClassBody' && nameAt(ancestors, -4);
      if (name) found.push({ start: node.start, end: node.end, name: className ? `${className}.${name}` : name });
    },
  });
  return found;
}

/**
 * The name of a function or class, or of the variable or property that it is the value of.
 * @param {readonly import('acorn').AnyNode[]} ancestors @param {number} index
 */
function nameAt(ancestors, index) {
  const [node, parent] = [ancestors.at(index), ancestors.at(index - 1)];
  const own = node && 'id' in node ? node.id : undefined;
  const key = parent && 'key' in parent && !('computed' in parent && parent.computed) ? parent.key : undefined;
  const name = own ?? (parent?.type === 'VariableDeclarator' ? parent.id : key);
  if (name?.type === 'Literal') return String(name.value);
  return name && 'name' in name ? name.name : undefined;
}

/**
 * Divides a minified module into spans that each come from one line and one function.
 * @param {Compiled} plain the source without its types
 * @param {import('./lazyImports.mjs').LinkedCode} linked
 * @param {Compiled} minified
 * @param {number} firstOffset where the minified code begins in the module's text
 */
export function sourceSpans(plain, { code, anchors, functions }, minified, firstOffset) {
  const plainPlaces = mappings(plain);
  const linkedLines = lineStarts(code);
  const functionAt = new Int16Array(plain.code.length).fill(-1);
  for (const [index, { start, end }] of [...functions.entries()].reverse()) functionAt.fill(index, start, end);

  /** @type {import('../../src/host/loader/debugging').Span[]} */
  const spans = [];
  for (const { offset, line, column } of mappings(minified)) {
    const linkedOffset = (linkedLines[line] ?? 0) + column;
    const at = lastIndexWhere(anchors, (each) => each.linked <= linkedOffset);
    const [anchor, next] = [anchors[at], anchors[at + 1]];
    if (!anchor) continue;
    // A replacement is longer than the name that it replaces, so the offset must not run past that name.
    const plainOffset = Math.min(anchor.plain + linkedOffset - anchor.linked, (next?.plain ?? plain.code.length) - 1);
    const source = plainPlaces[lastIndexWhere(plainPlaces, (each) => each.offset <= plainOffset)];
    const [last, index] = [spans.at(-1), functionAt[plainOffset] ?? -1];
    if (source && (last?.[1] !== source.line + 1 || last[2] !== index))
      spans.push([firstOffset + offset, source.line + 1, index]);
  }
  return { functions: functions.map(({ name }) => name), spans };
}

/** Offsets in the code, in ascending order, each with its place in the compiler's input. @param {Compiled} compiled */
function mappings({ code, map }) {
  const starts = lineStarts(code);
  return decode(JSON.parse(map).mappings).flatMap((segments, at) =>
    segments.map((each) => ({ offset: (starts[at] ?? 0) + each[0], line: each[2] ?? 0, column: each[3] ?? 0 })),
  );
}

/** @param {string} text */
const lineStarts = (text) => [0, ...Array.from(text.matchAll(/\n/g), ({ index }) => index + 1)];

/**
 * Like `findLastIndex`, but a binary search. The matching values must come first.
 * @template T @param {readonly T[]} values @param {(value: T) => boolean} matches
 */
function lastIndexWhere(values, matches) {
  let low = 0;
  let high = values.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (matches(/** @type {T} */ (values[middle]))) low = middle + 1;
    else high = middle;
  }
  return low - 1;
}
