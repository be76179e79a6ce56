import type { ApiName } from '../../../base/protocol/messages';

/*
 * The handlers know only the newest layout of each message. This file converts older versions: requests when they
 * arrive, and responses before they are sent.
 */

/** A message as an object with the field names of its definition. */
export type MessageData = Readonly<Record<string, unknown>>;

interface Conversion {
  /** Versions up to this one have a different shape. */
  readonly upTo: number;
  readonly request?: (old: MessageData) => MessageData;
  readonly response?: (newest: MessageData) => MessageData;
}

const list = (value: unknown): readonly MessageData[] => (Array.isArray(value) ? value : []);

const conversions: Readonly<Partial<Record<ApiName, Conversion>>> = {
  // In version 0 an empty list means all topics. Later versions use null.
  Metadata: { upTo: 0, request: (old) => (list(old.topics).length === 0 ? { ...old, topics: null } : old) },
  ListOffsets: {
    upTo: 0,
    response: (newest) => ({
      ...newest,
      topics: list(newest.topics).map((topic) => ({
        ...topic,
        partitions: list(topic.partitions).map((partition) => ({
          ...partition,
          oldStyleOffsets: (partition.offset ?? -1) === -1 ? [] : [partition.offset],
        })),
      })),
    }),
  },
  OffsetFetch: {
    upTo: 7,
    request: ({ groupId, topics, ...old }) => ({ ...old, groups: [{ groupId, topics }] }),
    response: (newest) => ({ ...newest, ...list(newest.groups)[0] }),
  },
  FindCoordinator: {
    upTo: 3,
    request: ({ key, ...old }) => ({ ...old, coordinatorKeys: [key] }),
    response: (newest) => ({ ...newest, ...list(newest.coordinators)[0] }),
  },
  LeaveGroup: {
    upTo: 2,
    request: ({ memberId, ...old }) => ({ ...old, members: [{ memberId, groupInstanceId: null }] }),
    response: (newest) => {
      const [member] = list(newest.members);
      return { ...newest, errorCode: newest.errorCode === 'NONE' && member ? member.errorCode : newest.errorCode };
    },
  },
  DeleteTopics: {
    upTo: 5,
    request: ({ topicNames, ...old }) => ({ ...old, topics: (topicNames as string[]).map((name) => ({ name })) }),
  },
  AddPartitionsToTxn: {
    upTo: 3,
    request: (old) => ({
      ...old,
      transactions: [
        {
          transactionalId: old.v3AndBelowTransactionalId,
          producerId: old.v3AndBelowProducerId,
          producerEpoch: old.v3AndBelowProducerEpoch,
          topics: old.v3AndBelowTopics,
        },
      ],
    }),
    response: (newest) => ({
      ...newest,
      resultsByTopicV3AndBelow: list(newest.resultsByTransaction)[0]?.topicResults ?? [],
    }),
  },
  // Version 0 lists only client metrics subscriptions.
  ListConfigResources: { upTo: 0, request: (old) => ({ ...old, resourceTypes: ['client-metrics'] }) },
  UpdateFeatures: {
    upTo: 0,
    request: (old) => ({
      ...old,
      featureUpdates: list(old.featureUpdates).map((update) => ({
        ...update,
        upgradeType: update.allowDowngrade ? 'safe-downgrade' : 'upgrade',
      })),
    }),
  },
};

/** Converts a request of an older version to the newest shape. */
export function upgradeRequest(name: ApiName, version: number, request: MessageData): MessageData {
  const conversion = conversions[name];
  return conversion?.request && version <= conversion.upTo ? conversion.request(request) : request;
}

/** Sets the fields that an older version of a response needs. Newer fields remain, but they are not encoded. */
export function downgradeResponse(name: ApiName, version: number, response: MessageData): MessageData {
  const conversion = conversions[name];
  return conversion?.response && version <= conversion.upTo ? conversion.response(response) : response;
}
