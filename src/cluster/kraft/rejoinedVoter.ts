import { isLinked, unlinkedSinceMs } from '../../model/linkedNodes';
import { isController } from '../../model/liveness';
import type { ClusterView, DueEvent, QuorumControl, Turn } from '../../model/turn';
import { becomeLeader, electionCause, failedElectionMs, hasQuorum, upToDateVoters, voters } from './quorum';
import { fetchTimeoutMs } from './quorumTimeouts';

/**
 * A voter can reach the others again. Without pre-vote (KIP-996) it started one election after another while it was
 * alone, each with a higher epoch. Its higher epoch ends the term of the leader, and the voters elect again.
 */
export const noteRepair: QuorumControl['noteRepair'] = (turn, node, cutMs) => {
  if (!isController(node) || turn.profile.hasPreVote || node.process !== 'running' || !hasQuorum(turn)) return;
  const aloneMs = turn.nowMs - cutMs - fetchTimeoutMs(turn);
  if (aloneMs < 0) return;
  const epoch = epochAt(turn, cutMs) + 1 + Math.floor(aloneMs / failedElectionMs);
  const active = turn.activeController();
  // The log of the voter that was alone is too short to win.
  const candidates = upToDateVoters(turn, active).filter(({ id }) => id !== node.id);
  const winner = turn.profile.electionWinner === 'lowest-id' ? candidates[0] : candidates.at(-1);
  if (winner && epoch > active.epoch) becomeLeader(turn, winner.id, epoch + 1);
};

/**
 * A voter has lost the leader, but reaches another voter. Without pre-vote its higher epoch ends every term, until the
 * winner is a voter that all of them can reach.
 */
export function forcedElection(view: ClusterView): DueEvent | undefined {
  if (view.cuts().length === 0 || view.profile.hasPreVote || !hasQuorum(view)) return undefined;
  const active = view.activeController();
  const running = voters(view).filter(({ process }) => process === 'running');
  const connected = running.filter(({ id }) =>
    running.some((other) => other.id !== id && isLinked(view, id, other.id)),
  );
  const cutTimesMs = connected.flatMap(({ id }) => unlinkedSinceMs(view, id, active.id) ?? []);
  const winner = upToDateVoters(view, active).find((voter) =>
    connected.every(({ id }) => isLinked(view, id, voter.id)),
  );
  if (cutTimesMs.length === 0 || !winner) return undefined;
  const atMs = Math.max(Math.min(...cutTimesMs) + fetchTimeoutMs(view) + failedElectionMs, view.nowMs);
  return { atMs, cause: electionCause(view), run: (turn) => becomeLeader(turn, winner.id, active.epoch + 2) };
}

/** The leader epoch at this cluster time (ms). */
function epochAt(turn: Turn, timeMs: number): number {
  let epoch = 0;
  for (const { record, timeMs: changedMs } of turn.history(['ControllerChangeRecord']))
    if (record.type === 'ControllerChangeRecord' && changedMs <= timeMs) epoch = record.epoch;
  return epoch;
}
