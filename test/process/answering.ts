import { copyFileSync, createReadStream, mkdirSync, openSync, writeSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { Worker } from 'node:worker_threads';
import { answerCall } from '../../src/entry/commands';
import { stepListeners } from '../../src/features/course/labs/running/verifyLab';
import { useHost } from '../../src/host/host';
import { nodeHost } from '../../src/host/node/nodeHost';
// biome-ignore lint/correctness/noUnresolvedImports: Biome does not see the exports of CommonJS.
import { peakMegabytes } from './peakMemory.cjs';

// The program that test/process/oneProcess starts. It runs commands one after the other until its input ends.

useHost(nodeHost(join(__dirname, '..')));

/** One line of the input: a command to run. */
interface CommandRequest {
  readonly folder: string;
  readonly home: string;
  readonly name: string;
  readonly argv: readonly string[];
  readonly environment: Readonly<Record<string, string>>;
  readonly input?: string;
  readonly language?: string;
}

/** The processor time of a command in seconds, and the highest memory use of the process so far in megabytes. */
export interface ResourceUsage {
  readonly seconds: number;
  readonly megabytes: number;
}

/** Maximum processor time of a command, ms. After that the process ends, and the test gets an error. */
const longestMs = 60_000;
const processorMs = () => process.cpuUsage().user / 1000;
/** Element 0 is the processor time at which the current command began, or 0 while no command runs. */
const begunMs = new Float64Array(new SharedArrayBuffer(8));
/** The code of a second thread, which kills the process if a command exceeds `longestMs`. */
const watchdog = `const { workerData: [begunMs, longestMs] } = require('node:worker_threads');
const isEndless = (sinceMs) => sinceMs > 0 && process.cpuUsage().user / 1000 - sinceMs > longestMs;
setInterval(() => isEndless(begunMs[0]) && process.kill(process.pid, 'SIGKILL'), 1000);`;
new Worker(watchdog, { eval: true, workerData: [begunMs, longestMs] });

// If STEPS_FOLDER is set, `lab lint` leaves a copy of the cluster after each step in that folder.
stepListeners.add(({ path, profile, variant, step }) => {
  if (!process.env.STEPS_FOLDER) return;
  const home = join(process.env.STEPS_FOLDER, `${profile}-${variant}`, String(step));
  mkdirSync(home, { recursive: true, mode: 0o755 });
  copyFileSync(path, join(home, 'cluster.db'));
});

const [, , requestPipe, answerPipe] = process.argv;
const answers = openSync(answerPipe!, 'w');

async function answerAll(): Promise<void> {
  for await (const line of createInterface({ input: createReadStream(requestPipe!) })) {
    const { environment, input = '', ...call } = JSON.parse(line) as CommandRequest;
    const before = { ...process.env };
    Object.assign(process.env, environment);
    const { user, system } = process.cpuUsage();
    begunMs[0] = processorMs();
    const { texts, exitCode } = await answerCall({ ...call, input: Buffer.from(input) });
    begunMs[0] = 0;
    // Assigning another object to `process.env` would not change what Node itself reads, such as TMPDIR.
    for (const name of Object.keys(process.env)) if (!(name in before)) delete process.env[name];
    Object.assign(process.env, before);
    const { userCPUTime, systemCPUTime } = process.resourceUsage();
    const used: ResourceUsage = {
      seconds: (userCPUTime + systemCPUTime - user - system) / 1e6,
      megabytes: peakMegabytes(),
    };
    let left = Buffer.from(`${JSON.stringify({ texts, exitCode, used })}\n`);
    while (left.length > 0) left = left.subarray(writeSync(answers, left));
  }
}

void answerAll().then(() => process.exit());
