import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { build, transform } from 'esbuild';
import { justBashFile, justBashImport } from './justBash.mjs';
import { kafkaClientFile } from './kafkaClient.mjs';
import { importedPath, withLazyImports } from './lazyImports.mjs';
import { sqliteModuleSource } from './sqlite.mjs';

/**
 * Libraries that are not in the module table. Our loader replaces `bindings`, which better-sqlite3 requires. The others
 * are big, so Node loads them from node_modules on demand.
 */
const external = ['bindings', '@colors/colors', 'jks-js', 'node-forge', 're2js'];

/** The source files of the libraries in the table. `moduleTable` fills this set. @type {Set<string>} */
export const libraryPaths = new Set();

/** @satisfies {import('esbuild').CommonOptions} */
const nodeOptions = { format: 'cjs', platform: 'node', target: 'node20', supported: { 'dynamic-import': false } };

/** The launcher (bin/kafka-lab.cjs) and the loader (src/host/loader) split the table at this text. */
const separator = '\n// next module\n';
/** The launcher reads this many bytes to get the loader. */
const maxLoaderBytes = 8192;

/**
 * Compiles a program into the module table: a text with one function for each source file, and one for each library.
 * A module requires another one by its index in the table. The loader has the index 0, and the entry has the index 1.
 * @param {string} loader @param {string} entry
 */
export async function moduleTable(loader, entry) {
  const { outputFiles } = await build({ ...nodeOptions, entryPoints: ['src/**/*.ts'], outdir: 'src', write: false });
  const sources = new Map(outputFiles.map(({ path, text }) => [path.replace(/js$/, 'ts'), text]));
  /** Paths of source files and names of libraries. The list grows while the loop below reads it. */
  const names = [resolve(entry)];
  const modules = [loaderCode(loader)];
  const lazyCode = withLazyImports(sources, resolve(entry));
  for (const name of names)
    modules.push(sources.has(name) ? linkAndMinify(lazyCode(name), name, names) : libraryCode(name));
  const texts = await Promise.all(modules);
  const table = texts.map((code) => `(function(module,require,__filename,__dirname){${code}})`).join(separator);
  if (!table.slice(0, maxLoaderBytes).includes(separator)) throw new Error('The loader is too long for the launcher');
  // The table must be ASCII, because the loader reads it as Latin-1, which is faster than UTF-8. esbuild escapes other
  // characters in strings, but not in regular expressions.
  if (Buffer.byteLength(table) !== table.length) throw new Error('Write the characters of patterns as \\uXXXX');
  return table;
}

/**
 * Replaces the names in a module's calls of `require` by indices, and adds new names to the list.
 * @param {string} code @param {string} path @param {string[]} names
 */
async function linkAndMinify(code, path, names) {
  const linked = code.replace(/(?<![.\w])require\("([^"]+)"\)/g, (call, imported) => {
    if (imported.startsWith('node:') || external.includes(imported)) return call;
    if (imported === '@platformatic/kafka') return `require(__dirname + "/${kafkaClientFile}")`;
    if (imported === justBashImport) return `require(__dirname + "/${justBashFile}")`;
    const name = imported.startsWith('.') ? importedPath(path, imported) : imported;
    if (!names.includes(name)) names.push(name);
    // Add 1, because the table begins with the loader, which is not in `names`.
    return `require(${names.indexOf(name) + 1})`;
  });
  return (await transform(linked, { ...nodeOptions, minify: true, treeShaking: true })).code;
}

/** The loader with its imports, as one module. @param {string} path */
async function loaderCode(path) {
  // The loader's code contains the separator as a string. esbuild must not turn it into a template literal: that would
  // have real line breaks, so the table would be split there.
  const supported = { ...nodeOptions.supported, 'template-literal': false };
  return bundle(`import * as loader from ${JSON.stringify(resolve(path))}; module.exports = loader;`, { supported });
}

/**
 * Lets cli-table3 measure ASCII text by its length. Its own way compiles a pattern of all emojis, which takes longer
 * than the rest of a table.
 * @type {import('esbuild').Plugin}
 */
const quickAsciiWidth = {
  name: 'quick-ascii-width',
  setup: ({ onLoad }) =>
    onLoad({ filter: /cli-table3.src.utils\.js$/ }, ({ path }) => ({
      contents: readFileSync(path, 'utf8').replace(
        "require('string-width')",
        '(text) => (/^[ -~]*$/.test(text) ? text.length : $&(text))',
      ),
    })),
};

/**
 * Gives an `import` of node:process the global object. esbuild's wrapper would read all its properties, and reading the
 * title crashes Node in a console of Windows whose title is empty.
 * @type {import('esbuild').Plugin}
 */
const globalProcess = {
  name: 'global-process',
  setup: ({ onResolve, onLoad }) => {
    onResolve({ filter: /^node:process$/ }, ({ path, kind }) =>
      kind === 'import-statement' ? { path, namespace: 'process' } : undefined,
    );
    onLoad({ filter: /^/, namespace: 'process' }, () => ({ contents: 'export default process;' }));
  },
};

/** A library with its own dependencies, as one module. @param {string} name */
async function libraryCode(name) {
  const contents =
    name === 'better-sqlite3' ? sqliteModuleSource : `module.exports = require(${JSON.stringify(name)});`;
  const code = await bundle(contents, { plugins: name === 'cli-table3' ? [quickAsciiWidth] : [globalProcess] });
  // Loading child_process takes 3 ms. Commander needs it only for subcommands in other programs, and we have none.
  return name === 'commander' ? code.replace('require("node:child_process")', '{}') : code;
}

/** @param {string} contents the entry's code @param {import('esbuild').BuildOptions} options */
async function bundle(contents, options = {}) {
  const stdin = { contents, resolveDir: '.' };
  const allOptions = { ...nodeOptions, ...options, stdin, bundle: true, minify: true, external };
  const { outputFiles, metafile } = await build({ ...allOptions, metafile: true, write: false });
  for (const path of Object.keys(metafile.inputs)) libraryPaths.add(path);
  return outputFiles.map(({ text }) => text.trimEnd()).join('');
}
