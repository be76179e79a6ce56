import type { LoggedCluster } from './loggedCluster';
import type { LoggedNode } from './state';

// A broker has a separate connection to the controller for each kind of request (NodeToControllerChannelManager).

/**
 * A broker sends a request to the controller. A channel keeps the address of a controller until a request fails. So the
 * first request after an election still goes to the old controller.
 */
export function useChannel(
  cluster: LoggedCluster,
  node: LoggedNode | undefined,
  channel: 'alter-partition' | 'forwarding',
): void {
  if (!node || !cluster.controller) return;
  const { channels, firstController } = node.memory;
  const peer = channels.get(channel) ?? firstController;
  if (peer?.isDown) cluster.write(node, 'channel-refused', { channel, peer });
  channels.set(channel, cluster.controller);
}

/** The process of `peer` has ended, so the channels to it lose their connections. */
export function closeChannelsTo(cluster: LoggedCluster, peer: LoggedNode): void {
  for (const node of cluster.nodes.values())
    for (const [channel, controller] of node.memory.channels)
      if (controller === peer) cluster.write(node, 'channel-closed', { channel, peer });
}
