import type { Waiting } from '../../../base/waiting';
import { type GroupListing, groupTypeText, listGroups } from '../../clients/admin/groups';
import { openAdmin } from '../adminSession';
import { failUncaught, logStackTrace } from '../failures';
import { inHashMapOrder } from '../hashMapOrder';
import { columnWidth } from '../output';
import { runCommand } from '../runCommand';
import type { BasicContext, Tool } from '../tool';
import { type GroupsOptions, parseGroupsOptions } from './options';

/** kafka-groups (org.apache.kafka.tools.GroupsCommand, since 4.0). */
export const groups: Tool<BasicContext> = (context) =>
  runCommand(
    context,
    parseGroupsOptions(context.argv, context.profile),
    (options) => list(context, options),
    (_, thrown, thrownIn) => {
      if (thrownIn === 'options') return failUncaught(context, thrown);
      context.out(`Error while executing groups command : ${thrown.message}`);
      logStackTrace(context, thrown, 'org.apache.kafka.tools.GroupsCommand');
      return 1;
    },
  );

function* list(context: BasicContext, options: GroupsOptions): Waiting<number> {
  const admin = openAdmin(context, options.bootstrapServer, options.commandConfig);
  const listed = (yield* listGroups(admin)).filter((group) => matchesFilter(group, options));
  const ordered = inHashMapOrder(listed, ({ group }) => group);
  const rows = ordered.map(({ group, type, protocol }) => [group, groupTypeText(type), protocol]);
  const minWidth = 20;
  const width = columnWidth(rows.flat(), minWidth);
  const padded = (cells: readonly string[]) => cells.map((cell) => cell.padEnd(width)).join(' ');
  context.out(padded(['GROUP', 'TYPE', 'PROTOCOL']));
  // Unlike the header, each row has a space after its last cell.
  for (const row of rows) context.out(`${padded(row)} `);
  return 0;
}

/** Whether the options select this group (GroupsCommand.GroupsService.combinedFilter). */
function matchesFilter(
  { type, protocol }: GroupListing,
  { groupType, protocol: requested, kind }: GroupsOptions,
): boolean {
  if (groupType !== undefined || requested !== undefined)
    return (groupType === undefined || type === groupType) && (requested === undefined || protocol === requested);
  // `kind` is the flag --consumer, --share or --streams. An empty protocol means a group that only stores offsets.
  if (kind === 'consumer') return protocol === 'consumer' || protocol === '' || type === 'consumer';
  return kind === undefined || type === kind;
}
