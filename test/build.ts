import { existsSync, statSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { buildSync } from 'esbuild';
import { addonName } from '../src/host/loader/addonFile';
import { execFileSync } from './childProcess.mjs';
import { answeringFile } from './process/oneProcess';
import { pathsBelow } from './projectFiles';
import { sqlitePackage } from './sqlitePackage.mjs';

const projectFolder = resolve(import.meta.dirname, '..');

/** Builds the bundles if their sources have changed. Tests that start processes run them, as users do. */
export default function setup(): void {
  if (!isProgramBuilt()) execFileSync('npm', ['run', '--silent', 'build'], { stdio: 'inherit' });
  if (changedMs(answeringFile) <= Math.max(changedMs('dist/modules.js'), lastChangeIn('test/process')))
    buildAnswering();
}

/** Whether dist is newer than its sources, and has SQLite for this Node. That is the case after `npm ci`. */
function isProgramBuilt(): boolean {
  const builtMs = Math.min(...['dist/modules.js', 'dist/page.js'].map(changedMs));
  const sourcesMs = Math.max(
    ...['package-lock.json', 'package.json'].map(changedMs),
    ...['fixtures/logs', 'scripts', 'src'].map(lastChangeIn),
  );
  return sourcesMs < builtMs && existsSync(join(projectFolder, 'dist/sqlite', addonName()));
}

/** answering.ts is a helper program that runs many commands in one process. `answeringFile` is its bundle. */
function buildAnswering(): void {
  buildSync({
    entryPoints: [join(import.meta.dirname, 'process', 'answering.ts')],
    outfile: answeringFile,
    bundle: true,
    platform: 'node',
    target: 'node20',
    alias: { 'better-sqlite3': sqlitePackage },
    external: [sqlitePackage, '@platformatic/kafka', 'jq-wasm', 'jks-js', 'node-forge'],
    supported: { 'dynamic-import': false },
    define: { __dirname: JSON.stringify(join(projectFolder, 'dist')) },
  });
}

/** Time of the last change of a file in a folder of the project, ms. */
function lastChangeIn(name: string): number {
  const folder = join(projectFolder, name);
  return Math.max(...pathsBelow(folder).map((path) => changedMs(join(folder, path))));
}

/** Time of a file's last change, ms. 0 if it does not exist. */
function changedMs(path: string): number {
  return statSync(resolve(projectFolder, path), { throwIfNoEntry: false })?.mtimeMs ?? 0;
}
