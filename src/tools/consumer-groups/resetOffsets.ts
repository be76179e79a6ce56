import { alterGroupOffsets } from '../../clients/admin/alterGroupOffsets';
import { partitionLeaders } from '../../clients/admin/leaders';
import { exceptionOf } from '../../clients/exceptions';
import { parseJavaDuration, parseKafkaDateTime } from '../../jvm/dates';
import {
  javaHashMapOrder,
  javaMapCopyCapacity,
  javaTopicPartitionOrder,
  topicPartitionHash,
} from '../../jvm/hashOrder';
import { scalaSetOrder } from '../../jvm/scalaOrder';
import { type ErrorCode, failure } from '../../protocol/errors';
import type { TopicPartition } from '../../protocol/topicPartition';
import { logLine } from '../../text/logLine';
import { printError } from '../failures';
import { Thrown } from '../thrown';
import { committedOffsets, describe, endOffsets } from './describe';
import { ToolError, wrapFailures } from './messages';
import { type ConsumerGroupsOptions, resetScenarioMissing, usageError } from './options';
import { own, readPlan } from './resetPlan';
import type { NewOffset, Session } from './session';
import { printRows, widest } from './table';
import type { OutputRules } from './versions';

/** --reset-offsets: calculates the new offsets, commits them unless it is a dry run, and prints them. */
export function resetOffsets(
  session: Session,
  rules: OutputRules,
  options: ConsumerGroupsOptions,
  groups: readonly string[],
): void {
  const { context } = session;
  const results = new Map<string, readonly NewOffset[]>();
  const inMap = javaHashMapOrder(groups);
  // 2.8 copies the map.
  const ids = rules.resetOrder === 'scala' ? javaHashMapOrder(inMap, javaMapCopyCapacity(inMap.length)) : inMap;
  const described = wrapFailures(rules.groupFailures, () => describe(session, { ...rules, deadGroups: 'dead' }, ids));
  for (const { group, state } of described) {
    if (state !== 'Empty' && state !== 'Dead') {
      printError(
        context,
        `Assignments can only be reset if the group '${group}' is inactive, but the current state is ${state}.`,
      );
      results.set(group, []);
      continue;
    }
    const targets = partitionsToReset(session, options, group);
    // All releases get the committed offsets in a Java map.
    const partitions = options.allTopics ? inOrder(rules, javaTopicPartitionOrder(targets)) : targets;
    if (rules.lostPartitions === 'refused') requireLeaders(session, partitions);
    const prepared = inOrder(
      rules,
      wrapFailures(rules.groupFailures, () => prepare(session, rules, options, group, partitions)),
      initialCapacity(session, options, group, partitions),
    );
    if (!options.dryRun && prepared.length > 0) {
      const answer = alterGroupOffsets(session.admin, group, prepared);
      if (answer.errorCode !== 'NONE') throw new Thrown(exceptionOf(answer));
    }
    results.set(group, prepared);
  }
  if (options.export) {
    const isSingle = options.groups.length === 1;
    return context.out(
      [...results]
        .flatMap(([group, offsets]) =>
          offsets.map(
            ({ topic, partition, offset }) => `${[...(isSingle ? [] : [group]), topic, partition, offset].join()}\n`,
          ),
        )
        .join(''),
    );
  }
  const rows = [...results].flatMap(([group, offsets]) =>
    offsets.map(({ topic, partition, offset }) => [group, topic, partition, offset] as const),
  );
  // The column width also depends on groups without new offsets.
  const names = [[...results.keys()], rows.map(([, topic]) => topic)].map((each) => widest(each, 15));
  const widths = rules.resetWidths === 'fixed' ? [30, 30, 10, 15] : [...names, 10, 0];
  if (results.size > 0)
    printRows(context, rules.resetRows, widths, ['GROUP', 'TOPIC', 'PARTITION', 'NEW-OFFSET'], rows);
}

/** Orders offsets like the tool's maps. `capacity` is the initial size of a Java map, if it is not the default. */
function inOrder<T extends TopicPartition>(rules: OutputRules, offsets: readonly T[], capacity?: number): readonly T[] {
  return rules.resetOrder === 'scala'
    ? scalaSetOrder(offsets, ({ topic, partition }) => topicPartitionHash(topic, partition))
    : javaTopicPartitionOrder(offsets, capacity);
}

/** The initial size of the Java map. With --to-current, partitions without an offset are added in one step. */
function initialCapacity(
  session: Session,
  { scenario }: ConsumerGroupsOptions,
  group: string,
  partitions: readonly TopicPartition[],
): number | undefined {
  if (scenario?.kind !== 'to-current') return undefined;
  const committed = new Set(committedOffsets(session, group).map(({ topic, partition }) => `${topic}-${partition}`));
  const isEmpty = !partitions.some(({ topic, partition }) => committed.has(`${topic}-${partition}`));
  return isEmpty ? javaMapCopyCapacity(partitions.length) : undefined;
}

function partitionsToReset(session: Session, options: ConsumerGroupsOptions, group: string): readonly TopicPartition[] {
  if (options.allTopics) return committedOffsets(session, group);
  if (options.topics.length === 0) {
    if (options.scenario?.kind !== 'from-file')
      throw usageError(session.context.profile, 'One of the reset scopes should be defined: --all-topics, --topic.');
    return [];
  }
  return options.topics.flatMap(({ topic, partitions }) =>
    (partitions ?? partitionsOf(session, topic)).map((partition) => ({ topic, partition })),
  );
}

/** The partition numbers of a topic. Empty if the topic does not exist. */
export function findPartitions({ admin }: Session, topic: string): readonly number[] {
  return [...partitionLeaders(admin, 'describeTopics', [topic]).values()].map(({ partition }) => partition);
}

/** The partition numbers of a topic. @throws Thrown if the topic does not exist */
function partitionsOf(session: Session, topic: string): readonly number[] {
  const found = findPartitions(session, topic);
  if (found.length === 0) throw new Thrown(exceptionOf(failure('UNKNOWN_TOPIC_OR_PARTITION')));
  return found;
}

/** OffsetsUtils.checkAllTopicPartitionsValid (since 4.1): every partition needs a leader. @throws ToolError */
function requireLeaders({ admin }: Session, partitions: readonly TopicPartition[]): void {
  const leaders = partitionLeaders(admin, 'describeTopics', [...new Set(partitions.map(({ topic }) => topic))]);
  const leaderOf = ({ topic, partition }: TopicPartition) => leaders.get(`${topic}-${partition}`)?.leader;
  const refuse = (errorCode: ErrorCode, refused: readonly TopicPartition[], why: string) => {
    const names = refused.map(({ topic, partition }) => `${topic}-${partition}`).join();
    if (refused.length > 0) throw new ToolError(exceptionOf(failure(errorCode, `The partitions "${names}" ${why}`)));
  };
  const known = partitions.filter((each) => leaderOf(each) !== undefined);
  const unknown = partitions.filter((each) => leaderOf(each) === undefined);
  refuse('UNKNOWN_TOPIC_OR_PARTITION', unknown, 'do not exist');
  const leaderless = known.filter((each) => leaderOf(each) === -1);
  refuse('LEADER_NOT_AVAILABLE', leaderless, 'have no leader');
}

function prepare(
  session: Session,
  rules: OutputRules,
  options: ConsumerGroupsOptions,
  group: string,
  partitions: readonly TopicPartition[],
): readonly NewOffset[] {
  const { scenario } = options;
  const at = (offsets: readonly (number | undefined)[], keys = partitions) =>
    keys.map((each, index) => ({ topic: each.topic, partition: each.partition, offset: offsets[index] ?? 0 }));
  const committed = () => {
    const all = committedOffsets(session, group);
    return partitions.map(
      ({ topic, partition }) => all.find((each) => each.topic === topic && each.partition === partition)?.offset,
    );
  };
  switch (scenario?.kind) {
    case undefined:
      throw usageError(session.context.profile, resetScenarioMissing(session.context.profile));
    case 'to-earliest':
      return at(endOffsets(session, rules, partitions, 'earliest'));
    case 'to-latest':
      return at(endOffsets(session, rules, partitions));
    case 'to-offset':
      return clampToLog(
        session,
        rules,
        partitions.map(({ topic, partition }) => ({ topic, partition, offset: scenario.offset })),
      );
    case 'shift-by': {
      const offsets = committed();
      const noOffset = partitions.find((_, index) => offsets[index] === undefined);
      if (noOffset)
        throw usageError(
          session.context.profile,
          `Cannot shift offset for partition ${noOffset.topic}-${noOffset.partition} since there is no current ` +
            'committed offset',
        );
      return clampToLog(
        session,
        rules,
        at(offsets).map((each) => ({ ...each, offset: each.offset + scenario.offsets })),
      );
    }
    case 'to-current': {
      const offsets = committed();
      const ends = endOffsets(session, rules, partitions);
      return at(offsets.map((offset, index) => offset ?? ends[index]));
    }
    case 'to-datetime': {
      const parsed = parseKafkaDateTime(scenario.dateTime);
      if (parsed.kind === 'error') throw own(rules, { exception: 'java.text.ParseException', message: parsed.message });
      return at(offsetsAt(session, rules, partitions, parsed.timeMs));
    }
    case 'by-duration': {
      const parsed = parseJavaDuration(scenario.duration);
      if (parsed.kind === 'error')
        throw new ToolError({ exception: 'java.time.format.DateTimeParseException', message: parsed.message });
      // Records that existed before this command must count as older than its own time.
      return at(offsetsAt(session, rules, partitions, session.context.environment.clock.nowMs + 1 - parsed.durationMs));
    }
    case 'from-file':
      return clampToLog(session, rules, readPlan(session, rules, options, scenario.path, group));
  }
}

/** The offsets of the first records at or after a time. A partition without such a record gets its end offset. */
function offsetsAt(
  session: Session,
  rules: OutputRules,
  partitions: readonly TopicPartition[],
  timestampMs: number,
): readonly (number | undefined)[] {
  const found = endOffsets(session, rules, partitions, timestampMs);
  const ends = endOffsets(session, rules, partitions);
  const empty = partitions.filter((_, index) => found[index] === -1);
  if (rules.warnsOfEmptyPartitions)
    for (const { topic, partition } of javaTopicPartitionOrder(empty))
      session.context.out(
        `\nWarn: Partition ${partition} from topic ${topic} is empty. Falling back to latest known offset.`,
      );
  return found.map((offset, index) => (offset === -1 ? ends[index] : offset));
}

/** ConsumerGroupService.checkOffsetsRange: moves an offset outside the log to its nearest end, with a warning. */
function clampToLog(session: Session, rules: OutputRules, requested: readonly NewOffset[]): readonly NewOffset[] {
  const ordered = inOrder(rules, requested);
  const starts = endOffsets(session, rules, ordered, 'earliest');
  const ends = endOffsets(session, rules, ordered);
  const { context } = session;
  const clamp = (each: NewOffset, to: number, relation: string) => {
    context.err(
      logLine(
        context.environment.clock.nowMs,
        'WARN',
        `New offset (${each.offset}) is ${relation} offset for topic partition ${each.topic}-${each.partition}. ` +
          `Value will be set to ${to}`,
        rules.logger,
      ),
    );
    return { ...each, offset: to };
  };
  return ordered.map((each, index) => {
    const [start, end] = [starts[index] ?? 0, ends[index] ?? 0];
    if (each.offset > end) return clamp(each, end, 'higher than latest');
    return each.offset < start ? clamp(each, start, 'lower than earliest') : each;
  });
}
