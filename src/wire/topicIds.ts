import { zeroUuid } from '../protocol/fields';
import type { ApiName } from '../protocol/messages';
import type { Shape } from './shapes';

/**
 * The place of the topics in a message, and the name of their name field. With `within`, each element of that list has
 * its own topics.
 */
interface Place {
  readonly within?: string;
  readonly topics: string;
  readonly name: string;
  readonly partitions?: string;
}

/** Requests whose newer versions identify topics by id (KIP-516). */
const places: Readonly<Partial<Record<ApiName, { readonly request: Place; readonly response: Place }>>> = {
  Produce: {
    request: { topics: 'topicData', name: 'name' },
    response: { topics: 'responses', name: 'name', partitions: 'partitionResponses' },
  },
  Fetch: {
    request: { topics: 'topics', name: 'topic' },
    response: { topics: 'responses', name: 'topic', partitions: 'partitions' },
  },
  OffsetCommit: {
    request: { topics: 'topics', name: 'name' },
    response: { topics: 'topics', name: 'name', partitions: 'partitions' },
  },
  OffsetFetch: {
    request: { within: 'groups', topics: 'topics', name: 'name' },
    response: { within: 'groups', topics: 'topics', name: 'name', partitions: 'partitions' },
  },
  DeleteTopics: { request: { topics: 'topics', name: 'name' }, response: { topics: 'responses', name: 'name' } },
  Metadata: { request: { topics: 'topics', name: 'name' }, response: { topics: 'topics', name: 'name' } },
};

/** Prefix for the id of an unknown topic, which is used in place of a name. No topic name contains it. */
const unknownMark = '#';

/** Whether a request identifies a topic only by its id. Only then the names have to be looked up. */
export function namesById(apiName: ApiName, request: Shape): boolean {
  const place = places[apiName]?.request;
  if (!place) return false;
  const holders = place.within === undefined ? [request] : (request[place.within] as readonly Shape[]);
  return holders.some((holder) =>
    ((holder[place.topics] ?? []) as readonly Shape[]).some((topic) => hasIdAlone(topic, place.name)),
  );
}

function hasIdAlone(topic: Shape, name: string): boolean {
  const { topicId } = topic as { readonly topicId?: string };
  return !topic[name] && topicId !== undefined && topicId !== zeroUuid;
}

/**
 * Adds the topic names that the simulated brokers need.
 * @param nameOf returns the name of a topic id, or undefined if no topic has it
 */
export function withNames(apiName: ApiName, request: Shape, nameOf: (topicId: string) => string | undefined): Shape {
  const place = places[apiName]?.request;
  return place ? changed(request, place, (topic) => named(topic, place.name, nameOf)) : request;
}

function named(topic: Shape, name: string, nameOf: (topicId: string) => string | undefined): Shape {
  if (!hasIdAlone(topic, name)) return topic;
  const topicId = topic.topicId as string;
  return { ...topic, [name]: nameOf(topicId) ?? unknownMark + topicId, isNamedById: true };
}

/** Adds the ids of the topics to a response. Topics with an unknown id get the error for that. */
export function withIds(apiName: ApiName, response: Shape, idOf: (name: string) => string | undefined): Shape {
  const place = places[apiName]?.response;
  if (!place) return response;
  return changed(response, place, (topic) => {
    const name = topic[place.name] as string | null;
    if (!name?.startsWith(unknownMark))
      return topic.topicId === undefined && name ? { ...topic, topicId: idOf(name) } : topic;
    const unknown = { topicId: name.slice(unknownMark.length), [place.name]: null, errorCode: 'UNKNOWN_TOPIC_ID' };
    if (place.partitions === undefined) return { ...topic, ...unknown };
    const partitions = topic[place.partitions] as readonly Shape[];
    return {
      ...unknown,
      [place.partitions]: partitions.map((each) => ({ ...each, errorCode: 'UNKNOWN_TOPIC_ID' })),
    };
  });
}

function changed(message: Shape, { within, ...place }: Place, change: (topic: Shape) => Shape): Shape {
  if (within !== undefined)
    return { ...message, [within]: (message[within] as readonly Shape[]).map((each) => changed(each, place, change)) };
  const topics = message[place.topics] as Iterable<Shape> | null;
  return topics === null ? message : { ...message, [place.topics]: Array.from(topics, change) };
}
