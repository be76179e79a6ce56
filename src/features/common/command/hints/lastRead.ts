import type { PartitionOffset } from '../../../../base/protocol/topicPartition';
import { currentHost } from '../../../../host/host';
import type { StoredCluster } from '../../../../sim/model/storedCluster';
import type { ClusterSession } from '../../../../storage/sessions/clusterSession';
import { ignoreFailedSearch } from './hint';

// Kafka does not know how far a consumer has read that commits nothing. So such a consumer on a terminal leaves its
// offsets for the picture, in a row of `meta`. The history, undo and links do not see that row.

/** The offsets of the next records that a consumer would read. */
export type ReadOffsets = readonly PartitionOffset[];

interface LastRead {
  readonly offsets: ReadOffsets;
  /** Set while the consumer runs. */
  readonly process?: string;
  /** Set after its end: the cluster's last command at that time. */
  readonly command?: string;
}

const metaName = 'lastRead';

/** Returns a function that stores a consumer's offsets. It writes only news, because a write wakes other consumers. */
export function readRecorder({
  store,
  view,
  invocation,
}: ClusterSession): (offsets: ReadOffsets, hasEnded: boolean) => void {
  let stored = '';
  return (offsets, hasEnded) => {
    try {
      const owner = hasEnded ? { command: view.past.lastCommandKey() } : { process: invocation.identity };
      const json = JSON.stringify({ offsets, ...owner } satisfies LastRead);
      if (json !== stored && offsets.length > 0) store.setMeta(metaName, json);
      stored = json;
    } catch (error) {
      ignoreFailedSearch(error);
    }
  };
}

/** The offsets of the last consumer without commits. They count while it runs, and until the next command after it. */
export function lastReadOffsets(view: StoredCluster): ReadOffsets {
  const json = view.meta(metaName);
  if (json === undefined) return [];
  const { offsets, process, command } = JSON.parse(json) as LastRead;
  const isCurrent = process ? currentHost().processes.isRunning(process) : command === view.past.lastCommandKey();
  return isCurrent ? offsets : [];
}
