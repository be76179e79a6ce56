import { fixedCommand, offering } from '../../../base/text/phrase';
import { type Container, isUp } from '../../../sim/model/containers';
import { isBroker, isConsideredAlive } from '../../../sim/model/liveness';
import { CliRefusal } from '../../common/command/context';
import { printCode } from '../../common/command/printing/output';
import type { DockerCall } from './call';
import { NotSimulated } from './refusals';

const fields: Readonly<Record<string, (container: Container, call: DockerCall) => string | boolean>> = {
  '.State.Running': (container) => isUp(container),
  '.State.Status': ({ state }) => state,
  '.State.Health.Status': healthOf,
};

const ifHealth = /\{\{\s*if \.State\.Health\s*\}\}(.*?)(?:\{\{\s*else\s*\}\}(.*?))?\{\{\s*end\s*\}\}/gs;

/** `docker inspect --format`, with the fields for which scripts wait. */
export function inspect(call: DockerCall): number {
  const { options, operands } = call.parse(['--format -f=', '--type=']);
  const containers = call.select(operands);
  const format = options.get('--format')?.at(-1);
  const isOtherType = options.get('--type')?.some((type) => type !== 'container');
  if (!format?.includes('{{') || isOtherType) throw notSimulated();
  for (const container of containers) printCode(call.context, filled(call, format, container));
  return 0;
}

function filled(call: DockerCall, format: string, container: Container): string {
  return format
    .replace(ifHealth, (_, withCheck: string, without = '') => (container.hasHealthCheck ? withCheck : without))
    .replace(/\{\{\s*(json\s+)?(.*?)\s*\}\}/gs, (_, json: string | undefined, name: string) => {
      if (!Object.hasOwn(fields, name)) throw notSimulated();
      const value = fields[name]!(container, call);
      return json ? JSON.stringify(value) : String(value);
    });
}

function notSimulated(): CliRefusal {
  const names = Object.keys(fields).map((name) => `{{${name}}}`);
  return new NotSimulated([
    'kafka-lab simulates docker inspect only for containers, with -f and {0}',
    names.join(', '),
  ]);
}

/** The check's command never runs. A broker counts as healthy while it is a member of the cluster. */
function healthOf({ name, state, nodeId, hasHealthCheck }: Container, { context }: DockerCall): string {
  if (!hasHealthCheck)
    throw new CliRefusal(
      offering('outage', [
        '{0} has no health status. It needs a healthcheck, and then: {1}',
        name,
        fixedCommand`docker compose up -d`,
      ]),
    );
  if (state !== 'running') return 'unhealthy';
  if (nodeId === undefined) return 'healthy';
  const node = context.withCluster(context.path, (session) => session.read((view) => view.node(nodeId)));
  if (!node || !isBroker(node)) return 'healthy';
  if (!node.incarnationRegistered) return 'starting';
  return isConsideredAlive(node) ? 'healthy' : 'unhealthy';
}
