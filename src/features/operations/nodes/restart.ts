import { runWaiting } from '../../../base/waiting';
import { currentHost } from '../../../host/host';
import { requireRestartable, restartInTurn } from '../../../sim/operations/restart';
import { type CliContext, CliRefusal } from '../../common/command/context';
import { localized } from '../../common/command/language';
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
  requireRestartable(session, ids, options.brokerConfig);
  const { processes } = currentHost();
  const leftIds = new Set(ids);
  const sayWhatIsLeft = () => {
    if (leftIds.size === 0) return;
    context.err(
      localized(context, ['{0}. Not restarted: {1}', ['The restart was interrupted'], [...leftIds].join(', ')]),
    );
    context.flush();
  };
  const releaseSignals = context.invocation.ownsProcess ? processes.beforeSignalEnd(sayWhatIsLeft) : undefined;
  const problem = await restartInTurn(ids, {
    read: (action) => session.read(action),
    stop: async (id) => {
      // Here, Ctrl-C leaves no broker stopped.
      if (releaseSignals) await processes.handleSignals();
      await stopNodes(inSession, 'broker', [id], { wait: true });
    },
    start: async (id) => {
      await startNodes(inSession, 'broker', [id], { ...options, wait: true });
      leftIds.delete(id);
    },
    wait: (ms) => runWaiting(session.waits.sleep(ms)),
    causeOfAbsence: async (id, partition) => {
      if (await hidesCause()) return undefined;
      return session.read((view) => (partition ? replicaObstacle(view, partition, id) : nodeObstacle(view, id)))?.text;
    },
  }).finally(releaseSignals);
  if (problem) throw new CliRefusal(problem);
}
