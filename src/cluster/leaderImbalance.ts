import { controllerProfile } from '../model/controllerProfile';
import { controllerConfig } from '../model/effectiveConfig';
import type { Turn } from '../model/turn';

/** Up to 3.9, KRaft's next balancing of leaders is one interval after an imbalance appears. */
export function noteImbalance(turn: Turn): void {
  if (
    controllerProfile(turn).leaderRebalanceClock !== 'since-imbalance' ||
    controllerConfig(turn, 'auto.leader.rebalance.enable') !== 'true'
  )
    return;
  const isNoted = turn.imbalancedSinceMs() !== null;
  const isImbalanced = turn.hasPartitionAwayFromPreferred();
  if (isImbalanced !== isNoted) turn.emit({ type: 'LeaderImbalanceRecord', sinceMs: isImbalanced ? turn.nowMs : null });
}
