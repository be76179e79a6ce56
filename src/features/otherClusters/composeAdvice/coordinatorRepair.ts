import { configuredId } from '../../../sim/cluster/configs/checkNodeFile';
import type { ContainerNetwork } from '../../../sim/model/containerNetwork';
import type { Container } from '../../../sim/model/containers';
import {
  addressText,
  controllerListener,
  controllerListenerNames,
  endpointText,
  parseListeners,
} from '../../../sim/model/listeners';
import type { ContainerChange } from './fileEdits';
import { type KafkaContainer, withSettings } from './trialNetwork';

/** Repairs the containers that have exited because they find no ZooKeeper, or not the controllers. */
export function coordinatorChanges(
  network: ContainerNetwork,
  containers: readonly Container[],
  kafkaContainers: readonly KafkaContainer[],
): readonly ContainerChange[] {
  const changes: ContainerChange[] = [];
  for (const container of kafkaContainers) {
    const setting = container.exit?.setting;
    let value: string | undefined;
    if (setting === 'zookeeper.connect') value = zooKeeperConnect(network, container, containers);
    if (setting === 'controller.quorum.voters') value = voters(network, container, kafkaContainers);
    if (container.exitsAtStart?.cause === 'controller-on-any')
      changes.push([container, withSettings(container, { listeners: withEmptyControllerHost(container) })]);
    if (setting && value) changes.push([container, withSettings(container, { [setting]: value })]);
  }
  return changes;
}

function withEmptyControllerHost({ program: { properties } }: KafkaContainer): string {
  return parseListeners(properties.listeners ?? '')
    .map((each) => endpointText(controllerListenerNames(properties).includes(each.name) ? { ...each, host: '' } : each))
    .join();
}

/** The address at which one container reaches a port of another one, or of itself. */
function addressOf(network: ContainerNetwork, from: Container, to: Container, port: number): string | undefined {
  const address = [to.service, 'localhost']
    .map((host) => ({ host, port }))
    .find((each) => {
      const { end } = network.route(from, each, /* assumesAllRun */ true);
      return typeof end === 'object' && end.container.name === to.name;
    });
  return address && addressText(address);
}

function zooKeeperConnect(network: ContainerNetwork, from: KafkaContainer, all: readonly Container[]): string {
  const servers = all
    .map((each) => (each.program.kind === 'zookeeper' ? addressOf(network, from, each, each.program.port) : undefined))
    .filter((address) => address !== undefined);
  const chroot = /\/[^/].*/.exec(from.program.properties['zookeeper.connect']?.replace('://', '') ?? '')?.[0] ?? '';
  return servers.length > 0 ? servers.join() + chroot : '';
}

function voters(network: ContainerNetwork, from: Container, all: readonly KafkaContainer[]): string | undefined {
  const entries: string[] = [];
  for (const controller of all) {
    const { properties } = controller.program;
    if (!properties['process.roles']?.includes('controller')) continue;
    const listener = controllerListener(properties);
    const address = listener && addressOf(network, from, controller, listener.port);
    if (!address) return undefined;
    entries.push(`${configuredId(properties)}@${address}`);
  }
  return entries.join();
}
