import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { setTimeout as delay } from 'node:timers/promises';
import { unlessFailed } from '../../../base/unlessFailed';
import type { EndedRun, ProgramSupport } from '../../interfaces/processes';
import { signalExitCodes } from '../../process/exitCodes';

/** A job that the command has left behind keeps the output open. The last output arrives within this time, ms. */
const lastOutputMs = 500;

/** Node's own pipes are sockets, which a script cannot open as /dev/stderr. So `cat` stands between. */
const joinStreams = 'exec "$@" > >(exec cat) 2>&1';

/** See `ProgramSupport.runToEnd`. */
export const runInOwnGroup: ProgramSupport['runToEnd'] = async (words, { folder, environment }, limits) => {
  const child = spawn('bash', ['--norc', '-c', joinStreams, 'bash', ...words], {
    cwd: folder,
    env: environment,
    detached: true,
    stdio: ['ignore', 'pipe', 'ignore'],
  });
  const killGroup = () => void unlessFailed(() => process.kill(-child.pid!, 'SIGKILL'));
  let exceededLimit: EndedRun['exceededLimit'];
  const endAt = (limit: EndedRun['exceededLimit']) => {
    exceededLimit ??= limit;
    killGroup();
  };
  const chunks: Buffer[] = [];
  let size = 0;
  child.stdout.on('data', (chunk: Buffer) => {
    size += chunk.length;
    if (size > limits.outputBytes) endAt('outputBytes');
    else chunks.push(chunk);
  });
  const closing = new Promise((resolve) => child.stdout.on('close', resolve));
  const timer = setTimeout(() => endAt('ms'), limits.ms);
  // The terminal's signals do not reach the group. It must end before the caller removes its folder.
  const signals = Object.keys(signalExitCodes) as NodeJS.Signals[];
  for (const signal of signals) process.prependOnceListener(signal, killGroup);
  try {
    const [exitCode] = await once(child, 'exit');
    clearTimeout(timer);
    await Promise.race([closing, delay(lastOutputMs, undefined, { ref: false })]);
    return { output: Buffer.concat(chunks), exitCode: exitCode ?? signalExitCodes.SIGTERM, exceededLimit };
  } finally {
    clearTimeout(timer);
    killGroup();
    child.stdout.destroy();
    for (const signal of signals) process.removeListener(signal, killGroup);
  }
};
