import { joinPhrases, offeredCommand, type Phrase } from '../../../../../base/text/phrase';
import { isBroker } from '../../../../../sim/model/liveness';
import type { StoredCluster } from '../../../../../sim/model/storedCluster';
import { isZooKeeperStopped } from '../../../../../sim/model/zooKeeperState';
import { zooKeeperFailureOf } from '../../../../../sim/story/zooKeeperFailure';
import { currentActivity } from '../../../../common/activity/current';
import type { ToolRun } from '../../../../common/command/toolRuns/toolWatcher';
import { processObstacle } from '../../../../common/obstacles/nodeObstacles';
import { commandsOf, stepsThatStart } from '../../repairs/repairSteps';
import { typedServers } from '../addressFacts';
import { ofConnection } from './blockers';
import { brokerSubject, explained, type Reason } from './reason';

/** Why no node of the bootstrap list has answered. */
export function bootstrapReason(view: StoredCluster, run: ToolRun): Reason | undefined {
  const servers = run.trace.all.some(({ kind }) => kind === 'bootstrap') ? typedServers(run, view) : undefined;
  if (!servers) return undefined;
  const { otherAddresses } = servers;
  // The address may be that of a failed start, which has its own hint.
  if (servers.nodes.length === 0 && (otherAddresses || run.followsFailure)) return undefined;
  // If no broker runs, a wrong address is the smaller problem.
  const nodes = servers.nodes.length > 0 ? servers.nodes : view.nodes().filter(isBroker).slice(0, 1);
  const blockers = nodes.map(({ id }) => ofConnection(view, id));
  const cause = joinPhrases(blockers.flat());
  if (cause === undefined || blockers.some(({ length }) => length === 0)) return undefined;
  const fact: Phrase = ['{0}.', cause];
  const first = nodes[0]!;
  // A lab stops nodes on purpose.
  const needsOnlyStart =
    !currentActivity().canReset &&
    ['never-started', 'not-running', 'frozen'].includes(processObstacle(view, first.id)?.kind ?? '') &&
    !isZooKeeperStopped(view) &&
    !zooKeeperFailureOf(view);
  const subject = brokerSubject(view, [first.id]);
  if (!needsOnlyStart)
    return otherAddresses ? { text: ['{0} Use: {1}', fact, otherAddresses] } : explained(fact, subject);
  const start = offeredCommand('recovery', commandsOf(stepsThatStart([first]))[0]!.slice(1));
  if (otherAddresses === undefined) return { text: ['{0} Bring it back: {1}', fact, start] };
  return { text: ['{0} Use {1}, or bring it back: {2}', fact, otherAddresses, start] };
}
