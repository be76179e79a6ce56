import { javaPropertiesOrder } from '../../../base/jvm/concurrentHashOrder';
import { javaHashOrder, javaStringHash, quotaEntityHash } from '../../../base/jvm/hashOrder';
import { sanitize } from '../../../base/jvm/sanitized';
import { scalaMutableOrder, scalaSetOrder } from '../../../base/jvm/scalaOrder';
import { groupBy } from '../../../base/protocol/perTopic';
import type { QuotaEntity, UserControl } from '../../model/users';

/** Users and quotas in znodes (kafka.server.ZkAdminManager). */
export const zooKeeperUsers: UserControl = {
  rejectsDuplicateUsers: false,
  mechanisms: ['SCRAM-SHA-256', 'SCRAM-SHA-512'],
  userOrder: (names, isAllUsers) => (isAllUsers ? [...names].sort() : names),
  // The broker keeps the quotas and their values in Scala and Java hash collections, which decide the response's order.
  quotas: (state, matches) =>
    scalaSetOrder(inReadOrder(state.clientQuotas().filter(({ entity }) => matches(entity))), ({ entity }) =>
      quotaEntityHash(entity),
    ).map(({ entity, values }) => ({
      entity,
      values: scalaMutableOrder(javaPropertiesOrder(Object.keys(values)), javaStringHash).map(
        (key) => [key, values[key]!] as const,
      ),
    })),
};

/** The combinations of entity types that a quota can have, in the order in which a broker reads them. */
const entityKinds = ['user', 'client-id', 'client-id,user', 'ip'];
/** The initial capacity of ZooKeeper's set of a znode's children. */
const childrenCapacity = 8;

/**
 * Quotas in the order in which a broker reads them under /config. ZooKeeper returns children in the order of a Java
 * HashSet.
 */
function inReadOrder<T extends { readonly entity: QuotaEntity }>(quotas: readonly T[]): readonly T[] {
  const kindOf = ({ entity }: T) => Object.keys(entity).sort().join();
  const byKind = groupBy(quotas, kindOf);
  return entityKinds.flatMap((kind) => {
    // 'client-id,user' is sorted twice: by client id, then by user. So the clients of one user stay together.
    const sortBy = (found: T[], type: string) => inChildOrder(found, ({ entity }) => entity[type]!);
    return kind.split(',').reduce(sortBy, byKind.get(kind) ?? []);
  });
}

/** Groups the items by their znode name, and sorts the groups as ZooKeeper lists these znodes. */
function inChildOrder<T>(items: T[], nameOf: (item: T) => string | null): T[] {
  const children = [...groupBy(items, (item) => znodeName(nameOf(item)))];
  return javaHashOrder(children, ([name]) => javaStringHash(name), childrenCapacity).flatMap(([, found]) => found);
}

/** A null name means the default entity. Other names are URL-encoded. */
const znodeName = (name: string | null) => (name === null ? '<default>' : sanitize(name));
