import { type FaultOf, faultRecord } from '../model/faults';
import { unlinkedSinceMs } from '../model/linkedNodes';
import { isController } from '../model/liveness';
import type { Turn } from '../model/turn';

/** Cuts a link. A link that is cut already keeps its time, which decides what its nodes have missed. */
export function cutLink(turn: Turn, cut: FaultOf<'cut'>): void {
  const record = faultRecord(cut, turn.nowMs);
  if (turn.faultSinceMs('cut', record.target) !== undefined) return;
  turn.emit(record);
  turn.controller.quorum.noteProcess(turn, turn.node(cut.node)!);
}

/** Repairs a link. The quorum may elect a leader or lose it to a voter that was alone, and sessions go on. */
export function repairLink(turn: Turn, cut: FaultOf<'cut'>): void {
  const { quorum, sessions } = turn.controller;
  const before = turn.nodes();
  const voters = before.filter(isController).map((node) => ({ node, sinceMs: aloneSinceMs(turn, node.id) }));
  turn.emit(faultRecord(cut, null));
  const repaired = turn.node(cut.node);
  if (repaired) quorum.noteProcess(turn, repaired);
  for (const { node, sinceMs } of voters)
    if (sinceMs !== undefined && aloneSinceMs(turn, node.id) === undefined) quorum.noteRepair(turn, node, sinceMs);
  for (const broker of before)
    if (broker.sessionCutSinceMs !== undefined && turn.node(broker.id)?.sessionCutSinceMs === undefined)
      sessions.wake(turn, broker);
}

/** Sets the delay of a link, instead of its earlier one. */
export function delayLink(turn: Turn, delay: FaultOf<'delay'>): void {
  const ends = ({ node, other }: FaultOf<'delay'>): string => [node, other].sort().join();
  const earlier = turn.delays().find((each) => ends(each) === ends(delay));
  if (earlier?.delayMs === delay.delayMs) return;
  if (earlier) turn.emit(faultRecord<'delay'>(earlier, null));
  if (delay.delayMs > 0) turn.emit(faultRecord(delay, turn.nowMs));
}

/** The cluster time (ms) since which a controller can connect to no other one. */
function aloneSinceMs(turn: Turn, id: number): number | undefined {
  const others = turn.nodes().filter((node) => isController(node) && node.id !== id);
  const sinceMs = Math.max(...others.map((other) => unlinkedSinceMs(turn, id, other.id) ?? Number.POSITIVE_INFINITY));
  return Number.isFinite(sinceMs) ? sinceMs : undefined;
}
