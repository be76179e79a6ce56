import { fixedCommand, type Message, type Phrase } from '../../base/text/phrase';
import { Addresses, type ClientPlace, clientPlaces } from '../model/addresses';
import type { Origin } from '../model/clientLocations';
import type { ClusterNode } from '../model/cluster';
import { isInNetwork, projectOf } from '../model/containers';
import { isLinked, isOpenToClients, isStillStarting } from '../model/linkedNodes';
import { addressText, externalListener } from '../model/listeners';
import { isBroker } from '../model/liveness';
import type { ClusterView } from '../model/turn';

export const clientPhrases = {
  here: ['Clients on this computer'],
  inside: ["Clients in the brokers' network"],
  outside: ['Clients on another computer'],
} as const satisfies Readonly<Record<ClientPlace, Phrase>>;

/**
 * Explains why a broker cannot be reached. An undefined result means that no reason was found. `origin` is the side
 * that connects: either another broker (an object), or the place of a client (a string).
 */
export class Reachability {
  readonly addresses: Addresses;
  readonly brokers: readonly ClusterNode[];
  /** The brokers that can open connections. One whose container was removed is in no network. */
  readonly peers: readonly ClusterNode[];

  constructor(private readonly view: ClusterView) {
    this.addresses = new Addresses(view);
    this.brokers = view.nodes().filter(isBroker);
    this.peers = this.brokers.filter(({ id }) => isInNetwork(view, id));
  }

  /** The first reason found: the process does not run or is starting, the link is cut, or the address is wrong. */
  whyUnreachable(origin: Origin, broker: ClusterNode): Phrase | undefined {
    if (broker.process !== 'running')
      return [broker.process === 'paused' ? 'its process is paused' : 'its process is not running'];
    if (isStillStarting(this.view, broker)) return ['it is starting'];
    const isOpen =
      typeof origin === 'object' ? isLinked(this.view, origin.id, broker.id) : isOpenToClients(this.view, broker.id);
    return isOpen ? this.wrongAddress(origin, broker) : ['the link is cut'];
  }

  /** What is wrong with the broker's address that `origin` gets from the metadata. */
  wrongAddress(origin: Origin, broker: ClusterNode): Phrase | undefined {
    const { addresses } = this;
    const name = this.listenerFor(origin, broker);
    const address = addresses.advertisedListener(broker, name);
    if (!address) return ['it advertises no address for the listener {0}', name];
    if (addresses.reaches(origin, broker, name)) return undefined;
    // The route ends at a node, or with a string that says why it reaches no node.
    const { end } = addresses.route(origin, address);
    const reasons = {
      'unknown-host': ['this name does not resolve there'],
      'other-network': ['this address is in another network'],
      'own-localhost': ['for these clients, this address is their own container or computer'],
      'closed-port': ['no listener accepts connections at this address'],
    } as const;
    const reason: Phrase = typeof end === 'string' ? reasons[end] : ['this address belongs to node {0}', end.node.id];
    return ['it advertises {0} for {1}: {2}', addressText(address), name, reason];
  }

  /**
   * The name of the broker's listener that `origin` would use. This is normally the inter-broker listener within the
   * brokers' network, and the external listener elsewhere. If that listener works only for clients in other places, the
   * result is the first listener that works for `origin`.
   */
  listenerFor(origin: Origin, broker: ClusterNode): string {
    const { addresses } = this;
    if (typeof origin === 'object') return addresses.listenersOf(origin).interBroker;
    const listeners = addresses.listenersOf(broker);
    const { interBroker, advertised } = listeners;
    const intendedName = origin === 'inside' ? interBroker : (externalListener(listeners)?.name ?? interBroker);
    const reachesAnyBroker = (name: string) => this.brokers.some((each) => addresses.reaches(origin, each, name));
    const worksNowhere = !clientPlaces.some((place) => addresses.reaches(place, broker, intendedName));
    // A compose file may have a listener that it does not publish, beside one that works.
    if (worksNowhere && addresses.advertisedListener(broker, intendedName) && !projectOf(this.view))
      return intendedName;
    return [intendedName, ...advertised.map(({ name }) => name)].find(reachesAnyBroker) ?? intendedName;
  }
}

/** A running broker whose advertised address does not point to it. */
export interface WrongAddress {
  readonly broker: number;
  readonly from: ClientPlace | 'brokers';
  readonly text: Phrase;
}

/**
 * The advertised addresses that fail for the clients in `place`, or for brokers. For brokers, each address is checked
 * from only one other broker.
 */
export function wrongAddresses(view: ClusterView, place: ClientPlace): readonly WrongAddress[] {
  const reachability = new Reachability(view);
  const { addresses, brokers, peers } = reachability;
  if (place === 'here' && addresses.areAllDefaultLocalhost) return [];
  return brokers.flatMap((broker) => {
    const { id, process } = broker;
    const origins = process === 'running' ? [place, peers.find((each) => each.id !== id) ?? broker] : [];
    return origins.flatMap((origin): WrongAddress[] => {
      const reason = reachability.wrongAddress(origin, broker);
      const [from, subject] = origin === place ? [place, clientPhrases[place]] : (['brokers', ['Brokers']] as const);
      if (!reason) return [];
      const text: Message = [
        '{0} get a wrong address for broker {1}: {2} ({3})',
        subject,
        id,
        reason,
        fixedCommand`kafka-lab explain broker ${id}`,
      ];
      return [{ broker: id, from, text }];
    });
  });
}
