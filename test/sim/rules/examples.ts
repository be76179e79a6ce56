import type { Partition } from '../../../src/sim/model/cluster';
import { emptyLog, type ReplicaLog } from '../../../src/sim/model/log';

/** A healthy partition on the brokers 1, 2 and 3, with some fields changed. */
export function partition(changes: Partial<Partition> = {}): Partition {
  return {
    topicKey: 1,
    topicId: 'id',
    topic: 't',
    partition: 0,
    replicas: [1, 2, 3],
    isr: [1, 2, 3],
    leader: 1,
    leaderEpoch: 5,
    partitionEpoch: 7,
    controllerEpoch: 1,
    elr: [],
    lastKnownElr: [],
    addingReplicas: [],
    removingReplicas: [],
    recovering: false,
    ...changes,
  };
}

/** Only these brokers are online. */
export const only = (brokerIds: readonly number[]) => (id: number) => brokerIds.includes(id);

/**
 * A log with the first offset of each leader epoch. log(7, { 0: 0, 2: 5 }) has the offsets 0 to 4 in epoch 0, and the
 * offsets 5 and 6 in epoch 2.
 */
export function log(
  endOffset: number,
  epochStarts: Readonly<Record<number, number>> = { 0: 0 },
  changes: Partial<ReplicaLog> = {},
): ReplicaLog {
  const lineage = Object.entries(epochStarts).map(([epoch, startOffset]) => ({ epoch: Number(epoch), startOffset }));
  return { ...emptyLog(1), endOffset, lineage, ...changes };
}

/** What a rule has decided, without why. */
export function withoutReasons(result) {
  return result && { ...result, reason: undefined, reasons: undefined };
}
