import { readdirSync, readFileSync } from 'node:fs';
import { join, sep } from 'node:path';
import { jqSource } from '../build/jq.mjs';
import { buildWithUsedSentences } from '../build/usedSentences.mjs';
import { bundle, projectFolder, withCompressibleNames } from './bundles.mjs';
import { buildLateModules, zstdFolder } from './lateModules.mjs';
import { buildWorker } from './rareCode.mjs';

/** @typedef {{ name: string, content: string | Buffer, isLate: boolean, isLibrary?: boolean }} Part */

/** @param {string} path */
const read = (path) => readFileSync(join(projectFolder, path));

/** The texts of the published fixtures: for each folder, the texts by their paths in the package. */
function fixtureTexts() {
  /** @type {string[]} */
  const published = JSON.parse(read('package.json').toString()).files;
  return published
    .filter((folder) => folder.startsWith('fixtures/'))
    .map((folder) => {
      const paths = readdirSync(join(projectFolder, folder), { recursive: true, encoding: 'utf8' })
        .map((name) => `${folder}/${name.replaceAll(sep, '/')}`)
        .filter((path) => /\/\w[^/]*\.(?:md|txt|yaml)$/.test(path));
      return { folder, texts: Object.fromEntries(paths.sort().map((path) => [path, read(path).toString()])) };
    });
}

/** A guide in each language. The course and the help show it without a network. @param {string} guide */
function guideTexts(guide) {
  const names = readdirSync(join(projectFolder, 'docs/guide')).filter((name) => name.startsWith(`${guide}.`));
  return Object.fromEntries(names.sort().map((name) => [`docs/guide/${name}`, read(`docs/guide/${name}`).toString()]));
}

/** Builds the parts for src/host/browser/parts.ts. Also returns the source files that they contain. */
export async function buildParts() {
  const late = await buildLateModules();
  const sources = late.modules.flatMap((module) => module.sources);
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
  const [worker, film] = await Promise.all([
    buildWorker('src/site/worker/main.ts', late.plugin),
    // `kafka-lab timeline` writes this page into a file.
    buildWithUsedSentences(build, { entryPoints: ['src/features/views/picture/page/page.tsx'] }),
  ]);
  sources.push(...worker.sources);
  const { name, version } = JSON.parse(read('package.json').toString());
  const folders = [
    ...fixtureTexts().map(({ folder, texts }) => ({ name: folder.replace('/', '-'), texts })),
    ...['real-cluster', 'faq'].map((name) => ({ name, texts: guideTexts(name) })),
    { name: 'film', texts: { 'dist/page.js': film.script, 'dist/page.css': film.styles } },
    { name: 'manifest', texts: { 'package.json': JSON.stringify({ name, version }) } },
  ];
  const index = Object.fromEntries(folders.map(({ name, texts }) => [name, Object.keys(texts)]));
  /** @type {Part[]} */
  const parts = [
    { name: 'worker', content: await withCompressibleNames(worker.first), isLate: false },
    { name: 'rare', content: worker.rare, isLate: true, isLibrary: true },
    binary('sqlite', 'node_modules/@sqlite.org/sqlite-wasm/dist/sqlite3.wasm', false),
    { name: 'package-index', content: JSON.stringify(index), isLate: false },
    ...folders.map(({ name, texts }) => ({ name, content: JSON.stringify(texts), isLate: name !== 'manifest' })),
    ...late.modules.map(({ name, code }) => ({ name, content: code, isLate: true, isLibrary: true })),
    binary('jq-wasm', jqSource, true),
    binary('zstd-wasm', `${zstdFolder}/zstd.wasm`, true),
  ];
  return { parts, sources };
}
