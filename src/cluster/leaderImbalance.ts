import { controllerProfile } from '../model/controllerProfile';
import { controllerConfig } from '../model/effectiveConfig';
import type { Turn } from '../model/turn';

/** Records when a leader imbalance starts or ends. Up to 3.9, KRaft rebalances one interval after the start. */
export function recordImbalance(turn: Turn): void {
  if (
    controllerProfile(turn).leaderRebalanceClock !== 'since-imbalance' ||
    controllerConfig(turn, 'auto.leader.rebalance.enable') !== 'true'
  )
    return;
  const wasImbalanced = turn.imbalancedSinceMs() !== null;
  const isImbalanced = turn.hasPartitionAwayFromPreferred();
  if (isImbalanced !== wasImbalanced)
    turn.emit({ type: 'LeaderImbalanceRecord', sinceMs: isImbalanced ? turn.nowMs : null });
}
