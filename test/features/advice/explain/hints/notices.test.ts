import { appendFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { terminalFolder } from '../terminalFolder';

const server = '--bootstrap-server localhost:9092';
const notice = (pattern: string) => [expect.stringMatching(new RegExp(`${pattern}.* That does not happen here`))];

it('each step that Kafka would refuse gets one notice, but only on a terminal', async () => {
  const { folder, succeed, write, data } = terminalFolder();
  const hints = async (line: string, options = {}) => (await succeed(line, options)).hints;
  await succeed('kafka-lab init --seed 1 --kafka-home');
  const listeners = 'PLAINTEXT://localhost:9092,SSL://localhost:9094,SASL_PLAINTEXT://localhost:9095';
  appendFileSync(
    join(folder, 'config', 'server.properties'),
    `listeners=${listeners},CONTROLLER://:9093\nadvertised.listeners=${listeners}\n` +
      'authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer\n',
  );
  await succeed('kafka-storage format --standalone -c config/server.properties -t MkU3OEVBNTcwNTJENDM2Qg');
  expect(await hints('kafka-server-start -daemon config/server.properties')).toEqual([
    expect.stringContaining('To kill it'),
    ...notice('keystore.*JAAS.*ACLs'),
  ]);
  await succeed(`kafka-topics ${server} --create --topic t`);

  const onSslPort = 'kafka-topics --bootstrap-server localhost:9094 --list';
  expect(await hints(onSslPort)).toEqual(notice('it uses PLAINTEXT, but the listener needs SSL'));
  expect(await succeed(onSslPort, { isTerminal: false })).toMatchObject({ out: 't\n', err: '' });
  expect(await hints('kafka-broker-api-versions --bootstrap-server localhost:9094')).toEqual(notice('needs SSL'));
  expect((await hints(onSslPort.replace('9094', '9094,localhost:9092'))).join()).not.toContain('needs SSL');
  write('sasl.properties', 'security.protocol=SASL_PLAINTEXT', 'sasl.jaas.config=wrong');
  const produce = 'kafka-console-producer --bootstrap-server localhost:9095 --topic t --command-config sasl.properties';
  expect(await hints(produce, { input: 'a\n' })).toEqual(notice('wrong user, password.*ACLs'));
  expect(await hints(`kafka-acls ${server} --add --deny-principal User:* --topic t`)).toEqual(notice('ACLs'));
  const consume = `kafka-console-consumer ${server} --topic t --from-beginning --max-messages 1`;
  expect(await hints(consume)).toEqual(notice('ACLs'));
  expect(await hints('kafka-lab produce t b')).toEqual(notice('ACLs'));

  expect((await data('kafka-lab status')).notEnforced.map(({ name }) => name)).toEqual([
    'User:*',
    'SSL',
    'SASL_PLAINTEXT',
    'authorizer.class.name',
  ]);
  expect((await succeed('kafka-lab status', { isTerminal: false })).out).toContain('not enforced');
});

it('a secured ZooKeeper answers at its secure port, and each of its clients gets a notice', async () => {
  const { folder, succeed, data } = terminalFolder();
  const hints = async (line: string) => (await succeed(line)).hints;
  await succeed('kafka-lab init --seed 1 --kafka-home --profile 2.8-zk');
  appendFileSync(join(folder, 'config', 'zookeeper.properties'), 'secureClientPort=2182\nssl.keyStore.password=x\n');
  appendFileSync(
    join(folder, 'config', 'server.properties'),
    'zookeeper.connect=localhost:2182\nlisteners=SSL://:9092\n',
  );
  appendFileSync(join(folder, 'config', 'server.properties'), 'security.inter.broker.protocol=SSL\n');
  expect(await hints('zookeeper-server-start -daemon config/zookeeper.properties')).toEqual(notice('its keystore'));
  await succeed('kafka-server-start -daemon config/server.properties');
  expect((await succeed('zookeeper-shell localhost:2182 ls /brokers/ids')).out).toContain('[0]');
  expect(await hints('zookeeper-shell localhost:2182 ls /')).toEqual(notice('A secured ZooKeeper'));
  const create = 'kafka-topics --zookeeper localhost:2181 --create --topic t --replica-assignment 0';
  expect(await hints(create)).toEqual(notice('ACLs of its znodes'));
  const offsets = 'kafka-run-class kafka.tools.GetOffsetShell --broker-list localhost:9092 --topic t';
  expect(await hints(offsets)).toEqual(notice('needs SSL'));
  const acl = 'kafka-acls --authorizer-properties zookeeper.connect=localhost:2182 --add --allow-principal User:a';
  expect(await hints(`${acl} --topic t`)).toEqual(notice('If the brokers had authorizer.class.name'));
  const { notEnforced } = await data('kafka-lab status');
  expect(notEnforced.filter(({ of }) => of === 'ZooKeeper').map(({ name }) => name)).toEqual([
    'secureClientPort',
    'ssl.*',
  ]);

  const link = /\S{100,}/.exec((await succeed('kafka-lab share', { isTerminal: false })).out)![0];
  const other = terminalFolder();
  await other.succeed(`kafka-lab open --yes ${link}`);
  expect((await other.succeed('zookeeper-shell localhost:2182 ls /brokers/ids')).out).toContain('[0]');
});

it('a class of Kafka that is not simulated differs from an unknown one', async () => {
  const { succeed, run, data } = terminalFolder();
  await succeed('kafka-lab init --seed 1');
  expect(await data('kafka-lab status')).not.toHaveProperty('notEnforced');
  const demo = 'kafka-run-class org.apache.kafka.streams.examples.wordcount.WordCountDemo';
  expect(await run(demo)).toMatchObject({ exitCode: 1, err: expect.stringContaining('is not simulated') });
  expect((await run(`${demo}s`)).err).toContain('ClassNotFoundException');
});

it.each(['2.8-zk', '4.3-kraft'])('%s: status and explain say that groups cannot commit', async (profile) => {
  const { succeed, run, data } = terminalFolder();
  await succeed(`kafka-lab init --seed 1 --profile ${profile}`);
  await succeed(`kafka-topics ${server} --create --topic t --replica-assignment 1`);
  await succeed('kafka-lab produce t a');
  await succeed(`kafka-console-consumer ${server} --topic t --group g --from-beginning --max-messages 1`);
  await succeed(`kafka-configs ${server} --alter --topic __consumer_offsets --add-config min.insync.replicas=3`);
  expect((await succeed('kafka-lab status')).out).toContain('is healthy.');
  await succeed('kafka-lab broker stop 3');
  await run(`kafka-consumer-groups ${server} --group g --topic t --reset-offsets --to-earliest --execute`);
  expect((await succeed(`kafka-consumer-groups ${server} --group g --describe`)).out).toMatch(/ t +0 +1 +1 /);
  const { groups, internalTopicTraps } = await data('kafka-lab status');
  expect(groups).toMatchObject([{ cannotCommit: true }]);
  expect(internalTopicTraps).toEqual([{ kind: 'cannot-commit', topic: '__consumer_offsets', partitions: 50 }]);
  expect((await succeed('kafka-lab status', { isTerminal: false })).out).toContain('cannot commit');
  expect((await succeed('kafka-lab explain g')).out).toContain('cannot join or commit');
});

it('status names the trap of a grown offsets topic', async () => {
  const { succeed, data } = terminalFolder();
  await succeed('kafka-lab init --seed 1 --profile 3.9-kraft');
  await succeed(`kafka-topics ${server} --create --topic t`);
  await succeed('kafka-lab produce t a');
  await succeed(`kafka-console-consumer ${server} --topic t --group g --from-beginning --max-messages 1`);
  await succeed(`kafka-topics ${server} --alter --topic __consumer_offsets --partitions 60`);
  expect((await data('kafka-lab status')).internalTopicTraps).toMatchObject([{ kind: 'grown', partitions: 60 }]);
  expect((await succeed('kafka-lab status')).out).not.toContain('is healthy.');
});

it('explain says what it does not know', async () => {
  const { succeed, write } = terminalFolder();
  write('saved.txt', '\tTopic: t\tPartition: 0\tLeader: none\tReplicas: 1,2,3\tIsr: 1');
  await succeed('kafka-lab init --seed 1 --like saved.txt');
  const { out } = await succeed('kafka-lab explain t-0 --all');
  expect(out).toContain('An imported cluster does not know which records the real disks have');
  expect(out).not.toContain('No controller is active');
});
