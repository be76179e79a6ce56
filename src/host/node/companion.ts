import { execFileSync, spawn } from 'node:child_process';
import { closeSync, constants, mkdirSync, openSync, rmdirSync, statSync, writeFileSync, writeSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileFingerprint } from '../files/fileFingerprint';
import { whyUntrusted } from '../files/ownership';
import type { CompletionRequest } from '../interfaces/processes';
import { removeIfExists } from './removal';
import { isRunning, processIdentity } from './runningProcess';

// A companion is a background process that answers the Tab completion requests of one shell. Starting Node for each
// press of Tab would be too slow. The shell and the companion share a folder that only their user can enter.
//
// The shell writes a request into the pipe `asked`. The companion writes the completions into the file `answer`, and
// then the request's number into the pipe `answered`. A request has five fields: its number, the working directory, the
// line, "home=KAFKA_LAB_HOME" and "trust=KAFKA_LAB_TRUST". Each field ends with NUL, and another NUL ends the request.
// KAFKA_LAB_TRUST lists paths that kafka-lab may use although they belong to another user.

/** A companion ends after this time without requests, ms. It is long, because the user may be reading a lab. */
const idleTimeoutMs = 15 * 60_000;
/** A folder younger than this may not have its pipes yet, ms. */
const startUpMs = 5000;
/** How often a companion checks whether it should end, ms. */
const checkIntervalMs = 2000;

/**
 * Starts a companion for a shell that has none. The companion first completes `line`, so that its code is loaded before
 * the user presses Tab again. Errors are ignored.
 * @param shell the shell's process id
 * @param program the arguments for Node that start a companion; the shared folder is added as the last argument
 */
export function ensureCompanion(shell: string, program: readonly string[], line: string): void {
  const folder = join(tmpdir(), `kafka-lab-tab-${shell}`);
  try {
    const stats = statSync(folder, { throwIfNoEntry: false });
    if (stats) {
      if (whyUntrusted(folder) !== undefined || hasReader(folder) || Date.now() - stats.mtimeMs < startUpMs) return;
      removeFolder(folder);
    }
    mkdirSync(folder, { mode: 0o700 });
  } catch {
    return;
  }
  try {
    const paths = ['asked', 'answered'].map((name) => join(folder, name));
    execFileSync('mkfifo', ['-m', '600', ...paths], { stdio: 'ignore' });
    const pipes = paths.map((path) => openSync(path, constants.O_RDWR));
    const { KAFKA_LAB_HOME: home = '', KAFKA_LAB_TRUST: trust = '' } = process.env;
    // This request has the word "first" in place of a number, so no shell takes its answer.
    writeSync(pipes[0]!, `first\0${process.cwd()}\0${line}\0home=${home}\0trust=${trust}\0\0`);
    // A detached process is not a job of the shell, and Ctrl-C does not reach it.
    spawn(process.execPath, [...program, folder], { cwd: '/', detached: true, stdio: [...pipes, 'ignore'] })
      .on('error', () => undefined)
      .unref();
  } catch {
    removeFolder(folder);
  }
}

/**
 * Runs as a shell's companion. Standard input is the pipe `asked`, and standard output is the pipe `answered`. When the
 * companion is no longer needed, it deletes the folder.
 * @param shell the shell's process id
 * @param program kafka-lab's file; the companion ends if an update changes it
 * @param pause sleeps for this time (ms) without blocking the requests
 */
export async function runCompanion(
  { shell, folder, program }: { readonly shell: number; readonly folder: string; readonly program: string },
  pause: (ms: number) => Promise<'slept' | 'interrupted'>,
  answer: (request: CompletionRequest) => Promise<string>,
): Promise<void> {
  const programFingerprint = fileFingerprint(program);
  const shellProcess = processIdentity(shell);
  let lastRequestMs = performance.now();
  let buffer = '';
  let queue = Promise.resolve();
  const handle = async (request: string) => {
    // Only the last five fields are used. Any text before them is the rest of an incomplete request.
    const [number, cwd = '', line = '', home = '', trust = ''] = request.split('\0').slice(-5);
    lastRequestMs = performance.now();
    process.env.KAFKA_LAB_TRUST = trust.replace('trust=', '');
    try {
      const text = await answer({ folder: cwd, home: home.replace('home=', ''), line });
      writeFileSync(join(folder, 'answer'), text, { mode: 0o600 });
    } catch {
      removeFolder(folder);
    }
    writeSync(1, `${number}\n`);
  };
  process.stdin.setEncoding('utf8').on('data', (text: string) => {
    const requests = (buffer + text).split('\0\0');
    buffer = requests.pop()!;
    for (const request of requests) queue = queue.then(() => handle(request));
  });
  const isNeeded = () =>
    performance.now() - lastRequestMs < idleTimeoutMs &&
    hasReader(folder) &&
    isRunning(shellProcess, /* orSuspended */ true) &&
    fileFingerprint(program) === programFingerprint;
  while ((await pause(checkIntervalMs)) === 'slept' && isNeeded());
  removeFolder(folder);
}

/** Whether a process reads the pipe `asked`. */
function hasReader(folder: string): boolean {
  try {
    closeSync(openSync(join(folder, 'asked'), constants.O_WRONLY | constants.O_NONBLOCK));
    return true;
  } catch {
    return false;
  }
}

/** Deletes the folder. The file `answer` is deleted first, because shells only send requests if it exists. */
function removeFolder(folder: string): void {
  if (folder === '') return; // With an empty path, files of the working directory would be deleted.
  try {
    for (const name of ['answer', 'asked', 'answered']) removeIfExists(join(folder, name));
    rmdirSync(folder);
  } catch {
    // The folder is already gone, or has files that are not ours.
  }
}
