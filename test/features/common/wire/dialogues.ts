import { encodeSubscription } from '../../../../src/base/protocol/consumerProtocol';
import type { ApiName } from '../../../../src/base/protocol/messages';
import type { RecordBatch } from '../../../../src/base/protocol/recordBatch';
import type { Learnt, Question } from './questions';
import { batchOf } from './requests';

/*
 * A question is a request whose response is compared with that of a real broker. The questions in this file form three
 * sequences: of a producer, of a transaction, and of members of groups. A request can be a function of `Learnt`: the
 * ids and epochs that the earlier responses contained.
 */

type Fields = Readonly<Record<string, unknown>>;

/**
 * Returns a function that creates questions for one broker: a broker id, or the coordinator of a group or transaction.
 * `about` describes the case. The numbers after the request are the API versions to send it in.
 */
const askAt =
  (at: Question['at']) =>
  (name: ApiName, about: string, request: Question['request'], ...versions: readonly number[]): Question => ({
    ...{ about, name, request, at },
    versions: versions.length > 0 ? versions : 'newest',
  });
const leader = askAt(1);
/** The fields that identify a topic in any version. "@name" is replaced by the topic's id before sending. */
const topicFields = (name: string) => ({ name, topic: name, topicId: `@${name}` });
const create = (name: string) =>
  leader('CreateTopics', name, {
    topics: [{ name, numPartitions: -1, replicationFactor: -1, assignments: [{ partitionIndex: 0, brokerIds: [1] }] }],
    timeoutMs: 10_000,
  });
const produceRequest = (name: string, batch: Partial<RecordBatch>, timeMs = Date.now()) => ({
  ...{ acks: -1, timeoutMs: 10_000, transactionalId: batch.isTransactional ? 'pay' : null },
  topicData: [{ ...topicFields(name), partitionData: [{ index: 0, records: batchOf(['x'], timeMs, batch) }] }],
});
const fetchRequest = (name: string, fetchOffset: number, more: Fields = {}) => ({
  ...{ replicaId: -1, maxWaitMs: 0, minBytes: 1, isolationLevel: 'read_committed', ...more },
  topics: [{ ...topicFields(name), partitions: [{ partition: 0, fetchOffset, partitionMaxBytes: 1 << 20 }] }],
});
/** The timestamp -1 asks for the latest offset, and -3 for the record with the highest timestamp. */
const listOffsetsRequest = (name: string, timestamp: number, replicaId = -1) => ({
  ...{ replicaId, isolationLevel: 'read_committed', timeoutMs: 1000 },
  topics: [{ name, partitions: [{ partitionIndex: 0, timestamp }] }],
});
const deleteRecordsRequest = (name: string, offset: number) => ({
  topics: [{ name, partitions: [{ partitionIndex: 0, offset }] }],
  timeoutMs: 10_000,
});

const sequence = (baseSequence: number, producerEpoch = 1) => ({ producerId: 77_000, producerEpoch, baseSequence });
const batches = [
  create('batches'),
  leader('Produce', 'a first sequence of 5', produceRequest('batches', sequence(5))),
  leader('Produce', 'the same sequence', produceRequest('batches', sequence(5))),
  leader('Produce', 'a gap', produceRequest('batches', sequence(7))),
  leader('Produce', 'an old epoch', produceRequest('batches', sequence(6, 0))),
  leader('Produce', 'a new epoch, not from 0', produceRequest('batches', sequence(6, 2))),
  leader('Produce', 'a negative sequence', produceRequest('batches', { ...sequence(-1), producerId: 77_001 })),
  leader('Produce', 'two days old', produceRequest('batches', sequence(6), Date.now() - 172_800_000)),
  leader('Produce', 'two days old, again', produceRequest('batches', sequence(6), Date.now() - 172_800_000)),
  leader('Produce', 'more offsets than records', produceRequest('batches', { lastOffset: 3 })),
  leader(
    'Produce',
    'no offsets',
    produceRequest('batches', { lastOffset: -1, recordCount: 0, records: new Uint8Array() }),
  ),
  leader('Produce', 'a control batch', produceRequest('batches', { isControl: true })),
  leader('Produce', 'a base offset', produceRequest('batches', { baseOffset: 5, lastOffset: 5 })),
  leader('Produce', 'a time of the broker', produceRequest('batches', { hasAppendTime: true })),
  leader('Produce', 'zstd too early', produceRequest('batches', { compression: 4 }), 6),
  leader('Fetch', 'no partitions, and patience', { replicaId: -1, maxWaitMs: 60_000, minBytes: 1, topics: [] }),
];

// The transactional id is "pay". Its producer commits offsets for the group "books".
const [txnCoordinator, groupCoordinator] = [askAt({ transaction: 'pay' }), askAt({ group: 'books' })];
const producerFields = ({ producerId, producerEpoch }: Learnt) => ({
  transactionalId: 'pay',
  producerId,
  producerEpoch,
});
const initProducer = (about: string) =>
  txnCoordinator('InitProducerId', about, { transactionalId: 'pay', transactionTimeoutMs: 600_000 });
const addToTxn = (name: string) =>
  txnCoordinator(
    'AddPartitionsToTxn',
    name,
    ({ producerId, producerEpoch }) => ({
      ...{ v3AndBelowTransactionalId: 'pay', v3AndBelowProducerId: producerId, v3AndBelowProducerEpoch: producerEpoch },
      v3AndBelowTopics: [{ name, partitions: [0] }],
    }),
    3,
  );
const produceInTxn = (about: string, name: string, baseSequence: number, version = 9) =>
  leader(
    'Produce',
    about,
    (learnt) =>
      produceRequest(name, { ...producerFields(learnt), baseSequence, isTransactional: true }, Date.now() - 60_000),
    version,
  );
const endTxn = (about: string, committed: boolean, version = 3) =>
  txnCoordinator('EndTxn', about, (learnt) => ({ ...producerFields(learnt), committed }), version);
const offsetFields = (committedOffset: number, groupId = 'books') => ({
  groupId,
  topics: [{ ...topicFields('paid'), partitions: [{ partitionIndex: 0, committedOffset, committedMetadata: '' }] }],
});
const paid = [{ name: 'paid', partitionIndexes: [0] }];
const committed = (about: string, topics: Fields[] | null = paid) =>
  groupCoordinator('OffsetFetch', about, { groupId: 'books', topics, requireStable: true }, 7);
const marker = (about: string, name: string, epochIncrease: number, version: number) =>
  leader(
    'WriteTxnMarkers',
    about,
    ({ producerId, producerEpoch }) => ({
      markers: [
        {
          ...{
            producerId,
            producerEpoch: producerEpoch + epochIncrease,
            transactionResult: false,
            coordinatorEpoch: 0,
          },
          ...{ transactionVersion: 2, topics: [{ name, partitionIndexes: [0] }] },
        },
      ],
    }),
    version,
  );
const transactions = [
  ...['paid', 'later', 'marked'].map(create),
  initProducer('a payer'),
  endTxn('nothing to abort', false),
  addToTxn('paid'),
  produceInTxn('to be aborted', 'paid', 0),
  leader('Produce', 'outside its transaction', (learnt) =>
    produceRequest('paid', { ...producerFields(learnt), baseSequence: 1 }),
  ),
  leader('ListOffsets', 'an open transaction', listOffsetsRequest('paid', -1)),
  leader('ListOffsets', 'an open transaction, as a replica', listOffsetsRequest('paid', -1, 2)),
  leader('ListOffsets', 'the time of an open transaction', listOffsetsRequest('paid', 0)),
  endTxn('abort', false),
  endTxn('abort again', false),
  endTxn('commit after abort', true),
  leader('ListOffsets', 'the time of an aborted record', listOffsetsRequest('paid', 0)),
  leader('ListOffsets', 'the newest is a marker', listOffsetsRequest('paid', -3), 7),
  leader('Fetch', 'aborted', fetchRequest('paid', 0)),
  leader('Fetch', 'aborted, at the end', fetchRequest('paid', 2)),
  addToTxn('paid'),
  produceInTxn('to be deleted', 'paid', 1),
  leader('Produce', 'behind a transaction', () => produceRequest('paid', {}, Date.now() + 60_000)),
  leader('ListOffsets', 'the newest is not stable', listOffsetsRequest('paid', -3), 7),
  leader('DeleteRecords', 'an open transaction', deleteRecordsRequest('paid', 3)),
  leader('Fetch', 'behind a deleted open transaction', fetchRequest('paid', 3)),
  leader('DescribeProducers', 'a deleted open transaction', { topics: paid }),
  txnCoordinator('AddOffsetsToTxn', 'books', (learnt) => ({ ...producerFields(learnt), groupId: 'books' }), 3),
  groupCoordinator('TxnOffsetCommit', 'offset 1', (learnt) => ({ ...producerFields(learnt), ...offsetFields(1) }), 3),
  committed('pending'),
  committed('all, pending', null),
  groupCoordinator('OffsetCommit', 'offset 2 overtakes it', offsetFields(2)),
  endTxn('commit', true),
  committed('the later commit wins'),
  leader('Fetch', 'behind a deleted transaction', fetchRequest('paid', 3)),
  groupCoordinator('OffsetCommit', 'with a retention', { ...offsetFields(3), retentionTimeMs: 60_000 }, 2),
  committed('with a retention'),
  initProducer('a successor'),
  txnCoordinator(
    'EndTxn',
    'fenced',
    (learnt) => ({ ...producerFields(learnt), producerEpoch: 0, committed: true }),
    1,
    2,
  ),
  groupCoordinator(
    'TxnOffsetCommit',
    'not added',
    (learnt) => ({ ...producerFields(learnt), ...offsetFields(4) }),
    3,
    4,
  ),
  produceInTxn('not added', 'marked', 0, 11),
  marker('no replica here', 'nowhere', 0, 1),
  produceInTxn('version 2, not from 0', 'later', 3, 12),
  produceInTxn('version 2', 'later', 0, 12),
  marker('version 2, the same epoch', 'later', 0, 2),
  endTxn('version 2', true, 5),
  marker('version 2, repeated', 'later', 0, 2),
  endTxn('version 2, nothing to commit', true, 5),
  endTxn('version 2, nothing to abort', false, 5),
  txnCoordinator('ListTransactions', 'a pattern of Java only', { transactionalIdPattern: '(?=p)pay' }, 2),
];

const subscription = encodeSubscription({ topics: ['paid'], userData: null, ownedPartitions: [], generation: null }, 0);
const joinRequest = (groupId: string, more: Fields = {}) => ({
  ...{ groupId, sessionTimeoutMs: 60_000, rebalanceTimeoutMs: 60_000, memberId: '', protocolType: 'consumer' },
  ...{ protocols: [{ name: 'range', metadata: subscription }], ...more },
});
const memberRequest =
  (groupId: string, more: Fields = {}) =>
  ({ memberId, generationId }: Learnt) => ({
    ...{ groupId, memberId, generationId, generationIdOrMemberEpoch: generationId },
    ...{ protocolType: 'consumer', protocolName: 'range', assignments: [], ...more },
  });
const heartbeatRequest = (groupId: string, more: Fields = {}) => ({
  ...{ groupId, memberId: 'AAAAAAAAAAAAAAAAAAAABg', memberEpoch: 0, rebalanceTimeoutMs: 60_000 },
  ...{ subscribedTopicNames: [], topicPartitions: [], ...more },
});
const [classic, workers, modern] = [askAt({ group: 'old' }), askAt({ group: 'workers' }), askAt({ group: 'new' })];
const members = [
  classic('JoinGroup', 'a static member', joinRequest('old', { groupInstanceId: 'i' })),
  classic('OffsetCommit', 'before the sync', memberRequest('old', offsetFields(1, 'old'))),
  classic('OffsetDelete', 'before the sync', offsetFields(1, 'old')),
  classic('Heartbeat', 'before the sync', memberRequest('old')),
  classic('DescribeGroups', 'before the sync', { groups: ['old'] }),
  classic('SyncGroup', 'without an assignment', memberRequest('old')),
  classic('OffsetCommit', 'by a stranger', offsetFields(1, 'old')),
  classic(
    'OffsetCommit',
    'an old generation',
    memberRequest('old', { ...offsetFields(1, 'old'), generationIdOrMemberEpoch: 0 }),
  ),
  classic('JoinGroup', 'another type', joinRequest('old', { protocolType: 'connect' })),
  classic('JoinGroup', 'the static member again', joinRequest('old', { groupInstanceId: 'i' })),
  classic('Heartbeat', 'a replaced member', memberRequest('old', { memberId: 'x', groupInstanceId: 'i' })),
  classic('DeleteGroups', 'with a member', { groupsNames: ['old'] }),
  classic('LeaveGroup', 'by its instance', { groupId: 'old', members: [{ memberId: '', groupInstanceId: 'i' }] }),
  classic('DescribeGroups', 'after the last member', { groups: ['old'] }),
  workers('JoinGroup', 'a worker', joinRequest('workers', { protocolType: 'connect' }), 3),
  workers('OffsetDelete', 'of workers', offsetFields(1, 'workers')),
  workers('ConsumerGroupHeartbeat', 'among workers', heartbeatRequest('workers'), 1),
  modern('ConsumerGroupHeartbeat', 'a pattern', heartbeatRequest('new', { subscribedTopicRegex: 'pa.d|late' }), 1),
  modern(
    'ConsumerGroupHeartbeat',
    'a resolved pattern',
    ({ memberEpoch }) => heartbeatRequest('new', { memberEpoch, subscribedTopicNames: null }),
    1,
  ),
  modern('ConsumerGroupDescribe', 'a pattern', { groupIds: ['new'] }, 1),
  modern('OffsetDelete', 'of a pattern', offsetFields(1, 'new')),
  modern(
    'JoinGroup',
    'a worker among consumers',
    joinRequest('new', { protocolType: 'connect', groupInstanceId: 'w' }),
  ),
  modern('JoinGroup', 'a classic consumer', joinRequest('new', { groupInstanceId: 'c' })),
  modern('SyncGroup', 'another protocol', memberRequest('new', { protocolName: 'sticky' })),
  modern('Heartbeat', 'the instance of another', memberRequest('new', { memberId: 'x', groupInstanceId: 'c' })),
];

/** All three sequences. They do not depend on questions from other files. */
export const dialogues: readonly Question[] = [...batches, ...transactions, ...members];
