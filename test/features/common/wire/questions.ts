import { zeroUuid } from '../../../../src/base/protocol/fields';
import type { ApiName } from '../../../../src/base/protocol/messages';
import { dialogues } from './dialogues';
import { batchOf } from './requests';

type Fields = Readonly<Record<string, unknown>>;

/** Values from earlier answers that a later request can use. Each is from the latest answer without an error. */
export type Learnt = Readonly<Record<'producerId' | 'producerEpoch' | 'generationId' | 'memberEpoch', number>> & {
  readonly memberId: string;
};

/** A request whose answer is compared with a real broker's. */
export interface Question {
  /** Describes the special part of the request. */
  readonly about: string;
  readonly name: ApiName;
  /** The fields of the request. A string "@name" is replaced by the id of the topic with that name. */
  readonly request: Fields | ((learnt: Learnt) => Fields);
  /** The versions to ask in: the newest one of the release, all, or those of this list that the release has. */
  readonly versions: 'newest' | 'each' | readonly number[];
  /** The broker to ask: an id, or the coordinator of this group or transactional id. */
  readonly at: number | { readonly group: string } | { readonly transaction: string };
}

type Place = Question['at'];
/** Creates a question. By default it is asked in the newest version, and broker 1 gets it. */
const ask = (
  name: ApiName,
  about: string,
  request: Fields,
  versions: Question['versions'] = 'newest',
  at: Place = 1,
): Question => ({ about, name, request, versions, at });

/** An id that no topic has. */
const unknownTopicId = 'AAAAAAAAAAAAAAAAAAAABQ';
const now = () => Date.now();
const hour = 3_600_000;

const createTopicRequest = (name: string, numPartitions: number, replicationFactor: number, more: Fields = {}) => ({
  topics: [{ name, numPartitions, replicationFactor, assignments: [], configs: [], ...more }],
  timeoutMs: 10_000,
});
const assignedTo = (...brokerIds: readonly (readonly number[])[]) => ({
  numPartitions: -1,
  replicationFactor: -1,
  assignments: brokerIds.map((ids, partitionIndex) => ({ partitionIndex, brokerIds: ids })),
});
const config = (name: string, value: string | null) => ({ name, value });

const newTopics = [
  ask('CreateTopics', 'by hand', createTopicRequest('a', -1, -1, assignedTo([1, 2])), [7]),
  ask('CreateTopics', 'three partitions', createTopicRequest('b', -1, -1, assignedTo([1, 2], [2, 3], [3, 1])), [7]),
  ask('CreateTopics', 'with configurations', {
    ...createTopicRequest('young', -1, -1, {
      ...assignedTo([1]),
      configs: [config('retention.ms', '1000000000'), config('segment.bytes', '104857600')],
    }),
  }),
  ask(
    'CreateTopics',
    'compacted',
    createTopicRequest('compact', -1, -1, { ...assignedTo([1]), configs: [config('cleanup.policy', 'compact')] }),
  ),
  ask('CreateTopics', 'defaults', createTopicRequest('defaults', -1, -1)),
  ask('CreateTopics', 'only validated', { ...createTopicRequest('dry', 2, 2), validateOnly: true }),
  ask('CreateTopics', 'only validated, exists', { ...createTopicRequest('a', 2, 2), validateOnly: true }),
  ask('CreateTopics', 'only validated, 0 partitions', { ...createTopicRequest('dry', 0, 1), validateOnly: true }),
  ask('CreateTopics', '0 partitions', createTopicRequest('zero', 0, 1)),
  ask('CreateTopics', '-5 partitions', createTopicRequest('zero', -5, 1)),
  ask('CreateTopics', '0 replicas', createTopicRequest('zero', 1, 0)),
  ask('CreateTopics', '-5 replicas', createTopicRequest('zero', 1, -5)),
  ask('CreateTopics', '4 replicas', createTopicRequest('zero', 1, 4)),
  ask('CreateTopics', 'exists and 0 partitions', createTopicRequest('a', 0, 1)),
  ask('CreateTopics', 'no name', createTopicRequest('', 1, 1)),
  ask('CreateTopics', 'name ..', createTopicRequest('..', 1, 1)),
  ask('CreateTopics', 'a wrong name and 0 partitions', createTopicRequest('..', 0, 1)),
  ask(
    'CreateTopics',
    'partitions and assignments',
    createTopicRequest('hand', 1, -1, { assignments: assignedTo([1]).assignments }),
  ),
  ask(
    'CreateTopics',
    'replicas and assignments',
    createTopicRequest('hand', -1, 1, { assignments: assignedTo([1]).assignments }),
  ),
  ask(
    'CreateTopics',
    'assignments with a gap',
    createTopicRequest('hand', -1, -1, {
      assignments: [
        { partitionIndex: 0, brokerIds: [1] },
        { partitionIndex: 2, brokerIds: [1] },
      ],
    }),
  ),
  ask(
    'CreateTopics',
    'assignments from 1',
    createTopicRequest('hand', -1, -1, { assignments: [{ partitionIndex: 1, brokerIds: [1] }] }),
  ),
  ask(
    'CreateTopics',
    'assignments of one partition twice',
    createTopicRequest('hand', -1, -1, {
      assignments: [
        { partitionIndex: 0, brokerIds: [1] },
        { partitionIndex: 0, brokerIds: [2] },
      ],
    }),
  ),
  ask('CreateTopics', 'a broker twice', createTopicRequest('hand', -1, -1, assignedTo([1, 1]))),
  ask('CreateTopics', 'no broker', createTopicRequest('hand', -1, -1, assignedTo([]))),
  ask('CreateTopics', 'a negative broker', createTopicRequest('hand', -1, -1, assignedTo([-1]))),
  ask('CreateTopics', 'different numbers of replicas', createTopicRequest('hand', -1, -1, assignedTo([1], [1, 2]))),
  ask(
    'CreateTopics',
    'a null configuration',
    createTopicRequest('null', 1, 1, { configs: [config('retention.ms', null)] }),
  ),
  ask(
    'CreateTopics',
    'a configuration twice',
    createTopicRequest('twice', 1, 1, { configs: [config('retention.ms', '1'), config('retention.ms', '2')] }),
  ),
  ask(
    'CreateTopics',
    'an unknown configuration',
    createTopicRequest('null', 1, 1, { configs: [config('no.such', '1')] }),
  ),
  ask('CreateTopics', 'the same topic twice', {
    topics: [
      ...createTopicRequest('same', 1, 1).topics,
      ...createTopicRequest('same', 1, 1).topics,
      ...createTopicRequest('other', 1, 1).topics,
    ],
    timeoutMs: 10_000,
  }),
  ask('CreateTopics', 'the same topic as before', createTopicRequest('same', 0, 1)),
  ask('CreateTopics', 'nothing', { topics: [], timeoutMs: 10_000 }),
  ask('CreateTopics', 'the metadata topic', createTopicRequest('__cluster_metadata', 1, 1)),
];

const partitions = (name: string, count: number, assignments: readonly (readonly number[])[] | null = null) => ({
  topics: [{ name, count, assignments: assignments?.map((brokerIds) => ({ brokerIds })) ?? null }],
  timeoutMs: 10_000,
});
const changedTopics = [
  ask('CreatePartitions', '0', partitions('b', 0)),
  ask('CreatePartitions', '-1', partitions('b', -1)),
  ask('CreatePartitions', 'the same', partitions('b', 3)),
  ask('CreatePartitions', 'fewer', partitions('b', 2)),
  ask('CreatePartitions', 'unknown topic', partitions('nowhere', 2)),
  ask('CreatePartitions', 'no name', partitions('', 2)),
  ask('CreatePartitions', 'no assignments', partitions('b', 4, [])),
  ask(
    'CreatePartitions',
    'too many assignments',
    partitions('b', 4, [
      [1, 2],
      [1, 2],
    ]),
  ),
  ask('CreatePartitions', 'no broker', partitions('b', 4, [[]])),
  ask('CreatePartitions', 'a broker twice', partitions('b', 4, [[1, 1]])),
  ask('CreatePartitions', 'another number of replicas', partitions('b', 4, [[1]])),
  ask('CreatePartitions', 'an unknown broker', partitions('b', 4, [[1, 9]])),
  ask('CreatePartitions', 'only validated', { ...partitions('b', 9), validateOnly: true }),
  ask('CreatePartitions', 'twice', {
    topics: [...partitions('b', 4).topics, ...partitions('b', 5).topics],
    timeoutMs: 10_000,
  }),
  ask('DeleteTopics', 'name and id', { topics: [{ name: 'b', topicId: '@b' }], timeoutMs: 10_000 }, [6]),
  ask('DeleteTopics', 'neither name nor id', { topics: [{ name: null, topicId: zeroUuid }], timeoutMs: 10_000 }, [6]),
  ask('DeleteTopics', 'unknown id', { topics: [{ name: null, topicId: unknownTopicId }], timeoutMs: 10_000 }, [6]),
  ask('DeleteTopics', 'unknown name', { topics: [{ name: 'nowhere', topicId: zeroUuid }], timeoutMs: 10_000 }, [6]),
  ask(
    'DeleteTopics',
    'the same twice',
    {
      topics: [
        { name: 'same', topicId: zeroUuid },
        { name: 'same', topicId: zeroUuid },
      ],
      timeoutMs: 10_000,
    },
    [6],
  ),
  ask(
    'DeleteTopics',
    'one by name and by id',
    {
      topics: [
        { name: 'twice', topicId: zeroUuid },
        { name: null, topicId: '@twice' },
      ],
      timeoutMs: 10_000,
    },
    [6],
  ),
  ask('DeleteTopics', 'by id', { topics: [{ name: null, topicId: '@other' }], timeoutMs: 10_000 }, [6]),
  ask('DeleteTopics', 'no name', { topicNames: [''], timeoutMs: 10_000 }, [5]),
];

const reassignRequest = (name: string, partitionIndex: number, replicas: readonly number[] | null) => ({
  topics: [{ name, partitions: [{ partitionIndex, replicas }] }],
  timeoutMs: 10_000,
});
const replicas = [
  ask('AlterPartitionReassignments', 'no replicas', reassignRequest('a', 0, [])),
  ask('AlterPartitionReassignments', 'a negative broker', reassignRequest('a', 0, [-1])),
  ask('AlterPartitionReassignments', 'a broker twice', reassignRequest('a', 0, [1, 1])),
  ask('AlterPartitionReassignments', 'an unknown broker', reassignRequest('a', 0, [1, 9])),
  ask('AlterPartitionReassignments', 'nothing to cancel', reassignRequest('a', 0, null)),
  ask('AlterPartitionReassignments', 'unknown partition', reassignRequest('a', 7, [1])),
  ask('AlterPartitionReassignments', 'nothing', { topics: [], timeoutMs: 10_000 }),
  ask('AlterPartitionReassignments', 'as it is', reassignRequest('a', 0, [1, 2])),
  ask('ListPartitionReassignments', 'all', { topics: null, timeoutMs: 10_000 }),
  ask('ListPartitionReassignments', 'unknown topic', {
    topics: [{ name: 'nowhere', partitionIndexes: [0] }],
    timeoutMs: 10_000,
  }),
  ask('ElectLeaders', 'not needed', {
    electionType: 'preferred',
    topicPartitions: [{ topic: 'a', partitions: [0] }],
    timeoutMs: 10_000,
  }),
  ask('ElectLeaders', 'unclean, not needed', {
    electionType: 'unclean',
    topicPartitions: [{ topic: 'a', partitions: [0] }],
    timeoutMs: 10_000,
  }),
  ask('ElectLeaders', 'unknown', {
    electionType: 'preferred',
    topicPartitions: [{ topic: 'nowhere', partitions: [0] }],
    timeoutMs: 10_000,
  }),
  ask('ElectLeaders', 'all', { electionType: 'preferred', topicPartitions: null, timeoutMs: 10_000 }),
  ask('ElectLeaders', 'no such election', {
    electionType: 7,
    topicPartitions: [{ topic: 'a', partitions: [0] }],
    timeoutMs: 10_000,
  }),
];

const described = [
  ask('Metadata', 'one topic', { topics: [{ name: 'a' }] }, 'each'),
  ask(
    'Metadata',
    'authorized operations',
    { topics: [{ name: 'a' }], includeTopicAuthorizedOperations: true, includeClusterAuthorizedOperations: true },
    [8, 10, 12],
  ),
  ask('Metadata', 'nothing', { topics: [] }, [4]),
  ask('Metadata', 'unknown', { topics: [{ name: 'nowhere' }], allowAutoTopicCreation: false }, [9]),
  ask('Metadata', 'no name', { topics: [{ name: '' }], allowAutoTopicCreation: false }, [9]),
  ask(
    'Metadata',
    'unknown id',
    { topics: [{ name: null, topicId: unknownTopicId }], allowAutoTopicCreation: false },
    [12],
  ),
  ask('Metadata', 'by id', { topics: [{ name: null, topicId: '@a' }], allowAutoTopicCreation: false }, [12]),
  ask(
    'Metadata',
    'a null name in an old version',
    { topics: [{ name: null, topicId: unknownTopicId }], allowAutoTopicCreation: false },
    [11],
  ),
  ask(
    'Metadata',
    'the same topic twice',
    { topics: [{ name: 'a' }, { name: 'a' }], allowAutoTopicCreation: false },
    [9],
  ),
  ask('DescribeCluster', 'plain', {}, 'each'),
  ask('DescribeCluster', 'authorized operations', { includeClusterAuthorizedOperations: true }),
  ask('DescribeCluster', 'of a controller', { endpointType: 'controller' }),
  ask('DescribeCluster', 'of no such endpoint', { endpointType: 7 }),
  ask('DescribeTopicPartitions', 'plain', { topics: [{ name: 'b' }] }),
  ask('DescribeTopicPartitions', 'a page', { topics: [{ name: 'a' }, { name: 'b' }], responsePartitionLimit: 2 }),
  ask('DescribeTopicPartitions', 'a page of 0', { topics: [{ name: 'a' }], responsePartitionLimit: 0 }),
  ask('DescribeTopicPartitions', 'a page of -1', { topics: [{ name: 'a' }], responsePartitionLimit: -1 }),
  ask('DescribeTopicPartitions', 'a negative cursor', {
    topics: [{ name: 'a' }],
    cursor: { topicName: 'a', partitionIndex: -1 },
  }),
  ask('DescribeTopicPartitions', 'a cursor past the end', {
    topics: [{ name: 'a' }],
    cursor: { topicName: 'a', partitionIndex: 9 },
  }),
  ask('DescribeTopicPartitions', 'unknown', { topics: [{ name: 'nowhere' }] }),
  ask('DescribeTopicPartitions', 'no name', { topics: [{ name: '' }] }),
  ask('DescribeLogDirs', 'one topic', { topics: [{ topic: 'a', partitions: [0] }] }, 'each'),
  ask('DescribeLogDirs', 'unknown', { topics: [{ topic: 'nowhere', partitions: [0] }] }),
  ask(
    'AlterReplicaLogDirs',
    'no such directory',
    { dirs: [{ path: '/nowhere', topics: [{ name: 'a', partitions: [0] }] }] },
    'each',
  ),
  ask('DescribeQuorum', 'another topic', { topics: [{ topicName: 'a', partitions: [{ partitionIndex: 0 }] }] }),
  ask('UpdateFeatures', 'nothing', { featureUpdates: [] }),
  ask('UpdateFeatures', 'no name', { featureUpdates: [{ feature: '', maxVersionLevel: 1, upgradeType: 'upgrade' }] }),
  ask('UpdateFeatures', 'level 0 by an upgrade', {
    featureUpdates: [{ feature: 'metadata.version', maxVersionLevel: 0, upgradeType: 'upgrade' }],
  }),
  ask('UpdateFeatures', 'the same twice', {
    featureUpdates: [
      { feature: 'x', maxVersionLevel: 1, upgradeType: 'upgrade' },
      { feature: 'x', maxVersionLevel: 2, upgradeType: 'upgrade' },
    ],
  }),
  ask('UnregisterBroker', 'unknown', { brokerId: 9 }),
  ask('UnregisterBroker', 'negative', { brokerId: -1 }),
  ask('ApiVersions', 'no name of the software', { clientSoftwareName: '', clientSoftwareVersion: '1' }, [3]),
  ask('ApiVersions', 'no version of the software', { clientSoftwareName: 'a', clientSoftwareVersion: '' }, [3]),
  ask('ApiVersions', 'a strange version', { clientSoftwareName: 'a', clientSoftwareVersion: '1 2' }, [3]),
  ask('ApiVersions', 'a strange name of the software', { clientSoftwareName: 'a b', clientSoftwareVersion: '1' }, [3]),
];

const describeConfigsRequest = (
  resourceType: string | number,
  resourceName: string,
  keys: readonly string[] | null,
  more: Fields = {},
) => ({
  resources: [{ resourceType, resourceName, configurationKeys: keys }],
  ...more,
});
const withDetails = { includeSynonyms: true, includeDocumentation: true };
const alterConfigsRequest = (resourceType: string | number, resourceName: string, ...configs: readonly Fields[]) => ({
  resources: [{ resourceType, resourceName, configs }],
});
const set = (name: string, value: string | null, configOperation: string | number = 'set') => ({
  name,
  value,
  configOperation,
});
const topicKeys = [
  'retention.ms',
  'segment.bytes',
  'cleanup.policy',
  'min.insync.replicas',
  'compression.type',
  'unclean.leader.election.enable',
  'min.cleanable.dirty.ratio',
  'no.such',
];
const brokerKeys = [
  'num.io.threads',
  'log.dirs',
  'broker.id',
  'min.insync.replicas',
  'ssl.key.password',
  'listeners',
  'log.cleaner.min.cleanable.ratio',
  'compression.type',
  'auto.create.topics.enable',
  'message.max.bytes',
  'log.retention.hours',
  'authorizer.class.name',
];
const configurations = [
  ask('DescribeConfigs', 'a topic', describeConfigsRequest('topic', 'young', topicKeys, withDetails), 'each'),
  ask('DescribeConfigs', 'a topic, plainly', describeConfigsRequest('topic', 'young', topicKeys)),
  ask('DescribeConfigs', 'all of a topic', describeConfigsRequest('topic', 'young', null, withDetails)),
  ask('DescribeConfigs', 'no keys', describeConfigsRequest('topic', 'a', [])),
  ask('DescribeConfigs', 'a broker', describeConfigsRequest('broker', '1', brokerKeys, withDetails), 'each'),
  ask('DescribeConfigs', 'another broker', describeConfigsRequest('broker', '2', brokerKeys, withDetails)),
  ask('DescribeConfigs', 'no number of a broker', describeConfigsRequest('broker', 'x', brokerKeys, withDetails)),
  ask('DescribeConfigs', 'the default of brokers', describeConfigsRequest('broker', '', null, withDetails)),
  ask('DescribeConfigs', 'loggers', describeConfigsRequest('broker-logger', '1', ['kafka'], withDetails)),
  ask(
    'DescribeConfigs',
    'loggers of another broker',
    describeConfigsRequest('broker-logger', '2', ['kafka'], withDetails),
  ),
  ask('DescribeConfigs', 'loggers of no broker', describeConfigsRequest('broker-logger', '', ['kafka'], withDetails)),
  ask('DescribeConfigs', 'unknown topic', describeConfigsRequest('topic', 'nowhere', null)),
  ask('DescribeConfigs', 'no topic', describeConfigsRequest('topic', '', null)),
  ask('DescribeConfigs', 'a group', describeConfigsRequest('group', 'g', ['consumer.session.timeout.ms'], withDetails)),
  ask('DescribeConfigs', 'no group', describeConfigsRequest('group', '', null)),
  ask('DescribeConfigs', 'client metrics', describeConfigsRequest('client-metrics', 'm', null, withDetails)),
  ask('DescribeConfigs', 'no such resource', describeConfigsRequest(77, 'm', null)),
  ask('IncrementalAlterConfigs', 'set', alterConfigsRequest('topic', 'b', set('retention.ms', '5000')), 'each'),
  ask('IncrementalAlterConfigs', 'a null value', alterConfigsRequest('topic', 'b', set('retention.ms', null))),
  ask(
    'IncrementalAlterConfigs',
    'append to no list',
    alterConfigsRequest('topic', 'b', set('retention.ms', '5', 'append')),
  ),
  ask(
    'IncrementalAlterConfigs',
    'append',
    alterConfigsRequest('topic', 'b', set('cleanup.policy', 'compact', 'append')),
  ),
  ask(
    'DescribeConfigs',
    'what was appended',
    describeConfigsRequest('topic', 'b', ['cleanup.policy', 'retention.ms'], withDetails),
  ),
  ask(
    'IncrementalAlterConfigs',
    'subtract',
    alterConfigsRequest('topic', 'b', set('cleanup.policy', 'delete', 'subtract')),
  ),
  ask('DescribeConfigs', 'what is left', describeConfigsRequest('topic', 'b', ['cleanup.policy'], withDetails)),
  ask('IncrementalAlterConfigs', 'no such operation', alterConfigsRequest('topic', 'b', set('retention.ms', '5', 9))),
  ask('IncrementalAlterConfigs', 'only validated', {
    ...alterConfigsRequest('topic', 'b', set('retention.ms', '6000')),
    validateOnly: true,
  }),
  ask('IncrementalAlterConfigs', 'only validated, wrong', {
    ...alterConfigsRequest('topic', 'b', set('retention.ms', 'x')),
    validateOnly: true,
  }),
  ask('IncrementalAlterConfigs', 'a resource twice', {
    resources: [
      ...alterConfigsRequest('topic', 'b', set('retention.ms', '1')).resources,
      ...alterConfigsRequest('topic', 'b', set('retention.ms', '2')).resources,
    ],
  }),
  ask(
    'IncrementalAlterConfigs',
    'a key twice',
    alterConfigsRequest('topic', 'b', set('retention.ms', '1'), set('retention.ms', '2')),
  ),
  ask('IncrementalAlterConfigs', 'unknown topic', alterConfigsRequest('topic', 'nowhere', set('retention.ms', '1'))),
  ask('IncrementalAlterConfigs', 'no topic', alterConfigsRequest('topic', '', set('retention.ms', '1'))),
  ask('IncrementalAlterConfigs', 'no such resource', alterConfigsRequest(77, 'x', set('retention.ms', '1'))),
  ask(
    'IncrementalAlterConfigs',
    'no number of a broker',
    alterConfigsRequest('broker', 'x', set('log.cleaner.threads', '1')),
  ),
  ask('IncrementalAlterConfigs', 'another broker', alterConfigsRequest('broker', '2', set('log.cleaner.threads', '1'))),
  ask('IncrementalAlterConfigs', 'nothing', alterConfigsRequest('topic', 'b')),
  ask('AlterConfigs', 'set', alterConfigsRequest('topic', 'b', config('retention.ms', '7000')), 'each'),
  ask('AlterConfigs', 'a null value', alterConfigsRequest('topic', 'b', config('retention.ms', null))),
  ask('AlterConfigs', 'a resource twice', {
    resources: [...alterConfigsRequest('topic', 'b').resources, ...alterConfigsRequest('topic', 'b').resources],
  }),
  ask('AlterConfigs', 'no number of a broker', alterConfigsRequest('broker', 'x', config('log.cleaner.threads', '1'))),
  ask('AlterConfigs', 'another broker', alterConfigsRequest('broker', '2', config('log.cleaner.threads', '1'))),
  ask('AlterConfigs', 'no topic', alterConfigsRequest('topic', '', config('retention.ms', '1'))),
  ask('AlterConfigs', 'only validated', { ...alterConfigsRequest('topic', 'b'), validateOnly: true }),
  ask('AlterConfigs', 'no such resource', alterConfigsRequest(77, 'x', config('retention.ms', '1'))),
  ask(
    'DescribeConfigs',
    'what AlterConfigs left',
    describeConfigsRequest('topic', 'b', ['cleanup.policy', 'retention.ms'], withDetails),
  ),
  ask('ListConfigResources', 'client metrics', {}, [0]),
  ask('ListConfigResources', 'topics', { resourceTypes: ['topic'] }, [1]),
  ask('ListConfigResources', 'all types', { resourceTypes: [] }, [1]),
  ask('ListConfigResources', 'no such type', { resourceTypes: [77] }, [1]),
  ask('AlterClientQuotas', 'only validated', {
    entries: [
      {
        entity: [{ entityType: 'user', entityName: 'u' }],
        ops: [{ key: 'producer_byte_rate', value: 5, remove: false }],
      },
    ],
    validateOnly: true,
  }),
  ask('AlterClientQuotas', 'nobody', {
    entries: [{ entity: [], ops: [{ key: 'producer_byte_rate', value: 5, remove: false }] }],
  }),
  ask('AlterClientQuotas', 'no such entity', {
    entries: [
      { entity: [{ entityType: 'x', entityName: 'u' }], ops: [{ key: 'producer_byte_rate', value: 5, remove: false }] },
    ],
  }),
  ask('AlterClientQuotas', 'no name', {
    entries: [
      {
        entity: [{ entityType: 'user', entityName: '' }],
        ops: [{ key: 'producer_byte_rate', value: 5, remove: false }],
      },
    ],
  }),
  ask('AlterClientQuotas', 'an entity twice', {
    entries: ['1', '2'].map((value) => ({
      entity: [{ entityType: 'user', entityName: 'v' }],
      ops: [{ key: 'producer_byte_rate', value: Number(value), remove: false }],
    })),
  }),
  ask('DescribeClientQuotas', 'all', { components: [], strict: false }, 'each'),
  ask('DescribeClientQuotas', 'a type twice', {
    components: ['a', 'b'].map((match) => ({ entityType: 'user', matchType: 'exact', match })),
    strict: false,
  }),
  ask('DescribeClientQuotas', 'no such type', {
    components: [{ entityType: 'x', matchType: 'exact', match: 'a' }],
    strict: false,
  }),
  ask('DescribeClientQuotas', 'no type', {
    components: [{ entityType: '', matchType: 'exact', match: 'a' }],
    strict: false,
  }),
  ask('DescribeClientQuotas', 'ip and user', {
    components: [
      { entityType: 'ip', matchType: 'any', match: null },
      { entityType: 'user', matchType: 'any', match: null },
    ],
    strict: false,
  }),
  ask('DescribeClientQuotas', 'exact without a name', {
    components: [{ entityType: 'user', matchType: 'exact', match: null }],
    strict: false,
  }),
  ask('DescribeClientQuotas', 'any with a name', {
    components: [{ entityType: 'user', matchType: 'any', match: 'a' }],
    strict: false,
  }),
  ask('DescribeClientQuotas', 'no such match', {
    components: [{ entityType: 'user', matchType: 9, match: 'a' }],
    strict: false,
  }),
  ask('DescribeUserScramCredentials', 'nobody there', { users: [{ name: 'nobody' }] }),
  ask('DescribeUserScramCredentials', 'no name', { users: [{ name: '' }] }),
  ask('AlterUserScramCredentials', 'no such mechanism', { deletions: [{ name: 'u', mechanism: 9 }], upsertions: [] }),
  ask(
    'DescribeAcls',
    'without an authorizer',
    { resourceTypeFilter: 'ANY', patternTypeFilter: 'ANY', operation: 'ANY', permissionType: 'ANY' },
    'each',
  ),
];

const produceRequest = (name: string, index: number, records: Uint8Array | null, acks = -1, more: Fields = {}) => ({
  acks,
  timeoutMs: 10_000,
  topicData: [{ name, topicId: `@${name}`, partitionData: [{ index, records }] }],
  ...more,
});
const batchOfNow = (...values: readonly string[]) => batchOf(values, now());
const written = [
  ask('Produce', 'plain', produceRequest('a', 0, batchOfNow('one')), [3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13]),
  ask('Produce', 'acks 1', produceRequest('a', 0, batchOfNow('one'), 1)),
  ask('Produce', 'acks 5', produceRequest('a', 0, batchOfNow('one'), 5), [3, 7, 9]),
  ask('Produce', 'acks -2', produceRequest('a', 0, batchOfNow('one'), -2)),
  ask('Produce', 'unknown partition', produceRequest('a', 7, batchOfNow('one')), [3, 9]),
  ask('Produce', 'unknown partition and acks 5', produceRequest('a', 7, batchOfNow('one'), 5), [9]),
  ask('Produce', 'unknown topic', produceRequest('nowhere', 0, batchOfNow('one')), [3, 9, 13]),
  ask('Produce', 'another leader', produceRequest('a', 0, batchOfNow('one')), [3, 9, 10, 13], 2),
  ask('Produce', 'no records', produceRequest('a', 0, new Uint8Array())),
  ask('Produce', 'null records', produceRequest('a', 0, null)),
  ask('Produce', 'two batches', produceRequest('a', 0, Buffer.concat([batchOfNow('one'), batchOfNow('two')]))),
  ask('Produce', 'a torn batch', produceRequest('a', 0, batchOfNow('one').subarray(0, 40))),
  ask('Produce', 'two hours ahead', produceRequest('a', 0, batchOf(['one'], now() + 2 * hour))),
  ask('Produce', 'without keys, compacted', produceRequest('compact', 0, batchOfNow('one', 'two')), [3, 7, 8, 9]),
  ask('Produce', 'no timeout', produceRequest('a', 0, batchOfNow('one'), -1, { timeoutMs: 0 })),
  ask('Produce', 'a negative timeout', produceRequest('a', 0, batchOfNow('one'), -1, { timeoutMs: -1 })),
  ask('Produce', 'to an internal topic', produceRequest('__consumer_offsets', 0, batchOfNow('one'))),
  ask('Produce', 'nothing', { acks: -1, timeoutMs: 1000, topicData: [] }),
  ask(
    'CreateTopics',
    'no old records',
    createTopicRequest('fresh', -1, -1, {
      ...assignedTo([1]),
      configs: [config('message.timestamp.difference.max.ms', '3600000')],
    }),
  ),
  ask(
    'CreateTopics',
    'no old records, the newer way',
    createTopicRequest('before', -1, -1, {
      ...assignedTo([1]),
      configs: [config('message.timestamp.before.max.ms', '3600000')],
    }),
  ),
  ask(
    'CreateTopics',
    'no future records',
    createTopicRequest('after', -1, -1, {
      ...assignedTo([1]),
      configs: [config('message.timestamp.after.max.ms', '60000')],
    }),
  ),
  ask(
    'CreateTopics',
    'the time of the log',
    createTopicRequest('append', -1, -1, {
      ...assignedTo([1]),
      configs: [config('message.timestamp.type', 'LogAppendTime')],
    }),
  ),
  ...['fresh', 'before', 'after', 'append'].flatMap((name) => [
    ask('Produce', `two hours old, ${name}`, produceRequest(name, 0, batchOf(['one'], now() - 2 * hour))),
    ask('Produce', `ten minutes ahead, ${name}`, produceRequest(name, 0, batchOf(['one', 'two'], now() + hour / 6))),
  ]),
  ask('Produce', 'without a timestamp', produceRequest('a', 0, batchOf(['one'], -1))),
];

const fetchRequest = (...places: readonly (readonly [string, number, number, Fields?])[]) => ({
  replicaId: -1,
  maxWaitMs: 0,
  minBytes: 1,
  topics: places.map(([name, partition, fetchOffset, more]) => ({
    topic: name,
    topicId: name.startsWith('nowhere') ? unknownTopicId : `@${name}`,
    partitions: [{ partition, fetchOffset, partitionMaxBytes: 1 << 20, ...more }],
  })),
});
const listOffsetsRequest = (partitionIndex: number, timestamp: number, more: Fields = {}, all: Fields = {}) => ({
  replicaId: -1,
  topics: [{ name: 'a', partitions: [{ partitionIndex, timestamp, ...more }] }],
  timeoutMs: 1000,
  ...all,
});
const read = [
  ask('Fetch', 'plain', fetchRequest(['a', 0, 0]), [4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16, 17, 18]),
  ask('Fetch', 'the end', fetchRequest(['b', 0, 0])),
  ask('Fetch', 'past the end', fetchRequest(['a', 0, 999])),
  ask('Fetch', 'offset -1', fetchRequest(['a', 0, -1])),
  ask('Fetch', 'offset -5', fetchRequest(['a', 0, -5])),
  ask('Fetch', 'unknown partition', fetchRequest(['a', 7, 0])),
  ask('Fetch', 'unknown topic', fetchRequest(['nowhere', 0, 0]), [4, 12, 13]),
  ask('Fetch', 'another leader', fetchRequest(['a', 0, 0]), [4, 11, 12, 16], 2),
  ask('Fetch', 'a newer epoch', fetchRequest(['a', 0, 0, { currentLeaderEpoch: 9 }])),
  ask('Fetch', 'read committed', { ...fetchRequest(['a', 0, 0]), isolationLevel: 'read_committed' }),
  ask('Fetch', 'no such isolation', { ...fetchRequest(['a', 0, 0]), isolationLevel: 7 }),
  ask('Fetch', 'nothing', fetchRequest()),
  ask('Fetch', 'a partition of 0 bytes', fetchRequest(['a', 0, 0, { partitionMaxBytes: 0 }])),
  ask('Fetch', 'a partition of -1 bytes', fetchRequest(['a', 0, 0, { partitionMaxBytes: -1 }])),
  ask('Fetch', 'one byte of two partitions', {
    ...fetchRequest(['a', 0, 0], ['compact', 0, 0], ['append', 0, 0]),
    maxBytes: 1,
  }),
  ask('Fetch', '0 bytes', { ...fetchRequest(['a', 0, 0]), maxBytes: 0 }),
  ask('Fetch', '100 bytes', { ...fetchRequest(['a', 0, 0], ['append', 0, 0]), maxBytes: 100 }),
  ask('Fetch', '200 bytes of a partition', fetchRequest(['a', 0, 0, { partitionMaxBytes: 200 }])),
  ask('Fetch', 'as a follower that is none', {
    ...fetchRequest(['a', 0, 0]),
    replicaId: 3,
    replicaState: { replicaId: 3 },
  }),
  ask('Fetch', 'as a debugger', { ...fetchRequest(['a', 0, 0]), replicaId: -2, replicaState: { replicaId: -2 } }),
  ask('Fetch', 'an unknown session', { ...fetchRequest(['a', 0, 0]), sessionId: 5, sessionEpoch: 5 }),
  ask('ListOffsets', 'the end', listOffsetsRequest(0, -1), 'each'),
  ask('ListOffsets', 'the start', listOffsetsRequest(0, -2)),
  ...[-3, -4, -5, -6, -7, -99].map((at) =>
    ask('ListOffsets', `timestamp ${at}`, listOffsetsRequest(0, at), [1, 7, 8, 9, 10, 11]),
  ),
  ask('ListOffsets', 'the distant future', listOffsetsRequest(0, 9_999_999_999_999)),
  ask('ListOffsets', 'unknown partition', listOffsetsRequest(7, -1), [0, 6]),
  ask('ListOffsets', 'another leader', listOffsetsRequest(0, -1), [0, 6], 2),
  ask('ListOffsets', 'a newer epoch', listOffsetsRequest(0, -1, { currentLeaderEpoch: 9 })),
  ask('ListOffsets', 'no such isolation', listOffsetsRequest(0, -1, {}, { isolationLevel: 7 })),
  ask('ListOffsets', 'a partition twice', {
    replicaId: -1,
    timeoutMs: 1000,
    topics: [{ name: 'a', partitions: [0, 0, 7].map((partitionIndex) => ({ partitionIndex, timestamp: -1 })) }],
  }),
  ask('ListOffsets', 'as a follower', listOffsetsRequest(0, -1, {}, { replicaId: 2 })),
  ask('ListOffsets', 'as a debugger at a follower', listOffsetsRequest(0, -1, {}, { replicaId: -2 }), 'newest', 2),
  ask('ListOffsets', 'as no such replica', listOffsetsRequest(0, -1, {}, { replicaId: -7 })),
  ...([0, 5, -1, -5] as const).map((leaderEpoch) =>
    ask(
      'OffsetForLeaderEpoch',
      `epoch ${leaderEpoch}`,
      { replicaId: -1, topics: [{ topic: 'a', partitions: [{ partition: 0, leaderEpoch }] }] },
      [0, 3, 4],
    ),
  ),
  ask('OffsetForLeaderEpoch', 'a newer epoch', {
    replicaId: -1,
    topics: [{ topic: 'a', partitions: [{ partition: 0, leaderEpoch: 0, currentLeaderEpoch: 9 }] }],
  }),
  ask(
    'OffsetForLeaderEpoch',
    'another leader',
    { replicaId: -1, topics: [{ topic: 'a', partitions: [{ partition: 0, leaderEpoch: 0 }] }] },
    'newest',
    2,
  ),
  ask('OffsetForLeaderEpoch', 'unknown partition', {
    replicaId: -1,
    topics: [{ topic: 'a', partitions: [{ partition: 7, leaderEpoch: 0 }] }],
  }),
  ...([-2, -5, 999, 0, -1] as const).map((offset) =>
    ask('DeleteRecords', `before ${offset}`, {
      timeoutMs: 10_000,
      topics: [{ name: 'before', partitions: [{ partitionIndex: 0, offset }] }],
    }),
  ),
  ask('DeleteRecords', 'unknown partition', {
    timeoutMs: 10_000,
    topics: [{ name: 'a', partitions: [{ partitionIndex: 7, offset: 0 }] }],
  }),
  ask(
    'DeleteRecords',
    'another leader',
    { timeoutMs: 10_000, topics: [{ name: 'a', partitions: [{ partitionIndex: 0, offset: 0 }] }] },
    'newest',
    2,
  ),
  ask('DeleteRecords', 'compacted', {
    timeoutMs: 10_000,
    topics: [{ name: 'compact', partitions: [{ partitionIndex: 0, offset: 0 }] }],
  }),
  ask('DescribeProducers', 'unknown partition', { topics: [{ name: 'a', partitionIndexes: [7, 0] }] }),
  ask('DescribeProducers', 'no name', { topics: [{ name: '', partitionIndexes: [0] }] }),
  ask('DescribeProducers', 'another leader', { topics: [{ name: 'a', partitionIndexes: [0] }] }, 'newest', 2),
];

/** As the last argument of `ask`: the coordinator of group g gets the question. */
const g = { group: 'g' };
const joinRequest = (more: Fields) => ({
  groupId: 'g',
  sessionTimeoutMs: 10_000,
  rebalanceTimeoutMs: 10_000,
  memberId: '',
  protocolType: 'consumer',
  protocols: [{ name: 'range', metadata: new Uint8Array(6) }],
  ...more,
});
const commitRequest = (more: Fields = {}, partition: Fields = {}) => ({
  groupId: 'g',
  topics: [
    {
      name: 'a',
      topicId: '@a',
      partitions: [{ partitionIndex: 0, committedOffset: 1, committedMetadata: '', ...partition }],
    },
  ],
  ...more,
});
const heartbeatRequest = (more: Fields) => ({
  groupId: 'n',
  memberId: 'AAAAAAAAAAAAAAAAAAAABg',
  memberEpoch: 0,
  rebalanceTimeoutMs: 10_000,
  subscribedTopicNames: ['a'],
  topicPartitions: [],
  ...more,
});
const groups = [
  ask('FindCoordinator', 'no group', { key: '', keyType: 'group', coordinatorKeys: [''] }, [0, 4]),
  ask('FindCoordinator', 'no keys', { keyType: 'group', coordinatorKeys: [] }, [4]),
  ask('JoinGroup', 'no group', joinRequest({ groupId: '' }), 'each', g),
  ask('JoinGroup', 'a short session', joinRequest({ sessionTimeoutMs: 5 }), [0, 5, 7], g),
  ask('JoinGroup', 'a long session', joinRequest({ sessionTimeoutMs: 99_999_999 }), 'newest', g),
  ask('JoinGroup', 'unknown member', joinRequest({ memberId: 'x' }), 'newest', g),
  ask('JoinGroup', 'no protocols', joinRequest({ protocols: [] }), [3], g),
  ask('JoinGroup', 'no type of protocols', joinRequest({ protocolType: '' }), [3], g),
  ask('JoinGroup', 'an id is needed', joinRequest({}), [4, 7], g),
  ask('JoinGroup', 'a wrong instance', joinRequest({ groupInstanceId: '' }), [7], g),
  ask('SyncGroup', 'no group', { groupId: '', generationId: 1, memberId: 'x', assignments: [] }, 'each', g),
  ask(
    'SyncGroup',
    'unknown member',
    { groupId: 'g', generationId: 1, memberId: 'x', protocolType: 'consumer', protocolName: 'range', assignments: [] },
    'each',
    g,
  ),
  ask('SyncGroup', 'no protocol', { groupId: 'g', generationId: 1, memberId: 'x', assignments: [] }, 'newest', g),
  ask('Heartbeat', 'no group', { groupId: '', generationId: 1, memberId: 'x' }, 'each', g),
  ask('Heartbeat', 'unknown member', { groupId: 'g', generationId: 1, memberId: 'x' }, 'each', g),
  ask('LeaveGroup', 'no group', { groupId: '', memberId: 'x', members: [{ memberId: 'x' }] }, 'each', g),
  ask('LeaveGroup', 'unknown member', { groupId: 'g', memberId: 'x', members: [{ memberId: 'x' }] }, 'each', g),
  ask('LeaveGroup', 'nobody', { groupId: 'g', members: [] }, 'newest', g),
  ask('OffsetCommit', 'plain', commitRequest(), [2, 3, 4, 5, 6, 7, 8, 9, 10], g),
  ask('OffsetCommit', 'no group', commitRequest({ groupId: '' }), [2, 8], g),
  ask('OffsetCommit', 'unknown member', commitRequest({ memberId: 'x', generationIdOrMemberEpoch: 3 }), [2, 8], g),
  ask(
    'OffsetCommit',
    'unknown topic',
    {
      groupId: 'g',
      topics: [{ name: 'nowhere', topicId: unknownTopicId, partitions: [{ partitionIndex: 0, committedOffset: 1 }] }],
    },
    'newest',
    g,
  ),
  ask('OffsetCommit', 'long metadata', commitRequest({}, { committedMetadata: 'x'.repeat(5000) }), 'newest', g),
  ask('OffsetCommit', 'offset -1', commitRequest({}, { partitionIndex: 0, committedOffset: -1 }), 'newest', g),
  ask('OffsetCommit', 'offset -5', commitRequest({}, { partitionIndex: 0, committedOffset: -5 }), 'newest', g),
  ask('OffsetCommit', 'another coordinator', commitRequest({ groupId: 'away' }), [2, 8], g),
  ask('OffsetCommit', 'nothing', { groupId: 'g', topics: [] }, 'newest', g),
  ask(
    'OffsetFetch',
    'one partition',
    {
      groupId: 'g',
      topics: [{ name: 'a', partitionIndexes: [0, 7] }],
      groups: [{ groupId: 'g', topics: [{ name: 'a', topicId: '@a', partitionIndexes: [0, 7] }] }],
    },
    [1, 2, 3, 4, 5, 6, 7, 8, 9, 10],
    g,
  ),
  ask(
    'OffsetFetch',
    'all',
    { groupId: 'g', topics: null, groups: [{ groupId: 'g', topics: null }] },
    [2, 7, 8, 9, 10],
    g,
  ),
  ask('OffsetFetch', 'no group', { groupId: '', topics: null, groups: [{ groupId: '', topics: null }] }, [2, 7, 9], g),
  ask(
    'OffsetFetch',
    'unknown group',
    {
      groupId: 'g9',
      topics: [{ name: 'a', partitionIndexes: [0] }],
      groups: [{ groupId: 'g9', topics: [{ name: 'a', partitionIndexes: [0] }] }],
    },
    [2, 7, 9],
    { group: 'g9' },
  ),
  ask(
    'OffsetFetch',
    'unknown member',
    { groups: [{ groupId: 'g', memberId: 'x', memberEpoch: 1, topics: null }] },
    [9],
    g,
  ),
  ask('DescribeGroups', 'without members', { groups: ['g', 'g9'], includeAuthorizedOperations: true }, 'each', g),
  ask('DescribeGroups', 'no group', { groups: [''] }, 'newest', g),
  ask('ListGroups', 'all', {}, 'each', g),
  ask('ListGroups', 'no such state', { statesFilter: ['x'] }, 'newest', g),
  ask('ListGroups', 'no such type', { typesFilter: ['x'] }, 'newest', g),
  ask(
    'OffsetDelete',
    'unknown',
    { groupId: 'g', topics: [{ name: 'nowhere', partitions: [{ partitionIndex: 0 }] }] },
    'newest',
    g,
  ),
  ask(
    'OffsetDelete',
    'no group',
    { groupId: '', topics: [{ name: 'a', partitions: [{ partitionIndex: 0 }] }] },
    'newest',
    g,
  ),
  ask('DeleteGroups', 'no group', { groupsNames: [''] }, 'newest', g),
  ask('DeleteGroups', 'the same twice', { groupsNames: ['g', 'g'] }, 'newest', g),
  ask('ConsumerGroupHeartbeat', 'no group', heartbeatRequest({ groupId: '' }), 'newest', { group: 'n' }),
  ask('ConsumerGroupHeartbeat', 'no member', heartbeatRequest({ memberId: '' }), 'newest', { group: 'n' }),
  ask('ConsumerGroupHeartbeat', 'no timeout', heartbeatRequest({ rebalanceTimeoutMs: -1 }), 'newest', { group: 'n' }),
  ask(
    'ConsumerGroupHeartbeat',
    'partitions of a new member',
    heartbeatRequest({ topicPartitions: [{ topicId: '@a', partitions: [0] }] }),
    'newest',
    { group: 'n' },
  ),
  ask('ConsumerGroupHeartbeat', 'no topics', heartbeatRequest({ subscribedTopicNames: null }), 'newest', {
    group: 'n',
  }),
  ask('ConsumerGroupHeartbeat', 'epoch -5', heartbeatRequest({ memberEpoch: -5 }), 'newest', { group: 'n' }),
  ask('ConsumerGroupHeartbeat', 'epoch -2 without an instance', heartbeatRequest({ memberEpoch: -2 }), 'newest', {
    group: 'n',
  }),
  ask('ConsumerGroupHeartbeat', 'an empty instance', heartbeatRequest({ instanceId: '' }), 'newest', { group: 'n' }),
  ask('ConsumerGroupHeartbeat', 'an empty rack', heartbeatRequest({ rackId: '' }), 'newest', { group: 'n' }),
  ask('ConsumerGroupHeartbeat', 'no such assignor', heartbeatRequest({ serverAssignor: 'x' }), 'newest', {
    group: 'n',
  }),
  ask(
    'ConsumerGroupHeartbeat',
    'a wrong expression',
    heartbeatRequest({ subscribedTopicNames: null, subscribedTopicRegex: '[' }),
    [1],
    { group: 'n' },
  ),
  ask('ConsumerGroupDescribe', 'unknown and none', { groupIds: ['n9', ''] }, 'newest', { group: 'n9' }),
];

/** As the last argument of `ask`: the coordinator of the transactional id t gets the question. */
const t = { transaction: 't' };
const unknownProducer = { transactionalId: 't', producerId: 4242, producerEpoch: 0 };
const inTransactions = [
  ask('FindCoordinator', 'no such type', { key: 'g', keyType: 7, coordinatorKeys: ['g'] }, [1, 4]),
  ask('OffsetCommit', 'unknown partition', commitRequest({}, { partitionIndex: 7 }), 'newest', g),
  ask('InitProducerId', 'idempotent', { transactionalId: null, transactionTimeoutMs: 1000 }, 'each'),
  ask('InitProducerId', 'no id', { transactionalId: '', transactionTimeoutMs: 1000 }),
  ask('InitProducerId', 'no timeout', { transactionalId: 't', transactionTimeoutMs: 0 }, 'newest', t),
  ask('InitProducerId', 'a negative timeout', { transactionalId: 't', transactionTimeoutMs: -1 }, 'newest', t),
  ask('InitProducerId', 'a long timeout', { transactionalId: 't', transactionTimeoutMs: 99_999_999 }, 'newest', t),
  ask('InitProducerId', 'an id without an epoch', {
    transactionalId: null,
    transactionTimeoutMs: 1000,
    producerId: 5,
    producerEpoch: -1,
  }),
  ask('InitProducerId', 'an epoch without an id', {
    transactionalId: null,
    transactionTimeoutMs: 1000,
    producerId: -1,
    producerEpoch: 5,
  }),
  ask(
    'AddPartitionsToTxn',
    'unknown',
    {
      transactions: [{ ...unknownProducer, verifyOnly: false, topics: [{ name: 'a', partitions: [0] }] }],
      v3AndBelowTransactionalId: 't',
      v3AndBelowProducerId: 4242,
      v3AndBelowProducerEpoch: 0,
      v3AndBelowTopics: [{ name: 'a', partitions: [0] }],
    },
    [0, 1, 2, 3],
    t,
  ),
  ask(
    'AddPartitionsToTxn',
    'unknown partition',
    {
      v3AndBelowTransactionalId: 't',
      v3AndBelowProducerId: 4242,
      v3AndBelowProducerEpoch: 0,
      v3AndBelowTopics: [{ name: 'a', partitions: [0, 7] }],
    },
    [3],
    t,
  ),
  ask(
    'AddPartitionsToTxn',
    'no id',
    {
      v3AndBelowTransactionalId: '',
      v3AndBelowProducerId: 4242,
      v3AndBelowProducerEpoch: 0,
      v3AndBelowTopics: [{ name: 'a', partitions: [0] }],
    },
    [3],
    t,
  ),
  ask('AddOffsetsToTxn', 'unknown', { ...unknownProducer, groupId: 'g' }, 'each', t),
  ask('AddOffsetsToTxn', 'no id', { ...unknownProducer, transactionalId: '', groupId: 'g' }, 'newest', t),
  ask('EndTxn', 'unknown', { ...unknownProducer, committed: true }, 'each', t),
  ask('EndTxn', 'no id', { ...unknownProducer, transactionalId: '', committed: true }, 'newest', t),
  ask('TxnOffsetCommit', 'no group', { ...unknownProducer, groupId: '', topics: commitRequest().topics }, [0, 3], g),
  ask(
    'TxnOffsetCommit',
    'unknown partition',
    { ...unknownProducer, groupId: 'g', topics: commitRequest({}, { partitionIndex: 7 }).topics },
    [0, 3],
    g,
  ),
  ask('DescribeTransactions', 'none and unknown', { transactionalIds: ['', 't'] }, 'newest', t),
  ask('ListTransactions', 'no such state', { stateFilters: ['x', 'Ongoing'], producerIdFilters: [] }),
  ask(
    'ListTransactions',
    'a wrong pattern',
    { stateFilters: [], producerIdFilters: [], transactionalIdPattern: '[' },
    [2],
  ),
];

/** All questions to a new cluster of three brokers, in order. */
export const questions: readonly Question[] = [
  ...newTopics,
  ...changedTopics,
  ...replicas,
  ...described,
  ...configurations,
  ...written,
  ...read,
  ...inTransactions,
  ...groups,
  // Sequences of questions in which a request depends on earlier requests or answers.
  ...dialogues,
];
