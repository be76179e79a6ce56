import { parseJavaDuration, parseKafkaDateTime } from '../../../base/jvm/dates';
import { javaTopicPartitionOrder, topicPartitionHash } from '../../../base/jvm/hashOrder';
import { scalaSetOrder } from '../../../base/jvm/scalaOrder';
import type { TopicPartition } from '../../../base/protocol/topicPartition';
import { logLine } from '../../../base/text/logLine';
import type { Waiting } from '../../../base/waiting';
import type { Session } from '../adminSession';
import { committedOffsets, fetchOffsets } from './describe';
import { ToolError } from './messages';
import { type ConsumerGroupsOptions, resetScenarioMissing, usageError } from './options';
import { type NewOffset, readPlan, resetError } from './resetPlan';
import type { OutputRules } from './versions';

/** Calculates the new offsets of one group (ConsumerGroupService.prepareOffsetsToReset). */
export function* calculateOffsets(
  session: Session,
  rules: OutputRules,
  options: ConsumerGroupsOptions,
  group: string,
  partitions: readonly TopicPartition[],
): Waiting<readonly NewOffset[]> {
  const { scenario } = options;
  const withPartitions = (offsets: readonly (number | undefined)[]) =>
    partitions.map((each, index) => ({ topic: each.topic, partition: each.partition, offset: offsets[index] ?? 0 }));
  const committed = function* () {
    const all = yield* committedOffsets(session, group);
    return partitions.map(
      ({ topic, partition }) => all.find((each) => each.topic === topic && each.partition === partition)?.offset,
    );
  };
  switch (scenario?.kind) {
    case undefined:
      throw usageError(session.context.profile, resetScenarioMissing(session.context.profile));
    case 'to-earliest':
      return withPartitions(yield* fetchOffsets(session, rules, partitions, 'earliest'));
    case 'to-latest':
      return withPartitions(yield* fetchOffsets(session, rules, partitions)); // The default is 'latest'.
    case 'to-offset':
      return yield* clampToLog(
        session,
        rules,
        partitions.map(({ topic, partition }) => ({ topic, partition, offset: scenario.offset })),
      );
    case 'shift-by': {
      const offsets = yield* committed();
      const noOffset = partitions.find((_, index) => offsets[index] === undefined);
      if (noOffset)
        throw usageError(
          session.context.profile,
          `Cannot shift offset for partition ${noOffset.topic}-${noOffset.partition} since there is no current ` +
            'committed offset',
        );
      return yield* clampToLog(
        session,
        rules,
        withPartitions(offsets).map((each) => ({ ...each, offset: shifted(session, each.offset, scenario.shift) })),
      );
    }
    case 'to-current': {
      const offsets = yield* committed();
      const ends = yield* fetchOffsets(session, rules, partitions);
      return withPartitions(offsets.map((offset, index) => offset ?? ends[index]));
    }
    case 'to-datetime': {
      const parsed = parseKafkaDateTime(scenario.dateTime);
      if (!parsed.ok) throw resetError(rules, parsed.error);
      return withPartitions(yield* offsetsAt(session, rules, partitions, parsed.value));
    }
    case 'by-duration': {
      const parsed = parseJavaDuration(scenario.duration);
      if (!parsed.ok) throw new ToolError(parsed.error);
      // Add 1 ms, because a real clock moves between two commands. Here, the cluster's clock may not have moved since
      // an earlier command wrote its records.
      return withPartitions(
        yield* offsetsAt(session, rules, partitions, session.context.environment.clock.nowMs + 1 - parsed.value),
      );
    }
    case 'from-file':
      return yield* clampToLog(session, rules, readPlan(session, rules, options, scenario.path, group));
  }
}

/** The offsets of the first records at or after a time. A partition without such a record gets its end offset. */
function* offsetsAt(
  session: Session,
  rules: OutputRules,
  partitions: readonly TopicPartition[],
  timestampMs: number,
): Waiting<readonly (number | undefined)[]> {
  const found = yield* fetchOffsets(session, rules, partitions, timestampMs);
  const ends = yield* fetchOffsets(session, rules, partitions);
  const noRecord = -1;
  const withoutRecord = partitions.filter((_, index) => found[index] === noRecord);
  if (rules.warnsOfEmptyPartitions)
    for (const { topic, partition } of javaTopicPartitionOrder(withoutRecord))
      session.context.out(
        `\nWarn: Partition ${partition} from topic ${topic} is empty. Falling back to latest known offset.`,
      );
  return found.map((offset, index) => (offset === noRecord ? ends[index] : offset));
}

/** If an offset is outside the log, warns and uses the log's start or end (ConsumerGroupService.checkOffsetsRange). */
function* clampToLog(
  session: Session,
  rules: OutputRules,
  requested: readonly RequestedOffset[],
): Waiting<readonly NewOffset[]> {
  const ordered = inMapOrder(rules, requested);
  const starts = yield* fetchOffsets(session, rules, ordered, 'earliest');
  const ends = yield* fetchOffsets(session, rules, ordered);
  const { context } = session;
  const clamp = (each: RequestedOffset, to: number, relation: string) => {
    context.err(
      logLine(
        context.environment.clock.nowMs,
        'WARN',
        `New offset (${each.offset}) is ${relation} offset for topic partition ${each.topic}-${each.partition}. ` +
          `Value will be set to ${to}${rules.offsetWarningEnd}`,
        rules.logger,
      ),
    );
    return { ...each, offset: to };
  };
  return ordered.map((each, index) => {
    const [start, end] = [starts[index] ?? 0, ends[index] ?? 0];
    if (each.offset > end) return clamp(each, end, 'higher than latest');
    return each.offset < start ? clamp(each, start, 'lower than earliest') : { ...each, offset: Number(each.offset) };
  });
}

/** The warning about an offset outside the log has all its digits. */
type RequestedOffset = Omit<NewOffset, 'offset'> & { readonly offset: number | bigint };

/** The sum overflows like a Java long. */
function shifted({ context }: Session, offset: number, shift: bigint): bigint {
  const sum = BigInt(offset) + shift;
  return context.environment.hasOldEffect?.('longsAreRounded') ? sum : BigInt.asIntN(64, sum);
}

/**
 * Sorts offsets into the order of the Scala or Java hash map in which the real tool keeps them.
 * @param capacity the initial capacity of the Java map, if it is not the default
 */
export function inMapOrder<T extends TopicPartition>(
  rules: OutputRules,
  offsets: readonly T[],
  capacity?: number,
): readonly T[] {
  return rules.resetOrder === 'scala'
    ? scalaSetOrder(offsets, ({ topic, partition }) => topicPartitionHash(topic, partition))
    : javaTopicPartitionOrder(offsets, capacity);
}
