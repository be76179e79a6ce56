import { isConsideredAlive, isDownWithSession } from '../model/liveness';
import type { LeaderReason, Reason, ReplicaReason, TimerReason } from '../model/reasons';
import type { Turn } from '../model/turn';

// The facts of a reason that a rule cannot know, because it sees only the partition. Both modes share them.

/** Why the controller takes a broker's replica for offline. */
export function absenceReason(turn: Turn, brokerId: number): ReplicaReason {
  const { cause } = turn;
  const brokers = [brokerId];
  if (cause.kind === 'due' && cause.rule === 'session-expired' && cause.node.id === brokerId) {
    return { kind: 'session-expired', brokers, config: cause.config };
  }
  const broker = turn.node(brokerId);
  if (broker && isConsideredAlive(broker)) return { kind: 'dir-failed', brokers };
  return { kind: broker?.process === 'stopped' ? 'stopped' : 'unregistered', brokers };
}

/** Returns a function that completes a rule's reason for an election, also with the periodic check that has held it. */
export function electionExplainer(turn: Turn): (reason: LeaderReason) => readonly Reason[] {
  const timer = electionTimer(turn);
  const unnoticed = turn.nodes().filter(isDownWithSession);
  return (reason) => {
    const isUnnoticed = unnoticed.some(({ id }) => id === reason.leader);
    const elected: LeaderReason = isUnnoticed ? { ...reason, isUnnoticed } : reason;
    return timer ? [elected, timer] : [elected];
  };
}

function electionTimer(turn: Turn): TimerReason | undefined {
  const { cause } = turn;
  if (cause.kind !== 'due') return undefined;
  if (cause.rule !== 'leader-imbalance-check' && cause.rule !== 'unclean-election-check') return undefined;
  const isEarly =
    cause.rule === 'leader-imbalance-check' &&
    turn.controller.partitions.checksBalanceAfterElection &&
    turn.nowMs === turn.controller.partitions.firstBalanceMs(turn, Number(cause.config.value) * 1000);
  return isEarly ? { kind: 'first-imbalance-check' } : { kind: cause.rule, config: cause.config };
}
