import { Addresses, type ClientLocation, inContainer } from '../../../sim/model/addresses';
import type { ClusterNode } from '../../../sim/model/cluster';
import type { Container, KafkaProgram, Project } from '../../../sim/model/containers';
import type { Listeners } from '../../../sim/model/listeners';
import type { Destination } from '../../../sim/model/network';
import type { ClusterView } from '../../../sim/model/turn';

/** A container that runs Kafka. */
export type KafkaContainer = Container & { readonly program: KafkaProgram };

/** Whether a container runs a broker, which may also be a controller. */
export function runsBroker(container: Container): container is KafkaContainer {
  const { program } = container;
  return program.kind === 'kafka' && (program.properties['process.roles'] || 'broker').includes('broker');
}

/** The container with these settings added or replaced. */
export function withSettings(container: KafkaContainer, settings: KafkaProgram['properties']): KafkaContainer {
  const { program } = container;
  return { ...container, program: { ...program, properties: { ...program.properties, ...settings } } };
}

/**
 * The network that a compose file describes, with every container running. It answers with the cluster's own address
 * rules, so a changed file can be tested without a change of the cluster.
 */
export class TrialNetwork {
  readonly addresses: Addresses;
  private readonly nodes = new Map<string, ClusterNode>();

  /** @param brokers they replace the project's containers of the same names. No other container has a node */
  constructor(
    private readonly view: ClusterView,
    readonly project: Project,
    readonly brokers: readonly KafkaContainer[],
  ) {
    for (const [id, broker] of brokers.entries()) this.nodes.set(broker.name, trialNode(id, broker));
    const containers = project.containers.map((container) => ({
      ...(brokers.find(({ name }) => name === container.name) ?? container),
      nodeId: this.nodes.get(container.name)?.id,
      state: 'running' as const,
    }));
    this.addresses = new Addresses(view, { nodes: [...this.nodes.values()], containers });
  }

  withBrokers(brokers: readonly KafkaContainer[]): TrialNetwork {
    return new TrialNetwork(this.view, this.project, brokers);
  }

  listenersOf(broker: Container): Listeners {
    return this.addresses.listenersOf(this.nodeOf(broker));
  }

  /** The broker's settings, with the listeners that Kafka 2.8 derives from advertised.host.name and the like. */
  propertiesOf(broker: Container): ClusterNode['properties'] {
    return this.addresses.effectivePropertiesOf(this.nodeOf(broker));
  }

  /** Where the address that a broker advertises for a listener leads. Undefined if it leads to no listener. */
  destination(from: ClientLocation, broker: Container, listener: string): Destination | undefined {
    const address = this.addresses.advertisedListener(this.nodeOf(broker), listener);
    const end = address && this.addresses.route(from, address).end;
    return typeof end === 'object' ? end : undefined;
  }

  /** Whether that address leads to this listener of this broker. Another listener would send other addresses. */
  works(from: ClientLocation, broker: Container, listener: string): boolean {
    const end = this.destination(from, broker, listener);
    return end?.node.id === this.nodeOf(broker).id && end.name === listener;
  }

  /** Whether all brokers reach this one. A broker also connects to itself, for example as the controller. */
  worksForBrokers(broker: Container): boolean {
    return this.brokers.every((from) => {
      const end = this.destination(inContainer(from.name), broker, this.listenersOf(from).interBroker);
      return end?.node.id === this.nodeOf(broker).id;
    });
  }

  private nodeOf({ name }: Container): ClusterNode {
    return this.nodes.get(name)!;
  }
}

/** A node with the fields that decide about addresses. A container whose start has failed has no real node. */
function trialNode(id: number, { hostName, program: { properties } }: KafkaContainer): ClusterNode {
  const role = properties['process.roles']?.includes('controller') ? 'combined' : 'broker';
  return { id, role, host: 'localhost', port: 0, container: hostName, process: 'running', properties } as ClusterNode;
}
