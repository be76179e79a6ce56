import { spawn } from 'node:child_process';
import { existsSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { unlessFailed } from '../../../base/unlessFailed';
import { currentCommand } from '../../process/commandState';
import { processExists } from '../runningProcess';
import { windowsFiles } from './windowsFiles';

// Windows soon gives the id of an ended process to a new one, and Node cannot read the start time of another process.
// So a process holds a lock with a unique name, its *mark*. Windows removes the mark when the process ends.

let ownIdentity: string | undefined;

/** The id of this process and the name of its mark. Without a writable temporary folder, it has only the id. */
export function windowsIdentity(): string {
  ownIdentity ??= `${process.pid} ${createMark()}`;
  return ownIdentity;
}

function createMark(): string {
  const name = Math.random().toString(36).slice(2);
  return unlessFailed(() => (windowsFiles.tryToLock?.(markPath(name)) ? name : '')) ?? '';
}

/** Whether the process with this identity runs. The identity may come from another computer, in a copied cluster. */
export function isRunningOnWindows(identity: string): boolean {
  const [, pid, mark] = /^(\d{1,9}) (\w*)$/.exec(identity) ?? [];
  if (pid === undefined || !processExists(Number(pid))) return false;
  return !mark || existsSync(markPath(mark));
}

function markPath(name: string): string {
  return join(tmpdir(), `kafka-lab-process-${name}`);
}

/** Runs Node with its own arguments when its input closes. */
const guardScript = `process.stdin.resume().on('error', () => {}).on('close', () => {
  require('node:child_process').spawnSync(process.execPath, process.argv.slice(1), { windowsHide: true });
});`;

/** See `Programs.onSuddenEnd`. A second Node process waits until the pipe from this process closes. */
export function onSuddenEndOnWindows(entryPoint: string, argv: readonly string[]): () => void {
  const { folder: cwd, environment: env } = currentCommand();
  // Without `detached`, Windows ends the guard together with this process.
  const guard = spawn(process.execPath, ['-e', guardScript, entryPoint, ...argv], {
    cwd,
    env,
    detached: true,
    windowsHide: true,
    stdio: ['pipe', 'ignore', 'ignore'],
  });
  guard.on('error', () => undefined).unref();
  guard.stdin.on('error', () => undefined);
  return () => void guard.kill();
}
