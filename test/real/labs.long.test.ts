import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { spawn } from '../childProcess.mjs';
import { projectFolder } from '../process/sandbox';
import { RealHost } from './realHost';

// npm run test:long -- real-labs: it takes ten minutes, mostly of waiting.

/**
 * Lab 5 needs the controller's check of preferred leaders, which runs 300 s after the cluster's start. On a slow
 * machine the check may come too early in the lab. The test then fails and is retried. The other labs run on a cluster
 * without this check.
 */
const withoutCheck = ['auto.leader.rebalance.enable=false'];
const clusterRuns = [
  { profile: '4.3-kraft', properties: [], labs: ['05-it-comes-back'] },
  { profile: '4.3-kraft', properties: withoutCheck, labs: ['01-a-topic', '09-the-last-one'] },
  { profile: '2.8-zk', properties: withoutCheck, labs: ['04-a-broker-stops', '09-the-last-one'] },
] as const;

describe.each(clusterRuns)('on a real cluster like $profile', ({ profile, properties, labs }) => {
  const host = new RealHost(profile, properties);
  beforeAll(() => host.start(), 600_000);
  afterAll(() => host.close(), 120_000);

  test.each(labs)('lab %s works as written', { timeout: 900_000, retry: 1 }, async (name) => {
    const file = join(projectFolder, 'fixtures', 'labs', `${name}.md`);
    const { output, exitCode } = await run(['lab', 'run', file, ...host.options]);
    console.log(output);
    expect(exitCode, output).toBe(0);
  });
});

/**
 * Runs kafka-lab in a child process without blocking. Meanwhile `RealHost` in this process must answer the lab's HTTP
 * requests, for example to stop a broker.
 */
function run(argv: readonly string[]): Promise<{ readonly output: string; readonly exitCode: number | null }> {
  const child = spawn(process.execPath, [join(projectFolder, 'bin', 'kafka-lab.cjs'), ...argv], {
    env: { ...process.env, NO_COLOR: '1' },
  });
  let output = '';
  for (const stream of [child.stdout, child.stderr])
    stream.setEncoding('utf8').on('data', (text: string) => (output += text));
  return new Promise((resolve) => child.on('close', (exitCode) => resolve({ output, exitCode })));
}
