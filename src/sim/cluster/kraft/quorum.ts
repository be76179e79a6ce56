import { hasOldEffect } from '../../../base/oldEffects';
import type { DueCause } from '../../model/causes';
import { type ActiveController, type ClusterNode, noLeader } from '../../model/cluster';
import { isLinked } from '../../model/linkedNodes';
import { hasProcess, isController, listedVoterIds } from '../../model/liveness';
import type { ControllerReason } from '../../model/reasons';
import type { VotersRecord } from '../../model/records';
import { earliestJoinMs } from '../../model/scriptedNodes';
import type { QuorumVoter } from '../../model/storage';
import type { ClusterView, QuorumControl, Turn } from '../../model/turn';
import { writeBootstrapRecords } from './bootstrap';
import { unstoredRecordCount } from './metadataLog';
import { checkQuorumTimeoutMs, fetchTimeoutConfig, fetchTimeoutMs } from './quorumTimeouts';
import { lacksVoterList } from './voterList';

/** The cause that the history stores for an election after the quorum has lost its leader. */
export function electionCause(view: ClusterView): DueCause {
  if (view.activeController().epoch === 0) return { kind: 'due', rule: 'first-election' };
  const config = { name: fetchTimeoutConfig, value: String(fetchTimeoutMs(view)) };
  return { kind: 'due', rule: 'controller-lost', config };
}

/** The time from the start of a controller's process until it can vote, ms. */
const startUpMs = 1000;
/** The average duration of an election without a winner: the randomized election timeout plus the backoff. */
export const failedElectionMs = 2000;

/** The quorum of a KRaft cluster (org.apache.kafka.raft.KafkaRaftClient). Each mode adds `onLinkRestored`. */
export const kraftQuorum: Omit<QuorumControl, 'onLinkRestored'> = {
  // Brokers get the metadata from this quorum's log, not from ZooKeeper.
  brokersUseKraft: true,
  defaultControllerCount: 3,
  leader: (view) => view.activeController(),
  hasMajority,
  nextElection(view) {
    const atMs = nextElectionMs(view);
    return atMs === null
      ? undefined
      : { atMs: Math.max(atMs, view.nowMs), cause: electionCause(view), run: electLeader };
  },
  onNodeChange(turn, node) {
    if (!isController(node)) return;
    updateQuorum(turn);
    if (isRunning(turn.node(node.id)!) && hasQuorum(turn)) registerControllers(turn);
  },
  forgetLastLeader,
};

/**
 * The voters, sorted by id. In a dynamic quorum (KIP-853) a voter is identified by its id and its directory id
 * (VoterSet.isVoter). So a controller that restarts with another disk is only an observer. The voter with the old disk
 * stays in the set, and is returned as a killed node.
 */
export function voters(view: ClusterView): readonly ClusterNode[] {
  const controllers = view.nodes().filter(isController);
  const voterSet = view.quorumVoters();
  if (voterSet === null) return staticVoters(view, controllers);
  return controllers.flatMap((node): readonly ClusterNode[] => {
    const voter = voterSet.find(({ id }) => id === node.id);
    if (!voter) return [];
    return isSameVoter(voter, node) ? [node] : [{ ...node, ...voter, process: 'killed', processSinceMs: 0 }];
  });
}

/**
 * Each controller of a static quorum follows its own controller.quorum.voters. If the lists differ, one with a majority
 * decides, and the last leader's list comes first.
 */
function staticVoters(view: ClusterView, controllers: readonly ClusterNode[]): readonly ClusterNode[] {
  const votersFor = ({ id, properties }: ClusterNode) => {
    const listed = listedVoterIds(properties);
    return listed?.includes(id) ? controllers.filter((node) => listed.includes(node.id)) : controllers;
  };
  const listsAll = (node: ClusterNode) => votersFor(node).length === controllers.length;
  if (controllers.every(listsAll) || hasOldEffect(view, 'quorumIgnoresVoterList')) return controllers;
  const leaderId = view.controller.quorum.leader(view).id;
  const running = controllers.filter(isRunning).sort((a, b) => Number(b.id === leaderId) - Number(a.id === leaderId));
  const lists = running.map(votersFor);
  return lists.find((list) => hasPossibleLeader(view, list)) ?? lists[0] ?? controllers;
}

/** Whether both are the same controller with the same disk. */
export function isSameVoter(a: QuorumVoter, b: QuorumVoter): boolean {
  return a.id === b.id && a.directoryId === b.directoryId;
}

export function votersRecord(all: readonly QuorumVoter[]): VotersRecord {
  const keys = all.map(({ id, directoryId }) => ({ id, directoryId }));
  return { type: 'VotersRecord', voters: keys.sort((a, b) => a.id - b.id) };
}

/** Changes the set of voters. The new set decides the majority immediately. A leader that is not in it resigns. */
export function changeVoters(turn: Turn, next: readonly QuorumVoter[]): void {
  turn.emit(votersRecord(next));
  if (next.some(({ id }) => id === turn.activeController().id)) updateQuorum(turn);
  else resign(turn);
}

/** More than half of the voters are running and can reach the same candidate. */
function hasMajority(view: ClusterView): boolean {
  return hasPossibleLeader(view, voters(view));
}

/** The running voters, if they are a majority, but all of them lack controller.quorum.voters. */
export function unelectableVoters(view: ClusterView): readonly ClusterNode[] {
  const all = voters(view);
  const running = all.filter(isRunning);
  const hasCandidate = running.some((voter) => isCandidate(view, voter));
  return hasCandidate || running.length <= all.length / 2 || hasQuorum(view) ? [] : running;
}

/**
 * The quorum has a live leader and a majority, so metadata can change. `activeController()` has a value even if the
 * quorum is lost. Its `lostSinceMs` is then the time at which the quorum lost its leader or its majority.
 */
export function hasQuorum(view: ClusterView): boolean {
  const { id, lostSinceMs } = view.activeController();
  return lostSinceMs === null && isLastLeaderRunning(view) && isFollowedByMajority(view, voters(view), id);
}

/**
 * Whether the last leader still runs. It then answers read requests even without a majority, because QuorumController
 * reads at its last stable offset. Brokers keep forwarding requests to it.
 */
export function isLastLeaderRunning(view: ClusterView): boolean {
  const leader = view.node(view.activeController().id);
  return leader !== undefined && isRunning(leader);
}

/**
 * The leader that controllers report to clients. If the quorum is lost, the result depends on pre-vote (KIP-996). With
 * pre-vote, voters stay in the last leader's epoch and still report that leader, so clients try to connect to it and
 * fail. Without pre-vote, voters report no leader.
 */
export function reportedLeader(view: ClusterView): number {
  if (hasQuorum(view)) return view.activeController().id;
  if (!view.profile.hasPreVote) return noLeader;
  const dead = voters(view).filter((voter) => !hasProcess(voter));
  // We assume that the voter that stopped last was the last leader.
  const [last] = dead.sort((a, b) => b.processSinceMs - a.processSinceMs);
  return last?.id ?? noLeader;
}

/** The time (ms) of the next election; null if none is necessary or possible. */
function nextElectionMs(view: ClusterView): number | null {
  const active = view.activeController();
  if (hasQuorum(view) || !hasMajority(view)) return null;
  const lostMs = active.lostSinceMs ?? 0;
  const startedMs = lastStartMs(view);
  // If the old leader is reachable, the election waits until that leader resigns. Otherwise the followers time out.
  const isLastLeaderReachable = isLastLeaderRunning(view) && isFollowedByMajority(view, voters(view), active.id);
  const timeoutMs = isLastLeaderReachable ? checkQuorumTimeoutMs(view) : fetchTimeoutMs(view);
  // The first voters that are ready make the majority.
  const joinTimes = voters(view)
    .filter(isRunning)
    .map((voter) => earliestJoinMs(view, voter));
  const readyMs = joinTimes.sort((a, b) => a - b)[Math.floor(voters(view).length / 2)] ?? 0;
  return Math.max(lostMs + timeoutMs, startedMs > lostMs ? startedMs + startUpMs : 0, readyMs);
}

/**
 * The voters elect a leader if a majority runs (KafkaRaftClient). Only a voter with all committed records can win. If
 * several followers lose their leader, they time out together and the first election fails. That failed election uses
 * up one more epoch.
 */
function electLeader(turn: Turn): void {
  if (!hasMajority(turn)) return;
  const active = turn.activeController();
  const candidates = upToDateVoters(turn, active);
  const winner = turn.profile.electionWinner === 'lowest-id' ? candidates[0] : candidates.at(-1);
  if (!winner) return;
  const runningFollowers = candidates.filter((voter) => keptRunning(voter, active));
  const epoch = active.epoch + 1 + (runningFollowers.length > 1 ? 1 : 0) + failedElectionCount(turn, active);
  becomeLeader(turn, winner.id, epoch, voteAmong(candidates));
}

export function voteAmong(candidates: readonly ClusterNode[]): ControllerReason {
  return { kind: 'controller-vote', candidates: candidates.map(({ id }) => id) };
}

function resignation(active: ActiveController, candidates: readonly ClusterNode[]): ControllerReason {
  return { kind: 'controller-resigned', formerController: active.id, candidates: candidates.map(({ id }) => id) };
}

/** A leader that shuts down cleanly names a successor (EndQuorumEpoch). The successor is elected immediately. */
export function handOver(turn: Turn): void {
  const active = turn.activeController();
  const candidates = upToDateVoters(turn, active);
  const [successor] = candidates;
  if (hasMajority(turn) && successor)
    becomeLeader(turn, successor.id, active.epoch + 1, resignation(active, candidates));
}

/** The leader resigns, for example after an internal error. If possible, another voter leads in the next epoch. */
export function resign(turn: Turn): void {
  const active = turn.activeController();
  const upToDate = upToDateVoters(turn, active);
  const others = upToDate.filter(({ id }) => id !== active.id);
  const candidates = others.length > 0 ? others : upToDate;
  const [successor] = candidates;
  if (successor) becomeLeader(turn, successor.id, active.epoch + 1, resignation(active, candidates));
}

/** Records that the quorum has lost its leader or its majority, or that both are back before the leader resigned. */
function updateQuorum(turn: Turn): void {
  const active = turn.activeController();
  const leader = turn.node(active.id);
  const isGone = leader === undefined || !hasProcess(leader);
  const all = voters(turn);
  const isVoter = turn.quorumVoters() !== null || all.some(({ id }) => id === active.id);
  const isHealthy = !isGone && isRunning(leader) && isVoter && isFollowedByMajority(turn, all, active.id);
  const unlisted = unstoredRecordCount(active, turn.nowMs);
  const { epoch } = active;
  if (active.lostSinceMs === null) {
    if (!isHealthy)
      turn.emit({
        type: 'ControllerChangeRecord',
        controllerId: isGone ? noLeader : active.id,
        epoch,
        sinceMs: turn.nowMs,
        lostSinceMs: turn.nowMs,
        unlisted,
      });
  } else if (isGone) {
    forgetLastLeader(turn);
  } else if (isHealthy && turn.nowMs < active.lostSinceMs + checkQuorumTimeoutMs(turn)) {
    const reasons = [{ kind: 'majority-returned' }] as const;
    turn.emit({
      type: 'ControllerChangeRecord',
      controllerId: active.id,
      epoch,
      sinceMs: turn.nowMs,
      unlisted,
      reasons,
    });
  }
}

/** Records that a leader which has lost its majority now also stops answering read requests. */
function forgetLastLeader(turn: Turn): void {
  const { id, epoch, lostSinceMs } = turn.activeController();
  if (lostSinceMs === null || id === noLeader) return;
  turn.emit({
    type: 'ControllerChangeRecord',
    controllerId: noLeader,
    epoch,
    sinceMs: lostSinceMs,
    lostSinceMs,
    unlisted: unstoredRecordCount(turn.activeController(), turn.nowMs),
  });
}

export function becomeLeader(turn: Turn, controllerId: number, epoch: number, reason: ControllerReason): void {
  const isFirstLeader = turn.activeController().epoch === 0 && !turn.features().has('metadata.version');
  // Add 1 for the leader's first record, a LeaderChangeMessage, which the history does not store.
  const unlisted = unstoredRecordCount(turn.activeController(), turn.nowMs) + 1;
  turn.emit({ type: 'ControllerChangeRecord', controllerId, epoch, sinceMs: turn.nowMs, unlisted, reasons: [reason] });
  if (isFirstLeader) writeBootstrapRecords(turn, turn.node(controllerId)!);
  registerControllers(turn);
}

/**
 * The candidates with the longest log, sorted by id. A voter that has run without a break since the quorum was lost
 * has the whole log. If there is no such voter, those that stopped last have the longest log. If network links are cut
 * (`view.cuts()`), a majority must reach the voter, and `bestCandidates` prefers the voters with the fewest cut links.
 */
export function upToDateVoters(view: ClusterView, active: ActiveController): readonly ClusterNode[] {
  const hasRecordsUntilMs = (voter: ClusterNode) =>
    keptRunning(voter, active) ? Number.POSITIVE_INFINITY : voter.lastContactMs;
  const all = voters(view);
  const canWin = ({ id }: ClusterNode) => view.cuts().length === 0 || isFollowedByMajority(view, all, id);
  const candidates = all.filter((voter) => isCandidate(view, voter) && canWin(voter));
  return bestCandidates(view, all, candidates, hasRecordsUntilMs);
}

/** Whether the voter has run without a break since the quorum lost its leader or its majority (`lostSinceMs`). */
function keptRunning(voter: ClusterNode, { lostSinceMs }: ActiveController): boolean {
  // For a controller, `lastContactMs` is the time at which its process last stopped running.
  return lostSinceMs === null || (voter.processSinceMs <= lostSinceMs && voter.lastContactMs < lostSinceMs);
}

/** Without pre-vote (KIP-996), voters that lack a majority keep starting elections. Each one uses up an epoch. */
function failedElectionCount(view: ClusterView, active: ActiveController): number {
  if (view.profile.hasPreVote || active.lostSinceMs === null) return 0;
  const withoutMajorityMs = lastStartMs(view) - active.lostSinceMs - checkQuorumTimeoutMs(view);
  return Math.max(0, Math.floor(withoutMajorityMs / failedElectionMs));
}

/** The time (ms) at which the last of the running voters started. */
function lastStartMs(view: ClusterView): number {
  const running = voters(view).filter(isRunning);
  return Math.max(...running.map((voter) => voter.processSinceMs));
}

function isRunning(node: ClusterNode): boolean {
  return node.process === 'running';
}

function isCandidate(view: ClusterView, voter: ClusterNode): boolean {
  // Every command asks this, and most need not load voterList.
  const hasBootstrapServers = voter.properties['controller.quorum.bootstrap.servers'] !== undefined;
  return isRunning(voter) && !(hasBootstrapServers && lacksVoterList(view, voter));
}

/** Whether more than half of the voters run and can fetch from `leaderId`. The leader counts too. */
export function isFollowedByMajority(view: ClusterView, voters: readonly ClusterNode[], leaderId: number): boolean {
  const followers = voters.filter(({ id, process }) => process === 'running' && isLinked(view, id, leaderId));
  return followers.length > voters.length / 2;
}

/** Whether there is a candidate that a majority can reach. */
function hasPossibleLeader(view: ClusterView, voters: readonly ClusterNode[]): boolean {
  return voters.some((voter) => isCandidate(view, voter) && isFollowedByMajority(view, voters, voter.id));
}

/**
 * The candidates with the longest log, and among them those with the fewest cut network links to voters. A voter with a
 * cut link may have missed records of the last leader.
 */
function bestCandidates(
  view: ClusterView,
  voters: readonly ClusterNode[],
  candidates: readonly ClusterNode[],
  logLength: (voter: ClusterNode) => number,
): readonly ClusterNode[] {
  const linkCount = ({ id }: ClusterNode): number =>
    voters.filter((other) => isLinked(view, other.id, id) && isLinked(view, id, other.id)).length;
  return [logLength, linkCount].reduce((remaining, measure) => {
    const best = Math.max(...remaining.map(measure));
    return remaining.filter((voter) => measure(voter) === best);
  }, candidates);
}

/**
 * Registers each running controller (voter or observer) that has not registered since its process started
 * (kafka.server.ControllerRegistrationManager). Call it only if there is an active controller.
 */
function registerControllers(turn: Turn): void {
  const registered = new Set<number>();
  for (const { record } of turn.history(['RegisterNodeRecord', 'NodeProcessRecord', 'RegisterControllerRecord'])) {
    if (record.type === 'RegisterControllerRecord') registered.add(record.controllerId);
    // RegisterNodeRecord adds a new node to the cluster. An earlier node with the same id may have been registered.
    else if (record.type === 'RegisterNodeRecord') registered.delete(record.id);
    // A paused process (SIGSTOP) keeps its registration, so it does not register again when it resumes.
    else if (record.type === 'NodeProcessRecord' && (record.process === 'killed' || record.process === 'stopped'))
      registered.delete(record.id);
  }
  const leaderId = turn.controller.quorum.leader(turn).id;
  for (const node of turn.nodes()) {
    if (!isController(node) || node.process !== 'running' || registered.has(node.id)) continue;
    if (isLinked(turn, node.id, leaderId)) turn.emit({ type: 'RegisterControllerRecord', controllerId: node.id });
  }
}
