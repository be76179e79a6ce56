import { zeroUuid } from '../../../base/protocol/fields';
import { firstVersionByTimestamp } from '../../../sim/broker/handlers/listOffsets';
import { catalogOf } from '../../../sim/cluster/nodeConfigs';
import { brokerSetting } from '../../../sim/model/effectiveConfig';
import { findPartition } from '../../../sim/model/findPartition';
import { topicNameProblem } from '../../../sim/model/topicNames';
import type { ClusterView } from '../../../sim/model/turn';
import type { MessageData } from './versionConversion';

export interface CheckContext {
  readonly view: ClusterView;
  /** The id of the node that received the request. */
  readonly nodeId: number;
  readonly listener: 'broker' | 'controller';
  readonly version: number;
  readonly request: MessageData;
  /** The part that gets the error if the value is refused: the request, or an element of one of its lists. */
  readonly element: MessageData;
  /** The list that contains the element. */
  readonly siblings: readonly MessageData[];
  /** The element that contains this list. */
  readonly parent: MessageData;
}

/**
 * Returns whether a value is refused. A string or an object also means refused. A string replaces {value} in the error
 * message. The fields of an object are added to the response.
 */
export type Condition = (value: unknown, context: CheckContext) => boolean | string | MessageData;

const isEmpty: Condition = (value) => value === '';
const below =
  (limit: number): Condition =>
  (value) =>
    (value as number) < limit;
const isUnset = (value: unknown) => value === null || value === undefined || value === '' || value === zeroUuid;
const list = (value: unknown): readonly MessageData[] => (value ?? []) as readonly MessageData[];
const metadataLog = '__cluster_metadata';

/** Refuses configurations without a value, unless the request deletes them. Returns their names. */
const nullConfigs: Condition = (value) => {
  const withoutValue = list(value).filter((config) => config.value === null && config.configOperation !== 'delete');
  return withoutValue.length > 0 && withoutValue.map(({ name }) => name).join(',');
};

/**
 * Skips a condition if the controller refuses the new topic for an earlier reason: the topic already exists, or (only
 * in KRaft) its name is invalid.
 */
const inNewTopic =
  (condition: Condition): Condition =>
  (value, context) => {
    const { view, element } = context;
    const name = element.name as string;
    const checks = view.controller.topics.creationCheckOrder;
    const checksNameFirst = checks.indexOf('name') < checks.indexOf('replicas');
    const isRefusedBefore =
      view.topic(name) !== undefined ||
      (checksNameFirst && topicNameProblem(name, view.profile.messages.topicNameInvalid) !== undefined);
    return !isRefusedBefore && condition(value, context);
  };

const partitionNumbers = (value: unknown) => list(value).map(({ partitionIndex }) => partitionIndex as number);

const ifResourceTypeIn =
  (types: readonly string[], condition: Condition): Condition =>
  (value, context) =>
    types.includes(context.element.resourceType as string) && condition(value, context);
const isOtherNode: Condition = (value, { nodeId }) => value !== '' && Number(value) !== nodeId;

const partitionOf = ({ view, element, parent }: CheckContext) =>
  findPartition(view, {
    topic: (parent.topic ?? parent.name) as string,
    partition: (element.partition ?? element.partitionIndex ?? element.index) as number,
  });
const ifReceiverIsLeader =
  (condition: Condition): Condition =>
  (value, context) =>
    partitionOf(context)?.leader === context.nodeId && condition(value, context);

const quotaTypes: readonly unknown[] = ['user', 'client-id', 'ip'];
const typesOf = (value: unknown) => list(value).map(({ entityType }) => entityType as string);
const entityText = (value: unknown) =>
  list(value)
    .map(({ entityType, entityName }) => `${String(entityType)}=${String(entityName)}`)
    .join(', ');

/**
 * The conditions by the names that the table in requestChecks.ts uses. Each name describes a refused value of a field,
 * for example a topic name that "is empty". In a request, the number -1 usually means "not given".
 */
export const conditions: Readonly<Record<string, Condition>> = {
  // For the name and version of the client's software, which ApiVersions has since version 3.
  'has illegal characters': (value, { version }) =>
    version >= 3 && !/^[a-zA-Z0-9](?:[a-zA-Z0-9\-.]*[a-zA-Z0-9])?$/.test(value as string),
  'is empty': (value) => value === '' || (Array.isArray(value) && value.length === 0),
  'is null': (value) => value === null,
  // The decoder turns known values of an enumeration into names. An unknown value stays a number.
  'is unknown': (value) => typeof value === 'number',
  'is repeated': (value, { siblings, element }) =>
    siblings.length > 1 && !isUnset(value) && siblings.some((each) => each !== element && each.name === value),

  'is the metadata log': (value) => value === metadataLog,
  'is not the metadata log': (value) => value !== metadataLog,
  'has a null': nullConfigs,
  'has a null in a new topic': inNewTopic(nullConfigs),
  'is given with assignments': inNewTopic((value, { element }) => value !== -1 && list(element.assignments).length > 0),
  'names a partition twice': inNewTopic((value) => {
    const numbers = partitionNumbers(value);
    const duplicate = numbers.find((number, index) => numbers.indexOf(number) !== index);
    return duplicate !== undefined && String(duplicate);
  }),
  'leaves out a partition': inNewTopic((value) =>
    [...new Set(partitionNumbers(value))].sort((a, b) => a - b).some((number, index) => number !== index),
  ),
  'is below 1, but not -1': inNewTopic(
    (value, { element }) => value !== -1 && (value as number) < 1 && list(element.assignments).length === 0,
  ),
  // `isNamedById` means that the client sent only the id, and that `withNames` in topicIds.ts added the name.
  'is given with an id': (value, { element }) =>
    !isUnset(value) && !isUnset(element.topicId) && element.isNamedById !== true,
  'is null without an id': (value, { element }) => value === null && isUnset(element.topicId),
  // In a Metadata request, a topic without a name is identified by its id.
  'has an id before version 12': (value, { version }) => version < 12 && list(value).some(({ name }) => name === null),
  'has a negative partition': (value) => value !== null && ((value as MessageData).partitionIndex as number) < 0,

  'appends to a non-list': (value, { view, element }) => {
    const { topic, broker } = catalogOf(view);
    const table = element.resourceType === 'topic' ? topic : broker;
    const invalidConfig = list(value).find(
      ({ name, configOperation }) => configOperation === 'append' && table.get(name as string)?.type !== 'LIST',
    );
    return invalidConfig !== undefined && String(invalidConfig.name);
  },
  'is unknown to the release': (resourceType, { view }) =>
    typeof resourceType === 'number' || (resourceType === 'group' && catalogOf(view).group === undefined),
  'is a repeated resource': (value, { siblings, element }) =>
    siblings.some(
      (each) => each !== element && each.resourceName === value && each.resourceType === element.resourceType,
    ),
  'is a non-numeric broker id': ifResourceTypeIn(
    ['broker', 'broker-logger'],
    (value) => value !== '' && !/^[+-]?\d+$/.test(value as string),
  ),
  'is another broker': ifResourceTypeIn(['broker'], isOtherNode),
  'is not the receiving broker': ifResourceTypeIn(
    ['broker', 'broker-logger'],
    (value, context) => context.listener !== 'controller' && isOtherNode(value, context) !== false,
  ),
  'is an empty broker-logger': ifResourceTypeIn(['broker-logger'], isEmpty),
  'is another broker-logger': ifResourceTypeIn(['broker-logger'], isOtherNode),
  'is an empty group': ifResourceTypeIn(['group'], isEmpty),
  'is an empty topic': ifResourceTypeIn(['topic'], isEmpty),

  // The list has either quota entities, which are objects, or resource types. An unknown resource type is a number.
  'has an unknown type': (value) => {
    const types = (value as readonly unknown[]).map((each) =>
      typeof each === 'object' ? (each as MessageData).entityType : each,
    );
    const areQuotaEntities = types.some((type, index) => type !== (value as readonly unknown[])[index]);
    const unknown = types.find((type) => (areQuotaEntities ? !quotaTypes.includes(type) : typeof type === 'number'));
    return unknown !== undefined && String(unknown);
  },
  'has an empty name': (value) =>
    (list(value).find(({ entityName }) => entityName === '')?.entityType as string) ?? false,
  'is a repeated entity': (value, { siblings, element }) =>
    siblings.some((each) => each !== element && entityText(each.entity) === entityText(value)) && entityText(value),
  'has an empty type': (value) => typesOf(value).includes(''),
  'has a type twice': (value) => typesOf(value).find((type, index, all) => all.indexOf(type) !== index) ?? false,
  // This refuses an ip together with any other entry, also with a client id.
  'has an ip and a user': (value) => typesOf(value).includes('ip') && typesOf(value).length > 1,
  'matches exact without a name': (value) =>
    list(value).some(({ matchType, match }) => matchType === 'exact' && match === null),
  'matches any with a name': (value) =>
    list(value).some(({ matchType, match }) => matchType === 'any' && match !== null),

  'is not -1, 0 or 1': (value, context) => ![-1, 0, 1].includes(value as number) && partitionOf(context) !== undefined,
  // The fetching broker is not a replica of the partition. Newer versions of Fetch have its id in `replicaState`.
  'has no replica': ifReceiverIsLeader((value, context) => {
    const { replicaId = value } = (context.request.replicaState ?? {}) as { readonly replicaId?: unknown };
    const id = Math.max(replicaId as number, value as number);
    return id >= 0 && !partitionOf(context)!.replicas.includes(id);
  }),
  'is negative': ifReceiverIsLeader(below(0)),
  'is below -1': ifReceiverIsLeader(below(-1)),
  'is a repeated partition': (value, { siblings, element }) =>
    siblings.length > 1 && siblings.some((each) => each !== element && each.partitionIndex === value),
  'needs a newer version': (value, { version }) =>
    (value as number) < 0 && !(version >= (firstVersionByTimestamp[value as number] ?? Number.POSITIVE_INFINITY)),

  'does not exist': (_value, context) => partitionOf(context) === undefined,
  'is given without an id': (value, { request }) => value !== -1 && request.producerId === -1,
  'is given without an epoch': (value, { request }) => value !== -1 && request.producerEpoch === -1,
  'is not in 1 to transaction.max.timeout.ms': (value, { view, nodeId, request }) => {
    const maxTimeoutMs = brokerSetting(view, view.node(nodeId), 'transaction.max.timeout.ms');
    return !isUnset(request.transactionalId) && ((value as number) < 1 || (value as number) > maxTimeoutMs);
  },
};
