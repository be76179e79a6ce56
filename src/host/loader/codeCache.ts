import { existsSync, fstatSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { runInThisContext, Script } from 'node:vm';
import { unlessFailed } from '../../base/unlessFailed';
import { type CacheFile, type ModuleGroup, openCacheFile, writeCacheFile } from './cacheFile';
import { cacheFolders, prepareCacheFolder } from './cacheFolder';
import { deleteOldCaches } from './cacheLimit';
import type { Launcher } from './launcher';

// Reading a cache takes time in proportion to its size, so a run must not read what only other runs need. Each
// subcommand of kafka-lab has its own cache, and so has each main action of a tool, such as --list. A cache consists of
// groups of modules, and a run reads a group when it first needs one of them. Modules that the cache lacks become a new
// group. Every cache has its own copy of the shared modules, so cacheLimit.ts deletes old caches.

/** A module's `require`. The argument is the name of a package, or an index in the module table. */
export type Load = (moduleId: number | string) => unknown;
type ModuleFunction = (module: { exports: unknown }, load: Load, fileName: string, folder: string) => void;

/** Compiles the modules of the module table, and keeps the result for the next run of the same command. */
export interface CodeCache {
  compile(index: number): ModuleFunction;
  /**
   * Saves the cache if this run can improve it.
   * @param options the run's command-line options, such as `--list`
   */
  save(options: readonly string[]): void;
}

interface OpenGroup extends ModuleGroup {
  readonly script: Script;
}

/** `trustProblem` takes the write permissions that other users may have, as a file mode. This mode allows none. */
const noOtherWriters = 0;
/** A group is split if a run does not need this much of its source. Reading less costs less than another group. */
const maxUnusedBytes = 6000;

/** Opens the cache of one command. If there is none, all modules come from the module table. */
export function openCodeCache(launcher: Launcher, commandName: string): CodeCache {
  const { moduleBundlePath, tableFile, trustProblem } = launcher;
  const { size, mtimeMs } = fstatSync(tableFile);
  const buildId = `${process.version} ${size} ${mtimeMs}`;
  const dist = dirname(moduleBundlePath);
  const folders = cacheFolders(dist);

  const openIn = (folder: string): CacheFile | undefined => {
    const path = join(folder, commandName);
    if (!existsSync(path) || trustProblem(folder, noOtherWriters) || trustProblem(path, noOtherWriters)) return;
    return openCacheFile(path, buildId);
  };
  let file: CacheFile | undefined;
  const folderOfFile = folders.find((folder) => (file = unlessFailed(() => openIn(folder))));
  const unopened = [...(file?.groups ?? [])];
  const opened: OpenGroup[] = [];
  const functions = new Map<number, ModuleFunction>();
  const used = new Set<number>();
  /** The used modules that the cache did not have. */
  const missing: number[] = [];
  let table: readonly string[] | undefined;

  const openGroupWith = (wanted: number): void => {
    const position = unopened.findIndex(({ modules }) => modules.includes(wanted));
    if (position < 0) return;
    const group = unlessFailed(unopened.splice(position, 1)[0]!.read);
    if (!group) return;
    const script = new Script(group.source, { filename: moduleBundlePath, cachedData: group.code });
    const compiled = script.runInThisContext() as Record<number, ModuleFunction>;
    for (const index of group.modules) functions.set(index, compiled[index]!);
    opened.push({ ...group, script });
  };

  const compile = (index: number): ModuleFunction => {
    used.add(index);
    if (!functions.has(index)) openGroupWith(index);
    if (!functions.has(index)) {
      table ??= readFileSync(tableFile, 'latin1').split('\n// next module\n');
      functions.set(index, runInThisContext(table[index]!, moduleBundlePath) as ModuleFunction);
      missing.push(index);
    }
    return functions.get(index)!;
  };

  const newGroup = (modules: readonly number[]): ModuleGroup => ({
    modules,
    source: `({${modules.map((index) => `${index}:(${functions.get(index)})`).join()}})`,
    code: Buffer.of(),
  });

  const splitIfPartlyUsed = (group: ModuleGroup): ModuleGroup[] => {
    const unused = group.modules.filter((index) => !used.has(index));
    const unusedBytes = unused.reduce((sum, index) => sum + String(functions.get(index)).length, 0);
    if (unusedBytes <= maxUnusedBytes) return [group];
    return [newGroup(group.modules.filter((index) => used.has(index))), newGroup(unused)];
  };

  const write = (uses: readonly string[], changedGroups: () => readonly ModuleGroup[]): void => {
    const folder = [folderOfFile, ...folders.toReversed()].find(
      (each) => each && unlessFailed(() => prepareCacheFolder(each)),
    );
    if (folder === undefined) return;
    unlessFailed(() => {
      const otherGroups = unopened.map(({ read }) => read()).filter((group) => group !== undefined);
      // Windows does not replace an open file.
      file?.close();
      writeCacheFile(join(folder, commandName), buildId, uses, [...changedGroups(), ...otherGroups]);
      deleteOldCaches(dist);
    });
  };

  const save = (options: readonly string[]): void => {
    // A new group gets only its source. The next run compiles that source and saves the code.
    const regrouped = opened.flatMap(splitIfPartlyUsed);
    if (missing.length > 0) regrouped.push(newGroup(missing));
    if (regrouped.length > opened.length) return write([], () => regrouped);
    // V8 does not report when it compiles more functions. We assume that it did if the run used a new module or option.
    const earlierUses = file?.uses ?? [];
    const uses = [...new Set([...earlierUses, ...Array.from(used, String), ...options])];
    if (uses.length > earlierUses.length || opened.some(({ script }) => script.cachedDataRejected))
      write(uses, () => opened.map((group) => ({ ...group, code: group.script.createCachedData() })));
  };

  return { compile, save };
}
