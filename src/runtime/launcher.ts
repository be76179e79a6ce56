#!/bin/sh
import { chmodSync, existsSync, mkdirSync, readFileSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { createRequire, isBuiltin } from 'node:module';
import { basename, dirname, join } from 'node:path';
import { Script } from 'node:vm';
import { currentUser, distrust } from './ownership';

// Starts the bundle for the name by which it was called. The line above the code is a shell script (launcher.sh), which
// starts Node with this file. Node treats a closed standard output like /dev/null. The shell replaces it by one that
// reports a write error. The shell also hides the user's certificates from Node, because reading them at the start
// takes longer than most commands. Only programs that we start may need them.
const { KAFKA_LAB_CA_CERTS: certificates } = process.env;
if (certificates !== undefined) process.env.NODE_EXTRA_CA_CERTS = certificates;
delete process.env.KAFKA_LAB_CA_CERTS;

const name = basename(process.argv[1]!).replace(/\.(?:cjs|sh)$/, '');
const folder = join(dirname(__dirname), 'dist');
const filename = join(folder, name === 'kafka-lab' ? 'cli.cjs' : 'tools.cjs');
const load = createRequire(filename);
const user = currentUser();
const running = statSync(__filename);

/**
 * Ends the process unless each file of code belongs to this user, to root or to the owner of this file. No more users
 * may be able to change it than this file.
 */
function refuseForeign(...paths: readonly string[]): void {
  for (const path of paths) {
    const reason = distrust(path, user && { ...user, running });
    if (reason !== undefined) end(reason);
  }
}

function end(reason: string): never {
  writeFileSync(2, `${reason}\n`);
  process.exit(1);
}

/** A package's file with its folders up to node_modules. Node may find it far above this package. */
function upToModules(path: string): readonly string[] {
  const folders = [path];
  while (!['node_modules', ''].includes(basename(folders.at(-1)!))) folders.push(dirname(folders.at(-1)!));
  return folders;
}

/**
 * The compiled part of better-sqlite3. Its JavaScript is in the bundle, because finding and compiling it takes longer
 * than most commands.
 */
function addon(): unknown {
  let path: string;
  try {
    path = join(dirname(load.resolve('better-sqlite3/package.json')), 'build', 'Release', 'better_sqlite3.node');
  } catch {
    end(`better-sqlite3, which kafka-lab is built on, is missing. Install it: cd ${dirname(folder)} && npm ci`);
  }
  refuseForeign(...upToModules(path));
  try {
    return load(path);
  } catch (error) {
    end(
      `Cannot load ${path}: ${(error as Error).message.replace(/\s+/g, ' ')} ` +
        `Build it again: cd ${dirname(folder)} && npm rebuild better-sqlite3`,
    );
  }
}

/**
 * V8's code cache, written by the first run for each command name. Compiling takes half of a command's time beyond that
 * of Node itself. V8 refuses the cache of another V8 version. But it crashes on a damaged one, and accepts one of
 * another source with the same length. So the file has the cache's origin and two copies of the cache. Comparing them
 * is faster than loading any checksum.
 */
class CodeCache {
  private readonly folder = join(folder, 'cache');
  private readonly file = join(this.folder, name);
  /** The source and the program that the code was compiled from. */
  private readonly origin: Buffer;

  constructor() {
    const { size, mtimeMs } = statSync(filename);
    this.origin = Buffer.from(`${process.version} ${size} ${mtimeMs}\n`);
  }

  /** The cached code; undefined if there is none or it must not be used. */
  read(): Buffer | undefined {
    try {
      if (this.isForeign(this.folder) || this.isForeign(this.file)) return undefined;
      const bytes = readFileSync(this.file);
      const start = this.origin.length;
      const middle = start + (bytes.length - start) / 2;
      const code = bytes.subarray(start, middle);
      return this.origin.equals(bytes.subarray(0, start)) && code.equals(bytes.subarray(middle)) ? code : undefined;
    } catch {
      return undefined;
    }
  }

  /** Without a cache, commands still work, only some milliseconds slower. */
  write(code: Buffer): void {
    const draft = `${this.file}.new`;
    try {
      mkdirSync(this.folder, { recursive: true, mode: 0o755 });
      if (this.isForeign(this.folder)) {
        if (statSync(this.folder).uid !== user?.uid) return;
        chmodSync(this.folder, 0o755);
      }
      rmSync(draft, { force: true });
      writeFileSync(draft, Buffer.concat([this.origin, code, code]), { mode: 0o644, flag: 'wx' });
      renameSync(draft, this.file);
    } catch {
      try {
        rmSync(draft, { force: true });
      } catch {
        // The installation is read-only.
      }
    }
  }

  private isForeign(path: string): boolean {
    return distrust(path, user && { ...user, running: { ...running, mode: 0 } }) !== undefined;
  }
}

if (!existsSync(filename)) end(`kafka-lab is not built yet. Build it: cd ${dirname(folder)} && npm run build`);
refuseForeign(folder, filename);
const bindings = addon();
const cache = new CodeCache();
const cachedData = cache.read();
const script = new Script(readFileSync(filename, 'latin1'), { filename, ...(cachedData && { cachedData }) });
// At the end, the cache has all code that this command needs.
if (cachedData === undefined || script.cachedDataRejected)
  process.on('exit', () => cache.write(script.createCachedData()));
const program = { exports: {} as { main(): void } };
const give = (wanted: string): unknown => {
  if (wanted === 'bindings') return () => bindings;
  if (!isBuiltin(wanted)) refuseForeign(...upToModules(load.resolve(wanted)));
  return load(wanted);
};
script.runInThisContext()(program.exports, give, program, filename, folder);
program.exports.main();
