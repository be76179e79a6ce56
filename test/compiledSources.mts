// Vitest's own loader turns each use of an import into the call of a getter, which makes the simulation much slower.
// So the tests get a compiled copy of src, which Node loads by itself.
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { basename, dirname, join, relative, resolve } from 'node:path';
import { build } from 'esbuild';
import type { Plugin } from 'vitest/config';
import { filesAt, fingerprintOf } from '../scripts/build/fingerprint.mjs';
import { sqlitePackage } from './sqlitePackage.mjs';

const projectFolder = resolve(import.meta.dirname, '..');
const copyFolderIn = (project: string) => join(project, 'node_modules/.cache/kafka-lab', `src-${sqlitePackage}`);

/**
 * Brings the copy up to date, and returns the sources that it has compiled. Each compiled file ends with a hash of what
 * it was made from, so an interrupted run leaves nothing that looks current.
 */
export async function compileChanges(project: string): Promise<string[]> {
  const [sourceFolder, copyFolder] = [join(project, 'src'), copyFolderIn(project)];
  const names = filesAt(sourceFolder, '.');
  const configs = names.filter((name) => basename(name) === 'tsconfig.json').map((name) => `src/${name}`);
  const settings = fingerprintOf(project, [
    'package-lock.json',
    'test/compiledSources.mts',
    'tsconfig.json',
    ...configs,
  ]);
  const sources = new Map(
    names
      .filter((name) => /(?<!\.d)\.tsx?$/.test(name))
      .map((name) => {
        const text = readFileSync(join(sourceFolder, name));
        const stamp = `// ${createHash('sha1').update(settings).update(name).update(text).digest('hex')}\n`;
        return [join(copyFolder, name.replace(/tsx?$/, 'mjs')), { name, text, stamp }];
      }),
  );
  for (const name of filesAt(copyFolder, '.')) {
    if (!sources.has(join(copyFolder, name))) rmSync(join(copyFolder, name), { force: true });
  }
  const changed = new Map(
    [...sources]
      .filter(([path, { stamp }]) => !existsSync(path) || !readFileSync(path, 'latin1').endsWith(stamp))
      .map(([, source]) => [join(sourceFolder, source.name), source]),
  );
  if (changed.size === 0) return [];
  const { outputFiles } = await build({
    entryPoints: [...changed.keys()],
    outbase: sourceFolder,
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
    const source = sources.get(path)!;
    // An editor may have saved the file since it was hashed.
    const stamp = readFileSync(join(sourceFolder, source.name)).equals(source.text) ? source.stamp : '';
    // Another run may load the file at any time.
    const draft = join(dirname(path), `.${process.pid}`);
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(draft, forNode(text) + stamp);
    renameSync(draft, path);
  }
  return [...changed.values()].map(({ name }) => name);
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

/** All projects of a run share one copy. */
let compiling: Promise<unknown> | undefined;

/** Leads the tests' imports of src to the copy. */
export const compiledSources: Plugin = {
  name: 'compiled-sources',
  enforce: 'pre',
  async config() {
    compiling ??= compileChanges(projectFolder);
    await compiling;
  },
  resolveId(source, importer) {
    if (!source.startsWith('.') || importer === undefined) return undefined;
    const name = relative(join(projectFolder, 'src'), resolve(dirname(importer), source));
    return name.startsWith('..') ? undefined : join(copyFolderIn(projectFolder), `${name}.mjs`);
  },
};
