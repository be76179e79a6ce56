import { type ErrorCode, type Failure, failure } from '../../../base/protocol/errors';
import type { Field } from '../../../base/protocol/schema';
import type { Message } from './messages';
import type { MessageData } from './versionConversion';

// A `Message` is the schema of a request and of its response. `MessageData` has the values of their fields.

/** A broker's errors if SASL or delegation tokens are off. Other unsimulated requests get UNSUPPORTED_VERSION. */
const disabledFeatureErrors: Readonly<Record<string, ErrorCode>> = {
  SaslHandshake: 'ILLEGAL_SASL_STATE',
  SaslAuthenticate: 'ILLEGAL_SASL_STATE',
  CreateDelegationToken: 'DELEGATION_TOKEN_AUTH_DISABLED',
  RenewDelegationToken: 'DELEGATION_TOKEN_AUTH_DISABLED',
  ExpireDelegationToken: 'DELEGATION_TOKEN_AUTH_DISABLED',
  DescribeDelegationToken: 'DELEGATION_TOKEN_AUTH_DISABLED',
};

/** Refuses a request that the simulation does not support, including each of its elements. */
export function refusalOf(message: Message, version: number, request: MessageData): MessageData {
  return refuseAll(message, version, request, failure(disabledFeatureErrors[message.name] ?? 'UNSUPPORTED_VERSION'));
}

/** Refuses a change on a read-only server, with the error for a user without permission. */
export function readOnlyRefusal(message: Message, version: number, request: MessageData): MessageData {
  return refuseAll(message, version, request, failure(`${resourceOf(message)}_AUTHORIZATION_FAILED`));
}

function resourceOf({ name }: Message): 'TOPIC' | 'GROUP' | 'CLUSTER' {
  if (name === 'Produce') return 'TOPIC';
  return /Group|^Offset/.test(name) ? 'GROUP' : 'CLUSTER';
}

type FailureLookup = (element: MessageData) => Failure | undefined;

/** Refuses a whole request (AbstractRequest.getErrorResponse). */
function refuseAll(message: Message, version: number, request: MessageData, refusal: Failure): MessageData {
  return refusedParts(message, version, request, (element) => (element === request ? refusal : undefined)) ?? {};
}

/**
 * Creates the part of a response that refuses some elements of a request, such as partitions. Undefined if nothing is
 * refused.
 * @param failureOf returns the failure of an element or of the request, else undefined
 */
export function refusedParts(
  { response, request: fields }: Message,
  version: number,
  request: MessageData,
  failureOf: FailureLookup,
): MessageData | undefined {
  return refusalFor(response, fields, version, request, undefined, failureOf);
}

/**
 * The first list of the request, and the response's list of results for its elements. That is the list of structures
 * with the same name, or else the first list of structures. Undefined if one of the two lists does not exist.
 */
export function matchingLists(response: readonly Field[], request: readonly Field[]) {
  const requestList = request.find(({ isArray }) => isArray);
  const lists = response.filter(({ isArray, fields }) => isArray && fields.length > 0);
  const responseList = lists.find(({ name }) => name === requestList?.name) ?? lists[0];
  return responseList && requestList ? { responseList, requestList } : undefined;
}

/** Fields that identify an element. The response repeats them. */
const identityFields = new Set(
  (
    'name topic topicId index partition partitionIndex partitionId resourceType resourceName groupId memberId ' +
    'groupInstanceId transactionalId feature entity user key topicName'
  ).split(' '),
);
const errorFields: ReadonlySet<string> = new Set(['errorCode', 'partitionErrorCode']);
const existsInVersion = ({ versions }: Field, version: number) => version >= versions.first && version <= versions.last;
/** Lists of a response that have a result for each requested element, even if the whole response has an error. */
const alwaysFilledLists: ReadonlySet<string> = new Set(['replicaElectionResults']);
/** The values that these fields have in the response for a refused element. */
const failedValues: MessageData = {
  baseOffset: -1,
  highWatermark: -1,
  lowWatermark: -1,
  nodeId: -1,
  producerEpoch: -1,
  abortedTransactions: null,
};

/**
 * Builds the error response for one element of a request. If the response has an error field at this level, the error
 * goes there. Otherwise it goes into each nested element. With a list of `alwaysFilledLists`, it goes to both places.
 * Identifying fields are copied from the request.
 * @param response the fields of the response's schema at this level
 * @param request the fields of the request's schema at this level
 */
function refusalFor(
  response: readonly Field[],
  request: readonly Field[],
  version: number,
  element: MessageData,
  parentFailure: Failure | undefined,
  failureOf: FailureLookup,
): MessageData | undefined {
  const refusal = parentFailure ?? failureOf(element);
  const values: MessageData = { ...element, ...failedValues, ...partitionOf(element) };
  const repeated = response.filter(
    ({ name }) => values[name] !== undefined && (identityFields.has(name) || failedValues[name] !== undefined),
  );
  const copiedFields = Object.fromEntries(repeated.map(({ name }) => [name, values[name]]));
  const lists = matchingLists(response, request);
  const errorField =
    refusal && response.find((field) => errorFields.has(field.name) && existsInVersion(field, version));
  const ownError = refusal && errorField && { ...refusal, [errorField.name]: refusal.errorCode };
  if (ownError && !(lists && alwaysFilledLists.has(lists.responseList.name))) {
    const empty = response.filter(({ isArray, nullable, fields }) => isArray && !nullable && fields.length > 0);
    return { ...Object.fromEntries(empty.map(({ name }) => [name, []])), ...copiedFields, ...ownError };
  }
  const elements = lists && (element[lists.requestList.name] as readonly unknown[] | null);
  if (!lists || !elements) return refusal && copiedFields;
  const { responseList, requestList } = lists;
  const parts = elements.flatMap((each) => {
    const part = typeof each === 'object' ? (each as MessageData) : scalarToStruct(requestList.name, each);
    return refusalFor(responseList.fields, requestList.fields, version, part, refusal, failureOf) ?? [];
  });
  return refusal || parts.length > 0 ? { ...copiedFields, ...ownError, [responseList.name]: parts } : undefined;
}

/**
 * Converts an element that is only a number or a string to a structure with one field. For example, 'g' in the list
 * `groupIds` becomes { groupId: 'g' }.
 */
function scalarToStruct(list: string, value: unknown): MessageData {
  if (list === 'coordinatorKeys') return { key: value };
  return { [list === 'partitionIndexes' ? 'partition' : list.replace(/s$/, '')]: value };
}

/** Copies the field `partition` to the other names that responses use for it. */
function partitionOf({ partition }: MessageData): MessageData {
  return partition === undefined ? {} : { partitionIndex: partition, partitionId: partition };
}
