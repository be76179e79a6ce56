import { type Definitions, errorFieldsWithDefault, list, struct } from '../definition';

// For the notation of field types, such as 'int32@3+=-1', see ../definition.ts.

/** Share groups (KIP-932). */
export const shareGroupMessages = {
  ShareGroupHeartbeat: {
    key: 76,
    flexibleFrom: 0,
    request: {
      groupId: 'string',
      memberId: 'string',
      memberEpoch: 'int32',
      rackId: 'string?=null',
      subscribedTopicNames: '[]string?=null',
    },
    response: {
      throttleTimeMs: 'int32',
      ...errorFieldsWithDefault,
      memberId: 'string?=null',
      memberEpoch: 'int32',
      heartbeatIntervalMs: 'int32',
      assignment: struct({ topicPartitions: list({ topicId: 'uuid', partitions: '[]int32' }) }).with('?=null'),
    },
  },
  ShareGroupDescribe: {
    key: 77,
    flexibleFrom: 0,
    request: { groupIds: '[]string', includeAuthorizedOperations: 'bool' },
    response: {
      throttleTimeMs: 'int32',
      groups: list({
        ...errorFieldsWithDefault,
        groupId: 'string',
        groupState: 'string',
        groupEpoch: 'int32',
        assignmentEpoch: 'int32',
        assignorName: 'string',
        members: list({
          memberId: 'string',
          rackId: 'string?=null',
          memberEpoch: 'int32',
          clientId: 'string',
          clientHost: 'string',
          subscribedTopicNames: '[]string',
          assignment: struct({
            topicPartitions: list({ topicId: 'uuid', topicName: 'string', partitions: '[]int32' }),
          }),
        }),
        authorizedOperations: 'int32=-2147483648',
      }),
    },
  },
  ShareFetch: {
    key: 78,
    flexibleFrom: 0,
    request: {
      groupId: 'string?=null',
      memberId: 'string?',
      shareSessionEpoch: 'int32',
      maxWaitMs: 'int32',
      minBytes: 'int32',
      maxBytes: 'int32=2147483647',
      maxRecords: 'int32@1+',
      batchSize: 'int32@1+',
      shareAcquireMode: 'int8@2+',
      isRenewAck: 'bool@2+',
      topics: list({
        topicId: 'uuid',
        partitions: list({
          partitionIndex: 'int32',
          partitionMaxBytes: 'int32@0',
          acknowledgementBatches: list({ firstOffset: 'int64', lastOffset: 'int64', acknowledgeTypes: '[]int8' }),
        }),
      }),
      forgottenTopicsData: list({ topicId: 'uuid', partitions: '[]int32' }),
    },
    response: {
      throttleTimeMs: 'int32',
      ...errorFieldsWithDefault,
      acquisitionLockTimeoutMs: 'int32@1+',
      responses: list({
        topicId: 'uuid',
        partitions: list({
          partitionIndex: 'int32',
          ...errorFieldsWithDefault,
          acknowledgeErrorCode: 'error',
          acknowledgeErrorMessage: 'string?=null',
          currentLeader: struct({ leaderId: 'int32', leaderEpoch: 'int32' }),
          records: 'records?0',
          acquiredRecords: list({ firstOffset: 'int64', lastOffset: 'int64', deliveryCount: 'int16' }),
        }),
      }),
      nodeEndpoints: list({ nodeId: 'int32', host: 'string', port: 'int32', rack: 'string?=null' }),
    },
  },
  ShareAcknowledge: {
    key: 79,
    flexibleFrom: 0,
    request: {
      groupId: 'string?=null',
      memberId: 'string?',
      shareSessionEpoch: 'int32',
      isRenewAck: 'bool@2+',
      topics: list({
        topicId: 'uuid',
        partitions: list({
          partitionIndex: 'int32',
          acknowledgementBatches: list({ firstOffset: 'int64', lastOffset: 'int64', acknowledgeTypes: '[]int8' }),
        }),
      }),
    },
    response: {
      throttleTimeMs: 'int32',
      ...errorFieldsWithDefault,
      acquisitionLockTimeoutMs: 'int32@2+',
      responses: list({
        topicId: 'uuid',
        partitions: list({
          partitionIndex: 'int32',
          ...errorFieldsWithDefault,
          currentLeader: struct({ leaderId: 'int32', leaderEpoch: 'int32' }),
        }),
      }),
      nodeEndpoints: list({ nodeId: 'int32', host: 'string', port: 'int32', rack: 'string?=null' }),
    },
  },
  DescribeShareGroupOffsets: {
    key: 90,
    flexibleFrom: 0,
    request: {
      groups: list({ groupId: 'string', topics: list({ topicName: 'string', partitions: '[]int32' }).with('?') }),
    },
    response: {
      throttleTimeMs: 'int32',
      groups: list({
        groupId: 'string',
        topics: list({
          topicName: 'string',
          topicId: 'uuid',
          partitions: list({
            partitionIndex: 'int32',
            startOffset: 'int64',
            leaderEpoch: 'int32',
            lag: 'int64@1+=-1',
            ...errorFieldsWithDefault,
          }),
        }),
        ...errorFieldsWithDefault,
      }),
    },
  },
  AlterShareGroupOffsets: {
    key: 91,
    flexibleFrom: 0,
    request: {
      groupId: 'string',
      topics: list({ topicName: 'string', partitions: list({ partitionIndex: 'int32', startOffset: 'int64' }) }),
    },
    response: {
      throttleTimeMs: 'int32',
      ...errorFieldsWithDefault,
      responses: list({
        topicName: 'string',
        topicId: 'uuid',
        partitions: list({ partitionIndex: 'int32', ...errorFieldsWithDefault }),
      }),
    },
  },
  DeleteShareGroupOffsets: {
    key: 92,
    flexibleFrom: 0,
    request: { groupId: 'string', topics: list({ topicName: 'string' }) },
    response: {
      throttleTimeMs: 'int32',
      ...errorFieldsWithDefault,
      responses: list({ topicName: 'string', topicId: 'uuid', ...errorFieldsWithDefault }),
    },
  },
} as const satisfies Definitions;
