import { afterEach, expect, test } from 'vitest';
import { atOnce } from '../../../src/base/waiting';
import { createPartitions } from '../../../src/kafka/clients/admin/topics';
import { killNode } from '../../../src/sim/cluster/nodes';
import { commitOffsets, findGroup } from '../../../src/sim/coordinators/groups';
import { coordinatorPartitionOf } from '../../../src/sim/coordinators/internalTopics';
import { writeMarker } from '../../../src/sim/coordinators/transactionMarkers';
import type { Turn } from '../../../src/sim/model/turn';
import { Consumers } from '../../property/consumers';

/**
 * A cluster with consumers of the group g. The constructor's second argument has the replicas of each partition of the
 * topics t0, t1, ... `settle` polls all consumers, so that a rebalance can finish. `poll` returns a number of records.
 */
let consumers: Consumers;
afterEach(() => consumers.lab.remove());

const partitionsByConsumer = () =>
  Object.fromEntries([...consumers.assignment()].map(([name, partitions]) => [name, partitions.join()]));

test.each([
  ['members', {}, {}],
  ['static members', { 'group.instance.id': 'a' }, { 'group.instance.id': 'b' }],
])('%s of a group assign new partitions after metadata.max.age.ms', (_, first, second) => {
  consumers = new Consumers('3.9-kraft', [[[1], [2]]]);
  consumers.start('a', ['t0'], { ...first, 'metadata.max.age.ms': '60000' });
  consumers.settle();
  consumers.start('b', ['t0'], second);
  consumers.settle();
  expect(partitionsByConsumer()).toEqual({ a: 't0-0', b: 't0-1' });
  const [added] = atOnce(createPartitions(consumers.lab.admin, [{ name: 't0', count: 4, assignments: [[1], [2]] }]));
  expect(added!.errorCode).toBe('NONE');
  consumers.settle();
  expect(partitionsByConsumer()).toEqual({ a: 't0-0', b: 't0-1' });
  consumers.lab.session.advance(60_000);
  consumers.settle();
  expect(partitionsByConsumer()).toEqual({ a: 't0-0,t0-1', b: 't0-2,t0-3' });
});

test.each(['2.8-zk', '4.3-kraft'] as const)('%s forgets a group that has neither members nor offsets', (profile) => {
  consumers = new Consumers(profile, [[[1]]]);
  const group = () => consumers.lab.session.read((view) => findGroup(view, 'g'));
  consumers.start('a', ['t0'], { 'enable.auto.commit': 'false' });
  consumers.settle();
  consumers.close('a');
  consumers.lab.session.advance(1000);
  expect(group()).toBeDefined();
  // The default of offsets.retention.check.interval.ms.
  consumers.lab.session.advance(600_000);
  expect(group()).toBeUndefined();
});

test.each(['2.8-zk', '4.3-kraft'] as const)(
  '%s: a closing consumer commits to the new coordinator after the old one died',
  (profile) => {
    consumers = new Consumers(profile, [[[1, 2, 3]]]);
    const { lab } = consumers;
    consumers.produce('t0', /* partition */ 0, /* count */ 2);
    consumers.start('a', ['t0'], { 'auto.commit.interval.ms': '600000' });
    consumers.settle();
    lab.applyToNode(
      lab.session.read((view) => coordinatorPartitionOf(view, 'group', 'g')!.leader),
      killNode,
    );
    consumers.close('a');
    expect(lab.session.read((view) => findGroup(view, 'g')?.offsets.get('t0-0')?.offset)).toBe(2);
  },
);

test('a consumer waits for the offset that an open transaction commits', () => {
  consumers = new Consumers('3.9-kraft', [[[1]]]);
  const { lab } = consumers;
  const change = (action: (turn: Turn) => unknown) => lab.session.change({ kind: 'command', words: ['test'] }, action);
  const producer = { producerId: 5, producerEpoch: 0 };
  consumers.produce('t0', /* partition */ 0, /* count */ 3);
  lab.ask('FindCoordinator', { keyType: 'group', coordinatorKeys: ['g'] });
  const offset = { topic: 't0', partition: 0, offset: 2, leaderEpoch: -1, metadata: '' };
  change((turn) => commitOffsets(turn, 'g', [offset], producer));
  consumers.start('a', ['t0']);
  expect(consumers.poll('a')).toBe(0);
  change((turn) =>
    writeMarker(
      turn,
      coordinatorPartitionOf(turn, 'group', 'g')!,
      producer,
      'commit',
      /* coordinatorEpoch */ 0,
      /* version */ 0,
    ),
  );
  expect(consumers.poll('a')).toBe(1);
});
