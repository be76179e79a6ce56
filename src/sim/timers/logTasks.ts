import { hasOldEffect } from '../../base/oldEffects';
import { expireOffsetsIn, firstOffsetExpiryMs } from '../coordinators/offsetRetention';
import { compactableAtMs, compactLog } from '../log/compaction';
import { hasActiveLeader } from '../log/replication';
import { deleteOldSegments, mayBeTooLarge, oldestSegmentExpiryMs } from '../log/retention';
import type { ClusterNode, Partition } from '../model/cluster';
import { brokerSetting } from '../model/effectiveConfig';
import { isBroker } from '../model/liveness';
import { firstLogTaskMs, LogConfig } from '../model/logConfig';
import { offsetsTopic } from '../model/topicNames';
import type { ClusterView, DueEvent, Turn } from '../model/turn';
import { causeBroker, causeConfig } from './eventCauses';
import { nextTickMs } from './ticks';

/**
 * A broker's periodic tasks for the logs that it leads. `retention` deletes segments by age, and `size-limit` by
 * retention.bytes. `offset-retention` removes expired offsets of consumer groups.
 */
type LogTask = 'retention' | 'size-limit' | 'compaction' | 'offset-retention';

const never = Number.POSITIVE_INFINITY;

/** For one log: the time (ms) from which each task may have work to do, or `never`. 0 means at once. */
interface TaskTimes extends Readonly<Record<LogTask, number>> {
  /** If true, the log cleaner deletes the old segments. Otherwise the log manager does. */
  readonly isCompacted: boolean;
}

/** The small functions delay the loading of a task's code until it runs. */
const taskRunners: Readonly<Record<LogTask, (turn: Turn, partition: Partition) => void>> = {
  retention: (turn, partition) => deleteOldSegments(turn, partition),
  'size-limit': (turn, partition) => deleteOldSegments(turn, partition),
  compaction: (turn, partition) => compactLog(turn, partition),
  'offset-retention': (turn, partition) => expireOffsetsIn(turn, partition),
};

/** A server sleeps until the next event. With very short intervals, empty events would wake it all the time. */
const minEmptyEventDelayMs = 200;

/** The settings with the intervals of a broker's periodic checks. */
const intervalConfigs = {
  logManager: 'log.retention.check.interval.ms',
  cleaner: 'log.cleaner.backoff.ms',
  offsets: 'offsets.retention.check.interval.ms',
} as const;
type Check = keyof typeof intervalConfigs;

/** The first time (ms) after `afterMs` at which a broker runs this check. */
function checkAfter(view: ClusterView, broker: ClusterNode, check: Check, afterMs: number): number {
  const { properties, processSinceMs } = broker;
  const firstMs = check === 'logManager' ? firstLogTaskMs(properties, processSinceMs) : processSinceMs;
  return nextTickMs(firstMs, brokerSetting(view, broker, intervalConfigs[check]), afterMs);
}

/** The time (ms) of the next check of any broker. NaN if a setting is not a number. */
function nextCheckMs(view: ClusterView): number {
  let earliestMs = never;
  for (const node of view.nodes())
    if (isBroker(node))
      for (const check of Object.keys(intervalConfigs) as Check[])
        earliestMs = Math.min(earliestMs, checkAfter(view, node, check, view.nowMs));
  return earliestMs;
}

/**
 * The events of log retention, log compaction and offset retention. Only a periodic check that may have work gets an
 * event. For each leader and task, one event covers the compacted logs, and one covers the others.
 * @param untilMs if no broker has a check until then, no log is read. The result is an empty event at the next check
 */
export function* logTaskEvents(view: ClusterView, untilMs: number): Iterable<DueEvent> {
  if (view.hasNoLogs()) return;
  const checkMs = nextCheckMs(view);
  if (checkMs > untilMs + minEmptyEventDelayMs) {
    yield { atMs: checkMs, cause: { kind: 'due', rule: 'time-passed' }, periodic: true, run: () => undefined };
    return;
  }
  const nextTasks = new Map<string, Omit<NextTask, 'atMs'> & { atMs: number }>();
  for (const [partition, taskTimes] of taskTimesOfLogs(view)) {
    for (const task of Object.keys(taskRunners) as LogTask[]) {
      if (taskTimes[task] === never) continue;
      const { leader } = partition;
      const key = `${leader} ${task} ${taskTimes.isCompacted}`;
      const nextTask = nextTasks.get(key);
      if (nextTask) nextTask.atMs = Math.min(nextTask.atMs, taskTimes[task]);
      else if (hasActiveLeader(view, partition))
        nextTasks.set(key, { leader, task, byCleaner: taskTimes.isCompacted, atMs: taskTimes[task] });
    }
  }
  const events = new Map([...nextTasks.values()].map((each) => [each, logTaskEvent(view, each)]));
  yield* hasOldEffect(view, 'cleanerDeletesBeforeCompaction') ? events.values() : withCompactionFirst(events);
}

/** In one run, a broker's cleaner compacts before it deletes segments (CleanerThread.cleanFilthiestLog). */
function withCompactionFirst(events: ReadonlyMap<NextTask, DueEvent>): Iterable<DueEvent> {
  const compactions = new Map<number, DueEvent>();
  for (const [{ leader, task }, event] of events) if (task === 'compaction') compactions.set(leader, event);
  const ordered = new Set<DueEvent>();
  for (const [{ leader, task, byCleaner }, event] of events) {
    const compaction = byCleaner && task !== 'offset-retention' ? compactions.get(leader) : undefined;
    if (compaction?.atMs === event.atMs) ordered.add(compaction);
    ordered.add(event);
  }
  return ordered;
}

interface NextTask {
  readonly leader: number;
  readonly task: LogTask;
  readonly byCleaner: boolean;
  readonly atMs: number;
}

function logTaskEvent(view: ClusterView, { leader, task, byCleaner, atMs }: NextTask): DueEvent {
  const broker = view.node(leader)!;
  const logCheck = byCleaner ? 'cleaner' : 'logManager';
  const check = task === 'offset-retention' ? 'offsets' : logCheck;
  return {
    // The first check that is at or after `atMs`, and later than now.
    atMs: checkAfter(view, broker, check, Math.max(atMs - 1, view.nowMs)),
    cause: { kind: 'due', rule: task, ...causeBroker(leader), ...causeConfig(view, intervalConfigs[check], broker) },
    periodic: true, // So `kafka-lab settle` does not wait for this event.
    run: (turn) => {
      const duePartitions: Partition[] = [];
      for (const [partition, taskTimes] of taskTimesOfLogs(turn))
        if (partition.leader === leader && taskTimes.isCompacted === byCleaner && taskTimes[task] <= turn.nowMs)
          duePartitions.push(partition);
      for (const partition of duePartitions) taskRunners[task](turn, partition);
    },
  };
}

/** When (ms) the leader will delete records that are older than retention.ms already. Infinite if it has none. */
export function overdueDeletionMs(view: ClusterView, partition: Partition): number {
  const { retention, isCompacted } = taskTimesOf(view, partition);
  if (retention > view.nowMs || !hasActiveLeader(view, partition)) return never;
  return logTaskEvent(view, { leader: partition.leader, task: 'retention', byCleaner: isCompacted, atMs: retention })
    .atMs;
}

const noTasks: TaskTimes = {
  isCompacted: false,
  retention: never,
  'size-limit': never,
  compaction: never,
  'offset-retention': never,
};

function taskTimesOf(view: ClusterView, partition: Partition): TaskTimes {
  const log = view.replicaLogs(partition).get(partition.leader);
  // The log is empty if its oldest segment starts at the end offset.
  if (!log || log.endOffset === log.firstSegment) return noTasks;
  const config = new LogConfig(view, partition.topic, partition.leader);
  const { isCompacted } = config;
  const offsetExpiryMs = partition.topic === offsetsTopic ? firstOffsetExpiryMs(view, partition) : never;
  // If the cleaner is disabled, retention does not delete segments of compacted logs either (LogManager.cleanupLogs).
  if (isCompacted && !brokerSetting(view, view.node(partition.leader), 'log.cleaner.enable'))
    return { ...noTasks, isCompacted, 'offset-retention': offsetExpiryMs };
  const oldest = view.oldestSegment(partition, log, hasOldEffect(view, 'divergedRecordsDelayRetention'));
  const keepsSegment = oldest.nextSegment === undefined && hasOldEffect(view, 'retentionKeepsOnlySegment');
  return {
    isCompacted,
    retention: oldestSegmentExpiryMs(view, partition, log, oldest, config),
    'size-limit': mayBeTooLarge(oldest, config) && !keepsSegment ? 0 : never,
    compaction: isCompacted ? compactableAtMs(view, partition, log, config) : never,
    'offset-retention': offsetExpiryMs,
  };
}

/**
 * They are sorted, so that the tasks of one moment run in the same order in one long command as in several short ones.
 */
function taskTimesOfLogs(view: ClusterView): readonly (readonly [Partition, TaskTimes])[] {
  const logs = [...view.cachedPerLog((each) => taskTimesOf(view, each))];
  if (hasOldEffect(view, 'logTasksRunInOrderOfChange')) return logs;
  return logs.sort(([one], [other]) => one.topicKey - other.topicKey || one.partition - other.partition);
}
