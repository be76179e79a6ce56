import { partitionText } from '../../base/protocol/topicPartition';
import type { Message, Phrase } from '../../base/text/phrase';
import { addressProblem } from '../cluster/brokerAddresses';
import { storageProblem } from '../cluster/metaProperties';
import { startNode } from '../cluster/nodes';
import { catchUpWaits } from '../model/catchUp';
import type { ClusterNode, Partition } from '../model/cluster';
import { hasProcess, isBroker, isConsideredAlive, isHeartbeating } from '../model/liveness';
import type { ClusterView, Turn } from '../model/turn';
import { nodeWithRole, RefusedStart, withConfigs } from './nodes';
import { forEachId, type OperatedCluster, RefusedOperation } from './operation';

/** The commands that a restart stands for. A drill makes a move of each. */
export interface RestartSteps {
  read<T>(action: (view: ClusterView) => T): T;
  stop(id: number): Promise<void>;
  start(id: number): Promise<void>;
  wait(ms: number): Promise<void>;
  /** Why a broker has not joined, or is outside the ISR of this partition. Undefined if the learner must find out. */
  causeOfAbsence(id: number, partition: Partition | undefined): Promise<Phrase | undefined>;
}

/** A wrong id or setting must not leave a broker stopped. It changes nothing. @throws RefusedOperation */
export function requireRestartable(
  cluster: Pick<OperatedCluster, 'read' | 'change'>,
  ids: readonly number[],
  changes?: ClusterNode['properties'],
): void {
  cluster.read((view) => forEachId(ids, (id) => void nodeWithRole(view, 'broker', id)));
  if (!changes) return;
  // Each broker must get along with the new settings of those before it.
  cluster.change({ kind: 'command', words: [] }, (turn) =>
    turn.dryRun(() => {
      for (const id of new Set(ids)) {
        const problem = problemWithConfigs(turn, turn.node(id)!, changes);
        if (problem) throw new RefusedOperation(['{0}. So it was not stopped', problem]);
      }
    }),
  );
}

function problemWithConfigs(turn: Turn, broker: ClusterNode, changes: ClusterNode['properties']): Phrase | undefined {
  try {
    const changed = withConfigs(turn, broker, changes);
    const problem = storageProblem(turn, changed) ?? addressProblem(turn, changed);
    if (problem) return ['{0} cannot start: {1}', ['broker {0}', broker.id], problem.message];
    // A broker that is down takes its port only when it starts.
    if (!hasProcess(changed)) startNode(turn, changed);
    return undefined;
  } catch (error) {
    if (error instanceof RefusedStart) return error.phrase;
    throw error;
  }
}

/**
 * Restarts one broker after the other. As with systemctl, a broker that is down is only started.
 * @returns why it has ended early. The changes before that remain
 */
export async function restartInTurn(typedIds: readonly number[], steps: RestartSteps): Promise<Message | undefined> {
  const leftIds = [...new Set(typedIds)];
  const isRolling = leftIds.length > 1;
  for (const id of [...leftIds]) {
    let problem: Message | undefined;
    try {
      if (steps.read((view) => hasProcess(view.node(id)!))) await steps.stop(id);
      leftIds.shift();
      await steps.start(id);
      if (isRolling) problem = await waitForReturn(id, steps);
    } catch (error) {
      if (!(error instanceof RefusedOperation)) throw error;
      problem = error.phrase;
    }
    if (problem)
      return isRolling && leftIds.length > 0 ? ['{0}. Not restarted: {1}', problem, leftIds.join(', ')] : problem;
  }
  return undefined;
}

/** @returns undefined if the broker has joined, and is in the ISR of each of its partitions */
async function waitForReturn(id: number, steps: RestartSteps): Promise<Message | undefined> {
  for (const ms of catchUpWaits((action) => steps.read(action), id)) await steps.wait(ms);
  const broker = steps.read((view) => view.node(id)!);
  const partition = steps.read((view) => firstOutOfSync(view, id));
  if (!partition && isConsideredAlive(broker) && isHeartbeating(broker)) return undefined;
  const fact: Message = partition
    ? ['broker {0} has not returned to the ISR of {1}', id, partitionText(partition)]
    : ['broker {0} has not returned', id];
  const cause = await steps.causeOfAbsence(id, partition);
  return cause === undefined ? fact : ['{0}: {1}', fact, cause];
}

function firstOutOfSync(view: ClusterView, id: number): Partition | undefined {
  for (const [partition] of view.partitionsOnBroker(id, 'out-of-sync')) if (partition) return partition;
  return undefined;
}

/** The brokers that `broker start --all` starts. */
export function downBrokerIds(view: ClusterView): readonly number[] {
  return view
    .nodes()
    .filter((node) => isBroker(node) && !hasProcess(node))
    .map(({ id }) => id);
}
