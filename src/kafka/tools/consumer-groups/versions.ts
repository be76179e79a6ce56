import { byRelease, factsByRelease } from '../../../base/profiles/releases';
import { defaultOptions, flag, long, text, withConditions } from '../../parsing/joptOption';
import { javaOptionOrder, scalaOptionOrder } from '../../parsing/optionOrder';
import type { ToolSyntax } from '../../parsing/toolSyntax';
import type { ToolVersion } from '../../parsing/toolVersion';
import { basicResetOptions, extraResetOptions, groupToolOptions, groupToolPurpose } from '../sharedOptions';
import { newDryRunWarning, oldDryRunWarning } from './messages';
import type { LineEnds } from './table';

const commonOptions = [
  ...defaultOptions,
  ...groupToolOptions,
  ...basicResetOptions,
  ...extraResetOptions,
  flag('all-topics', 'All topics of a group, for --reset-offsets.'),
  text('group', 'consumer group', 'A group; may be repeated.'),
  text('topic', 'topic', 'A topic, or some of its partitions, as topic:0,1; may be repeated.'),
] as const;

/** Name, argument and description of --timeout. The default differs between releases. */
const timeout = ['timeout', 'timeout (ms)', 'Maximum time to wait for the cluster.'] as const;
/** --type, since Kafka 3.8. */
const typeOption = withConditions(
  { availableIf: ['list'] },
  text('type', /* placeholder */ '', 'List groups of these types: classic, consumer.', { required: false }),
);

const earlyActions = ['list', 'describe', 'delete', 'reset-offsets', 'delete-offsets'] as const;
const laterActions = [...earlyActions, 'validate-regex'] as const;
export type ConsumerGroupsAction = (typeof laterActions)[number];

/** Options of kafka-consumer-groups by release. `timeout` has the name and the help texts of --timeout. */
export const consumerGroupsOptions = byRelease({
  '2.8': [...commonOptions, long(...timeout, { defaultValue: 5000 })],
  '3.9': [...commonOptions, long(...timeout, { defaultValue: 5000 }), typeOption],
  '4.1': [
    ...commonOptions,
    long(...timeout, { defaultValue: 30000 }),
    typeOption,
    text('validate-regex', 'regex', 'Check a regular expression for subscriptions.'),
  ],
});

export type OptionName = (typeof consumerGroupsOptions)[ToolVersion][number]['name'];

export const groupSelectionOptions = ['group', 'all-groups'] as const;
/** The actions that work on whole groups (allConsumerGroupLevelOpts in Kafka). */
export const groupLevelActions = ['list', 'describe', 'delete', 'reset-offsets'] as const;

/** Differences between releases in checking arguments. */
export interface ConsumerGroupsRules {
  /** The first line of the help text. */
  readonly about: string;
  readonly actions: readonly ConsumerGroupsAction[];
  /** An invalid value of an option prints the usage text, if the tool reads it before it creates the admin client. */
  readonly exceptionsShowUsage: boolean;
  /** When the tool handles --help. 2.8 first checks the other options. */
  readonly helpOrder: 'before-checks' | 'after-checks';
  /** Sorts a set of options for checks and messages. The real 4.3 tool has a random order, so we keep the given one. */
  readonly optionOrder: <N extends OptionName>(names: readonly N[]) => readonly N[];
  /** Like `optionOrder`, for the options that set the target of a reset, such as --to-earliest. */
  readonly scenarioOrder: <N extends OptionName>(names: readonly N[]) => readonly N[];
  /** Formats those options for the error about --reset-offsets without a target. */
  readonly scenarioSetText: (names: readonly string[]) => string;
  /** The options that the error about a missing --group lists. Some lists are wrong, as in the real tool. */
  readonly suggestedOptions: {
    readonly describe: readonly OptionName[];
    readonly deleteOffsets: readonly OptionName[];
  };
  readonly dryRunWarning: string;
  /** `states` has the valid values of --list --state, and `types` (below) has the valid values of --list --type. */
  readonly states: readonly string[];
  readonly statesIgnoreCase: boolean;
  /** The tool has its own messages for a malformed "topic:partitions". 2.8 shows Java's exceptions. */
  readonly validatesTopicArgument: boolean;
  /** The tool reads a reset's target before the topics. Of several offsets, dates or files, it uses the first. */
  readonly readsTargetFirst: boolean;
  readonly types: readonly string[];
}

const keepOrder = <N>(names: readonly N[]): readonly N[] => names;
const classicStates = ['PreparingRebalance', 'CompletingRebalance', 'Stable', 'Dead', 'Empty'];
const states = [...classicStates, 'Assigning', 'Reconciling'];

/** Each release lists only the fields that differ from the previous release. */
export const consumerGroupsRules = factsByRelease<ConsumerGroupsRules>({
  '2.8': {
    about:
      'This tool helps to list all consumer groups, describe a consumer group, delete consumer group info, or reset ' +
      'consumer group offsets.',
    actions: earlyActions,
    exceptionsShowUsage: true,
    helpOrder: 'after-checks',
    optionOrder: keepOrder,
    scenarioOrder: scalaOptionOrder,
    scenarioSetText: (names) => `HashSet(${names.join(', ')})`,
    suggestedOptions: { describe: groupSelectionOptions, deleteOffsets: ['group', 'topic'] },
    dryRunWarning: oldDryRunWarning(/* after the first sentence */ ''),
    states: classicStates,
    statesIgnoreCase: false,
    validatesTopicArgument: false,
    readsTargetFirst: false,
    types: [],
  },
  '3.9': {
    exceptionsShowUsage: false,
    helpOrder: 'before-checks',
    optionOrder: javaOptionOrder,
    scenarioOrder: javaOptionOrder,
    scenarioSetText: (names) => `[${names.join(', ')}]`,
    suggestedOptions: { describe: groupLevelActions, deleteOffsets: groupSelectionOptions },
    states,
    statesIgnoreCase: true,
    validatesTopicArgument: true,
    types: ['Consumer', 'Classic'],
  },
  '4.1': {
    actions: laterActions,
    suggestedOptions: { describe: groupSelectionOptions, deleteOffsets: ['group', 'topic'] },
    types: ['Classic', 'Consumer'],
    dryRunWarning: oldDryRunWarning(/* after the first sentence */ ' '),
  },
  '4.3': {
    optionOrder: keepOrder,
    scenarioOrder: keepOrder,
    dryRunWarning: newDryRunWarning,
    readsTargetFirst: true,
  },
  '4.4': { about: 'This tool helps to list, describe, delete and manage the offsets of consumer groups.' },
});

/** Differences between releases in the tables and messages. */
export interface OutputRules {
  /** Where the tables of --describe have line ends. In all `LineEnds`, 'none' puts the rows on one line (a 3.9 bug). */
  readonly describeTableLineEnds: LineEnds;
  /** The order of partitions in --describe: by a Java hash map, or by topic and partition. */
  readonly describeOrder: 'by-hash' | 'by-name';
  /** The partitions of a member have the order of a Scala map instead. */
  readonly hasMemberRowsInScalaMap: boolean;
  /** The tool creates the admin client before its try block, so the JVM prints the client's exceptions. */
  readonly createsClientBeforeTry: boolean;
  /** The outer exception (ExecutionException or RuntimeException) if listing groups or reading their offsets fails. */
  readonly groupExceptionWrapping: 'execution' | 'runtime';
  /** The outer exception that --reset-offsets adds to its own exceptions and to those of futures. 'bare' adds none. */
  readonly resetExceptionWrapping: {
    readonly own: 'bare' | 'runtime';
    readonly future: 'execution' | 'runtime' | 'bare';
  };
  /** For a missing or leaderless partition. 'check-first': --describe shows no offset, and --reset-offsets refuses. */
  readonly unavailablePartitions: 'metadata-time-out' | 'time-out' | 'check-first';
  /** What the release's Jackson calls an exception and two types. */
  readonly csvErrors: Readonly<Record<'tooManyEntries' | 'int' | 'long', string>>;
  /** The tool warns if a partition has no record after the given date. */
  readonly warnsOfEmptyPartitions: boolean;
  /** 4.x prints the exception of a failed deletion without the future's exception around it. */
  readonly deletionExceptions: 'wrapped' | 'bare';
  readonly resetTableLineEnds: LineEnds;
  /** The columns of --reset-offsets have fixed widths, or fit the longest text. */
  readonly resetWidths: 'fixed' | 'fitted';
  readonly printsEmptyMemberTable: boolean;
  /** A member's assignment as "t(0,1)", "(0,1)" or "t:0,1". */
  readonly assignmentFormat: 'topic-in-front' | 'no-topic' | 'colon';
  /** --reset-offsets prints the new offsets in the order of a Scala or a Java hash map. */
  readonly resetOrder: 'scala' | 'java';
  readonly logger: string;
  /** The end of the warning about an offset outside the log. */
  readonly offsetWarningEnd: '' | '.';
  /** The text between host:port and (id) of a coordinator. */
  readonly coordinatorSeparator: string;
  /** These two are the widths of the columns GROUP and STATE in the table of --describe --state. */
  readonly stateGroupWidth: 'same-as-coordinator' | 'fitted';
  readonly stateWidth: number;
  readonly noAssignorText: string;
  /** A group that does not exist causes an error (since 4.0). Before, it was described as dead. */
  readonly refusesUnknownGroups: boolean;
  /** --verbose adds columns with epochs (since 4.0). */
  readonly hasEpochColumns: boolean;
  readonly listColumnWidths: (groupWidth: number, includeType: boolean, includeState: boolean) => readonly number[];
  /** Formats the deleted groups if all deletions succeeded. */
  readonly deletedList: (groups: readonly string[]) => string;
  /** Formats the deleted groups if the deletion of other groups failed. */
  readonly partlyDeletedList: (groups: readonly string[]) => string;
  readonly offsetsDeleted: (group: string, topics: readonly string[]) => string;
  readonly noSuchGroup: (group: string) => string;
  readonly invalidGroup: (group: string) => string;
  readonly partitionErrorsMessage: string;
  /** --delete-offsets prints this before the name of any other error of the group. */
  readonly otherErrorPrefix: string;
  /** The partition number that is printed if the topic does not exist and no partition was given. */
  readonly unknownPartitionText: string;
  readonly deleteOffsetsTable: {
    readonly widths: readonly number[];
    readonly lineEnds: LineEnds;
    readonly errorPrefix: string;
  };
}

const quoted = (groups: readonly string[]) => groups.map((group) => `'${group}'`).join(', ');

export const outputRules = factsByRelease<OutputRules>({
  '2.8': {
    describeTableLineEnds: 'after-each-row',
    describeOrder: 'by-hash',
    createsClientBeforeTry: true,
    groupExceptionWrapping: 'execution',
    resetExceptionWrapping: { own: 'bare', future: 'execution' },
    unavailablePartitions: 'metadata-time-out',
    csvErrors: { tooManyEntries: 'CsvMappingException', int: 'Integer', long: 'Long' },
    warnsOfEmptyPartitions: false,
    deletionExceptions: 'wrapped',
    resetTableLineEnds: 'after-each-row',
    resetWidths: 'fixed',
    printsEmptyMemberTable: false,
    assignmentFormat: 'topic-in-front',
    hasMemberRowsInScalaMap: true,
    resetOrder: 'scala',
    logger: 'kafka.admin.ConsumerGroupCommand$',
    offsetWarningEnd: '',
    coordinatorSeparator: ' ',
    stateGroupWidth: 'same-as-coordinator',
    stateWidth: 15,
    noAssignorText: '',
    refusesUnknownGroups: false,
    hasEpochColumns: false,
    listColumnWidths: (width) => [width, 0],
    deletedList: (groups) => `'${groups.join("', '")}'`,
    partlyDeletedList: quoted,
    offsetsDeleted: (group, topics) =>
      `Request succeed for deleting offsets with topic ${topics.join(', ')} group ${group}`,
    noSuchGroup: (group) => `'${group}' does not exist.`,
    invalidGroup: (group) => `'${group}' is not valid.`,
    unknownPartitionText: 'Not Provided',
    partitionErrorsMessage: 'Encounter some partition level error, see the follow-up details:',
    otherErrorPrefix: 'Encounter some unknown error',
    deleteOffsetsTable: { widths: [30, 15, 15], lineEnds: 'after-each-row', errorPrefix: 'Error: ' },
  },
  '3.9': {
    describeTableLineEnds: 'between-rows',
    createsClientBeforeTry: false,
    groupExceptionWrapping: 'runtime',
    resetExceptionWrapping: { own: 'runtime', future: 'runtime' },
    unavailablePartitions: 'time-out',
    csvErrors: { tooManyEntries: 'CsvReadException', int: '`int`', long: '`long`' },
    warnsOfEmptyPartitions: true,
    resetTableLineEnds: 'none',
    printsEmptyMemberTable: true,
    assignmentFormat: 'no-topic',
    hasMemberRowsInScalaMap: false,
    resetOrder: 'java',
    coordinatorSeparator: '  ',
    logger: 'org.apache.kafka.tools.consumer.group.ConsumerGroupCommand',
    listColumnWidths: (width, includeType, includeState) => [
      width + 10,
      ...(includeType ? [20] : []),
      ...(includeState ? [20] : []),
    ],
    deletedList: (groups) => `'${groups.join(', ')}'`,
    partlyDeletedList: (groups) => `'${groups.join("'")}', '`,
    deleteOffsetsTable: { widths: [30, 15, 15], lineEnds: 'none', errorPrefix: 'Error: :' },
  },
  '4.1': {
    describeTableLineEnds: 'after-each-row',
    resetExceptionWrapping: { own: 'runtime', future: 'bare' },
    deletionExceptions: 'bare',
    resetTableLineEnds: 'after-each-row',
    assignmentFormat: 'colon',
    stateGroupWidth: 'fitted',
    stateWidth: 20,
    noAssignorText: '-',
    refusesUnknownGroups: true,
    hasEpochColumns: true,
    deletedList: quoted,
    partlyDeletedList: quoted,
    offsetsDeleted: (group) => `Request succeeded for deleting offsets from group ${group}.`,
    noSuchGroup: () => 'The group id does not exist.',
    invalidGroup: () => 'The group id is invalid.',
    unknownPartitionText: '-',
    partitionErrorsMessage: 'Encountered some partition-level error, see the follow-up details.',
    otherErrorPrefix: 'Encountered some unknown error',
    deleteOffsetsTable: { widths: [15, 10, 15], lineEnds: 'after-each-row', errorPrefix: 'Error: ' },
  },
  '4.3': {
    describeOrder: 'by-name',
    unavailablePartitions: 'check-first',
    resetWidths: 'fitted',
    logger: 'org.apache.kafka.tools.OffsetsUtils',
  },
  '4.4': { logger: 'org.apache.kafka.tools.GroupOffsetsResetter', offsetWarningEnd: '.' },
});

export const syntax: ToolSyntax = {
  ...groupToolPurpose,
  grammar: (release) => consumerGroupsOptions[release],
};
