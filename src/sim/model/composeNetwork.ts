import type { Address } from '../../base/protocol/network';
import { type ClientLocation, type ClientPlace, containerNameOf, networkOfRun, type Origin } from './clientLocations';
import type { ClusterNode } from './cluster';
import { ContainerNetwork, type NetworkOrigin, type Socket } from './containerNetwork';
import { type Container, temporaryContainer } from './containers';
import { controllerListener, controllerListenerNames } from './listeners';
import type { Destination, Network, NetworkInterface, Route } from './network';
import type { ClusterView } from './turn';
import { zooKeeperProcess } from './zooKeeperState';

/** The network of a cluster from a compose file: the nodes behind the sockets of its containers. */
export class ComposeNetwork implements Network {
  readonly areAllDefaultLocalhost = false;
  private readonly docker: ContainerNetwork;

  constructor(
    private readonly view: ClusterView,
    private readonly nodes: readonly ClusterNode[],
    private readonly containers: readonly Container[],
  ) {
    this.docker = new ContainerNetwork(view, containers, nodes);
  }

  route(origin: Origin, address: Address, assumesAllRun: boolean): Route {
    const { ip, end } = this.docker.route(this.networkOrigin(origin), address, assumesAllRun);
    return { ip, end: typeof end === 'string' ? end : (this.destinationAt(end) ?? 'closed-port') };
  }

  listenerOnThisComputer(port: number, via?: NetworkInterface): Destination | undefined {
    const socket = this.docker.socketOnComputer(port, via);
    return socket && this.destinationAt(socket);
  }

  possiblePortsOf(node: ClusterNode): readonly number[] {
    const container = this.docker.containerOf(node);
    return container ? this.docker.computerPortsOf(this.docker.ownerOf(container)) : [];
  }

  possibleControllerAddresses(controller: ClusterNode): readonly Address[] {
    const [container, listener] = [this.docker.containerOf(controller), controllerListener(controller.properties)];
    return container && listener ? this.waysToPort(container, listener.port) : [];
  }

  possibleZooKeeperAddresses(): readonly Address[] {
    return this.containers.flatMap((each) =>
      each.program.kind === 'zookeeper' ? this.waysToPort(each, each.program.port) : [],
    );
  }

  reachesZooKeeper(location: ClientLocation, address: Address): boolean {
    const { end } = this.docker.route(this.networkOrigin(location), address, /* assumesAllRun */ false);
    if (typeof end === 'string') return false;
    return end.container.program.kind === 'zookeeper' && end.container.state === zooKeeperProcess(this.view);
  }

  private waysToPort(container: Container, port: number): readonly Address[] {
    const { service, ports } = this.docker.ownerOf(container);
    const published = ports.filter(({ containerPort }) => containerPort === port);
    return [{ host: service, port }, ...published.map(({ hostPort }) => ({ host: 'localhost', port: hostPort }))];
  }

  /** Undefined if the socket belongs to no node. */
  private destinationAt({ container, listenerName }: Socket): Destination | undefined {
    const node = this.nodes.find(({ id }) => id === container.nodeId);
    if (!node || listenerName === undefined) return undefined;
    return controllerListenerNames(node.properties).includes(listenerName) ? { node } : { node, name: listenerName };
  }

  private networkOrigin(origin: Origin): NetworkOrigin {
    if (typeof origin === 'object') return this.docker.containerOf(origin) ?? 'inside';
    const name = containerNameOf(origin);
    if (name === undefined) return origin as ClientPlace;
    const network = networkOfRun(name);
    return network === undefined ? (this.docker.named(name) ?? 'inside') : temporaryContainer(name, network);
  }
}
