import { Addresses } from './addresses';
import type { ClusterNode } from './cluster';
import { isStillStarting } from './linkedNodes';
import { hasProcess } from './liveness';
import type { ClusterView } from './turn';

/** The id of the node behind each open port of this computer. */
export function runningNodesByPort(view: ClusterView): ReadonlyMap<number, number> {
  const addresses = new Addresses(view);
  // A controller's listener has no name. It is open while the broker of the same node is still starting.
  const isOfController = (port: number): boolean => addresses.listenerOnThisComputer(port)?.name === undefined;
  const openPortsOf = (node: ClusterNode): readonly number[] =>
    addresses.portsOf(node).filter((port) => !isStillStarting(view, node) || isOfController(port));
  const running = view.nodes().filter(hasProcess);
  return new Map(running.flatMap((node) => openPortsOf(node).map((port) => [port, node.id] as const)));
}
