import { type Definitions, errorFields, list, type ValuesOf } from '../definition';

// For the notation of field types, such as 'int32@3+=-1', see ../definition.ts.
/** Elections, reassignments and log directories. */
export const replicaMessages = {
  /** Moves replicas of the receiving broker to other log directories. */
  AlterReplicaLogDirs: {
    key: 34,
    flexibleFrom: 2,
    request: { dirs: list({ path: 'string', topics: list({ name: 'string', partitions: '[]int32' }) }) },
    response: {
      throttleTimeMs: 'int32',
      results: list({ topicName: 'string', partitions: list({ partitionIndex: 'int32', errorCode: 'error' }) }),
    },
  },
  /** Describes the receiving broker's disks and their replicas. If `topics` is null, it includes all topics. */
  DescribeLogDirs: {
    key: 35,
    flexibleFrom: 2,
    request: { topics: list({ topic: 'string', partitions: '[]int32' }).with('?') },
    /** Sizes are in bytes, offsetLag is in records. */
    response: {
      throttleTimeMs: 'int32',
      errorCode: 'error@3+',
      results: list({
        errorCode: 'error',
        logDir: 'string',
        topics: list({
          name: 'string',
          partitions: list({
            partitionIndex: 'int32',
            partitionSize: 'int64',
            offsetLag: 'int64',
            isFutureKey: 'bool', // This is the new copy of a replica that is moving to this directory.
          }),
        }),
        totalBytes: 'int64@4+=-1',
        usableBytes: 'int64@4+=-1',
        isCordoned: 'bool@5+', // The directory gets no new replicas.
      }),
    },
  },
  /** Elects leaders, for all partitions if `topicPartitions` is null. The response then omits unneeded elections. */
  ElectLeaders: {
    key: 43,
    flexibleFrom: 2,
    request: {
      electionType: 'electionType!@1+',
      topicPartitions: list({ topic: 'string', partitions: '[]int32' }).with('?'),
      timeoutMs: 'int32=60000',
    },
    response: {
      throttleTimeMs: 'int32',
      errorCode: 'error!@1+',
      replicaElectionResults: list({
        topic: 'string',
        partitionResult: list({ partitionId: 'int32', ...errorFields }),
      }),
    },
  },
  /** Starts reassignments, or cancels one if its `replicas` is null. KIP-860 added allowReplicationFactorChange. */
  AlterPartitionReassignments: {
    key: 45,
    flexibleFrom: 0,
    request: {
      timeoutMs: 'int32=60000',
      allowReplicationFactorChange: 'bool@1+=true',
      topics: list({ name: 'string', partitions: list({ partitionIndex: 'int32', replicas: '[]int32?=null' }) }),
    },
    response: {
      throttleTimeMs: 'int32',
      allowReplicationFactorChange: 'bool@1+=true',
      ...errorFields,
      responses: list({
        name: 'string',
        partitions: list({ partitionIndex: 'int32', ...errorFields }),
      }),
    },
  },
  /**
   * Lists running reassignments, of all topics if `topics` is null. The type '[]broker' is a list of broker ids: an
   * array of int32 on the wire, and a string such as "1,2,3" in our code.
   */
  ListPartitionReassignments: {
    key: 46,
    flexibleFrom: 0,
    request: { timeoutMs: 'int32=60000', topics: list({ name: 'string', partitionIndexes: '[]int32' }).with('?=null') },
    response: {
      throttleTimeMs: 'int32',
      ...errorFields,
      topics: list({
        name: 'string',
        partitions: list({
          partitionIndex: 'int32',
          replicas: '[]broker',
          addingReplicas: '[]broker',
          removingReplicas: '[]broker',
        }),
      }),
    },
  },
} as const satisfies Definitions;

export type DescribeLogDirsRequest = ValuesOf<typeof replicaMessages.DescribeLogDirs.request>;
export type ElectLeadersRequest = ValuesOf<typeof replicaMessages.ElectLeaders.request>;
