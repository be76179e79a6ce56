import { toBytes } from '../../../base/bytes';
import { fixedCommand } from '../../../base/text/phrase';
import { runWaiting } from '../../../base/waiting';
import { readTextIfReadable } from '../../../host/files/wholeText';
import { removeBroker } from '../../../sim/cluster/membership';
import { addBroker, addBrokerFromProperties } from '../../../sim/cluster/newBroker';
import { addController } from '../../../sim/cluster/newController';
import { isBroker, isController } from '../../../sim/model/liveness';
import { changeNodes, waitForJoin } from '../../../sim/operations/nodes';
import type { Role } from '../../../sim/operations/operation';
import { zooKeeperNotes } from '../../../sim/story/zooKeeperFailure';
import { propertiesIn } from '../../common/command/arguments/propertiesFile';
import { type CliContext, CliRefusal, causeOf } from '../../common/command/context';
import { needsShellNote, usesWindowsShell } from '../../common/command/hints/shownCommands';
import { suggested } from '../../common/command/hints/suggestedCommand';
import { suggestedServer } from '../../common/command/hints/suggestedServer';
import { localized } from '../../common/command/language';
import { failedStartNotes } from './processes';

export interface AddOptions {
  readonly rack?: string;
  readonly properties?: string;
  readonly wait: boolean;
}

/** `kafka-lab broker add` */
export async function addNewBroker(context: CliContext, { rack, properties, wait }: AddOptions): Promise<void> {
  const configs = properties === undefined ? undefined : readProperties(properties);
  const session = context.open();
  // Without --properties, a new broker gets the settings of `init --broker-config`.
  const brokerConfigs = JSON.parse(session.view.meta('brokerConfigs') ?? '{}') as Record<string, string>;
  const id = session.change(causeOf(context), (turn) => {
    const added = configs
      ? addBrokerFromProperties(turn, properties!, configs)
      : addBroker(turn, { ...brokerConfigs, ...(rack !== undefined && { 'broker.rack': rack }) });
    if (!added.ok) throw new CliRefusal(added.error.message);
    return added.value;
  });
  if (wait) await runWaiting(waitForJoin(session, [id]));
  const { host, port } = session.read((view) => view.node(id)!);
  context.out(
    localized(context, [
      'Added broker {0} on {1}. It has no replicas yet. Create a topic, or use kafka-reassign-partitions',
      id,
      `${host}:${port}`,
    ]),
  );
  for (const note of session.read((view) => [...failedStartNotes(view, [id]), ...zooKeeperNotes(view)]))
    context.err(localized(context, note));
}

/** `kafka-lab broker remove` */
export function removeBrokers(context: CliContext, ids: readonly number[]): void {
  changeNodes(context.open(), causeOf(context), 'broker', ids, removeBroker);
}

/** `kafka-lab controller add` */
export function addNewController(context: CliContext): void {
  const session = context.open();
  const id = session.change(causeOf(context), (turn) => {
    const added = addController(turn);
    if (!added.ok) throw new CliRefusal(added.error.message);
    return added.value;
  });
  const file = `c${id}.properties`;
  const server = session.read(suggestedServer);
  context.out(
    localized(context, [
      'Controller {0} follows the quorum. To let it vote: {1}, then {2}',
      id,
      suggested`kafka-lab controller config ${id} > ${file}`,
      suggested`kafka-metadata-quorum --bootstrap-server ${server} --command-config ${file} add-controller`,
    ]),
  );
  if (usesWindowsShell()) context.out(localized(context, needsShellNote));
}

/** `kafka-lab broker config` and `controller config` */
export function printNodeConfig(context: CliContext, role: Role, id: number): void {
  const node = context.open().read((view) => view.node(id));
  if (!node || !(role === 'broker' ? isBroker : isController)(node))
    throw new CliRefusal(
      role === 'broker'
        ? ['There is no broker {0}. See: {1}', id, fixedCommand`kafka-lab broker list`]
        : ['There is no controller {0}. See: {1}', id, fixedCommand`kafka-lab controller list`],
    );
  for (const [name, value] of Object.entries(node.properties)) context.out(`${name}=${value}`);
}

/** @throws CliRefusal if the file can't be read */
function readProperties(path: string): ReadonlyMap<string, string> {
  const text = readTextIfReadable(path, 'latin1');
  if (text === undefined) throw new CliRefusal(["{0} can't be read", path]);
  return propertiesIn(toBytes(text, 'latin1'), path);
}
