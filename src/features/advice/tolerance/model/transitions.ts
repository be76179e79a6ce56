import { noLeader } from '../../../../sim/model/cluster';
import { isFetching, type Link, linksOf, setLinks } from './links';
import type { RecordPlace } from './shape';
import { copyOf, isDead, nodeOf, nothingKnown, type SmallCluster, type SmallNode } from './smallCluster';
import { isSilent, isZooKeeperDown, type Luck, smallControllerOf } from './smallControllers';

// What each transition does to a small cluster. `choices.ts` says when a transition is possible.

/** Each of these transitions counts as one failure. */
export const failures = ['crash', 'power', 'disk', 'rack', 'rack-cut', 'freeze', 'cut'] as const;

export type FailingKind = (typeof failures)[number];

/** What the cluster does by itself. */
type Reaction = 'expire' | 'register' | 'resign' | 'elect' | 'shrink' | 'catch-up';

/** What producers and operators do. `repair` has no effect beside `Transition.repairs`. */
type Action =
  | 'write'
  | 'last-write'
  | 'prefer'
  | 'start'
  | 'resume'
  | 'repair'
  | 'repair-rack'
  | 'speed-up'
  | 'start-quorum';

/** These only build the faults that a cluster has before the question. */
type EarlierFault = 'fill' | 'stop' | 'slow' | 'stop-quorum';

export interface Transition extends Luck {
  readonly kind: FailingKind | Reaction | Action | EarlierFault;
  /** The nodes that it acts on. For a write that is the leader. */
  readonly ids: readonly number[];
  /** The links that heal just before it, because it needs them. */
  readonly repairs?: readonly Link[] | undefined;
  /** The links that a `cut` breaks. Default: all links of its broker. */
  readonly links?: readonly Link[] | undefined;
  /** In a script, this failure follows the previous transition without a pause. */
  readonly isAtOnce?: boolean | undefined;
}

export function countsAsFailure(transition: Transition): transition is Transition & { readonly kind: FailingKind } {
  return (failures as readonly string[]).includes(transition.kind);
}

export function afterTransition(before: SmallCluster, transition: Transition): SmallCluster {
  const cluster = copyOf(before);
  const controller = smallControllerOf(cluster);
  if (transition.repairs) setLinks(cluster, transition.repairs, 'repaired');
  if (transition.kind === 'shrink')
    controller.changeIsr(
      cluster,
      cluster.partition.isr.filter((id) => !transition.ids.includes(id)),
    );
  else if (transition.kind === 'stop-quorum' || transition.kind === 'start-quorum')
    cluster.isQuorumDown = transition.kind === 'stop-quorum';
  else if (transition.kind !== 'repair')
    for (const id of transition.ids) nodeUpdates[transition.kind](cluster, nodeOf(cluster, id)!, transition);
  const elected = nodeOf(cluster, cluster.controllerId);
  if (cluster.facts.usesKraft && elected && isDead(elected)) {
    cluster.controllerId = noLeader;
    cluster.hasResigned = true;
  }
  const hasSameController = cluster.controllerId === before.controllerId;
  if (hasSameController && !controller.isAvailable(before) && controller.isAvailable(cluster))
    controller.resume(cluster, transition);
  for (const node of cluster.nodes) {
    if (node.known !== cluster.partition && node.process === 'running' && controller.hears(cluster, node))
      node.known = cluster.partition;
  }
  if (!cluster.facts.usesKraft) rankSilentSessions(cluster, transition.kind === 'expire' ? before : undefined);
  return cluster;
}

/**
 * Sessions end in the order in which they fell silent.
 * @param beforeExpiry the cluster before the transition, if the transition has ended a session
 */
function rankSilentSessions(cluster: SmallCluster, beforeExpiry: SmallCluster | undefined): void {
  let lastRank = 0;
  for (const { silentRank } of cluster.nodes) lastRank = Math.max(lastRank, silentRank);
  // When ZooKeeper gets its majority back, all timeouts start again together.
  const isDown = isZooKeeperDown(cluster);
  for (const node of cluster.nodes) {
    const rank = isDown ? 1 : node.silentRank || lastRank + 1;
    node.silentRank = isSilent(cluster, node) ? rank : 0;
  }
  if (beforeExpiry) cluster.isSessionDue = firstSilentRank(cluster) === firstSilentRank(beforeExpiry);
  else cluster.isSessionDue &&= firstSilentRank(cluster) < Number.POSITIVE_INFINITY;
}

/** The rank of the sessions that end next. */
export function firstSilentRank({ nodes }: SmallCluster): number {
  let first = Number.POSITIVE_INFINITY;
  for (const { silentRank } of nodes) if (silentRank > 0) first = Math.min(first, silentRank);
  return first;
}

type NodeUpdate = (cluster: SmallCluster, node: SmallNode, transition: Transition) => void;

const nodeUpdates: Readonly<
  Record<Exclude<Transition['kind'], 'shrink' | 'repair' | 'stop-quorum' | 'start-quorum'>, NodeUpdate>
> = {
  crash: (_, node) => kill(node),
  power: (_, node) => losePower(node),
  rack: (_, node) => losePower(node),
  disk(_, node) {
    kill(node);
    node.uncleanShutdown = true;
    node.record = 'none';
  },
  'rack-cut'(_, node) {
    node.isRackCut = true;
  },
  freeze(_, node) {
    node.process = 'paused';
  },
  cut: (cluster, { id }, { links = linksOf(cluster, id) }) => setLinks(cluster, links, 'cut'),

  expire: (cluster, node, transition) => smallControllerOf(cluster).endSession(cluster, node, transition),
  register(cluster, node, transition) {
    smallControllerOf(cluster).openSession(cluster, node, transition);
    node.uncleanShutdown = false;
  },
  elect(cluster, { id }) {
    cluster.controllerId = id;
    cluster.hasResigned = false;
  },
  resign(cluster) {
    cluster.hasResigned = true;
  },
  'catch-up'(cluster, follower) {
    const { leader, isr } = cluster.partition;
    if (nodeOf(cluster, leader)!.record === 'none') follower.record = 'none';
    else if (follower.record === 'none') follower.record = placeOfNewRecord(cluster);
    if (!isr.includes(follower.id)) smallControllerOf(cluster).changeIsr(cluster, [...isr, follower.id]);
  },

  // Only the replicas that must have the record get it. The others are a moment behind until they catch up.
  write(cluster, leader) {
    const holders = cluster.facts.shape.acks === 1 ? [leader.id] : leader.known.isr;
    for (const node of cluster.nodes) node.record = holders.includes(node.id) ? placeOfNewRecord(cluster) : 'none';
    cluster.hasRecord = true;
  },
  // The write before an accident that stops reads. No follower has fetched since its acknowledgement.
  'last-write'(cluster, leader) {
    for (const node of cluster.nodes) node.lacksWatermark = node.member.hasReplica && node !== leader;
  },
  prefer: (cluster) => smallControllerOf(cluster).electPreferred(cluster),
  start(_, node) {
    node.process = node.member.isSeparate ? 'running' : 'starting';
  },
  resume(_, node) {
    node.process = 'running';
  },
  'repair-rack'(_, node) {
    node.isRackCut = false;
  },
  'speed-up'(_, node) {
    node.isSlow = false;
  },

  // A write with acks=1, which every follower gets that fetches.
  fill(cluster, leader) {
    for (const node of cluster.nodes) {
      const getsRecord = node === leader || (node.member.hasReplica && isFetching(cluster, node, leader));
      node.record = getsRecord ? placeOfNewRecord(cluster) : 'none';
    }
    cluster.hasRecord = true;
  },
  stop(cluster, node, transition) {
    node.process = 'stopped';
    node.known = nothingKnown;
    if (node.record === 'memory') node.record = 'disk';
    if (node.hasSession) smallControllerOf(cluster).endSession(cluster, node, transition);
  },
  slow(_, node) {
    node.isSlow = true;
  },
};

function kill(node: SmallNode): void {
  if (isDead(node)) return;
  node.process = 'killed';
  node.uncleanShutdown = true;
  node.known = nothingKnown;
}

function losePower(node: SmallNode): void {
  kill(node);
  if (node.record === 'memory') node.record = 'none';
}

/** With a larger flush.messages, the record can be the first after a flush. */
function placeOfNewRecord({ facts }: SmallCluster): RecordPlace {
  return facts.shape.flushMessages === 1 ? 'disk' : 'memory';
}
