import { readdirSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';
import { build, transform } from 'esbuild';
import { justBashFile, justBashImport } from './justBash.mjs';
import { kafkaClientFile } from './kafkaClient.mjs';
import { linkModules } from './lazyImports.mjs';
import { sourceError } from './moduleSyntax.mjs';
import { withoutModule } from './patches.mjs';
import { sourceSpans } from './sourcePlaces.mjs';
import { sqliteModuleSource } from './sqlite.mjs';

// A command should take little more time than an empty Node program. So each source file becomes its own function in
// dist/modules.js, and runs only when an export is used (lazyImports.mjs). src/host/loader keeps the source and V8's
// code of the modules that each command needs. About half of the remaining time goes to the launcher, Node and reading
// the cache, and the other half to the modules and SQLite.

/**
 * Libraries that are not in the module table. Our loader replaces `bindings`, which better-sqlite3 requires. The others
 * are big, so Node loads them from node_modules on demand.
 */
const external = ['bindings', 'jks-js', 'node-forge', 're2js'];

/** The source files of the libraries in the table. `moduleTable` fills this set. @type {Set<string>} */
export const libraryPaths = new Set();

/** @satisfies {import('esbuild').CommonOptions} */
const nodeOptions = { format: 'cjs', platform: 'node', target: 'node20', supported: { 'dynamic-import': false } };

/** @satisfies {import('esbuild').CommonOptions} */
const mapOptions = { sourcemap: 'external', sourcesContent: false };

/** The launcher (bin/kafka-lab.cjs) and the loader (src/host/loader) split the table at this text. */
const separator = '\n// next module\n';
const moduleHead = '(function(module,require,__filename,__dirname){';
/** The launcher reads this many bytes to get the loader. */
const maxLoaderBytes = 8192;

/**
 * Compiles a program into the module table: a text with one function for each source file, and one for each library.
 * A module requires another one by its index in the table. The loader has the index 0, and the entry has the index 1.
 * `sources` says for each index where the code comes from.
 * @param {string} loader @param {string} entry
 * @param {string} folder has all sources of the program
 */
export async function moduleTable(loader, entry, folder = dirname(entry)) {
  const files = await readSources(resolve(folder));
  const linked = linkModules(new Map([...files].map(([path, { code }]) => [path, code])), resolve(entry), outsideTable);
  const modules = await Promise.all([
    loaderCode(loader).then((code) => ({ code, source: { name: loader } })),
    ...linked.map((each) => compileModule(each, files.get(each.name))),
  ]);
  const table = modules.map(({ code }) => `${moduleHead}${code}})`).join(separator);
  if (!table.slice(0, maxLoaderBytes).includes(separator)) throw new Error('The loader is too long for the launcher');
  for (const { code: text, source } of modules) {
    const { name } = source;
    // The table must be ASCII, because the loader reads it as Latin-1, which is faster than UTF-8. esbuild escapes
    // other characters in strings, but not in regular expressions and tagged templates.
    if (Buffer.byteLength(text) !== text.length) throw sourceError(name, 'is not ASCII. Write \\uXXXX in patterns.');
    if (text.includes(separator)) throw sourceError(name, 'contains the text that separates the modules.');
  }
  return { table, sources: modules.map(({ source }) => source) };
}

/** Each .ts file below the folder as an ES module without types, by its path. @param {string} folder */
async function readSources(folder) {
  const { outputFiles } = await build({
    absWorkingDir: folder,
    entryPoints: readdirSync(folder, { recursive: true, encoding: 'utf8' })
      // macOS writes ._NAME beside NAME in archives and on shared disks.
      .filter((path) => /(?:^|[\\/])\w[^\\/]*\.ts$/.test(path))
      .map((path) => `./${path}`),
    outbase: '.',
    outdir: '.',
    write: false,
    ...mapOptions,
    format: 'esm',
    platform: 'node',
    target: nodeOptions.target,
    logOverride: { 'unsupported-require-call': 'silent', 'commonjs-variable-in-esm': 'error' },
  });
  const texts = new Map(outputFiles.map(({ path, text }) => [path, text]));
  return new Map(
    [...texts]
      .filter(([path]) => path.endsWith('.js'))
      .map(([path, code]) => [path.replace(/js$/, 'ts'), { code, map: texts.get(`${path}.map`) ?? '' }]),
  );
}

/** The code for the argument of `require`, if the library is not in the table. @param {string} name */
function outsideTable(name) {
  if (name === '@platformatic/kafka') return `__dirname + "/${kafkaClientFile}"`;
  if (name === justBashImport) return `__dirname + "/${justBashFile}"`;
  return name.startsWith('node:') || external.includes(name) ? JSON.stringify(name) : undefined;
}

/**
 * @param {import('./lazyImports.mjs').LinkedModule} module
 * @param {import('./sourcePlaces.mjs').Compiled | undefined} plain
 * @returns {Promise<{ code: string, source: import('../../src/host/loader/debugging').ModuleSource }>}
 */
async function compileModule({ name, linked }, plain) {
  if (!linked || !plain) return { code: await libraryCode(name), source: { name } };
  const options = { ...nodeOptions, ...mapOptions, sourcefile: name, minify: true, treeShaking: true };
  const minified = await transform(linked.code, options);
  const path = relative('.', name).replaceAll('\\', '/');
  return { code: minified.code, source: { name: path, ...sourceSpans(plain, linked, minified, moduleHead.length) } };
}

/** The loader with its imports, as one module. @param {string} path */
async function loaderCode(path) {
  // The loader's code contains the separator as a string. esbuild must not turn it into a template literal: that would
  // have real line breaks, so the table would be split there.
  const supported = { ...nodeOptions.supported, 'template-literal': false };
  return bundle(`import * as loader from ${JSON.stringify(resolve(path))}; module.exports = loader;`, { supported });
}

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

/** @type {Record<string, import('esbuild').BuildOptions>} */
const libraryOptions = {
  // Saves 4 ms in each kafka-lab command. commander needs the module only for subcommands in other programs.
  commander: { plugins: [withoutModule(/^node:child_process$/)] },
  // Its variant for browsers calls the platform's TextDecoder. The one for Node brings 170 kB for other encodings.
  '@exodus/bytes/encoding-browser.js': {
    alias: { '@exodus/bytes/encoding-browser.js': './node_modules/@exodus/bytes/encoding-browser.browser.js' },
  },
  'cli-table3': {
    // Our tables do not use its colours.
    plugins: [withoutModule(/^@colors\/colors/)],
    alias: { 'string-width': join(import.meta.dirname, 'cellWidth.cjs') },
  },
};

/** A library with its own dependencies, as one module. @param {string} name */
async function libraryCode(name) {
  const contents =
    name === 'better-sqlite3' ? sqliteModuleSource : `module.exports = require(${JSON.stringify(name)});`;
  const { plugins = [], alias = {} } = libraryOptions[name] ?? {};
  return bundle(contents, { plugins: [globalProcess, ...plugins], alias });
}

/** @param {string} contents the entry's code @param {import('esbuild').BuildOptions} options */
async function bundle(contents, options = {}) {
  const stdin = { contents, resolveDir: '.' };
  const allOptions = { ...nodeOptions, ...options, stdin, bundle: true, minify: true, external };
  const { outputFiles, metafile } = await build({ ...allOptions, metafile: true, write: false });
  for (const path of Object.keys(metafile.inputs)) libraryPaths.add(path);
  return outputFiles.map(({ text }) => text.trimEnd()).join('');
}
