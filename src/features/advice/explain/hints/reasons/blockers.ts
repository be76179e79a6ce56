import type { Phrase } from '../../../../../base/text/phrase';
import { voters } from '../../../../../sim/cluster/kraft/quorum';
import type { Partition } from '../../../../../sim/model/cluster';
import { isStillStarting, roundTripMs } from '../../../../../sim/model/linkedNodes';
import { isCutBy, type LinkEnd } from '../../../../../sim/model/links';
import { isBroker, servingBrokerIds } from '../../../../../sim/model/liveness';
import type { StoredCluster } from '../../../../../sim/model/storedCluster';
import { Reachability } from '../../../../../sim/story/reachability';
import { clientPlace } from '../../../../../storage/sessions/clientPlace';
import { addressObstacle, linkObstacle } from '../../../../common/obstacles/linkObstacles';
import {
  nodeName,
  nodeObstacle,
  processObstacle,
  slowFollower,
  voterListObstacle,
  zooKeeperObstacle,
} from '../../../../common/obstacles/nodeObstacles';
import { type Obstacle, type Wordings, worded } from '../../../../common/obstacles/obstacle';
import { absenceOf, fetchObstacle } from '../../../../common/obstacles/replicaObstacles';
import { causeText, failedStartCause } from '../../diagnosis/causeWordings';

// Each function follows one way of a request, and returns the faults on that way. So a fault elsewhere is never named.

/** Clauses such as "broker 3 is frozen". Empty if nothing is in the way. */
export type Blockers = readonly Phrase[];

/** The first list that is not empty. */
export const firstOf = (...lists: readonly Blockers[]): Blockers => lists.find(({ length }) => length > 0) ?? [];

const wordings: Wordings = {
  'never-started': causeText,
  'not-running': (view, obstacle) => failedStartCause(view, obstacle) ?? endOfProcess(view, obstacle),
  frozen: (view, { nodes: [id] }) => ['{0} is paused', nodeName(view, id!)],
  'full-disk': causeText,
};

/** `explain` adds the command that has ended the process. That is too long here, and may name other nodes. */
function endOfProcess(view: StoredCluster, { nodes: [id] }: Obstacle): Phrase {
  const name = nodeName(view, id!);
  const { hasLostPower, hasExitedWithError } = view.lastProcessRecord(id!) ?? {};
  if (hasLostPower) return ['{0} is down after a power failure', name];
  if (hasExitedWithError) return ['{0} has exited with an error', name];
  return [view.node(id!)?.process === 'killed' ? '{0} was killed' : '{0} was stopped', name];
}

const named = (view: StoredCluster, obstacle: Obstacle | undefined): Blockers =>
  obstacle ? [worded(wordings, view, obstacle)] : [];

const ofProcess = (view: StoredCluster, id: number): Blockers => named(view, processObstacle(view, id));

function cutsBetween(view: StoredCluster, from: LinkEnd | undefined, to: LinkEnd | undefined): Blockers {
  const cuts = from && to ? view.cuts().filter((cut) => isCutBy(cut, from, to)) : [];
  return cuts.flatMap((cut) => named(view, linkObstacle(view, cut)));
}

function wrongAddress(view: StoredCluster, from: number | 'clients', id: number): Blockers {
  const [origin, broker] = [from === 'clients' ? clientPlace() : view.node(from), view.node(id)];
  return origin && broker && isBroker(broker)
    ? named(view, addressObstacle(new Reachability(view), origin, broker))
    : [];
}

export function slowLinks(view: StoredCluster, from: number | 'clients', to: number): Blockers {
  const delays = view.delays().filter((delay) => roundTripMs({ delays: () => [delay] }, from, to) > 0);
  return delays.flatMap((delay) => named(view, linkObstacle(view, delay)));
}

/** Why a node does not answer a client that has its right address. */
export function ofConnection(view: StoredCluster, id: number): Blockers {
  const node = view.node(id);
  const start = node && isStillStarting(view, node) ? named(view, nodeObstacle(view, id)) : [];
  return firstOf(ofProcess(view, id), start, cutsBetween(view, 'clients', node));
}

/** Why a client that follows the metadata does not reach a broker. */
export function ofBroker(view: StoredCluster, id: number): Blockers {
  return firstOf(ofConnection(view, id), wrongAddress(view, 'clients', id));
}

/** Why no controller can decide anything. */
export function ofController(view: StoredCluster): Blockers {
  const obstacle = zooKeeperObstacle(view) ?? voterListObstacle(view);
  if (obstacle) return named(view, obstacle);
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
  return firstOf(
    ofProcess(view, id),
    cutsToController(view, id),
    ofController(view),
    named(view, nodeObstacle(view, id)),
  );
}

/** Why a replica's process or disk does not work. */
export function ofReplica(view: StoredCluster, partition: Partition, id: number): Blockers {
  return named(view, absenceOf(view, partition, id));
}

/** Why a follower does not keep up, or does not join the ISR. */
export function ofFollower(view: StoredCluster, partition: Partition, id: number): Blockers {
  const { leader } = partition;
  const obstacle = view.node(id) ? named(view, fetchObstacle(view, partition, id)) : [];
  return firstOf(
    ofReplica(view, partition, id),
    slowFollower(view, id) ? obstacle : [],
    cutsBetween(view, view.node(id), view.node(leader)),
    wrongAddress(view, id, leader),
    slowLinks(view, id, leader),
    ofMembership(view, id),
    cutsToController(view, leader),
    ofController(view),
    obstacle,
  );
}
