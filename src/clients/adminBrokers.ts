import { apiVersions } from '../profiles/apiVersions';
import type { ApiName } from '../protocol/messages';
import type { MetadataResponse, MetadataResponseBroker } from '../protocol/messages/metadata';
import type { ClientIdentity } from './bootstrap';

/** Requests that an admin client sends to the controller (KafkaAdminClient.ControllerNodeProvider). */
const controllerApis: ReadonlySet<ApiName> = new Set([
  'CreateTopics',
  'DeleteTopics',
  'CreatePartitions',
  'ElectLeaders',
  'AlterPartitionReassignments',
  'ListPartitionReassignments',
]);

/**
 * The brokers that an admin client may send a request to, after its first metadata has replaced the bootstrap list.
 * Returns undefined if the bootstrap list already has an advertised address, so the list can still be used.
 */
export function brokersFor(
  { addresses, environment: { network, profile } }: ClientIdentity,
  metadata: MetadataResponse | undefined,
  apiKey: ApiName,
): readonly MetadataResponseBroker[] | undefined {
  if (!metadata) return undefined;
  const { brokers, controllerId } = metadata;
  const controller = controllerApis.has(apiKey) && brokers.find(({ nodeId }) => nodeId === controllerId);
  // KRaft brokers forward such requests to the controller.
  const isForwarded = () => apiVersions(profile.id).some(({ name, range }) => name === 'DescribeQuorum' && range);
  if (controller && network.lookUp(controller).isWrong && !isForwarded()) return [controller];
  const onBootstrapPorts = brokers.filter((broker) => addresses.some(({ port }) => port === broker.port));
  const isListed = onBootstrapPorts.some((broker) => addresses.every(({ host }) => host === broker.host));
  return isListed ? undefined : [...new Set([...onBootstrapPorts, ...brokers])];
}
