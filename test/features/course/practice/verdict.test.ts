import { expect, test } from 'vitest';
import { terminalFolder } from '../../advice/explain/terminalFolder';

const server = '--bootstrap-server localhost:9092';
const topics = `kafka-topics ${server}`;
const alter = `kafka-configs ${server} --alter`;
const set = (setting: string) => `${alter} --topic pay --add-config ${setting}`;
const unset = (name: string) => `${alter} --topic pay --delete-config ${name}`;
const create = (options: string) => `${topics} --create --topic new --replication-factor ${options}`;
const grow = `${topics} --alter --topic pay --partitions 2`;
const reassign = `kafka-reassign-partitions ${server} --reassignment-json-file`;
const move = (replicas: string, options = '') => [
  `${reassign} ${replicas}.json --execute ${options}`,
  'kafka-lab settle',
];
const reset = (offset: number) =>
  `kafka-consumer-groups ${server} --group g --topic pay --reset-offsets --to-offset ${offset} --execute`;

const compress = set('compression.type=lz4');
const compressed = 'topic pay config compression.type lz4';
const exercise = {
  title: 'A task',
  goal: 'Do it.',
  profiles: ['4.3-kraft'],
  setup: [`${topics} --create --topic pay --replica-assignment 2:3`, 'kafka-lab produce pay a b c', reset(0)],
  checks: [compressed],
  solution: [compress],
  other: [`${topics} --list`, compress],
  wrong: [set('compression.type=gzip')],
};

function folderWith(fields: object) {
  const terminal = terminalFolder();
  const lines = Object.entries({ ...exercise, ...fields }).map(([name, value]) => `${name}: ${JSON.stringify(value)}`);
  terminal.write('mine.yaml', ...lines);
  for (const replicas of [[2], [2, 4], [2, 3, 4]])
    terminal.write(`${replicas}.json`, JSON.stringify({ partitions: [{ topic: 'pay', partition: 0, replicas }] }));
  return terminal;
}

test.each([
  ['a second space', 'topic pay  gone', [`${topics} --delete --topic pay`], 'right'],
  ['another spelling', 'topic pay min isr 2', [set('min.insync.replicas=2')], 'right'],
  ['a test write', compressed, ['kafka-lab produce pay test', compress], 'right'],
  ['a test topic', compressed, [create('1'), compress, `${topics} --delete --topic new`], 'right'],
  ['a safer new topic', 'topic new exists', [create('3 --config min.insync.replicas=2')], 'right'],
  [
    'a new topic that refuses writes',
    'topic new exists',
    [create('2 --config min.insync.replicas=3')],
    'wrong, missed',
  ],
  ['too few replicas', 'topic new replication-factor 3', [create('1')], 'wrong, missed'],
  ['a repaired risk', compressed, [set('retention.ms=9000000'), unset('retention.ms'), compress], 'right, missed'],
  ['a repaired offset', 'group g offset pay-0 1', [reset(3), reset(1)], 'right, missed'],
  ['a forgotten throttle', 'pay-0 replicas 2,4', move('2,4', '--throttle 99999'), 'open'],
  [
    'adding first',
    'pay-0 replicas 2,4',
    [...move('2,3,4', '--throttle 99999'), ...move('2,4'), `${reassign} 2,4.json --verify`],
    'right',
  ],
  ['removing first', 'pay-0 replicas 2,4', [...move('2'), ...move('2,4')], 'right, missed'],
  ['a wrong placement', 'pay-1 replicas 4,2', [`${grow} --replica-assignment 2:3,2:4`], 'wrong, missed'],
  ["Kafka's placement", 'pay-1 replicas 4,2', [grow], 'open'],
  ['a wrong setting', 'topic pay retention-ms 9000000', [set('segment.ms=9000000')], 'wrong, missed'],
  ['a part of the work', 'topic new partitions 7', [create('2')], 'open'],
])('one verdict at the end judges %s', async (_, check, commands, expected) => {
  const { succeed, run } = folderWith({ checks: [check], changes: ['topic pay partitions'] });
  for (const command of ['kafka-lab practice mine.yaml --yes', ...commands]) await succeed(command);
  const { verdict, round } = JSON.parse((await run('kafka-lab practice check --format json')).out).data;
  expect(`${verdict.kind}${round[0].isMissed ? ', missed' : ''}`, verdict.says).toBe(expected);
  if (verdict.kind === 'open') expect(verdict.says).not.toMatch(/\d/);
});

test.each([
  [{ solution: [compress, `${topics} --describe`] }, 0, 'ok mine.yaml'],
  [{ solution: [compress, 'kafka-lab produce pay d'] }, 1, 'judged before its end'],
  [{ other: [set('retention.ms=9000000'), unset('retention.ms'), compress] }, 0, 'counts as a miss'],
  [{ wrong: ['kafka-lab produce pay d', compress] }, 0, 'the wrong way passes'],
])('lint of %j exits with %i', async (fields, exitCode, text) => {
  const result = await folderWith(fields).run('kafka-lab lab lint mine.yaml --yes');
  expect(result).toMatchObject({ exitCode, out: expect.stringContaining(text) });
});
