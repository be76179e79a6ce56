import { storeAcknowledgement, type WritePosition, writeStatus } from '../log/confirmation';
import type { Partition } from '../model/cluster';
import { type FaultOf, parseFault } from '../model/faults';
import { hasProcess } from '../model/liveness';
import { faultRecord } from '../model/records';
import type { Turn } from '../model/turn';

// No process runs between two commands. So the cluster keeps the writes whose producer still waits for an answer.

/** The default of the producer's delivery.timeout.ms. */
const deliveryTimeoutMs = 120_000;

/** Lets the producer of an appended batch wait beyond its command. */
export function keepWriteOpen(turn: Turn, { topic }: Partition, position: WritePosition): void {
  turn.emit(faultRecord({ kind: 'open-write', topic, ...position }, turn.nowMs));
}

/** Answers the open writes that the ISR has confirmed, and ends those that have failed. Call it at a turn's end. */
export function answerOpenWrites(turn: Turn): void {
  for (const stored of turn.openWrites()) {
    const write = parseFault(stored) as FaultOf<'open-write'>;
    const position = { ...write, topicId: turn.topic(write.topic)?.topicId ?? '' };
    const leader = turn.node(write.leader);
    // The request ends with the leader's process.
    const isOver = !leader || !hasProcess(leader) || turn.nowMs - stored.sinceMs > deliveryTimeoutMs;
    const status = isOver ? undefined : writeStatus(turn, position);
    if (status === 'waiting') continue;
    if (status === 'confirmed') storeAcknowledgement(turn, position);
    turn.emit({ ...faultRecord(write, null), ...(status === 'confirmed' && { struck: true }) });
  }
}
