import { runWaiting } from '../../../base/waiting';
import { requireRestartable, restartInTurn } from '../../../sim/operations/restart';
import { type CliContext, CliRefusal } from '../../common/command/context';
import { nodeObstacle } from '../../common/obstacles/nodeObstacles';
import { replicaObstacle } from '../../common/obstacles/replicaObstacles';
import { startNodes, stopNodes } from './processes';

export interface RestartOptions {
  readonly brokerConfig?: Record<string, string>;
}

/** `kafka-lab broker restart` */
export async function restartBrokers(
  context: CliContext,
  ids: readonly number[],
  options: RestartOptions,
  hidesCause: () => Promise<boolean>,
): Promise<void> {
  const session = context.open();
  const inSession: CliContext = { ...context, open: () => session };
  session.read((view) => requireRestartable(view, ids, options.brokerConfig));
  const problem = await restartInTurn(ids, {
    read: (action) => session.read(action),
    stop: (id) => stopNodes(inSession, 'broker', [id], { wait: true }),
    start: (id) => startNodes(inSession, 'broker', [id], { ...options, wait: true }),
    wait: (ms) => runWaiting(session.waits.sleep(ms)),
    causeOfAbsence: async (id, partition) => {
      if (await hidesCause()) return undefined;
      return session.read((view) => (partition ? replicaObstacle(view, partition, id) : nodeObstacle(view, id)))?.text;
    },
  });
  if (problem) throw new CliRefusal(problem);
}
