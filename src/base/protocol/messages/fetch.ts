import { type Definitions, list, struct, type ValuesOf } from '../definition';

// For the notation of field types, such as 'int32@3+=-1', see ../definition.ts.
const fetchPartition = {
  partition: 'int32',
  currentLeaderEpoch: 'int32@9+=-1',
  fetchOffset: 'int64',
  lastFetchedEpoch: 'int32@12+=-1',
  logStartOffset: 'int64@5+=-1',
  partitionMaxBytes: 'int32',
  replicaDirectoryId: 'uuid@17+#0',
  highWatermark: 'int64@18+#1=9223372036854775807',
} as const;
export type FetchPartition = ValuesOf<typeof fetchPartition>;

const abortedTransaction = { producerId: 'int64', firstOffset: 'int64' } as const;
export type AbortedTransaction = ValuesOf<typeof abortedTransaction>;

const partitionData = {
  partitionIndex: 'int32',
  errorCode: 'error',
  highWatermark: 'int64',
  lastStableOffset: 'int64@4+=-1',
  logStartOffset: 'int64@5+=-1',
  divergingEpoch: struct({ epoch: 'int32=-1', endOffset: 'int64=-1' }).with('@12+#0'),
  currentLeader: struct({ leaderId: 'int32=-1', leaderEpoch: 'int32=-1' }).with('@12+#1'),
  snapshotId: struct({ endOffset: 'int64=-1', epoch: 'int32=-1' }).with('@12+#2'),
  abortedTransactions: list(abortedTransaction).with('@4+?'),
  preferredReadReplica: 'int32@11+=-1',
  records: 'records?',
} as const;
export type PartitionData = ValuesOf<typeof partitionData>;

export const fetchMessages = {
  /**
   * Reads records, starting at the given offsets. The broker waits until it has minBytes, but not longer than
   * maxWaitMs. It returns at most maxBytes, but always the whole first batch.
   */
  Fetch: {
    key: 1,
    flexibleFrom: 12,
    request: {
      clusterId: 'string@12+?#0=null',
      replicaId: 'int32@0-14=-1',
      replicaState: struct({ replicaId: 'int32=-1', replicaEpoch: 'int64=-1' }).with('@15+#1'),
      maxWaitMs: 'int32',
      minBytes: 'int32',
      maxBytes: 'int32@3+=2147483647',
      isolationLevel: 'isolationLevel@4+',
      sessionId: 'int32@7+',
      sessionEpoch: 'int32@7+=-1',
      topics: list({ topic: 'string@0-12', topicId: 'uuid@13+', partitions: list(fetchPartition) }),
      forgottenTopicsData: list({ topic: 'string@7-12', topicId: 'uuid@13+', partitions: '[]int32' }).with('@7+'),
      rackId: 'string@11+',
    },
    /** The records are batches as the log stores them. */
    response: {
      throttleTimeMs: 'int32@1+',
      errorCode: 'error@7+',
      sessionId: 'int32@7+',
      responses: list({ topic: 'string@0-12', topicId: 'uuid@13+', partitions: list(partitionData) }),
      nodeEndpoints: list({ nodeId: 'int32', host: 'string', port: 'int32', rack: 'string?=null' }).with('@16+#0'),
    },
  },
} as const satisfies Definitions;

export type FetchRequest = ValuesOf<typeof fetchMessages.Fetch.request>;
export type FetchResponse = ValuesOf<typeof fetchMessages.Fetch.response>;
