import { addAcl, entryOf, hasAuthorizer, matchesAcl, removeAcls } from '../../cluster/acls';
import type { Turn } from '../../model/turn';
import { type Failure, failure, noError } from '../../protocol/errors';
import type { AclCreation } from '../../protocol/messages/security';
import type { AclBinding } from '../../protocol/security';
import type { Handler } from '../handler';

/** DescribeAcls: the authorizer's entries by resource (AclApis.handleDescribeAcls). */
export const describeAclsHandler: Handler<'DescribeAcls'> = {
  by: 'broker',
  answer: (view, filter) => {
    if (!hasAuthorizer(view))
      return { ...failure('SECURITY_DISABLED', 'No Authorizer is configured on the broker'), resources: [] };
    const byResource = new Map<string, AclBinding[]>();
    for (const acl of view.acls().filter((each) => matchesAcl(filter, each))) {
      const resource = JSON.stringify([acl.resourceType, acl.resourceName, acl.patternType]);
      byResource.set(resource, [...(byResource.get(resource) ?? []), acl]);
    }
    const resources = Array.from(byResource.values(), (acls) => {
      const { resourceType, resourceName, patternType } = acls[0]!;
      return { resourceType, resourceName, patternType, acls: acls.map(entryOf) };
    });
    return { ...noError, resources };
  },
};

/** CreateAcls: an entry that exists already is not added again (AclControlManager.createAcls). */
export const createAclsHandler: Handler<'CreateAcls'> = {
  by: 'controller',
  changesMetadata: true,
  fail: (view, { creations }, failed) =>
    view.controller.isWaitedFor ? undefined : { results: creations.map(() => failed) },
  answer: (turn, { creations }) => ({ results: creations.map((creation) => create(turn, creation)) }),
};

function create(turn: Turn, { resourcePatternType: patternType, ...acl }: AclCreation): Failure {
  if (!hasAuthorizer(turn)) return failure('SECURITY_DISABLED', turn.profile.words.noAuthorizer);
  return addAcl(turn, { ...acl, patternType });
}

/** DeleteAcls: deletes all entries that match a filter. */
export const deleteAclsHandler: Handler<'DeleteAcls'> = {
  by: 'controller',
  changesMetadata: true,
  fail: (view, { filters }, failed) =>
    view.controller.isWaitedFor ? undefined : { filterResults: filters.map(() => ({ ...failed, matchingAcls: [] })) },
  answer: (turn, { filters }) => ({
    filterResults: filters.map((filter) => {
      if (!hasAuthorizer(turn))
        return { ...failure('SECURITY_DISABLED', turn.profile.words.noAuthorizer), matchingAcls: [] };
      return { ...noError, matchingAcls: removeAcls(turn, filter).map((acl) => ({ ...noError, ...acl })) };
    }),
  }),
};
