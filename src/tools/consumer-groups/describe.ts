import { findCoordinator as askForCoordinator } from '../../clients/admin/coordinators';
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
import { exceptionOf } from '../../clients/exceptions';
import { clientVersions } from '../../clients/versions';
import { javaTopicPartitionOrder } from '../../jvm/hashOrder';
import { failure } from '../../protocol/errors';
import type { TopicPartition } from '../../protocol/topicPartition';
import { Thrown } from '../thrown';
import { printMembers, printState } from './describeMembers';
import { shouldPrint, wrapFailures } from './messages';
import type { ConsumerGroupsOptions } from './options';
import type { Session } from './session';
import { missing, printRows, widest } from './table';
import type { OutputRules } from './versions';

/** Describes groups (--describe). */
export function describeGroups(
  session: Session,
  rules: OutputRules,
  options: ConsumerGroupsOptions,
  groups: readonly string[],
): void {
  const descriptions = [...describe(session, rules, groups)].sort((a, b) => (a.group < b.group ? -1 : 1));
  if (options.view === 'offsets') {
    // Read everything before printing, because reading may fail.
    const rows = wrapFailures(rules.groupFailures, () =>
      descriptions.map((description) => offsetRows(session, rules, description)),
    );
    for (const [index, description] of descriptions.entries())
      printOffsets(session, rules, options, description, rows[index]!);
    return;
  }
  for (const description of descriptions) {
    if (options.view === 'members') printMembers(session, rules, options, description);
    else printState(session, rules, options, description);
  }
}

/** Asks the coordinator of each group. This may create the internal topic for offsets. */
export function describe(session: Session, rules: OutputRules, groups: readonly string[]): readonly GroupDescription[] {
  for (const group of groups) requireCoordinator(session, 'describeConsumerGroups', group);
  const descriptions = groups.map((group) => {
    const description = describeGroup(session.admin, group);
    if ('errorCode' in description) throw new Thrown(exceptionOf(description));
    return description;
  });
  const dead = descriptions.find(({ state }) => state === 'Dead');
  if (dead && rules.deadGroups === 'error')
    throw new Thrown(exceptionOf(failure('GROUP_ID_NOT_FOUND', `Group ${dead.group} not found.`)));
  return descriptions;
}

/**
 * Waits for a group's coordinator until the client's timeout.
 * @param method the Admin method that needs it @throws CallFailed
 */
export function requireCoordinator({ admin, context }: Session, method: string, group: string): void {
  if (askForCoordinator(admin, method, 'group', group).errorCode === 'NONE') return;
  const { clock, profile } = context.environment;
  const callName = clientVersions[profile.toolVersion].callName(method, 'FindCoordinator');
  const { timeoutMs } = admin;
  clock.sleep(timeoutMs);
  const { nowMs } = clock;
  throw new CallFailed({
    exception: 'org.apache.kafka.common.errors.TimeoutException',
    message:
      `Call(callName=${callName}, deadlineMs=${nowMs - 1}, tries=${Math.ceil(timeoutMs / 100)}, ` +
      `nextAllowedTryMs=${nowMs + 100}) timed out at ${nowMs} after ${Math.ceil(timeoutMs / 100)} attempt(s)`,
  });
}

interface OffsetRow extends TopicPartition {
  readonly committed: CommittedOffset | undefined;
  readonly member: MemberDescription | undefined;
}

/** Orders the rows of one member, or of unassigned partitions, like ConsumerGroupCommand.describePartitions. */
function inRowOrder<T extends TopicPartition>(rules: OutputRules, rows: readonly T[]): readonly T[] {
  const byPartition = [...rows].sort((a, b) => a.partition - b.partition);
  if (rules.offsetRows === 'by-hash') return javaTopicPartitionOrder(byPartition);
  return byPartition.sort((a, b) => (a.topic < b.topic ? -1 : a.topic > b.topic ? 1 : 0));
}

/** The rows of assigned partitions, followed by unassigned ones (ConsumerGroupCommand.collectGroupsOffsets). */
function offsetRows(
  session: Session,
  rules: OutputRules,
  { group, members }: GroupDescription,
): readonly (OffsetRow & { readonly end: number | undefined })[] {
  const committed = committedOffsets(session, group);
  const offsetOf = ({ topic, partition }: TopicPartition) =>
    committed.find((each) => each.topic === topic && each.partition === partition);
  const assigned = [...members]
    .filter(({ assignment }) => assignment.length > 0)
    .sort((a, b) => b.assignment.length - a.assignment.length);
  const assignedRows = assigned.flatMap((member) =>
    inRowOrder(rules, member.assignment).map((each): OffsetRow => ({ ...each, committed: offsetOf(each), member })),
  );
  const isAssigned = (each: TopicPartition) =>
    assignedRows.some((row) => row.topic === each.topic && row.partition === each.partition);
  const unassignedRows = inRowOrder(
    rules,
    committed.filter((each) => !isAssigned(each)),
  ).map((each): OffsetRow => ({ ...each, committed: each, member: undefined }));
  const rows = [...assignedRows, ...unassignedRows];
  const ends = rows.length > 0 ? endOffsets(session, rules, rows) : [];
  return rows.map((row, index) => ({ ...row, end: ends[index] }));
}

function printOffsets(
  session: Session,
  rules: OutputRules,
  options: ConsumerGroupsOptions,
  description: GroupDescription,
  rows: ReturnType<typeof offsetRows>,
): void {
  const { group } = description;
  if (!shouldPrint(session, description, rows.length)) return;
  const verbose = options.verbose && rules.deadGroups === 'error';
  const widths = [
    widest([group], 15),
    widest(
      rows.map(({ topic }) => topic),
      15,
    ),
    10,
    ...(verbose ? [15] : []),
    15,
    15,
    15,
    widest(
      rows.map(({ member }) => member?.memberId ?? missing),
      15,
    ),
    widest(
      rows.map(({ member }) => member?.clientHost ?? missing),
      15,
    ),
    0,
  ];
  const lines = rows.map(({ topic, partition, committed: commit, member, end }) => {
    const epoch = commit && commit.leaderEpoch >= 0 ? commit.leaderEpoch : missing;
    const lag = commit === undefined || commit.offset === -1 || end === undefined ? missing : end - commit.offset;
    return [
      group,
      topic,
      partition,
      ...(verbose ? [epoch] : []),
      commit?.offset ?? missing,
      end ?? missing,
      lag,
      member?.memberId ?? missing,
      member?.clientHost ?? missing,
      member?.clientId ?? missing,
    ];
  });
  const header = [
    'GROUP',
    'TOPIC',
    'PARTITION',
    ...(verbose ? ['LEADER-EPOCH'] : []),
    'CURRENT-OFFSET',
    'LOG-END-OFFSET',
    'LAG',
    'CONSUMER-ID',
    'HOST',
    'CLIENT-ID',
  ];
  printRows(session.context, rules.rows, widths, header, lines);
}

/** All committed offsets of a group. @throws Thrown */
export function committedOffsets({ admin }: Session, group: string): readonly CommittedOffset[] {
  const fetched = listGroupOffsets(admin, group);
  if ('errorCode' in fetched) throw new Thrown(exceptionOf(fetched));
  return fetched;
}

/**
 * The end offsets of partitions. What happens with a missing partition or one without a leader depends on the release:
 * it has no offset, the call fails immediately, or it times out. @throws Thrown
 */
export function endOffsets(
  { admin, context }: Session,
  rules: OutputRules,
  partitions: readonly TopicPartition[],
  at: OffsetSpec = 'latest',
): readonly (number | undefined)[] {
  const listed = listOffsets(
    admin,
    partitions.map(({ topic, partition }) => ({ topic, partition, at })),
  );
  const fatalError = listed.find(({ errorCode }) => errorCode !== 'NONE' && !leaderLookupErrors.has(errorCode));
  if (fatalError) throw new Thrown(exceptionOf(fatalError));
  if (rules.lostPartitions === 'refused')
    return listed.map(({ errorCode, offset }) => (errorCode === 'NONE' ? offset : undefined));
  const failed = listed.find(({ errorCode }) => errorCode !== 'NONE');
  if (failed) {
    const isKnown = partitionLeaders(admin, 'describeTopics', [failed.topic]).size > 0;
    if (rules.lostPartitions === 'at-once' && isKnown) throw new Thrown(exceptionOf(failure('LEADER_NOT_AVAILABLE')));
    context.environment.clock.sleep(admin.timeoutMs);
    throw new Thrown(lookupTimeout(admin, 'listOffsets'));
  }
  return listed.map(({ offset }) => offset);
}
