// Vitest's own loader turns each use of an import into the call of a getter, which makes the simulation much slower.
// So the tests get a compiled copy of src, which Node loads by itself.
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, dirname, join, relative, resolve } from 'node:path';
import { buildSync } from 'esbuild';
import type { Plugin } from 'vitest/config';
import { sqlitePackage } from './sqlitePackage.mjs';

const sourceFolder = resolve(import.meta.dirname, '../src');
const copyFolder = resolve(import.meta.dirname, '../node_modules/.cache/kafka-lab', `src-${sqlitePackage}`);

let isCompiled = false;

function compileOnce(): void {
  if (isCompiled) return;
  isCompiled = true;
  const { outputFiles } = buildSync({
    entryPoints: readdirSync(sourceFolder, { recursive: true, encoding: 'utf8' })
      .filter((name) => /(?<!\.d)\.tsx?$/.test(name) && !basename(name).startsWith('.'))
      .map((name) => join(sourceFolder, name)),
    outdir: copyFolder,
    outExtension: { '.js': '.mjs' },
    format: 'esm',
    define: { __filename: 'import.meta.filename' },
    target: 'node20',
    sourcemap: 'inline',
    sourcesContent: false,
    write: false,
    logOverride: { 'unsupported-require-call': 'silent' },
  });
  for (const { path, text } of outputFiles) {
    const code = forNode(text);
    if (existsSync(path) && readFileSync(path, 'utf8') === code) continue;
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, code);
  }
}

/**
 * Node needs the extension in an import, finds not all exports of CommonJS, and gives a module no `require`. The line
 * numbers stay the same.
 */
function forNode(code: string): string {
  const withPaths = code
    .replaceAll(/(from |import\()"(\.\.?\/[^"]+)"/g, '$1"$2.mjs"')
    .replaceAll(/import\("[^.][^"]*"\)/g, '$&.then((all) => ({ ...all.default, ...all }))')
    .replace('from "better-sqlite3"', `from "${sqlitePackage}"`);
  if (!/[^.\w]require\(/.test(code)) return withPaths;
  return `import { createRequire } from 'node:module'; const require = createRequire(import.meta.url); ${withPaths}`;
}

/** Leads the tests' imports of src to the copy. */
export const compiledSources: Plugin = {
  name: 'compiled-sources',
  enforce: 'pre',
  config: compileOnce,
  resolveId(source, importer) {
    if (!source.startsWith('.') || importer === undefined) return undefined;
    const name = relative(sourceFolder, resolve(dirname(importer), source));
    return name.startsWith('..') ? undefined : join(copyFolder, `${name}.mjs`);
  },
};
