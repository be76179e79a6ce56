import fc from 'fast-check';
import { expect, test } from 'vitest';
import { newCluster, outputInFourWays } from '../features/operations/clock/fourWays';
import { isLong } from '../long';

const server = '--bootstrap-server localhost:9094';
const pay = `${server} --topic pay`;

/** Broker 1 leads the topic, and the tools connect to broker 3. The repair comes after the session's timeout. */
const outages = fc.record({
  commands: fc.constantFrom(
    ['broker kill 3', 'broker start 3'],
    ['broker kill 1 2', 'broker start 1 2'],
    ['broker kill 1 2 3', 'broker start 1 2 3'],
    ['fault pause 1', 'fault resume 1'],
    ['fault pause 3', 'fault resume 3'],
  ),
  client: fc.constantFrom(
    'true',
    `kafka-verifiable-producer ${pay} --throughput 1 --max-messages 30`,
    `kafka-console-consumer ${pay} --group h --from-beginning --timeout-ms 25000`,
    `kafka-console-producer ${pay} < records`,
  ),
  seconds: fc.constantFrom(17, 26.5, 41, 73),
  tools: fc.array(
    fc.constantFrom(
      `kafka-topics ${pay} --describe`,
      `kafka-configs ${pay} --alter --add-config retention.ms=9000000`,
      `kafka-leader-election ${pay} --partition 0 --election-type preferred`,
      `kafka-consumer-groups ${server} --list`,
      `kafka-get-offsets ${pay}`,
      `kafka-console-producer ${pay} < records`,
      `kafka-console-consumer ${pay} --group g --from-beginning --timeout-ms 30000`,
      `kafka-verifiable-producer ${pay} --throughput 2 --max-messages 8`,
      `timeout 20 kafka-topics ${server} --list`,
      'kafka-lab produce pay c',
      'kafka-lab clock advance 45s',
    ),
    { minLength: 1, maxLength: 3 },
  ),
});

const scriptWith = ({ commands: [fault], tools }, ...jobs: string[]) =>
  [
    // The exception in time.md: beside any job, a writer spreads its records. A pending action does that without one.
    'kafka-lab broker stop 1 --after 9h',
    `seq 3 > records; kafka-lab produce pay a b; kafka-lab ${fault}`,
    ...jobs,
    ...tools.map((tool) => `${tool} 2>&1; echo "$? at $(date +%T.%3N)"`),
    `kafka-lab clock advance 100s; wait; kafka-topics ${pay} --describe; kafka-lab ledger pay`,
  ].join('\n');
const repairAfter = ({ commands: [, repair], seconds }) => `kafka-lab ${repair} --after ${seconds * 1000}ms >/dev/null`;
const repairJob = ({ commands: [, repair], seconds }) => `(sleep ${seconds}; kafka-lab ${repair} >/dev/null) &`;

async function run(script: string) {
  const cluster = await newCluster();
  const { stdout } = await cluster.shell(script);
  expect(stdout).toContain('records written');
  return { cluster, stdout };
}

const check = (runs: number, claim, examples = []) => {
  const numRuns = (isLong ? 15 * runs : Math.ceil(runs / 3)) + examples.length;
  return fc.assert(fc.asyncProperty(outages, claim), { numRuns, examples, endOnFailure: true });
};

test('a job that sleeps and then acts has the effect of --after', { timeout: 1_800_000 }, () =>
  check(12, async (outage) => {
    const { stdout } = await run(scriptWith(outage, repairJob(outage)));
    expect(stdout).toBe((await run(scriptWith(outage, repairAfter(outage)))).stdout);
  }),
);

test('a job that only looks sees each state on time, and changes no result', { timeout: 1_800_000 }, () =>
  check(6, async (outage) => {
    const look = '$(date +%s) $(kafka-lab assert "pay-0 isr with 1" "pay-0 isr with 3" >/dev/null 2>&1; echo $?)';
    const monitor = `for i in $(seq 19); do echo ${look}; sleep 5; done > seen &`;
    const { cluster, stdout } = await run(scriptWith(outage, repairAfter(outage), monitor));
    expect(stdout).toBe((await run(scriptWith(outage, repairAfter(outage)))).stdout);
    const looks = (await cluster.shell('cat seen')).stdout.trim().split('\n');
    const times = looks.map((line) => Number.parseInt(line, 10) - Number.parseInt(looks[0], 10));
    expect(times).toEqual(Array.from({ length: 19 }, (_, index) => 5 * index));
    expect(looks.map((line) => line.at(-1)).join('')).toMatch(/^0*1+0+$/);
  }),
);

/** With the rules of an old release, only the clock differs: there, the tool reaches the starting broker earlier. */
const lateAnswer = {
  commands: ['broker kill 3', 'broker start 3'],
  client: 'true',
  seconds: 17,
  tools: [`kafka-consumer-groups ${server} --list`],
};

test('a link repeats a script with jobs', { timeout: 1_800_000 }, () => {
  const isRepeated = async (outage) => {
    const { cluster } = await run(scriptWith(outage, repairJob(outage), `${outage.client} > client.log 2>&1 &`));
    const [link] = (await cluster.run('kafka-lab share')).stdout.split('\n');
    const other = await newCluster({ throwOnFailure: true });
    await other.run(['kafka-lab', 'open', link, '--yes']);
    for (const command of ['events', 'ledger pay', 'clock show'])
      expect((await other.run(`kafka-lab ${command}`)).stdout).toBe((await cluster.run(`kafka-lab ${command}`)).stdout);
  };
  return check(4, isRepeated, [[lateAnswer]]);
});

test('a job has the same effect in all ways to run a script', { timeout: 1_800_000 }, () =>
  check(1, async (outage) => {
    expect(await outputInFourWays(scriptWith(outage, repairJob(outage)))).toContain('records written');
  }),
);
