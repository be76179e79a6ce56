import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join, sep } from 'node:path';
import { buildWithUsedSentences } from '../usedSentences.mjs';
import { bundle, projectFolder } from './bundles.mjs';

/** @typedef {{ name: string, content: string | Buffer, isLate: boolean }} Part */

const zstdFolder = 'node_modules/@bokuweb/zstd-wasm/dist/web';

/** Big libraries that the first command does not need, with the code of their entries. */
const lateLibraries = {
  'just-bash': "export * from 'just-bash/browser';",
  re2js: "export * from 're2js';",
  zstd: `export { Module } from './${zstdFolder}/zstd.js';
    export { compress } from './${zstdFolder}/simple/compress.js';
    export { decompress } from './${zstdFolder}/simple/decompress.js';`,
};

/** Replaces the import of a late library by a call that loads its part. @type {import('esbuild').Plugin} */
const loadLibrariesLate = {
  name: 'load-libraries-late',
  setup({ onResolve, onLoad }) {
    onResolve({ filter: /^(?:just-bash\/browser|re2js)$/ }, ({ path }) => ({
      path: path.replace(/\/.*/, ''),
      namespace: 'late',
    }));
    onLoad({ filter: /./, namespace: 'late' }, ({ path }) => ({
      contents: `module.exports = require('./src/host/browser/parts').loadLibrary('${path}');`,
      resolveDir: projectFolder,
    }));
  },
};

/** @param {string} path */
const read = (path) => readFileSync(join(projectFolder, path));

/** The texts of the published fixtures: for each folder, the texts by their paths in the package. */
export function fixtureTexts() {
  /** @type {string[]} */
  const published = JSON.parse(read('package.json').toString()).files;
  return published
    .filter((folder) => folder.startsWith('fixtures/'))
    .map((folder) => {
      const paths = readdirSync(join(projectFolder, folder), { recursive: true, encoding: 'utf8' })
        .map((name) => `${folder}/${name.replaceAll(sep, '/')}`)
        .filter((path) => statSync(join(projectFolder, path)).isFile());
      return { folder, texts: Object.fromEntries(paths.sort().map((path) => [path, read(path).toString()])) };
    });
}

/** Builds the parts for src/host/browser/parts.ts. Also returns the source files that they contain. */
export async function buildParts() {
  /** @type {string[]} */
  const sources = [];
  /** @param {import('esbuild').BuildOptions} options */
  const build = async (options) => {
    const built = await bundle(options);
    sources.push(...Object.keys(built.metafile.inputs));
    return built;
  };
  /** @type {(name: string, path: string, isLate: boolean) => Part} */
  const binary = (name, path, isLate) => {
    sources.push(path);
    return { name, content: read(path), isLate };
  };
  const [worker, film, ...libraries] = await Promise.all([
    build({ entryPoints: ['src/site/worker/main.ts'], plugins: [loadLibrariesLate] }),
    // `kafka-lab timeline` writes this page into a file.
    buildWithUsedSentences(build, { entryPoints: ['src/features/web/page/page.tsx'] }),
    ...Object.values(lateLibraries).map((contents) =>
      build({ stdin: { contents, resolveDir: projectFolder }, globalName: 'kafkaLabLibrary' }),
    ),
  ]);
  const { name, version } = JSON.parse(read('package.json').toString());
  const folders = [
    ...fixtureTexts().map(({ folder, texts }) => ({ name: folder.replace('/', '-'), texts })),
    { name: 'film', texts: { 'dist/page.js': film.script, 'dist/page.css': film.styles } },
    { name: 'manifest', texts: { 'package.json': JSON.stringify({ name, version }) } },
  ];
  const index = Object.fromEntries(folders.map(({ name, texts }) => [name, Object.keys(texts)]));
  /** @type {Part[]} */
  const parts = [
    { name: 'worker', content: worker.script, isLate: false },
    binary('sqlite', 'node_modules/@sqlite.org/sqlite-wasm/dist/sqlite3.wasm', false),
    { name: 'package-index', content: JSON.stringify(index), isLate: false },
    ...folders.map(({ name, texts }) => ({ name, content: JSON.stringify(texts), isLate: name !== 'manifest' })),
    ...Object.keys(lateLibraries).map((name, at) => ({ name, content: libraries[at]?.script ?? '', isLate: true })),
    binary('zstd-wasm', `${zstdFolder}/zstd.wasm`, true),
  ];
  return { parts, sources };
}
