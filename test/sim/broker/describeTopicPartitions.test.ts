import { afterEach, beforeEach, expect, test } from 'vitest';
import { atOnce } from '../../../src/base/waiting';
import { describeTopics } from '../../../src/kafka/clients/admin/topics';
import { stopNode } from '../../../src/sim/cluster/nodes';
import { TestCluster } from '../cluster/testCluster';

let lab: TestCluster;
beforeEach(() => {
  lab = new TestCluster('4.3-kraft', 3);
  for (const topic of ['b', 'a']) lab.create(topic, [1], [2], [3]);
});
afterEach(() => lab.remove());

/** The partitions of a page, as "a-0 a-1", and the start of the next page. Empty `names` means all topics. */
function page(names: readonly string[], responsePartitionLimit: number, cursor?: readonly [string, number]) {
  const { topics, nextCursor } = atOnce(
    lab.admin.call('test', 'DescribeTopicPartitions', {
      topics: names.map((name) => ({ name })),
      responsePartitionLimit,
      cursor: cursor ? { topicName: cursor[0], partitionIndex: cursor[1] } : null,
    }),
  );
  const partitionNames = Array.from(topics, ({ name, errorCode, partitions }) =>
    errorCode === 'NONE' ? partitions.map((each) => `${name}-${each.partitionIndex}`) : [`${name}: ${errorCode}`],
  );
  return [partitionNames.flat().join(' '), nextCursor && `${nextCursor.topicName}-${nextCursor.partitionIndex}`];
}

test('DescribeTopicPartitions returns topics sorted by name, the requested number of partitions and a cursor', () => {
  expect(page([], 2)).toEqual(['a-0 a-1', 'a-2']);
  expect(page([], 2, ['a', 2])).toEqual(['a-2 b-0', 'b-1']);
  expect(page(['b', 'a'], 3)).toEqual(['a-0 a-1 a-2', 'b-0']);
  expect(page(['b', 'a'], 2000, ['b', 0])).toEqual(['b-0 b-1 b-2', null]);
  expect(page(['b', 'no'], 2000)).toEqual(['b-0 b-1 b-2 no: UNKNOWN_TOPIC_OR_PARTITION', null]);
});

test('with ZooKeeper, brokers do not know a partition that has never had a leader', () => {
  lab.remove();
  lab = new TestCluster('3.9-zk', 3);
  lab.applyToNode(3, stopNode);
  lab.ask('CreateTopics', {
    topics: [
      {
        name: 't',
        numPartitions: -1,
        replicationFactor: -1,
        configs: [],
        assignments: [1, 3].map((id, partitionIndex) => ({ partitionIndex, brokerIds: [id] })),
      },
    ],
    timeoutMs: 0,
  });
  expect(atOnce(describeTopics(lab.admin, ['t'], ([topic]) => topic!.partitions))).toMatchObject([{ partition: 0 }]);
});
