import { catchUpStartMs, hasReplicaOutsideIsr } from '../model/catchUp';
import type { ClusterNode } from '../model/cluster';
import { copyRateOf } from '../model/copyRate';
import { faultRecord } from '../model/records';
import type { Turn } from '../model/turn';

/** Sets the time that started brokers need to catch up. It also applies to those that are catching up now. */
export function setCatchUpTime(turn: Turn, durationMs: number): void {
  const oldMs = turn.catchUpTimeMs();
  if (durationMs === oldMs) return;
  if (durationMs === 0) for (const { id } of turn.nodes()) endCatchUp(turn, id);
  if (oldMs > 0) {
    const end = faultRecord({ kind: 'catch-up-time', durationMs: oldMs }, null);
    turn.emit(durationMs > 0 ? { ...end, isReplaced: true } : end);
  }
  if (durationMs > 0) turn.emit(faultRecord({ kind: 'catch-up-time', durationMs }, turn.nowMs));
}

/**
 * Sets the rate at which a broker copies, also for the rest of the running copies.
 * @param rate bytes/s; undefined for no limit
 */
export function setCopyRate(turn: Turn, rate: number | undefined): void {
  if (rate === copyRateOf(turn)) return;
  const oldRate = turn.chosenCopyRate();
  if (oldRate !== undefined)
    turn.emit({ ...faultRecord({ kind: 'copy-rate', rate: oldRate }, null), isReplaced: true });
  turn.emit(faultRecord({ kind: 'copy-rate', rate: rate ?? Number.POSITIVE_INFINITY }, turn.nowMs));
}

/** A started broker has joined. If all its replicas are in their ISRs, it has nothing to copy. */
export function beginCatchUp(turn: Turn, broker: number): void {
  if (turn.catchUpTimeMs() > 0 && hasReplicaOutsideIsr(turn, broker))
    turn.emit(faultRecord({ kind: 'catching-up', broker }, turn.nowMs));
}

/** A frozen broker copies nothing, so the time of the freeze does not count. */
export function resumeCatchUp(turn: Turn, { id, processSinceMs: frozenSinceMs }: ClusterNode): void {
  const startMs = catchUpStartMs(turn, id);
  if (startMs !== undefined)
    turn.emit(faultRecord({ kind: 'catching-up', broker: id }, startMs + turn.nowMs - frozenSinceMs));
}

/** The time is over, or the broker's process has ended. */
export function endCatchUp(turn: Turn, broker: number): void {
  if (catchUpStartMs(turn, broker) !== undefined) turn.emit(faultRecord({ kind: 'catching-up', broker }, null));
}
