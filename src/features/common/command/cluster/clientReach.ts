import type { ClusterNode } from '../../../../sim/model/cluster';
import { projectOf } from '../../../../sim/model/containers';
import { isOpenToClients, roundTripMs } from '../../../../sim/model/linkedNodes';
import { isBroker } from '../../../../sim/model/liveness';
import type { ClusterView } from '../../../../sim/model/turn';
import { Reachability } from '../../../../sim/story/reachability';
import { clientPlace } from '../../../../storage/sessions/clientPlace';

/** Whether a link or an address keeps the user's clients from a running broker. */
export function isUnreachable(view: ClusterView, node: ClusterNode): boolean {
  if (node.process !== 'running' || !isBroker(node)) return false;
  if (!isOpenToClients(view, node.id) || roundTripMs(view, 'clients', node.id) > requestTimeoutMs) return true;
  const reachability = new Reachability(view);
  // A compose file may be written only for clients in containers.
  const places = projectOf(view) ? ([clientPlace(), 'inside'] as const) : [clientPlace()];
  return places.every((place) => reachability.wrongAddress(place, node) !== undefined);
}

/** The default of the clients' request.timeout.ms. */
export const requestTimeoutMs = 30_000;
