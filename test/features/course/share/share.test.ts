import { randomBytes } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { currentHost } from '../../../../src/host/host';
import { failed } from '../../../uncheckedFailures';
import { server, User } from './user';

const createOrders = `kafka-topics ${server} --create --topic orders --partitions 2 --replication-factor 2`;
const events = 'kafka-lab events --format json';
const consumeOrders = `kafka-console-consumer ${server} --topic orders`;
const readOrders = `${consumeOrders} --from-beginning --timeout-ms 1000 --property print.timestamp=true`;
const usualNotes =
  'To open it, paste it into the page kafka-lab.html, or run: kafka-lab open LINK\n' +
  'The link contains your commands, with their records and the files that they read.\n';

/** Shares the sender's cluster, and checks that another user gets the same history. */
async function expectSameCluster(sender: User): Promise<User> {
  const { stdout: link, stderr } = await sender.run('kafka-lab share');
  expect(stderr).toBe(usualNotes);
  expect(link).toMatch(/^kafka-lab\.html#kl1x[0-9A-Za-z]+\n$/);
  const receiver = new User();
  expect(await receiver.run('kafka-lab open - --yes', { input: link })).toMatchObject({ stderr: '', exitCode: 0 });
  expect(await receiver.ok(events)).toBe(await sender.ok(events));
  return receiver;
}

function changeFile(user: User, sql: string): void {
  currentHost().databases.open(user.file).exec(sql).close();
}

describe('a link gives the same cluster', () => {
  test.each(['--seed 7 --profile 2.8-zk --first-id 0', '--profile 4.3-kraft --broker-config broker.rack=r{id}'])(
    'after producers, consumers and a reassignment, with init %s',
    async (options) => {
      const sender = new User();
      await sender.ok(`kafka-lab init ${options}`, createOrders);
      await sender.run(`kafka-console-producer ${server} --topic orders`, { input: 'a\n주문\n' });
      await sender.run(`kafka-console-producer ${server} --topic orders`, { input: Uint8Array.of(0xff, 0, 10) });
      expect(
        await sender.run(`kafka-console-consumer ${server} --topic orders --group g --from-beginning`),
      ).toMatchObject({ exitCode: 130 });
      sender.write('plan.json', '{"version":1,"partitions":[{"topic":"orders","partition":0,"replicas":[2,1]}]}');
      await sender.ok(`kafka-reassign-partitions ${server} --execute --reassignment-json-file plan.json`);
      sender.write('plan.json', 'changed later');
      await sender.ok('kafka-lab broker kill 2', 'kafka-lab settle');
      const receiver = await expectSameCluster(sender);
      await expectSameCluster(receiver);
      const records = await receiver.ok(readOrders);
      expect(records).toContain('주문');
      expect(records).toBe(await sender.ok(readOrders));
    },
  );

  test('if the live clock moves only while a consumer reads', async () => {
    const sender = new User();
    await sender.ok('kafka-lab init --clock live', createOrders, 'kafka-lab produce orders one');
    // The clock moves at each look until the consumer waits, and then stands still.
    let [nowMs, stepMs] = [Date.now(), 1];
    const clock = vi.spyOn(Date, 'now').mockImplementation(() => (nowMs += stepMs));
    onTestFinished(() => clock.mockRestore());
    const sleep = async (ms) => {
      if (ms === 0) return undefined;
      stepMs = 0;
      return 130;
    };
    expect(await sender.run(`${consumeOrders} --group g --from-beginning`, { sleep })).toMatchObject({ exitCode: 130 });
    await expectSameCluster(sender);
  });

  test("without the login in a client's file", async () => {
    const sender = new User();
    const login = ['sasl.jaas.config=Module required \\', '  password="one-s3cret";', 'ssl.key.password : two-s3cret'];
    sender.write('client.properties', [...login, 'client.id=kept', ''].join('\r\n'));
    await sender.ok('kafka-lab init', `${createOrders} --command-config client.properties`);
    const stored = readFileSync(sender.file, 'latin1');
    expect(stored).toContain('client.id=kept');
    expect(stored).not.toContain('s3cret');
    const receiver = new User();
    await receiver.ok(`kafka-lab open --yes ${await sender.link()}`);
    expect(await receiver.ok(events)).toBe(await sender.ok(events));
  });

  test('after undo, redo, snapshot restore, compact and import', async () => {
    const sender = new User();
    await sender.ok('kafka-lab init --clock live', createOrders, 'kafka-lab produce orders gone', 'kafka-lab undo');
    await sender.ok('kafka-lab broker stop 1', 'kafka-lab undo', 'kafka-lab redo', 'kafka-lab snapshot save one');
    await sender.ok('kafka-lab produce orders gone', 'kafka-lab snapshot restore one', 'kafka-lab produce orders kept');
    await sender.ok('kafka-lab compact', 'kafka-lab export a.klab', 'kafka-lab import --force a.klab');
    await expectSameCluster(sender);
    const { stdout } = failed(await new User().run(`kafka-lab open ${await sender.link()}`));
    expect(stdout).toContain('produce orders kept');
    expect(stdout).not.toContain('gone');
  });

  test('if a consumer ran while other commands did', async () => {
    const sender = new User();
    await sender.ok('kafka-lab init --seed 1', createOrders);
    const meanwhile = ['kafka-lab produce orders a b', 'kafka-lab broker stop 3', 'kafka-lab produce orders c'];
    let polls = 0;
    const sleep = async (ms: number) => {
      if (ms === 0 || ++polls % 20 !== 0) return undefined;
      const line = meanwhile.shift();
      return line === undefined ? 130 : void (await sender.ok(line));
    };
    const consumer = await sender.run(`kafka-console-consumer ${server} --topic orders --group g`, { sleep });
    expect(consumer.stderr).toContain('a total of 3 messages');
    const receiver = await expectSameCluster(sender);
    const describeGroup = `kafka-consumer-groups ${server} --describe --group g`;
    expect(await receiver.ok(describeGroup)).toBe(await sender.ok(describeGroup));
  });

  test('inside a lab', async () => {
    const sender = new User();
    await sender.ok('kafka-lab lab start 17 --seed 2', 'kafka-lab clock advance 1m');
    await expectSameCluster(sender);
  });

  test('after a migration, and with nodes from server.properties', async () => {
    const sender = new User();
    await sender.ok('kafka-lab init --profile 3.9-zk --seed 1', createOrders);
    const properties = await sender.ok('kafka-lab broker config 3');
    const ofBroker = (id: number) =>
      properties
        .replace(/id=3$/m, `id=${id}`)
        .replace('data-3', `data-${id}`)
        .replaceAll('9094', `909${id + 1}`);
    sender.write('4.properties', ofBroker(4));
    sender.write('5.properties', ofBroker(5));
    await sender.ok('kafka-lab broker add --properties 4.properties', 'kafka-server-start 5.properties');
    await sender.ok('kafka-lab migrate next', 'kafka-lab migrate next');
    await expectSameCluster(sender);
  });

  test.each(['manual', 'live'])('as when format 1 was new, with a %s clock', async (clock) => {
    const fact = (suffix: string) =>
      readFileSync(join(import.meta.dirname, 'facts', `format1-${clock}.${suffix}`), 'utf8');
    const receiver = new User();
    // Without a warning, the check in the link has passed.
    expect(await receiver.run('kafka-lab open - --yes', { input: fact('link') })).toMatchObject({ stderr: '' });
    expect(await receiver.ok(`kafka-topics ${server} --describe --topic orders`)).toBe(fact('txt'));
  });

  test.each([
    ['two-groups', `kafka-consumer-groups ${server} --describe --all-groups`],
    ['cancelled-move', `kafka-topics ${server} --describe --topic orders`],
  ])('as in release 1.2.0, in which a command had another effect: %s', async (name, describeCommand) => {
    const fact = (suffix: string) => readFileSync(join(import.meta.dirname, 'facts', `${name}.${suffix}`), 'utf8');
    const receiver = new User();
    expect(await receiver.run('kafka-lab open - --yes', { input: fact('link') })).toMatchObject({ stderr: '' });
    expect(await receiver.ok('kafka-lab verify', describeCommand)).toBe(fact('txt'));
    await expectSameCluster(receiver);
  });
});

describe('share', () => {
  test('takes the address from the option or the environment', async () => {
    const user = new User();
    await user.ok('kafka-lab init');
    const environment = { KAFKA_LAB_SITE: 'https://example.org/lab/' };
    const answer = await user.run('kafka-lab share', { environment });
    expect(answer.stdout).toMatch(/^https:\/\/example\.org\/lab\/#kl1x/);
    expect(answer.stderr).not.toContain('To open it');
    expect((await user.run('kafka-lab share --site file:///a.html', { environment })).stdout).toMatch(
      /^file:\/\/\/a.html#/,
    );
    expect(await user.run('kafka-lab share --site example.org')).toMatchObject({ stdout: '', exitCode: 2 });
  });

  test('warns of a password only if a record has it', async () => {
    const user = new User();
    const alter = `kafka-configs ${server} --alter --entity-name 1 --entity-type`;
    user.write('a.properties', '# x\nlistener.name.plaintext.ssl.key.password=x\nvault.pin=1\n');
    await user.ok('kafka-lab init --seed 1 --broker-config ssl.key.password=x', createOrders);
    await user.ok(`${alter} users --add-config 'SCRAM-SHA-256=[password=x]'`);
    await user.ok(`${alter} brokers --add-config-file a.properties`, 'kafka-lab produce orders secret');
    await expectSameCluster(user);
    await user.ok('kafka-lab produce orders password=x');
    expect((await user.run('kafka-lab share')).stderr).toBe(
      `${usualNotes}It seems to contain a password. Everybody who gets the link can read it.\n`,
    );
  });

  test('does not warn of the passwords of a compose file, which the link lacks', async () => {
    const user = new User();
    const variables = 'KAFKA_SSL_KEY_PASSWORD: "", KAFKA_SSL_KEYSTORE_PASSWORD: x, KAFKA_MY_SECRET: x';
    user.write('compose.yml', `services:\n  kafka:\n    image: apache/kafka:4.3.1\n    environment: {${variables}}\n`);
    await user.run('kafka-lab init --seed 1 --compose compose.yml');
    await user.run('docker compose up -d --force-recreate');
    expect(await user.run('kafka-lab share')).toMatchObject({ stderr: usualNotes, exitCode: 0 });
  });

  test('says if only the history differs', async () => {
    const user = new User();
    await user.ok('kafka-lab init --seed 1', createOrders);
    changeFile(user, 'UPDATE record SET time_ms = time_ms + 1');
    expect((await user.run('kafka-lab share')).stderr).toContain('Some times, ids or events in the history differ.');
  });

  test('adds the state of the random generator if the replay needs it', async () => {
    const user = new User();
    await user.ok('kafka-lab init --seed 1');
    changeFile(user, "UPDATE meta SET value = '12345' WHERE name = 'chance'");
    await user.ok(`kafka-topics ${server} --create --topic orders --partitions 20 --replication-factor 2`);
    await expectSameCluster(user);
  });

  const produce = (user: User, input: string) => user.run(`kafka-console-producer ${server} --topic orders`, { input });
  const refusals: Readonly<Record<string, (user: User) => unknown>> = {
    'the link would have': (user) => produce(user, randomBytes(30_000).toString('hex')),
    'their input have more than 500000 bytes': (user) => produce(user, `${'x'.repeat(999)}\n`.repeat(600)),
    'its commands give another cluster': (user) =>
      changeFile(user, "UPDATE step SET data = replace(data, 'orders', 'o')"),
    'real clients have changed it': (user) =>
      changeFile(user, `UPDATE step SET data = '{"words":["kafka-lab","serve"]}'`),
    'it is an imported cluster': async (user) => {
      user.write('topics.txt', await user.ok(`kafka-topics ${server} --describe`));
      await user.ok('kafka-lab init --force --like topics.txt');
    },
  };
  test.each(Object.keys(refusals))('offers an export if %s', async (reason) => {
    const user = new User();
    await user.ok('kafka-lab init --seed 1', createOrders);
    await refusals[reason]!(user);
    const answer = await user.run('kafka-lab share');
    expect(answer).toMatchObject({ stdout: '', stderr: expect.stringContaining(reason), exitCode: 1 });
    expect(answer.stderr).toMatch(/^No link can hold this cluster: .*: kafka-lab export cluster\.klab\n$/);
  });

  test('works again after undo of an input that was too large', async () => {
    const user = new User();
    await user.ok('kafka-lab init --seed 1', createOrders);
    await produce(user, `${'x'.repeat(999)}\n`.repeat(600));
    await user.ok('kafka-lab undo');
    await expectSameCluster(user);
  });

  test('a file of layout 10 without steps keeps working, and only share refuses it', async () => {
    const user = new User();
    await user.ok('kafka-lab init --seed 1');
    changeFile(user, "DROP TABLE step; DELETE FROM meta WHERE name = 'steps'; PRAGMA user_version = 10");
    await user.ok(createOrders, 'kafka-lab verify', 'kafka-lab export a.klab', 'kafka-lab import --force a.klab');
    expect((await user.run('kafka-lab share')).stderr).toContain('an older kafka-lab created it');
  });
});

test('share names the variables whose values a compose file has brought into the link', async () => {
  const user = new User();
  user.write('.env', 'RACK=made-up-$MY_TOKEN\nUNUSED=made-up-too\n');
  user.write(
    'compose.yml',
    `services:
  kafka:
    image: wurstmeister/kafka
    ports: ['9092:9092']
    environment:
      KAFKA_ZOOKEEPER_CONNECT: zookeeper:2181
      KAFKA_ADVERTISED_HOST_NAME: localhost
      KAFKA_BROKER_RACK: $RACK
      KAFKA_SSL_KEY_PASSWORD: $MY_PASSWORD
  zookeeper:
    image: zookeeper
`,
  );
  const environment = { MY_TOKEN: 'qq123', MY_PASSWORD: 'zz456' };
  expect(await user.run('kafka-lab init --compose compose.yml', { environment })).toMatchObject({ exitCode: 0 });
  expect((await user.run('kafka-lab share')).stderr).toContain('variables of your compose file: MY_TOKEN, RACK\n');
});
