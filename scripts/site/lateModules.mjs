import { transform } from 'esbuild';
import { patchedJustBash } from '../build/patches.mjs';
import { bundle, lazyExports, projectFolder } from './bundles.mjs';

export const zstdFolder = 'node_modules/@bokuweb/zstd-wasm/dist/web';

/**
 * Big modules that the first command does not need, by the names of their parts. `imported` matches the text with which
 * the worker's code imports one. It has the exports of all its `files`.
 * @type {Record<string, { imported?: RegExp, files: string[] }>}
 */
const lateModules = {
  diff: { imported: /^diff$/, files: ['diff'] },
  jq: { imported: /^jq-wasm$/, files: ['jq-wasm'] },
  'just-bash': { imported: /^just-bash\/browser$/, files: ['just-bash/browser'] },
  korean: { imported: /\/korean\/sentences$/, files: ['./src/base/text/korean/sentences'] },
  marked: { imported: /^marked$/, files: ['marked'] },
  re2js: { imported: /^re2js$/, files: ['re2js'] },
  'tool-calls': { imported: /\/readToolCall$/, files: ['./src/kafka/tools/readToolCall'] },
  yaml: { imported: /^yaml$/, files: ['yaml'] },
  zstd: { files: ['zstd', 'simple/compress', 'simple/decompress'].map((name) => `./${zstdFolder}/${name}.js`) },
};

/** @param {string} name @param {readonly string[]} files */
async function buildModule(name, files) {
  const contents = files.map((file) => `export * from '${file}';`).join('\n');
  // `export *` leaves out a default export, so a single file is the entry itself.
  const entry = files.length === 1 ? { entryPoints: [...files] } : { stdin: { contents, resolveDir: projectFolder } };
  // Only this format lists the exports.
  const { script, metafile } = await bundle({ ...entry, format: 'esm', plugins: [patchedJustBash] });
  const { code } = await transform(script, {
    format: 'iife',
    globalName: 'kafkaLabLibrary',
    minifyWhitespace: true,
    charset: 'utf8',
  });
  const exportedNames = Object.values(metafile.outputs).flatMap(({ exports }) => exports);
  // The worker would get undefined for each name.
  if (Object.values(metafile.outputs).some(({ entryPoint = '' }) => metafile.inputs[entryPoint]?.format === 'cjs'))
    throw new Error(`${files} is CommonJS, so the build cannot list its exports. It cannot be a late module.`);
  return { name, code, exportedNames, sources: Object.keys(metafile.inputs) };
}

/** Builds the late modules, and a plugin that makes the worker load each of them when it first uses an export. */
export async function buildLateModules() {
  const modules = await Promise.all(Object.entries(lateModules).map(([name, { files }]) => buildModule(name, files)));
  /** @type {import('esbuild').Plugin} */
  const plugin = {
    name: 'late-modules',
    setup({ onResolve, onLoad }) {
      for (const { name, exportedNames } of modules) {
        const filter = lateModules[name]?.imported;
        if (!filter) continue;
        onResolve({ filter }, () => ({ path: name, namespace: name }));
        onLoad({ filter: /./, namespace: name }, () => ({
          contents: lazyExports(`require('./src/host/browser/parts').loadLibrary('${name}')`, exportedNames),
          resolveDir: projectFolder,
        }));
      }
    },
  };
  return { modules, plugin };
}
