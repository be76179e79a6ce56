import { javaHashMapOrder, javaStringHash } from '../../../base/jvm/hashOrder';
import { scalaSetOrder } from '../../../base/jvm/scalaOrder';
import type { Waiting } from '../../../base/waiting';
import { describeCluster } from '../../clients/admin/cluster';
import { listConfigResources } from '../../clients/admin/configs';
import { listGroups } from '../../clients/admin/groups';
import { listTopics } from '../../clients/admin/topics';
import type { AdminClient } from '../../clients/adminClient';
import { getOrExecutionException } from '../futureCalls';
import type { ToolCall, ToolOutput } from '../tool';
import type { ConfigsOptions } from './options';
import { quotaTypes } from './quotaNames';
import { configResource, resourceConfigs, validateNameIfTopic } from './resources';
import { describeQuotasAndPasswords } from './users';
import { versions } from './versions';

/** Runs --describe. @throws Thrown */
export function* describe(context: ToolCall & ToolOutput, admin: AdminClient, options: ConfigsOptions): Waiting<void> {
  const [type] = options.entityTypes;
  // Entities with quotas are users, clients and IP addresses.
  if (type in quotaTypes) yield* describeQuotasAndPasswords(context, admin, options);
  else yield* describeResources(context, admin, type, options);
}

function* describeResources(
  context: ToolCall & ToolOutput,
  admin: AdminClient,
  type: string,
  options: ConfigsOptions,
): Waiting<void> {
  const [entityName] = options.entityNames;
  const singularType = type.slice(0, -1);
  const { checksEntityExists, checksNamesFirst } = versions[context.profile.toolVersion];
  const needsExistingNames = entityName === undefined || (checksEntityExists && !options.all);
  if (entityName !== undefined && (needsExistingNames || (checksNamesFirst && entityName !== '')))
    validateNameIfTopic(context.profile, type, entityName);
  const existingNames = needsExistingNames ? yield* getOrExecutionException(() => entityNames(admin, type)) : [];
  if (entityName !== undefined && needsExistingNames && !existingNames.includes(entityName)) {
    const message = `The ${singularType} '${entityName}' doesn't exist and doesn't have dynamic config.`;
    context.reportProblem?.({ kind: 'EntityNotFound', message, needsNoHint: true });
    context.out(message);
    return;
  }
  for (const name of entityName === undefined ? existingNames : [entityName]) {
    const isDefault = name === '';
    context.out(
      isDefault
        ? `Default configs for ${type} in the cluster are:`
        : `${options.all ? 'All' : 'Dynamic'} configs for ${singularType} ${name} are:`,
    );
    for (const entry of yield* resourceConfigs(context.profile, admin, type, name, options.all)) {
      const synonyms = entry.synonyms?.map((each) => `${each.source}:${each.name}=${each.value}`).join(', ');
      context.out(`  ${entry.name}=${entry.value} sensitive=${entry.isSensitive} synonyms={${synonyms}}`);
    }
  }
}

/** Names of all entities of a type. '' means the default for all brokers. */
function* entityNames(admin: AdminClient, type: string): Waiting<readonly string[]> {
  switch (type) {
    case 'brokers':
    case 'broker-loggers':
      return [...(yield* describeCluster(admin)).brokers.map(({ brokerId }) => String(brokerId)), ''];
    case 'topics':
      return javaHashMapOrder((yield* listTopics(admin)).map(({ name }) => name));
    case 'groups': {
      // Existing groups, and groups that only have configurations.
      const groups = javaHashMapOrder((yield* listGroups(admin)).map(({ group }) => group));
      const configured = yield* listConfigResources(admin, configResource(type, '').resourceType);
      return scalaSetOrder([...new Set([...groups, ...configured])], javaStringHash);
    }
    default:
      return yield* listConfigResources(admin, configResource(type, '').resourceType);
  }
}
