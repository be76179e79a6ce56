import { expect, onTestFinished, test } from 'vitest';
import { growthCheck, limitsOf } from '../../../src/kafka/tools/producer-perf-test/limits';
import { Sandbox } from '../../process/sandbox';

test.each([
  ['--num-records 20000001 --record-size 1', '20,000,000'],
  ['--num-records 20000000 --record-size 1001', '20 GB'],
  ['--num-records 1000001 --payload-monotonic', '1,000,000'],
  ['--num-records 1000000 --record-size 1024 --command-property compression.type=lz4', '1 GB'],
])('a load with %s is refused at %s', (options, limit) => {
  const sandbox = new Sandbox();
  onTestFinished(() => sandbox.remove());
  expect(sandbox.run('kafka-lab init').exitCode).toBe(0);
  expect(
    sandbox.run(`kafka-producer-perf-test --bootstrap-server localhost:9092 --topic t --throughput -1 ${options}`),
  ).toMatchObject({ exitCode: 1, stderr: expect.stringContaining(`at most ${limit}. Nothing was written`) });
});

test('the page and the replay of an old link keep the lower limit', () => {
  const options = { payload: { kind: 'size' }, producerProperties: new Map() };
  const bytesOnDisk = () => 0;
  const contexts = [
    { bytesOnDisk, environment: {} },
    { environment: {} },
    { bytesOnDisk, environment: { hasOldEffect: (effect) => effect === 'allLoadsHaveOneLimit' } },
  ];
  expect(contexts.map((context) => limitsOf(context, options).records)).toEqual([2e7, 1e6, 1e6]);
});

test('only a load beyond the lower limit stops because the file grows', () => {
  const send = (megabytes, storedPerByte) => {
    let size = 5e9;
    const check = growthCheck({ bytesOnDisk: () => size });
    for (let index = 0; index < megabytes; index++, size += 1e6 * storedPerByte) check(index, 1e6);
  };
  expect(() => send(20_000, 0.06)).not.toThrow();
  expect(() => send(1000, 3)).not.toThrow();
  expect(() => send(2100, 1)).toThrow("at most 2 GB to the cluster's file");
});
