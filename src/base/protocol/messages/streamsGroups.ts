import { type Definitions, errorFieldsWithDefault, list, struct } from '../definition';

// For the notation of field types, such as 'int32@3+=-1', see ../definition.ts.
const internalTopic = {
  name: 'string',
  partitions: 'int32',
  replicationFactor: 'int16',
  topicConfigs: list({ key: 'string', value: 'string' }),
} as const;

const tasks = { subtopologyId: 'string', partitions: '[]int32' } as const;

const taskOffset = { subtopologyId: 'string', partition: 'int32', offset: 'int64' } as const;

const assignment = { activeTasks: list(tasks), standbyTasks: list(tasks), warmupTasks: list(tasks) } as const;

/** Groups of the Streams protocol (KIP-1071). */
export const streamsGroupMessages = {
  StreamsGroupHeartbeat: {
    key: 88,
    flexibleFrom: 0,
    request: {
      groupId: 'string',
      memberId: 'string',
      memberEpoch: 'int32',
      endpointInformationEpoch: 'int32',
      instanceId: 'string?=null',
      rackId: 'string?=null',
      rebalanceTimeoutMs: 'int32=-1',
      topology: struct({
        epoch: 'int32',
        subtopologies: list({
          subtopologyId: 'string',
          sourceTopics: '[]string',
          sourceTopicRegex: '[]string',
          stateChangelogTopics: list(internalTopic),
          repartitionSinkTopics: '[]string',
          repartitionSourceTopics: list(internalTopic),
          copartitionGroups: list({
            sourceTopics: '[]int16',
            sourceTopicRegex: '[]int16',
            repartitionSourceTopics: '[]int16',
          }),
        }),
      }).with('?=null'),
      activeTasks: list(tasks).with('?=null'),
      standbyTasks: list(tasks).with('?=null'),
      warmupTasks: list(tasks).with('?=null'),
      processId: 'string?=null',
      userEndpoint: struct({ host: 'string', port: 'uint16' }).with('?=null'),
      clientTags: list({ key: 'string', value: 'string' }).with('?=null'),
      taskOffsets: list(taskOffset).with('?=null'),
      taskEndOffsets: list(taskOffset).with('?=null'),
      shutdownApplication: 'bool',
    },
    response: {
      throttleTimeMs: 'int32',
      ...errorFieldsWithDefault,
      memberId: 'string',
      memberEpoch: 'int32',
      heartbeatIntervalMs: 'int32',
      acceptableRecoveryLag: 'int32',
      taskOffsetIntervalMs: 'int32',
      status: list({ statusCode: 'int8', statusDetail: 'string' }).with('?'),
      activeTasks: list(tasks).with('?=null'),
      standbyTasks: list(tasks).with('?=null'),
      warmupTasks: list(tasks).with('?=null'),
      endpointInformationEpoch: 'int32',
      partitionsByUserEndpoint: list({
        userEndpoint: struct({ host: 'string', port: 'uint16' }),
        activePartitions: list({ topic: 'string', partitions: '[]int32' }),
        standbyPartitions: list({ topic: 'string', partitions: '[]int32' }),
      }).with('?=null'),
    },
  },
  StreamsGroupDescribe: {
    key: 89,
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
        topology: struct({
          epoch: 'int32',
          subtopologies: list({
            subtopologyId: 'string',
            sourceTopics: '[]string',
            repartitionSinkTopics: '[]string',
            stateChangelogTopics: list(internalTopic),
            repartitionSourceTopics: list(internalTopic),
          }).with('?=null'),
        }).with('?=null'),
        members: list({
          memberId: 'string',
          memberEpoch: 'int32',
          instanceId: 'string?=null',
          rackId: 'string?=null',
          clientId: 'string',
          clientHost: 'string',
          topologyEpoch: 'int32',
          processId: 'string',
          userEndpoint: struct({ host: 'string', port: 'uint16' }).with('?=null'),
          clientTags: list({ key: 'string', value: 'string' }),
          taskOffsets: list(taskOffset),
          taskEndOffsets: list(taskOffset),
          assignment: struct(assignment),
          targetAssignment: struct(assignment),
          isClassic: 'bool',
        }),
        authorizedOperations: 'int32=-2147483648', // Integer.MIN_VALUE: the client did not ask for them.
      }),
    },
  },
} as const satisfies Definitions;
