import {
  type AclEntry,
  type AclOperation,
  type AclResource,
  type AclResourceType,
  aclOperations,
  type PatternType,
} from '../../../base/protocol/security';
import { TranslatedCommandError } from '../../../base/text/translatedCommandError';
import { type CommandLine, parseCommandLine } from '../../parsing/commandLine';
import { parseKeyValues } from '../../parsing/keyValues';
import type { BootstrapOptions, ParseOutcome } from '../../parsing/parseOutcome';
import type { ToolProfile } from '../../parsing/toolVersion';
import { type AclsVersion, type OptionName, operationName, versions } from './versions';

export interface ResourceAcls extends AclResource {
  readonly entries: readonly AclEntry[];
}

/**
 * A resource with its ACL entries from the command line. `sets` has one list of entries for --operation, or one each
 * for --producer and --consumer. If no principal is allowed or denied, `sets` is empty or has one empty list.
 */
export interface RequestedAcls extends AclResource {
  readonly sets: readonly (readonly AclEntry[])[];
}

export interface AclsOptions extends BootstrapOptions {
  readonly action: 'add' | 'remove' | 'list';
  /** The authorizer class that runs within the tool, instead of a server. */
  readonly authorizer: { readonly className: string; readonly properties: ReadonlyMap<string, string> } | undefined;
  /** The resources with the entries to add or remove. --list has no entries. Without resources, it lists all ACLs. */
  readonly resources: readonly RequestedAcls[];
  /** The principals for --list. An empty list means all. */
  readonly principals: readonly string[];
  readonly force: boolean;
  /**
   * The given options and how often each was given. In the real tool, these counts change the hash codes that the JVM
   * gives to enum constants. Those hash codes decide the order of the printed ACLs (see constantHashes.ts).
   */
  readonly optionCounts: ReadonlyMap<OptionName, number>;
}

type Line = CommandLine<OptionName>;

const operationsByName = new Map<string, AclOperation>(
  (Object.keys(aclOperations) as AclOperation[]).flatMap((operation) => {
    const name = operationName(operation);
    return [[name, operation] as const, [name.toUpperCase(), operation] as const];
  }),
);

function readPrincipals(line: Line, option: OptionName): readonly string[] {
  return unique(
    line.texts(option).map((text) => {
      const principal = text.trim();
      if (!principal.includes(':'))
        line.illegalArgument(`expected a string in format principalType:principalName but got ${principal}`);
      return principal;
    }),
  );
}

const unique = <T>(items: readonly T[]): readonly T[] => [...new Set(items)];

function readHosts(line: Line, option: OptionName): readonly string[] {
  return line.has(option) ? unique(line.texts(option).map((host) => host.trim())) : ['*'];
}

/** One entry for each combination of principal, operation and host, allowed or denied (AclCommand.getAcl). */
function entriesFor(line: Line, operations: readonly AclOperation[]): readonly AclEntry[] {
  return (['allow', 'deny'] as const).flatMap((kind) => {
    const hosts = readHosts(line, `${kind}-host`);
    return readPrincipals(line, `${kind}-principal`).flatMap((principal) =>
      operations.flatMap((operation) =>
        hosts.map((host) => ({ principal, host, operation, permissionType: kind === 'allow' ? 'ALLOW' : 'DENY' })),
      ),
    );
  });
}

const cluster: AclResource = { resourceType: 'CLUSTER', resourceName: 'kafka-cluster', patternType: 'LITERAL' };

function readResources(line: Line, patternType: PatternType): readonly AclResource[] {
  const resourcesOf = (resourceType: AclResourceType, option: OptionName): readonly AclResource[] =>
    unique(line.texts(option).map((name) => name.trim())).map((resourceName) => {
      return { resourceType, resourceName, patternType };
    });
  return [
    ...resourcesOf('TOPIC', 'topic'),
    ...(patternType === 'LITERAL' && line.countGiven('cluster', 'idempotent') > 0 ? [cluster] : []),
    ...resourcesOf('GROUP', 'group'),
    ...resourcesOf('TRANSACTIONAL_ID', 'transactional-id'),
    ...resourcesOf('DELEGATION_TOKEN', 'delegation-token'),
    ...(line.has('user-principal') ? resourcesOf('USER', 'user-principal') : []),
  ];
}

/** The entries for each resource: those of --operation, or those that --producer or --consumer needs. */
function readAcls(line: Line, version: AclsVersion, patternType: PatternType): readonly RequestedAcls[] {
  const resources = readResources(line, patternType);
  if (resources.length === 0)
    line.exitWithUsage(
      'You must provide at least one resource: --topic <topic> or --cluster or --group <group> or --delegation-token ' +
        '<Delegation Token ID>',
    );
  requireFewCombinations(line, resources);
  const acls =
    line.countGiven('producer', 'consumer') > 0 ? readRoleAcls(line, resources) : readOperationAcls(line, resources);
  for (const { resourceType, sets } of acls) {
    const supported = version.operations[resourceType] ?? [];
    if (sets.flat().some(({ operation }) => !supported.includes(operation)))
      line.exitWithUsage(`ResourceType ${resourceType} only supports operations ${version.operationsText(supported)}`);
  }
  return acls;
}

const maxCombinations = 10_000;

/** The options multiply, so a short command line can ask for millions of ACLs. @throws LimitReached */
function requireFewCombinations(line: Line, resources: readonly AclResource[]): void {
  const pairCount = (kind: 'allow' | 'deny') =>
    unique(line.texts(`${kind}-principal`)).length * readHosts(line, `${kind}-host`).length;
  const count = resources.length * (pairCount('allow') + pairCount('deny'));
  if (count > maxCombinations)
    throw new TranslatedCommandError([
      'This asks for {0} combinations of resource, principal and host, but a command can have at most 10,000.',
      count,
    ]);
}

function readOperationAcls(line: Line, resources: readonly AclResource[]): readonly RequestedAcls[] {
  const operations = line.texts('operation').map((name) => {
    const text = name.trim();
    return operationsByName.get(text) ?? operationsByName.get(text.toUpperCase()) ?? ('UNKNOWN' as AclOperation);
  });
  const set = entriesFor(line, unique(operations));
  return resources.map((resource) => ({ ...resource, sets: set.length === 0 ? [] : [set] }));
}

type RoleOperations = Readonly<Partial<Record<AclResourceType, readonly AclOperation[]>>>;
const producerOperations: RoleOperations = {
  TOPIC: ['WRITE', 'DESCRIBE', 'CREATE'],
  TRANSACTIONAL_ID: ['WRITE', 'DESCRIBE'],
  CLUSTER: ['IDEMPOTENT_WRITE'],
};
const consumerOperations: RoleOperations = { TOPIC: ['READ', 'DESCRIBE'], GROUP: ['READ'] };

/** The entries for --producer and --consumer. If both are given, a topic has the consumer's entries first. */
function readRoleAcls(line: Line, resources: readonly AclResource[]): readonly RequestedAcls[] {
  const found: { readonly resource: AclResource; readonly sets: (readonly AclEntry[])[] }[] = [];
  const addRole = (operations: RoleOperations): void => {
    for (const resourceType of Object.keys(operations) as AclResourceType[]) {
      if (resourceType === 'CLUSTER' && !line.has('idempotent')) continue;
      const set = entriesFor(line, operations[resourceType]!);
      for (const resource of resources.filter((each) => each.resourceType === resourceType)) {
        const existing = found.find((each) => each.resource === resource);
        if (existing) existing.sets.unshift(set);
        else found.push({ resource, sets: set.length === 0 ? [] : [set] });
      }
    }
  };
  if (line.has('producer')) addRole(producerOperations);
  if (line.has('consumer')) addRole(consumerOperations);
  return found.map(({ resource, sets }) => ({ ...resource, sets }));
}

function checkConnection(line: Line, version: AclsVersion): void {
  if (!version.hasLocalAuthorizer) {
    const connectionCount = line.countGiven('bootstrap-server', 'bootstrap-controller');
    if (connectionCount === 2)
      line.exitWithUsage('Only one of --bootstrap-server or --bootstrap-controller must be specified');
    if (connectionCount === 0)
      line.exitWithUsage('One of --bootstrap-server or --bootstrap-controller must be specified');
    return;
  }
  const hasServer = line.has('bootstrap-server');
  if (hasServer && line.has('authorizer'))
    line.exitWithUsage('Only one of --bootstrap-server or --authorizer must be specified');
  if (!hasServer) {
    line.require('authorizer-properties');
    if (version.authorizerWarning !== undefined) line.print(version.authorizerWarning, 'stderr');
  }
  if (line.has('command-config') && !hasServer)
    line.exitWithUsage('The --command-config option can only be used with --bootstrap-server option');
  if (line.has('authorizer-properties') && hasServer)
    line.exitWithUsage('The --authorizer-properties option can only be used with --authorizer option');
}

function checkActions(line: Line): void {
  if (line.countGiven('add', 'remove', 'list') !== 1)
    line.exitWithUsage('Command must include exactly one action: --list, --add, --remove. ');
  line.forbidTogether('list', ['producer', 'consumer', 'allow-host', 'allow-principal', 'deny-host', 'deny-principal']);
  line.forbidTogether('producer', ['operation', 'deny-principal', 'deny-host']);
  line.forbidTogether('consumer', ['operation', 'deny-principal', 'deny-host']);
  if (line.has('principal') && !line.has('list'))
    line.exitWithUsage('The --principal option is only available if --list is set');
  if (line.has('producer') && !line.has('topic')) line.exitWithUsage('With --producer you must specify a --topic');
  if (line.has('idempotent') && !line.has('producer'))
    line.exitWithUsage('The --idempotent option is only available if --producer is set');
  const hasResourceThatNeedsProducer = !line.has('producer') && line.countGiven('cluster', 'transactional-id') > 0;
  if (line.has('consumer') && (line.countGiven('topic', 'group') < 2 || hasResourceThatNeedsProducer))
    line.exitWithUsage(
      'With --consumer you must specify a --topic and a --group and no --cluster or --transactional-id option should ' +
        'be specified.',
    );
}

/** Reads the arguments (AclCommand.AclCommandOptions).  */
export function parseAclsOptions(argv: readonly string[], profile: ToolProfile): ParseOutcome<AclsOptions> {
  const version = versions[profile.toolVersion];
  return parseCommandLine<OptionName, AclsOptions>(argv, profile, {
    options: version.options,
    // Releases without the option --authorizer catch the parser's exceptions and print the usage text.
    ...(version.hasLocalAuthorizer ? {} : { onParserException: 'usage' as const }),
    read: (line) => {
      line.exitIfHelpOrVersion('This tool helps to manage acls on kafka.');
      checkConnection(line, version);
      checkActions(line);
      // The real tool makes the following checks in its try block. So it prints their exceptions after the words
      // "Error while executing ACL command".
      line.endOptionChecks();
      const patternType = line.text('resource-pattern-type') as PatternType;
      const action = line.firstGiven('add', 'remove') ?? 'list';
      if (action === 'add' && (patternType === 'ANY' || patternType === 'MATCH'))
        line.exitWithUsage(`A '--resource-pattern-type' value of '${patternType}' is not valid when adding acls.`);
      const resources =
        action === 'list'
          ? readResources(line, patternType).map((resource) => ({ ...resource, sets: [] }))
          : readAcls(line, version, patternType);
      if (action === 'add' && resources.some(({ sets }) => sets.length === 0))
        line.exitWithUsage('You must specify one of: --allow-principal, --deny-principal when trying to add ACLs.');
      return {
        action,
        bootstrapServer: line.text('bootstrap-server'),
        bootstrapController: version.hasLocalAuthorizer ? undefined : line.text('bootstrap-controller'),
        commandConfig: line.text('command-config'),
        authorizer:
          version.hasLocalAuthorizer && !line.has('bootstrap-server')
            ? {
                className: line.text('authorizer') ?? 'kafka.security.authorizer.AclAuthorizer',
                properties: parseKeyValues(line.texts('authorizer-properties')),
              }
            : undefined,
        resources,
        principals: readPrincipals(line, 'principal'),
        force: line.has('force'),
        optionCounts: new Map(
          version.options.flatMap(({ name }) =>
            line.has(name) ? [[name, line.givenNamesInOrder().filter((each) => each === name).length] as const] : [],
          ),
        ),
      };
    },
  });
}
