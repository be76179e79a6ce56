import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { createPay, Project, server } from './project';

const describe = `kafka-topics ${server} --describe --topic pay`;

async function recorded(lines: readonly string[], project = new Project(), options = '') {
  const answer = await project.run(`kafka-lab lab new demo --record ${options}`.trim(), { input: lines.join('\r\n') });
  return { project, ...answer, saved: () => project.read('demo.sh').split('\n').slice(1, -1) };
}

test('the lab has what the trainer has shown and said, and no mistake', async () => {
  const { project, saved, stdout, exitCode } = await recorded([
    'kafka-lab init --profile 2.8-zk',
    createPay,
    `${createPay} # It exists.`,
    'help',
    'kafka-topics --help',
    'kafka-topcs --list',
    'kafka-topics --bootstrap-server localhost:9099 --list',
    `kafka-topics ${server} --create`,
    `kafka-topics ${server} --create --topic t --partitions x`,
    'kafka-lab broker stop 9',
    'kafka-lab lab start 1',
    'done',
    'echo "open',
    '# The controller dies. Another broker takes over.',
    'kafka-lab broker stop 3',
    describe,
    'undo',
    'kafka-lab broker kill 1',
    'kafka-lab undo',
    'kafka-lab redo',
    `${describe}; sleep 20`,
    `kafka-console-consumer ${server} --topic pay`,
    'exit',
    'kafka-lab broker stop 2',
  ]);
  expect(saved()).toEqual([
    'kafka-lab init --profile 2.8-zk --clock manual',
    createPay,
    '# It exists.',
    `! ${createPay}`,
    '',
    '# The controller dies. Another broker takes over.',
    'kafka-lab broker kill 1',
    describe,
    'sleep 20',
    `kafka-console-consumer ${server} --topic pay --timeout-ms 1000`,
  ]);
  expect({ exitCode, stdout }).toEqual({
    exitCode: 0,
    stdout: expect.stringMatching(/ok demo.md.*lab start .\/demo.md/s),
  });
  expect(project.read('demo.md')).toMatch(
    /already exists.*The controller dies. Another broker.*Leader: .*becomes the active controller/s,
  );
  expect(project.read('demo.md').match(/--describe/g)).toHaveLength(1);
  expect(project.files()).toEqual(['demo.md', 'demo.sh']);
});

test('if no lab can be made, the message names the line, and the recording goes on from the saved script', async () => {
  const secret = `kafka-configs ${server} --alter --user ann --add-config 'SCRAM-SHA-256=[password=canary]'`;
  const outside = `kafka-console-producer ${server} --topic pay < ../lines.txt`;
  const lines = [createPay, secret, outside, 'kafka-lab broker stop 1'];
  const { project, stderr, exitCode } = await recorded(lines, new Project({ '../lines.txt': 'a\n' }));
  expect(exitCode).toBe(1);
  expect(stderr).toMatch(/demo.sh:5:.*kafka-lab lab new demo --from demo.sh/s);
  expect(project.read('demo.sh')).not.toContain('canary');
  project.write('demo.sh', project.read('demo.sh').replace(`${outside}\n`, ''));
  expect(await recorded(['kafka-lab broker start 1'], project, '--from demo.sh')).toMatchObject({ exitCode: 0 });
  expect(project.read('demo-2.sh')).toBe(`${project.read('demo.sh')}kafka-lab broker start 1\n`);
  expect(project.read('demo.md')).toMatch(/password=hidden.*broker stop 1.*broker start 1/s);
});

test('an empty recording leaves no file', async () => {
  const { project, stderr, exitCode } = await recorded(['', 'help']);
  expect([exitCode, stderr, project.files()]).toEqual([1, expect.stringContaining('Nothing was recorded'), []]);
});

test('questions state their facts, vary, and have numbers at their positions', async () => {
  const { project, exitCode } = await recorded([
    createPay,
    'kafka-lab produce pay a --acks 1',
    'kafka-lab fault slow-follower 3',
    'kafka-lab produce pay b --acks 1',
    'kafka-lab fault clear',
    'kafka-lab broker stop 1 3',
    'kafka-lab broker start 1 3',
    `kafka-leader-election ${server} --election-type preferred --all-topic-partitions`,
  ]);
  expect(exitCode).toBe(0);
  const lab = project.read('demo.md');
  expect(
    lab.match(/(?<=### Question\n\n)(?:.+\n)+\n(?:- .*\n)+|(?<=### After\n\n)(?:.+\n)+/g)!.join('\n'),
  ).toMatchInlineSnapshot(`
    "1 record is committed.
    A record is committed as soon as every replica in the ISR has it.

    The ISR of pay-0 is 1,2,3, and min ISR is 1.
    Broker 3 is a slow follower, and fetches nothing.
    Now a producer writes to pay with acks=1. What happens to the write?

    - [x] It is written, but not committed.
    - [ ] It is written and then committed.
    - [ ] It fails, and nothing is written.

    1 record is not committed yet.
    A commit needs the whole ISR, so the leader waits for broker 3.
    Consumers read only committed records, up to the high watermark.

    The ISR of pay-0 is 1,2,3, and min ISR is 1.
    Broker 3 is a slow follower, and fetches nothing.
    The topic pay has 2 records, with only 1 committed.
    Broker 3 has only 1 record.
    Now broker 3 is no longer slow. How many records of pay are committed then?

    - [ ] 1
    - [x] 2
    - [ ] 0

    1 record is committed.
    The high watermark has moved.
    It had waited until a fetch showed that broker 3 had the records.

    The partition pay-0 has the replicas 1,2,3.
    Broker 1 leads, and the ISR is 1,2,3.
    Now brokers 1 and 3 stop. Which broker leads pay-0 then?

    - [ ] broker 1
    - [x] broker 2
    - [ ] broker 3
    - [ ] none yet

    Broker 2 leads pay-0.
    Broker 2 was the first of the replicas 1,2,3 that was online and in the ISR.

    The partition pay-0 has the replicas 1,2,3.
    Broker 2 leads, and the ISR is 2.
    Brokers 1 and 3 are down.
    Now brokers 1 and 3 start again. How many replicas of pay-0 are in the ISR then?

    - [ ] 1
    - [ ] 2
    - [x] 3

    The ISR of pay-0 becomes 1,2,3.
    Brokers 1, 3 had caught up with the leader.

    The partition pay-0 has the replicas 1,2,3.
    Broker 2 leads, and the ISR is 1,2,3.
    Now a preferred election runs. Which broker leads pay-0 then?

    - [x] broker 1
    - [ ] broker 2
    - [ ] broker 3
    - [ ] none yet

    Broker 1 leads pay-0.
    Broker 1 was the preferred leader (first of the replicas 1,2,3) and in sync.
    "
  `);
  // Time alone brings the preferred leader back, but that is not what the step teaches.
  await project.ok('kafka-lab lab start ./demo.md', 'kafka-lab lab goto 8', 'kafka-lab lab answer 1');
  await project.ok('kafka-lab clock advance 6m', 'kafka-lab assert "pay-0 leader 1"');
  expect(await project.run('kafka-lab lab check')).toMatchObject({ exitCode: 1 });
  await project.ok('kafka-lab lab quit');
  expect(await project.ok('kafka-lab learn')).toContain('kafka-lab lab start demo');
});

test.each([
  ['trainers.md', 'en'],
  ['trainers.ko.md', 'ko'],
])('the lesson of %s gives the question that the guide shows', async (name, language) => {
  const guide = readFileSync(new URL(`../../../../docs/guide/${name}`, import.meta.url), 'utf8');
  const [, lines, question] = /<<'END'\n(.*?)\nEND.*?```text\n(.*?)```/s.exec(guide)!;
  const { project, exitCode } = await recorded(lines!.split('\n'), new Project(), `--lang ${language}`);
  expect(exitCode).toBe(0);
  expect(project.read('demo.md')).toContain(question);
});
