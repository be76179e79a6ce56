import { relative, sep } from 'node:path';
import { bundle, lazyExports, projectFolder } from './bundles.mjs';

// The worker is split into two scripts. The part "rare" is loaded at the first `import()` of one of its modules. Each
// script has a table of the modules that the other one imports.

/** What the first page and the everyday commands do not need. A module with a static import from others stays early. */
const rareModules = [
  /^src\/features\/(?:advice|course\/(?:drills|exams|labs|learn|practice|share))\//,
  /^src\/features\/\w+\/(?:checks|commandsOnPath|completion|copies|docker|scripts|servers|watch)\//,
  /^src\/features\/(?:operations\/setup\/initFromCompose|views\/picture\/(?:pageText|serve|svg))\.ts$/,
  /^src\/host\/shell\/commands\/processPrograms\.ts$/,
  /^src\/site\/(?:accident\/accidentFilm|lesson\/practiceLesson)\.ts$/,
  /^src\/kafka\/tools\/(?!(?:topics|console-producer|console-consumer)\/)[^/]+\/run\.ts$/,
];

/** These are rare even with a static import. The first script loads them when it uses one of their exports. */
const lazyModules = [
  /^src\/features\/otherClusters\/copies\//,
  /^src\/features\/waysIn\/serve\/serve\.ts$/,
  /^src\/features\/course\/(?:drills\/commands\/(?:hint|requests)|exams\/takeExam)\.ts$/,
  /^src\/host\/shell\/(?:text\/awk\/awk|text\/bc|commands\/jqProgram)\.ts$/,
  /^src\/entry\/(?:runToolInTest|withOutcome)\.ts$/,
  /^src\/features\/common\/command\/(?:toolRuns\/toolOutcome|scripts\/(?:setUpAdvice|shellServers))\.ts$/,
];

/** @param {string} path */
const isLazy = (path) => lazyModules.some((lazy) => lazy.test(path));

/** Both scripts have their own copy of these. A table would keep all their exports, also the unused ones. */
const copiedModules = /^node_modules\/valibot\/|^[\w-]+:/;

/** @typedef {import('esbuild').Metafile['inputs']} Graph */

/**
 * @param {Graph} graph @param {readonly string[]} entries
 * @param {(path: string, kind: string) => boolean} isOutside
 * @returns the modules that the entries need, and the outside modules that they import
 */
function reachedFrom(graph, entries, isOutside) {
  const inside = new Set(entries);
  /** @type {Set<string>} */
  const outside = new Set();
  for (const importer of inside) {
    for (const { path, kind, external } of graph[importer]?.imports ?? []) {
      if (!external) (isOutside(path, kind) ? outside : inside).add(path);
    }
  }
  return { inside, outside: [...outside].filter((path) => !inside.has(path)).sort() };
}

/** The code of a table with a function that runs each module. @param {readonly string[]} paths */
const tableOf = (paths) => `[${paths.map((path) => `() => require('./${path}')`)}]`;

/**
 * Replaces the imports of the other script's modules.
 * @param {Graph} graph @param {readonly string[]} paths
 * @param {(index: number) => string | Promise<string>} codeOf the code that stands for a module in the table
 * @returns {import('esbuild').Plugin}
 */
function fromOtherScript(graph, paths, codeOf) {
  return {
    name: 'other-script',
    setup({ onResolve, onLoad }) {
      onResolve({ filter: /./ }, ({ path, importer, namespace }) => {
        const name =
          namespace === 'file' ? relative(projectFolder, importer).replaceAll(sep, '/') : `${namespace}:${importer}`;
        const target = graph[name]?.imports.find(({ original }) => original === path)?.path ?? '';
        return paths.includes(target) ? { path: target, namespace: 'other-script' } : undefined;
      });
      onLoad({ filter: /./, namespace: 'other-script' }, async ({ path }) => ({
        contents: await codeOf(paths.indexOf(path)),
        resolveDir: projectFolder,
      }));
    },
  };
}

/** @param {string} path of a module */
async function exportedNames(path) {
  const { metafile } = await bundle({ entryPoints: [path], format: 'esm', external: ['*'] });
  return Object.values(metafile.outputs).flatMap(({ exports }) => exports);
}

/**
 * Builds the worker's first script, and the part with its rare code.
 * @param {string} entry @param {import('esbuild').Plugin} latePlugin
 */
export async function buildWorker(entry, latePlugin) {
  const { inputs: graph } = (await bundle({ entryPoints: [entry], plugins: [latePlugin] })).metafile;
  const early = reachedFrom(
    graph,
    [entry],
    (path, kind) => isLazy(path) || (kind === 'dynamic-import' && rareModules.some((rare) => rare.test(path))),
  );
  const rare = reachedFrom(graph, early.outside, (path) => early.inside.has(path) && !copiedModules.test(path));
  /** @type {(contents: string, plugin: import('esbuild').Plugin) => ReturnType<typeof bundle>} */
  const build = (contents, plugin) =>
    bundle({ stdin: { contents, resolveDir: projectFolder }, plugins: [plugin, latePlugin] });
  const [first, later] = await Promise.all([
    build(
      `globalThis.kafkaLabModules = ${tableOf(rare.outside)}; require('./${entry}');`,
      fromOtherScript(graph, early.outside, async (index) => {
        const path = early.outside[index] ?? '';
        const loading = `require('./src/host/browser/parts').loadLibrary('rare')[${index}]()`;
        return isLazy(path) ? lazyExports(loading, await exportedNames(path)) : `module.exports = ${loading};`;
      }),
    ),
    build(
      `globalThis.kafkaLabLibrary = ${tableOf(early.outside)};`,
      fromOtherScript(graph, rare.outside, (index) => `module.exports = kafkaLabModules[${index}]();`),
    ),
  ]);
  return { first: first.script, rare: later.script, sources: Object.keys(graph) };
}
