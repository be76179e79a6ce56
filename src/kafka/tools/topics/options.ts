import { javaIntHashSetOrder } from '../../../base/jvm/hashOrder';
import { type CommandLine, parseCommandLine } from '../../parsing/commandLine';
import { javaSplit } from '../../parsing/javaSplit';
import { scalaOptionOrder } from '../../parsing/optionOrder';
import type { ParseOutcome } from '../../parsing/parseOutcome';
import { adminExceptions, type ToolProfile, type ToolVersion } from '../../parsing/toolVersion';
import { readInt } from '../optionChecks';
import { type OptionName, responseLimitOption, type TopicsVersion, topicsOptions, versions } from './versions';

const actions = ['create', 'list', 'alter', 'describe', 'delete'] as const;
type TopicsAction = (typeof actions)[number];

export interface TopicsOptions {
  readonly action: TopicsAction;
  readonly bootstrapServer: string | undefined;
  readonly zookeeper: string | undefined;
  readonly commandConfig: string | undefined;
  readonly topic: string | undefined;
  /** As the user typed it. It may be invalid. */
  readonly topicId: string | undefined;
  readonly partitions: number | undefined;
  readonly replicationFactor: number | undefined;
  /** The brokers of each partition, starting with partition 0. */
  readonly replicaAssignment: readonly (readonly number[])[] | undefined;
  readonly configs: readonly (readonly [key: string, value: string])[];
  readonly configsToDelete: readonly string[];
  readonly rackAware: boolean;
  readonly underReplicated: boolean;
  readonly unavailable: boolean;
  readonly underMinIsr: boolean;
  readonly atMinIsr: boolean;
  readonly topicsWithOverrides: boolean;
  readonly ifExists: boolean;
  readonly ifNotExists: boolean;
  readonly excludeInternal: boolean;
}

type Line = CommandLine<OptionName>;

/** Options that make --describe print only some partitions. */
const partitionFilters = [
  'under-replicated-partitions',
  'under-min-isr-partitions',
  'at-min-isr-partitions',
  'unavailable-partitions',
] as const;

function actionsExcept(...allowed: readonly TopicsAction[]): readonly TopicsAction[] {
  return actions.filter((action) => !allowed.includes(action));
}

/** The checks of TopicCommandOptions.checkArgs in 2.8. The caller has already checked that there is one action. */
function checkArgumentsIn28(line: Line): void {
  if (line.has('bootstrap-server') === line.has('zookeeper')) {
    line.illegalArgument('Only one of --bootstrap-server or --zookeeper must be specified');
  }
  if (line.has('describe') && line.has('if-exists')) line.require('topic');
  if (!line.has('list') && !line.has('describe')) line.require('topic');
  if (line.has('create') && !line.has('replica-assignment') && line.has('zookeeper'))
    line.require('partitions', 'replication-factor');
  if (line.has('bootstrap-server') && line.has('alter')) {
    // Ends the tool if all three options are given. `configHint` is added to the error message.
    line.forbidCombination(['bootstrap-server', 'config'], ['alter'], versions[line.version].configHint);
    line.require('partitions');
  }
  // The message names the first conflicting option, so some lists need the order of the real tool's Scala set.
  line.forbidTogether('config', actionsExcept('alter', 'create'));
  line.forbidTogether('delete-config', scalaOptionOrder([...actionsExcept('alter'), 'bootstrap-server']));
  checkPartitionOptions(line);
  const others: OptionName[] = [...actionsExcept('describe'), 'topics-with-overrides'];
  for (const filter of partitionFilters) {
    const zooKeeperOption: readonly OptionName[] = filter.endsWith('min-isr-partitions') ? ['zookeeper'] : [];
    line.forbidTogether(
      filter,
      scalaOptionOrder([...others, ...partitionFilters.filter((each) => each !== filter), ...zooKeeperOption]),
    );
  }
  line.forbidTogether('topics-with-overrides', scalaOptionOrder([...actionsExcept('describe'), ...partitionFilters]));
  checkFlagsForAction(line);
}

/** The checks of TopicCommandOptions.checkArgs since 3.x. The caller has already checked that there is one action. */
function checkArgumentsSince3(line: Line, { checksDeleteConfig, configHint }: TopicsVersion): void {
  if (!checksDeleteConfig && line.has('delete-config')) {
    line.print(
      'delete-config option is no longer supported and deprecated since version 4.0. The config will be fully ' +
        'removed in future releases.',
      'stderr',
    );
  }
  checkRequired(line, configHint);
  line.forbidTogether('config', actionsExcept('alter', 'create'));
  if (checksDeleteConfig) line.forbidTogether('delete-config', [...actionsExcept('alter'), 'bootstrap-server']);
  checkInvalidCombinations(line);
}

/** TopicCommandOptions.checkRequiredArgs since 3.x. */
function checkRequired(line: Line, configHint: string): void {
  if (!line.has('bootstrap-server')) line.illegalArgument('--bootstrap-server must be specified');
  if (line.has('describe') && line.has('if-exists')) {
    if (line.countGiven('topic', 'topic-id') === 0)
      line.exitWithUsage('--topic or --topic-id is required to describe a topic');
    if (line.countGiven('topic', 'topic-id') === 2) {
      line.print(
        'Only topic id will be used when both --topic and --topic-id are specified and topicId is not Uuid.ZERO_UUID',
      );
    }
  }
  if (!line.has('list') && !line.has('describe')) line.require('topic');
  if (line.has('alter')) {
    line.forbidCombination(['bootstrap-server', 'config'], ['alter'], configHint);
    line.require('partitions');
  }
}

/** TopicCommandOptions.checkInvalidArgs since 3.x. Unlike in 2.8, the partition filters can be combined. */
function checkInvalidCombinations(line: Line): void {
  checkPartitionOptions(line);
  for (const filter of partitionFilters)
    line.forbidTogether(filter, [...actionsExcept('describe'), 'topics-with-overrides']);
  line.forbidTogether('topics-with-overrides', actionsExcept('describe'));
  checkFlagsForAction(line);
}

function checkPartitionOptions(line: Line): void {
  line.forbidTogether('partitions', actionsExcept('alter', 'create'));
  line.forbidTogether('replication-factor', actionsExcept('create'));
  line.forbidTogether('replica-assignment', actionsExcept('alter', 'create'));
  if (line.has('create')) line.forbidTogether('replica-assignment', ['partitions', 'replication-factor']);
}

function checkFlagsForAction(line: Line): void {
  line.forbidTogether('if-exists', actionsExcept('alter', 'delete', 'describe'));
  line.forbidTogether('if-not-exists', actionsExcept('create'));
  line.forbidTogether('exclude-internal', actionsExcept('list', 'describe'));
}

/** Splits `--config name=value` like TopicCommand.parseTopicConfigsToBeAdded. */
function readConfigs(line: Line): TopicsOptions['configs'] {
  const pairs = line.texts('config').map((config) => javaSplit(config, /\s*=\s*/));
  if (pairs.some((pair) => pair.length !== 2)) {
    line.illegalArgument(
      'requirement failed: Invalid topic config: all configs to be added must be in the format "key=val".',
    );
  }
  return [...new Map(pairs.map(([key, value]) => [key!.trim(), value!.trim()]))];
}

/** Reads "1:2,2:3": the brokers of partition 0, then those of partition 1 (TopicCommand.parseReplicaAssignment). */
function readReplicaAssignment(line: Line, version: ToolVersion): TopicsOptions['replicaAssignment'] {
  const text = line.text('replica-assignment');
  if (!text) return undefined;
  const assignment: number[][] = [];
  for (const [partition, list] of javaSplit(text, ',').entries()) {
    const brokers = javaSplit(list, ':').map((id) => readInt(line, id.trim()));
    const repeated = brokers.filter((id, i) => brokers.indexOf(id) !== i);
    if (repeated.length > 0) {
      const ids = javaIntHashSetOrder(repeated).join(',');
      line.fail(
        adminExceptions[version].commandFailed,
        `Partition replica lists may not contain duplicate entries: ${ids}`,
      );
    }
    assignment.push(brokers);
    if (brokers.length !== assignment[0]!.length) {
      line.fail(
        adminExceptions[version].operation,
        `Partition ${partition} has different replication factor: ${versions[version].brokerListText(brokers)}`,
      );
    }
  }
  return assignment.length > 0 || versions[version].keepsEmptyAssignment ? assignment : undefined;
}

/** Reads the arguments of kafka-topics (TopicCommandOptions). It does not validate the topic's configurations. */
export function parseTopicsOptions(argv: readonly string[], profile: ToolProfile): ParseOutcome<TopicsOptions> {
  const version = profile.toolVersion;
  return parseCommandLine<OptionName, TopicsOptions>(argv, profile, {
    options: topicsOptions[version],
    read: (line) => {
      if (argv.length === 0) line.exitWithUsage('Create, delete, describe, or change a topic.');
      line.exitIfHelpOrVersion('This tool helps to create, delete, describe, or change a topic.');
      if (line.countGiven(...actions) !== 1) {
        line.exitWithUsage(
          'Command must include exactly one action: --list, --describe, --create, --alter or --delete',
        );
      }
      if (versions[version].supportsZooKeeper) checkArgumentsIn28(line);
      else checkArgumentsSince3(line, versions[version]);
      const connection = {
        zookeeper: line.text('zookeeper'),
        commandConfig: line.text('command-config'),
        bootstrapServer: line.text('bootstrap-server'),
      };
      line.markClientCreation(connection);
      line.endOptionChecks(); // Later exceptions count as errors of the command, not of its options.
      const changesTopic = line.has('create') || line.has('alter');
      // --partition-size-limit-per-response has no effect here, but the tool refuses a value that is not a number.
      if (line.has('describe')) line.number(responseLimitOption);
      return {
        ...connection,
        action: actions.find((action) => line.has(action))!,
        topic: line.text('topic'),
        partitions: changesTopic ? line.number('partitions') : undefined,
        replicationFactor: changesTopic ? line.number('replication-factor') : undefined,
        replicaAssignment: changesTopic ? readReplicaAssignment(line, version) : undefined,
        configs: changesTopic ? readConfigs(line) : [],
        configsToDelete: line.texts('delete-config').map((name) => name.trim()),
        topicId: line.has('describe') ? line.text('topic-id') : undefined,
        rackAware: !line.has('disable-rack-aware'),
        underReplicated: line.has('under-replicated-partitions'),
        unavailable: line.has('unavailable-partitions'),
        underMinIsr: line.has('under-min-isr-partitions'),
        atMinIsr: line.has('at-min-isr-partitions'),
        topicsWithOverrides: line.has('topics-with-overrides'),
        ifExists: line.has('if-exists'),
        ifNotExists: line.has('if-not-exists'),
        excludeInternal: line.has('exclude-internal'),
      };
    },
  });
}
