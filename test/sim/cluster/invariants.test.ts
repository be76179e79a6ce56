import { describe, expect, test } from 'vitest';
import { HistoryChecker, type InvariantFacts, partitionViolations } from '../../../src/sim/cluster/invariants';
import type { Partition } from '../../../src/sim/model/cluster';
import type { ClusterRecord } from '../../../src/sim/model/records';

const partition: Partition = {
  topicKey: 1,
  topicId: 'id',
  topic: 'orders',
  partition: 0,
  replicas: [1, 2, 3],
  isr: [1, 2],
  leader: 1,
  leaderEpoch: 3,
  partitionEpoch: 5,
  controllerEpoch: 1,
  elr: [],
  lastKnownElr: [],
  addingReplicas: [],
  removingReplicas: [],
  recovering: false,
};
const facts: InvariantFacts = {
  hasElr: false,
  mayLackReplicas: false,
  alive: new Set([1, 2]),
  hasController: true,
};

describe('verify finds a wrong partition state', () => {
  test.each<[string, Partial<Partition>, Partial<InvariantFacts>, readonly string[]]>([
    ['valid', {}, {}, []],
    ['offline', { leader: -1, isr: [3] }, {}, []],
    ['led by a broker outside its ISR', { leader: 2, isr: [1] }, {}, ['leaderInIsr']],
    ['led by a dead broker', { leader: 3, isr: [3] }, {}, ['leaderAlive']],
    ['led by a dead broker, without a controller', { leader: 3, isr: [3] }, { hasController: false }, []],
    ['without ISR', { leader: -1, isr: [] }, {}, ['isrNotEmpty']],
    ['without ISR, eligible replicas kept', { leader: -1, isr: [], elr: [1] }, { hasElr: true }, []],
    ['never led', { leader: -1, isr: [], leaderEpoch: 0 }, {}, []],
    ['in sync on a broker that has no replica', { isr: [1, 4] }, {}, ['isrSubsetOfReplicas']],
    ['eligible and in sync', { elr: [2] }, { hasElr: true }, ['elrDisjointFromIsr']],
    ['eligible on a broker that a reassignment removed', { replicas: [1], isr: [1], elr: [2] }, { hasElr: true }, []],
    ['without replicas', { replicas: [], isr: [], leader: -1, leaderEpoch: 0 }, {}, ['replicasDiffer']],
    [
      'without replicas, with ZooKeeper',
      { replicas: [], isr: [], leader: -1, leaderEpoch: 0 },
      { mayLackReplicas: true },
      [],
    ],
    ['twice on one broker', { replicas: [1, 2, 2] }, {}, ['replicasDiffer']],
  ])('%s', (_name, fields, more, broken) => {
    expect(
      partitionViolations({ ...partition, ...fields }, { ...facts, ...more }).map(({ invariant }) => invariant),
    ).toEqual(broken);
  });
});

describe('verify finds a wrong epoch', () => {
  const created: ClusterRecord = {
    type: 'PartitionRecord',
    topicId: 'id',
    partitionId: 0,
    replicas: [1, 2],
    isr: [1, 2],
    leader: 1,
    leaderEpoch: 0,
    partitionEpoch: 0,
    controllerEpoch: 1,
  };
  const change = { type: 'PartitionChangeRecord', topicId: 'id', partitionId: 0, controllerEpoch: 1 } as const;
  const controller = (controllerId: number, epoch: number): ClusterRecord => ({
    type: 'ControllerChangeRecord',
    controllerId,
    epoch,
    sinceMs: 0,
  });

  test.each<[string, readonly ClusterRecord[], readonly string[]]>([
    [
      'epochs that grow are valid',
      [
        created,
        { ...change, leader: 2, leaderEpoch: 1, partitionEpoch: 1 },
        { ...change, isr: [2], leaderEpoch: 1, partitionEpoch: 2 },
      ],
      [],
    ],
    [
      'a new leader with the old epoch is invalid',
      [created, { ...change, leader: 2, leaderEpoch: 0, partitionEpoch: 1 }],
      ['leaderEpochGrows'],
    ],
    [
      'a ClearElrRecord raises the partition epoch only if the partition has eligible replicas',
      [
        { type: 'TopicRecord', topicId: 'id', name: 'orders' },
        created,
        { ...change, isr: [1], elr: [2], leaderEpoch: 0, partitionEpoch: 1 },
        { type: 'ClearElrRecord', topicName: 'orders' },
        { ...change, isr: [1, 2], leaderEpoch: 0, partitionEpoch: 3 },
        // An empty name means all topics.
        { type: 'ClearElrRecord', topicName: '' },
        { ...change, isr: [1], leaderEpoch: 0, partitionEpoch: 4 },
      ],
      [],
    ],
    [
      'a partition epoch that skips a number is invalid',
      [created, { ...change, isr: [1], leaderEpoch: 0, partitionEpoch: 2 }],
      ['partitionEpochGrows'],
    ],
    ...(['running', 'stopped', 'killed', 'paused'] as const).map((process): [string, ClusterRecord[], string[]] => [
      `only a running broker writes: ${process}`,
      [
        created,
        { type: 'NodeProcessRecord', id: 1, process, sinceMs: 0 },
        {
          type: 'AppendRecord',
          topicId: 'id',
          partitionId: 0,
          leader: 1,
          leaderEpoch: 0,
          baseOffset: 0,
          lastOffset: 0,
          acks: 1,
          acknowledged: true,
        },
      ],
      process === 'running' ? [] : ['leaderAlive'],
    ]),
    [
      'the epoch may stay when there is no controller (-1)',
      [controller(1, 1), controller(-1, 1), controller(2, 2)],
      [],
    ],
    ['a new controller with the old epoch is invalid', [controller(1, 3), controller(2, 3)], ['controllerEpochGrows']],
  ])('%s', (_name, records, broken) => {
    const checker = new HistoryChecker();
    expect(records.flatMap((record) => checker.check(record)).map(({ invariant }) => invariant)).toEqual(broken);
  });
});
