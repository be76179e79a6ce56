import { compareTexts } from '../../../base/compareTexts';
import { type JavaException, throwableText } from '../../../base/jvm/exception';
import { compileRe2 } from '../../../base/jvm/re2';
import { type Failure, failure, isFailure } from '../../../base/protocol/errors';
import { mapWaiting, type Waiting } from '../../../base/waiting';
import { deleteGroup, deleteGroupOffsets, groupTypeText, listConsumerGroups } from '../../clients/admin/groups';
import { resultOrFailure } from '../../clients/admin/outcomes';
import { exceptionOf } from '../../clients/exceptions';
import { clientVersions } from '../../clients/versions';
import { openAdmin, type Session } from '../adminSession';
import { failAsJvmDoes, printError } from '../failures';
import { inHashMapOrder } from '../hashMapOrder';
import { runtimeException } from '../javaExceptions';
import { formatRow } from '../output';
import { runCommand } from '../runCommand';
import { outsideTryBlock, Thrown, type ThrownIn } from '../thrown';
import type { BasicContext, Tool, ToolOutput } from '../tool';
import { describeGroups, requireCoordinator } from './describe';
import { withWrappedFailures } from './messages';
import { type ConsumerGroupsOptions, parseConsumerGroupsOptions } from './options';
import { distinctPartitions, findPartitions, resetOffsets } from './resetOffsets';
import { printTable } from './table';
import { type OutputRules, outputRules } from './versions';

/**
 * kafka-consumer-groups (kafka.admin.ConsumerGroupCommand in 2.8,
 * org.apache.kafka.tools.consumer.group.ConsumerGroupCommand since).
 */
export const consumerGroups: Tool<BasicContext> = (context) =>
  runCommand(
    context,
    parseConsumerGroupsOptions(context.argv, context.profile),
    function* (options) {
      if (options.action === 'validate-regex') return validateRegex(context, options.regex ?? '');
      const rules = outputRules[context.profile.toolVersion];
      const open = () => openAdmin(context, options.bootstrapServer ?? '', options.commandConfig);
      // Some releases create the client before their try block, so they do not catch its exceptions.
      const admin = rules.createsClientBeforeTry ? outsideTryBlock(open) : wrapFileErrors(open);
      admin.timeoutMs = options.timeoutMs;
      // The outer exception around the failure of an admin call (a Java future): 'execution' (ExecutionException),
      // 'runtime' (RuntimeException) or 'bare' (none).
      const wrapping = options.action === 'reset-offsets' ? rules.resetExceptionWrapping.future : 'execution';
      yield* withWrappedFailures(wrapping, () => runAction({ context, admin }, rules, options));
      return 0;
    },
    fail,
  );

/** Wraps an error of the properties file in a RuntimeException, as ConsumerGroupService does. */
function wrapFileErrors<T>(open: () => T): T {
  try {
    return open();
  } catch (error) {
    if (!(error instanceof Thrown) || !/^java\.n?io\./.test(error.thrown.exception)) throw error;
    throw new Thrown(runtimeException(error.thrown));
  }
}

/**
 * Prints an exception and returns the exit code. The JVM prints an exception from the options. If the command itself
 * fails, the exit code is 0, as in the real tool.
 */
function fail(context: ToolOutput, thrown: JavaException, thrownIn: ThrownIn): number {
  if (thrownIn === 'options') return failAsJvmDoes(context, thrown);
  printError(context, `Executing consumer group command failed due to ${thrown.message}`, thrown);
  return 0;
}

function* runAction(session: Session, rules: OutputRules, options: ConsumerGroupsOptions): Waiting<void> {
  const groups = function* () {
    return options.allGroups ? yield* listNames(session, rules) : [...new Set(options.groups)];
  };
  switch (options.action) {
    case 'list':
      return yield* listGroups(session, rules, options);
    case 'describe':
      return yield* describeGroups(session, rules, options, yield* groups());
    case 'delete':
      return yield* deleteGroups(session, rules, yield* groups());
    case 'reset-offsets':
      return yield* resetOffsets(session, rules, options, yield* groups());
    case 'delete-offsets':
      return yield* deleteOffsets(session, rules, options);
    case 'validate-regex':
      return;
  }
}

function validateRegex(context: ToolOutput, regex: string): number {
  const compiled = compileRe2(regex);
  // The real tool uses RE2/J, which does not limit nested groups. Its stack overflows instead.
  if (!compiled.ok && compiled.error === 'expression nests too deeply') {
    context.err('Exception in thread "main" java.lang.StackOverflowError');
    return 1;
  }
  const result = compiled.ok ? 'valid' : `invalid: ${compiled.error}`;
  context.out(`The regular expression \`${regex}\` is ${result}.`);
  return 0;
}

function* orderedGroups({ admin }: Session) {
  return inHashMapOrder(yield* listConsumerGroups(admin), ({ group }) => group);
}

function* listNames(session: Session, rules: OutputRules): Waiting<readonly string[]> {
  return (yield* withWrappedFailures(rules.groupExceptionWrapping, () => orderedGroups(session))).map(
    ({ group }) => group,
  );
}

function* listGroups(session: Session, rules: OutputRules, { states, types }: ConsumerGroupsOptions): Waiting<void> {
  const { context } = session;
  if (states === undefined && types === undefined) {
    for (const group of yield* listNames(session, rules)) context.out(group);
    return;
  }
  const groups = yield* orderedGroups(session);
  const lower = (names: readonly string[] | undefined) => names?.map((name) => name.toLowerCase()) ?? [];
  const [stateFilter, typeFilter] = [lower(states), lower(types)];
  const shown = groups.filter(
    ({ state, type }) =>
      (stateFilter.length === 0 || stateFilter.includes(state.toLowerCase())) &&
      (typeFilter.length === 0 || typeFilter.includes(type)),
  );
  const minGroupWidth = 15;
  const widths = rules.listColumnWidths(
    Math.max(minGroupWidth, ...shown.map(({ group }) => group.length)),
    types !== undefined,
    states !== undefined,
  );
  const row = (group: string, type: string, state: string) =>
    formatRow(widths, [group, ...(types === undefined ? [] : [type]), ...(states === undefined ? [] : [state])]);
  context.out(row('GROUP', 'TYPE', 'STATE'));
  for (const { group, state, type } of shown) context.out(row(group, groupTypeText(type), state));
}

function* deleteGroups(session: Session, rules: OutputRules, groups: readonly string[]): Waiting<void> {
  const { context } = session;
  const remove = function* (group: string) {
    yield* requireCoordinator(session, 'deleteConsumerGroups', group);
    return yield* deleteGroup(session.admin, group);
  };
  const results = yield* mapWaiting(groups, function* (group) {
    return { group, ...(yield* resultOrFailure(() => remove(group))) };
  });
  const inOrder = (selected: typeof results) => inHashMapOrder(selected, ({ group }) => group);
  const deleted = inOrder(results.filter(({ errorCode }) => errorCode === 'NONE')).map(({ group }) => group);
  const failed = inOrder(results.filter(({ errorCode }) => errorCode !== 'NONE'));
  if (failed.length === 0) {
    context.out(`Deletion of requested consumer groups (${rules.deletedList(deleted)}) was successful.`);
    return;
  }
  printError(context, 'Deletion of some consumer groups failed:', 'GroupNotDeleted');
  for (const result of failed)
    context.out(
      `* Group '${result.group}' could not be deleted due to: ` +
        `${rules.deletionExceptions === 'bare' ? '' : 'java.util.concurrent.ExecutionException: '}` +
        `${throwableText(exceptionOf(result))}`,
    );
  if (deleted.length > 0)
    context.out(`\nThese consumer groups were deleted successfully: ${rules.partlyDeletedList(deleted)}`);
}

function* deleteOffsets(
  session: Session,
  rules: OutputRules,
  { groups, topics }: ConsumerGroupsOptions,
): Waiting<void> {
  const { context } = session;
  const [group = ''] = groups;
  const { errorTexts } = clientVersions[context.profile.toolVersion];
  const failedTopics: { readonly topic: string; readonly answer: Failure }[] = [];
  const named = (yield* mapWaiting(topics, function* ({ topic, partitions: ids }) {
    const known = ids ?? (yield* resultOrFailure(() => findPartitions(session, topic)));
    if (isFailure(known)) failedTopics.push({ topic, answer: known });
    return isFailure(known) ? [] : known.map((partition) => ({ topic, partition }));
  })).flat();
  const partitions = distinctPartitions(named);
  const result = yield* resultOrFailure(function* () {
    yield* requireCoordinator(session, 'deleteConsumerGroupOffsets', group);
    return yield* deleteGroupOffsets(session.admin, group, partitions);
  });
  const answers = isFailure(result)
    ? partitions.map(() => failure(result.errorCode, errorTexts[result.errorCode] ?? result.errorMessage))
    : result;
  const notDeleted = 'OffsetsNotDeleted';
  for (const { answer } of failedTopics) context.reportProblem?.({ thrown: exceptionOf(answer) });
  if (isFailure(result)) {
    if (result.errorCode === 'GROUP_ID_NOT_FOUND') printError(context, rules.noSuchGroup(group), notDeleted);
    else if (result.errorCode === 'INVALID_GROUP_ID') printError(context, rules.invalidGroup(group), notDeleted);
    else printError(context, `${rules.otherErrorPrefix}: ${result.errorCode}`, notDeleted);
  } else if (answers.some(({ errorCode }) => errorCode !== 'NONE')) {
    printError(context, rules.partitionErrorsMessage, notDeleted);
  } else {
    context.out(
      rules.offsetsDeleted(
        group,
        topics.map(({ topic, partitions: ids }) => (ids ? `${topic}:${ids.join()}` : topic)),
      ),
    );
  }
  const rows = [
    ...partitions.map((each, index) => ({ ...each, answer: answers[index]! })),
    ...failedTopics.map((each) => ({ ...each, partition: rules.unknownPartitionText })),
  ]
    .sort((a, b) => compareTexts(`${a.topic}${a.partition}`, `${b.topic}${b.partition}`))
    .map(({ topic, partition, answer }) => [
      topic,
      partition,
      answer.errorCode === 'NONE'
        ? 'Successful'
        : `${rules.deleteOffsetsTable.errorPrefix}${throwableText(exceptionOf(answer))}`,
    ]);
  printTable(
    context,
    rules.deleteOffsetsTable.lineEnds,
    rules.deleteOffsetsTable.widths,
    ['TOPIC', 'PARTITION', 'STATUS'],
    rows,
  );
}
