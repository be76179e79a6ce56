import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { commands } from '../cli/helpTexts';
import { isLong, printFigure } from '../long';
import { type ClusterSize, commandsByProfile, fullSize, kafkaTopics, MeasuredCluster } from './scaleCommands';

// These tests check memory, and in `npm run test:long` how the time grows. `npm run bench -- scale` measures times.

const size: ClusterSize = isLong ? fullSize : { topics: 2, partitionsOfTopic: 1000 };
const tenthOfFullSize: ClusterSize = { topics: 4, partitionsOfTopic: 2500 };
const records = isLong ? 3_000_000 : 300_000;

/**
 * How many times more processor time a command may need on the full cluster than on a tenth of it. Linear work needs at
 * most 10 times more, and quadratic work up to 100 times. One topic has only twice the partitions.
 */
const maxGrowth = { oneTopic: 6, others: 25 };
const maxMegabytes = { oneTopic: 150, others: 300, sharedProcess: 400 };

test('the list of measured commands is complete', () => {
  const measured = commandsByProfile.flatMap(([, steps]) => steps.map(([command]) => command));
  // Labs, practice, drills, exams and tests have their own small clusters. Endless commands cannot be measured so.
  const endless = ['serve', 'shell', 'watch', 'web'];
  const leafCommands = commands
    .filter((name) => !endless.includes(name))
    .filter((name) => !commands.some((other) => other.startsWith(`${name} `)))
    .filter((name) => !/^(?:lab|practice|drill|exam) |^test$/.test(name));
  expect(leafCommands.length).toBeGreaterThan(25);
  expect(leafCommands.filter((name) => !measured.some((line) => `${line} `.startsWith(`kafka-lab ${name} `)))).toEqual(
    [],
  );
});

describe.each(commandsByProfile)(`${size.topics * size.partitionsOfTopic} partitions, %s`, (profile, steps) => {
  const cluster = new MeasuredCluster();
  const smallCluster = new MeasuredCluster();
  beforeAll(() => {
    cluster.create(profile, size);
    if (isLong) smallCluster.create(profile, tenthOfFullSize);
  }, 600_000);
  afterAll(() => {
    cluster.sandbox.remove();
    smallCluster.sandbox.remove();
  });

  test.each(steps)(
    '%s',
    (command, work) => {
      if (!isLong) {
        expect(cluster.measure(command, 'shared-process').megabytes).toBeLessThan(maxMegabytes.sharedProcess);
        return;
      }
      const small = smallCluster.measure(command, 'own-process');
      const { seconds, megabytes } = cluster.measure(command, 'own-process');
      const growth = seconds / small.seconds;
      printFigure(
        `${seconds.toFixed(2)} s, growth ${growth.toFixed(1)}, ${megabytes.toFixed(0)} MB ${command} (${profile})`,
      );
      const kind = work === 'one-topic' ? 'oneTopic' : 'others';
      expect(growth, 'growth of the processor time').toBeLessThan(maxGrowth[kind]);
      expect(megabytes, 'megabytes').toBeLessThan(maxMegabytes[kind]);
    },
    600_000,
  );
});

describe(`a topic with ${records} records`, () => {
  const cluster = new MeasuredCluster();
  const { sandbox } = cluster;
  afterAll(() => sandbox.remove());

  test('is read by the ledger one record at a time', () => {
    sandbox.run('kafka-lab init --seed 1');
    sandbox.run(`${kafkaTopics} --create --topic many --partitions 6 --replication-factor 3`);
    const recordsPerRun = 300_000;
    for (let count = 0; count < records; count += recordsPerRun)
      sandbox.run(
        `kafka-producer-perf-test --topic many --num-records ${recordsPerRun} --record-size 20 --throughput -1 ` +
          '--producer-props bootstrap.servers=localhost:9092',
      );
    for (const command of isLong ? ['ledger --format json', 'ledger', 'ledger --summary'] : ['ledger --format json']) {
      // The output is too long for a string.
      const [{ exitCode, stdout }, { megabytes }] = cluster.measureInShell(`kafka-lab ${command} | tail -n 12`);
      expect([exitCode, stdout]).toEqual([0, expect.stringContaining(String(records))]);
      printFigure(`${megabytes.toFixed(0)} MB kafka-lab ${command} of ${records} records`);
      expect(megabytes).toBeLessThan(150);
    }
  }, 600_000);
});
