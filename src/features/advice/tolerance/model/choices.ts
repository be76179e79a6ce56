import { noLeader } from '../../../../sim/model/cluster';
import { isIsrTooSmall } from '../../../../sim/model/partitionHealth';
import type { FailureKind, Goal } from '../terms';
import { isCut, isFetching, isLinked, type Link, repairsFor, wouldFetch } from './links';
import {
  activeLeader,
  actsAsLeader,
  idsOf,
  isDead,
  isUp,
  nodeOf,
  type SmallCluster,
  type SmallNode,
  storeId,
} from './smallCluster';
import { controllerCandidates, isSilent, smallControllerOf } from './smallControllers';
import { afterTransition, firstSilentRank, type Transition } from './transitions';

// The transitions that are possible in a state. The plainest come first, because the search tells the first accident.

export function failureTransitions(cluster: SmallCluster, kind: FailureKind, goal: Goal): readonly Transition[] {
  if (instantTransitions(cluster).length > 0) return [];
  if (kind === 'rack' || kind === 'rack-cut') return racksOf(cluster).map((ids) => ({ kind, ids }));
  const brokers = cluster.nodes.filter(({ member }) => !member.isSeparate);
  const transitionsFor = (
    failure: Transition['kind'],
    canFail: (broker: SmallNode) => boolean,
  ): readonly Transition[] => brokers.filter(canFail).map(({ id }) => ({ kind: failure, ids: [id] }));
  if (kind === 'crash') return transitionsFor('crash', (broker) => !isDead(broker));
  if (kind === 'power') return transitionsFor('power', (broker) => !isDead(broker) || broker.record === 'memory');
  if (kind === 'disk') return transitionsFor('disk', () => true);
  return [
    // A lost disk does all that a crash or a power failure does. Without a record, the three are the same.
    ...(goal === 'lose' ? transitionsFor('disk', () => true) : transitionsFor('crash', (broker) => !isDead(broker))),
    ...transitionsFor('freeze', ({ process }) => process === 'running'),
    // The links of a broker that is down do not matter until it is up again.
    ...transitionsFor('cut', isUp),
  ];
}

function racksOf({ nodes }: SmallCluster): readonly (readonly number[])[] {
  const racks = new Set(nodes.map(({ member }) => member.rack));
  return [...racks].map((rack) => idsOf(nodes.filter(({ member }) => member.rack === rack)));
}

/** The transitions that are no failures. A search for stopped writes needs no write. */
export function freeTransitions(cluster: SmallCluster, goal: Goal): readonly Transition[] {
  const instant = instantTransitions(cluster);
  if (instant.length > 0) return [...instant, ...sessionRepairs(cluster)];
  return [
    ...(goal === 'lose' ? writes(cluster) : []),
    ...(goal === 'read' ? lastWrites(cluster) : []),
    ...reactions(cluster),
    ...starts(cluster),
    ...sessionRepairs(cluster),
    ...otherRepairs(cluster),
    ...preferredElections(cluster),
    ...resignations(cluster),
  ];
}

/** Whether the cluster has done all that it does without a repair. */
export function isAtRest(cluster: SmallCluster): boolean {
  return instantTransitions(cluster).length === 0 && reactions(cluster).every(({ repairs }) => repairs?.length);
}

/** What happens without any delay: a broker that can register does so, and sessions that are due end. */
export function instantTransitions(cluster: SmallCluster): readonly Transition[] {
  const controller = smallControllerOf(cluster);
  const transitions: Transition[] = cluster.isSessionDue ? [...expiries(cluster)] : [];
  for (const node of cluster.nodes) {
    if (node.hasSession || !isUp(node) || node.member.isSeparate) continue;
    if (controller.reachesSessionPeer(cluster, node) && controller.canOpenAndEndSessions(cluster))
      transitions.push({ kind: 'register', ids: [node.id] });
  }
  return transitions;
}

/** What the cluster does after some time. A transition with repairs happens only after them. */
export function reactions(cluster: SmallCluster): readonly Transition[] {
  return [...shrinks(cluster), ...expiries(cluster), ...quorumElections(cluster), ...catchUps(cluster)];
}

/**
 * With ZooKeeper, the session that fell silent first ends first. With KRaft any can, because a controller that gets its
 * majority back restarts all timeouts.
 */
function expiries(cluster: SmallCluster): readonly Transition[] {
  if (!smallControllerOf(cluster).canOpenAndEndSessions(cluster)) return [];
  const silent = cluster.nodes.filter((node) => isSilent(cluster, node));
  const next = cluster.facts.usesKraft ? silent : silent.filter((node) => node.silentRank === firstSilentRank(cluster));
  return next.map(({ id }) => ({ kind: 'expire', ids: [id] }));
}

/** Any KRaft voter can win that a majority reaches. The last controller can also get its majority back in time. */
function quorumElections(cluster: SmallCluster): readonly Transition[] {
  if (!cluster.facts.usesKraft || smallControllerOf(cluster).isAvailable(cluster)) return [];
  const voters = cluster.nodes.filter((node) => node.member.isVoter && isUp(node));
  const majority = Math.floor(cluster.facts.voterIds.length / 2) + 1;
  return voters.flatMap(({ id }) => {
    const missingCount = majority - voters.filter((voter) => isLinked(cluster, voter, id)).length;
    const cutLinks = voters.filter((voter) => isCut(voter, id)).map((voter): Link => [voter.id, id]);
    const kind = id === cluster.controllerId && !cluster.hasResigned ? 'repair' : 'elect';
    return subsetsOf(cutLinks)
      .filter(({ length }) => length === Math.max(0, missingCount))
      .map((repairs): Transition => ({ kind, ids: [id], repairs }));
  });
}

/** A KRaft controller without a majority gives up after some seconds. Another voter can then win when that returns. */
function resignations(cluster: SmallCluster): readonly Transition[] {
  const { facts, controllerId, hasResigned } = cluster;
  const canResign =
    facts.usesKraft && controllerId > 0 && !hasResigned && !smallControllerOf(cluster).isAvailable(cluster);
  return canResign ? [{ kind: 'resign', ids: [controllerId] }] : [];
}

/** The links that a leader needs to change its ISR. Undefined if it cannot do that, even after repairs. */
function isrRequestLinks(cluster: SmallCluster, leader: SmallNode): readonly Link[] | undefined {
  if (!leader.hasSession || !smallControllerOf(cluster).isAvailable(cluster)) return undefined;
  return [[leader.id, cluster.controllerId]];
}

/**
 * If a session is shorter than the allowed lag, a leader needs ZooKeeper until its followers are overdue. A follower
 * that lagged before the leader's cut can leave before that cut, unless the cut is older than the question.
 */
function linksToOutlastLag({ facts }: SmallCluster, leader: SmallNode): readonly Link[] {
  const isSessionShorter = !facts.usesKraft && facts.shape.sessionMs < facts.shape.lagMs;
  return isSessionShorter && !leader.member.trouble?.isCutFromStore ? [[leader.id, storeId]] : [];
}

/** A check of the ISR can remove any of the followers that do not fetch, because each has lagged for its own time. */
function shrinks(cluster: SmallCluster): readonly Transition[] {
  const leader = activeLeader(cluster);
  if (!leader) return [];
  const { sessionMs, lagMs } = cluster.facts.shape;
  const lagging = cluster.nodes.filter((node) => {
    if (node === leader || !cluster.partition.isr.includes(node.id) || isFetching(cluster, node, leader)) return false;
    // The session of a follower that is down ends first, unless a KRaft controller that returns renews it.
    return node.process === 'running' || lagMs <= sessionMs || cluster.facts.usesKraft;
  });
  const links = lagging.length > 0 ? isrRequestLinks(cluster, leader) : undefined;
  const repairs = links && repairsFor(cluster, [...linksToOutlastLag(cluster, leader), ...links]);
  if (!repairs) return [];
  return subsetsOf(lagging).flatMap((leaving): readonly Transition[] => {
    if (leaving.length === 0) return [];
    const transition: Transition = { kind: 'shrink', ids: idsOf(leaving), repairs };
    const staying = lagging.filter((node) => !leaving.includes(node) && isCut(node, leader.id));
    const stayingLinks = staying.map(({ id }): Link => [id, leader.id]);
    // A script needs the second transition, in which the other followers stay because they fetch again.
    return staying.length === 0
      ? [transition]
      : [transition, { ...transition, repairs: [...repairs, ...stayingLinks] }];
  });
}

/** A follower fetches the record or truncates it, and joins the ISR. It may take any time to do so. */
export function catchUps(cluster: SmallCluster): readonly Transition[] {
  const leader = activeLeader(cluster);
  if (!leader) return [];
  const controller = smallControllerOf(cluster);
  const transitions: Transition[] = [];
  for (const follower of cluster.nodes) {
    if (follower === leader || !follower.member.hasReplica || !wouldFetch(follower, leader)) continue;
    const links: Link[] = [[follower.id, leader.id]];
    if (!cluster.partition.isr.includes(follower.id)) {
      const requestLinks = follower.hasSession ? isrRequestLinks(cluster, leader) : undefined;
      if (!requestLinks) continue;
      links.push(...requestLinks, ...controller.metadataLinks(cluster, leader));
      if (cluster.facts.usesKraft) links.push([follower.id, cluster.controllerId]);
    } else if ((follower.record === 'none') === (leader.record === 'none')) continue;
    const repairs = repairsFor(cluster, links);
    if (repairs) transitions.push({ kind: 'catch-up', ids: [follower.id], repairs });
  }
  return transitions;
}

/** The repairs after which all followers in this leader's ISR fetch from it. Undefined if no repair is enough. */
export function repairsForReplication(cluster: SmallCluster, leader: SmallNode): readonly Link[] | undefined {
  const followerIds = leader.known.isr.filter((id) => id !== leader.id);
  if (!followerIds.every((id) => wouldFetch(nodeOf(cluster, id)!, leader))) return undefined;
  return repairsFor(
    cluster,
    followerIds.map((id) => [id, leader.id]),
  );
}

/** The repairs after which a broker that acts as the leader acknowledges a write. Undefined if no repair is enough. */
export function repairsForWrite(cluster: SmallCluster, leader: SmallNode): readonly Link[] | undefined {
  const { shape, minIsr } = cluster.facts;
  if (shape.acks === 1) return [];
  return isIsrTooSmall(leader.known.isr, minIsr) ? undefined : repairsForReplication(cluster, leader);
}

/** A leader that was replaced while it was frozen answers the writes that have waited for it, when it wakes up. */
function writes(cluster: SmallCluster): readonly Transition[] {
  const transitions: Transition[] = [];
  for (const node of cluster.nodes) {
    const wasReplacedAsleep =
      node.process === 'paused' && node.known.leader === node.id && cluster.partition.leader !== node.id;
    const repairs = actsAsLeader(node) || wasReplacedAsleep ? repairsForWrite(cluster, node) : undefined;
    if (repairs) transitions.push({ kind: 'write', ids: [node.id], repairs });
  }
  return transitions;
}

/** With acks=1, any later write is above a high watermark that stands still, so that needs no transition. */
export function lastWrites(cluster: SmallCluster): readonly Transition[] {
  const leader = activeLeader(cluster);
  const repairs = leader && cluster.facts.shape.acks !== 1 ? repairsForWrite(cluster, leader) : undefined;
  return leader && repairs ? [{ kind: 'last-write', ids: [leader.id], repairs }] : [];
}

/** A broker that cannot register yet does nothing, so it starts only when it can. A voter can start at any time. */
function starts(cluster: SmallCluster): readonly Transition[] {
  const controller = smallControllerOf(cluster);
  const transitions: Transition[] = [];
  for (const node of cluster.nodes) {
    const ids = [node.id];
    if (node.process === 'paused') transitions.push({ kind: 'resume', ids });
    if (!isDead(node)) continue;
    if (node.member.isVoter) transitions.push({ kind: 'start', ids });
    else if (!node.hasSession && controller.canOpenAndEndSessions(cluster)) {
      const peer = controller.sessionPeer(cluster);
      if (isCut(node, peer)) transitions.push({ kind: 'start', ids, repairs: [[node.id, peer]] });
      else if (controller.reachesSessionPeer(cluster, node)) transitions.push({ kind: 'start', ids });
    }
  }
  return transitions;
}

function sessionRepairs(cluster: SmallCluster): readonly Transition[] {
  const peer = smallControllerOf(cluster).sessionPeer(cluster);
  const cutOff = cluster.nodes.filter((node) => peer >= 0 && isUp(node) && isCut(node, peer));
  return cutOff.map(({ id }) => ({ kind: 'repair', ids: [id], repairs: [[id, peer]] }));
}

/** The repairs that have an effect by themselves. Each other link heals with the transition that needs it. */
function otherRepairs(cluster: SmallCluster): readonly Transition[] {
  const transitions: Transition[] = [];
  for (const node of cluster.nodes) {
    const ids = [node.id];
    if (node.isSlow) transitions.push({ kind: 'speed-up', ids });
    if (node.process !== 'running' || node.known === cluster.partition || cluster.facts.usesKraft) continue;
    const repairs = repairsFor(cluster, smallControllerOf(cluster).metadataLinks(cluster, node));
    if (repairs?.length) transitions.push({ kind: 'repair', ids, repairs });
  }
  if (cluster.nodes.some(({ isRackCut }) => isRackCut)) {
    const cutRacks = racksOf(cluster).filter(([id]) => nodeOf(cluster, id!)!.isRackCut);
    transitions.push(...cutRacks.map((ids): Transition => ({ kind: 'repair-rack', ids })));
  }
  if (cluster.isQuorumDown) transitions.push({ kind: 'start-quorum', ids: [] });
  return transitions;
}

function preferredElections(cluster: SmallCluster): readonly Transition[] {
  const { leader, replicas, isr } = cluster.partition;
  const id = replicas[0]!;
  const canLead = id !== leader && isr.includes(id) && nodeOf(cluster, id)!.hasSession;
  return canLead && smallControllerOf(cluster).isAvailable(cluster) ? [{ kind: 'prefer', ids: [id] }] : [];
}

export interface Outcome {
  readonly transition: Transition;
  readonly after: SmallCluster;
}

/**
 * The results of a transition: first as the simulator decides, then with each other controller and each other leader.
 */
export function outcomesOf(before: SmallCluster, transition: Transition): readonly Outcome[] {
  const first: Outcome = { transition, after: afterTransition(before, transition) };
  const outcomes = [first];
  const add = (lucky: Transition): number =>
    outcomes.push({ transition: lucky, after: afterTransition(before, lucky) });
  if (transition.kind === 'expire' && first.after.controllerId !== before.controllerId)
    for (const { id } of controllerCandidates(before).slice(1)) add({ ...transition, controllerId: id });
  if (before.facts.shape.hasExactOrder) return outcomes;
  for (const { transition: each, after } of [...outcomes]) {
    const { leader, replicas } = after.partition;
    // The first replica wins each election in which it takes part.
    if (leader === before.partition.leader || leader === noLeader || leader === replicas[0]) continue;
    for (const id of replicas.slice(1))
      if (id !== leader && nodeOf(after, id)!.hasSession) add({ ...each, leaderId: id });
  }
  return outcomes;
}

/** All subsets, from the whole set down to the empty one. */
function subsetsOf<T>(items: readonly T[]): readonly (readonly T[])[] {
  const count = 2 ** items.length;
  return Array.from({ length: count }, (_, left) => items.filter((_, index) => ((count - 1 - left) >> index) & 1));
}
