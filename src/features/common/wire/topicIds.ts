import { zeroUuid } from '../../../base/protocol/fields';
import type { ApiName } from '../../../base/protocol/messages';
import type { MessageData } from './versionConversion';

/** The names of a message's fields that hold the topics, a topic's name and its partitions. */
interface TopicsLayout {
  /** A list, such as `groups`, in which each element has its own topics. */
  readonly within?: string;
  readonly topics: string;
  readonly name: string;
  readonly partitions?: string;
}

const commitLayouts = {
  request: { topics: 'topics', name: 'name' },
  response: { topics: 'topics', name: 'name', partitions: 'partitions' },
};

/** Requests whose newer versions identify topics by id (KIP-516). */
const layouts: Readonly<Partial<Record<ApiName, { readonly request: TopicsLayout; readonly response: TopicsLayout }>>> =
  {
    Produce: {
      request: { topics: 'topicData', name: 'name' },
      response: { topics: 'responses', name: 'name', partitions: 'partitionResponses' },
    },
    Fetch: {
      request: { topics: 'topics', name: 'topic' },
      response: { topics: 'responses', name: 'topic', partitions: 'partitions' },
    },
    OffsetCommit: commitLayouts,
    TxnOffsetCommit: commitLayouts,
    OffsetFetch: {
      request: { within: 'groups', topics: 'topics', name: 'name' },
      response: { within: 'groups', topics: 'topics', name: 'name', partitions: 'partitions' },
    },
    DeleteTopics: { request: { topics: 'topics', name: 'name' }, response: { topics: 'responses', name: 'name' } },
    Metadata: { request: { topics: 'topics', name: 'name' }, response: { topics: 'topics', name: 'name' } },
  };

/** An unknown topic id is passed to the handlers as the name "#id". No valid topic name contains "#". */
const unknownIdPrefix = '#';

/** Whether a request identifies a topic only by its id. If so, the server must look up the topic's name. */
export function usesTopicIds(apiName: ApiName, request: MessageData): boolean {
  const layout = layouts[apiName]?.request;
  if (!layout) return false;
  const parents = layout.within === undefined ? [request] : (request[layout.within] as readonly MessageData[]);
  return parents.some((parent) =>
    ((parent[layout.topics] ?? []) as readonly MessageData[]).some((topic) => hasOnlyId(topic, layout.name)),
  );
}

function hasOnlyId(topic: MessageData, nameField: string): boolean {
  const { topicId } = topic as { readonly topicId?: string };
  return !topic[nameField] && topicId !== undefined && topicId !== zeroUuid;
}

/**
 * Adds the topic names that the simulated brokers need.
 * @param nameOf returns the name of a topic id, or undefined if no topic has it
 */
export function withNames(
  apiName: ApiName,
  request: MessageData,
  nameOf: (topicId: string) => string | undefined,
): MessageData {
  const layout = layouts[apiName]?.request;
  return layout ? mapTopics(request, layout, (topic) => withName(topic, layout.name, nameOf)) : request;
}

function withName(topic: MessageData, nameField: string, nameOf: (topicId: string) => string | undefined): MessageData {
  if (!hasOnlyId(topic, nameField)) return topic;
  const topicId = topic.topicId as string;
  // `isNamedById` tells the request checks that the client did not send this name.
  return { ...topic, [nameField]: nameOf(topicId) ?? unknownIdPrefix + topicId, isNamedById: true };
}

/** Adds the ids of the topics to a response. Topics with an unknown id get UNKNOWN_TOPIC_ID. */
export function withIds(
  apiName: ApiName,
  response: MessageData,
  idOf: (name: string) => string | undefined,
): MessageData {
  const layout = layouts[apiName]?.response;
  if (!layout) return response;
  return mapTopics(response, layout, (topic) => {
    const name = topic[layout.name] as string | null;
    if (!name?.startsWith(unknownIdPrefix))
      return topic.topicId === undefined && name ? { ...topic, topicId: idOf(name) } : topic;
    const unknown = { topicId: name.slice(unknownIdPrefix.length), [layout.name]: null, errorCode: 'UNKNOWN_TOPIC_ID' };
    if (layout.partitions === undefined) return { ...topic, ...unknown };
    const partitions = topic[layout.partitions] as readonly MessageData[];
    return {
      ...unknown,
      [layout.partitions]: partitions.map((each) => ({ ...each, errorCode: 'UNKNOWN_TOPIC_ID' })),
    };
  });
}

function mapTopics(
  message: MessageData,
  { within, ...layout }: TopicsLayout,
  change: (topic: MessageData) => MessageData,
): MessageData {
  if (within !== undefined)
    return {
      ...message,
      [within]: (message[within] as readonly MessageData[]).map((each) => mapTopics(each, layout, change)),
    };
  const topics = message[layout.topics] as Iterable<MessageData> | null;
  return topics === null ? message : { ...message, [layout.topics]: Array.from(topics, change) };
}
