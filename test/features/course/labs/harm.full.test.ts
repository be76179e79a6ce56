import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { oneLine, shellIn, TypedShell } from './verdict/prompt';

const server = '--bootstrap-server localhost:9092';
const alter = (words) => `kafka-configs ${server} --alter ${words}`;
const deleteOrders = `kafka-topics ${server} --delete --topic orders`;
const create = (topic, replicas = '1:2:3') =>
  `kafka-topics ${server} --create --topic ${topic} --replica-assignment ${replicas}`;
const deleteRecords = (topic) =>
  `echo '{"version":1,"partitions":[{"topic":"${topic}","partition":0,"offset":-1}]}' > all.json; ` +
  `kafka-delete-records ${server} --offset-json-file all.json`;
const moveTo = (replicas) =>
  `echo '{"version":1,"partitions":[{"topic":"orders","partition":0,"replicas":[${replicas}]}]}' > move.json; ` +
  `kafka-reassign-partitions ${server} --reassignment-json-file move.json --execute`;
const goal = create('done');

/** A lab whose only step asks for the topic "done". `orders` has an old record, and a minimum of 2. */
async function inOwnLab({ front = 'harmless: true', solution = [], rest = '', profile = '4.3-kraft' } = {}) {
  const shell = await TypedShell.open();
  const commands = [...solution, goal].map((command) => `$ ${command}\n`).join('');
  writeFileSync(
    join(shell.folder, 'work', 'own.md'),
    `---\nid: own\ntitle: Own\nminutes: 1\nprofiles: [${profile}]\nclock: script\n${front}\nsetup:
  - ${create('orders')} --config min.insync.replicas=2
  - ${create('empty')}
  - kafka-lab produce orders old\n---\n\n## 1. Task\n\nCreate done.\n
\`\`\`check\ntopic done exists\nno record lost\n\`\`\`\n\n### Solution\n\n\`\`\`console\n${commands}\`\`\`\n${rest}`,
  );
  await shell.type('kafka-lab lab start own.md --yes');
  return shell;
}

const verdictAfter = async (shell, ...commands) => oneLine(await shell.typeAll(...commands, goal));
const expire = (ms) => [alter(`--topic orders --add-config retention.ms=${ms}`), 'kafka-lab clock advance 20m'];
const restoreRetention = alter('--topic orders --delete-config retention.ms');

describe('lasting harm keeps a step open, and the verdict names it', () => {
  test.each([
    [
      [deleteOrders, create('orders')],
      `the topic orders was deleted. The cause: ${deleteOrders} Real Kafka has no way`,
    ],
    [[deleteRecords('orders')], 'records of orders-0 were deleted. The cause: kafka-delete-records'],
    [[...expire(1000), restoreRetention], 'Kafka removed records of orders because of retention.ms=1000'],
    [[moveTo('1,2')], 'orders-0 has fewer replicas: 2 instead of 3. The cause: kafka-reassign-partitions'],
    [[alter('--topic orders --add-config min.insync.replicas=1')], 'its min.insync.replicas is 1 instead of 2'],
    [[alter('--topic orders --add-config cleanup.policy=compact')], 'its cleanup.policy is compact instead of delete'],
    [[alter('--broker 2 --add-config log.retention.bytes=5')], 'its retention.bytes is 5 instead of -1'],
  ])('%j', async (commands, text) => {
    const shell = await inOwnLab();
    expect(await verdictAfter(shell, ...commands)).toContain(text);
    expect(await shell.type('check | cat; echo "exit $?"; kafka-lab lab check > /dev/null || echo open')).toContain(
      'open',
    );
    expect(await verdictAfter(shell, 'reset')).toContain('Step 1 is done');
  });

  test('with ZooKeeper too', async () => {
    const shell = await inOwnLab({ profile: '2.8-zk' });
    expect(await verdictAfter(shell, deleteOrders)).toContain('the topic orders was deleted');
  });

  test('the offered command repairs a default that is left off', async () => {
    const shell = await inOwnLab();
    await verdictAfter(
      shell,
      alter('--entity-type brokers --entity-default --add-config unclean.leader.election.enable=true'),
    );
    const { harms } = JSON.parse(await shell.type('kafka-lab lab check --format json | cat')).data.stuck;
    expect(harms[0]).toMatchObject({ kind: 'weaker-setting', topic: 'orders', isFinalInKafka: false });
    expect(await shell.type(harms[0].repair)).toContain('Step 1 is done');
  });

  test('undo forgets the harm, and harm after an undo into the set-up counts', async () => {
    const shell = await inOwnLab();
    expect(await verdictAfter(shell, 'undo 2', deleteOrders)).toContain('the topic orders was deleted');
    expect(await verdictAfter(shell, 'undo 2')).toContain('Step 1 is done');
  });
});

describe('these ways pass', () => {
  test.each([
    ['a scratch topic', [create('scratch'), `kafka-topics ${server} --delete --topic scratch`]],
    ['records of this step', ['kafka-lab produce empty new', deleteRecords('empty')]],
    ['a protection that is restored', [alter('--topic orders --add-config retention.ms=5'), restoreRetention]],
    ['replicas that come back', [moveTo('1,2'), moveTo('2,1,3')]],
    ['expiry under the old retention', ['kafka-lab clock advance 9d']],
  ])('%s', async (_, commands) => {
    expect(await verdictAfter(await inOwnLab(), ...commands)).toContain('Step 1 is done');
  });

  test('expiry under the retention of the solution, but not under a shorter one', async () => {
    const [asked] = expire(700_000);
    const shell = await inOwnLab({ solution: [asked] });
    expect(await verdictAfter(shell, ...expire(1000), asked)).toContain('because of retention.ms=1000');
    expect(await verdictAfter(shell, 'reset', ...expire(700_000))).toContain('Step 1 is done');
  });

  test('the harm of another solution', async () => {
    const shell = await inOwnLab({ rest: `\n\`\`\`other-solution\n${deleteOrders}\n${goal}\n\`\`\`\n` });
    expect(await shell.type('solution')).not.toContain('--delete');
    expect(await verdictAfter(shell, deleteOrders)).toContain('Step 1 is done');
  });

  test('an outage that has ended, with one sentence', async () => {
    const shell = await inOwnLab();
    const printed = await verdictAfter(shell, 'kafka-lab broker stop 2 3', 'kafka-lab broker start 2 3');
    expect(printed).toMatch(/users would have noticed that orders-0 had 1 of the 2 .* stop 2 3 .*Step 1 is done/);
  });

  test('any way in a lab without the rule, but no tick stands alone beside a deletion', async () => {
    const shell = await inOwnLab({ front: 'seed: 7' });
    expect(await verdictAfter(shell, deleteOrders)).toContain('Step 1 is done');
    await shell.typeAll('reset', deleteOrders);
    expect(oneLine(await shell.type('check'))).toMatch(
      /✓ .*lost.* Deleted records do not count as lost, but the topic orders/,
    );
  });
});

describe('a topic that refuses writes', () => {
  const front = 'harmless: true';
  const stopTwo = 'kafka-lab broker stop 2 3';

  test.each([
    [[stopTwo], `min.insync.replicas requires 2. The cause: ${stopTwo}`, 'kafka-lab broker start 2'],
    [['kafka-lab fault slow-follower 2 3'], 'a write to orders-0 waits for broker 2', 'kafka-lab fault clear'],
    [
      [alter('--topic orders --add-config max.message.bytes=100')],
      'orders-0 refuses a batch',
      alter('--topic orders --delete-config max.message.bytes'),
    ],
  ])('keeps the step open after %j, until it is repaired', async (commands, text, repair) => {
    const shell = await inOwnLab({ front });
    const printed = oneLine(await shell.typeAll(...commands, create('done', '1')));
    expect(printed).toContain(text);
    expect(printed).toContain('The step is done when orders accepts writes again');
    expect(await shell.type(repair)).toContain('Step 1 is done');
  });

  test.each([
    ['the solution ends that way too', { front, solution: [stopTwo] }, [stopTwo]],
    ['writes only wait for a follower', { front }, ['kafka-lab fault slow-follower 3']],
    ['it is my own, with a word of the lab as its name', { front }, [create('old', '3'), 'kafka-lab broker stop 3']],
  ])('passes if %s', async (_, lab, commands) => {
    expect(await verdictAfter(await inOwnLab(lab), ...commands)).toContain('Step 1 is done');
  });

  test('step 6.4 stays open under a minimum of 3', async () => {
    const shell = await shellIn(6, 4, alter('--topic orders --add-config min.insync.replicas=3'));
    await shell.typeAll('kafka-lab fault slow-follower 2', 'kafka-lab produce orders three --acks 1');
    expect(oneLine(await shell.type('kafka-lab clock advance 1m'))).toContain('orders refuses writes with acks=all');
  });

  test('step 4.4 stays open under a minimum of 2, and after a kill of the leader', async () => {
    const shell = await shellIn(4, 4, 'kafka-lab broker start 3');
    await shell.type(alter('--topic payments --add-config min.insync.replicas=2'));
    expect(oneLine(await shell.type('kafka-lab broker stop 1'))).toContain('payments refuses writes with acks=all');
    await shell.typeAll('reset', 'kafka-lab broker start 3');
    const commands = ['broker kill 1', 'clock advance 20s', 'broker start 1', 'broker stop 1'];
    expect(await shell.typeAll(...commands.map((each) => `kafka-lab ${each}`), 'check')).not.toContain('4 is done');
  });
});

describe('a risky setting passes with a warning, unless the solution leaves it too', () => {
  const unclean = 'unclean.leader.election.enable';
  test.each([
    [[alter('--broker 2 --add-config leader.replication.throttled.rate=9')], 'A throttle is left: leader.replication'],
    [
      [
        ...['orders', 'empty'].map((topic) => alter(`--topic ${topic} --add-config ${unclean}=false`)),
        alter(`--entity-type brokers --entity-default --add-config ${unclean}=true`),
      ],
      `${unclean}=true is left as the cluster's default`,
    ],
  ])('%j', async (commands, warning) => {
    const printed = await verdictAfter(await inOwnLab(), ...commands);
    expect(printed).toContain(warning);
    expect(printed).toContain('Step 1 is done');
    expect(await verdictAfter(await inOwnLab({ solution: commands }), ...commands)).not.toContain(' is left');
  });
});

test.each([
  [`kafka-topics ${server} --alter --topic orders --partitions 2`, 'orders got more partitions'],
  [alter('--topic orders --add-config delete.retention.ms=5'), 'its delete.retention.ms is 5 instead of 86400000'],
])('a harmless lab stays open after %s, unless its solution does so too', async (command, text) => {
  expect(await verdictAfter(await inOwnLab(), command)).toContain(text);
  const front = 'harmless: true';
  expect(await verdictAfter(await inOwnLab({ front }), command)).toContain(text);
  expect(await verdictAfter(await inOwnLab({ front, solution: [command] }), command)).toContain('Step 1 is done');
});
