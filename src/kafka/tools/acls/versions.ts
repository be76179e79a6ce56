import { javaHashOrder, javaStringHash } from '../../../base/jvm/hashOrder';
import { identityHash } from '../../../base/jvm/identityHash';
import { scalaSetOrder } from '../../../base/jvm/scalaOrder';
import { factsByRelease } from '../../../base/profiles/releases';
import { type AclOperation, type AclResourceType, aclOperations } from '../../../base/protocol/security';
import { defaultOptions, flag, text } from '../../parsing/joptOption';
import type { ToolSyntax } from '../../parsing/toolSyntax';

const commonOptions = [
  ...defaultOptions,
  flag('add', 'Add ACLs.'),
  text('allow-host', 'allow-host', 'Address from which --allow-principal has access. Default: all.'),
  text('allow-principal', 'allow-principal', 'Principal to allow, as User:name. User:* means all users.'),
  text('bootstrap-server', 'server to connect to', 'Brokers to connect to.'),
  flag('cluster', 'The cluster itself.'),
  text('command-config', 'command-config', 'Properties file for the admin client.', { required: false }),
  flag('consumer', 'The ACLs of a consumer: read and describe a topic, and read a group.'),
  text('delegation-token', 'delegation-token', 'A delegation token. * means all.'),
  text('deny-host', 'deny-host', 'Address from which --deny-principal has no access. Default: all.'),
  text('deny-principal', 'deny-principal', 'Principal to deny. It overrides --allow-principal.'),
  flag('force', 'Do not ask for confirmation.'),
  text('group', 'group', 'A consumer group. * means all.'),
  flag('idempotent', 'With --producer: also allow idempotent writes.'),
  flag('list', 'List the ACLs of the named resources, or of all resources.'),
  text('operation', '', 'The operation to allow or deny: Read, Write, Describe ...', { defaultValue: 'All' }),
  text('principal', 'principal', 'With --list: show only the ACLs of this principal.', { required: false }),
  flag('producer', 'The ACLs of a producer: write, describe and create a topic.'),
  flag('remove', 'Remove ACLs.'),
  text('resource-pattern-type', '', 'Whether a resource name is a whole name or a prefix.', {
    defaultValue: 'LITERAL',
    oneOf: ['ANY', 'MATCH', 'LITERAL', 'PREFIXED'],
    oneOfText: 'ANY|MATCH|LITERAL|PREFIXED',
  }),
  text('topic', 'topic', 'A topic. * means all.'),
  text('transactional-id', 'transactional-id', 'A transactional id. * means all.'),
] as const;

const authorizerOptions = [
  ...commonOptions,
  text('authorizer', 'authorizer', 'Authorizer class to use instead of a broker.'),
  text(
    'authorizer-properties',
    'authorizer-properties',
    'Authorizer properties, such as zookeeper.connect=localhost:2181.',
  ),
  text(
    'zk-tls-config-file',
    'Authorizer ZooKeeper TLS configuration',
    'Properties file with the TLS settings for ZooKeeper.',
  ),
] as const;

const userOption = text('user-principal', 'user-principal', 'The user whose delegation tokens the ACL covers.');

const laterOptions = [
  ...commonOptions,
  text('bootstrap-controller', 'controller to connect to', 'Controllers to connect to.'),
  userOption,
] as const;

type Option = (typeof authorizerOptions | typeof laterOptions)[number];
export type OptionName = Option['name'];

type Operations = Readonly<Partial<Record<AclResourceType, readonly AclOperation[]>>>;

/*
 * The order of the tool's output depends on the hash codes of enum constants. The JVM takes each hash code from a fixed
 * sequence (jvm/identityHash). The position in that sequence depends on how many objects got a hash code before.
 */

/** The positions of one enum: the position of the constant that is used first, and the distance to the next one. */
export type Positions = readonly [first: number, step: number];

/** Properties of the command line that influence when the tool's JVM assigns hash codes. */
export interface HashingOptions {
  readonly optionCounts: ReadonlyMap<OptionName, number>;
  readonly resourceCount: number;
}

/** The positions of all enums. The numbers in this file were measured with the real tool (JDK 17, -XX:+UseSerialGC). */
export interface HashPositions {
  /** The position of the resource type with the code 0. Add a type's code to get its position. */
  readonly resources: number;
  /** The position of the operation with the code 0. */
  readonly operations: number;
  /** Positions of the permission types, which are first used when the tool merges the ACL entries of a resource. */
  readonly permissions: (options: HashingOptions) => Positions;
  /** Positions of the pattern types, which are first used when resources are listed. */
  readonly patterns: (options: HashingOptions) => Positions;
}

type OptionCounts = HashingOptions['optionCounts'];
const hasAny = (optionCounts: OptionCounts, ...names: readonly OptionName[]) =>
  names.some((name) => optionCounts.has(name));
/** Chooses one of four positions: for no host, one host, several hosts, or several hosts with several principals. */
const positionByHostCount = (
  optionCounts: OptionCounts,
  positions: readonly [number, number, number, number],
): number => {
  const maxCount = (...names: readonly OptionName[]) => Math.max(...names.map((name) => optionCounts.get(name) ?? 0));
  const hosts = maxCount('allow-host', 'deny-host');
  if (hosts < 2) return positions[hosts]!;
  return positions[maxCount('allow-principal', 'deny-principal') < 2 ? 2 : 3];
};
/** Chooses one of three positions: for no resource, one resource, or several. */
const positionByResourceCount = (count: number, positions: readonly [number, number, number]): number =>
  positions[Math.min(count, 2)]!;

const positions28: HashPositions = {
  resources: 2349,
  operations: 2400,
  permissions({ optionCounts }) {
    if (optionCounts.has('remove')) return [3689, 2];
    if (hasAny(optionCounts, 'consumer', 'transactional-id')) return [3174, 2];
    return [optionCounts.has('producer') ? 3173 : positionByHostCount(optionCounts, [3164, 3159, 3165, 3169]), 2];
  },
  patterns({ optionCounts, resourceCount }) {
    if (optionCounts.has('remove')) return [3902, 3];
    if (optionCounts.has('add')) {
      if (optionCounts.has('producer')) return [3788, 3];
      return [optionCounts.has('consumer') ? 3784 : 3786, 3];
    }
    if (optionCounts.has('principal')) return [3690, 3];
    return [positionByResourceCount(resourceCount, [3689, 3697, 3700]), 3];
  },
};

const positions39: HashPositions = {
  resources: 1856,
  operations: 1866,
  permissions({ optionCounts }) {
    if (hasAny(optionCounts, 'producer', 'consumer')) return [optionCounts.has('transactional-id') ? 2806 : 2805, 1];
    return [positionByHostCount(optionCounts, [2796, 2780, 2787, 2792]), 1];
  },
  patterns({ optionCounts, resourceCount }) {
    if (optionCounts.has('principal')) return [3419, 5];
    return [positionByResourceCount(resourceCount, [3346, 3361, 3367]), 8];
  },
};

export interface AclsVersion {
  readonly options: readonly Option[];
  /** The tool can use an authorizer on ZooKeeper instead of a broker (up to 3.9). */
  readonly hasLocalAuthorizer: boolean;
  /** The warning that the tool prints without --bootstrap-server. */
  readonly authorizerWarning: string | undefined;
  /** The operations of each resource type, in the order of the tool's message. */
  readonly operations: Operations;
  readonly operationsText: (operations: readonly AclOperation[]) => string;
  /** After a change, the tool lists the entries of the named resources. */
  readonly listsAfterChange: boolean;
  /** The tool first reads the existing entries, and adds only missing ones. */
  readonly skipsExistingAcls: boolean;
  /** Undefined if the positions were not measured. The entries then keep their order of creation. */
  readonly hashPositions: HashPositions | undefined;
  /** The user must confirm a removal on a terminal. If false, the tool reads the answer from standard input. */
  readonly requiresTerminal: boolean;
}

const operations28: Operations = {
  TOPIC: ['READ', 'WRITE', 'CREATE', 'DESCRIBE', 'DELETE', 'ALTER', 'DESCRIBE_CONFIGS', 'ALTER_CONFIGS', 'ALL'],
  GROUP: ['READ', 'DESCRIBE', 'DELETE', 'ALL'],
  CLUSTER: [
    'CREATE',
    'CLUSTER_ACTION',
    'DESCRIBE_CONFIGS',
    'ALTER_CONFIGS',
    'IDEMPOTENT_WRITE',
    'ALTER',
    'DESCRIBE',
    'ALL',
  ],
  TRANSACTIONAL_ID: ['DESCRIBE', 'WRITE', 'ALL'],
  DELEGATION_TOKEN: ['DESCRIBE', 'ALL'],
};

const operations39: Operations = { ...operations28, USER: ['CREATE_TOKENS', 'DESCRIBE_TOKENS', 'ALL'] };

/** org.apache.kafka.common.utils.SecurityUtils.operationName: DESCRIBE_CONFIGS is DescribeConfigs. */
export function operationName(operation: string): string {
  return operation
    .split('_')
    .map((word) => word.charAt(0) + word.slice(1).toLowerCase())
    .join('');
}

/** Each release lists only the fields that it changes. */
export const versions = factsByRelease<AclsVersion>({
  '2.8': {
    options: authorizerOptions,
    hasLocalAuthorizer: true,
    authorizerWarning: undefined,
    operations: operations28,
    operationsText: (operations) =>
      scalaSetOrder(operations, (each) => identityHash(positions28.operations + aclOperations[each])).join(),
    listsAfterChange: true,
    skipsExistingAcls: false,
    hashPositions: positions28,
    requiresTerminal: false,
  },
  '3.9': {
    options: [...authorizerOptions, userOption],
    authorizerWarning:
      'Warning: support for ACL configuration directly through the authorizer is deprecated and will be removed in a ' +
      'future release. Please use --bootstrap-server instead to set ACLs through the admin client.',
    operations: operations39,
    // The tool adds ALL to a Java set of the operations, and then builds a Scala set of their names
    // (AclCommand.validateOperation).
    operationsText(operations) {
      const hash = (operation: AclOperation) => identityHash(positions39.operations + aclOperations[operation]);
      const withoutAll = operations.filter((operation) => operation !== 'ALL');
      const supported = scalaSetOrder([...javaHashOrder(withoutAll, hash), 'ALL'], hash);
      return scalaSetOrder(supported.map(operationName), javaStringHash).join(', ');
    },
    listsAfterChange: false,
    hashPositions: positions39,
  },
  '4.1': {
    options: laterOptions,
    hasLocalAuthorizer: false,
    authorizerWarning: undefined,
    // The real tool printed these orders. They come from the hash codes of the enum constants.
    operations: {
      TOPIC: ['ALTER_CONFIGS', 'WRITE', 'ALL', 'DESCRIBE', 'ALTER', 'CREATE', 'READ', 'DESCRIBE_CONFIGS', 'DELETE'],
      GROUP: ['ALTER_CONFIGS', 'ALL', 'DESCRIBE', 'READ', 'DESCRIBE_CONFIGS', 'DELETE'],
      CLUSTER: [
        'ALTER_CONFIGS',
        'ALL',
        'DESCRIBE',
        'ALTER',
        'CREATE',
        'DESCRIBE_CONFIGS',
        'CLUSTER_ACTION',
        'IDEMPOTENT_WRITE',
      ],
      TRANSACTIONAL_ID: ['WRITE', 'ALL', 'DESCRIBE', 'TWO_PHASE_COMMIT'],
      DELEGATION_TOKEN: ['ALL', 'DESCRIBE'],
      USER: ['ALL', 'CREATE_TOKENS', 'DESCRIBE_TOKENS'],
    },
    operationsText: (operations) => `[${operations.join(', ')}]`,
    hashPositions: undefined,
    requiresTerminal: true,
  },
  '4.3': { skipsExistingAcls: true },
});

export const syntax: ToolSyntax = {
  grammar: (release) => versions[release].options,
  actions: { list: 'reads', add: 'changes', remove: 'changes' },
  effect: 'reads',
  targets: ['topic', 'group'],
};
