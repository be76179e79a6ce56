import { dirname, isAbsolute, join } from 'node:path';
import { addonName, openAddon } from './addonFile';
import type { CodeCache, Load } from './codeCache';
import type { AddonLauncher } from './launcher';

/** The index of main.ts in the module table, dist/modules.js. Index 0 is the loader. */
const mainIndex = 1;

/** Returns the exports of main.ts. Every other module runs when it is first needed. */
export function loadMain(launcher: AddonLauncher, cache: Pick<CodeCache, 'compile'>): unknown {
  const { moduleBundlePath } = launcher;
  const dist = dirname(moduleBundlePath);
  const sqliteAddon = loadSqliteAddon(launcher);
  const loaded = new Map<number, unknown>();

  const load: Load = (moduleId) => {
    // better-sqlite3 uses the package 'bindings' to find its native addon.
    if (moduleId === 'bindings') return () => sqliteAddon;
    if (typeof moduleId === 'string') {
      const path = require.resolve(moduleId);
      if (isAbsolute(path)) launcher.requireTrusted(path);
      return require(path);
    }
    if (!loaded.has(moduleId)) {
      const running = { exports: {} };
      cache.compile(moduleId)(running, load, moduleBundlePath, dist);
      loaded.set(moduleId, running.exports);
    }
    return loaded.get(moduleId);
  };
  return load(mainIndex);
}

/** With KAFKA_LAB_DEBUG, returns a replacement for the code cache that makes stack traces readable. */
export function compilerIfDebugging(launcher: AddonLauncher): CodeCache | undefined {
  if (process.env.KAFKA_LAB_DEBUG === undefined) return undefined;
  const dist = dirname(launcher.moduleBundlePath);
  const path = join(dist, 'debugging.cjs');
  launcher.requireTrusted(path);
  return (require(path) as typeof import('./debugging')).debuggingCompiler(dist);
}

/** Loads the compiled part of better-sqlite3 from dist/sqlite. Its JavaScript is bundled in dist/modules.js. */
function loadSqliteAddon(launcher: AddonLauncher): unknown {
  const dist = dirname(launcher.moduleBundlePath);
  const path = join(dist, 'sqlite', addonName());
  try {
    launcher.requireTrusted(path); // Ends the process if another user can change the file.
    return openAddon(path);
  } catch (error) {
    const repairPath = join(dist, 'repair.cjs');
    launcher.requireTrusted(repairPath);
    return (require(repairPath) as typeof import('../repair/repair')).loadOtherAddon(launcher, error);
  }
}
