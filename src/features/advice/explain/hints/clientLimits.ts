import { parseSetting } from '../../../../base/profiles/settingValues';
import type { AclBinding, AclOperation, AclResourceType } from '../../../../base/protocol/security';
import { optionValue } from '../../../../base/typedCall';
import { hasAuthorizer } from '../../../../sim/cluster/acls';
import { firstLiveBroker } from '../../../../sim/cluster/nodeConfigs';
import type { StoredCluster } from '../../../../sim/model/storedCluster';
import { readKafkaCall } from '../../../common/command/arguments/kafkaCall';
import type { ToolUse } from '../../../common/command/toolRuns/toolWatcher';

// Whether an ACL or a quota could concern a client in Kafka. An unknown user, client id or resource matches each one.

type Client = Omit<Extract<ToolUse['clients'][number], object>, 'addresses'>;
type Command = Omit<ToolUse, 'clients'>;
type Permission = readonly [operation: AclOperation, type: AclResourceType, name?: string | undefined];

function userOf({ protocol, properties }: Client): string | undefined {
  if (protocol === 'PLAINTEXT') return 'ANONYMOUS';
  const login = protocol.startsWith('SASL') ? properties.get('sasl.jaas.config') : undefined;
  return /\busername\s*=\s*["']?([^"'\s;]+)/.exec(login ?? '')?.[1];
}

/** Whether a quota may apply to a producer or a consumer. */
export function mayBeThrottled(view: StoredCluster, client: Client): boolean {
  const ownName = (type: string) => (type === 'user' ? userOf(client) : client.properties.get('client.id'));
  const applies = ({ entity, values }: ReturnType<StoredCluster['clientQuotas']>[number]) =>
    (`${client.kind}_byte_rate` in values || 'request_percentage' in values) &&
    Object.entries(entity).every(([type, name]) => name === null || name === (ownName(type) ?? name));
  return client.kind !== 'admin' && view.clientQuotas().some(applies);
}

/** False if Kafka's authorizer would certainly allow the client's requests. */
export function mayBeDenied(view: StoredCluster, client: Client, command: Command): boolean {
  if (!hasAuthorizer(view)) return false;
  const { properties } = firstLiveBroker(view)!;
  const user = userOf(client);
  const isUser = (principal: string) => user !== undefined && principal.trim() === `User:${user}`;
  if (properties['super.users']?.split(';').some(isUser)) return false;
  return neededPermissions(view, client, command).some(([operation, type, name]) => {
    const acls = view.acls().filter((acl) => [acl.resourceType, 'ANY'].includes(type) && (!name || covers(acl, name)));
    if (acls.length === 0) return !parseSetting.boolean(properties['allow.everyone.if.no.acl.found'] ?? '');
    const own = acls.filter(({ principal }) => principal === 'User:*' || isUser(principal));
    if (type === 'ANY' || (user ? own : acls).some(({ permissionType }) => permissionType === 'DENY')) return true;
    return !own.some((acl) => acl.host === '*' && ['ALL', operation].includes(acl.operation) && covers(acl, name));
  });
}

function covers({ patternType, resourceName }: AclBinding, name = ''): boolean {
  return patternType === 'PREFIXED' ? name.startsWith(resourceName) : ['*', name].includes(resourceName);
}

function neededPermissions(view: StoredCluster, { kind, properties }: Client, command: Command): Permission[] {
  const call = readKafkaCall(command.words);
  // A pattern or a list may name any topic.
  const topic = /^[\w.-]+$/.exec(optionValue(call, 'topic') ?? '')?.[0];
  if (kind === 'admin') return [call?.tool === 'kafka-topics' ? ['ALL', 'TOPIC', topic] : ['ALL', 'ANY']];
  const needed: Permission[] = [[kind === 'producer' ? 'WRITE' : 'READ', 'TOPIC', topic]];
  if (kind === 'consumer') needed.push(['READ', 'GROUP', properties.get('group.id')]);
  if (properties.has('transactional.id'))
    needed.push(['WRITE', 'TRANSACTIONAL_ID', properties.get('transactional.id')]);
  const created = [...view.past.records({ type: 'TopicRecord', firstOffset: command.firstOffset })];
  if (topic && (!view.topic(topic) || created.some(({ record }) => 'name' in record && record.name === topic)))
    needed.push(['CREATE', 'TOPIC', topic]);
  return needed;
}
