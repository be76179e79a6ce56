import type { DueCause } from '../../model/causes';
import { type ActiveController, type ClusterNode, noLeader } from '../../model/cluster';
import { isController } from '../../model/liveness';
import type { QuorumVoter, VotersRecord } from '../../model/storage';
import type { ClusterView, QuorumControl, Turn } from '../../model/turn';
import { registerControllers } from './controllerRegistrations';
import { unlistedRecords } from './metadataLog';
import { bestCandidates, hasPossibleLeader, isFollowedByMajority } from './quorumLinks';
import { checkQuorumTimeoutMs, fetchTimeoutConfig, fetchTimeoutMs } from './quorumTimeouts';

/** The cause of the election of another controller. */
export function electionCause(view: ClusterView): DueCause {
  const config = { name: fetchTimeoutConfig, value: String(fetchTimeoutMs(view)) };
  return { kind: 'due', rule: 'controller-lost', config };
}

/** The time from the start of a controller's process until it can vote, ms. */
const startUpMs = 1000;
/**
 * The average duration of an election in which a voter gets only its own vote, ms: election timeout, its random part,
 * and backoff.
 */
export const failedElectionMs = 2000;

/** The quorum of a KRaft cluster (org.apache.kafka.raft.KafkaRaftClient). */
export const kraftQuorum: Omit<QuorumControl, 'noteRepair'> = {
  holdsMetadata: true,
  defaultControllers: 3,
  leader: (view) => view.activeController(),
  hasMajority,
  nextElection(view) {
    const atMs = nextElectionMs(view);
    return atMs === null
      ? undefined
      : { atMs: Math.max(atMs, view.nowMs), cause: electionCause(view), run: electLeader };
  },
  noteProcess(turn, node) {
    if (!isController(node)) return;
    updateQuorum(turn);
    if (isRunning(turn.node(node.id)!) && hasQuorum(turn)) registerControllers(turn);
  },
  forgetLastLeader,
};

/**
 * The voters, by id. Controllers that were not added or were removed only observe (KIP-853). So does a controller that
 * returned with another disk (VoterSet.isVoter). The voter with the old disk is still in the set, but can never vote
 * again.
 */
export function voters(view: ClusterView): readonly ClusterNode[] {
  const controllers = view.nodes().filter(isController);
  const set = view.quorumVoters();
  if (set === null) return controllers;
  return controllers.flatMap((node): readonly ClusterNode[] => {
    const voter = set.find(({ id }) => id === node.id);
    if (!voter) return [];
    return isSameVoter(voter, node) ? [node] : [{ ...node, ...voter, process: 'killed', processSinceMs: 0 }];
  });
}

/** Whether both are the same controller with the same disk. */
export function isSameVoter(one: QuorumVoter, other: QuorumVoter): boolean {
  return one.id === other.id && one.directoryId === other.directoryId;
}

/** The record of these voters. */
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

/** More than half of the voters are running and can reach the same voter. */
export function hasMajority(view: ClusterView): boolean {
  return hasPossibleLeader(view, voters(view));
}

/** The quorum has a live leader and a majority, so metadata can change. */
export function hasQuorum(view: ClusterView): boolean {
  const { id, lostSinceMs } = view.activeController();
  return lostSinceMs === null && lastLeaderAnswers(view) && isFollowedByMajority(view, voters(view), id);
}

/**
 * The last leader still answers reads that need no majority. QuorumController reads at its last stable offset, and
 * brokers forward requests to their controller until it dies.
 */
export function lastLeaderAnswers(view: ClusterView): boolean {
  const leader = view.node(view.activeController().id);
  return leader !== undefined && isRunning(leader);
}

/**
 * The leader that controllers report to clients. If there is none, voters with pre-vote (KIP-996) keep the epoch of the
 * last leader, so clients try to connect to it and fail. Without pre-vote, voters report no leader.
 */
export function reportedLeader(view: ClusterView): number {
  if (hasQuorum(view)) return view.activeController().id;
  if (!view.profile.hasPreVote) return noLeader;
  const dead = voters(view).filter(({ process }) => process === 'killed' || process === 'stopped');
  const [last] = dead.sort((a, b) => b.processSinceMs - a.processSinceMs);
  return last?.id ?? noLeader;
}

/** The time (ms) of the next election; null if none is necessary or possible. */
function nextElectionMs(view: ClusterView): number | null {
  const active = view.activeController();
  if (hasQuorum(view) || !hasMajority(view)) return null;
  const lostMs = active.lostSinceMs ?? 0;
  const startedMs = lastStartMs(view);
  const isReachable = lastLeaderAnswers(view) && isFollowedByMajority(view, voters(view), active.id);
  const timeoutMs = isReachable ? checkQuorumTimeoutMs(view) : fetchTimeoutMs(view);
  return Math.max(lostMs + timeoutMs, startedMs > lostMs ? startedMs + startUpMs : 0);
}

/**
 * The voters elect a leader (KafkaRaftClient). Only a voter with all committed records can win. Followers of a lost
 * leader time out together and split the first vote, so the epoch grows by two. Without pre-vote (KIP-996), voters
 * without a majority kept voting for themselves, with a new epoch each time. Without a majority there is no election.
 */
function electLeader(turn: Turn): void {
  if (!hasMajority(turn)) return;
  const active = turn.activeController();
  const candidates = upToDateVoters(turn, active);
  const winner = turn.profile.electionWinner === 'lowest-id' ? candidates[0] : candidates.at(-1);
  if (!winner) return;
  const survivors = candidates.filter((voter) => keptRunning(voter, active));
  const epoch = active.epoch + 1 + (survivors.length > 1 ? 1 : 0) + failedElections(turn, active);
  becomeLeader(turn, winner.id, epoch);
}

/**
 * A leader that shuts down cleanly names its successor (EndQuorumEpoch), which is elected immediately with the next
 * epoch.
 */
export function handOver(turn: Turn): void {
  const active = turn.activeController();
  const [successor] = upToDateVoters(turn, active);
  if (hasMajority(turn) && successor) becomeLeader(turn, successor.id, active.epoch + 1);
}

/** A leader with an internal error, such as full memory, becomes a follower. Another controller gets the next epoch. */
export function resign(turn: Turn): void {
  const active = turn.activeController();
  const candidates = upToDateVoters(turn, active);
  const successor = candidates.find(({ id }) => id !== active.id) ?? candidates[0];
  if (successor) becomeLeader(turn, successor.id, active.epoch + 1);
}

/** Records that the leader or its majority is lost, or has returned in time. */
function updateQuorum(turn: Turn): void {
  const active = turn.activeController();
  const leader = turn.node(active.id);
  const isGone = leader === undefined || leader.process === 'killed' || leader.process === 'stopped';
  const isHealthy = !isGone && isRunning(leader) && isFollowedByMajority(turn, voters(turn), active.id);
  const unlisted = unlistedRecords(active, turn.nowMs);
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
  } else if (isGone && active.id !== noLeader) {
    turn.emit({
      type: 'ControllerChangeRecord',
      controllerId: noLeader,
      epoch,
      sinceMs: active.lostSinceMs,
      lostSinceMs: active.lostSinceMs,
      unlisted,
    });
  } else if (isHealthy && turn.nowMs < active.lostSinceMs + checkQuorumTimeoutMs(turn)) {
    turn.emit({ type: 'ControllerChangeRecord', controllerId: active.id, epoch, sinceMs: turn.nowMs, unlisted });
  }
}

function forgetLastLeader(turn: Turn): void {
  const { id, epoch, lostSinceMs } = turn.activeController();
  if (lostSinceMs === null || id === noLeader) return;
  turn.emit({
    type: 'ControllerChangeRecord',
    controllerId: noLeader,
    epoch,
    sinceMs: lostSinceMs,
    lostSinceMs,
    unlisted: unlistedRecords(turn.activeController(), turn.nowMs),
  });
}

/** A voter becomes the leader with this epoch. */
export function becomeLeader(turn: Turn, controllerId: number, epoch: number): void {
  // The leader's first record is a LeaderChangeMessage.
  const unlisted = unlistedRecords(turn.activeController(), turn.nowMs) + 1;
  turn.emit({ type: 'ControllerChangeRecord', controllerId, epoch, sinceMs: turn.nowMs, unlisted });
  registerControllers(turn);
}

/**
 * Running voters with the longest log, by id. These are the ones that ran when the quorum was lost, otherwise those
 * that stopped last.
 */
export function upToDateVoters(view: ClusterView, active: ActiveController): readonly ClusterNode[] {
  const logEndMs = (voter: ClusterNode) =>
    keptRunning(voter, active) ? Number.POSITIVE_INFINITY : voter.lastContactMs;
  const all = voters(view);
  const canWin = ({ id }: ClusterNode) => view.cuts().length === 0 || isFollowedByMajority(view, all, id);
  const running = all.filter((voter) => isRunning(voter) && canWin(voter));
  return bestCandidates(view, all, running, logEndMs);
}

function keptRunning(voter: ClusterNode, { lostSinceMs }: ActiveController): boolean {
  return lostSinceMs === null || (voter.processSinceMs <= lostSinceMs && voter.lastContactMs < lostSinceMs);
}

function failedElections(view: ClusterView, active: ActiveController): number {
  if (view.profile.hasPreVote || active.lostSinceMs === null) return 0;
  return Math.max(
    0,
    Math.floor((lastStartMs(view) - active.lostSinceMs - checkQuorumTimeoutMs(view)) / failedElectionMs),
  );
}

/** The time (ms) at which the last of the running voters started. */
function lastStartMs(view: ClusterView): number {
  return Math.max(
    ...voters(view)
      .filter(isRunning)
      .map((voter) => voter.processSinceMs),
  );
}

function isRunning(node: ClusterNode): boolean {
  return node.process === 'running';
}
