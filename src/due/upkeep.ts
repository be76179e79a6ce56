import { expireOffsetsIn, firstExpiryMs } from '../coordinators/offsetRetention';
import { clean, cleanableMs } from '../log/compaction';
import { isServed } from '../log/replication';
import { deleteOldSegments, mayBeTooLarge, oldestExpiresMs } from '../log/retention';
import type { Partition } from '../model/cluster';
import { brokerConfig, brokerConfigMs } from '../model/effectiveConfig';
import { LogConfig } from '../model/logConfig';
import { offsetsTopic } from '../model/topicNames';
import type { ClusterView, DueEvent, Turn } from '../model/turn';
import { nextTickMs } from './ticks';

/** A broker's periodic tasks for the logs that it leads. */
type Chore = 'retention' | 'size-limit' | 'compaction' | 'offset-retention';

/** The time (ms) from which each task has work in a log. */
interface Upkeep extends Readonly<Record<Chore, number>> {
  /**
   * The cleaner handles compacted logs, including the deletion of their old segments. The log manager handles the
   * others.
   */
  readonly isCompacted: boolean;
}

const works: Readonly<Record<Chore, (turn: Turn, partition: Partition) => void>> = {
  retention: deleteOldSegments,
  'size-limit': deleteOldSegments,
  compaction: clean,
  'offset-retention': expireOffsetsIn,
};

/** Default of log.initial.task.delay.ms: the delay between a broker's start and the log manager's first tasks, ms. */
const initialDelayMs = '30000';

/**
 * Deletion of old segments and compaction. An event is due at the broker's first periodic check after there is work,
 * not at every check. One event covers all logs that the broker leads.
 */
export function* upkeepEvents(view: ClusterView): Iterable<DueEvent> {
  if (view.hasNoLogs()) return;
  const next = new Map<string, Omit<Next, 'atMs'> & { atMs: number }>();
  for (const [partition, upkeep] of view.ofEachLog((each) => upkeepOf(view, each))) {
    for (const chore of Object.keys(works) as Chore[]) {
      if (upkeep[chore] === never) continue;
      const { leader } = partition;
      const name = `${leader} ${chore} ${upkeep.isCompacted}`;
      const known = next.get(name);
      if (known) known.atMs = Math.min(known.atMs, upkeep[chore]);
      else if (isServed(view, partition))
        next.set(name, { leader, chore, byCleaner: upkeep.isCompacted, atMs: upkeep[chore] });
    }
  }
  for (const each of next.values()) yield upkeepEvent(view, each);
}

interface Next {
  readonly leader: number;
  readonly chore: Chore;
  readonly byCleaner: boolean;
  readonly atMs: number;
}

function upkeepEvent(view: ClusterView, { leader, chore, byCleaner, atMs }: Next): DueEvent {
  const broker = view.node(leader)!;
  const isOfGroups = chore === 'offset-retention';
  const byLog = byCleaner ? 'log.cleaner.backoff.ms' : 'log.retention.check.interval.ms';
  const name = isOfGroups ? 'offsets.retention.check.interval.ms' : byLog;
  const delayMs =
    byCleaner || isOfGroups ? 0 : Number(broker.properties['log.initial.task.delay.ms'] ?? initialDelayMs);
  const intervalMs = brokerConfigMs(view, broker, name);
  return {
    // Work that was possible earlier is done at the next check.
    atMs: nextTickMs(broker.processSinceMs + delayMs, intervalMs, Math.max(atMs - 1, view.nowMs)),
    cause: {
      kind: 'due',
      rule: chore,
      node: { role: 'broker', id: leader },
      config: { name, value: brokerConfig(view, broker, name) },
    },
    periodic: true,
    run: (turn) => {
      const due: Partition[] = [];
      for (const [partition, upkeep] of turn.ofEachLog((each) => upkeepOf(turn, each)))
        if (partition.leader === leader && upkeep.isCompacted === byCleaner && upkeep[chore] <= turn.nowMs)
          due.push(partition);
      for (const partition of due) works[chore](turn, partition);
    },
  };
}

const never = Number.POSITIVE_INFINITY;
const nothing: Upkeep = {
  isCompacted: false,
  retention: never,
  'size-limit': never,
  compaction: never,
  'offset-retention': never,
};

function upkeepOf(view: ClusterView, partition: Partition): Upkeep {
  const log = view.replicaLogs(partition).get(partition.leader);
  if (!log || log.endOffset === log.firstSegment) return nothing;
  const config = new LogConfig(view, partition.topic, partition.leader);
  const { isCompacted } = config;
  const groupOffsets = partition.topic === offsetsTopic ? firstExpiryMs(view, partition) : never;
  // Without the cleaner, compacted logs do not even lose their old segments (LogManager.cleanupLogs).
  if (isCompacted && brokerConfig(view, view.node(partition.leader), 'log.cleaner.enable') === 'false')
    return { ...nothing, isCompacted, 'offset-retention': groupOffsets };
  const oldest = view.oldestSegment(partition, log);
  return {
    isCompacted,
    retention: oldestExpiresMs(log, oldest, config),
    'size-limit': mayBeTooLarge(oldest, config) ? 0 : never,
    compaction: isCompacted ? cleanableMs(view, partition, log, config) : never,
    'offset-retention': groupOffsets,
  };
}
