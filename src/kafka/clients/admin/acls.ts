import type { AclFilter } from '../../../base/protocol/messages/security';
import type { AclBinding, AclEntry, AclResource } from '../../../base/protocol/security';
import type { Waiting } from '../../../base/waiting';
import type { AdminClient } from '../adminClient';
import { throwIfFailed } from '../callFailures';

/** An AclBindingFilter. Without `resource` it matches every resource, and without `entry` every entry. */
export function aclFilter(resource?: AclResource, entry?: AclEntry): AclFilter {
  return {
    resourceTypeFilter: resource?.resourceType ?? 'ANY',
    resourceNameFilter: resource?.resourceName ?? null,
    patternTypeFilter: resource?.patternType ?? 'ANY',
    principalFilter: entry?.principal ?? null,
    hostFilter: entry?.host ?? null,
    operation: entry?.operation ?? 'ANY',
    permissionType: entry?.permissionType ?? 'ANY',
  };
}

/** Admin.describeAcls. @throws CallFailed */
export function* describeAcls(admin: AdminClient, filter: AclFilter): Waiting<readonly AclBinding[]> {
  const described = yield* admin.call('describeAcls', 'DescribeAcls', filter);
  throwIfFailed(described);
  return described.resources.flatMap(({ acls, ...resource }) => acls.map((entry) => ({ ...resource, ...entry })));
}

/** Admin.createAcls. @throws CallFailed with the first error */
export function* createAcls(admin: AdminClient, acls: readonly AclBinding[]): Waiting<void> {
  const creations = acls.map(({ patternType, ...acl }) => ({ ...acl, resourcePatternType: patternType }));
  const { results } = yield* admin.call('createAcls', 'CreateAcls', { creations });
  for (const result of results) throwIfFailed(result);
}

/** Admin.deleteAcls. @throws CallFailed with the first error */
export function* deleteAcls(admin: AdminClient, filters: readonly AclFilter[]): Waiting<void> {
  const { filterResults } = yield* admin.call('deleteAcls', 'DeleteAcls', { filters });
  for (const result of filterResults) throwIfFailed(result);
}
