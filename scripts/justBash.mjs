import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { build } from 'esbuild';
import { replaceFile } from './replaceFile.mjs';
import { stringsIn } from './usedSentences.mjs';

/** The name of the bundle in dist. */
export const justBashFile = 'justBash.cjs';

/** The name with which the portable shell imports the library. */
export const justBashImport = 'just-bash/browser';

/** An entry in the table of programs of just-bash, with the variable that holds the program's exports. */
const tableEntry = /\{name:"([^"]+)",load:async\(\)=>\(await [^{}]*?,([\w$]+)\)\)\)\.[\w$]+\},?/g;

/**
 * Leaves out the programs of just-bash that src/host/shell/justBash.ts does not name. The library is already bundled,
 * so its text is changed until nothing refers to them.
 * @type {import('esbuild').Plugin}
 */
export const usedProgramsOnly = {
  name: 'used-programs-only',
  setup({ onLoad, onResolve }) {
    // Only the program html-to-markdown uses it.
    onResolve({ filter: /^turndown$/ }, () => ({ external: true, sideEffects: false }));
    onLoad({ filter: /just-bash.dist.bundle.browser\.js$/ }, async ({ path }) => {
      const strings = await stringsIn(join(import.meta.dirname, '../src/host/shell/justBash.ts'));
      const usedNames = strings.join(' ').split(' ');
      const code = readFileSync(path, 'utf8');
      const entries = [...code.matchAll(tableEntry)];
      const usedExports = entries.flatMap(([, name = '', exports]) => (usedNames.includes(name) ? [exports] : []));
      if (usedExports.length === 0) throw new Error('The table of programs in just-bash has another form now');
      const isUnused = (/** @type {string} */ name) =>
        entries.some((entry) => entry[2] === name) && !usedExports.includes(name);
      const contents = code
        .replace(tableEntry, (entry, name) => (usedNames.includes(name) ? entry : ''))
        .replace(/(?<=var ([\w$]+)=\{\};)ae\(\1,\{[^{}]*\}\);/g, (call, name) => (isUnused(name) ? '' : call))
        // F and la wrap a module, which runs only when something uses it.
        .replace(/=(?=(?:F|la)\(\(?[\w$,]*\)?=>\{)/g, '=/* @__PURE__ */');
      return { contents };
    });
  },
};

/** Bundles just-bash, which the shell needs only on Windows. Returns the paths of the bundled files. */
export async function writeJustBash() {
  const { outputFiles, metafile } = await build({
    stdin: { contents: `export { Bash, createCommandContext } from '${justBashImport}';`, resolveDir: '.' },
    bundle: true,
    minify: true,
    format: 'cjs',
    platform: 'node',
    target: 'node20',
    plugins: [usedProgramsOnly],
    metafile: true,
    write: false,
  });
  replaceFile(`dist/${justBashFile}`, outputFiles.map(({ text }) => text).join(''));
  return Object.keys(metafile.inputs);
}
