import { afterAll, describe, expect, it } from 'vitest';
import { ReplayShell } from '../conformance/replayShell';

const shell = new ReplayShell();
afterAll(() => shell.remove());

/** Runs commands. Returns standard output and standard error as one line, because kafka-lab wraps long lines. */
async function outputOf(...commands: readonly string[]): Promise<string> {
  const { out, err } = await shell.run(commands.join(' && '));
  return [...out, ...err].join(' ').replace(/\s+/g, ' ');
}

async function prepare(...commands: readonly string[]): Promise<void> {
  expect(await shell.run(commands.join(' && '))).toMatchObject({ exitCode: 0 });
}

const configOptions = (...configs: readonly string[]) => configs.map((each) => `--broker-config '${each}'`).join(' ');
const init = (profile: string, rest = '') => `kafka-lab init --force --quiet --seed 7 --profile ${profile} ${rest}`;
const twoListeners = (internal: string, external: string, port = '{port}') =>
  configOptions(
    `listeners=INTERNAL://:29092,EXTERNAL://:${port}`,
    `advertised.listeners=INTERNAL://${internal}:29092,EXTERNAL://${external}`,
    'listener.security.protocol.map=INTERNAL:PLAINTEXT,EXTERNAL:PLAINTEXT,CONTROLLER:PLAINTEXT',
    'inter.broker.listener.name=INTERNAL',
  );
/** The usual listeners with Docker Compose: a container name for brokers, and localhost for clients on the host. */
const compose = twoListeners('kafka-{id}', 'localhost:{port}');
const topics = (server = 'localhost:9092') => `kafka-topics --bootstrap-server ${server}`;
const create = (server?: string) => `${topics(server)} --create --topic orders --replica-assignment 3:1:2`;
const restart = (...configs: readonly string[]) =>
  `kafka-lab broker stop 3 && kafka-lab broker start 3 ${configOptions(...configs)}`;

describe('host names', () => {
  const unknown = 'No resolvable bootstrap urls';

  it('a name that a broker binds is a machine that clients on this computer know', async () => {
    const names = configOptions(
      'listeners=PLAINTEXT://node{id}:9092',
      'advertised.listeners=PLAINTEXT://node{id}:9092',
    );
    expect(await outputOf(init('2.8-zk', names), create('node2:9092'))).toBe('Created topic orders.');
    expect(await outputOf('kafka-topics --zookeeper node3:2181 --list')).toBe('orders');
    expect(await outputOf(`${topics('node4:9092')} --list`)).toContain(unknown);
    expect(await outputOf(`KAFKA_LAB_FROM=outside ${topics('node1:9092')} --list`)).toContain(unknown);
  });

  it('the name of a container stays unknown, even if its broker binds it', async () => {
    const bound = configOptions('listeners=INTERNAL://kafka-{id}:29092,EXTERNAL://:{port}');
    expect(await outputOf(init('3.9-kraft', `${compose} ${bound}`), create('kafka-1:29092'))).toContain(unknown);
  });

  it('a given name is this computer, also after a reset and in an export', async () => {
    const advertised = configOptions('advertised.listeners=PLAINTEXT://master:{port}');
    await prepare(init('3.9-kraft', `${advertised} --host-name other Master`), 'kafka-lab reset --yes');
    await prepare(restart('listeners=PLAINTEXT://master:9094'), create('other:9094'), 'kafka-lab export names.lab');
    await prepare(init('3.9-kraft'), 'kafka-lab import names.lab --force');
    expect(await outputOf(`${topics('master:9092')} --describe`)).toContain('Leader: 3 Replicas: 3,1,2 Isr: 3,1,2');
    expect(await outputOf(`KAFKA_LAB_FROM=inside ${topics('master:9092')} --list`)).toContain(unknown);
  });
});

// KAFKA_LAB_FROM says where a client runs: here (on the brokers' host, the default), inside their network, or outside.
describe('two listeners', () => {
  it.each(['2.8-zk', '4.3-kraft --combined'])('%s: clients here and inside use the same brokers', async (profile) => {
    const read = 'kafka-console-consumer --topic orders --from-beginning --max-messages 1 --bootstrap-server';
    await prepare(
      init(profile, compose),
      create(),
      'kafka-lab broker add',
      'KAFKA_LAB_FROM=inside kafka-lab produce orders tea',
    );
    expect(await outputOf(`${read} localhost:9095`)).toMatch(/^tea/);
    expect(await outputOf(`KAFKA_LAB_FROM=inside ${read} kafka-4:29092`)).toMatch(/^tea/);
    expect(await outputOf(`KAFKA_LAB_FROM=inside ${topics('kafka-1:9092')} --list`)).toContain(
      'Connection to node 2 (localhost/127.0.0.1:9093) could not be established',
    );
    expect(await outputOf('kafka-lab status')).toContain('is healthy.');
  });

  it('Kubernetes pods with equal ports are reached through their NodePorts', async () => {
    await prepare(init('3.9-kraft', twoListeners('k-{id}.brokers.kafka.svc', 'kafka.example.com:3000{id}', '9094')));
    expect(await outputOf(`KAFKA_LAB_FROM=outside ${create('kafka.example.com:30002')}`)).toBe('Created topic orders.');
    expect(await outputOf('KAFKA_LAB_FROM=outside kafka-lab produce orders tea')).toBe('Wrote 1 record to orders');
    expect(await outputOf(`KAFKA_LAB_FROM=inside ${topics('k-1.brokers.kafka.svc:29092')} --list`)).toBe('orders');
  });

  it('a leader without the listener of the client counts as no leader', async () => {
    await prepare(init('3.9-kraft', compose), restart('advertised.listeners=INTERNAL://kafka-3:29092'), create());
    expect(await outputOf(`${topics()} --describe`)).toContain('Leader: none');
    expect(await outputOf('kafka-lab status')).toContain('it advertises no address for the listener EXTERNAL');
  });
});

describe('a wrong address', () => {
  it('of the inter-broker listener shrinks the ISR until it is corrected, also after fault clear', async () => {
    const advertise = (host: string) => `advertised.listeners=INTERNAL://${host}:29092,EXTERNAL://localhost:9094`;
    await prepare(init('4.3-kraft', compose), restart(advertise('kafak-3')), create());
    await prepare('kafka-lab produce orders tea --acks 1', 'kafka-lab fault clear; kafka-lab clock advance 1m');
    expect(await outputOf('kafka-lab status')).toContain(
      'Brokers get a wrong address for broker 3: it advertises kafak-3',
    );
    expect(await outputOf('kafka-lab explain orders-0')).toMatch(
      /orders-0 is under-replicated.*Why Broker 3 has a wrong address: it advertises kafak-3:29092/,
    );
    await prepare(restart(advertise('kafka-3')), 'kafka-lab settle');
    expect((await shell.run("kafka-lab assert 'orders-0 isr 1,2,3' && kafka-lab verify")).exitCode).toBe(0);
  });

  it('makes a producer try about once a second', async () => {
    await prepare(
      init('3.9-kraft', compose),
      restart('advertised.listeners=INTERNAL://kafka-3:29092,EXTERNAL://no:9094'),
      create(),
    );
    const write = 'kafka-console-producer --bootstrap-server localhost:9092 --topic orders';
    const log = await outputOf(`echo tea | ${write} --producer-property delivery.timeout.ms=8000`);
    // The recorded producers tried 12 or 13 times.
    expect(log.match(/Error connecting to node no:9094/g)).toHaveLength(12);
    expect(log.match(/Temporary failure in name resolution/g)).toHaveLength(1);
  });

  it('of the controller stops only the calls that go to the controller, with ZooKeeper', async () => {
    const alter = 'kafka-configs --bootstrap-server localhost:9092 --alter --broker 1 --add-config';
    await prepare(init('3.9-zk'), create(), `${alter} advertised.listeners=PLAINTEXT://localhost:9099`);
    expect(await outputOf(`${topics('localhost:9093')} --list`)).toBe('orders');
    expect(await outputOf(`${topics('localhost:9093')} --delete --topic orders`)).toContain('Call: deleteTopics');
  });

  it('and a cut link are explained for each place and broker', async () => {
    await prepare(init('4.3-kraft', compose), 'kafka-lab fault cut 1 3');
    const page = await outputOf('kafka-lab explain broker 3');
    expect(page).toContain('(KAFKA_LAB_FROM=here): yes, at localhost:9094');
    expect(page).toContain('(KAFKA_LAB_FROM=outside): no, it advertises localhost:9094 for EXTERNAL');
    expect(page).toContain('Broker 1: no, the link is cut Broker 2: yes, at kafka-3:29092');
    expect(page).toContain('kafka-lab fault clear');
  });
});

it('each mistake prints one error line and changes nothing', async () => {
  const before = await outputOf(init('3.9-zk'), 'kafka-lab broker stop 3', 'kafka-lab broker config 3');
  const start = (line: string) => `kafka-lab broker start 3 ${configOptions(line)}`;
  for (const [command, message] of [
    [`KAFKA_LAB_FROM=moon ${topics()} --list`, 'KAFKA_LAB_FROM must be here, inside or outside'],
    [start('listeners=PLAINTEXT://:9093'), 'port 9093 is taken by node 2'],
    [start('listeners=PLAINTEXT://kafka-2:9094'), 'it cannot listen on kafka-2'],
    [start('listeners=OTHER://:9094'), 'No security protocol defined for listener OTHER'],
    [start('advertised.listeners=PLAINTEXT://localhost:9092'), 'already registered by broker 1'],
    [start('advertised.listener=x'), 'is not a setting of brokers'],
    [start('broker.id=9'), 'cannot change broker.id'],
    [init('3.9-zk', configOptions('listeners=PLAINTEXT://:9092')), '{id} and {port}'],
    ['kafka-lab explain broker 9', 'There is no broker 9'],
  ] as const)
    expect(await shell.run(command), command).toMatchObject({ exitCode: 1, err: [expect.stringContaining(message)] });
  expect(await outputOf('kafka-lab broker config 3')).toBe(before);
});
