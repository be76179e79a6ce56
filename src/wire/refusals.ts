import type { ErrorCode, Failure } from '../protocol/errors';
import { failure } from '../protocol/errors';
import type { Field, Message } from './schema';
import type { Shape } from './shapes';

/** Requests that are not simulated, with the answer of a broker that does not support them. */
const notSimulated: Readonly<Record<string, ErrorCode>> = {
  SaslHandshake: 'ILLEGAL_SASL_STATE',
  SaslAuthenticate: 'ILLEGAL_SASL_STATE',
  CreateDelegationToken: 'DELEGATION_TOKEN_AUTH_DISABLED',
  RenewDelegationToken: 'DELEGATION_TOKEN_AUTH_DISABLED',
  ExpireDelegationToken: 'DELEGATION_TOKEN_AUTH_DISABLED',
  DescribeDelegationToken: 'DELEGATION_TOKEN_AUTH_DISABLED',
};

/** Refuses a request that the simulation does not support, including each of its elements. */
export function refusalOf(message: Message, version: number, request: Shape): Shape {
  return refused(message, version, request, failure(notSimulated[message.name] ?? 'UNSUPPORTED_VERSION'));
}

/** Refuses a change on a read-only server, with the error for a user without permission. */
export function readOnlyRefusal(message: Message, version: number, request: Shape): Shape {
  const [topic, group] = [/^Produce$/, /Group|^Offset/].map((names) => names.test(message.name));
  const errorCode = topic ? 'TOPIC_AUTHORIZATION_FAILED' : group ? 'GROUP_AUTHORIZATION_FAILED' : undefined;
  return refused(message, version, request, failure(errorCode ?? 'CLUSTER_AUTHORIZATION_FAILED'));
}

type WhyNot = (element: Shape) => Failure | undefined;

/** Refuses a whole request (AbstractRequest.getErrorResponse). */
export function refused(message: Message, version: number, request: Shape, why: Failure): Shape {
  return refusedParts(message, version, request, (element) => (element === request ? why : undefined)) ?? {};
}

/**
 * Creates the part of a response that refuses some elements of a request, such as partitions. Undefined if there are
 * none.
 * @param whyNot returns the failure of an element or of the request, else undefined
 */
export function refusedParts(
  { response, request: fields }: Message,
  version: number,
  request: Shape,
  whyNot: WhyNot,
): Shape | undefined {
  return answer(response, fields, version, request, undefined, whyNot);
}

/** The first list of the request, and the list of the response that answers it. */
export function answeringLists(response: readonly Field[], request: readonly Field[]) {
  const things = request.find(({ isArray }) => isArray);
  const lists = response.filter(({ isArray, fields }) => isArray && fields.length > 0);
  const answers = lists.find(({ name }) => name === things?.name) ?? lists[0];
  return answers && things ? { answers, things } : undefined;
}

/** Fields that identify an element. The response repeats them. */
const subjects = new Set(
  (
    'name topic topicId index partition partitionIndex partitionId resourceType resourceName groupId memberId ' +
    'groupInstanceId transactionalId feature entity user key topicName'
  ).split(' '),
);
const errorFields: ReadonlySet<string> = new Set(['errorCode', 'partitionErrorCode']);
const isIn = ({ versions }: Field, version: number) => version >= versions.first && version <= versions.last;
/** Lists that have elements even if the response itself has an error. */
const filledLists: ReadonlySet<string> = new Set(['replicaElectionResults']);
/** Values of fields in a failed element. */
const unknown: Shape = {
  baseOffset: -1,
  highWatermark: -1,
  lowWatermark: -1,
  nodeId: -1,
  producerEpoch: -1,
  abortedTransactions: null,
};

/**
 * Puts the error into the response's own field, or else into each element. Elements of the response repeat the fields
 * that have the same name in the request.
 */
function answer(
  response: readonly Field[],
  request: readonly Field[],
  version: number,
  element: Shape,
  whyAll: Failure | undefined,
  whyNot: WhyNot,
): Shape | undefined {
  const why = whyAll ?? whyNot(element);
  const asked: Shape = { ...element, ...unknown, ...partitionOf(element) };
  const repeated = response.filter(
    ({ name }) => asked[name] !== undefined && (subjects.has(name) || unknown[name] !== undefined),
  );
  const told = Object.fromEntries(repeated.map(({ name }) => [name, asked[name]]));
  const lists = answeringLists(response, request);
  const error = why && response.find((field) => errorFields.has(field.name) && isIn(field, version));
  const ownError = why && error && { ...why, [error.name]: why.errorCode };
  if (ownError && !(lists && filledLists.has(lists.answers.name))) {
    const empty = response.filter(({ isArray, nullable, fields }) => isArray && !nullable && fields.length > 0);
    return { ...Object.fromEntries(empty.map(({ name }) => [name, []])), ...told, ...ownError };
  }
  const elements = lists && (element[lists.things.name] as readonly unknown[] | null);
  if (!lists || !elements) return why && told;
  const { answers, things } = lists;
  const parts = elements.flatMap((each) => {
    const part = typeof each === 'object' ? (each as Shape) : scalar(things.name, each);
    return answer(answers.fields, things.fields, version, part, why, whyNot) ?? [];
  });
  return why || parts.length > 0 ? { ...told, ...ownError, [answers.name]: parts } : undefined;
}

/**
 * Converts an element that is only a number or a string to a structure: an element of groupIds becomes a groupId, one
 * of partitions a partition.
 */
function scalar(list: string, value: unknown): Shape {
  if (list === 'coordinatorKeys') return { key: value };
  return { [list === 'partitionIndexes' ? 'partition' : list.replace(/s$/, '')]: value };
}

/** The number of a partition under all names that responses use for it. */
function partitionOf({ partition }: Shape): Shape {
  return partition === undefined ? {} : { partitionIndex: partition, partitionId: partition };
}
