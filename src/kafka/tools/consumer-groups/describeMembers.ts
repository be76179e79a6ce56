import { groupByTopic } from '../../../base/protocol/perTopic';
import type { TopicPartition } from '../../../base/protocol/topicPartition';
import type { Waiting } from '../../../base/waiting';
import type { GroupDescription, MemberDescription } from '../../clients/admin/groups';
import { describeNodes } from '../../clients/admin/topics';
import type { Session } from '../adminSession';
import { columnWidth, formatRow } from '../output';
import { printStateNoticeAndCheckRows } from './messages';
import type { ConsumerGroupsOptions } from './options';
import { missingValue, printTable } from './table';
import type { OutputRules } from './versions';

/**
 * Prints the members of one group (--describe --members). If any member is static, the table has a column for group
 * instance ids.
 */
export function printMembers(
  session: Session,
  rules: OutputRules,
  options: ConsumerGroupsOptions,
  description: GroupDescription,
): void {
  const { group, members } = description;
  // The check prints a notice if the group is not stable. It returns false if the group is dead or has no members.
  const showsRows = printStateNoticeAndCheckRows(session, description, members.length);
  if (!showsRows && !rules.printsEmptyMemberTable) return;
  const shown = showsRows ? members : [];
  const hasInstanceIds = shown.some(({ groupInstanceId }) => groupInstanceId !== null);
  const instanceCell = (name: string) => (hasInstanceIds ? [name] : []);
  const widthOf = (textOf: (member: MemberDescription) => string, minWidth: number) =>
    columnWidth(shown.map(textOf), minWidth);
  // The numbers are the column widths in the real tool's format strings. 0 means no padding.
  const widths = [
    widthOf(() => group, 15),
    widthOf(({ memberId }) => memberId, 15),
    ...(hasInstanceIds ? [widthOf(({ groupInstanceId }) => groupInstanceId ?? '', 17)] : []),
    widthOf(({ clientHost }) => clientHost, 15),
    widthOf(({ clientId }) => clientId, 15),
    15,
    0,
  ];
  // The last cell of each row, starting with the header. Kafka 4.x (the format 'colon') prints several columns there.
  const assignmentCells = () =>
    rules.assignmentFormat === 'colon'
      ? targetColumns(description, shown)
      : ['ASSIGNMENT', ...shown.map(({ assignment }) => assignmentText(assignment, rules.assignmentFormat))];
  const assignments = options.verbose ? assignmentCells() : ['', ...shown.map(() => '')];
  const rows = [
    ['GROUP', 'CONSUMER-ID', ...instanceCell('GROUP-INSTANCE-ID'), 'HOST', 'CLIENT-ID', '#PARTITIONS'],
    ...shown.map(({ memberId, groupInstanceId, clientHost, clientId, assignment }) => [
      group,
      memberId,
      ...instanceCell(groupInstanceId ?? ''),
      clientHost,
      clientId,
      assignment.length,
    ]),
  ];
  session.context.out(`\n${rows.map((row, index) => formatRow(widths, [...row, assignments[index]!])).join('\n')}`);
}

/**
 * The last columns since 4.0: current and target assignments with their epochs. While a group changes its protocol,
 * another column shows which members use the new one.
 */
function targetColumns(
  { assignmentEpoch }: GroupDescription,
  members: readonly MemberDescription[],
): readonly string[] {
  const isMixed = members.some(({ upgraded }) => upgraded) && members.some(({ upgraded }) => upgraded === false);
  const rows = members.map(({ epoch, assignment, target, upgraded }) => [
    epoch ?? missingValue,
    assignmentText(assignment, 'colon'),
    assignmentEpoch ?? missingValue,
    assignmentText(target, 'colon'),
    ...(isMixed ? [String(upgraded ?? missingValue)] : []),
  ]);
  const widthOf = (column: number) =>
    columnWidth(
      rows.map((row) => String(row[column])),
      20,
    );
  const widths = [15, widthOf(1), 15, widthOf(3), 0];
  const header = ['CURRENT-EPOCH', 'CURRENT-ASSIGNMENT', 'TARGET-EPOCH', 'TARGET-ASSIGNMENT'];
  return [[...header, ...(isMixed ? ['UPGRADED'] : [])], ...rows].map((row) => formatRow(widths, row));
}

/** Formats a member's partitions as "t(0,1)", as "(0,1)" for the style 'no-topic', or as "t:0,1" for 'colon'. */
function assignmentText(assignment: readonly TopicPartition[], style: OutputRules['assignmentFormat']): string {
  if (assignment.length === 0) return missingValue;
  const byTopic = groupByTopic(assignment, ({ partition }) => partition);
  const texts = byTopic.map(([topic, partitions]) => {
    // Kafka 3.9 (the style 'no-topic') sorts the numbers as text.
    const sorted = style === 'no-topic' ? partitions.map(String).sort() : [...partitions].sort((a, b) => a - b);
    return style === 'colon' ? `${topic}:${sorted.join()}` : `${style === 'no-topic' ? '' : topic}(${sorted.join()})`;
  });
  return texts.sort().join(style === 'colon' ? ';' : ', ');
}

/** Prints the state of one group (--describe --state). */
export function* printState(
  session: Session,
  rules: OutputRules,
  options: ConsumerGroupsOptions,
  description: GroupDescription,
): Waiting<void> {
  const rowCount = 1;
  if (!printStateNoticeAndCheckRows(session, description, rowCount)) return;
  const { group, state, members, assignor, groupEpoch, assignmentEpoch } = description;
  const broker = (yield* describeNodes(session.admin)).find(({ nodeId }) => nodeId === description.coordinator);
  const coordinator = `${broker?.host}:${broker?.port}${rules.coordinatorSeparator}(${description.coordinator})`;
  const coordinatorWidth = Math.max(25, coordinator.length);
  const verbose = options.verbose && rules.hasEpochColumns;
  // In 4.x ('fitted'), the column GROUP fits the group's name. Earlier releases give it the coordinator's width.
  const widths =
    rules.stateGroupWidth === 'fitted' ? [columnWidth([group], 15), coordinatorWidth] : [coordinatorWidth, 25];
  const columns = [...widths, 20, rules.stateWidth, ...(verbose ? [15, 25] : []), 0];
  const header = [
    'GROUP',
    'COORDINATOR (ID)',
    'ASSIGNMENT-STRATEGY',
    'STATE',
    ...(verbose ? ['GROUP-EPOCH', 'TARGET-ASSIGNMENT-EPOCH'] : []),
    '#MEMBERS',
  ];
  const epochs = verbose ? [groupEpoch ?? missingValue, assignmentEpoch ?? missingValue] : [];
  printTable(session.context, /* lineEnds */ 'after-each-row', columns, header, [
    [group, coordinator, assignor || rules.noAssignorText, state, ...epochs, members.length],
  ]);
}
