import { PageCaches, unsavedRecords } from '../../../sim/log/pageCaches';
import type { HistoryEntry } from '../../../sim/model/history';
import type { StoredCluster } from '../../../sim/model/storedCluster';
import type { PartitionOverview } from '../../common/findings/partitions';

export type OffsetByBroker = Readonly<Record<number, number>>;

/** Returns the first offset that each replica has only in memory. */
export type UnsavedFinder = (partition: PartitionOverview) => OffsetByBroker;

/** Only labs show the page caches. In a longer history, reading them would slow the picture down. */
const maxHistoryLength = 3000;

/** For the present state. */
export function unsavedNow(view: StoredCluster): UnsavedFinder {
  const all = view.past.lastOffset() < maxHistoryLength ? unsavedRecords(view) : [];
  return ({ topic, partition }) => {
    const found = all.find((each) => each.partition.topic === topic && each.partition.partition === partition);
    return Object.fromEntries(found?.firstOffsets ?? []);
  };
}

/** Follows the page caches of a replayed past. */
export class PastPageCaches {
  private caches: PageCaches | undefined;

  constructor(private readonly view: StoredCluster) {
    this.caches = new PageCaches(view);
  }

  apply(entry: HistoryEntry): void {
    if (entry.offset >= maxHistoryLength) this.caches = undefined;
    this.caches?.apply(entry);
  }

  readonly unsaved: UnsavedFinder = ({ topic, partition, logs }) => {
    const { caches, view } = this;
    const id = { topicId: view.topic(topic)!.topicId, partition };
    return Object.fromEntries(
      logs.flatMap(({ broker, endOffset }) => {
        const offset = caches?.firstUnsavedOffset(id, broker, view.nowMs) ?? endOffset;
        return offset < endOffset ? [[broker, offset]] : [];
      }),
    );
  };
}
