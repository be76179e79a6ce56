import type { ApiName } from '../../../base/protocol/messages';
import { aclOperations } from '../../../base/protocol/security';
import { catalogOf } from '../../../sim/cluster/nodeConfigs';
import type { ClusterView } from '../../../sim/model/turn';
import type { MessageData } from './versionConversion';

type Operation = keyof typeof aclOperations;

/** The operations that exist for a resource (AclEntry.supportedOperations). Without an authorizer all are allowed. */
const operations = {
  topic: ['READ', 'WRITE', 'CREATE', 'DESCRIBE', 'DELETE', 'ALTER', 'DESCRIBE_CONFIGS', 'ALTER_CONFIGS'],
  group: ['READ', 'DESCRIBE', 'DELETE'],
  cluster: ['CREATE', 'CLUSTER_ACTION', 'DESCRIBE_CONFIGS', 'ALTER_CONFIGS', 'IDEMPOTENT_WRITE', 'ALTER', 'DESCRIBE'],
} as const satisfies Readonly<Record<string, readonly Operation[]>>;

const configOperations = ['DESCRIBE_CONFIGS', 'ALTER_CONFIGS'] as const;

/** A field of a response that holds authorized operations. */
interface OperationsField {
  /** The request's flag that asks for the operations. Undefined if the response always has them. */
  readonly requestFlag?: string;
  /** The list whose elements have the field. Undefined if the response itself has it. */
  readonly list?: string;
  readonly field: string;
  readonly resourceType: keyof typeof operations;
}

const topicField = { list: 'topics', field: 'topicAuthorizedOperations', resourceType: 'topic' } as const;
const clusterField = {
  requestFlag: 'includeClusterAuthorizedOperations',
  field: 'clusterAuthorizedOperations',
  resourceType: 'cluster',
} as const;
const groupField = {
  requestFlag: 'includeAuthorizedOperations',
  list: 'groups',
  field: 'authorizedOperations',
  resourceType: 'group',
} as const;

const fieldsByApi: Readonly<Partial<Record<ApiName, readonly OperationsField[]>>> = {
  Metadata: [{ requestFlag: 'includeTopicAuthorizedOperations', ...topicField }, clusterField],
  DescribeCluster: [clusterField],
  DescribeTopicPartitions: [topicField],
  DescribeGroups: [groupField],
  ConsumerGroupDescribe: [groupField],
};

/** Adds the operations that the client may do, as a bit field. If the request has a flag for them, it must be set. */
export function withAuthorizedOperations(
  view: ClusterView,
  name: ApiName,
  request: MessageData,
  response: MessageData,
): MessageData {
  let changed = response;
  for (const { requestFlag, list, field, resourceType } of fieldsByApi[name] ?? []) {
    if (requestFlag !== undefined && request[requestFlag] !== true) continue;
    // In releases in which groups have configurations, a group also allows `configOperations`.
    const hasConfigs = resourceType === 'group' && catalogOf(view).group !== undefined;
    const allowed = { [field]: bitsOf(operations[resourceType]) | (hasConfigs ? bitsOf(configOperations) : 0) };
    changed = list
      ? { ...changed, [list]: Array.from(changed[list] as Iterable<MessageData>, (each) => ({ ...each, ...allowed })) }
      : { ...changed, ...allowed };
  }
  return changed;
}

function bitsOf(names: readonly Operation[]): number {
  return names.reduce((bits, name) => bits | (1 << aclOperations[name]), 0);
}
