import { createReadStream, openSync, writeSync } from 'node:fs';
import { createInterface } from 'node:readline';
import { Worker } from 'node:worker_threads';
import { answerCall } from '../../src/commands';
import { peakMegabytes } from './peakMemory.cjs';

// The program that test/process/oneProcess starts. It runs commands one after the other until its input ends.

interface Asked {
  readonly folder: string;
  readonly home: string;
  readonly name: string;
  readonly argv: readonly string[];
  readonly environment: Readonly<Record<string, string>>;
}

/** The processor time of a command in seconds, and the highest memory use of the process so far in megabytes. */
export interface Used {
  readonly seconds: number;
  readonly megabytes: number;
}

/** Maximum processor time of a command, ms. After that the process ends, and the test gets an error. */
const longestMs = 60_000;
const processorMs = () => process.cpuUsage().user / 1000;
const begunMs = new Float64Array(new SharedArrayBuffer(8));
const watch = `const { workerData: [begunMs, longestMs] } = require('node:worker_threads');
const isEndless = () => begunMs[0] > 0 && process.cpuUsage().user / 1000 - begunMs[0] > longestMs;
setInterval(() => isEndless() && process.kill(process.pid, 'SIGKILL'), 1000);`;
new Worker(watch, { eval: true, workerData: [begunMs, longestMs] });

const [, , asked, answered] = process.argv;
const answers = openSync(answered!, 'w');

async function answerAll(): Promise<void> {
  for await (const line of createInterface({ input: createReadStream(asked!) })) {
    const { environment, ...call } = JSON.parse(line) as Asked;
    const before = { ...process.env };
    Object.assign(process.env, environment);
    const { user, system } = process.cpuUsage();
    begunMs[0] = processorMs();
    const answer = await answerCall({ ...call, input: new Uint8Array() });
    begunMs[0] = 0;
    process.env = before;
    const { userCPUTime, systemCPUTime } = process.resourceUsage();
    const used: Used = { seconds: (userCPUTime + systemCPUTime - user - system) / 1e6, megabytes: peakMegabytes() };
    let left = Buffer.from(`${JSON.stringify({ ...answer, used })}\n`);
    while (left.length > 0) left = left.subarray(writeSync(answers, left));
  }
}

void answerAll().then(() => process.exit());
