import type { Address } from '../../../base/protocol/network';
import { fixedCommand, type Message, offering } from '../../../base/text/phrase';
import type { ClusterNode } from '../../model/cluster';
import type { ContainerNetwork } from '../../model/containerNetwork';
import { type Container, hostNamesOf, isUp } from '../../model/containers';
import type { StartFailure } from '../../model/failedActions';
import { addressText, controllerListenerNames, hostKind } from '../../model/listeners';
import { isBroker } from '../../model/liveness';
import { zooKeeperPort } from '../../model/ports';
import type { ClusterView } from '../../model/turn';
import { isZooKeeperStopped, zooKeeperOutage } from '../../model/zooKeeperState';
import { configuredId, listedVoters } from '../configs/checkNodeFile';
import { voterListProblem } from '../kraft/voterList';
import { chrootOf } from '../zookeeper/chroot';

/** Why Kafka exits during its start in a container. */
export interface ContainerProblem {
  readonly message: Message;
  /** Set if the node's log shows the failure. */
  readonly failure?: StartFailure | undefined;
  /** The setting that causes it. */
  readonly setting?: string;
}

const votersConfig = 'controller.quorum.voters';
const bootstrapConfig = 'controller.quorum.bootstrap.servers';

/** Why a node cannot open its listeners in its container, or cannot reach ZooKeeper or the controllers from there. */
export function connectionProblem(
  view: ClusterView,
  network: ContainerNetwork,
  node: ClusterNode,
): ContainerProblem | undefined {
  const container = network.containerOf(node);
  if (!container || container.state === 'removed')
    return { message: offering('outage', ['it has no container: {0}', fixedCommand`docker compose up`]) };
  const usesKraft = node.properties['process.roles'] !== undefined;
  const missingVoters = usesKraft ? voterListProblem(view, node) : undefined;
  return (
    listenerProblem(network, container) ??
    (missingVoters && { ...missingVoters, setting: bootstrapConfig }) ??
    (usesKraft ? quorumProblem(network, container, node) : zooKeeperProblem(view, network, container, node))
  );
}

function listenerProblem(network: ContainerNetwork, container: Container): ContainerProblem | undefined {
  const owner = network.ownerOf(container);
  const isOwn = (host: string) =>
    ['loopback', 'any', ...(container.usesHostNetwork ? ['public'] : [])].includes(hostKind(host)) ||
    [...hostNamesOf(owner), owner.ip].includes(host);
  const foreign = network.boundAddresses(container).find(({ host }) => !isOwn(host.toLowerCase()));
  return (
    foreign && {
      message: ['it cannot listen on {0}, because its host name is {1}', foreign.host, container.hostName],
      failure: { reason: 'wrong-address', listener: { name: '', ...foreign }, conflict: undefined },
      setting: 'listeners',
    }
  );
}

function zooKeeperProblem(
  view: ClusterView,
  network: ContainerNetwork,
  container: Container,
  { properties }: ClusterNode,
): ContainerProblem | undefined {
  const setting = 'zookeeper.connect';
  const connect = properties[setting] ?? '';
  const servers = addressesIn(connect.replace(/\/.*/, ''), zooKeeperPort).flatMap((address) => {
    const { end } = network.route(container, address, /* assumesAllRun */ true);
    return typeof end === 'object' && end.container.program.kind === 'zookeeper' ? end.container : [];
  });
  const failure = { reason: 'no-zookeeper' } as const;
  if (servers.length === 0)
    return { message: ['{0}={1} leads to no ZooKeeper from its container', setting, connect], failure, setting };
  const waitsForZooKeeper = zooKeeperOutage(view) !== undefined;
  if (!waitsForZooKeeper && (!servers.some(isUp) || isZooKeeperStopped(view)))
    return { message: ['ZooKeeper is not running'], failure };
  const other = view.nodes().find(({ registered }) => registered);
  if (other && chrootOf(other) !== chrootOf({ properties }))
    return { message: ['{0}={1} points to another cluster', setting, connect], setting };
  return undefined;
}

/** A node needs the right addresses of a majority of the voters. Otherwise it finds no leader, and gives up. */
function quorumProblem(
  network: ContainerNetwork,
  container: Container,
  node: ClusterNode,
): ContainerProblem | undefined {
  const voters = listedVoters(node.properties);
  if (voters.length === 0) {
    const servers = node.properties[bootstrapConfig] ?? '';
    if (controllerIdsAt(network, container, servers).length > 0) return undefined;
    return {
      message: ['{0}={1} leads to no controller from its container', bootstrapConfig, servers],
      setting: bootstrapConfig,
    };
  }
  // A controller votes for itself without a connection. But the broker in the same process must connect to register.
  const wrong = voters.filter(
    (voter) => (isBroker(node) || voter.id !== node.id) && controllerIdAt(network, container, voter) !== voter.id,
  );
  const [first] = wrong;
  if (!first || 2 * wrong.length < voters.length) return undefined;
  return {
    message: [
      '{0} in {1} does not lead to controller {2} from its container',
      addressText(first),
      votersConfig,
      first.id,
    ],
    setting: votersConfig,
  };
}

/** The controllers to which a list of addresses leads from a container, whether they run or not. */
export function controllerIdsAt(network: ContainerNetwork, container: Container, list: string): readonly number[] {
  const ids = addressesIn(list, 0).map((address) => controllerIdAt(network, container, address));
  return ids.filter((id) => id !== undefined);
}

function controllerIdAt(network: ContainerNetwork, container: Container, address: Address): number | undefined {
  const { end } = network.route(container, address, /* assumesAllRun */ true);
  if (typeof end === 'string' || end.container.program.kind !== 'kafka') return undefined;
  const { properties } = end.container.program;
  return controllerListenerNames(properties).includes(end.listenerName!) ? configuredId(properties) : undefined;
}

function addressesIn(list: string, defaultPort: number): readonly Address[] {
  return list.split(',').map((text) => {
    const [, host = '', port] = /^(?:\w+:\/\/)?(.*?)(?::(\d+))?$/s.exec(text.trim())!;
    return { host, port: port === undefined ? defaultPort : Number(port) };
  });
}
