import { illegalArgument, type JavaException, wrappedIn } from '../../../base/jvm/exception';
import type { AclFilter } from '../../../base/protocol/messages/security';
import type { AclBinding } from '../../../base/protocol/security';
import type { Waiting } from '../../../base/waiting';
import { withoutWait } from '../../../base/waiting';
import { createAcls, deleteAcls, describeAcls } from '../../clients/admin/acls';
import { configException, exceptionOf } from '../../clients/exceptions';
import { connectToZooKeeper } from '../../clients/zooKeeperConnection';
import { openAdminFor } from '../adminSession';
import { getOrExecutionException } from '../futureCalls';
import { classNotFound } from '../javaExceptions';
import { orThrow, Thrown } from '../thrown';
import type { ToolCall, ToolCluster } from '../tool';
import type { AclsOptions } from './options';

/**
 * The service that kafka-acls uses: a broker or controller, or an authorizer within the tool that writes to ZooKeeper.
 */
export interface AclService {
  describe(filter: AclFilter): Waiting<readonly AclBinding[]>;
  /** Adds ACLs. An authorizer returns its errors. An error of a broker is thrown instead. */
  create(acls: readonly AclBinding[]): Waiting<readonly JavaException[]>;
  delete(filters: readonly AclFilter[]): Waiting<void>;
}

/** Opens the service that the options select. @throws Thrown if the service cannot be reached */
export function* openService(context: ToolCall & ToolCluster, options: AclsOptions): Waiting<AclService> {
  return options.authorizer === undefined
    ? adminService(context, options)
    : yield* authorizerService(context, options.authorizer);
}

function adminService(context: ToolCall & ToolCluster, options: AclsOptions): AclService {
  const admin = openAdminFor(context, options);
  return {
    describe: (filter) => getOrExecutionException(() => describeAcls(admin, filter)),
    *create(acls) {
      yield* getOrExecutionException(() => createAcls(admin, acls));
      return [];
    },
    delete: (filters) => getOrExecutionException(() => deleteAcls(admin, filters)),
  };
}

/** The only authorizer classes that the simulated tool can load. */
const authorizerClasses = new Set(['kafka.security.authorizer.AclAuthorizer']);

const invalidPath = illegalArgument('Path must not end with / character');

/** AclCommand.AuthorizerService: runs an AclAuthorizer within the tool. */
function* authorizerService(
  context: ToolCluster,
  { className, properties }: NonNullable<AclsOptions['authorizer']>,
): Waiting<AclService> {
  if (!authorizerClasses.has(className)) throw new Thrown(classNotFound(className));
  const connectString = properties.get('authorizer.zookeeper.url') ?? properties.get('zookeeper.connect');
  if (connectString === undefined)
    throw new Thrown(configException('Missing required configuration "zookeeper.connect" which has no default value.'));
  const { chroot } = orThrow(yield* connectToZooKeeper(context, connectString));
  const zooKeeper = context.zooKeeper.forChroot(chroot);
  zooKeeper.createAclPaths();
  return {
    describe: (filter) => withoutWait(zooKeeper.kafkaAcls(filter)),
    create(acls) {
      // A resource without a name has no valid znode path.
      if (acls.some(({ resourceName }) => resourceName === ''))
        return withoutWait(acls.map(() => wrappedIn('org.apache.kafka.common.errors.ApiException', invalidPath)));
      const results = zooKeeper.addKafkaAcls(acls);
      return withoutWait(results.filter(({ errorCode }) => errorCode !== 'NONE').map(exceptionOf));
    },
    delete: (filters) => withoutWait(zooKeeper.removeKafkaAcls(filters)),
  };
}
