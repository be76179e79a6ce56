import { fixedCommand, offering } from '../../../base/text/phrase';
import { isZooKeeper } from '../../../sim/cluster/containers/storedProject';
import { type Container, networksOf } from '../../../sim/model/containers';
import { connectContainer, disconnectContainer, isCutOff } from '../../../sim/operations/containers';
import { CliRefusal } from '../../common/command/context';
import { suggestedLine } from '../../common/command/hints/suggestedCommand';
import { type DockerCall, requireSimulated } from './call';
import { daemonError } from './lifecycle';
import { NotSimulated, notSimulated } from './refusals';

/** What the compose file calls the network with this name in Docker. @throws CliRefusal */
export function networkNamed({ project }: DockerCall, name: string): string {
  const networks = new Map(project.containers.flatMap(networksOf).map((key) => [`${project.name}_${key}`, key]));
  for (const [key, ownName] of Object.entries(project.networkNames ?? {})) {
    networks.delete(`${project.name}_${key}`);
    networks.set(ownName, key);
  }
  const key = networks.get(name) ?? ['bridge', 'host'].find((each) => each === name);
  if (key !== undefined) return key;
  const names = [...networks.keys()].join(', ');
  throw new CliRefusal(['Error response from daemon: network {0} not found. The compose file has: {1}', name, names]);
}

/** `docker network create` and `rm`. The networks of the compose file always exist, and no others do. */
export function acceptNetwork(call: DockerCall): number {
  for (const name of call.parse(['--driver -d=', '--attachable', '--subnet=', '--force -f']).operands) {
    networkNamed(call, name);
    call.context.out(name);
  }
  return 0;
}

/** `docker network disconnect` is `kafka-lab fault cut`, and `connect` repairs that cut. */
export function changeConnection(call: DockerCall): number {
  const { context, cause, line, title } = call;
  const isConnect = line.command === 'network connect';
  const { operands } = call.parse(isConnect ? ['--alias=', '--ip='] : ['--force -f']);
  const [network, name] = operands;
  if (network === undefined || name === undefined || operands.length > 2)
    throw new CliRefusal(['{0} needs a value', title]);
  const key = networkNamed(call, network);
  const container = call.named(name);
  requireSimulated(container);
  const isMember = networksOf(container).includes(key) && !container.usesHostNetwork && !container.sharesNetworkOf;
  if (!isMember && isConnect)
    throw new NotSimulated(
      offering('outage', [
        'Add {0} to the networks of {1} in the file, then: {2}',
        key,
        container.service,
        fixedCommand`docker compose up -d`,
      ]),
    );
  if (isMember && !isOneCut(call, container))
    throw notSimulated(
      `${title} ${network} ${name}`,
      suggestedLine([
        'kafka-lab',
        'fault',
        ...(isConnect ? ['clear'] : ['cut', String(container.nodeId ?? 'ID'), 'PEER']),
      ]),
    );
  context.open().change(cause, (turn) => {
    const isConnected = isMember && !isCutOff(turn, container);
    if (isConnected === isConnect)
      throw daemonError(container, `is ${isConnect ? 'already' : 'not'} connected to network ${network}`);
    (isConnect ? connectContainer : disconnectContainer)(turn, container);
  });
  return 0;
}

/** Whether the loss of a network cuts off a whole node, or all of ZooKeeper. */
function isOneCut({ project }: DockerCall, container: Container): boolean {
  if (networksOf(container).length > 1) return false;
  return isZooKeeper(container) ? project.containers.filter(isZooKeeper).length === 1 : container.nodeId !== undefined;
}
