import { printEnvelope } from '../../../base/text/envelope';
import type { Phrase } from '../../../base/text/phrase';
import { tableLines } from '../../../base/text/table';
import { noNodesMessage } from '../../../sim/cluster/membership';
import type { Role } from '../../../sim/operations/operation';
import { zooKeeperFailureText } from '../../../sim/story/zooKeeperFailure';
import type { CliContext } from '../../common/command/context';
import { terminalCanvas } from '../../common/command/printing/canvas';
import type { FormatOption } from '../../common/command/printing/output';
import { brokerTable } from '../../views/status/draw';
import { clusterOverview } from '../../views/status/overview';

const controllerColumns: readonly Phrase[] = [['Controller'], ['Address'], ['Process'], ['Votes'], ['Active']];

/** `kafka-lab broker list` and `controller list` */
export async function listNodes(context: CliContext, role: Role, options: FormatOption): Promise<void> {
  const status = context.open().read((view) => clusterOverview(view));
  const controllers = status.controllers.map((node) => ({ ...node, active: node.id === status.controller.id }));
  if (options.format === 'json')
    return printEnvelope(context.print, `${role}s`, role === 'broker' ? status.brokers : controllers);
  const canvas = await terminalCanvas(context);
  const { paint, translate, columns } = canvas;
  const rows = controllers.map(({ id, address, process, votes: isVoter, active }) => [
    String(id),
    address,
    translate([process]),
    isVoter ? translate(['yes']) : '-',
    active ? translate(['yes, epoch {0}', status.controller.epoch]) : '-',
  ]);
  if (rows.length + status.brokers.length === 0) context.out(translate(noNodesMessage));
  else if (role === 'controller' && rows.length === 0)
    context.out(
      translate([
        'There are no KRaft controllers. With ZooKeeper, a broker is the controller (now: {0}).',
        status.controller.id ?? ['none'],
      ]),
    );
  else
    for (const line of role === 'broker'
      ? brokerTable(status.brokers, canvas)
      : tableLines(paint, controllerColumns.map(translate), () => rows, columns))
      context.out(line);
  if (status.zooKeeperFailure) context.err(translate(zooKeeperFailureText(status.zooKeeperFailure)));
}
