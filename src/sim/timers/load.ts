// `kafka-lab replication load` stands for the producers of a busy cluster. It has no process: a timer writes one record
// with acks=all to each partition. Like a producer without retries, it drops a record that it cannot write.

import { toBytes } from '../../base/bytes';
import { isFailure } from '../../base/protocol/errors';
import { plainBatch, type RecordBatch } from '../../base/protocol/recordBatch';
import { BatchBuilder } from '../../base/protocol/records';
import { storeRefusal } from '../broker/refusedBatches';
import { appendBatch } from '../log/append';
import { hasActiveLeader } from '../log/replication';
import type { ClusterView, DueEvent, Turn } from '../model/turn';
import { nextTickMs } from './ticks';

/** The first write after a change comes before a restarted broker has joined. So every restart misses records. */
const firstWriteMs = 500;
const shortestPauseMs = 5000;
/** The pause doubles whenever the time without a change has doubled. So long waits and trials stay fast. */
const writesPerDoubling = 2;

export function loadEvent(view: ClusterView): DueEvent {
  const startMs = lastChangeMs(view) + firstWriteMs;
  const doublings = Math.floor(Math.log2(Math.max(1, (view.nowMs - startMs) / (shortestPauseMs * writesPerDoubling))));
  return {
    atMs: nextTickMs(startMs, shortestPauseMs * 2 ** doublings, view.nowMs),
    cause: { kind: 'due', rule: 'load' },
    periodic: true,
    run: writeLoad,
  };
}

/** The time at which a load or a fault began, or a node started or stopped. */
function lastChangeMs(view: ClusterView): number {
  const beginnings = [...view.loads(), ...view.faults()].map(({ sinceMs }) => sinceMs);
  return Math.max(...beginnings, ...view.nodes().map(({ processSinceMs }) => processSinceMs));
}

function writeLoad(turn: Turn): void {
  const batch = batchAt(turn.nowMs);
  for (const { target } of turn.loads()) {
    const topic = turn.topic(target);
    for (const partition of topic ? turn.partitions(topic) : []) {
      if (!hasActiveLeader(turn, partition)) continue;
      const outcome = appendBatch(turn, partition, -1, { ...batch, control: 'none' });
      if (isFailure(outcome)) storeRefusal(turn, partition, -1, batch, outcome.errorCode);
    }
  }
}

/** A batch with one record, whose value is its time. */
function batchAt(nowMs: number): RecordBatch {
  const builder = new BatchBuilder(0);
  builder.add(nowMs, null, toBytes(new Date(nowMs).toISOString()));
  const { recordCount, baseTimestampMs, maxTimestampMs } = builder;
  const records = builder.records();
  return plainBatch({
    baseOffset: 0,
    leaderEpoch: -1,
    isControl: false,
    recordCount,
    baseTimestampMs,
    maxTimestampMs,
    records,
  });
}
