import { BatchBuilder } from '../../../../../src/base/protocol/records';
import { validateRecords } from '../../../../../src/sim/log/validate';
import { errorOf, GroupCluster } from '../../../../sim/coordinators/groupCluster';
import { TransactionCluster } from '../../../../sim/coordinators/transactionCluster';
import type { RequestProof } from './proof';

function observe<Cluster extends { remove(): void }>(cluster: Cluster, action: (cluster: Cluster) => unknown): unknown {
  try {
    return action(cluster);
  } finally {
    cluster.remove();
  }
}

const inGroup =
  (action: (group: GroupCluster, name: string, value: string) => unknown, profile = '4.3-kraft', more = {}) =>
  (name: string, value: string) =>
    observe(new GroupCluster(profile, { 'offsets.topic.num.partitions': '1', ...more, [name]: value }), (group) =>
      action(group, name, value),
    );

const inTransactions =
  (action: (cluster: TransactionCluster) => unknown, profile = '4.3-kraft', more = {}) =>
  (name: string, value: string) =>
    observe(new TransactionCluster(profile, 3, { ...more, [name]: value }), (cluster) => {
      cluster.create('t', [1]);
      return action(cluster);
    });

const heartbeat = (group: GroupCluster, memberId = 'm') =>
  group.ask('ConsumerGroupHeartbeat', {
    ...{ groupId: 'g', memberId, memberEpoch: 0, rebalanceTimeoutMs: 60_000 },
    ...{ topicPartitions: [], subscribedTopicNames: ['t'] },
  });
const described = (group: GroupCluster) => group.ask('ConsumerGroupDescribe', { groupIds: ['g'] }).groups[0];

function membersAfter50s(group: GroupCluster): number {
  heartbeat(group);
  group.lab.session.advance(50_000);
  return described(group).members.length;
}

/** Sets the group's own setting instead of the brokers'. */
const forGroup = (action: (group: GroupCluster) => unknown) => (name: string, value: string) =>
  observe(new GroupCluster('4.3-kraft'), (group) => {
    const resource = { resourceType: 'group', resourceName: 'g', configs: [{ name, value, configOperation: 'set' }] };
    group.lab.ask('IncrementalAlterConfigs', { resources: [resource], validateOnly: false });
    return action(group);
  });

/** The offset that the leader answers to a batch that is sent again after a minute. */
function offsetOfRetry(cluster: TransactionCluster): unknown {
  const write = () => cluster.write('t', { producerId: 5, producerEpoch: 0 }, 0, { isTransactional: false });
  write();
  cluster.session.advance(60_000);
  return write();
}

/** Whether a record is refused, if its timestamp differs so much from the broker's time. */
const refusesTimestamp = (differenceMs: number, profile: string) => (name: string, value: string) =>
  observe(new TransactionCluster(profile, 3, name.startsWith('log.') ? { [name]: value } : {}), (cluster) => {
    cluster.createWith('t', name.startsWith('log.') ? {} : { [name]: value }, [[1]]);
    return cluster.session.read((view) => {
      const builder = new BatchBuilder(1000);
      builder.add(view.nowMs + differenceMs, null, Buffer.from('a'));
      const { baseTimestampMs, maxTimestampMs } = builder;
      const batch = { baseTimestampMs, maxTimestampMs, recordCount: 1, records: builder.records() };
      return validateRecords(view, view.partitions(view.topic('t')!)[0]!, batch) !== undefined;
    });
  });

/** Proofs for the settings of brokers and groups that only a request of a program can show. */
export const requestProofs: readonly RequestProof[] = [
  {
    names: ['group.initial.rebalance.delay.ms'],
    observe: inGroup(
      (group) => group.send('JoinGroup', group.joinRequest(group.join('').memberId)).response?.errorCode,
    ),
    results: { 0: 'NONE', 3000: undefined },
  },
  {
    names: ['group.min.session.timeout.ms'],
    observe: inGroup((group) => group.join('').errorCode),
    results: { 10000: 'MEMBER_ID_REQUIRED', 10001: 'INVALID_SESSION_TIMEOUT' },
  },
  {
    names: ['group.max.session.timeout.ms'],
    observe: inGroup((group) => group.join('').errorCode),
    results: { 10000: 'MEMBER_ID_REQUIRED', 9999: 'INVALID_SESSION_TIMEOUT' },
  },
  {
    names: ['group.max.size'],
    observe: inGroup((group) => group.joinMembers(1) && group.join('').errorCode),
    results: { 1: 'GROUP_MAX_SIZE_REACHED', 2: 'MEMBER_ID_REQUIRED' },
  },
  {
    names: ['group.consumer.max.size'],
    observe: inGroup((group) => heartbeat(group) && heartbeat(group, 'second').errorCode),
    results: { 1: 'GROUP_MAX_SIZE_REACHED', 2: 'NONE' },
  },
  { names: ['group.consumer.session.timeout.ms'], observe: inGroup(membersAfter50s), results: { 45000: 0, 60000: 1 } },
  { names: ['consumer.session.timeout.ms'], observe: forGroup(membersAfter50s), results: { 45000: 0, 60000: 1 } },
  {
    names: ['group.consumer.heartbeat.interval.ms'],
    observe: inGroup((group) => heartbeat(group).heartbeatIntervalMs),
    results: { 5000: 5000, 9000: 9000 },
  },
  {
    names: ['consumer.heartbeat.interval.ms'],
    observe: forGroup((group) => heartbeat(group).heartbeatIntervalMs),
    results: { 6000: 6000, 9000: 9000 },
  },
  {
    names: ['group.consumer.assignors'],
    observe: inGroup((group) => heartbeat(group) && described(group).assignorName),
    results: { 'range,uniform': 'range', 'uniform,range': 'uniform' },
  },
  {
    names: ['group.consumer.migration.policy'],
    observe: inGroup((group) => group.joinMembers(1) && heartbeat(group).errorCode),
    results: { upgrade: 'NONE', downgrade: 'GROUP_ID_NOT_FOUND', disabled: 'GROUP_ID_NOT_FOUND' },
  },
  {
    names: ['offsets.commit.required.acks'],
    observe: inGroup((group) => {
      group.slowDown();
      return errorOf(group.commit(1));
    }, '2.8-zk'),
    results: { 1: 'NONE', '-1': undefined },
  },
  {
    names: ['offsets.commit.timeout.ms'],
    observe: inGroup((group) => {
      group.slowDown();
      const sent = group.commit(1);
      group.lab.session.advance(2000);
      return errorOf(sent);
    }),
    results: { 1000: 'COORDINATOR_NOT_AVAILABLE', 5000: undefined },
  },
  {
    names: ['offset.metadata.max.bytes'],
    observe: inGroup((group) => {
      const topics = [{ name: 't', partitions: [{ partitionIndex: 0, committedOffset: 1, committedMetadata: 'abc' }] }];
      return errorOf(
        group.send('OffsetCommit', { groupId: 'g', memberId: '', generationIdOrMemberEpoch: -1, topics }, 8),
      );
    }),
    results: { 0: 'OFFSET_METADATA_TOO_LARGE', 2: 'OFFSET_METADATA_TOO_LARGE', 3: 'NONE' },
  },
  {
    names: ['fetch.max.bytes'],
    observe: inTransactions((cluster) => {
      const producer = { producerId: 5, producerEpoch: 0 };
      for (let sequence = 0; sequence < 20; sequence++)
        cluster.write('t', producer, sequence, { isTransactional: false });
      const partitions = [{ partition: 0, fetchOffset: 0, currentLeaderEpoch: -1, partitionMaxBytes: 1_000_000 }];
      const request = { replicaId: -1, maxWaitMs: 0, minBytes: 0, maxBytes: 1_000_000, isolationLevel: 0 };
      const answer = cluster.send(1, 'Fetch', { ...request, topics: [{ topic: 't', partitions }] }, 12);
      return answer.responses[0].partitions[0].records.length <= 1024;
    }),
    results: { 1024: true, 2048: false },
  },
  {
    names: ['transaction.max.timeout.ms'],
    observe: inTransactions((cluster) => cluster.init().producerEpoch ?? cluster.init()),
    results: { 60000: 0, 59999: 'INVALID_TRANSACTION_TIMEOUT' },
  },
  {
    names: ['transaction.two.phase.commit.enable'],
    observe: inTransactions((cluster) => {
      const request = { transactionalId: 'x', transactionTimeoutMs: 60_000, enable2Pc: true };
      return cluster.send(cluster.coordinator, 'InitProducerId', request, 6).errorCode;
    }),
    results: { true: 'NONE', false: 'TRANSACTIONAL_ID_AUTHORIZATION_FAILED' },
  },
  {
    names: ['transaction.partition.verification.enable'],
    observe: inTransactions((cluster) => cluster.write('t', cluster.init(), 0), '3.9-kraft'),
    results: { true: 'TRANSACTION_ABORTABLE', false: 0 },
  },
  {
    names: ['producer.id.expiration.ms'],
    observe: inTransactions(offsetOfRetry, '4.3-kraft', { 'producer.id.expiration.check.interval.ms': '1000' }),
    results: { 1000: 1, 600000: 0 },
  },
  {
    names: ['producer.id.expiration.check.interval.ms'],
    observe: inTransactions(offsetOfRetry, '4.3-kraft', { 'producer.id.expiration.ms': '1000' }),
    results: { 1000: 1, 9000000: 0 },
  },
  ...[
    { direction: 'before', differenceMs: -5000, profile: '4.3-kraft' },
    { direction: 'after', differenceMs: 5000, profile: '4.3-kraft' },
    { direction: 'difference', differenceMs: 5000, profile: '2.8-zk' },
  ].map(({ direction, differenceMs, profile }) => ({
    names: [`message.timestamp.${direction}.max.ms`, `log.message.timestamp.${direction}.max.ms`],
    observe: refusesTimestamp(differenceMs, profile),
    results: { 0: true, 4999: true, 5000: false },
  })),
];
