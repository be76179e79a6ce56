import type { Address } from '../../../base/protocol/network';
import type { ClusterNode } from '../../model/cluster';
import { controllerListener, hostKind } from '../../model/listeners';
import { controllerPort } from '../../model/ports';

/**
 * The address that a voter of a dynamic quorum reports to the leader
 * (KafkaConfig.effectiveAdvertisedControllerListeners).
 */
export function voterAddress(node: ClusterNode): Address {
  const { properties } = node;
  const advertised = controllerListener({ ...properties, listeners: properties['advertised.listeners'] ?? '' });
  const listener = advertised ?? controllerListener(properties);
  return {
    host: listener && hostKind(listener.host) !== 'any' ? listener.host : node.host,
    port: advertised?.port ?? controllerPort(node),
  };
}
