// The functions of node:child_process, each with a time limit. Vitest cannot end a test that waits for a program
// without `await`, and it ends no program. The option `timeout` sets another limit. A program gets a current dist,
// unless the option `needsBuild` is false.
import * as childProcess from 'node:child_process';
import { promisify } from 'node:util';
import { needBuild } from './builtPackage.mjs';

/** It is long, so that it stops only a program that hangs. */
export const programLimitMs = (process.env.KAFKA_LAB_LONG === '1' ? 60 : 10) * 60_000;

function withLimit({ needsBuild = true, ...options } = {}) {
  if (needsBuild) needBuild();
  return { timeout: programLimitMs, killSignal: 'SIGKILL', ...options };
}

export const execFileSync = (file, words, options) => childProcess.execFileSync(file, words, withLimit(options));

/** Returns a promise. */
export const execFile = (file, words, options) => promisify(childProcess.execFile)(file, words, withLimit(options));

export const execSync = (line, options) => childProcess.execSync(line, withLimit(options));

/** Throws at the time limit, because a caller may look only at the output. */
export function spawnSync(file, words = [], options = {}) {
  const result = childProcess.spawnSync(file, words, withLimit(options));
  if (result.error?.code !== 'ETIMEDOUT') return result;
  throw new Error(`${lateText(file, words)}\n${result.stdout ?? ''}${result.stderr ?? ''}`);
}

export function spawn(file, words = [], options = {}) {
  const { timeout, killSignal, ...others } = withLimit(options);
  const child = childProcess.spawn(file, words, others);
  // Node's own timer would keep this process alive after a failed start.
  const timer = setTimeout(() => {
    if (child.kill(killSignal)) console.error(lateText(file, words));
  }, timeout).unref();
  return child.once('exit', () => clearTimeout(timer));
}

export const lateText = (file, words) => `This program did not end in time: ${[file, ...words].join(' ')}`;
