import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { oneLine, TypedShell } from './verdict/prompt';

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
