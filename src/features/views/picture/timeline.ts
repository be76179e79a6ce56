import { byTopicPartition } from '../../../base/protocol/topicPartition';
import type { ClusterNode } from '../../../sim/model/cluster';
import { isBroker } from '../../../sim/model/liveness';
import type { RecordCause } from '../../../sim/model/records';
import type { StoredCluster } from '../../../sim/model/storedCluster';
import { overviewPartitions, type PartitionScope, type TopicPartitions } from '../../common/findings/partitions';
import { TopicCache } from '../../common/findings/topicCache';
import { maxScenePartitions, type ScenePartition } from './scene';

/** A partition's leader and ISR between two moments. `offline` means that it has no working leader. */
export interface Period extends Pick<ScenePartition, 'leader' | 'isr' | 'replicas' | 'offline'> {
  /** Indices into `Timeline.moments`. `from` is inclusive, and `to` is exclusive. */
  readonly from: number;
  readonly to: number;
}

/** The cluster after one command or timer. */
interface Moment {
  readonly timeMs: number;
  readonly cause: RecordCause;
  readonly brokers: readonly Pick<ClusterNode, 'id' | 'process'>[];
  /** It also counts the partitions that the moment leaves out. */
  readonly partitionCount: number;
}

/** Leaders and ISRs over time. It has only the moments at which a leader, an ISR or a broker's process changed. */
export interface Timeline {
  readonly moments: readonly Moment[];
  /** By partition, such as "orders-0". */
  readonly partitions: ReadonlyMap<string, readonly Period[]>;
}

type Selection = Pick<PartitionScope, 'hasTopic' | 'partition'>;

/** The moments of the whole history, each with its worst partitions. */
function* momentsOf(view: StoredCluster, selection: Selection) {
  const past = view.emptyCopyForReplay();
  const overviewCache = new TopicCache<TopicPartitions>();
  const scope = { ...selection, maxPartitions: maxScenePartitions, overviewCache };
  try {
    for (const { timeMs, cause } of past.metadataMoments(view, ({ record }) => overviewCache.invalidate(record))) {
      const { partitions, partitionCount } = overviewPartitions(past.view, scope);
      const brokers = past.view
        .nodes()
        .filter(isBroker)
        .map(({ id, process }) => ({ id, process }));
      const moment: Moment = { timeMs, cause, brokers, partitionCount };
      yield { moment, partitions: partitions.toSorted(byTopicPartition) };
    }
  } finally {
    past.close();
  }
}

export function timelineOf(view: StoredCluster, selection: Selection): Timeline {
  const moments: Moment[] = [];
  const byPartition = new Map<string, Period[]>();
  let lastState = '';
  for (const { moment, partitions } of momentsOf(view, selection)) {
    if (partitions.length === 0) continue;
    const states = partitions.map(({ topic, partition, leader, isr, offline }) => [
      topic,
      partition,
      leader,
      isr,
      offline,
    ]);
    const state = JSON.stringify([states, moment.brokers.map(({ process }) => process)]);
    if (state === lastState) continue;
    lastState = state;
    const at = moments.push(moment) - 1;
    for (const { topic, partition, leader, isr, replicas, offline } of partitions) {
      const name = `${topic}-${partition}`;
      const periods = byPartition.get(name) ?? [];
      byPartition.set(name, periods);
      const last = periods.at(-1);
      const isSame =
        last?.to === at && last.leader === leader && last.offline === offline && `${last.isr}` === `${isr}`;
      if (isSame) periods[periods.length - 1] = { ...last, replicas, to: at + 1 };
      else periods.push({ leader, isr, replicas, offline, from: at, to: at + 1 });
    }
  }
  return { moments, partitions: byPartition };
}
