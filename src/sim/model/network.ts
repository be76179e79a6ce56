import type { Address } from '../../base/protocol/network';
import type { ClientLocation, Origin } from './clientLocations';
import type { ClusterNode } from './cluster';
import { hostKind } from './listeners';

/**
 * Why a connection reaches no listener. `own-localhost`: the address points to the origin's own computer or container,
 * where the broker does not run. `other-network`: packets get no answer.
 */
export type DeadEnd = 'unknown-host' | 'other-network' | 'own-localhost' | 'closed-port';

/** The listener at which a connection arrives. Its node may be down. */
export interface Destination {
  readonly node: ClusterNode;
  /** The listener's name. Missing for a controller's listener. */
  readonly name?: string;
}

/** The result of connecting to an address. */
export interface Route {
  /** Undefined if the name does not resolve. */
  readonly ip: string | undefined;
  readonly end: Destination | DeadEnd;
}

/** The names and ports of a cluster. A compose file describes them, or they are derived from the listeners. */
export interface Network {
  /** Whether all brokers run on this computer and advertise their only listener, so that no address can be wrong. */
  readonly areAllDefaultLocalhost: boolean;
  /** @param assumesAllRun true lets the names of stopped containers resolve, to test whether an address is right */
  route(origin: Origin, address: Address, assumesAllRun: boolean): Route;
  /** The listener at a port of this computer. Without `via`, the listener's network interface does not matter. */
  listenerOnThisComputer(port: number, via?: NetworkInterface): Destination | undefined;
  /** The ports of this computer that may lead to a node. */
  possiblePortsOf(node: ClusterNode): readonly number[];
  /** The addresses that may lead to a controller's listener, from one place or another. */
  possibleControllerAddresses(controller: ClusterNode): readonly Address[];
  /** The addresses that may lead to ZooKeeper, from one place or another. */
  possibleZooKeeperAddresses(): readonly Address[];
  /** Whether the address leads to a ZooKeeper that runs or is frozen. */
  reachesZooKeeper(location: ClientLocation, address: Address): boolean;
}

export type NetworkInterface = 'loopback' | 'network';

/** The host name of this computer. It resolves from every place. */
export const computerName = 'kafka-lab.example';
export const computerIp = '192.0.2.1';

/** Whether a socket that is bound to this host gets the connections that arrive at an interface. */
export function acceptsConnectionVia(boundHost: string, via: NetworkInterface | undefined): boolean {
  const kind = hostKind(boundHost);
  return via === undefined || kind === 'any' || (kind === 'loopback') === (via === 'loopback');
}

/** The host, if it is an IPv4 address. */
export function ipLiteralOf(host: string): string | undefined {
  return /^\d+(?:\.\d+){3}$/.test(host) ? host : undefined;
}
