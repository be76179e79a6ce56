import { DamagedRecords, type LossEvent, type RecordWithFate } from '../../sim/model/ledger';
import type { StoredCluster } from '../../sim/model/storedCluster';

/** A topic may have grown a lot since the loss. The search ends after this many of its records. */
const maxRecords = 2000;

const keyOf = ({ batch }: RecordWithFate) => `${batch.partition} ${batch.record}`;

/** Finds the causes of losses in a replayed past. It asks the present cluster, which has the history. */
export class PastLosses {
  private readonly byTopic = new Map<string, ReadonlyMap<string, LossEvent>>();

  constructor(private readonly present: StoredCluster) {}

  /** Undefined if the cause is unknown. @param untilOffset the offset of the replayed moment in the history */
  causeOf(lost: RecordWithFate, untilOffset: number): LossEvent | undefined {
    const { topic } = lost.partition;
    const losses = this.byTopic.get(topic) ?? this.read(topic);
    this.byTopic.set(topic, losses);
    const loss = losses.get(keyOf(lost));
    return loss && loss.record <= untilOffset ? loss : undefined;
  }

  private read(name: string): ReadonlyMap<string, LossEvent> {
    const losses = new Map<string, LossEvent>();
    const topic = this.present.topic(name);
    let count = 0;
    try {
      for (const written of topic ? this.present.ledger.fates(topic) : []) {
        if (written.lostBy) losses.set(keyOf(written), written.lostBy);
        if (++count === maxRecords) break;
      }
    } catch (error) {
      if (!(error instanceof DamagedRecords)) throw error;
    }
    return losses;
  }
}
