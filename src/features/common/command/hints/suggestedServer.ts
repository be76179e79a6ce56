import type { Address } from '../../../../base/protocol/network';
import { Addresses } from '../../../../sim/model/addresses';
import type { ClusterNode } from '../../../../sim/model/cluster';
import { isOpenToClients, isStillStarting } from '../../../../sim/model/linkedNodes';
import { addressText } from '../../../../sim/model/listeners';
import { isBroker } from '../../../../sim/model/liveness';
import { bootstrapServer } from '../../../../sim/model/ports';
import type { StoredCluster } from '../../../../sim/model/storedCluster';
import { clientLocation } from '../../../../storage/sessions/clientPlace';
import { pathExists } from '../../../../storage/store/clusterFile';
import type { CliContext } from '../context';

/** The value of --bootstrap-server in a suggested command: if possible, a running broker that the user reaches. */
export function suggestedServer(view: StoredCluster): string {
  const addresses = new Addresses(view);
  const running = view
    .nodes()
    .filter((node) => isBroker(node) && node.process === 'running' && !isStillStarting(view, node));
  const broker = running.find(({ id }) => isOpenToClients(view, id)) ?? running[0];
  const usable =
    broker && addresses.listenersOf(broker).advertised.find((at) => addresses.isUsable(clientLocation(), at));
  return usable ? addressText(usable) : bootstrapServer(view);
}

/** Like `suggestedServer`, for a command that may have no cluster. */
export function suggestedServerHere(context: CliContext): string {
  return pathExists(context.path) ? context.open().read(suggestedServer) : 'localhost:9092';
}

/** The address at which the user reaches one broker. */
export function suggestedAddress(view: StoredCluster, broker: ClusterNode): Address {
  return new Addresses(view).bootstrapAddress(clientLocation(), broker);
}
