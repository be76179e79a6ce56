import type { ApiName } from '../../../base/protocol/messages';
import type { MessageData } from './versionConversion';

/** How to rewrite the nodes' addresses in responses. */
export interface AdvertiseOptions {
  /** The host name for all nodes. Undefined keeps each node's own. */
  readonly host: string | undefined;
  readonly portOffset: number;
}

/** For each request: the field of its response that lists the nodes' addresses. */
const nodeListFields: Readonly<Partial<Record<ApiName, string>>> = {
  Metadata: 'brokers',
  DescribeCluster: 'brokers',
  FindCoordinator: 'coordinators',
  DescribeQuorum: 'nodes',
  Produce: 'nodeEndpoints',
  Fetch: 'nodeEndpoints',
};

/** Replaces the nodes' addresses in a response with those that clients can reach. */
export function withAdvertisedAddresses(
  name: ApiName,
  response: MessageData,
  advertised: AdvertiseOptions,
): MessageData {
  const listField = nodeListFields[name];
  const nodes = listField === undefined ? undefined : (response[listField] as readonly MessageData[] | undefined);
  if (listField === undefined || !nodes || (advertised.host === undefined && advertised.portOffset === 0))
    return response;
  return { ...response, [listField]: nodes.map((node) => withAddress(node, advertised)) };
}

function withAddress(node: MessageData, advertised: AdvertiseOptions): MessageData {
  const { listeners } = node;
  if (Array.isArray(listeners)) return { ...node, listeners: listeners.map((each) => withAddress(each, advertised)) };
  const port = node.port as number;
  // A negative port means that the response names no node, for example after an error.
  return port < 0 ? node : { ...node, host: advertised.host ?? node.host, port: port + advertised.portOffset };
}

/**
 * In KRaft mode, a response names a broker as the controller. That broker forwards the client's admin requests to the
 * real controller. Kafka picks a random broker (KRaftMetadataCache). The simulation picks the first.
 */
export function withBrokerAsController(name: ApiName, response: MessageData): MessageData {
  if (name !== 'Metadata' && (name !== 'DescribeCluster' || response.endpointType === 'controller')) return response;
  const [first] = (response.brokers ?? []) as readonly { readonly nodeId?: number; readonly brokerId?: number }[];
  return { ...response, controllerId: first?.nodeId ?? first?.brokerId ?? -1 };
}
