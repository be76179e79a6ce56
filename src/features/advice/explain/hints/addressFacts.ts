import type { Address } from '../../../../base/protocol/network';
import { offeredCommand, offering, type Phrase } from '../../../../base/text/phrase';
import { optionValue, type TypedCall } from '../../../../base/typedCall';
import { clusterChroot } from '../../../../sim/cluster/zookeeper/chroot';
import { Addresses } from '../../../../sim/model/addresses';
import { type ClientLocation, clientPlaces, inContainer } from '../../../../sim/model/clientLocations';
import type { ClusterNode } from '../../../../sim/model/cluster';
import { containersOf, projectOf } from '../../../../sim/model/containers';
import type { FailedStart } from '../../../../sim/model/failedActions';
import { isOpenToClients, isStillStarting } from '../../../../sim/model/linkedNodes';
import { addressText, hostKind } from '../../../../sim/model/listeners';
import { isBroker, isController } from '../../../../sim/model/liveness';
import { zooKeeperPort } from '../../../../sim/model/ports';
import type { ClusterView } from '../../../../sim/model/turn';
import { isZooKeeperStopped } from '../../../../sim/model/zooKeeperState';
import { zooKeeperFailureOf, zooKeeperReturn } from '../../../../sim/story/zooKeeperFailure';
import { clientLocation } from '../../../../storage/sessions/clientPlace';
import { readKafkaCall } from '../../../common/command/arguments/kafkaCall';
import { suggested } from '../../../common/command/hints/suggestedCommand';
import type { ToolRun } from '../../../common/command/toolRuns/toolWatcher';
import { adviceForMistakes } from '../../../views/description/reach';

/** The values for the placeholders of hints. A fact that does not hold is undefined. */
export type Facts = Readonly<Record<string, Phrase | undefined>>;

const maxAddresses = 3;

const isRunning = (node: ClusterNode): boolean => node.process === 'running';

/** The first addresses that a client can use, one for each running broker; undefined if there is none. */
function brokerAddresses(view: ClusterView, from: ClientLocation = clientLocation()): string | undefined {
  const addresses = new Addresses(view);
  const answers = (address: Address) =>
    nodesAt(addresses, addressText(address), from, false).every(({ id }) => isOpenToClients(view, id));
  return addressList(addresses.usableAddresses(from).filter(answers));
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

/** The bootstrap addresses in a command line. */
interface TypedServers {
  readonly typed: string;
  readonly wantsController: boolean;
  /** The nodes at these addresses, also those that do not run. */
  readonly nodes: readonly ClusterNode[];
  /** The same option with addresses that work. */
  readonly otherAddresses: string | undefined;
}

const serverOptions: readonly string[] = ['bootstrap-server', 'bootstrap-controller', 'broker-list'];

/** The value of a setting that the call passes as NAME=VALUE, with any option. */
function settingIn({ options, operands, strayWords }: TypedCall, name: string): string | undefined {
  const words = [...options.flatMap(({ value }) => value.split(' ')), ...operands, ...strayWords];
  return words.find((word) => word.startsWith(`${name}=`))?.slice(name.length + 1) || undefined;
}

function typedZooKeeper(words: readonly string[]): string | undefined {
  const call = readKafkaCall(words);
  if (!call) return undefined;
  const option = call.tool === 'zookeeper-shell' ? 'server' : 'zookeeper';
  return optionValue(call, option) || settingIn(call, 'zookeeper.connect');
}

export function typedServers({ words }: ToolRun, view: ClusterView): TypedServers | undefined {
  const call = readKafkaCall(words);
  const option = call?.options.find(({ name, value }) => serverOptions.includes(name) && value !== '');
  const typed = option?.value ?? (call && settingIn(call, 'bootstrap.servers'));
  if (typed === undefined) return undefined;
  const wantsController = option?.name === 'bootstrap-controller';
  const addresses = new Addresses(view);
  const working = wantsController ? controllerAddresses(view, addresses) : brokerAddresses(view);
  const otherAddresses =
    working && (option ? `${option.text.split(' ')[0]} ${working}` : `bootstrap.servers=${working}`);
  return {
    typed,
    wantsController,
    otherAddresses,
    nodes: nodesAt(addresses, typed, clientLocation(), wantsController),
  };
}

function nodesAt(
  addresses: Addresses,
  list: string,
  from: ClientLocation,
  asController: boolean,
): readonly ClusterNode[] {
  return typedAddresses(list).flatMap((address) => {
    const { end } = addresses.route(from, address, /* assumesAllRun */ true);
    // A controller's listener has no name.
    return typeof end === 'object' && (end.name === undefined) === asController ? [end.node] : [];
  });
}

/** The facts about bootstrap addresses that are wrong. */
export function bootstrapFacts(run: ToolRun, view: ClusterView, failedStarts: readonly FailedStart[]): Facts {
  const servers = typedServers(run, view);
  if (!servers) return {};
  const { typed, wantsController, otherAddresses, nodes: reached } = servers;
  const [addresses, location, list] = [new Addresses(view), clientLocation(), typedAddresses(typed)];
  const nodesReachedFrom = (from: ClientLocation, asController = wantsController) =>
    nodesAt(addresses, typed, from, asController);
  if (wantsController ? reached.some(isRunning) : list.some((each) => addresses.isUsable(location, each))) return {};

  const containerFacts = wantsController || otherAddresses ? undefined : noAddressFacts(view);
  if (containerFacts) return containerFacts;
  if (reached.some((node) => isRunning(node) && isOpenToClients(view, node.id) && !isStillStarting(view, node)))
    return { otherListener: typed, otherAddresses };

  const nodes = view.nodes().filter(wantsController ? isController : isBroker);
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

/** The facts about a ZooKeeper that does not run, or is not at the address in the command line. */
export function zooKeeperFacts({ words }: ToolRun, view: ClusterView): Facts {
  const servers = containersOf(view).filter(({ program }) => program.kind === 'zookeeper');
  if (servers[0] && servers.every(({ state }) => state !== 'running'))
    return { startContainer: offering('recovery', suggested`docker start ${servers[0].name}`) };
  if (zooKeeperFailureOf(view)?.isEmptied) return { explainDataLoss: 'kafka-lab explain' };
  const [returnCommand] = zooKeeperReturn(view);
  if (returnCommand) return { zooKeeperReturn: offeredCommand('recovery', returnCommand.slice(1)) };
  if (isZooKeeperStopped(view) && !projectOf(view)) return { zooKeeperScript: 'zookeeper-server-start' };
  const typed = typedZooKeeper(words);
  if (typed === undefined) return {};
  const addresses = new Addresses(view);
  const isServer = (address: Address) => addresses.reachesZooKeeper(clientLocation(), address);
  if (typedAddresses(typed.replace(/\/.*/, ''), zooKeeperPort).some(isServer)) return {};
  const working = addresses.network.possibleZooKeeperAddresses().find(isServer);
  return working ? { wrongZooKeeper: typed, zooKeeperAddress: addressText(working) + clusterChroot(view) } : {};
}
