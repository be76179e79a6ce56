import type { DueCause } from '../../model/causes';
import { type ActiveController, type ClusterNode, noLeader } from '../../model/cluster';
import { controllerConfig } from '../../model/effectiveConfig';
import { isController } from '../../model/liveness';
import type { QuorumVoter, VotersRecord } from '../../model/storage';
import type { ClusterView, QuorumControl, Turn } from '../../model/turn';
import { registerControllers } from './controllerRegistrations';
import { unlistedRecords } from './metadataLog';
import { bestCandidates, hasPossibleLeader, isFollowedByMajority } from './quorumLinks';

/** The cause of the election of another controller. */
export function electionCause(view: ClusterView): DueCause {
  const config = { name: fetchTimeoutConfig, value: String(fetchTimeoutMs(view)) };
  return { kind: 'due', rule: 'controller-lost', config };
}

const fetchTimeoutConfig = 'controller.quorum.fetch.timeout.ms';

/** The time from the start of a controller's process until it takes part, ms. */
const startUpMs = 1000;
/** The average length of a round with only one candidate, ms: election timeout, its random part, and backoff. */
export const lonelyRoundMs = 2000;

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
    noteQuorum(turn);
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

/** Changes the set of voters. Majorities count in the new set at once. A leader outside it resigns. */
export function changeVoters(turn: Turn, next: readonly QuorumVoter[]): void {
  turn.emit(votersRecord(next));
  if (next.some(({ id }) => id === turn.activeController().id)) noteQuorum(turn);
  else resign(turn);
}

/** More than half of the voters run and reach a common one. */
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
 * The leader that controllers name to clients. If there is none, voters with pre-vote (KIP-996) keep the epoch of the
 * last leader, so clients try to connect to it in vain. Without pre-vote they name none.
 */
export function leaderThatIsLookedFor(view: ClusterView): number {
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
  const isHeard = lastLeaderAnswers(view) && isFollowedByMajority(view, voters(view), active.id);
  const silenceMs = isHeard ? checkQuorumTimeoutMs(view) : fetchTimeoutMs(view);
  return Math.max(lostMs + silenceMs, startedMs > lostMs ? startedMs + startUpMs : 0);
}

/**
 * The voters elect a leader (KafkaRaftClient). Only a voter with all committed records can win. Followers of a lost
 * leader time out together and split the first vote, so the epoch grows by two. Without pre-vote (KIP-996), voters
 * without a majority kept voting for themselves, with a new epoch each time. Without a majority there is no election.
 */
function electLeader(turn: Turn): void {
  if (!hasMajority(turn)) return;
  const active = turn.activeController();
  const candidates = completeVoters(turn, active);
  const winner = turn.profile.electionWinner === 'lowest-id' ? candidates[0] : candidates.at(-1);
  if (!winner) return;
  const stayed = candidates.filter((voter) => ranThrough(voter, active));
  const epoch = active.epoch + 1 + (stayed.length > 1 ? 1 : 0) + lonelyRounds(turn, active);
  takeOffice(turn, winner.id, epoch);
}

/**
 * A leader that shuts down cleanly names its successor (EndQuorumEpoch), which is elected at once with the next epoch.
 */
export function handOver(turn: Turn): void {
  const active = turn.activeController();
  const [successor] = completeVoters(turn, active);
  if (hasMajority(turn) && successor) takeOffice(turn, successor.id, active.epoch + 1);
}

/** A leader with an internal error, such as full memory, becomes a follower. Another controller gets the next epoch. */
export function resign(turn: Turn): void {
  const active = turn.activeController();
  const complete = completeVoters(turn, active);
  const successor = complete.find(({ id }) => id !== active.id) ?? complete[0];
  if (successor) takeOffice(turn, successor.id, active.epoch + 1);
}

/** Notes that the leader or its majority is lost, or has returned in time. */
function noteQuorum(turn: Turn): void {
  const active = turn.activeController();
  const leader = turn.node(active.id);
  const isGone = leader === undefined || leader.process === 'killed' || leader.process === 'stopped';
  const stands = !isGone && isRunning(leader) && isFollowedByMajority(turn, voters(turn), active.id);
  const unlisted = unlistedRecords(active, turn.nowMs);
  const { epoch } = active;
  if (active.lostSinceMs === null) {
    if (!stands)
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
  } else if (stands && turn.nowMs < active.lostSinceMs + checkQuorumTimeoutMs(turn)) {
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
export function takeOffice(turn: Turn, controllerId: number, epoch: number): void {
  // The leader's first record is a LeaderChangeMessage.
  const unlisted = unlistedRecords(turn.activeController(), turn.nowMs) + 1;
  turn.emit({ type: 'ControllerChangeRecord', controllerId, epoch, sinceMs: turn.nowMs, unlisted });
  registerControllers(turn);
}

/**
 * Running voters with the longest log, by id. These are the ones that ran when the quorum was lost, otherwise those
 * that stopped last.
 */
export function completeVoters(view: ClusterView, active: ActiveController): readonly ClusterNode[] {
  const logMs = (voter: ClusterNode) => (ranThrough(voter, active) ? Number.POSITIVE_INFINITY : voter.lastContactMs);
  const all = voters(view);
  const isPossible = ({ id }: ClusterNode) => view.cuts().length === 0 || isFollowedByMajority(view, all, id);
  const running = all.filter((voter) => isRunning(voter) && isPossible(voter));
  return bestCandidates(view, all, running, logMs);
}

function ranThrough(voter: ClusterNode, { lostSinceMs }: ActiveController): boolean {
  return lostSinceMs === null || (voter.processSinceMs <= lostSinceMs && voter.lastContactMs < lostSinceMs);
}

function lonelyRounds(view: ClusterView, active: ActiveController): number {
  if (view.profile.hasPreVote || active.lostSinceMs === null) return 0;
  return Math.max(0, Math.floor((lastStartMs(view) - active.lostSinceMs - checkQuorumTimeoutMs(view)) / lonelyRoundMs));
}

/** The time (ms) at which the last of the running voters started. */
function lastStartMs(view: ClusterView): number {
  return Math.max(
    ...voters(view)
      .filter(isRunning)
      .map((voter) => voter.processSinceMs),
  );
}

/** controller.quorum.fetch.timeout.ms: after this time without its leader, a follower calls an election. */
export function fetchTimeoutMs(view: ClusterView): number {
  return Number(controllerConfig(view, fetchTimeoutConfig));
}

/** A leader resigns after this time without fetches from a majority (LeaderState.CHECK_QUORUM_TIMEOUT_FACTOR). */
export function checkQuorumTimeoutMs(view: ClusterView): number {
  return fetchTimeoutMs(view) * 1.5;
}

function isRunning(node: ClusterNode): boolean {
  return node.process === 'running';
}
