import type { FilmPart, Frame } from './film';
import type { ScenePartition } from './scene';

/** A partition's leader and ISR between two moments. `offline` means that it has no working leader. */
export interface Period extends Pick<ScenePartition, 'leader' | 'isr' | 'replicas' | 'offline'> {
  /** Indices into `Timeline.moments`. `from` is inclusive, and `to` is exclusive. */
  readonly from: number;
  readonly to: number;
}

/** Leaders and ISRs over time. It has only the moments at which a leader, an ISR or a broker's process changed. */
export interface Timeline {
  readonly moments: readonly Pick<Frame, 'timeMs' | 'why' | 'events' | 'scene'>[];
  /** By partition, such as "orders-0". */
  readonly partitions: ReadonlyMap<string, readonly Period[]>;
}

/**
 * Makes the timeline of a complete history. A frame is the cluster's state after one command or timer. Its field `why`
 * describes that cause, for example "by kafka-lab broker kill 1".
 */
export function timelineOf({ frames, partitions }: FilmPart): Timeline {
  const moments: Frame[] = [];
  const byPartition = new Map<string, Period[]>();
  let lastState = '';
  for (const frame of frames) {
    const framePartitions = frame.partitions.map((index) => partitions[index]!);
    if (framePartitions.length === 0) continue;
    const states = framePartitions.map(({ topic, partition, leader, isr, offline }) => [
      topic,
      partition,
      leader,
      isr,
      offline,
    ]);
    const state = JSON.stringify([states, frame.scene.brokers.map(({ process }) => process)]);
    if (state === lastState) continue;
    lastState = state;
    const at = moments.push(frame) - 1;
    for (const { topic, partition, leader, isr, replicas, offline } of framePartitions) {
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
