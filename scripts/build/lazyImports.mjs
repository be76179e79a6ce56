import { relative } from 'node:path';
import { readModule, sourceError } from './moduleSyntax.mjs';

/**
 * @typedef {import('./moduleSyntax.mjs').ModuleSyntax} ModuleSyntax
 * @typedef {import('./moduleSyntax.mjs').ImportedName} ImportedName
 * @typedef {import('./sourcePlaces.mjs').Anchor} Anchor
 * @typedef {{ code: string, anchors: readonly Anchor[], functions: ModuleSyntax['functions'] }} LinkedCode
 * @typedef {{ name: string, linked?: LinkedCode }} LinkedModule A source file with its code, or a library without code.
 */

/**
 * Turns the modules that the entry needs into CommonJS that starts fast.
 *
 * - An imported module runs only when one of its exports is first used, because a command needs only a small part of
 *   the program.
 * - A module exports an array instead of an object, because V8 creates a new hidden class for each new set of property
 *   names. Only the entry and modules that are loaded with `import()` or `require()` export an object.
 *
 * @param {ReadonlyMap<string, string>} sources ES modules by the paths of their files
 * @param {string} entry the path of the program's main file
 * @param {(library: string) => string | undefined} outsideTable the argument of `require`, if it is no index
 * @returns {LinkedModule[]} the module table from index 1 on
 */
export function linkModules(sources, entry, outsideTable) {
  /** @type {Map<string, ModuleSyntax>} */
  const files = new Map();
  const exportsObject = new Set([entry]);
  /** The map grows while the loop reads it. */
  const indices = new Map([[entry, 1]]);
  for (const name of indices.keys()) {
    if (!sources.has(name)) continue;
    const file = readModule(name, sources);
    files.set(name, file);
    for (const { target, kind } of needsOf(file)) {
      if (kind !== 'name') exportsObject.add(target);
      if (!indices.has(target) && !outsideTable(target)) indices.set(target, indices.size + 1);
    }
  }
  refuseCycles(files);

  /** @param {string} target */
  const idOf = (target) => indices.get(target) ?? outsideTable(target);

  /** @param {string} path @param {ModuleSyntax} file */
  const link = (path, { code, uses, exports, functions }) => {
    /** The variables that keep the exports of other modules. @type {Map<string, string>} */
    const variables = new Map();

    /** @param {ImportedName} imported */
    const read = ({ target, name }) => {
      if (!variables.has(target)) variables.set(target, `__import${variables.size}`);
      const variable = variables.get(target);
      const loaded = `(${variable} ??= require(${idOf(target)}))`;
      const index = files.get(target)?.exports.findIndex((each) => each.name === name);
      if (index === -1) throw sourceError(path, `imports ${name}, but ${relative('.', target)} does not export it.`);
      // The default export of a CommonJS library is the library itself.
      if (index === undefined && name === 'default')
        return `(${loaded}.__esModule ? ${variable}.default : ${variable})`;
      // The comma keeps a call from getting the module as its `this`.
      return `(0, ${loaded}[${index === undefined || exportsObject.has(target) ? JSON.stringify(name) : index}])`;
    };

    /** @param {import('./moduleSyntax.mjs').Use} use */
    const replacement = (use) => {
      if (use.kind === 'name') return use.shorthandKey ? `${use.shorthandKey}: ${read(use)}` : read(use);
      const id = idOf(use.target);
      if (use.kind === 'require') return `(require(${id}))`;
      // For a library, esbuild writes the call of `require` and adds the default export.
      return files.has(use.target) ? `(Promise.resolve().then(() => require(${id})))` : `import(${id})`;
    };

    const parts = uses.map((use, at) => code.slice(uses[at - 1]?.end ?? 0, use.start) + replacement(use));
    const body = parts.join('') + code.slice(uses.at(-1)?.end ?? 0);
    const values = exports.map(({ value }) => (typeof value === 'string' ? value : read(value)));
    const exported = exportsObject.has(path)
      ? `{${exports.map(({ name }, at) => `${JSON.stringify(name)}: ${values[at]}`)}}`
      : `[${values}]`;
    const declarations = variables.size > 0 ? `var ${[...variables.values()]};` : '';
    const head = `'use strict';${declarations}`;
    let linkedLength = 0;
    const anchors = [head, ...parts].map((part, at) => {
      linkedLength += part.length;
      return { linked: linkedLength, plain: uses[at - 1]?.end ?? 0 };
    });
    return { code: `${head}${body}\nmodule.exports = ${exported};`, anchors, functions };
  };

  return [...indices.keys()].map((name) => {
    const file = files.get(name);
    return file ? { name, linked: link(name, file) } : { name };
  });
}

/** A module's uses of other modules, and its re-exports. @param {ModuleSyntax} file */
function needsOf({ uses, exports }) {
  return [...uses, ...exports.flatMap(({ value }) => (typeof value === 'string' ? [] : [value]))];
}

/**
 * The loader knows a module's exports only after the module has run, so it could follow a cycle without end. A call of
 * `import()` does no harm, because it loads its module later.
 * @param {ReadonlyMap<string, ModuleSyntax>} files
 */
function refuseCycles(files) {
  const checked = new Set();
  /** @param {string} path @param {readonly string[]} importers */
  const check = (path, importers) => {
    const file = files.get(path);
    if (!file || checked.has(path)) return;
    const chain = [...importers, path];
    if (importers.includes(path)) {
      const cycle = chain.slice(chain.indexOf(path)).map((each) => relative('.', each));
      throw sourceError(path, `imports itself: ${cycle.join(' -> ')}`);
    }
    for (const { target, kind } of needsOf(file)) if (kind !== 'import') check(target, chain);
    checked.add(path);
  };
  for (const path of files.keys()) check(path, []);
}
