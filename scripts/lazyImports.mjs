import { build } from 'esbuild';

/**
 * Lets each module of src run when its first export is used, and not when it is imported. A command uses a small part
 * of the program, so this saves much of its start-up time. It is safe while no module imports in a circle, changes an
 * export, or is imported for a side effect. test/tidy.test.ts checks that.
 * @returns {Promise<import('esbuild').Plugin>}
 */
export async function lazyImports() {
  const { outputFiles } = await build({ entryPoints: ['src/**/*.ts'], format: 'cjs', outdir: 'src', write: false });
  const modules = new Map(outputFiles.map(({ path, text }) => [path.replace(/js$/, 'ts'), text]));
  return {
    name: 'lazy imports',
    setup: ({ onLoad }) =>
      onLoad({ filter: /\.ts$/ }, ({ path }) => ({
        contents: lazyModule(path, modules.get(path) ?? ''),
        loader: 'js',
      })),
  };
}

/** Rewrites esbuild's CommonJS form of a module. @param {string} path @param {string} code */
function lazyModule(path, code) {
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
