import type { ApiName } from '../protocol/messages';

/*
 * The simulation uses only the newest shape of each message. This file converts older versions: requests when they
 * arrive, and responses before they are sent.
 */

/** A message as an object with the field names of its definition. */
export type Shape = Readonly<Record<string, unknown>>;

interface Turned {
  /** Versions up to this one have a different shape. */
  readonly upTo: number;
  readonly request?: (old: Shape) => Shape;
  readonly response?: (present: Shape) => Shape;
}

const list = (value: unknown): readonly Shape[] => (Array.isArray(value) ? value : []);

const turned: Readonly<Partial<Record<ApiName, Turned>>> = {
  // In version 0 an empty list means all topics. Later versions use null.
  Metadata: { upTo: 0, request: (old) => (list(old.topics).length === 0 ? { ...old, topics: null } : old) },
  ListOffsets: {
    upTo: 0,
    response: (present) => ({
      ...present,
      topics: list(present.topics).map((topic) => ({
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
    response: (present) => ({ ...present, ...list(present.groups)[0] }),
  },
  FindCoordinator: {
    upTo: 3,
    request: ({ key, ...old }) => ({ ...old, coordinatorKeys: [key] }),
    response: (present) => ({ ...present, ...list(present.coordinators)[0] }),
  },
  LeaveGroup: {
    upTo: 2,
    request: ({ memberId, ...old }) => ({ ...old, members: [{ memberId, groupInstanceId: null }] }),
    response: (present) => {
      const [member] = list(present.members);
      return { ...present, errorCode: present.errorCode === 'NONE' && member ? member.errorCode : present.errorCode };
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
    response: (present) => ({
      ...present,
      resultsByTopicV3AndBelow: list(present.resultsByTransaction)[0]?.topicResults ?? [],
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
export function presentRequest(name: ApiName, version: number, request: Shape): Shape {
  const turn = turned[name];
  return turn?.request && version <= turn.upTo ? turn.request(request) : request;
}

/** Converts a response to the shape of an older version. */
export function olderResponse(name: ApiName, version: number, response: Shape): Shape {
  const turn = turned[name];
  return turn?.response && version <= turn.upTo ? turn.response(response) : response;
}
