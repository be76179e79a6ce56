import { afterEach, expect, test } from 'vitest';
import type { ProfileId } from '../../../src/base/profiles/profile';
import { atOnce } from '../../../src/base/waiting';
import { createPartitions, createTopic } from '../../../src/kafka/clients/admin/topics';
import { newAssignmentProblem } from '../../../src/sim/cluster/zookeeper/assignments';
import { TestCluster } from './testCluster';

let lab: TestCluster;
afterEach(() => lab?.remove());

/** Creates a topic. Returns the error code with its message, or '' on success. */
function create(name: string, partitions: number, configs: Readonly<Record<string, string>> = {}): string {
  const sizes = { partitions, replicationFactor: 1, assignments: undefined };
  const { errorCode, errorMessage } = atOnce(
    createTopic(lab.admin, {
      name,
      ...sizes,
      configs: new Map(Object.entries(configs)),
    }),
  );
  return errorCode === 'NONE' ? '' : `${errorCode}: ${errorMessage}`;
}

const grow = (...counts: readonly (readonly [name: string, count: number])[]) =>
  atOnce(
    createPartitions(
      lab.admin,
      counts.map(([name, count]) => ({ name, count, assignments: undefined })),
    ),
  ).map(({ errorCode }) => errorCode);

const count = (name: string) => lab.session.read((view) => view.partitionCount(view.topic(name)!));
const controller = () => lab.session.read((view) => view.activeController());

test.each(['3.9-kraft', '4.3-kraft'] as const)(
  '%s: a request writes up to 10,000 records, and keeps those that fit if it fails',
  (profile: ProfileId) => {
    lab = new TestCluster(profile, 3);
    expect(create('a', 10_001)).toBe('POLICY_VIOLATION: Excessively large number of partitions per request.');
    const tooMany = 'POLICY_VIOLATION: Unable to perform excessively large batch operation.';
    expect(create('a', 10_000)).toBe(tooMany);
    expect(create('a', 9_999, { 'retention.ms': '1' })).toBe(tooMany);
    expect(create('a', 1)).toBe('');
    expect(create('a', 10_001)).toMatch('POLICY_VIOLATION');
    expect(create('b', 1)).toBe('');
    expect(create('c', 1)).toBe('');
    expect(grow(['a', 6_001], ['b', 6_001], ['c', 2])).toEqual([
      'NONE',
      'UNKNOWN_SERVER_ERROR',
      'UNKNOWN_SERVER_ERROR',
    ]);
    expect([count('a'), count('b'), count('c')]).toEqual([6_001, 4_001, 1]);
    expect(grow(['b', 1_000_000])).toEqual(['UNKNOWN_SERVER_ERROR']);
    expect(count('b')).toBe(14_001);
  },
);

test.each(['3.9-kraft', '4.3-kraft'] as const)('%s: a controller that runs out of memory resigns', (profile) => {
  lab = new TestCluster(profile, 3);
  create('a', 1);
  create('b', 1);
  const before = controller();
  expect(grow(['a', 2], ['b', 2_147_483_647])).toEqual(['UNKNOWN_SERVER_ERROR', 'UNKNOWN_SERVER_ERROR']);
  expect([count('a'), count('b')]).toEqual([1, 1]);
  expect(controller()).toMatchObject({ epoch: before.epoch + 1 });
  expect(controller().id).not.toBe(before.id);
  expect(grow(['a', 2])).toEqual(['NONE']);
});

test('4.4 refuses a whole request for more than 10,000 additional partitions', () => {
  lab = new TestCluster('4.4-kraft', 3);
  create('a', 1);
  create('b', 1);
  const before = controller();
  expect(grow(['a', 5_001], ['b', 5_002])).toEqual(['POLICY_VIOLATION', 'POLICY_VIOLATION']);
  expect(grow(['a', 2_147_483_647])).toEqual(['POLICY_VIOLATION']);
  expect([count('a'), count('b'), controller()]).toEqual([1, 1, before]);
  expect(grow(['a', 10_001], ['unknown', 5])).toEqual(['NONE', 'UNKNOWN_TOPIC_OR_PARTITION']);
});

test('ZooKeeper: for some large partition counts, an integer overflow makes Kafka report a gap', () => {
  // To find gaps, Kafka compares the sum of the partition numbers with n * (n - 1) / 2, both as 32-bit integers. They
  // differ if the product overflows once or three times, but are equal if it overflows twice.
  // Real Kafka 2.8 reports a gap for 70,000 and 1,000,000 partitions, but not for 100,000.
  const isAccepted = (partitions: number) => newAssignmentProblem(new Array(partitions).fill([1])) === undefined;
  expect([1, 46_341, 46_342, 70_000, 80_265, 80_266, 100_000, 103_622, 103_623, 1_000_000].map(isAccepted)).toEqual([
    true,
    true,
    false,
    false,
    false,
    true,
    true,
    true,
    false,
    false,
  ]);
});

test('ZooKeeper: a topic has as many partitions as fit into a znode of 1 MB', () => {
  lab = new TestCluster('2.8-zk', 3);
  const gap = 'partitions should be a consecutive 0-based integer sequence';
  expect(create('a', 70_000)).toBe(`INVALID_REPLICA_ASSIGNMENT: ${gap}`);
  expect(create('a', 1)).toBe('');
  expect(grow(['a', 2_147_483_647])).toEqual(['UNKNOWN_SERVER_ERROR']);
  expect(() => create('b', 100_000)).toThrow(/jute\.maxbuffer/);
  expect(() => grow(['a', 95_000])).toThrow(/jute\.maxbuffer/);
  expect(grow(['a', 46_342])).toEqual(['NONE']);
  expect(count('a')).toBe(46_342);
});
