import { type Definitions, errorFields, list, type ValuesOf } from '../definition';

// For the notation of field types, such as 'int32@3+=-1', see ../definition.ts.
const replicaState = {
  replicaId: 'int32',
  replicaDirectoryId: 'uuid!@2+',
  logEndOffset: 'int64',
  lastFetchTimestamp: 'int64@1+=-1',
  lastCaughtUpTimestamp: 'int64@1+=-1',
} as const;
export type ReplicaState = ValuesOf<typeof replicaState>;

const describeQuorumPartitionData = {
  partitionIndex: 'int32',
  errorCode: 'error',
  errorMessage: 'string!@2+?',
  leaderId: 'int32',
  leaderEpoch: 'int32',
  highWatermark: 'int64',
  currentVoters: list(replicaState),
  observers: list(replicaState),
} as const;
export type DescribeQuorumPartitionData = ValuesOf<typeof describeQuorumPartitionData>;

const listener = { name: 'string', host: 'string', port: 'uint16' } as const;
export type Listener = ValuesOf<typeof listener>;

/** Requests about the KRaft quorum, feature levels and broker registrations. */
export const quorumMessages = {
  /** Asks the quorum's leader how far each voter and observer has copied the metadata log. */
  DescribeQuorum: {
    key: 55,
    flexibleFrom: 0,
    request: { topics: list({ topicName: 'string', partitions: list({ partitionIndex: 'int32' }) }) },
    /** The offsets are those of __cluster_metadata. The timestamps are in ms. */
    response: {
      errorCode: 'error',
      errorMessage: 'string!@2+?',
      topics: list({ topicName: 'string', partitions: list(describeQuorumPartitionData) }),
      nodes: list({ nodeId: 'int32', listeners: list(listener) }).with('!@2+'),
    },
  },
  UpdateFeatures: {
    key: 57,
    flexibleFrom: 0,
    request: {
      timeoutMs: 'int32=60000',
      featureUpdates: list({
        feature: 'string',
        maxVersionLevel: 'int16',
        allowDowngrade: 'bool!@0',
        upgradeType: 'upgradeType!@1+=1',
      }),
      validateOnly: 'bool@1+',
    },
    /** Up to version 1 there is one result for each feature. Later versions have one error for all. */
    response: {
      throttleTimeMs: 'int32',
      ...errorFields,
      results: list({ feature: 'string', ...errorFields }).with('@0-1'),
    },
  },
  /** Removes a stopped broker from the metadata. */
  UnregisterBroker: {
    key: 64,
    flexibleFrom: 0,
    request: { brokerId: 'int32' },
    response: { throttleTimeMs: 'int32', ...errorFields },
  },
  AddRaftVoter: {
    key: 80,
    flexibleFrom: 0,
    request: {
      clusterId: 'string?',
      timeoutMs: 'int32',
      voterId: 'int32',
      voterDirectoryId: 'uuid',
      listeners: list(listener),
      ackWhenCommitted: 'bool@1+=true',
    },
    response: { throttleTimeMs: 'int32', ...errorFields },
  },
  RemoveRaftVoter: {
    key: 81,
    flexibleFrom: 0,
    request: { clusterId: 'string?', voterId: 'int32', voterDirectoryId: 'uuid' },
    response: { throttleTimeMs: 'int32', ...errorFields },
  },
} as const satisfies Definitions;
