import { javaHashMapOrder } from '../../../base/jvm/hashOrder';
import { failure } from '../../../base/protocol/errors';
import { TranslatedCommandError } from '../../../base/text/translatedCommandError';
import type { Waiting } from '../../../base/waiting';
import { describeFeatures } from '../../clients/admin/features';
import { listGroups } from '../../clients/admin/groups';
import { logWithPrefix } from '../../clients/bootstrap';
import { exceptionOf } from '../../clients/exceptions';
import { openAdmin } from '../adminSession';
import { failAsJvmDoes, printError } from '../failures';
import { executionException, getOrRuntimeException } from '../futureCalls';
import { runCommand } from '../runCommand';
import type { BasicContext, Tool } from '../tool';
import { type OtherGroupsOptions, parseOtherGroupsOptions } from './options';
import { type GroupKind, groupKinds } from './versions';

/** kafka-share-groups (org.apache.kafka.tools.consumer.group.ShareGroupCommand). No share group is simulated. */
export const shareGroups: Tool<BasicContext> = (context) => runForGroupKind(context, 'share');

/** kafka-streams-groups (org.apache.kafka.tools.streams.StreamsGroupCommand). No streams group is simulated. */
export const streamsGroups: Tool<BasicContext> = (context) => runForGroupKind(context, 'streams');

function runForGroupKind(context: BasicContext, kind: GroupKind) {
  return runCommand(
    context,
    parseOtherGroupsOptions(kind, context.argv, context.profile),
    (options) => runAction(context, kind, options),
    (_, thrown, thrownIn) => {
      if (thrownIn === 'options') return failAsJvmDoes(context, thrown);
      printError(context, `Executing ${kind} group command failed due to ${thrown.message}`, thrown);
      return groupKinds[context.profile.toolVersion][kind].failureExitCode;
    },
  );
}

/** Prints the output for a cluster without groups of this kind. */
function* runAction(context: BasicContext, kind: GroupKind, options: OtherGroupsOptions): Waiting<number> {
  const admin = openAdmin(context, options.bootstrapServer, options.commandConfig);
  admin.timeoutMs = options.timeoutMs;
  const groupIds = (yield* getOrRuntimeException(() => listGroups(admin))).map(({ group }) => group);
  switch (options.action) {
    case 'list':
      if (options.showsStates) context.out(`${'GROUP'.padEnd(15)} STATE`);
      return 0;
    case 'describe': {
      // The cluster has no group of this kind, so the tool fails at the first group that the user named. If
      // `asksForUnknownGroup` is false, the tool describes only groups that ListGroups returns, so it prints nothing.
      const [group] = javaHashMapOrder(options.groups);
      if (group === undefined || !groupKinds[context.profile.toolVersion][kind].asksForUnknownGroup) return 0;
      const reason = groupIds.includes(group) ? `Group ${group} is not a ${kind} group.` : `Group ${group} not found.`;
      const isFeatureDisabled = kind === 'share' && !(yield* describeFeatures(admin)).finalized.get('share.version');
      if (isFeatureDisabled)
        logWithPrefix(
          admin.identity,
          'ERROR',
          `\`DescribeShareGroups\` request for group id ${group} failed due to unexpected error UNSUPPORTED_VERSION`,
          'org.apache.kafka.clients.admin.internals.DescribeShareGroupsHandler',
        );
      const thrown = executionException(
        exceptionOf(isFeatureDisabled ? failure('UNSUPPORTED_VERSION') : failure('GROUP_ID_NOT_FOUND', reason)),
      );
      printError(context, `Executing ${kind} group command failed due to ${thrown.message}`, thrown);
      return groupKinds[context.profile.toolVersion][kind].failureExitCode;
    }
    case 'delete':
      // An empty list means --all-groups.
      if (options.groups.length === 0) {
        context.out(`Deletion of requested ${kind} groups () was successful.`);
        return 0;
      }
      printError(context, `Deletion of some ${kind} groups failed:`, 'GroupNotDeleted');
      for (const group of javaHashMapOrder(options.groups))
        context.out(
          `* Group '${group}' could not be deleted due to: java.lang.IllegalArgumentException: ` +
            `Group '${group}' is not a ${kind} group.`,
        );
      return 0;
    default:
      throw new TranslatedCommandError(['kafka-{0}-groups --{1}: no {0} groups are simulated', kind, options.action]);
  }
}
