import { mkdirSync, mkdtempSync, realpathSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import { runCaptured } from '../../../src/entry/commands';
import { journalSuffixes } from '../../../src/host/files/ownership';
import { currentHost, useHost } from '../../../src/host/host';
import type { Connection, Databases } from '../../../src/host/interfaces/databases';
import type { FileLock, OpenFile } from '../../../src/host/interfaces/files';
import { nodeFiles } from '../../../src/host/node/nodeFiles';
import { withWindowsRules } from '../../../src/host/node/windows/windowsRules';
import { portableShell } from '../../../src/host/portableShell';
import { innerInvocation } from '../../../src/host/process/commandState';
import { mustBeChecked } from '../../uncheckedFailures';

/** The host of one test. As on Windows, an open file cannot be removed or replaced, and there are no links. */
export class LikeWindows {
  readonly root = realpathSync(mkdtempSync(join(tmpdir(), 'kafka-lab-test-')));
  readonly folder = join(this.root, '카프카 실습');
  readonly tempFolder = join(this.root, 'temp');
  readonly file = join(this.folder, '.kafka-lab', 'cluster.db');
  /** The paths of the operations that were refused because a file was open. */
  readonly refused: string[] = [];
  /** No real time passes while a command waits. It calls this function instead. */
  onSleep: () => void = () => undefined;
  /** Called before a file is removed or replaced. */
  beforeRemoval: (path: string) => void = () => undefined;
  private readonly openFiles = new Set<{ readonly paths: readonly string[] }>();
  private readonly locks = new Set<string>();

  constructor() {
    const host = currentHost();
    for (const folder of [this.folder, this.tempFolder]) mkdirSync(folder);
    const sleepSync = () => this.onSleep();
    useHost({
      ...host,
      files: withWindowsRules(this.strictFiles(), sleepSync),
      databases: this.watched(host.databases),
      processes: { ...host.processes, sleepSync },
      user: { id: undefined, name: 'learner', homeFolder: this.root, tempFolder: this.tempFolder },
      shell: portableShell(),
    });
    onTestFinished(() => {
      useHost(host);
      rmSync(this.root, { recursive: true });
    });
  }

  /** Runs a command in this process. Spaces separate its words. */
  async run(command: string): Promise<{ readonly output: string; readonly exitCode: number }> {
    const [name, ...argv] = command.split(' ');
    const state = innerInvocation({ folder: this.folder, environment: {}, ownsProcess: false });
    const { texts, exitCode } = await runCaptured(state, { name: name!, argv, input: new Uint8Array() });
    return mustBeChecked(command, { output: texts.map(({ text }) => text).join(''), exitCode });
  }

  /** Keeps files open, as another program does. Returns a function that closes them. */
  keepOpen(...paths: string[]): () => void {
    const entry = { paths };
    this.openFiles.add(entry);
    return () => this.openFiles.delete(entry);
  }

  get openPaths(): readonly string[] {
    return [...this.openFiles].flatMap(({ paths }) => paths);
  }

  private strictFiles(): Parameters<typeof withWindowsRules>[0] {
    const ifClosed = (paths: readonly string[], operation: () => void) => {
      for (const path of paths) {
        this.beforeRemoval(path);
        if (!this.openPaths.some((open) => open === path || open.startsWith(`${path}/`))) continue;
        this.refused.push(path);
        throw Object.assign(new Error(`EBUSY: ${path}`), { code: 'EBUSY', syscall: 'unlink' });
      }
      operation();
    };
    return {
      ...nodeFiles,
      open: (path, purpose, mode) => this.untilClosed(nodeFiles.open(path, purpose, mode), [path]),
      copy: (from, to) => ifClosed([to], () => nodeFiles.copy(from, to)),
      rename: (from, to) => ifClosed([from, to], () => nodeFiles.rename(from, to)),
      remove: (path) => ifClosed([path], () => nodeFiles.remove(path)),
      removeIfExists: (path) => ifClosed([path], () => nodeFiles.removeIfExists(path)),
      removeTree: (path) => ifClosed([path], () => nodeFiles.removeTree(path)),
      tryToLock: (path) => this.tryToLock(path),
      makeLink: (_target, path) => {
        throw Object.assign(new Error(`EPERM: ${path}`), { code: 'EPERM', syscall: 'symlink' });
      },
    };
  }

  private tryToLock(path: string): FileLock | undefined {
    if (this.locks.has(path)) return undefined;
    nodeFiles.write(path, '');
    this.locks.add(path);
    return {
      release: () => {
        this.locks.delete(path);
        nodeFiles.remove(path);
      },
    };
  }

  private watched(databases: Databases): Databases {
    return {
      ...databases,
      open: (path, options) =>
        this.untilClosed(databases.open(path, options), [path, ...journalSuffixes.map((suffix) => path + suffix)]),
    };
  }

  private untilClosed<T extends Connection | OpenFile>(file: T, paths: readonly string[]): T {
    const [close, forget] = [file.close.bind(file), this.keepOpen(...paths)];
    file.close = () => {
      close();
      forget();
    };
    return file;
  }
}
