import { javaHashMapOrder, javaMapCopyCapacity, javaTopicPartitionOrder } from '../../../base/jvm/hashOrder';
import { type ErrorCode, type Failure, failure, isFailure } from '../../../base/protocol/errors';
import type { TopicPartition } from '../../../base/protocol/topicPartition';
import { mapWaiting, type Waiting } from '../../../base/waiting';
import { unknownTopicError } from '../../../sim/model/topicNames';
import { alterGroupOffsets } from '../../clients/admin/alterGroupOffsets';
import { partitionLeaders } from '../../clients/admin/leaders';
import { emptyTopicName } from '../../clients/admin/topics';
import { exceptionOf } from '../../clients/exceptions';
import type { Session } from '../adminSession';
import { printError } from '../failures';
import { columnWidth } from '../output';
import { Thrown } from '../thrown';
import { committedOffsets, fetchDescriptions } from './describe';
import { ToolError, withWrappedFailures } from './messages';
import { calculateOffsets, inMapOrder } from './newOffsets';
import { type ConsumerGroupsOptions, usageError } from './options';
import type { NewOffset } from './resetPlan';
import { printTable } from './table';
import type { OutputRules } from './versions';

const isInactive = (state: string): boolean => state === 'Empty' || state === 'Dead';

/** Runs --reset-offsets: calculates the new offsets, commits them unless it is a dry run, and prints them. */
export function* resetOffsets(
  session: Session,
  rules: OutputRules,
  options: ConsumerGroupsOptions,
  groups: readonly string[],
): Waiting<void> {
  const { context } = session;
  const results = new Map<string, readonly NewOffset[]>();
  const hashedGroups = javaHashMapOrder(groups);
  // The real tool keeps the groups in a HashMap. The Scala tool of 2.8 copies that map, which can change the order.
  const ids =
    rules.resetOrder === 'scala'
      ? javaHashMapOrder(hashedGroups, javaMapCopyCapacity(hashedGroups.length))
      : hashedGroups;
  const described = yield* withWrappedFailures(rules.groupExceptionWrapping, () =>
    fetchDescriptions(session, { ...rules, refusesUnknownGroups: false }, ids),
  );
  for (const { group, state } of described) {
    if (!isInactive(state)) {
      printError(
        context,
        `Assignments can only be reset if the group '${group}' is inactive, but the current state is ${state}.`,
        'GroupIsActive',
      );
      results.set(group, []);
      continue;
    }
    const targets = yield* partitionsToReset(session, options, group);
    // In all releases, the admin client returns the committed offsets in a Java map. The real tool copies them into a
    // Scala or Java map (`inMapOrder`). Both maps affect the order of the partitions.
    const partitions = options.allTopics ? inMapOrder(rules, javaTopicPartitionOrder(targets)) : targets;
    // Some releases check for unknown partitions and missing leaders before they ask for offsets.
    if (rules.unavailablePartitions === 'check-first')
      yield* withWrappedFailures(rules.groupExceptionWrapping, () => requireLeaders(session, partitions));
    const calculated = yield* withWrappedFailures(rules.groupExceptionWrapping, () =>
      calculateOffsets(session, rules, options, group, partitions),
    );
    const capacity = yield* initialCapacity(session, options, group, partitions);
    const newOffsets = inMapOrder(rules, calculated, capacity);
    if (!options.dryRun && newOffsets.length > 0) {
      const answer = yield* alterGroupOffsets(session.admin, group, newOffsets);
      if (answer.errorCode !== 'NONE') throw new Thrown(exceptionOf(answer));
    }
    results.set(group, inMapOrder(rules, inInsertionOrder(rules, options, calculated), capacity));
  }
  const hasNoPartition = [...results.values()].every((offsets) => offsets.length === 0);
  // The tool then prints an empty table. A group that is active has its own error.
  if (hasNoPartition && described.every(({ state }) => isInactive(state)) && options.scenario?.kind !== 'from-file')
    context.reportProblem?.({ kind: 'NothingReset', message: ['It has found no partition to reset.'], isSilent: true });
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
  // These are the real tool's column widths (0: no padding). Groups without new offsets count for the width of GROUP.
  const nameWidths = [[...results.keys()], rows.map(([, topic]) => topic)].map((each) =>
    columnWidth(each, /* minWidth */ 15),
  );
  const widths = rules.resetWidths === 'fixed' ? [30, 30, 10, 15] : [...nameWidths, 10, 0];
  if (results.size > 0)
    printTable(context, rules.resetTableLineEnds, widths, ['GROUP', 'TOPIC', 'PARTITION', 'NEW-OFFSET'], rows);
}

/**
 * The initial capacity of the Java map with the new offsets, if it is not the default. With --to-current and no
 * committed offsets, the tool adds all partitions to an empty map in one step.
 */
function* initialCapacity(
  session: Session,
  { scenario }: ConsumerGroupsOptions,
  group: string,
  partitions: readonly TopicPartition[],
): Waiting<number | undefined> {
  if (scenario?.kind !== 'to-current') return undefined;
  const committed = new Set(
    (yield* committedOffsets(session, group)).map(({ topic, partition }) => `${topic}-${partition}`),
  );
  const hasNoCommittedOffset = !partitions.some(({ topic, partition }) => committed.has(`${topic}-${partition}`));
  return hasNoCommittedOffset ? javaMapCopyCapacity(partitions.length) : undefined;
}

function* partitionsToReset(
  session: Session,
  options: ConsumerGroupsOptions,
  group: string,
): Waiting<readonly TopicPartition[]> {
  if (options.allTopics) return yield* committedOffsets(session, group);
  if (options.topics.length === 0) {
    if (options.scenario?.kind !== 'from-file')
      throw usageError(session.context.profile, 'One of the reset scopes should be defined: --all-topics, --topic.');
    return [];
  }
  const named = (yield* mapWaiting(options.topics, function* ({ topic, partitions }) {
    return (partitions ?? (yield* partitionsOf(session, topic))).map((partition) => ({ topic, partition }));
  })).flat();
  return distinctPartitions(named);
}

/** The Java tool puts the partitions of `--topic NAME:0,1` into its map before those of whole topics. */
function inInsertionOrder(
  rules: OutputRules,
  { topics }: ConsumerGroupsOptions,
  offsets: readonly NewOffset[],
): readonly NewOffset[] {
  if (rules.resetOrder === 'scala') return offsets;
  const isNamed = ({ topic, partition }: NewOffset) =>
    topics.some((each) => each.topic === topic && each.partitions?.includes(partition));
  return [...offsets.filter(isNamed), ...offsets.filter((each) => !isNamed(each))];
}

/** Several values of --topic may name the same partition. */
export function distinctPartitions(partitions: readonly TopicPartition[]): readonly TopicPartition[] {
  return [...new Map(partitions.map((each) => [`${each.topic}-${each.partition}`, each])).values()];
}

/** The partition numbers of a topic, or the error if it does not exist. */
export function* findPartitions({ admin, context }: Session, topic: string): Waiting<readonly number[] | Failure> {
  if (topic === '') return emptyTopicName;
  const found = [...(yield* partitionLeaders(admin, 'describeTopics', [topic])).values()].map(
    ({ partition }) => partition,
  );
  return found.length > 0 ? found : failure(unknownTopicError(context.profile, topic));
}

function* partitionsOf(session: Session, topic: string): Waiting<readonly number[]> {
  const found = yield* findPartitions(session, topic);
  if (isFailure(found)) throw new Thrown(exceptionOf(found));
  return found;
}

/** Checks that each partition exists and has a leader (OffsetsUtils.checkAllTopicPartitionsValid). @throws ToolError */
function* requireLeaders({ admin }: Session, partitions: readonly TopicPartition[]): Waiting<void> {
  const leaders = yield* partitionLeaders(admin, 'describeTopics', [...new Set(partitions.map(({ topic }) => topic))]);
  const leaderOf = ({ topic, partition }: TopicPartition) => leaders.get(`${topic}-${partition}`)?.leader;
  const refuse = (errorCode: ErrorCode, refused: readonly TopicPartition[], reason: string) => {
    const names = refused.map(({ topic, partition }) => `${topic}-${partition}`).join();
    if (refused.length > 0) throw new ToolError(exceptionOf(failure(errorCode, `The partitions "${names}" ${reason}`)));
  };
  const unknown = partitions.filter((each) => leaderOf(each) === undefined);
  // The real tool describes the topics first, which fails for a missing one.
  const withoutTopic = unknown.find(({ topic }) => leaderOf({ topic, partition: 0 }) === undefined);
  if (withoutTopic)
    throw new Thrown(exceptionOf(failure(unknownTopicError(admin.environment.profile, withoutTopic.topic))));
  refuse('UNKNOWN_TOPIC_OR_PARTITION', unknown, 'do not exist');
  const leaderless = partitions.filter((each) => leaderOf(each) === -1);
  refuse('LEADER_NOT_AVAILABLE', leaderless, 'have no leader');
}
