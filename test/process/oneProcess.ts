import { chownSync, mkdtempSync, openSync, readSync, rmSync, writeSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Worker } from 'node:worker_threads';
import type { ProgramResult } from '../../src/host/interfaces/processes';
import type { ToolCall } from '../../src/host/interfaces/shell';
import { execFileSync, lateText, programLimitMs, spawn } from '../childProcess.mjs';
import type { ResourceUsage } from './answering';
import { bundleAnswering } from './answeringBundle';

/** A child process, and the file descriptors of the two named pipes to it. */
interface Pipes {
  readonly pid: number;
  /** The test writes each command to this pipe, as one line of JSON. */
  readonly asked: number;
  /** The test reads each result from this pipe, as one line of JSON. */
  readonly answered: number;
}

/** Settings that only a separate process can have. */
export interface ProcessSettings {
  readonly uid?: number;
  /** Options for Node. */
  readonly options?: string;
}

const newline = 0x0a;
/** A child serves many test files, so the limit that counts is that of each command. */
const longestLifeMs = 24 * 3_600_000;

/** The test's thread blocks while it waits for an answer. So another thread kills a child that takes too long. */
const watchdogCode = `let timer;
require('node:worker_threads').parentPort.on('message', (watched) => {
  clearTimeout(timer);
  if (watched) timer = setTimeout(() => process.kill(watched.pid, 'SIGKILL'), watched.limitMs);
});`;
let watchdog: Worker | undefined;

/** The running child processes, one for each combination of settings. */
const processes = new Map<string, Pipes>();

/**
 * Runs a command in a child process that stays alive for later commands, like kafka-lab's shell. This takes a tenth of
 * the time of a new process. The command does not run in the test's own process, so that the test can open the
 * cluster's file itself. The child ends when the test's process ends.
 * @returns the command's result. `used` has its processor time and the child's peak memory.
 */
export function answerInOneProcess(
  call: Omit<ToolCall, 'input'> & { readonly environment: Readonly<Record<string, string>>; readonly input?: string },
  settings: ProcessSettings,
  limitMs = programLimitMs,
): ProgramResult & { readonly used: ResourceUsage } {
  const settingsKey = JSON.stringify(settings);
  const pipes = processes.get(settingsKey) ?? startAnswering(settings);
  processes.set(settingsKey, pipes);
  watchdog ??= new Worker(watchdogCode, { eval: true, execArgv: [] });
  watchdog.unref();
  const startMs = performance.now();
  watchdog.postMessage({ pid: pipes.pid, limitMs });
  try {
    return JSON.parse(ask(pipes, JSON.stringify(call)));
  } catch (cause) {
    processes.delete(settingsKey);
    if (performance.now() - startMs >= limitMs) throw new Error(lateText(call.name, call.argv));
    throw new Error(`The process that answers ended over: ${[call.name, ...call.argv].join(' ')}`, { cause });
  } finally {
    watchdog.postMessage(undefined);
  }
}

/** Writes a line, and reads one. Throws if the child has ended. */
function ask(pipes: Pipes, line: string): string {
  let unwritten = Buffer.from(`${line}\n`);
  while (unwritten.length > 0) unwritten = unwritten.subarray(writeSync(pipes.asked, unwritten));
  const chunks: Buffer[] = [];
  while (chunks.at(-1)?.at(-1) !== newline) {
    const chunk = Buffer.allocUnsafe(1 << 16);
    const length = readSync(pipes.answered, chunk);
    if (length === 0) throw new Error('The pipe is closed');
    chunks.push(chunk.subarray(0, length));
  }
  return Buffer.concat(chunks).toString();
}

function startAnswering({ uid, options = '' }: ProcessSettings): Pipes {
  const folder = mkdtempSync(join(tmpdir(), 'kafka-lab-answers-'));
  const [asked, answered] = [join(folder, 'asked'), join(folder, 'answered')];
  execFileSync('mkfifo', [asked, answered], { needsBuild: false });
  if (uid !== undefined) for (const path of [folder, asked, answered]) chownSync(path, uid, uid);
  const { KAFKA_LAB_DEBUG: _, NO_COLOR: __, FORCE_COLOR: ___, ...environment } = process.env;
  const child = spawn(process.execPath, [bundleAnswering(), asked, answered], {
    env: { ...environment, NODE_OPTIONS: options },
    stdio: ['ignore', 'ignore', 'inherit'],
    ...(uid !== undefined && { uid, gid: uid, cwd: '/' }),
    timeout: longestLifeMs,
    // It runs a bundle of the sources.
    needsBuild: false,
  });
  child.unref();
  // Opening one end of a pipe waits for the other end.
  const opened = { pid: child.pid!, answered: openSync(answered, 'r'), asked: openSync(asked, 'w') };
  rmSync(folder, { recursive: true });
  return opened;
}
