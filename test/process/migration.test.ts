import { afterAll, describe, expect, test } from 'vitest';
import { failed } from '../uncheckedFailures';
import { Sandbox } from './sandbox';

const sandbox = new Sandbox();
afterAll(() => sandbox.remove());

const lastLine = (text: string) => text.trimEnd().split('\n').at(-1);
const znode = (path: string) => lastLine(sandbox.run(`zookeeper-shell localhost:2181 get ${path}`).stdout);
const describeTopic = () =>
  sandbox.run('kafka-topics --bootstrap-server localhost:9092 --describe --topic orders').stdout;
/** The lines of `kafka-lab verify`, except those for invariants that hold. */
const violations = () =>
  sandbox
    .run('kafka-lab verify')
    .stdout.split('\n')
    .filter((line) => line !== '' && !line.startsWith('holds'));

describe('the migration from ZooKeeper to KRaft', () => {
  test('runs in phases, which can be reversed until the last one', () => {
    sandbox.run('kafka-lab init --profile 3.9-zk --seed 1');
    sandbox.run('kafka-topics --bootstrap-server localhost:9092 --create --topic orders --replica-assignment 1:2:3');
    const id = /TopicId: (\S+)/.exec(describeTopic())![1]!;

    for (const phase of ['controllers-provisioned', 'brokers-in-migration-mode', 'dual-write'])
      expect(sandbox.run('kafka-lab migrate next').stdout).toMatch(new RegExp(`^${phase}: `));
    expect(znode('/controller')).toMatch(/"brokerid":101,.*"kraftControllerEpoch":4/);
    expect(znode('/migration')).toContain('"kraft_controller_id":101');

    sandbox.run('kafka-lab migrate next');
    expect(lastLine(sandbox.run('zookeeper-shell localhost:2181 ls /brokers/ids').stdout)).toBe('[]');
    expect(sandbox.run('kafka-metadata-quorum --bootstrap-server localhost:9092 describe --status').stdout).toMatch(
      /LeaderId: +101/,
    );
    expect(violations()).toEqual([]);

    expect(sandbox.run('kafka-lab migrate rollback').exitCode).toBe(0);
    expect(znode('/controller')).toContain('"kraftControllerEpoch":-1');
    expect(describeTopic()).toContain(id);
    expect(violations()).toEqual([]);

    for (let phase = 1; phase <= 5; phase++) sandbox.run('kafka-lab migrate next');
    expect(sandbox.run('kafka-lab status').stdout).toContain('Kafka 3.9.2 (KRaft)');
    expect(describeTopic()).toContain(id);
    expect(sandbox.run('zookeeper-shell localhost:2181 ls /').stderr).toContain(
      'KeeperErrorCode = ConnectionLoss for /',
    );
    expect(sandbox.run('kafka-lab migrate rollback')).toMatchObject({
      exitCode: 1,
      stderr: 'The migration is finished: you cannot go back to ZooKeeper\n',
    });
    expect(violations()).toEqual([]);
  });

  test('is refused for clusters other than 3.9 with ZooKeeper', () => {
    for (const profile of ['2.8-zk', '3.9-kraft', '4.3-kraft']) {
      sandbox.run(`kafka-lab init --force --profile ${profile} --seed 1`);
      expect(sandbox.run('kafka-lab migrate next')).toMatchObject({ exitCode: 1, stdout: '' });
    }
  });
});

test("in dual-write, a refused topic gets KRaft's message, and unclean elections wait for the periodic check", () => {
  const servers = '--bootstrap-server localhost:9092';
  sandbox.run('kafka-lab init --force --profile 3.9-zk --seed 1 --clock manual');
  sandbox.run(`kafka-topics ${servers} --create --topic orders --replica-assignment 2:3`);
  for (let phase = 1; phase <= 3; phase++) sandbox.run('kafka-lab migrate next');
  expect(failed(sandbox.run(`kafka-topics ${servers} --create --topic wide --replication-factor 4`)).stdout).toContain(
    'cannot be reached because only 3 broker(s) are registered',
  );
  for (const step of ['stop 2', 'stop 3', 'start 2']) sandbox.run(`kafka-lab broker ${step}`);
  sandbox.run(`kafka-configs ${servers} --alter --topic orders --add-config unclean.leader.election.enable=true`);
  expect(describeTopic()).toContain('Leader: none');
  sandbox.run('kafka-lab clock advance 5m');
  expect(describeTopic()).toContain('Leader: 2');
});

test("a rollback keeps the protocols of a broker's own listeners", () => {
  const own = new Sandbox();
  try {
    const protocols = 'listener.security.protocol.map=PLAINTEXT:PLAINTEXT,OUTSIDE:PLAINTEXT';
    own.run(`kafka-lab init --seed 7 --profile 3.9-zk --broker-config ${protocols}`);
    for (const action of ['next', 'next', 'rollback']) expect(own.run(`kafka-lab migrate ${action}`).stderr).toBe('');
    expect(own.run('kafka-lab broker config 1').stdout.split('\n')).toContain(protocols);
  } finally {
    own.remove();
  }
});
