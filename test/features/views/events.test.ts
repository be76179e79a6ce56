import { describe, expect, test } from 'vitest';
import { english } from '../../../src/base/text/phrase';
import type { ClusterRecord } from '../../../src/sim/model/records';
import { EventRebuilder } from '../../../src/sim/story/eventRebuilder';
import { PartitionChangeEvent, type PartitionState } from '../../../src/sim/story/partitionStory';
import { Statements } from '../../../src/storage/store/connection';
import { memoryDatabase } from '../../../src/storage/store/database';
import { EventWriter, eventGroups, lastEventGroups } from '../../../src/storage/store/eventRows';
import { schema } from '../../../src/storage/store/schema';

const before: PartitionState = {
  partition: 0,
  leader: 1,
  leaderEpoch: 4,
  replicas: [1, 2, 3],
  isr: [1, 2, 3],
  elr: [],
  addingReplicas: [],
  removingReplicas: [],
};
const change = {
  type: 'PartitionChangeRecord',
  topicId: 'id',
  partitionId: 0,
  leaderEpoch: 5,
  partitionEpoch: 9,
  controllerEpoch: 1,
} as const;

describe('a change of a partition', () => {
  test.each([
    [
      'the leader leaves the ISR, and a follower takes over',
      before,
      { leader: 2, isr: [2, 3] },
      'clean election: leader 1 -> 2, epoch 5; ISR shrinks 1,2,3 -> 2,3',
      'election',
    ],
    [
      'the first replica takes over from a leader that stays in the ISR',
      { ...before, leader: 2 },
      { leader: 1 },
      'preferred election: leader 2 -> 1, epoch 5',
      'election',
    ],
    [
      'the first replica takes over from a leader that leaves the ISR',
      { ...before, leader: 2 },
      { leader: 1, isr: [1, 3] },
      'clean election: leader 2 -> 1, epoch 5; ISR shrinks 1,2,3 -> 1,3',
      'election',
    ],
    [
      'the first replica ends an outage',
      { ...before, leader: -1 },
      { leader: 1 },
      'clean election: leader none -> 1, epoch 5',
      'election',
    ],
    [
      'no in-sync replica is left',
      { ...before, isr: [1] },
      { leader: -1, isr: [], elr: [1] },
      'offline: no leader, the last one was 1; ISR shrinks 1 -> none; ELR none -> 1',
      'offline',
    ],
    [
      'an out-of-sync replica leads',
      { ...before, leader: -1, isr: [1] },
      { leader: 2, isr: [2], unclean: true },
      'unclean election: leader none -> 2, epoch 5. The new leader may lack records; ISR changes 1 -> 2',
      'unclean-election',
    ],
    ['a follower caught up', { ...before, isr: [1, 3] }, { isr: [1, 3, 2] }, 'ISR grows 1,3 -> 1,3,2', 'isr'],
    [
      'a move starts',
      before,
      { replicas: [4, 1, 2, 3], addingReplicas: [4], removingReplicas: [3] },
      'reassignment starts: adds 4, removes 3',
      'reassignment',
    ],
    [
      'a move ends',
      { ...before, replicas: [4, 1, 2, 3], addingReplicas: [4], removingReplicas: [3] },
      { replicas: [4, 1, 2], addingReplicas: [], removingReplicas: [], isr: [1, 2, 4] },
      'reassignment ends: replicas 4,1,2,3 -> 4,1,2; ISR changes 1,2,3 -> 1,2,4',
      'reassignment',
    ],
    ['only the epoch changes', before, {}, '', 'partition'],
  ])('%s', (_name, state, fields, what, kind) => {
    const event = new PartitionChangeEvent('orders', state, { ...change, ...fields });
    expect([english(event.what()), event.isInvisible, event.kind]).toEqual([what, what === '', kind]);
  });
});

const manyPartitions = 1000;
const topicCreation: readonly ClusterRecord[] = [
  { type: 'TopicRecord', topicId: 'id', name: 'big' },
  ...Array.from(
    { length: manyPartitions },
    (_, partitionId): ClusterRecord => ({
      type: 'PartitionRecord',
      topicId: 'id',
      partitionId,
      replicas: [1, 2, 3],
      isr: [1, 2, 3],
      leader: 1,
      leaderEpoch: 0,
      partitionEpoch: 0,
      controllerEpoch: 1,
    }),
  ),
];
const allLeadersChange = Array.from(
  { length: manyPartitions },
  (_, partitionId): ClusterRecord => ({ ...change, partitionId, leader: 2, isr: [2, 3] }),
);
const twoLeadersChange = [5, 9].map((partitionId): ClusterRecord => ({ ...change, partitionId, leader: 3, isr: [3] }));

/** Builds the events of these records, and stores them in an in-memory database. Each list belongs to one cause. */
function storeEventsOf(causes: readonly (readonly ClusterRecord[])[]): Statements {
  const db = memoryDatabase();
  db.exec(schema);
  const statements = new Statements(db);
  const events = new EventWriter(statements);
  const rebuilder = new EventRebuilder(events.addEvent, (cause) => events.finish(cause));
  let offset = 0;
  for (const [id, records] of causes.entries()) {
    statements
      .sql('INSERT INTO cause (id, time_ms, data) VALUES (?, 0, ?)')
      .run(id, JSON.stringify({ kind: 'command', words: ['test'] }));
    for (const record of records) rebuilder.addRecord(record, offset++, id);
  }
  rebuilder.finish();
  return statements;
}

describe('events', () => {
  test('a thousand similar events with one cause are stored as one event with a count', () => {
    const groups = [...eventGroups(storeEventsOf([topicCreation, allLeadersChange]))];
    expect(groups.map(({ first, count }) => [count, first.subject, first.what])).toEqual([
      [1, 'topic big', 'created with 1000 partitions, replication factor 3'],
      [manyPartitions, 'big-0', 'clean election: leader 1 -> 2, epoch 5; ISR shrinks 1,2,3 -> 2,3'],
    ]);
  });

  test('the number of rows does not depend on the number of records', () => {
    const statements = storeEventsOf([topicCreation, allLeadersChange, twoLeadersChange]);
    expect(statements.sql('SELECT count(*) AS n FROM event').get()).toEqual({ n: 3 });
  });

  test('the last events can be selected, oldest first', () => {
    const statements = storeEventsOf([topicCreation, allLeadersChange, twoLeadersChange]);
    const all = [...eventGroups(statements)];
    expect(all).toHaveLength(4);
    for (let count = 1; count <= all.length + 1; count++)
      expect(lastEventGroups(statements, count)).toEqual(all.slice(-count));
  });

  test('the events of one topic can be selected', () => {
    const other = topicCreation.map((record) => ({
      ...record,
      topicId: 'other',
      ...('name' in record && { name: 'small' }),
    }));
    const statements = storeEventsOf([topicCreation, other as readonly ClusterRecord[], allLeadersChange]);
    expect([...eventGroups(statements, ['small'])].map(({ first }) => first.subject)).toEqual(['topic small']);
    expect([...eventGroups(statements, ['big'])].map(({ first }) => first.subject)).toEqual(['topic big', 'big-0']);
  });
});
