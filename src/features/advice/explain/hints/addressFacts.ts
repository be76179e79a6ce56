import type { Address } from '../../../../base/protocol/network';
import { clusterChroot } from '../../../../sim/cluster/zookeeper/chroot';
import { Addresses } from '../../../../sim/model/addresses';
import { type ClientLocation, clientPlaces, inContainer } from '../../../../sim/model/clientLocations';
import type { ClusterNode } from '../../../../sim/model/cluster';
import { containersOf, projectOf } from '../../../../sim/model/containers';
import type { FailedStart } from '../../../../sim/model/failedActions';
import { addressText, hostKind } from '../../../../sim/model/listeners';
import { isBroker, isController } from '../../../../sim/model/liveness';
import { zooKeeperPort } from '../../../../sim/model/ports';
import type { ClusterView } from '../../../../sim/model/turn';
import { isZooKeeperStopped } from '../../../../sim/model/zooKeeperState';
import { zooKeeperFailureOf, zooKeeperReturn } from '../../../../sim/story/zooKeeperFailure';
import { clientLocation } from '../../../../storage/sessions/clientPlace';
import type { ToolRun } from '../../../common/command/toolWatcher';
import { adviceForMistakes } from '../repairs/composeFile';

/** The values for the placeholders of hints. A fact that does not hold is undefined. */
export type Facts = Readonly<Record<string, string | undefined>>;

const maxAddresses = 3;

const isRunning = (node: ClusterNode): boolean => node.process === 'running';

/** The first addresses that a client can use, one for each running broker; undefined if there is none. */
export function brokerAddresses(view: ClusterView, from: ClientLocation = clientLocation()): string | undefined {
  return addressList(new Addresses(view).usableAddresses(from));
}

function controllerAddresses(view: ClusterView, addresses: Addresses): string | undefined {
  const isReached = (address: Address) => typeof addresses.route(clientLocation(), address).end === 'object';
  const controllers = view.nodes().filter((node) => isController(node) && isRunning(node));
  return addressList(
    controllers
      .map((node) => addresses.network.possibleControllerAddresses(node).find(isReached))
      .filter((address) => address !== undefined),
  );
}

function addressList(addresses: readonly Address[]): string | undefined {
  return addresses.slice(0, maxAddresses).map(addressText).join(',') || undefined;
}

function typedAddresses(list: string, defaultPort?: number): readonly Address[] {
  return list.split(',').flatMap((text) => {
    const [, host = '', port = defaultPort] = /^(?:\w+:\/\/)?(.*?)(?::(\d+))?$/.exec(text) ?? [];
    return port === undefined ? [] : [{ host, port: Number(port) }];
  });
}

/** The facts about the bootstrap addresses in a command line. */
export function bootstrapFacts({ words }: ToolRun, view: ClusterView, failedStarts: readonly FailedStart[]): Facts {
  const [, option, typed] =
    /(--bootstrap-server|--bootstrap-controller|--broker-list|bootstrap\.servers)[ =](\S+)/.exec(words.join(' ')) ?? [];
  if (option === undefined || typed === undefined) return {};
  const wantsController = option === '--bootstrap-controller';
  const [addresses, location, list] = [new Addresses(view), clientLocation(), typedAddresses(typed)];
  const nodesReachedFrom = (from: ClientLocation, asController = wantsController) =>
    list.flatMap((address) => {
      const { end } = addresses.route(from, address, /* assumesAllRun */ true);
      // A controller's listener has no name.
      return typeof end === 'object' && (end.name === undefined) === asController ? [end.node] : [];
    });
  const reached = nodesReachedFrom(location);
  if (wantsController ? reached.some(isRunning) : list.some((each) => addresses.isUsable(location, each))) return {};

  const working = wantsController ? controllerAddresses(view, addresses) : brokerAddresses(view);
  const otherAddresses = working && `${option}${option.startsWith('-') ? ' ' : '='}${working}`;
  const containerFacts = wantsController || working ? undefined : noAddressFacts(view);
  if (containerFacts) return containerFacts;
  if (reached.some(isRunning)) return { otherListener: typed, otherAddresses };

  const nodes = view.nodes().filter(wantsController ? isController : isBroker);
  const down = reached[0] ?? (nodes.some(isRunning) ? undefined : nodes[0]);
  const isAttempted = failedStarts.some(({ attempt }) =>
    list.some(({ host, port }) => port === attempt?.port && hostKind(host) === 'loopback'),
  );
  const isWrong = reached.length === 0 && !isAttempted;
  const worksElsewhere =
    !addresses.areAllDefaultLocalhost && clientPlaces.some((place) => nodesReachedFrom(place).length > 0);
  return {
    otherAddresses,
    ...(isWrong && (worksElsewhere ? { unreachableAddress: typed } : { wrongAddress: typed })),
    otherRole: isWrong && nodesReachedFrom(location, !wantsController).length > 0 ? typed : undefined,
    downNode: down && String(down.id),
    startNode: down && !isZooKeeperStopped(view) && !zooKeeperFailureOf(view) ? startCommand(down) : undefined,
    startScript: nodes.length === 0 && !wantsController && !projectOf(view) ? 'kafka-server-start' : undefined,
  };
}

/** The facts for a client that has no usable address: the file's first mistake, or a container that has an address. */
function noAddressFacts(view: ClusterView): Facts | undefined {
  const advice = adviceForMistakes(view);
  const mistake = advice?.mistakes.find(({ kind }) => kind !== 'replication');
  if (advice && mistake) return { composeFile: mistake.file ?? advice.file, mistakeLine: String(mistake.line) };
  for (const { name, tools, state } of containersOf(view)) {
    const innerAddress = tools && state === 'running' && brokerAddresses(view, inContainer(name));
    if (innerAddress) return { toolContainer: name, innerAddress };
  }
  return undefined;
}

function startCommand({ id, role, process }: ClusterNode): string {
  if (process === 'paused') return `kafka-lab fault resume ${id}`;
  return `kafka-lab ${role === 'controller' ? role : 'broker'} start ${id}`;
}

/** The facts about a ZooKeeper that does not run, or is not at the address in the command line. */
export function zooKeeperFacts({ words }: ToolRun, view: ClusterView): Facts {
  const servers = containersOf(view).filter(({ program }) => program.kind === 'zookeeper');
  if (servers[0] && servers.every(({ state }) => state !== 'running')) return { zooKeeperContainer: servers[0].name };
  if (zooKeeperFailureOf(view)?.isEmptied) return { explainDataLoss: 'kafka-lab explain' };
  const [returnCommand] = zooKeeperReturn(view);
  if (returnCommand) return { zooKeeperReturn: returnCommand.join(' ') };
  if (isZooKeeperStopped(view) && !projectOf(view)) return { zooKeeperScript: 'zookeeper-server-start' };
  const typed = /(?:^zookeeper-shell|--zookeeper|zookeeper\.connect)[ =]([^\s-]\S*)/.exec(words.join(' '))?.[1];
  if (typed === undefined) return {};
  const addresses = new Addresses(view);
  const isServer = (address: Address) => addresses.reachesZooKeeper(clientLocation(), address);
  if (typedAddresses(typed.replace(/\/.*/, ''), zooKeeperPort).some(isServer)) return {};
  const working = addresses.network.possibleZooKeeperAddresses().find(isServer);
  return working ? { wrongZooKeeper: typed, zooKeeperAddress: addressText(working) + clusterChroot(view) } : {};
}
