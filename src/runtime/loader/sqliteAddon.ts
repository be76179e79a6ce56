import { existsSync, realpathSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Launcher } from './launcher';

/** Loads the compiled part of better-sqlite3. Its JavaScript is bundled in dist/modules.js. */
export function loadSqliteAddon(launcher: Launcher): unknown {
  // `moduleBundlePath` is the path of dist/modules.js, so `root` is the folder of the package.
  const root = dirname(dirname(launcher.moduleBundlePath));
  const searchPaths = require.resolve.paths('better-sqlite3') ?? [];
  const folder = searchPaths.map((each) => join(each, 'better-sqlite3')).find(existsSync);
  if (!folder)
    launcher.fail(`better-sqlite3, which kafka-lab is built on, is missing. Install it: cd ${root} && npm ci`);
  const addon = { exports: {} };
  const path = join(realpathSync.native(folder), 'build/Release/better_sqlite3.node');
  try {
    launcher.requireTrusted(path); // Ends the process if another user can change the file.
    process.dlopen(addon, path);
  } catch (error) {
    const reason = String(error).replace(/\s+/g, ' ');
    launcher.fail(`Cannot load ${path}: ${reason} Build it again: cd ${root} && npm rebuild better-sqlite3`);
  }
  return addon.exports;
}
