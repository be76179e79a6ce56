import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import type { ProfileId } from '../../../src/base/profiles/profile';
import { profiles } from '../../../src/base/profiles/profiles';
import { english } from '../../../src/base/text/phrase';
import { atOnce, withoutWait } from '../../../src/base/waiting';
import { type ContainerSpec, containerNamed, containersOf } from '../../../src/sim/model/containers';
import {
  createContainers,
  killContainers,
  needsNewCluster,
  pauseContainers,
  removeContainers,
  startContainers,
  stopContainers,
  unpauseContainers,
} from '../../../src/sim/operations/containers';
import { createCluster } from '../../../src/storage/files/createCluster';
import { clusterFileIn } from '../../../src/storage/locations/clusterPaths';
import { ClusterSession } from '../../../src/storage/sessions/clusterSession';
import { openStore } from '../../../src/storage/store/sqliteStore';
import { ReplayShell } from '../../conformance/replayShell';

const folder = mkdtempSync(join(tmpdir(), 'containers-'));
const path = clusterFileIn(folder);
const shell = new ReplayShell();
afterAll(() => {
  shell.remove();
  rmSync(folder, { recursive: true });
});

const cause = { kind: 'command', words: ['docker'] } as const;
const projectWith = (containers: readonly ContainerSpec[]) => ({ name: 'shop', file: 'compose.yml', containers });
const namesOf = (containers: readonly ContainerSpec[]) => containers.map(({ name }) => name);

function container(name: string, program: ContainerSpec['program'], rest: Partial<ContainerSpec> = {}): ContainerSpec {
  return {
    name,
    service: name,
    hostName: name,
    image: 'image',
    aliases: [],
    ports: [],
    mounts: [],
    line: 1,
    program,
    ...rest,
  };
}

/** All brokers have the same ports and the same directory. Port 9092 is published as 19092, 29092 and so on. */
function broker(id: number, settings: Record<string, string>, rest: Partial<ContainerSpec> = {}): ContainerSpec {
  const properties = {
    'broker.id': String(id),
    listeners: 'IN://:7000,OUT://:9092',
    'advertised.listeners': `IN://k${id}:7000,OUT://localhost:${id}9092`,
    'listener.security.protocol.map': 'IN:PLAINTEXT,OUT:PLAINTEXT,RAFT:PLAINTEXT',
    'inter.broker.listener.name': 'IN',
    'log.dirs': '/data',
    ...settings,
  };
  const ports = [{ hostPort: Number(`${id}9092`), containerPort: 9092 }];
  return container(`k${id}`, { kind: 'kafka', properties, origins: {} }, { ports, ...rest });
}

const voters = 'controller.quorum.voters';
const kraft = (id: number, roles: string) => ({
  'node.id': String(id),
  'process.roles': roles,
  'controller.listener.names': 'RAFT',
});
const combined = (id: number, settings = {}, rest = {}) =>
  broker(
    id,
    {
      ...kraft(id, 'broker,controller'),
      listeners: 'IN://:7000,OUT://:9092,RAFT://:9093',
      [voters]: '1@k1:9093,2@k2:9093,3@k3:9093',
      ...settings,
    },
    rest,
  );
const single = (settings = {}, rest = {}) => combined(1, { [voters]: '1@k1:9093', ...settings }, rest);
const zooKeeper = (name: string, rest = {}) => container(name, { kind: 'zookeeper', port: 2182, dataDir: '/zk' }, rest);

function init(profile: ProfileId, containers: readonly ContainerSpec[]): void {
  const plan = { brokers: 0, controllers: 0, combined: false, brokerConfigs: {}, startMs: 1_767_225_600_000 };
  const choices = { profile: profiles[profile], seed: 1n, clock: 'manual', words: ['test'] } as const;
  createCluster(
    path,
    { ...plan, ...choices },
    () => 0,
    true,
    (session) => up(session, containers),
  );
}

function up(session: ClusterSession, containers: readonly ContainerSpec[]) {
  const creations = atOnce(createContainers(session, cause, projectWith(containers)));
  atOnce(startContainers(session, cause, namesOf(containers)));
  return [...creations.values()];
}

function inSession<T>(action: (session: ClusterSession) => T): T {
  const session = new ClusterSession(openStore(path), () => 0, undefined, cause.words);
  try {
    return action(session);
  } finally {
    session.close();
  }
}

const docker = (operation: typeof stopContainers, ...names: string[]) =>
  inSession((session) => atOnce(operation(session, cause, names) ?? withoutWait(undefined)));
const states = () => inSession((session) => session.read(containersOf).map(({ state }) => state));
const exitOf = (name: string) => {
  const exit = inSession((session) => session.read((view) => containerNamed(view, name)!.exit));
  return exit && `${exit.setting}: ${english(exit.reason)}`;
};

async function run(command: string, from = 'here'): Promise<string> {
  const { out, err } = await shell.run(`export KAFKA_LAB_HOME='${folder}' KAFKA_LAB_FROM=${from}; ${command}`);
  return [...out, ...err].join('\n');
}

async function prepare(command: string): Promise<void> {
  expect(await run(`${command} && echo succeeded`)).toMatch(/^succeeded$/m);
}
const topics = (server: string, options: string, from?: string) =>
  run(`kafka-topics --bootstrap-server ${server} ${options}`, from);
const create = (server: string, replicas = '1') =>
  topics(server, `--create --topic t --replica-assignment ${replicas}`);
const lists = async (server: string, from?: string) => (await topics(server, '--list', from)) === 't';

describe('containers with the same ports and directories', () => {
  it('each place reaches its own addresses', async () => {
    init('4.3-kraft', [combined(1), combined(2), combined(3), container('tools', { kind: 'tools' })]);
    expect(await create('localhost:19092', '1:2:3')).toBe('Created topic t.');
    expect(await lists('localhost:39092')).toBe(true);
    expect(await lists('localhost:9092')).toBe(false);
    expect(await lists('k1:7000')).toBe(false);
    expect(await lists('localhost:7000', 'container:k2')).toBe(true);
    expect(await lists('localhost:9092', 'container:k2')).toBe(false);
    expect(await lists('localhost:7000', 'container:tools')).toBe(false);
    expect(await lists('k3:7000', 'container:tools')).toBe(true);
    expect(
      await run('kafka-metadata-quorum --bootstrap-controller k2:9093 describe --status', 'container:k1'),
    ).toContain('CONTROLLER://k3:9093');
    expect(await topics('k1:7000', '--list', 'container:k9')).toContain('There is no container k9');
    expect(await run('kafka-lab broker add')).toContain('come from a compose file');
  });

  it('a stopped container has no name, and keeps its own disk', async () => {
    init('3.9-kraft', [combined(1), combined(2), combined(3)]);
    await create('localhost:19092', '1:2:3');
    docker(stopContainers, 'k3');
    expect(await topics('k3:7000', '--list', 'container:k1')).toContain('DNS resolution failed for k3');
    await prepare('kafka-lab produce t tea');
    const dump = 'kafka-dump-log --print-data-log --files /data/t-0/00000000000000000000.log';
    expect(await run(dump, 'container:k2')).toContain('payload: tea');
    expect(await run(dump, 'container:k3')).not.toContain('payload');
    docker(startContainers, 'k3');
    expect(await run(dump, 'container:k3')).toContain('payload: tea');
    expect(await run('kafka-lab log 3')).toContain('Kafka Server started');
  });

  it('all containers of a quorum stop and start together', async () => {
    init('4.3-kraft', [combined(1), combined(2), combined(3)]);
    await create('localhost:19092', '1:2:3');
    docker(pauseContainers, 'k1');
    docker(killContainers, 'k2');
    expect(states()).toEqual(['paused', 'exited', 'running']);
    docker(unpauseContainers, 'k1');
    docker(stopContainers, 'k1', 'k2', 'k3');
    expect(states()).toEqual(['exited', 'exited', 'exited']);
    docker(startContainers, 'k1', 'k2', 'k3');
    expect(await topics('localhost:29092', '--describe')).toMatch(/Isr: \d,\d,\d/);
  });

  it('a broker starts before its separate controller', async () => {
    const quorum = { [voters]: '9@tower:9093' };
    const properties = { ...kraft(9, 'controller'), ...quorum, listeners: 'RAFT://tower:9093', 'log.dirs': '/data' };
    const protocols = { 'listener.security.protocol.map': 'RAFT:PLAINTEXT' };
    const tower = container('tower', { kind: 'kafka', properties: { ...properties, ...protocols }, origins: {} });
    init('3.9-kraft', [broker(1, { ...kraft(1, 'broker'), ...quorum }), tower]);
    expect(await create('localhost:19092')).toBe('Created topic t.');
  });
});

describe('wrong settings', () => {
  it('a published port does not reach a listener on the localhost of a container', async () => {
    init('3.9-kraft', [single({ listeners: 'IN://:7000,OUT://localhost:9092,RAFT://:9093' })]);
    await topics('k1:7000', '--create --topic t', 'container:k1');
    expect(await lists('localhost:7000', 'container:k1')).toBe(true);
    expect(await lists('localhost:19092')).toBe(false);
  });

  it.each([
    [{ [voters]: '1@kafka:9093' }, `${voters}: kafka:9093 in ${voters} does not lead to controller 1`],
    [{ listeners: 'IN://k2:7000,OUT://:9092,RAFT://:9093' }, 'listeners: it cannot listen on k2'],
    [{ 'inter.broker.listener.name': 'NONE' }, 'NONE'],
  ])('%o ends the container', (settings, reason) => {
    init('3.9-kraft', [single(settings)]);
    expect(exitOf('k1')).toContain(reason);
  });

  it('brokers that advertise localhost to each other do not replicate', async () => {
    const wrong = (id: number) =>
      combined(id, { 'advertised.listeners': `IN://localhost:7000,OUT://localhost:${id}9092` });
    init('3.9-kraft', [1, 2, 3].map(wrong));
    await create('localhost:19092', '1:2:3');
    await prepare('kafka-lab produce t tea && kafka-lab clock advance 1m');
    expect(await topics('localhost:19092', '--describe')).toMatch(/Isr: 1\s/);
  });

  it('two containers cannot publish the same port', () => {
    const twin = container('web', { kind: 'other' }, { ports: [{ hostPort: 19_092, containerPort: 80 }] });
    expect(() => init('3.9-kraft', [single(), twin])).toThrow('port 19092 is already allocated to k1');
  });
});

describe('ZooKeeper', () => {
  const ensemble = [
    zooKeeper('z1', { ports: [{ hostPort: 12_181, containerPort: 2182 }] }),
    zooKeeper('z2'),
    zooKeeper('z3'),
  ];
  const connect = { 'zookeeper.connect': 'z1:2182,z2:2182' };

  it('an ensemble answers at each of its names', async () => {
    init('2.8-zk', [
      broker(1, { ...connect, 'broker.id': '-1' }),
      broker(2, { 'zookeeper.connect': 'localhost:2182' }),
      ...ensemble,
    ]);
    expect(exitOf('k2')).toBe(
      'zookeeper.connect: zookeeper.connect=localhost:2182 leads to no ZooKeeper from its container',
    );
    const ids = (address: string, from?: string) => run(`zookeeper-shell ${address} ls /brokers/ids`, from);
    expect(await ids('z3:2182', 'container:k1')).toContain('[1001]');
    expect(await ids('localhost:12181')).toContain('[1001]');
    expect(await ids('localhost:2181')).not.toContain('[1001]');
    expect(await run('kafka-lab log 1001')).toContain('started');
  });

  it('undo restarts a server, and a broker needs a majority', async () => {
    init('2.8-zk', [broker(1, connect), ...ensemble]);
    docker(stopContainers, 'z1');
    await prepare('kafka-lab undo');
    expect(states()).toEqual(['running', 'running', 'running', 'running']);
    docker(stopContainers, 'z1', 'z2', 'k1');
    docker(startContainers, 'k1');
    expect(exitOf('k1')).toContain('ZooKeeper is not running');
    docker(startContainers, 'k1', 'z2');
    expect(await create('localhost:19092')).toBe('Created topic t.');
  });
});

describe('volumes', () => {
  const needsNew = (spec: ContainerSpec) =>
    inSession((session) => session.read((view) => needsNewCluster(view, projectWith([spec]))));

  it('a replaced container keeps only the data in a volume', async () => {
    const volume = { mounts: [{ path: '/data', source: 'logs' }] };
    const edit = { 'num.partitions': '2' };
    init('3.9-kraft', [single()]);
    expect([needsNew(single({}, { line: 5 })), needsNew(single(edit))]).toEqual([false, true]);
    init('3.9-kraft', [single({}, volume)]);
    await create('localhost:19092');
    await prepare('kafka-lab produce t tea');
    expect(needsNew(single(edit, volume))).toBe(false);
    expect(inSession((session) => up(session, [single(edit, volume)]))).toEqual(['recreated']);
    docker(removeContainers, 'k1');
    expect(await run('kafka-lab broker start 1')).toContain('it has no container');
    expect(inSession((session) => up(session, [single(edit, volume)]))).toEqual(['created']);
    expect(await run('kafka-get-offsets --bootstrap-server localhost:19092 --topic t')).toBe('t:0:1');
    inSession((session) => atOnce(removeContainers(session, cause, ['k1'], { withVolumes: true })));
    expect(needsNew(single(edit, volume))).toBe(true);
  });
});
