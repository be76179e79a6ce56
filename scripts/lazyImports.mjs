import { readFile } from 'node:fs/promises';
import { transform } from 'esbuild';

/** The modules that are converted already, by path. Both bundles use them. @type {Map<string, Promise<string>>} */
const converted = new Map();

/**
 * Lets each module of src run when its first export is used, and not when it is imported. A command uses a small part
 * of the program, so this saves much of its start-up time. It is safe while no module imports in a circle, changes an
 * export, or is imported for a side effect. test/tidy.test.ts checks that.
 * @type {import('esbuild').Plugin}
 */
export const lazyImports = {
  name: 'lazy imports',
  setup(build) {
    build.onLoad({ filter: /\.ts$/ }, async ({ path }) => {
      const code = converted.get(path) ?? lazyModule(path);
      converted.set(path, code);
      return { contents: await code, loader: 'js' };
    });
  },
};

/** Rewrites esbuild's CommonJS form of a module. @param {string} path */
async function lazyModule(path) {
  const { code } = await transform(await readFile(path, 'utf8'), { loader: 'ts', format: 'cjs', sourcefile: path });
  const imports = new Map();
  let exported = '';
  const body = code
    // Plain properties are faster than esbuild's getters.
    .replace(/^var \w+_exports = \{\};\n__export\(\w+, \{([^}]*)\}\);\nmodule\.exports = .*\n/m, (_, getters) => {
      exported = getters.replaceAll('() => ', '');
      return '';
    })
    .replace(/^var (import_\w+) = (.*);$/gm, (_, name, load) => {
      imports.set(name, load);
      return `var ${name};`;
    })
    .replace(/\b(import_\w+)\./g, (use, name) => (imports.has(name) ? `(${name} ??= ${imports.get(name)}).` : use));
  if (exported === '') throw new Error(`${path} exports no value, or esbuild has changed its output`);
  // The launcher passes `__loaded`. It renews its code cache if a command needs more modules.
  return `'use strict'; __loaded.modules++;\n${body}\nmodule.exports = {${exported}};`;
}
