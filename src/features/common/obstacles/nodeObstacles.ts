import { nodePhrase, offeredCommand, type Phrase } from '../../../base/text/phrase';
import { dirsWithFault } from '../../../sim/cluster/fullDisks';
import { unelectableVoters } from '../../../sim/cluster/kraft/quorum';
import { isByCommand } from '../../../sim/model/causes';
import type { ClusterNode } from '../../../sim/model/cluster';
import { knowledgeOf } from '../../../sim/model/knowledge';
import { seeksController } from '../../../sim/model/linkedNodes';
import { isConsideredAlive } from '../../../sim/model/liveness';
import type { StoredCluster } from '../../../sim/model/storedCluster';
import type { ClusterView } from '../../../sim/model/turn';
import { withoutZooKeeperSinceMs } from '../../../sim/model/zooKeeperState';
import { commandOrReason } from '../../../sim/story/causeText';
import { isSilent, zooKeeperFailureOf, zooKeeperProblem } from '../../../sim/story/zooKeeperFailure';
import type { Obstacle } from './obstacle';

export const nodeName = (view: ClusterView, id: number): Phrase => nodePhrase(view.node(id)?.role ?? 'broker', id);

/** Why a node is not available. Undefined if it is. */
export function nodeObstacle(view: StoredCluster, id: number): Obstacle | undefined {
  const node = view.node(id);
  if (node?.process === 'running') return sessionObstacle(view, node);
  return (node && fullDisk(view, node)) ?? processObstacle(view, id);
}

/** The sentence of `nodeObstacle`: "broker 3 was stopped by kafka-lab broker stop 3". */
export function nodeProblem(view: StoredCluster, id: number): Phrase | undefined {
  return nodeObstacle(view, id)?.text;
}

/** Why a node's process does not run. Undefined if it does. */
export function processObstacle(view: StoredCluster, id: number): Obstacle | undefined {
  const node = view.node(id);
  if (!node) return { kind: 'missing-broker', nodes: [id], text: ['there is no broker {0}', id] };
  const { process, processSinceMs: sinceMs } = node;
  if (process === 'running') return undefined;
  const disk = process !== 'paused' && fullDisk(view, node);
  if (disk) return disk;
  const name = nodeName(view, id);
  const facts = { nodes: [id], sinceMs, removal: { by: 'node-return', node } } as const;
  if (hasNeverStarted(view, node)) return { ...facts, kind: 'never-started', text: ['{0} has never started', name] };
  const cause = view.events.lastOfNode(id)?.cause;
  const text: Phrase =
    cause && isByCommand(cause)
      ? [`{0} was ${process} by {1}`, name, commandOrReason(cause)]
      : [`{0} is ${process}`, name];
  return { ...facts, kind: process === 'paused' ? 'frozen' : 'not-running', text };
}

/** Such as a voter that only the files of other nodes name. A copy of a real cluster does not know the past. */
function hasNeverStarted(view: StoredCluster, { id, process }: ClusterNode): boolean {
  return process === 'stopped' && !view.lastProcessRecord(id) && !knowledgeOf(view);
}

export function fullDisk(view: ClusterView, node: ClusterNode): Obstacle | undefined {
  if (dirsWithFault(view, 'full-disk', node).length === 0) return undefined;
  return { ...fullDiskOf(view, node.id), removal: { by: 'node-return', node } };
}

export function fullDiskOf(view: ClusterView, id: number): Obstacle {
  const command = offeredCommand('recovery', ['fault', 'clear', id]);
  return { kind: 'full-disk', nodes: [id], text: ['{0} has a full disk ({1})', nodeName(view, id), command] };
}

/** Why a running broker has no working session. Undefined if it has one. */
export function sessionObstacle(view: ClusterView, node: ClusterNode): Obstacle | undefined {
  if (node.role === 'controller' || (isConsideredAlive(node) && !isSilent(view, node))) return undefined;
  const [name, nodes, sinceMs] = [nodeName(view, node.id), [node.id], node.sessionCutSinceMs];
  const zooKeeper = zooKeeperObstacle(view);
  if (zooKeeper) return { ...zooKeeper, nodes, text: ['{0} is running, but cannot register without ZooKeeper', name] };
  if (sinceMs !== undefined) {
    const text: Phrase = seeksController(view, node.id)
      ? ['{0} cannot find the active controller, because its settings name too few controllers', name]
      : ['{0} is running, but a cut link blocks its heartbeats', name];
    return { kind: 'blocked-heartbeats', nodes, sinceMs, text };
  }
  const text: Phrase = ['{0} is running, but has not joined the cluster yet', name];
  return { kind: 'joining', nodes, sinceMs: node.processSinceMs, text };
}

export function missedDecisions(id: number): Obstacle {
  return { kind: 'missed-decisions', nodes: [id], text: ["broker {0} does not get the controller's decisions", id] };
}

export function slowFollower(view: ClusterView, id: number): Obstacle | undefined {
  const sinceMs = view.faultSinceMs('slow-follower', String(id));
  if (sinceMs === undefined) return undefined;
  return {
    kind: 'slow-follower',
    nodes: [id],
    sinceMs,
    text: ['the fault slow-follower keeps broker {0} from fetching', id],
    removal: { by: 'ending-fault', fault: { kind: 'slow-follower', broker: id } },
  };
}

export function zooKeeperObstacle(view: ClusterView): Obstacle | undefined {
  const failure = zooKeeperFailureOf(view);
  if (!failure) return undefined;
  return {
    kind: failure.isEmptied ? 'zookeeper-emptied' : 'zookeeper-down',
    nodes: [],
    sinceMs: withoutZooKeeperSinceMs(view),
    text: zooKeeperProblem(failure),
    removal: { by: 'zookeeper-return' },
  };
}

export function voterListObstacle(view: ClusterView): Obstacle | undefined {
  const nodes = unelectableVoters(view);
  if (!nodes[0]) return undefined;
  return {
    kind: 'no-voter-list',
    nodes: nodes.map(({ id }) => id),
    sinceMs: Math.max(...nodes.map(({ processSinceMs }) => processSinceMs)),
    text: ['the running controllers lack controller.quorum.voters, which a static quorum needs'],
    removal: { by: 'listing-voters', node: nodes[0] },
  };
}
