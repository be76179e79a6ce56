import { encodeSubscription } from '../../src/protocol/consumerProtocol';
import type { ApiName } from '../../src/protocol/messages';
import type { RecordBatch } from '../../src/protocol/recordBatch';
import type { Learnt, Question } from './questions';
import { batchOf } from './requests';

/* Questions that build on earlier answers: of a producer, of a transaction, and of members of groups. */

type Fields = Readonly<Record<string, unknown>>;

const askAt =
  (at: Question['at']) =>
  (name: ApiName, about: string, request: Question['request'], ...versions: readonly number[]): Question => ({
    ...{ about, name, request, at },
    versions: versions.length > 0 ? versions : 'newest',
  });
const leader = askAt(1);
const named = (name: string) => ({ name, topic: name, topicId: `@${name}` });
const create = (name: string) =>
  leader('CreateTopics', name, {
    topics: [{ name, numPartitions: -1, replicationFactor: -1, assignments: [{ partitionIndex: 0, brokerIds: [1] }] }],
    timeoutMs: 10_000,
  });
const writing = (name: string, batch: Partial<RecordBatch>, timeMs = Date.now()) => ({
  ...{ acks: -1, timeoutMs: 10_000, transactionalId: batch.isTransactional ? 'pay' : null },
  topicData: [{ ...named(name), partitionData: [{ index: 0, records: batchOf(['x'], timeMs, batch) }] }],
});
const reading = (name: string, fetchOffset: number, more: Fields = {}) => ({
  ...{ replicaId: -1, maxWaitMs: 0, minBytes: 1, isolationLevel: 'read_committed', ...more },
  topics: [{ ...named(name), partitions: [{ partition: 0, fetchOffset, partitionMaxBytes: 1 << 20 }] }],
});
const listing = (name: string, timestamp: number, replicaId = -1) => ({
  ...{ replicaId, isolationLevel: 'read_committed', timeoutMs: 1000 },
  topics: [{ name, partitions: [{ partitionIndex: 0, timestamp }] }],
});
const trimming = (name: string, offset: number) => ({
  topics: [{ name, partitions: [{ partitionIndex: 0, offset }] }],
  timeoutMs: 10_000,
});

const sequence = (baseSequence: number, producerEpoch = 1) => ({ producerId: 77_000, producerEpoch, baseSequence });
const batches = [
  create('batches'),
  leader('Produce', 'a first sequence of 5', writing('batches', sequence(5))),
  leader('Produce', 'the same sequence', writing('batches', sequence(5))),
  leader('Produce', 'a gap', writing('batches', sequence(7))),
  leader('Produce', 'an old epoch', writing('batches', sequence(6, 0))),
  leader('Produce', 'a new epoch, not from 0', writing('batches', sequence(6, 2))),
  leader('Produce', 'a negative sequence', writing('batches', { ...sequence(-1), producerId: 77_001 })),
  leader('Produce', 'two days old', writing('batches', sequence(6), Date.now() - 172_800_000)),
  leader('Produce', 'two days old, again', writing('batches', sequence(6), Date.now() - 172_800_000)),
  leader('Produce', 'more offsets than records', writing('batches', { lastOffset: 3 })),
  leader('Produce', 'no offsets', writing('batches', { lastOffset: -1, recordCount: 0, records: new Uint8Array() })),
  leader('Produce', 'a control batch', writing('batches', { isControl: true })),
  leader('Produce', 'a base offset', writing('batches', { baseOffset: 5, lastOffset: 5 })),
  leader('Produce', 'a time of the broker', writing('batches', { hasAppendTime: true })),
  leader('Produce', 'zstd too early', writing('batches', { compression: 4 }), 6),
  leader('Fetch', 'no partitions, and patience', { replicaId: -1, maxWaitMs: 60_000, minBytes: 1, topics: [] }),
];

const [coordinator, books] = [askAt({ transaction: 'pay' }), askAt({ group: 'books' })];
const payer = ({ producerId, producerEpoch }: Learnt) => ({ transactionalId: 'pay', producerId, producerEpoch });
const init = (about: string) =>
  coordinator('InitProducerId', about, { transactionalId: 'pay', transactionTimeoutMs: 600_000 });
const add = (name: string) =>
  coordinator(
    'AddPartitionsToTxn',
    name,
    ({ producerId, producerEpoch }) => ({
      ...{ v3AndBelowTransactionalId: 'pay', v3AndBelowProducerId: producerId, v3AndBelowProducerEpoch: producerEpoch },
      v3AndBelowTopics: [{ name, partitions: [0] }],
    }),
    3,
  );
const pay = (about: string, name: string, baseSequence: number, version = 9) =>
  leader(
    'Produce',
    about,
    (as) => writing(name, { ...payer(as), baseSequence, isTransactional: true }, Date.now() - 60_000),
    version,
  );
const end = (about: string, committed: boolean, version = 3) =>
  coordinator('EndTxn', about, (as) => ({ ...payer(as), committed }), version);
const offset = (committedOffset: number, groupId = 'books') => ({
  groupId,
  topics: [{ ...named('paid'), partitions: [{ partitionIndex: 0, committedOffset, committedMetadata: '' }] }],
});
const paid = [{ name: 'paid', partitionIndexes: [0] }];
const committed = (about: string, topics: Fields[] | null = paid) =>
  books('OffsetFetch', about, { groupId: 'books', topics, requireStable: true }, 7);
const marker = (about: string, name: string, epochs: number, version: number) =>
  leader(
    'WriteTxnMarkers',
    about,
    ({ producerId, producerEpoch }) => ({
      markers: [
        {
          ...{ producerId, producerEpoch: producerEpoch + epochs, transactionResult: false, coordinatorEpoch: 0 },
          ...{ transactionVersion: 2, topics: [{ name, partitionIndexes: [0] }] },
        },
      ],
    }),
    version,
  );
const transactions = [
  ...['paid', 'later', 'marked'].map(create),
  init('a payer'),
  end('nothing to abort', false),
  add('paid'),
  pay('to be aborted', 'paid', 0),
  leader('Produce', 'outside its transaction', (as) => writing('paid', { ...payer(as), baseSequence: 1 })),
  leader('ListOffsets', 'an open transaction', listing('paid', -1)),
  leader('ListOffsets', 'an open transaction, as a replica', listing('paid', -1, 2)),
  leader('ListOffsets', 'the time of an open transaction', listing('paid', 0)),
  end('abort', false),
  end('abort again', false),
  end('commit after abort', true),
  leader('ListOffsets', 'the time of an aborted record', listing('paid', 0)),
  leader('ListOffsets', 'the newest is a marker', listing('paid', -3), 7),
  leader('Fetch', 'aborted', reading('paid', 0)),
  leader('Fetch', 'aborted, at the end', reading('paid', 2)),
  add('paid'),
  pay('to be deleted', 'paid', 1),
  leader('Produce', 'behind a transaction', () => writing('paid', {}, Date.now() + 60_000)),
  leader('ListOffsets', 'the newest is not stable', listing('paid', -3), 7),
  leader('DeleteRecords', 'an open transaction', trimming('paid', 3)),
  leader('Fetch', 'behind a deleted open transaction', reading('paid', 3)),
  leader('DescribeProducers', 'a deleted open transaction', { topics: paid }),
  coordinator('AddOffsetsToTxn', 'books', (as) => ({ ...payer(as), groupId: 'books' }), 3),
  books('TxnOffsetCommit', 'offset 1', (as) => ({ ...payer(as), ...offset(1) }), 3),
  committed('pending'),
  committed('all, pending', null),
  books('OffsetCommit', 'offset 2 overtakes it', offset(2)),
  end('commit', true),
  committed('the later commit wins'),
  leader('Fetch', 'behind a deleted transaction', reading('paid', 3)),
  books('OffsetCommit', 'with a retention', { ...offset(3), retentionTimeMs: 60_000 }, 2),
  committed('with a retention'),
  init('a successor'),
  coordinator('EndTxn', 'fenced', (as) => ({ ...payer(as), producerEpoch: 0, committed: true }), 1, 2),
  books('TxnOffsetCommit', 'not added', (as) => ({ ...payer(as), ...offset(4) }), 3, 4),
  pay('not added', 'marked', 0, 11),
  marker('no replica here', 'nowhere', 0, 1),
  pay('version 2, not from 0', 'later', 3, 12),
  pay('version 2', 'later', 0, 12),
  marker('version 2, the same epoch', 'later', 0, 2),
  end('version 2', true, 5),
  marker('version 2, repeated', 'later', 0, 2),
  end('version 2, nothing to commit', true, 5),
  end('version 2, nothing to abort', false, 5),
  coordinator('ListTransactions', 'a pattern of Java only', { transactionalIdPattern: '(?=p)pay' }, 2),
];

const subscription = encodeSubscription({ topics: ['paid'], userData: null, ownedPartitions: [], generation: null }, 0);
const joining = (groupId: string, more: Fields = {}) => ({
  ...{ groupId, sessionTimeoutMs: 60_000, rebalanceTimeoutMs: 60_000, memberId: '', protocolType: 'consumer' },
  ...{ protocols: [{ name: 'range', metadata: subscription }], ...more },
});
const member =
  (groupId: string, more: Fields = {}) =>
  ({ memberId, generationId }: Learnt) => ({
    ...{ groupId, memberId, generationId, generationIdOrMemberEpoch: generationId },
    ...{ protocolType: 'consumer', protocolName: 'range', assignments: [], ...more },
  });
const beating = (groupId: string, more: Fields = {}) => ({
  ...{ groupId, memberId: 'AAAAAAAAAAAAAAAAAAAABg', memberEpoch: 0, rebalanceTimeoutMs: 60_000 },
  ...{ subscribedTopicNames: [], topicPartitions: [], ...more },
});
const [classic, workers, modern] = [askAt({ group: 'old' }), askAt({ group: 'workers' }), askAt({ group: 'new' })];
const members = [
  classic('JoinGroup', 'a static member', joining('old', { groupInstanceId: 'i' })),
  classic('OffsetCommit', 'before the sync', member('old', offset(1, 'old'))),
  classic('OffsetDelete', 'before the sync', offset(1, 'old')),
  classic('Heartbeat', 'before the sync', member('old')),
  classic('DescribeGroups', 'before the sync', { groups: ['old'] }),
  classic('SyncGroup', 'without an assignment', member('old')),
  classic('OffsetCommit', 'by a stranger', offset(1, 'old')),
  classic('OffsetCommit', 'an old generation', member('old', { ...offset(1, 'old'), generationIdOrMemberEpoch: 0 })),
  classic('JoinGroup', 'another type', joining('old', { protocolType: 'connect' })),
  classic('JoinGroup', 'the static member again', joining('old', { groupInstanceId: 'i' })),
  classic('Heartbeat', 'a replaced member', member('old', { memberId: 'x', groupInstanceId: 'i' })),
  classic('DeleteGroups', 'with a member', { groupsNames: ['old'] }),
  classic('LeaveGroup', 'by its instance', { groupId: 'old', members: [{ memberId: '', groupInstanceId: 'i' }] }),
  classic('DescribeGroups', 'after the last member', { groups: ['old'] }),
  workers('JoinGroup', 'a worker', joining('workers', { protocolType: 'connect' }), 3),
  workers('OffsetDelete', 'of workers', offset(1, 'workers')),
  workers('ConsumerGroupHeartbeat', 'among workers', beating('workers'), 1),
  modern('ConsumerGroupHeartbeat', 'a pattern', beating('new', { subscribedTopicRegex: 'pa.d|late' }), 1),
  modern(
    'ConsumerGroupHeartbeat',
    'a resolved pattern',
    ({ memberEpoch }) => beating('new', { memberEpoch, subscribedTopicNames: null }),
    1,
  ),
  modern('ConsumerGroupDescribe', 'a pattern', { groupIds: ['new'] }, 1),
  modern('OffsetDelete', 'of a pattern', offset(1, 'new')),
  modern('JoinGroup', 'a worker among consumers', joining('new', { protocolType: 'connect', groupInstanceId: 'w' })),
  modern('JoinGroup', 'a classic consumer', joining('new', { groupInstanceId: 'c' })),
  modern('SyncGroup', 'another protocol', member('new', { protocolName: 'sticky' })),
  modern('Heartbeat', 'the instance of another', member('new', { memberId: 'x', groupInstanceId: 'c' })),
];

/** They need no other question before them. */
export const dialogues: readonly Question[] = [...batches, ...transactions, ...members];
