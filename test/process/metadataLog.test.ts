import { afterAll, expect, test } from 'vitest';
import { Sandbox } from './sandbox';

const sandbox = new Sandbox();
afterAll(() => sandbox.remove());

const log = '/var/kafka/data-101/__cluster_metadata-0/00000000000000000000.log';

test('kafka-dump-log reports no gap if NoOpRecords are omitted', () => {
  sandbox.run('kafka-lab init --seed 7 --profile 3.9-kraft');
  sandbox.run('kafka-lab clock advance 10m');
  const { stdout, stderr } = sandbox.run(`kafka-dump-log --cluster-metadata-decoder --files ${log}`);
  expect(stdout).toContain('NO_OP_RECORD');
  expect(stderr).toBe('');
});

test('kafka-dump-log finds the listed files if metadata.log.dir is outside log.dirs', () => {
  sandbox.run('kafka-lab init --force --seed 7 --broker-config metadata.log.dir=/var/meta-{id}');
  const paths = sandbox.run('kafka-lab metadata files 1').stdout.trim().split('\n');
  expect(paths).toContain('/var/meta-1/bootstrap.checkpoint');
  for (const path of paths)
    expect(sandbox.run(`kafka-dump-log --cluster-metadata-decoder --files ${path}`).stderr, path).toBe('');
});

interface Entry {
  readonly offset: number;
  readonly type: string;
  readonly fields: Readonly<Record<string, unknown>>;
}

test("after a migration, the metadata log starts at the quorum's first election, and has ZooKeeper's data", () => {
  const migrate = (steps: number) => {
    for (let step = 0; step < steps; step++) sandbox.run('kafka-lab migrate next');
  };
  const create = 'kafka-topics --bootstrap-server localhost:9092 --create --topic';
  sandbox.run('kafka-lab init --force --seed 7 --profile 3.9-zk');
  sandbox.run(`${create} gone`);
  sandbox.run('kafka-topics --bootstrap-server localhost:9092 --delete --topic gone');
  sandbox.run(`${create} kept --partitions 2`);
  // The second migration starts a new log, without the records of the abandoned quorum.
  for (const isSecond of [false, true]) {
    // Phase 3 is dual write. In phase 4 the brokers run with KRaft too.
    migrate(3);
    expect(sandbox.run('kafka-lab metadata files 101').stderr).toBe(
      "You can read the quorum's log only after the brokers have moved to KRaft: kafka-lab migrate next\n",
    );
    migrate(1);
    const { data } = JSON.parse(sandbox.run('kafka-lab metadata log --format json').stdout) as { data: Entry[] };
    const offsets = data.map(({ offset }) => offset);
    expect(offsets).toEqual([...new Set(offsets)].sort((a, b) => a - b));
    expect(offsets[0]).toBe(0);
    const types = data.map(({ type }) => type);
    expect(types.slice(0, 5)).toEqual([
      ...['LeaderChangeMessage', 'LeaderChangeMessage'],
      ...['RegisterBrokerRecord', 'RegisterBrokerRecord', 'RegisterBrokerRecord'],
    ]);
    const leaders = data.filter(({ type }) => type === 'LeaderChangeMessage').map(({ fields }) => fields.leaderId);
    expect(new Set(leaders)).toEqual(new Set([101]));
    expect(data.filter(({ type }) => type === 'TopicRecord').map(({ fields }) => fields.name)).toEqual(['kept']);

    const dumped = sandbox.run(`kafka-dump-log --cluster-metadata-decoder --files ${log}`);
    expect(dumped.stderr).toBe('');
    const last = Number(/.* lastOffset: (\d+)/s.exec(dumped.stdout)![1]);
    const quorum = 'kafka-metadata-quorum --bootstrap-server localhost:9092 describe --status';
    expect(sandbox.run(quorum).stdout).toMatch(new RegExp(`HighWatermark: +${last + 1}\n`));
    expect(sandbox.run('kafka-lab metadata files 101').stdout.trimEnd()).toMatch(/00000000000000000000\.log$/);
    if (isSecond) continue;
    sandbox.run('kafka-lab migrate rollback');
    sandbox.run('kafka-lab clock advance 3h');
  }
});
