import { Addresses } from './addresses';
import { hasProcess } from './liveness';
import type { ClusterView } from './turn';

/** The id of the node behind each open port of this computer. */
export function runningNodesByPort(view: ClusterView): ReadonlyMap<number, number> {
  const addresses = new Addresses(view);
  const running = view.nodes().filter(hasProcess);
  return new Map(running.flatMap((node) => addresses.portsOf(node).map((port) => [port, node.id] as const)));
}
