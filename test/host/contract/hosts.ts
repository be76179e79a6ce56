import { mkdtempSync, readFileSync, realpathSync, rmSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import { type WasmDatabases, wasmDatabases } from '../../../src/host/browser/sqlite/wasmDatabases';
import type { Databases } from '../../../src/host/interfaces/databases';
import type { FileSystem } from '../../../src/host/interfaces/files';
import { MemoryFiles } from '../../../src/host/memory/memoryFiles';
import { nodeHost } from '../../../src/host/node/nodeHost';

/** The files and databases of a host, with an empty folder. */
export interface Storage {
  readonly files: FileSystem;
  readonly databases: Databases;
  readonly folder: string;
}

export const sqliteWasm = readFileSync(createRequire(import.meta.url).resolve('@sqlite.org/sqlite-wasm/sqlite3.wasm'));

export async function memoryStorage(): Promise<Storage & { files: MemoryFiles; databases: WasmDatabases }> {
  const folder = '/home/learner';
  const files = new MemoryFiles(folder);
  return { files, folder, databases: await wasmDatabases(files, sqliteWasm) };
}

export async function nodeStorage(): Promise<Storage> {
  const folder = realpathSync(mkdtempSync(join(tmpdir(), 'kafka-lab-contract-')));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  const { files, databases } = nodeHost(folder);
  return { files, databases, folder };
}

export const storages: readonly [name: string, create: () => Promise<Storage>][] = [
  ['Node', nodeStorage],
  ['memory', memoryStorage],
];

/** The code of the error that an action throws, or the error's class if it has no code. */
export function failureOf(action: () => unknown): string {
  try {
    action();
    return 'no failure';
  } catch (error) {
    return (error as { code?: string }).code ?? (error as Error).name;
  }
}
