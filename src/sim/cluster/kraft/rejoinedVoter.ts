import { isLinked, unlinkedSinceMs } from '../../model/linkedNodes';
import { isController } from '../../model/liveness';
import type { ClusterView, DueEvent, QuorumControl, Turn } from '../../model/turn';
import { becomeLeader, electionCause, failedElectionMs, hasQuorum, upToDateVoters, voteAmong, voters } from './quorum';
import { fetchTimeoutMs } from './quorumTimeouts';

/**
 * An isolated voter can reach the others again. Without pre-vote (KIP-996) it kept starting elections while it was
 * isolated, each with a higher epoch. When the leader sees this higher epoch, it steps down, and the voters elect
 * again.
 * @param cutMs the cluster time at which the voter's network links were cut
 */
export const handleVoterReconnect: QuorumControl['onLinkRestored'] = (turn, node, cutMs) => {
  if (!isController(node) || turn.profile.hasPreVote || node.process !== 'running' || !hasQuorum(turn)) return;
  const timeAsCandidateMs = turn.nowMs - cutMs - fetchTimeoutMs(turn);
  if (timeAsCandidateMs < 0) return;
  const failedElectionCount = Math.floor(timeAsCandidateMs / failedElectionMs);
  const voterEpoch = epochAt(turn, cutMs) + 1 + failedElectionCount;
  const active = turn.activeController();
  // The log of the isolated voter is too short to win.
  const candidates = upToDateVoters(turn, active).filter(({ id }) => id !== node.id);
  const winner = turn.profile.electionWinner === 'lowest-id' ? candidates[0] : candidates.at(-1);
  if (winner && voterEpoch > active.epoch) becomeLeader(turn, winner.id, voterEpoch + 1, voteAmong(candidates));
};

/**
 * The timer for an election that a voter forces if it can reach another voter, but not the leader. This happens only
 * without pre-vote. In Kafka, elections repeat until all connected voters can reach the winner. We simulate one failed
 * and one successful election, so the epoch grows by two.
 */
export function forcedElection(view: ClusterView): DueEvent | undefined {
  if (view.cuts().length === 0 || view.profile.hasPreVote || !hasQuorum(view)) return undefined;
  const active = view.activeController();
  const running = voters(view).filter(({ process }) => process === 'running');
  const connected = running.filter(({ id }) =>
    running.some((other) => other.id !== id && isLinked(view, id, other.id)),
  );
  const cutTimesMs = connected.flatMap(({ id }) => unlinkedSinceMs(view, id, active.id) ?? []);
  const candidates = upToDateVoters(view, active).filter((voter) =>
    connected.every(({ id }) => isLinked(view, id, voter.id)),
  );
  const [winner] = candidates;
  if (cutTimesMs.length === 0 || !winner) return undefined;
  const atMs = Math.max(Math.min(...cutTimesMs) + fetchTimeoutMs(view) + failedElectionMs, view.nowMs);
  const run = (turn: Turn): void => becomeLeader(turn, winner.id, active.epoch + 2, voteAmong(candidates));
  return { atMs, cause: electionCause(view), run };
}

/** The leader epoch at this cluster time (ms). */
function epochAt(turn: Turn, timeMs: number): number {
  let epoch = 0;
  for (const { record, timeMs: changedMs } of turn.history(['ControllerChangeRecord']))
    if (record.type === 'ControllerChangeRecord' && changedMs <= timeMs) epoch = record.epoch;
  return epoch;
}
