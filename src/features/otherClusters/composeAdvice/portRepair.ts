import { type Container, type HostPort, isSamePort } from '../../../sim/model/containers';
import { freePort } from './listenerRepair';
import type { ComposeRemark } from './remarks';

/** Finds the ports that two containers publish, and gives the later container a free one. */
export function withFreePorts(all: readonly Container[]): {
  containers: readonly Container[];
  mistakes: ComposeRemark[];
} {
  const usedPorts = new Set(all.flatMap(({ ports }) => ports.map(({ hostPort }) => hostPort)));
  const mistakes: ComposeRemark[] = [];
  // A running container has its ports, whatever its place in the file is.
  const order = all.toSorted((one, other) => Number(one.state === 'created') - Number(other.state === 'created'));
  const holderOf = (container: Container, port: HostPort) =>
    order
      .slice(0, order.indexOf(container))
      .find(({ ports, exit }) => !exit && ports.some((each) => isSamePort(each, port)));
  const containers = all.map((container) => {
    const ports = container.ports.map((port) => {
      const holder = holderOf(container, port);
      if (!holder) return port;
      const { service } = container;
      const hostPort = freePort(usedPorts, port.hostPort);
      usedPorts.add(hostPort);
      mistakes.push({
        kind: 'port',
        service,
        line: port.line ?? container.line,
        text: [
          '{0} cannot start: {1} also publishes port {2}. Port {3} is free',
          container.name,
          holder.name,
          port.hostPort,
          hostPort,
        ],
      });
      // The containers of one service share the line, so no edit can separate them.
      return holder.service === service ? port : { ...port, hostPort };
    });
    return { ...container, ports };
  });
  return { containers, mistakes };
}
