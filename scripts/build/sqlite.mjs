// Puts SQLite into dist, so that the package needs no install script.
// - better-sqlite3 13 brings its addons. As a dependency, it makes npm call node-gyp if the project has a lockfile. It
//   crashes before Node 22.14.
// - 12.9.0 is the last version with a binary to download for Node 20. As a dependency, it would run its install script
//   on every Node.
// An addon works only with the JavaScript of its own version, so both are pinned. SQLite as WebAssembly is no
// alternative. It starts three times slower, and its locks do not work with the native ones, so a committed row can be
// lost.

import { chmodSync, mkdirSync, readdirSync, readFileSync, unlinkSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join, resolve } from 'node:path';
import { build } from 'esbuild';
import { replaceFile } from './replaceFile.mjs';

const folder12 = 'node_modules/better-sqlite3';
const folder13 = 'node_modules/better-sqlite3-13';

/**
 * The source of the module 'better-sqlite3' in the module table. It selects the version when a command runs. Both
 * versions get their addon from the loader, which replaces the package 'bindings'.
 */
export const sqliteModuleSource = `
  if (require('./src/host/loader/addonFile.ts').runsVersion13) {
    module.exports = require('./${folder13}/lib/database.js')(require('bindings'), false);
    module.exports.SqliteError = require('./${folder13}/lib/sqlite-error.js');
  } else {
    module.exports = require('./${folder12}');
  }`;

/** Writes dist/sqlite and dist/repair.cjs. */
export async function writeSqlite() {
  const { outputFiles } = await build({
    entryPoints: ['src/host/repair/repair.ts'],
    bundle: true,
    platform: 'node',
    target: 'node20',
    define: { BETTER_SQLITE3_VERSIONS: JSON.stringify({ 12: versionIn(folder12), 13: versionIn(folder13) }) },
    write: false,
  });
  replaceFile('dist/repair.cjs', outputFiles.map(({ text }) => text).join(''));

  const prebuilds = join(folder13, 'prebuilds');
  const addons = new Map(readdirSync(prebuilds).map((name) => [name, join(prebuilds, name)]));
  /** @type {typeof import('../../src/host/repair/repair')} */
  const repair = createRequire(import.meta.url)(resolve('dist/repair.cjs'));
  const older = repair.installForBuild(resolve(folder12));
  if (older) addons.set(older.name, older.path);

  mkdirSync('dist/sqlite', { recursive: true });
  chmodSync('dist/sqlite', 0o755);
  for (const [name, source] of addons) replaceFile(join('dist/sqlite', name), readFileSync(source));
  // An addon that was built for another Node may belong to another version of better-sqlite3.
  for (const name of readdirSync('dist/sqlite')) {
    if (!addons.has(name)) unlinkSync(join('dist/sqlite', name));
  }
}

/** @param {string} folder @returns {string} */
function versionIn(folder) {
  return JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')).version;
}
