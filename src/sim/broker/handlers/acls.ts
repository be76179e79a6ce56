import { type Failure, failure, noError } from '../../../base/protocol/errors';
import type { AclCreation } from '../../../base/protocol/messages/security';
import { groupBy } from '../../../base/protocol/perTopic';
import { addAcls, countedAcls, entryOf, hasAuthorizer, matchesAcl, removeAcls } from '../../cluster/acls';
import type { Turn } from '../../model/turn';
import type { Handler } from '../handler';

/** DescribeAcls: the node that receives the request returns the ACLs by resource (AclApis.handleDescribeAcls). */
export const describeAclsHandler: Handler<'DescribeAcls'> = {
  answeredBy: 'receiving-node-read-only',
  answer: (view, filter) => {
    if (!hasAuthorizer(view))
      return { ...failure('SECURITY_DISABLED', 'No Authorizer is configured on the broker'), resources: [] };
    const byResource = groupBy(
      countedAcls(view).filter((acl) => matchesAcl(filter, acl)),
      (acl) => JSON.stringify([acl.resourceType, acl.resourceName, acl.patternType]),
    );
    const resources = [...byResource.values()].map((acls) => {
      const { resourceType, resourceName, patternType } = acls[0]!;
      return { resourceType, resourceName, patternType, acls: acls.map(entryOf) };
    });
    return { ...noError, resources };
  },
};

/** CreateAcls: the active controller adds the ACLs that do not exist yet (AclControlManager.createAcls). */
export const createAclsHandler: Handler<'CreateAcls'> = {
  answeredBy: 'controller',
  changesMetadata: true,
  // Creates the response for the case that no controller answers. If it returns undefined, the broker keeps waiting for
  // a controller, so the client times out.
  errorResponse: (view, { creations }, failed) =>
    view.controller.brokersWaitForController ? undefined : { results: creations.map(() => failed) },
  answer: (turn, { creations }) => ({ results: create(turn, creations) }),
};

function create(turn: Turn, creations: readonly AclCreation[]): readonly Failure[] {
  if (!hasAuthorizer(turn)) return creations.map(() => noAuthorizer(turn));
  const acls = creations.map(({ resourcePatternType: patternType, ...acl }) => ({ ...acl, patternType }));
  return addAcls(turn, acls);
}

const noAuthorizer = ({ profile }: Turn): Failure => failure('SECURITY_DISABLED', profile.messages.noAuthorizer);

/** DeleteAcls: the active controller deletes all ACLs that match a filter. */
export const deleteAclsHandler: Handler<'DeleteAcls'> = {
  answeredBy: 'controller',
  changesMetadata: true,
  errorResponse: (view, { filters }, failed) =>
    view.controller.brokersWaitForController
      ? undefined
      : { filterResults: filters.map(() => ({ ...failed, matchingAcls: [] })) },
  answer: (turn, { filters }) => ({
    filterResults: hasAuthorizer(turn)
      ? removeAcls(turn, filters).map((acls) => ({
          ...noError,
          matchingAcls: acls.map((acl) => ({ ...noError, ...acl })),
        }))
      : filters.map(() => ({ ...noAuthorizer(turn), matchingAcls: [] })),
  }),
};
