import { isUp } from '../../../sim/model/containers';
import { CliRefusal } from '../../common/command/context';
import type { DockerCall } from './call';

/** `docker port CONTAINER [PORT]` */
export function port(call: DockerCall): number {
  const { operands } = call.parse([]);
  const [name, wanted] = operands;
  if (operands.length > 2) throw new CliRefusal(['{0} takes one container', call.title]);
  const container = call.select(operands.slice(0, 1))[0]!;
  const published = (isUp(container) ? container.ports : []).filter(
    ({ containerPort }) => wanted === undefined || wanted.replace(/\/tcp$/, '') === String(containerPort),
  );
  if (wanted !== undefined && published.length === 0)
    throw new CliRefusal(["no public port '{0}' published for {1}", wanted, name!]);
  for (const { containerPort, hostIp = '0.0.0.0', hostPort } of published)
    call.context.out(`${wanted === undefined ? `${containerPort}/tcp -> ` : ''}${hostIp}:${hostPort}`);
  return 0;
}
