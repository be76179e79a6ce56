import { logAfterAppend } from '../../sim/log/pastLogs';
import type { ReplicaLog } from '../../sim/model/log';
import type { AppendRecord } from '../../sim/model/records';
import { cleanedText, type LogRow, lineageText } from './rows';
import type { StateView } from './stateView';

/** Applies records to the tables of replicas' logs. `topicKey` is the integer key of a row in the table `topic`. */
export class LogTables {
  constructor(private readonly view: StateView) {}

  /**
   * Updates the leader's log for a new batch: its end offset, and its `lineage` (the leader epochs with their start
   * offsets). The batch itself is stored separately.
   */
  append(topicKey: number, record: AppendRecord): void {
    const { partitionId: partition, leader } = record;
    this.setLog(
      topicKey,
      partition,
      logAfterAppend(this.view.replicaLogs({ topicKey, partition }).get(leader), record),
    );
    if (record.acknowledged) this.acknowledge(topicKey, record);
  }

  /** Marks a batch as acknowledged, so that `kafka-lab ledger` can report it if it is lost later. */
  acknowledge(
    topicKey: number,
    record: { readonly partitionId: number; readonly leaderEpoch: number; readonly baseOffset: number },
  ): void {
    this.view
      .sql('INSERT OR IGNORE INTO acknowledged (topic, partition, leader_epoch, base_offset) VALUES (?, ?, ?, ?)')
      .run(topicKey, record.partitionId, record.leaderEpoch, record.baseOffset);
  }

  /**
   * Writes the new state of a replica's log. `fetched_offset` is a follower's end offset as its leader knows it.
   * `first_segment` is the base offset of the oldest segment. `cleaned` describes the log's last compaction.
   */
  setLog(topicKey: number, partition: number, log: ReplicaLog): void {
    const { broker, startOffset, endOffset, highWatermark, fetchedOffset, firstSegment } = log;
    const [lineage, cleaned] = [lineageText(log.lineage), cleanedText(log)];
    const row: LogRow = [broker, startOffset, endOffset, highWatermark, fetchedOffset, lineage, firstSegment, cleaned];
    const write = `INSERT OR REPLACE INTO log (topic, partition, broker, start_offset, end_offset, high_watermark,
      fetched_offset, lineage, first_segment, cleaned) VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?)`;
    this.view.sql(write, /* updatesCache */ true).run(topicKey, partition, ...row);
    this.view.noteWrittenLog(topicKey, partition, row);
  }
}
