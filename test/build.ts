import { execFileSync } from 'node:child_process';
import { statSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { buildSync } from 'esbuild';
import { answeringFile } from './process/oneProcess';
import { pathsBelow } from './projectFiles';
import { sqlitePackage } from './sqlitePackage.mjs';

const projectFolder = resolve(import.meta.dirname, '..');

/** Builds the bundles if their sources have changed. Tests that start processes run them, as users do. */
export default function setup(): void {
  if (!isBuilt()) build();
}

function build(): void {
  execFileSync('npm', ['run', '--silent', 'build'], { stdio: 'inherit' });
  // answering.ts is a helper program that runs many commands in one process. `answeringFile` is its bundle.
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

/** Whether the bundles are newer than all of their sources. */
function isBuilt(): boolean {
  const outputs = ['dist/modules.js', 'dist/page.js'].map((name) => join(projectFolder, name));
  const builtMs = Math.min(...[...outputs, answeringFile].map(changedMs));
  const sources = ['fixtures/logs', 'scripts', 'src', 'test/process'].flatMap((folder) =>
    pathsBelow(join(projectFolder, folder)).map((name) => join(projectFolder, folder, name)),
  );
  return [join(projectFolder, 'package-lock.json'), join(projectFolder, 'package.json'), ...sources].every(
    (path) => changedMs(path) < builtMs,
  );
}

/** Time of a file's last change, ms. 0 if it does not exist. */
function changedMs(path: string): number {
  return statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? 0;
}
