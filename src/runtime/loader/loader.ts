import { fstatSync, readFileSync } from 'node:fs';
import { basename, dirname, isAbsolute, join } from 'node:path';
import { runInThisContext, Script } from 'node:vm';
import { type CommandCache, readCacheFile, writeCacheFile } from './cacheFile';
import type { Launcher } from './launcher';
import { loadSqliteAddon } from './sqliteAddon';

/**
 * A module's `require`. The argument is the name of a package, or an index in the module table. The module table is the
 * file dist/modules.js, which has the built code of all modules.
 */
type Load = (moduleId: number | string) => unknown;
type ModuleFunction = (module: { exports: unknown }, load: Load, fileName: string, folder: string) => void;

/** The index of main.ts in the module table. Index 0 is this loader. */
const mainIndex = 1;
const usageExitCode = 2;
/** `trustProblem` takes the write permissions that other users may have, as a file mode. This mode allows none. */
const noOtherWriters = 0;

/** Runs main.ts. The modules come from the command's cache if possible. The cache is updated when the command ends. */
export function runProgram(launcher: Launcher): void {
  const { moduleBundlePath, tableFile: tableDescriptor, trustProblem } = launcher;
  const dist = dirname(moduleBundlePath);
  const { size, mtimeMs } = fstatSync(tableDescriptor);
  const buildId = `${process.version} ${size} ${mtimeMs}`;
  const sqliteAddon = loadSqliteAddon(launcher);

  const cachePath = join(dist, 'cache', commandName());
  // `cache.source` is the text of an object with a function for each module. `cache.code` is V8's compiled code for it.
  const cache: CommandCache = unlessFailed(() =>
    trustProblem(dirname(cachePath), noOtherWriters) || trustProblem(cachePath, noOtherWriters)
      ? undefined
      : readCacheFile(cachePath, buildId),
  ) ?? { source: '({})', code: Buffer.of(), uses: [] };
  const script = new Script(cache.source, { filename: moduleBundlePath, cachedData: cache.code });
  const functions = script.runInThisContext() as Record<number, ModuleFunction>;
  /** The exports of the modules that have run. */
  const loaded = new Map<number, unknown>();
  /** The sources of all modules. They are read only if the cache lacks a module. */
  let table: readonly string[] | undefined;

  const load: Load = (moduleId) => {
    // better-sqlite3 uses the package 'bindings' to find its native addon.
    if (moduleId === 'bindings') return () => sqliteAddon;
    if (typeof moduleId === 'string') {
      const path = require.resolve(moduleId);
      if (isAbsolute(path)) launcher.requireTrusted(path);
      return require(path);
    }
    if (!loaded.has(moduleId)) {
      if (!functions[moduleId]) table ??= readFileSync(tableDescriptor, 'latin1').split('\n// next module\n');
      const compiled = (functions[moduleId] ??= runInThisContext(
        table![moduleId]!,
        moduleBundlePath,
      ) as ModuleFunction);
      const running = { exports: {} };
      compiled(running, load, moduleBundlePath, dist);
      loaded.set(moduleId, running.exports);
    }
    return loaded.get(moduleId);
  };

  /** Returns undefined if the cache already has everything that this run needed. */
  const improvedCache = (exitCode: number): CommandCache | undefined => {
    // If this run needed new modules, save only their source. The next run compiles that source and saves the code.
    if (table) {
      const entries = Object.keys(functions).map((index) => `${index}:${table![Number(index)]}`);
      return { source: `({${entries.join()}})`, code: Buffer.of(), uses: [] };
    }
    // V8 does not report when it compiles more functions. We assume that it did if the run used a new module or option.
    // `cache.uses` lists the modules and options of the earlier runs.
    const options = exitCode === 0 ? process.argv.filter((word) => /^--[a-z.-]+$/.test(word)) : [];
    const uses = [...new Set([...cache.uses, ...Array.from(loaded.keys(), String), ...options])];
    if (!script.cachedDataRejected && uses.length === cache.uses.length) return undefined;
    return { source: cache.source, code: script.createCachedData(), uses };
  };

  process.on('exit', (exitCode) => {
    // A mistyped subcommand gets no cache.
    const improved = exitCode === usageExitCode ? undefined : improvedCache(exitCode);
    if (improved) unlessFailed(() => writeCacheFile(cachePath, buildId, improved));
  });
  (load(mainIndex) as { main(): void }).main();
}

/** Such as "kafka-topics" or "kafka-lab-status". */
function commandName(): string {
  const [, calledAs = '', firstWord = ''] = process.argv;
  const name = basename(calledAs).replace(/\.(?:cjs|sh)$/, '');
  return name === 'kafka-lab' && /^[a-z]+$/.test(firstWord) ? `${name}-${firstWord}` : name;
}

/** Commands work without a cache, only slower. So a missing file, a read-only folder or a full disk is no error. */
function unlessFailed<Result>(useCache: () => Result): Result | undefined {
  try {
    return useCache();
  } catch {
    return undefined;
  }
}
