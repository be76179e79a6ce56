import { dirname, resolve } from 'node:path';

/** esbuild's code for a module's exports. The capture group has one line per export: `name: () => value,`. */
const exportsPattern = /^var \w+_exports = \{\};\n__export\(\w+, \{([^}]*)\}\);\nmodule\.exports = .*\n/m;

/** The path of the source file that a module imports. @param {string} importer @param {string} relativePath */
export const importedPath = (importer, relativePath) => resolve(dirname(importer), `${relativePath}.ts`);

/**
 * Rewrites esbuild's CommonJS form of all source files, to save start-up time.
 *
 * - An imported module runs only when one of its exports is first used, because a command needs only a small part of
 *   the program. This is safe only if there is no import cycle, and no module changes an export or is imported for a
 *   side effect. test/tidy.test.ts checks that.
 * - A module exports an array instead of an object, because V8 creates a new hidden class for each new set of property
 *   names. Only the entry and modules that are loaded with `import()` or `require()` export an object.
 *
 * @param {ReadonlyMap<string, string>} sources the code by the file's path
 * @param {string} entry the path of the program's main file
 * @returns {(path: string) => string} returns the new code of a file
 */
export function withLazyImports(sources, entry) {
  const pathsThatExportObjects = new Set([entry]);
  for (const [path, code] of sources)
    for (const [, imported = ''] of code.matchAll(/(?<!^var import_\w+ = )require\("(\.[^"]+)"\)/gm))
      pathsThatExportObjects.add(importedPath(path, imported));

  /** @param {string} path */
  const exportsOf = (path) => {
    const lines = exportsPattern.exec(sources.get(path) ?? '')?.[1];
    if (lines === undefined) throw new Error(`${path} exports no value, or esbuild has changed its output`);
    return Array.from(lines.matchAll(/(\w+): \(\) => ([\w.]+)/g), ([, name, value]) => ({ name, value }));
  };

  /**
   * The code that selects an export of an imported module: `.name` or `[index]`.
   * @param {string} path the importing file
   * @param {string} load the code that loads the module, such as `require("./a")`
   * @param {string} name the name of the export
   */
  const accessor = (path, load, name) => {
    const relativePath = /"(\.[^"]+)"/.exec(load)?.[1];
    const imported = relativePath && importedPath(path, relativePath);
    if (!imported || pathsThatExportObjects.has(imported)) return `.${name}`;
    const index = exportsOf(imported).findIndex((each) => each.name === name);
    if (index < 0) throw new Error(`${path} imports ${name}, but ${imported} does not export it`);
    return `[${index}]`;
  };

  return (path) => {
    const imports = new Map();
    const body = (sources.get(path) ?? '')
      .replace(exportsPattern, '')
      .replace(/^var (import_\w+) = (.*);$/gm, (_, variable, load) => {
        imports.set(variable, load);
        return `var ${variable};`;
      })
      .replace(/\b(import_\w+)\.(\w+)/g, (use, variable, name) => {
        const load = imports.get(variable);
        return load === undefined ? use : `(${variable} ??= ${load})${accessor(path, load, name)}`;
      });
    const exported = pathsThatExportObjects.has(path)
      ? `{${exportsOf(path).map(({ name, value }) => `${name}: ${value}`)}}`
      : `[${exportsOf(path).map(({ value }) => value)}]`;
    return `'use strict';\n${body}\nmodule.exports = ${exported};`;
  };
}
