import fc from 'fast-check';
import { expect, test } from 'vitest';
import { shellQuote } from '../../src/base/text/shell';
import { newCluster, outputInFourWays } from '../features/operations/clock/fourWays';
import { isLong } from '../long';

const server = '--bootstrap-server localhost:9094';
const pay = `${server} --topic pay`;
const seconds = fc.constantFrom(1, 2.5, 5, 9, 20, 70);

const fault = fc.constantFrom(
  'true',
  'kafka-lab broker kill 1',
  'kafka-lab broker kill 3; kafka-lab broker start 3 --after 30s',
  'kafka-lab fault pause 1; kafka-lab fault resume 1 --after 20s',
  'kafka-lab fault pause 3; kafka-lab fault resume 3 --after 20s',
);
const command = fc.oneof(
  seconds.map((time) => `sleep ${time}`),
  seconds.map((time) => `kafka-console-consumer ${pay} --group g --from-beginning --timeout-ms ${time * 1000}`),
  fc.constantFrom(
    `kafka-topics ${pay} --describe`,
    `kafka-configs ${pay} --alter --add-config retention.ms=9000000`,
    `kafka-consumer-groups ${server} --list`,
    `kafka-get-offsets ${pay}`,
    'kafka-lab settle',
  ),
  fc.constantFrom(
    `kafka-console-producer ${pay} < records`,
    `kafka-verifiable-producer ${pay} --throughput 2 --max-messages 8`,
    `kafka-producer-perf-test ${pay} --num-records 9 --throughput 3 --record-size 5`,
    `kafka-consumer-perf-test ${pay} --num-records 5 --group p`,
  ),
);
const endless = fc.constantFrom(
  `kafka-console-consumer ${pay} --group e --from-beginning`,
  `kafka-verifiable-consumer ${pay} --group-id v`,
  "bash -c 'while :; do sleep 30; done'",
);
const limited = (inner: fc.Arbitrary<string>) =>
  fc
    .tuple(fc.constantFrom('', '-k 2', '-s KILL', '--preserve-status'), seconds, inner)
    .map((words) => `timeout ${words.join(' ')}`);
const simple = fc.oneof(command, limited(command), limited(endless));
const nested = limited(fc.tuple(simple, simple).map((both) => `bash -c ${shellQuote(both.join('; '))}`));

/** Each script prints the output, exit code and time of its steps, and then the cluster. */
const scripts = fc
  .tuple(fault, fc.array(fc.oneof(simple, simple, nested), { minLength: 2, maxLength: 4 }))
  .map(([first, steps]) =>
    [
      `seq 3 > records; kafka-lab produce pay a b; ${first}`,
      ...steps.map((step) => `${step} 2>&1; echo "$? at $(date +%T.%3N)"`),
      'kafka-lab events --all | grep -v "kafka-lab init"; kafka-lab ledger pay',
    ].join('\n'),
  );

test('an idle background job changes no result', async () => {
  const run = async (script: string) => {
    const cluster = await newCluster();
    return cluster.shell(script).finally(cluster.close);
  };
  const property = fc.asyncProperty(scripts, async (script) => {
    expect(await run(`sleep 1000 &\n${script}\nkill $!`)).toEqual(await run(script));
  });
  await fc.assert(property, { numRuns: isLong ? 200 : 6, endOnFailure: true });
}, 1_800_000);

test('all ways to run a script give the same output, exit codes and cluster', async () => {
  const property = fc.asyncProperty(scripts, fc.boolean(), async (script, hasJob) => {
    expect(await outputInFourWays(hasJob ? `sleep 1000 &\n${script}\nkill $!` : script)).toContain('records written');
  });
  await fc.assert(property, { numRuns: isLong ? 50 : 1, endOnFailure: true });
}, 1_800_000);
