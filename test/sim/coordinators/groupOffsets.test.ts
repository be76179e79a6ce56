import { expect, test } from 'vitest';
import { atOnce } from '../../../src/base/waiting';
import { deleteTopics } from '../../../src/kafka/clients/admin/topics';
import { commitOffsets, findGroup } from '../../../src/sim/coordinators/groups';
import { createTopicOnDemand } from '../../../src/sim/coordinators/internalTopics';
import { offsetsTopic } from '../../../src/sim/model/topicNames';
import { TestCluster } from '../cluster/testCluster';

const partitionsWithOffsets = (lab: TestCluster) =>
  lab.session.read((view) => [...(findGroup(view, 'g')?.offsets.keys() ?? [])]);

test.each(['2.8-zk', '4.3-kraft'] as const)('%s: deleting a topic deletes its offsets, but no others', (profile) => {
  const lab = new TestCluster(profile, 3);
  try {
    lab.create('gone', [1, 2, 3]);
    lab.create('stays', [1, 2, 3]);
    const cause = { kind: 'command', words: ['a test'] } as const;
    lab.session.change(cause, (turn) => void createTopicOnDemand(turn, offsetsTopic, 1));
    lab.session.change(cause, (turn) => {
      const position = { partition: 0, offset: 0, leaderEpoch: 0, metadata: '' };
      commitOffsets(turn, 'g', [
        { topic: 'gone', ...position },
        { topic: 'stays', ...position },
      ]);
    });
    expect(partitionsWithOffsets(lab)).toEqual(['gone-0', 'stays-0']);
    atOnce(deleteTopics(lab.admin, ['gone']));
    lab.session.settle();
    expect(partitionsWithOffsets(lab)).toEqual(['stays-0']);
  } finally {
    lab.remove();
  }
});
