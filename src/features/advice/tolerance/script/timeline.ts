import { byRules } from '../../../../base/orderedRules';
import { brokerStartUpMs } from '../../../../sim/cluster/processes';
import { isWrittenBack } from '../../../../sim/rules/flush';
import { raisesWatermark } from '../model/goals';
import { isFetching, isLinked } from '../model/links';
import { activeLeader, nodeOf, type SmallCluster, type SmallNode, storeId } from '../model/smallCluster';
import { isFollowedByMajority, isSilent, smallControllerOf } from '../model/smallControllers';
import { countsAsFailure, type Transition } from '../model/transitions';

// The model has no clock, and chance decides its elections. A script has to give each transition a time, and to live
// with the simulator's choices. This file says whether it can. It never changes a number: it only selects the accident
// to tell.

interface NodeTimes {
  readonly silentSinceMs?: number | undefined;
  readonly startedMs?: number | undefined;
  /** When the record came into its page cache. */
  readonly writtenMs?: number | undefined;
}

/** The times of a script after a transition. */
export interface Timeline {
  readonly nowMs: number;
  /** The index is the node's id minus 1. */
  readonly nodes: readonly NodeTimes[];
  /** When the KRaft voters last got their controller, or the chance to elect one. */
  readonly quorumSinceMs: number;
  /** A timer has just expired, so the next command waits a little longer. */
  readonly isAfterTimer: boolean;
}

export const newTimeline: Timeline = { nowMs: 0, nodes: [], quorumSinceMs: 0, isAfterTimer: false };

/** A command waits this long after the last timer, so that the script also works on a real cluster. */
export const marginMs = 4000;

/** The margin while another timer runs. */
const shortMarginMs = 1000;

/** KRaft's voters elect a controller within this time. */
const electionMs = 3000;

/** After this time a leader has removed its lagging followers. It checks them every half of the allowed lag. */
function lagWaitMs(transition: Transition, before: SmallCluster): number {
  return (racesOwnSession(transition, before) ? 1.5 : 3) * before.facts.shape.lagMs;
}

/** Whether a leader without ZooKeeper must shrink its ISR before its session ends. */
function racesOwnSession({ repairs = [] }: Transition, before: SmallCluster): boolean {
  return (
    !before.facts.usesKraft && isSilent(before, activeLeader(before)!) && !repairs.some(([, to]) => to === storeId)
  );
}

interface Timer {
  readonly kind: 'expire' | 'elect';
  readonly id: number;
  readonly atMs: number;
}

/** The timers that run, in the order in which the simulator lets them expire. */
function timersOf(timeline: Timeline, cluster: SmallCluster): readonly Timer[] {
  if (!smallControllerOf(cluster).canOpenAndEndSessions(cluster)) {
    const winner = likelyController(timeline, cluster);
    return winner ? [{ kind: 'elect', id: winner.id, atMs: timeline.quorumSinceMs + electionMs }] : [];
  }
  const timers = cluster.nodes
    .filter((node) => isSilent(cluster, node))
    .map(({ id }): Timer => {
      const sinceMs = Math.max(timeline.nodes[id - 1]?.silentSinceMs ?? timeline.nowMs, timeline.quorumSinceMs);
      return { kind: 'expire', id, atMs: sinceMs + cluster.facts.shape.sessionMs };
    });
  return timers.sort((one, other) => one.atMs - other.atMs);
}

export function hasTimer(cluster: SmallCluster): boolean {
  return timersOf(newTimeline, cluster).length > 0;
}

/** The simulator elects a voter that has not restarted, with the most links. Then the id decides. */
function likelyController(timeline: Timeline, cluster: SmallCluster): SmallNode | undefined {
  const voters = cluster.nodes.filter(({ member }) => member.isVoter);
  const hasRestarted = ({ id }: SmallNode): boolean => timeline.nodes[id - 1]?.startedMs === timeline.quorumSinceMs;
  const lostPeerCount = (voter: SmallNode): number =>
    voters.filter((other) => !isLinked(cluster, other, voter.id) || !isLinked(cluster, voter, other.id)).length;
  const placeOfId = ({ id }: SmallNode): number => (cluster.facts.profile.electionWinner === 'lowest-id' ? id : -id);
  const candidates = voters.filter(({ id }) => isFollowedByMajority(cluster, id));
  return candidates.sort(byRules(hasRestarted, lostPeerCount, placeOfId))[0];
}

/** The timeline after a transition. Undefined if no script can make the simulator take that transition now. */
export function timelineAfter(
  timeline: Timeline,
  transition: Transition,
  before: SmallCluster,
  after: SmallCluster,
): Timeline | undefined {
  const nowMs = canBeScripted(transition, before, after) ? timeOf(timeline, transition, before, after) : undefined;
  if (nowMs === undefined) return undefined;
  // With ZooKeeper, a broker that wakes up needs as long for a new session as one that starts.
  const needsStartUp = transition.kind === 'start' || (transition.kind === 'resume' && !before.facts.usesKraft);
  const nodes: NodeTimes[] = [];
  for (const node of after.nodes) {
    const { silentSinceMs = nowMs, startedMs, writtenMs } = timeline.nodes[node.id - 1] ?? {};
    const { record } = nodeOf(before, node.id)!;
    const losesPageCache =
      (transition.kind === 'power' || transition.kind === 'rack') && record === 'memory' && node.record === 'none';
    if (losesPageCache && isWrittenBack(writtenMs ?? nowMs, nowMs)) return undefined;
    const getsRecord = transition.kind === 'write' || transition.kind === 'fill' || record === 'none';
    nodes.push({
      silentSinceMs: isSilent(after, node) ? silentSinceMs : undefined,
      startedMs: needsStartUp && transition.ids.includes(node.id) ? nowMs : startedMs,
      writtenMs: getsRecord ? nowMs : writtenMs,
    });
  }
  const hasQuorum = (cluster: SmallCluster): boolean => smallControllerOf(cluster).canOpenAndEndSessions(cluster);
  const followsTimer = transition.kind === 'register' || transition.kind === 'catch-up' || transition.kind === 'resign';
  const isQuorumBack = !hasQuorum(before) && hasQuorum(after);
  return {
    nowMs,
    nodes,
    quorumSinceMs: hasQuorum(before) && hasQuorum(after) ? timeline.quorumSinceMs : nowMs,
    isAfterTimer: transition.kind === 'expire' || isQuorumBack || (followsTimer && timeline.isAfterTimer),
  };
}

function canBeScripted(transition: Transition, before: SmallCluster, after: SmallCluster): boolean {
  if (transition.leaderId !== undefined || transition.controllerId !== undefined) return false;
  if (transition.kind === 'last-write') return !hasTimer(before);
  if (learnsWatermark(after)) return false;
  // A new producer cannot connect to a frozen broker.
  if (transition.kind === 'write') return nodeOf(before, transition.ids[0]!)!.process === 'running';
  if (transition.kind !== 'shrink') return true;
  // A script waits until all lagging followers have left. No session may end meanwhile.
  const leader = activeLeader(after)!;
  const hasStayed = (id: number): boolean => id === leader.id || isFetching(after, nodeOf(after, id)!, leader);
  return after.partition.isr.every(hasStayed) && (!hasTimer(after) || racesOwnSession(transition, before));
}

/** The model lets a replica lack the high watermark for any time. In a script, the next fetch brings it. */
function learnsWatermark(cluster: SmallCluster): boolean {
  const leader = activeLeader(cluster);
  if (!leader) return false;
  if (leader.lacksWatermark) return raisesWatermark(cluster, leader);
  const late = cluster.nodes.filter(({ lacksWatermark, process }) => lacksWatermark && process === 'running');
  return late.length > 0 && late.every((node) => isFetching(cluster, node, leader));
}

/** The time of the transition. Undefined if a timer expires first. */
function timeOf(
  timeline: Timeline,
  transition: Transition,
  before: SmallCluster,
  after: SmallCluster,
): number | undefined {
  const { nowMs } = timeline;
  const [next] = timersOf(timeline, before);
  if (transition.kind === 'elect' && transition.repairs?.length)
    return likelyController(timeline, after)?.id === transition.ids[0] ? nowMs + electionMs : undefined;
  if (transition.kind === 'expire' || transition.kind === 'elect')
    return next?.kind === transition.kind && next.id === transition.ids[0] ? Math.max(nowMs, next.atMs) : undefined;
  const nextMs = next?.atMs ?? Number.POSITIVE_INFINITY;
  if (transition.kind === 'register') {
    const atMs = Math.max(
      nowMs,
      (timeline.nodes[transition.ids[0]! - 1]?.startedMs ?? -brokerStartUpMs) + brokerStartUpMs,
    );
    return atMs === nowMs || atMs < nextMs ? atMs : undefined;
  }
  if (transition.kind === 'resign' || (transition.kind === 'catch-up' && !transition.repairs?.length)) return nowMs;
  let atMs = nowMs;
  if (timeline.isAfterTimer) atMs += next ? shortMarginMs : marginMs;
  // In the simulator, a broker still hears the decisions of the moment in which its link is cut.
  else if (transition.kind === 'prefer' && before.nodes.some((node) => node.cutTo !== 0 || node.isRackCut))
    atMs += shortMarginMs;
  // A pause lets this failure's session end later than the others, so that a broker can start in between.
  const pauseMs = 1000 * Math.floor(before.facts.shape.sessionMs / 3000);
  if (countsAsFailure(transition) && !transition.isAtOnce && next && atMs + pauseMs < nextMs) atMs += pauseMs;
  if (atMs >= nextMs) return undefined;
  if (transition.kind !== 'shrink') return atMs;
  const shrunkMs = atMs + lagWaitMs(transition, before);
  return shrunkMs < nextMs || !hasTimer(after) ? shrunkMs : undefined;
}

/**
 * The time at which a script gives the commands of a transition. A `shrink` begins with a write, and then takes its
 * time.
 */
export function commandTimeMs(transition: Transition, before: SmallCluster, timelineAfterTransition: Timeline): number {
  if (transition.kind === 'shrink') return timelineAfterTransition.nowMs - lagWaitMs(transition, before);
  return timelineAfterTransition.nowMs - (transition.kind === 'elect' ? electionMs : 0);
}
