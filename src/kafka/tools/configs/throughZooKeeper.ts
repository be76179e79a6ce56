import { javaPropertiesOrder } from '../../../base/jvm/concurrentHashOrder';
import { illegalArgument } from '../../../base/jvm/exception';
import { javaStringHash } from '../../../base/jvm/hashOrder';
import { parseJavaDouble } from '../../../base/jvm/numbers';
import { scalaMutableOrder, scalaSetOrder, scalaSetText } from '../../../base/jvm/scalaOrder';
import { configCatalog } from '../../../base/profiles/configs/configCatalog';
import { ipQuotaRows, userAndClientQuotaRows } from '../../../base/profiles/configs/quotaConfigs';
import type { Waiting } from '../../../base/waiting';
import { checkTopicConfigs } from '../../../sim/cluster/configs/checkTopicConfigs';
import { invalidConfiguration } from '../../../sim/cluster/configs/configFailure';
import { checkNamesAndTypes, isPasswordSetting } from '../../../sim/cluster/configs/validateBrokerConfigs';
import type { TypedQuota } from '../../../sim/zookeeper/zooKeeper';
import type { NewPassword } from '../../clients/admin/scramCredentials';
import { configException } from '../../clients/exceptions';
import { ZooKeeperAdmin } from '../../clients/zooKeeperAdmin';
import { orThrow, Thrown } from '../thrown';
import type { BasicContext, ToolCall, ToolCluster, ToolOutput } from '../tool';
import { configsToAdd } from './alter';
import type { ConfigsOptions } from './options';
import { parseZooKeeperPasswords } from './passwords';
import { isScram, quotaTypes } from './quotaNames';
import { validateNameIfTopic } from './resources';
import { versions } from './versions';

/** The only broker configurations that ConfigCommand of 2.8 sets through ZooKeeper while the broker runs. */
const throttles = new Set([
  'leader.replication.throttled.rate',
  'follower.replication.throttled.rate',
  'replica.alter.log.dirs.io.max.bytes.per.second',
]);

/**
 * An entity has one part, or two parts for a client of a user. The name '' means the default entity. An undefined name
 * means all entities of the type.
 */
type Entity = readonly { readonly type: string; readonly name: string | undefined }[];

/** Executes kafka-configs with --zookeeper (ConfigCommand.processCommandWithZk). @throws Thrown */
export function* configsThroughZooKeeper(
  context: BasicContext,
  connectString: string,
  options: ConfigsOptions,
): Waiting<void> {
  const admin = orThrow(yield* ZooKeeperAdmin.connect(context, connectString));
  const parts = options.entityTypes.map((type, index) => ({ type, name: options.entityNames[index] }));
  // For a client of a user, the user comes first.
  const entity: Entity = parts.length === 2 && parts[0]!.type === 'clients' ? [parts[1]!, parts[0]!] : parts;
  if (options.action === 'describe') describe(context, admin, entity);
  else alter(context, admin, entity, options);
}

function describe(context: ToolCall & ToolOutput, admin: ZooKeeperAdmin, entity: Entity): void {
  const [root] = entity;
  if (root?.type === 'brokers')
    requireBrokersStopped(context, admin, root.name ?? '', 'describe brokers', /* changesText */ '');
  const allUsers = root?.type === 'users' && root.name === undefined && entity.length === 1;
  for (const each of expandEntity(admin, entity)) {
    const configs = configsOf(admin, each);
    if (configs.size === 0 && allUsers) continue;
    context.out(
      `Configs for ${titleOf(each)} are ${javaPropertiesOrder([...configs.keys()])
        .map((name) => `${name}=${configs.get(name)}`)
        .join()}`,
    );
  }
}

function alter(context: BasicContext, admin: ZooKeeperAdmin, entity: Entity, options: ConfigsOptions): void {
  const given = configsToAdd(context, options);
  const deleted = options.deleteConfig;
  requireAllowedThroughZooKeeper(context, admin, entity, given, deleted);
  const added = entity[0]!.type === 'brokers' ? checkedBrokerConfigs(context, given, entity[0]!.name) : given;
  const passwords = entity[0]!.type === 'users' ? parseZooKeeperPasswords(added) : [];
  const configs = new Map(configsOf(admin, entity));
  const unknown = deleted.filter((name) => !configs.has(name));
  if (unknown.length > 0) throw new Thrown(invalidConfiguration(`Invalid config(s): ${unknown.join()}`));
  for (const [name, value] of added) configs.set(name, value);
  for (const name of deleted) configs.delete(name);
  writeConfigs(context, admin, entity, configs, deleted, passwords);
  context.out(`Completed updating config for entity: ${titleOf(entity)}.`);
}

/**
 * The settings that the tool stores for a broker (ConfigCommand.preProcessBrokerConfigs). It uses those of the password
 * encoder only itself.
 * @throws Thrown
 */
function checkedBrokerConfigs(
  context: ToolCall & ToolCluster,
  given: ReadonlyMap<string, string>,
  brokerName: string | undefined,
): ReadonlyMap<string, string> {
  if (context.environment.hasOldEffect?.('zooKeeperToolStoresAnyBrokerSetting')) return given;
  const catalog = configCatalog(context.profile.id);
  const stored = new Map([...given].filter(([name]) => !name.startsWith('password.encoder.')));
  const failure = checkNamesAndTypes(catalog, stored, Boolean(brokerName));
  if (failure) throw new Thrown(failure);
  const passwords = javaPropertiesOrder([...stored.keys()]).filter((name) => isPasswordSetting(catalog, name));
  if (passwords.length === 0 || given.has('password.encoder.secret')) return stored;
  throw new Thrown(
    illegalArgument(
      'requirement failed: password.encoder.secret must be specified to update ' +
        `${scalaSetText(scalaSetOrder(passwords, javaStringHash))}. Other password encoder configs like cipher ` +
        'algorithm and iterations may also be specified to override the default encoding parameters. Password ' +
        'encoder configs will not be persisted in ZooKeeper.',
    ),
  );
}

/** Refuses changes that must go through the brokers. @throws Thrown */
function requireAllowedThroughZooKeeper(
  context: ToolCall,
  admin: ZooKeeperAdmin,
  entity: Entity,
  added: ReadonlyMap<string, string>,
  deleted: readonly string[],
): void {
  const { type, name } = entity[0]!;
  // Since 3.0, --zookeeper is only for settings that brokers need before they start.
  if (versions[context.profile.toolVersion].restrictsZooKeeperAccess) {
    const properties = javaPropertiesOrder([...added.keys()]).map((key) => `${key}=${added.get(key)}`);
    const changes =
      `{add: {${properties.join(', ')}}, delete: ` +
      `${deleted.length === 0 ? 'List()' : `ArrayBuffer(${deleted.join(', ')})`}}`;
    if (type === 'brokers')
      return requireBrokersStopped(context, admin, name ?? '', 'update brokers', ` configs: ${changes}`);
    if (type !== 'users' || [...added.keys(), ...deleted].every(isScram)) return;
    throw new Thrown(
      illegalArgument(
        `requirement failed: --bootstrap-server option must be specified to update ${type} configs: ${changes}. User ` +
          'configuration updates using ZooKeeper are only supported for SCRAM credential updates.',
      ),
    );
  }
  const dynamic = type === 'brokers' ? javaPropertiesOrder([...added.keys()]).filter((key) => !throttles.has(key)) : [];
  if (dynamic.length === 0) return;
  const message =
    'requirement failed: --bootstrap-server option must be specified to update broker configs ' +
    `${scalaSetText(scalaSetOrder(dynamic, javaStringHash))}.`;
  const info =
    'Broker configuration updates using ZooKeeper are supported for bootstrapping before brokers are started to ' +
    'enable encrypted password configs to be stored in ZooKeeper.';
  const running = admin.liveBrokers();
  if (name ? !running.includes(Number(name)) : running.length === 0) return;
  const condition = name ? `when broker ${name} is running` : 'for default cluster if any broker is running';
  throw new Thrown(illegalArgument(`${message} ${condition}. ${info}`));
}

/**
 * Since 3.0, the tool reads or changes a broker's znode only while that broker is stopped.
 * @param name the broker's id. With '', all brokers must be stopped
 */
function requireBrokersStopped(
  context: ToolCall,
  admin: ZooKeeperAdmin,
  name: string,
  actionText: string,
  changesText: string,
): void {
  if (!versions[context.profile.toolVersion].restrictsZooKeeperAccess) return;
  const running = admin.liveBrokers();
  const message = `requirement failed: --bootstrap-server option must be specified to ${actionText}${changesText}`;
  const info =
    'Broker configuration operations using ZooKeeper are only supported if the affected broker(s) are not running.';
  if (name !== '' ? !running.includes(Number(name)) : running.length === 0) return;
  const brokersText = name !== '' ? `broker ${name} is` : `${running.length} brokers are`;
  throw new Thrown(illegalArgument(`${message} - ${brokersText} running. ${info}`));
}

function writeConfigs(
  context: ToolCall,
  admin: ZooKeeperAdmin,
  entity: Entity,
  configs: ReadonlyMap<string, string>,
  deleted: readonly string[],
  passwords: readonly NewPassword[],
): void {
  const { type, name } = entity[0]!;
  if (type === 'topics') {
    validateNameIfTopic(context.profile, type, name ?? '');
    if (!admin.topicNames().includes(name ?? ''))
      throw new Thrown({
        exception: 'org.apache.kafka.common.errors.UnknownTopicOrPartitionException',
        message: `Topic '${name}' does not exist.`,
      });
    const failure = checkTopicConfigs(configCatalog(context.profile.id), configs);
    if (failure) throw new Thrown(failure);
    admin.setConfigs('topic', name ?? '', configs);
    return;
  }
  if (type === 'brokers') {
    admin.setConfigs('broker', name ?? '', configs);
    return;
  }
  // Only a named user can have passwords. The default user and a user's clients have only quotas (DynamicConfig.User,
  // Client).
  const canHavePasswords = type === 'users' && entity.length === 1 && !!name;
  const validKeys = new Set<string>((type === 'ips' ? ipQuotaRows : userAndClientQuotaRows).map(([key]) => key));
  if (canHavePasswords) for (const key of configs.keys()) if (isScram(key)) validKeys.add(key);
  const unknown = [...configs.keys()].filter((key) => !validKeys.has(key));
  if (unknown.length > 0) {
    const names = scalaMutableOrder(unknown, javaStringHash).join(', ');
    throw new Thrown(illegalArgument(`requirement failed: Unknown Dynamic Configuration: HashSet(${names}).`));
  }
  // A null value deletes the quota.
  const changes = new Map<string, TypedQuota | null>(deleted.filter((key) => !isScram(key)).map((key) => [key, null]));
  for (const [key, text] of configs) {
    if (isScram(key)) continue;
    const value = parseJavaDouble(text);
    if (!value.ok)
      throw new Thrown(configException(`Invalid value ${text} for configuration ${key}: Not a number of type DOUBLE`));
    changes.set(key, { value: value.value, typedText: text });
  }
  if (canHavePasswords) admin.setCredentials(name, deleted.filter(isScram), passwords);
  admin.setQuotas(quotaEntity(entity), changes, { leavesNothing: configs.size === 0 });
}

/** Replaces an entity without a name by all entities of its type that have a znode (ConfigEntity.getAllEntities). */
function expandEntity(admin: ZooKeeperAdmin, entity: Entity): readonly Entity[] {
  const [root, child] = entity;
  if (!root) return [];
  if (root.name === undefined) {
    const roots = admin.configuredNames(root.type).map((name) => ({ type: root.type, name: entityNameOf(name) }));
    return roots.flatMap((each) =>
      child ? expandEntity(admin, [each, { type: child.type, name: undefined }]) : [[each]],
    );
  }
  if (!child || child.name !== undefined) return [entity];
  return admin
    .configuredNames(`${root.type}/${root.name === '' ? '<default>' : encodeURIComponent(root.name)}/${child.type}`)
    .map((name) => [root, { type: child.type, name: entityNameOf(name) }]);
}

const entityNameOf = (znode: string) => (znode === '<default>' ? '' : decodeURIComponent(znode));

function configsOf(admin: ZooKeeperAdmin, entity: Entity): ReadonlyMap<string, string> {
  const { type, name } = entity[0]!;
  if (type === 'topics') return admin.configs('topic', name ?? '');
  if (type === 'brokers') return admin.configs('broker', name ?? '');
  const quotas = admin.quotas(quotaEntity(entity));
  return new Map([...quotas, ...(type === 'users' && entity.length === 1 && name ? admin.credentials(name) : [])]);
}

/** The entity in the form of Kafka's quota API, in which a null name means the default entity. */
function quotaEntity(entity: Entity): Readonly<Record<string, string | null>> {
  return Object.fromEntries(entity.map(({ type, name }) => [quotaTypes[type]!, name || null]));
}

const titles: Readonly<Record<string, string>> = { users: 'user-principal', clients: 'client-id', topics: 'topic' };

function titleOf(entity: Entity): string {
  return entity
    .map(({ type, name }) => {
      if (name === undefined) return type;
      const title = titles[type] ?? type;
      return name === '' ? `default ${title}` : `${title} '${name}'`;
    })
    .join(', ');
}
