import { javaPropertiesOrder } from '../../../base/jvm/concurrentHashOrder';
import { javaHashMapOrder, javaStringHash } from '../../../base/jvm/hashOrder';
import { scalaSetOrder, scalaSetText, scalaTrieOrder } from '../../../base/jvm/scalaOrder';
import { userAndClientQuotaRows } from '../../../base/profiles/configs/quotaConfigs';
import type { ScramMechanism } from '../../../base/protocol/security';

/** Kafka's entity types of quotas, by the names that the options use. */
export const quotaTypes: Readonly<Record<string, string>> = { users: 'user', clients: 'client-id', ips: 'ip' };

const quotaNames = new Set<string>(userAndClientQuotaRows.map(([name]) => name));

/** Whether the name is a SCRAM mechanism. Its value is then a user's password. */
export const isScram = (name: string): name is ScramMechanism => name === 'SCRAM-SHA-256' || name === 'SCRAM-SHA-512';

/** Names from --add-config, in the order of the tool's Scala map. */
export function namesInScalaMapOrder(added: ReadonlyMap<string, string>): readonly string[] {
  return scalaSetOrder(javaPropertiesOrder([...added.keys()]), javaStringHash);
}

/**
 * Checks the configuration names for users, clients or IP addresses (ConfigCommand.alterConfig). Returns the error
 * message if a name is not allowed, or if names cannot be combined.
 * @param entityNames '' is the default entity
 * @param added the names of the added configurations, in the order of `namesInScalaMapOrder`
 */
export function quotaProblem(
  entityTypes: readonly string[],
  entityNames: readonly string[],
  added: readonly string[],
  deleted: readonly string[],
  isScala: boolean,
): string | undefined {
  if (entityTypes[0] === 'ips') {
    const unknown = [...new Set([...added, ...deleted])].filter((name) => name !== 'connection_creation_rate');
    return unknown.length === 0
      ? undefined
      : `Only connection quota configs can be added for 'ips' using --bootstrap-server. Unexpected config names: ` +
          (isScala ? unknown.join() : javaHashMapOrder(unknown).join(', '));
  }
  // If there are two entity types, they are 'users' and 'clients'. Together they select a client of a user.
  const isClient = entityTypes[0] === 'clients' || entityTypes.length === 2;
  const problem = namesProblem(isClient ? 'clients' : 'users', added, deleted, isScala);
  if (problem !== undefined || isClient || ![...added, ...deleted].some(isScram)) return problem;
  if (entityNames.includes(''))
    return (
      'The use of --entity-default or --user-defaults is not allowed with User SCRAM Credentials using ' +
      '--bootstrap-server.'
    );
  if ([...added, ...deleted].some((name) => quotaNames.has(name)))
    return "Cannot alter both quota and SCRAM credential configs simultaneously for 'users' using --bootstrap-server.";
  return undefined;
}

/**
 * The message about names that are not allowed. It lists unknown names first, and then SCRAM mechanisms if the entity
 * is a client. Added names have the order of a Scala Set. Deleted names keep the order of the command line. The Java
 * tool lists both in the order of a HashSet.
 */
function namesProblem(
  type: 'users' | 'clients',
  added: readonly string[],
  deleted: readonly string[],
  isScala: boolean,
): string | undefined {
  const allowedText = type === 'clients' ? 'quota configs' : 'quota and SCRAM credential configs';
  const invalidNames = (names: readonly string[], inOrder = (some: readonly string[]) => some) => [
    ...inOrder(names.filter((name) => !quotaNames.has(name) && !isScram(name))),
    ...inOrder(type === 'clients' ? names.filter(isScram) : []),
  ];
  // A part of a map with more than four names is a trie of its own, however small it is.
  const inTrie = (names: readonly string[]) => (added.length > 4 ? scalaTrieOrder(names, javaStringHash) : names);
  const errorText = (verb: string, names: string) =>
    `Only ${allowedText} can be ${verb} for '${type}' using --bootstrap-server. Unexpected config names: ${names}`;
  const [wrongAdded, wrongDeleted] = [invalidNames(added, inTrie), invalidNames(deleted)];
  // For a user, the tool prints the keys of a map. For a client it builds a new set, a HashSet from five items on.
  const isHashSet = type === 'clients' && wrongAdded.length > 4;
  const javaText = (names: readonly string[]) => javaHashMapOrder([...new Set(names)]).join();
  if (wrongAdded.length > 0)
    return errorText(
      'added',
      isScala ? scalaSetText(isHashSet ? inTrie(wrongAdded) : wrongAdded, isHashSet) : javaText(wrongAdded),
    );
  if (wrongDeleted.length === 0) return undefined;
  return errorText('deleted', isScala ? `ArrayBuffer(${wrongDeleted.join(', ')})` : javaText(wrongDeleted));
}
