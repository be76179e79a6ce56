import { nodePhrase, type Phrase } from '../../../../../base/text/phrase';
import { voters } from '../../../../../sim/cluster/kraft/quorum';
import type { Partition } from '../../../../../sim/model/cluster';
import { roundTripMs } from '../../../../../sim/model/linkedNodes';
import { isCutBy, type LinkEnd } from '../../../../../sim/model/links';
import { isBroker, servingBrokerIds } from '../../../../../sim/model/liveness';
import type { StoredCluster } from '../../../../../sim/model/storedCluster';
import { Reachability } from '../../../../../sim/story/reachability';
import { zooKeeperFailureOf, zooKeeperProblem } from '../../../../../sim/story/zooKeeperFailure';
import { clientPlace } from '../../../../../storage/sessions/clientPlace';
import { hasNeverStarted, nodeProblem, obstacleOf } from '../../../../common/command/obstacles';
import { linkCondition, nodeCondition } from '../../diagnosis/conditions';
import { failedStarts } from '../../diagnosis/failedStarts';

// Each function follows one way of a request, and returns the faults on that way. So a fault elsewhere is never named.

/** Clauses such as "broker 3 is frozen". Empty if nothing is in the way. */
export type Blockers = readonly Phrase[];

/** The first list that is not empty. */
export const firstOf = (...lists: readonly Blockers[]): Blockers => lists.find(({ length }) => length > 0) ?? [];

const listOf = (text: Phrase | undefined): Blockers => (text === undefined ? [] : [text]);

const states = { stopped: '{0} was stopped', killed: '{0} was killed', paused: '{0} is frozen' } as const;

function ofProcess(view: StoredCluster, id: number): Blockers {
  const node = view.node(id);
  if (!node) return [['there is no broker {0}', id]];
  if (node.process === 'running') return [];
  const { kind, text } = nodeCondition(view, node);
  if (kind === 'full-disk' || hasNeverStarted(view, node) || failedStarts(view).some(({ nodeId }) => nodeId === id))
    return [text];
  // `explain` adds the command that has ended the process. That is too long here, and may name other nodes.
  const name = nodePhrase(node.role, id);
  const { hasLostPower, hasExitedWithError } = view.lastProcessRecord(id) ?? {};
  if (hasLostPower) return [['{0} is down after a power failure', name]];
  if (hasExitedWithError) return [['{0} has exited with an error', name]];
  return [[states[node.process], name]];
}

function cutsBetween(view: StoredCluster, from: LinkEnd | undefined, to: LinkEnd | undefined): Blockers {
  const cuts = from && to ? view.cuts().filter((cut) => isCutBy(cut, from, to)) : [];
  return cuts.map((cut) => linkCondition(view, cut));
}

function wrongAddress(view: StoredCluster, from: number | 'clients', id: number): Blockers {
  const [origin, broker] = [from === 'clients' ? clientPlace() : view.node(from), view.node(id)];
  const reason = origin && broker && isBroker(broker) ? new Reachability(view).wrongAddress(origin, broker) : undefined;
  return listOf(reason && ['broker {0} has a wrong address: {1}', id, reason]);
}

export function slowLinks(view: StoredCluster, from: number | 'clients', to: number): Blockers {
  const delays = view.delays().filter((delay) => roundTripMs({ delays: () => [delay] }, from, to) > 0);
  return delays.map((delay) => linkCondition(view, delay));
}

/** Why a node does not answer a client that has its right address. */
export function ofConnection(view: StoredCluster, id: number): Blockers {
  return firstOf(ofProcess(view, id), cutsBetween(view, 'clients', view.node(id)));
}

/** Why a client that follows the metadata does not reach a broker. */
export function ofBroker(view: StoredCluster, id: number): Blockers {
  return firstOf(ofConnection(view, id), wrongAddress(view, 'clients', id));
}

/** Why no controller can decide anything. */
export function ofController(view: StoredCluster): Blockers {
  const failure = zooKeeperFailureOf(view);
  if (failure) return [zooKeeperProblem(failure)];
  if (view.controller.isAvailable(view)) return [];
  if (view.controller.quorum.brokersUseKraft) {
    const running = voters(view).filter(({ process }) => process === 'running');
    const cuts = running.flatMap((from) => running.flatMap((to) => cutsBetween(view, from, to)));
    return [...voters(view).flatMap(({ id }) => ofProcess(view, id)), ...cuts];
  }
  // Without a controller, each broker with a session could become one.
  const active = view.node(view.activeController().id);
  const candidates = active ? [active] : view.nodes();
  return candidates.flatMap((node) => firstOf(ofProcess(view, node.id), cutsBetween(view, node, 'zookeeper')));
}

/** The cuts that keep a broker's heartbeats, requests or metadata from arriving. */
export function cutsToController(view: StoredCluster, id: number): Blockers {
  const [node, active] = [view.node(id), view.node(view.activeController().id)];
  if (view.controller.quorum.brokersUseKraft) return cutsBetween(view, node, active);
  return firstOf(
    cutsBetween(view, node, 'zookeeper'),
    cutsBetween(view, active, node),
    cutsBetween(view, node, active),
  );
}

/** Why the cluster cannot count on a broker. */
export function ofMembership(view: StoredCluster, id: number): Blockers {
  if (servingBrokerIds(view).has(id)) return [];
  return firstOf(ofProcess(view, id), cutsToController(view, id), ofController(view), listOf(nodeProblem(view, id)));
}

/** Why a replica's process or disk does not work. */
export function ofReplica(view: StoredCluster, partition: Partition, id: number): Blockers {
  const node = view.node(id);
  return node?.process === 'running' && view.isOffline(partition, id)
    ? [nodeCondition(view, node).text]
    : ofProcess(view, id);
}

/** Why a follower does not keep up, or does not join the ISR. */
export function ofFollower(view: StoredCluster, partition: Partition, id: number): Blockers {
  const { leader } = partition;
  const obstacle = view.node(id) ? listOf(obstacleOf(view, partition, id)?.text) : [];
  return firstOf(
    ofReplica(view, partition, id),
    view.faultSinceMs('slow-follower', String(id)) === undefined ? [] : obstacle,
    cutsBetween(view, view.node(id), view.node(leader)),
    wrongAddress(view, id, leader),
    slowLinks(view, id, leader),
    ofMembership(view, id),
    cutsToController(view, leader),
    ofController(view),
    obstacle,
  );
}
