import { compareTexts } from '../../../base/compareTexts';
import type { JavaException } from '../../../base/jvm/exception';
import {
  javaHashMapOrder,
  javaMapCopyCapacity,
  javaTopicPartitionOrder,
  topicPartitionHash,
} from '../../../base/jvm/hashOrder';
import { scalaSetOrder } from '../../../base/jvm/scalaOrder';
import { failure, isFailure } from '../../../base/protocol/errors';
import {
  byTopicPartition,
  isSamePartition,
  partitionText,
  type TopicPartition,
} from '../../../base/protocol/topicPartition';
import { mapWaiting, type ResultOf, type Waiting } from '../../../base/waiting';
import { findCoordinator } from '../../clients/admin/coordinators';
import {
  type CommittedOffset,
  describeGroup,
  type GroupDescription,
  listGroupOffsets,
  type MemberDescription,
} from '../../clients/admin/groups';
import { leaderLookupErrors, lookupTimeout, partitionLeaders } from '../../clients/admin/leaders';
import { listOffsets, type OffsetSpec } from '../../clients/admin/records';
import { CallFailed } from '../../clients/callFailures';
import { exceptionOf, timeoutException } from '../../clients/exceptions';
import { clientVersions } from '../../clients/versions';
import type { Session } from '../adminSession';
import { columnWidth } from '../output';
import { Thrown } from '../thrown';
import { printMembers, printState } from './describeMembers';
import { printStateNoticeAndCheckRows, withWrappedFailures } from './messages';
import type { ConsumerGroupsOptions } from './options';
import { missingValue, printTable } from './table';
import type { OutputRules } from './versions';

/** Describes groups (--describe). */
export function* describeGroups(
  session: Session,
  rules: OutputRules,
  options: ConsumerGroupsOptions,
  groups: readonly string[],
): Waiting<void> {
  const descriptions = [...(yield* fetchDescriptions(session, rules, groups))].sort((a, b) =>
    compareTexts(a.group, b.group),
  );
  if (options.view === 'offsets') {
    // Read everything before printing, because reading may fail.
    const rows = yield* withWrappedFailures(rules.groupExceptionWrapping, () =>
      mapWaiting(descriptions, (description) => offsetRows(session, rules, description)),
    );
    for (const [index, description] of descriptions.entries())
      printOffsets(session, rules, options, description, rows[index]!);
    return;
  }
  for (const description of descriptions) {
    if (options.view === 'members') printMembers(session, rules, options, description);
    else yield* printState(session, rules, options, description);
  }
}

/** Reads each group's description from its coordinator. This may create __consumer_offsets. @throws Thrown */
export function* fetchDescriptions(
  session: Session,
  rules: OutputRules,
  groups: readonly string[],
): Waiting<readonly GroupDescription[]> {
  for (const group of groups) yield* requireCoordinator(session, 'describeConsumerGroups', group);
  const descriptions = yield* mapWaiting(groups, function* (group) {
    const description = yield* describeGroup(session.admin, group);
    if (isFailure(description)) throw new Thrown(exceptionOf(description));
    return description;
  });
  // The real tool reads the results from the copy of a HashMap.
  const dead = javaHashMapOrder(javaHashMapOrder(groups), javaMapCopyCapacity(groups.length)).find((id) =>
    descriptions.some(({ group, state }) => state === 'Dead' && group === id),
  );
  if (dead !== undefined && rules.refusesUnknownGroups)
    throw new Thrown(exceptionOf(failure('GROUP_ID_NOT_FOUND', `Group ${dead} not found.`)));
  return descriptions;
}

/**
 * Looks up a group's coordinator. If the lookup fails, it waits for the client's timeout and then throws.
 * @param method the name of the Admin method, for the error message
 * @throws CallFailed
 */
export function* requireCoordinator({ admin, context }: Session, method: string, group: string): Waiting<void> {
  if ((yield* findCoordinator(admin, method, 'group', group)).errorCode === 'NONE') return;
  const { clock, profile } = context.environment;
  const callName = clientVersions[profile.toolVersion].callName(method, 'FindCoordinator');
  yield* clock.sleep(admin.timeoutMs);
  throw new CallFailed(timeoutAfterRetries(admin, callName));
}

/** The error of a call that the client has repeated until its timeout. */
function timeoutAfterRetries(admin: Session['admin'], callName: string, cause?: JavaException): JavaException {
  const { nowMs } = admin.environment.clock;
  const retryBackoffMs = 100;
  const tries = Math.ceil(admin.timeoutMs / retryBackoffMs);
  return timeoutException(
    `Call(callName=${callName}, deadlineMs=${nowMs - 1}, tries=${tries}, ` +
      `nextAllowedTryMs=${nowMs + retryBackoffMs}) timed out at ${nowMs} after ${tries} attempt(s)`,
    cause,
  );
}

interface OffsetRow extends TopicPartition {
  readonly committed: CommittedOffset | undefined;
  readonly member: MemberDescription | undefined;
}

/** Orders the rows of one member, or of unassigned partitions, like ConsumerGroupCommand.describePartitions. */
function inRowOrder<T extends TopicPartition>(rules: OutputRules, rows: readonly T[]): readonly T[] {
  const byPartition = [...rows].sort((a, b) => a.partition - b.partition);
  if (rules.describeOrder === 'by-hash') return javaTopicPartitionOrder(byPartition);
  return byPartition.sort(byTopicPartition);
}

function assignmentInRowOrder(rules: OutputRules, { assignment }: MemberDescription): readonly TopicPartition[] {
  if (!rules.hasMemberRowsInScalaMap) return inRowOrder(rules, assignment);
  const byPartition = javaTopicPartitionOrder(assignment).toSorted((a, b) => a.partition - b.partition);
  return scalaSetOrder(byPartition, ({ topic, partition }) => topicPartitionHash(topic, partition));
}

/**
 * The rows of assigned partitions, followed by unassigned ones (ConsumerGroupCommand.collectGroupsOffsets). A row's
 * `end` is the log end offset.
 */
function* offsetRows(
  session: Session,
  rules: OutputRules,
  { group, members }: GroupDescription,
): Waiting<readonly (OffsetRow & { readonly end: number | undefined })[]> {
  const committed = yield* committedOffsets(session, group);
  const offsetOf = ({ topic, partition }: TopicPartition) =>
    committed.find((each) => each.topic === topic && each.partition === partition);
  const assigned = [...members]
    .filter(({ assignment }) => assignment.length > 0)
    .sort((a, b) => b.assignment.length - a.assignment.length);
  const assignedRows = assigned.flatMap((member) =>
    assignmentInRowOrder(rules, member).map((each): OffsetRow => ({ ...each, committed: offsetOf(each), member })),
  );
  const isAssigned = (each: TopicPartition) => assignedRows.some((row) => isSamePartition(row, each));
  const unassignedRows = inRowOrder(
    rules,
    committed.filter((each) => !isAssigned(each)),
  ).map((each): OffsetRow => ({ ...each, committed: each, member: undefined }));
  const rows = [...assignedRows, ...unassignedRows];
  const logEndOffsets = rows.length > 0 ? yield* fetchOffsets(session, rules, rows) : [];
  // The check of the leaders fails if a member still has a partition of a deleted topic.
  for (const [index, { member, topic }] of rows.entries())
    if (
      member &&
      logEndOffsets[index] === undefined &&
      !(yield* partitionLeaders(session.admin, 'describeTopics', [topic])).size
    )
      throw new Thrown(exceptionOf(failure('UNKNOWN_TOPIC_OR_PARTITION')));
  return rows.map((row, index) => ({ ...row, end: logEndOffsets[index] }));
}

function printOffsets(
  session: Session,
  rules: OutputRules,
  options: ConsumerGroupsOptions,
  description: GroupDescription,
  rows: ResultOf<typeof offsetRows>,
): void {
  const { group } = description;
  // This call also prints a notice if the group is not stable.
  const hasRowsToPrint = printStateNoticeAndCheckRows(session, description, rows.length);
  if (!hasRowsToPrint) return;
  const showsEpoch = options.verbose && rules.hasEpochColumns;
  const fittedWidth = (textOf: (row: OffsetRow) => string) => columnWidth(rows.map(textOf), /* minWidth */ 15);
  // The numbers are the column widths of the real tool. 0 means no padding.
  const columns: readonly (readonly [title: string, width: number])[] = [
    ['GROUP', columnWidth([group], /* minWidth */ 15)],
    ['TOPIC', fittedWidth(({ topic }) => topic)],
    ['PARTITION', 10],
    ...(showsEpoch ? [['LEADER-EPOCH', 15] as const] : []),
    ['CURRENT-OFFSET', 15],
    ['LOG-END-OFFSET', 15],
    ['LAG', 15],
    ['CONSUMER-ID', fittedWidth(({ member }) => member?.memberId ?? missingValue)],
    ['HOST', fittedWidth(({ member }) => member?.clientHost ?? missingValue)],
    ['CLIENT-ID', 0],
  ];
  const lines = rows.map(({ topic, partition, committed: commit, member, end }) => {
    const epoch = commit && commit.leaderEpoch >= 0 ? commit.leaderEpoch : missingValue;
    const lag = commit === undefined || commit.offset === -1 || end === undefined ? missingValue : end - commit.offset;
    return [
      group,
      topic,
      partition,
      ...(showsEpoch ? [epoch] : []),
      commit?.offset ?? missingValue,
      end ?? missingValue,
      lag,
      member?.memberId ?? missingValue,
      member?.clientHost ?? missingValue,
      member?.clientId ?? missingValue,
    ];
  });
  const [header, widths] = [columns.map(([title]) => title), columns.map(([, width]) => width)];
  printTable(session.context, rules.describeTableLineEnds, widths, header, lines);
}

/** All committed offsets of a group. @throws Thrown */
export function* committedOffsets({ admin }: Session, group: string): Waiting<readonly CommittedOffset[]> {
  const fetched = yield* listGroupOffsets(admin, group);
  if (isFailure(fetched)) throw new Thrown(exceptionOf(fetched));
  return fetched;
}

/**
 * Fetches an offset for each partition. `rules.unavailablePartitions` decides what happens if a partition does not
 * exist or has no leader:
 * - 'check-first': its offset is undefined. --reset-offsets refuses such a partition before it calls this function.
 * - 'time-out': throws after the client's timeout.
 * - 'metadata-time-out': the same, but the error names the older client's call for the metadata. For a missing
 *   partition of an existing topic, it throws at once.
 * @param at 'earliest', 'latest', or a timestamp (ms)
 * @throws Thrown
 */
export function* fetchOffsets(
  { admin, context }: Session,
  rules: OutputRules,
  partitions: readonly TopicPartition[],
  at: OffsetSpec = 'latest',
): Waiting<readonly (number | undefined)[]> {
  const listed = yield* listOffsets(
    admin,
    partitions.map(({ topic, partition }) => ({ topic, partition, at })),
  );
  const fatalError = listed.find(({ errorCode }) => errorCode !== 'NONE' && !leaderLookupErrors.has(errorCode));
  if (fatalError) throw new Thrown(exceptionOf(fatalError));
  if (rules.unavailablePartitions === 'check-first')
    return listed.map(({ errorCode, offset }) => (errorCode === 'NONE' ? offset : undefined));
  const failed = listed.find(({ errorCode }) => errorCode !== 'NONE');
  if (failed) {
    const leaders = yield* partitionLeaders(admin, 'describeTopics', [failed.topic]);
    const isOlderClient = rules.unavailablePartitions === 'metadata-time-out';
    const waitsForLeader =
      leaders.has(partitionText(failed)) && !context.environment.hasOldEffect?.('groupToolAwaitsNoLeader');
    if (isOlderClient && leaders.size > 0 && !waitsForLeader)
      throw new Thrown(exceptionOf(failure('LEADER_NOT_AVAILABLE')));
    yield* context.environment.clock.sleep(admin.timeoutMs);
    if (!isOlderClient) throw new Thrown(lookupTimeout(admin, 'listOffsets'));
    const cause = timeoutException('Timed out waiting for a node assignment. Call: metadata');
    throw new Thrown(timeoutAfterRetries(admin, 'metadata', cause));
  }
  return listed.map(({ offset }) => offset);
}
