import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, expect, test } from 'vitest';
import { wrapWords } from '../../../../src/base/text/columns';
import { reachesGoal } from '../../../../src/features/advice/tolerance/model/goals';
import { presentStates } from '../../../../src/features/advice/tolerance/model/presentStates';
import { explore } from '../../../../src/features/advice/tolerance/search/search';
import { builtPackage } from '../../../builtPackage.mjs';
import { hasScript } from '../../../machine';
import { Sandbox } from '../../../process/sandbox';
import { server } from './numbers';
import { shapeOf } from './smallClusterPlayer';

const { createCluster } = builtPackage();

const sandbox = new Sandbox();
afterEach(() => sandbox.remove());

function write(name, text) {
  mkdirSync(sandbox.folder, { recursive: true });
  writeFileSync(join(sandbox.folder, name), text);
}

const kinds = (words) => JSON.parse(sandbox.run(`kafka-lab tolerance --format json ${words}`.trim()).stdout).data.kinds;

test.each([
  ['bash', '--profile 3.9-kraft --script lose'],
  ['kafka-lab shell', '--acks 1 --script lose --lang ko'],
  ['kafka-lab shell', '--profile 2.8-zk --script stop --kind any'],
])('%s plays the script of %s, but not on an existing cluster', (shell, words) => {
  write('accident.sh', sandbox.run(`kafka-lab tolerance --config min.insync.replicas=2 ${words}`).stdout);
  const play = () => sandbox.shell(`${shell} accident.sh # needs kafka-lab, kafka-topics, kafka-leader-election`);
  expect(play().exitCode).toBe(0);
  const check = words.includes('lose') ? ['assert', 'no record lost'] : ['produce', 'orders', 'x', '--acks', 'all'];
  expect(sandbox.run(['kafka-lab', ...check]).exitCode).toBe(1);
  const events = sandbox.run('kafka-lab events --all').stdout;
  expect(play()).toMatchObject({ exitCode: 1, stderr: expect.stringContaining('There is a cluster already') });
  expect(sandbox.run('kafka-lab events --all').stdout).toBe(events);
});

test.each(['en', 'ko'])('the answer for a cluster with racks and a dead broker fits 80 x 24 in %s', (language) => {
  sandbox.run('kafka-lab init --seed 7 --profile 3.9-zk --brokers 2 --broker-config broker.rack=a');
  sandbox.run('kafka-lab broker add --rack b');
  sandbox.run(`kafka-topics ${server} --create --topic orders --replica-assignment 1:2:3,3:1:2`);
  sandbox.run(`kafka-topics ${server} --create --topic pay --replica-assignment 1:2:3 --config min.insync.replicas=2`);
  sandbox.run('kafka-lab broker stop 3');
  const { stdout } = sandbox.run(`kafka-lab tolerance --lang ${language}`);
  expect(stdout).toMatch(/^rack .* 1 +1$/m);
  // The hint and the prompt need two more lines.
  expect(stdout.split('\n').flatMap((line) => wrapWords(line, 80)).length).toBeLessThanOrEqual(22);
});

test("a compose file without topics is judged by a producer's first topic", () => {
  write('compose.yml', 'services: {broker: {image: apache/kafka}}');
  sandbox.run('kafka-lab init --compose compose.yml');
  expect(kinds('--acks 1').crash).toMatchObject({
    stopsWrites: 1,
    partitions: { stopsWrites: ['first-topic'] },
  });
});

test('it works in createCluster', async () => {
  const cluster = await createCluster({ seed: 7, throwOnFailure: true });
  await cluster.run(`kafka-topics ${server} --create --topic orders --replica-assignment 2`);
  expect((await cluster.run('kafka-lab tolerance orders')).stdout).toContain('broker 2 loses power');
  expect((await cluster.run(`kafka-topics ${server} --list`)).stdout).toBe('orders\n');
  await cluster.close();
});

test('a copy has its own ids, and says what it assumes', () => {
  sandbox.run('kafka-lab init --seed 7 --first-id 1001 --profile 3.9-kraft');
  sandbox.run(`kafka-topics ${server} --create --topic a --replica-assignment 1002:1003:1001`);
  write('topics.txt', sandbox.run(`kafka-topics ${server} --describe`).stdout);
  sandbox.run('kafka-lab init --force --like topics.txt');
  expect(sandbox.run('kafka-lab tolerance').stdout).toMatch(/Assumed: min.insync.replicas.*broker 1002 is cut off/s);
  const { stdout, stderr, exitCode } = sandbox.run('kafka-lab tolerance --require 1');
  expect({ stdout, stderr, exitCode }).toEqual({
    stdout: '',
    stderr: expect.stringContaining('imported'),
    exitCode: 1,
  });
});

test.each(['3.9-zk min=2', '3.9-kraft min=2 unclean', '4.3-kraft min=2', '4.3-kraft', '3.9-kraft min=2 voters=3'])(
  'merging followers and leaving out safe states hides no accident: %s',
  (text) => {
    const counts = (shape, keepsSafeStates) =>
      ['crash', 'power', 'any'].flatMap((kind) =>
        ['stop', 'lose'].map((goal) => {
          const starts = presentStates(shape).map((cluster) => ({ cluster, note: true }));
          for (const { visit, failureCount } of explore({ kind, goal, starts, follow: () => true, keepsSafeStates }, 2))
            if (reachesGoal(visit.cluster, goal)) return failureCount;
          return undefined;
        }),
      );
    expect(counts(shapeOf(text), false)).toEqual(counts({ ...shapeOf(text), hasExactOrder: true }, true));
  },
);

test('a rack takes its voters with it, also in a compose file', () => {
  const question = '--replication-factor 4 --config min.insync.replicas=2 --racks a,a,b,b --controller-racks';
  const { rack, 'rack-cut': cut } = kinds(`${question} a,b,c`);
  expect([rack, cut.stopsWrites, cut.losesRecord]).toEqual([
    { stopsWrites: 2, losesRecord: 2, stopsReads: 2, searchedUpTo: 3 },
    2,
    null,
  ]);
  const { stdout, exitCode } = sandbox.run(
    `kafka-lab tolerance ${question} a,a,b --profile 3.9-zk --kind rack --require 1`,
  );
  expect([exitCode, stdout]).toEqual([1, expect.stringMatching(/no majority.*Helps most: move a voter/s)]);

  const service = (id, rack) => `  k${id}:
    image: apache/kafka:4.3.1
    environment: {KAFKA_NODE_ID: ${id}, KAFKA_BROKER_RACK: ${rack}, KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER,
      KAFKA_CONTROLLER_QUORUM_VOTERS: '11@k11:9093', KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 2,
      KAFKA_DEFAULT_REPLICATION_FACTOR: 2, KAFKA_PROCESS_ROLES: ${id > 10 ? 'controller' : 'broker'},
      KAFKA_LISTENERS: '${id > 10 ? 'CONTROLLER://:9093' : `PLAINTEXT://k${id}:9092`}'}`;
  write('compose.yml', ['services:', service(1, 'east'), service(2, 'west'), service(11, 'east')].join('\n'));
  sandbox.run('kafka-lab init --compose compose.yml');
  expect(kinds('')).toMatchObject({ crash: { stopsWrites: 2 }, rack: { stopsWrites: 1 } });
});

test('an accident is not called the shortest if a search has ended too early', () => {
  const { kinds, accident } = JSON.parse(
    sandbox.run('kafka-lab tolerance --replication-factor 5 --config min.insync.replicas=3 --format json').stdout,
  ).data;
  expect([kinds.power.losesRecord, kinds.any.losesRecord, kinds.any.searchedUpTo < 4]).toEqual([5, null, true]);
  expect(accident.text).toMatch(/^An accident \(power\)/);
});

test('the topic for offsets will be spread over the racks', () => {
  sandbox.run(
    'kafka-lab init --seed 7 --brokers 2 --broker-config broker.rack=a --broker-config min.insync.replicas=2',
  );
  for (const rack of 'bbcc') sandbox.run(`kafka-lab broker add --rack ${rack}`);
  sandbox.run(`kafka-topics ${server} --create --topic orders --replica-assignment 1:3:5`);
  expect(kinds('').rack.stopsWrites).toBe(2);
});

test('two racks survive the failure of one if the controllers are in three racks', () => {
  const question = '--replication-factor 2 --racks a,b --require 1 --kind rack --controller-racks a,b,c';
  expect(sandbox.run(`kafka-lab tolerance ${question}`).exitCode).toBe(0);
});

test.runIf(hasScript)('a terminal and a pipe get the verdict, and the reason for the 1 of any', async () => {
  const command = 'kafka-lab tolerance --config min.insync.replicas=2';
  const shown = await sandbox.onTerminal(`stty cols 80 rows 24; ${command} 2> /dev/null`, []);
  expect(shown).toMatch(
    /^[^\n]*Survives one broker.*even in a good layout.*Nothing to change for one failure\. This accident needs 3/s,
  );
  expect(sandbox.run(command).stdout).toMatch(/^Survives one broker.*good layout/s);
});
