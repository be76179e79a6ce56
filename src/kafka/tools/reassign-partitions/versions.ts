import type { JsonMessageStyle } from '../../../base/jvm/kafkaJson';
import { byRelease, factsByRelease } from '../../../base/profiles/releases';
import { defaultOptions, flag, long, text } from '../../parsing/joptOption';
import type { ToolSyntax } from '../../parsing/toolSyntax';

const commonOptions = [
  ...defaultOptions,
  flag('additional', 'Add to the running reassignments, or change their throttle.'),
  text('broker-list', 'brokerlist', 'Brokers to move to, as 0,1,2; for --generate.'),
  flag('cancel', 'Cancel a running reassignment.'),
  text('command-config', 'Admin client property file', 'Properties file for the admin client.'),
  flag('disable-rack-aware', 'Ignore racks when placing replicas.'),
  flag('execute', 'Start the reassignment of --reassignment-json-file.'),
  flag('generate', 'Propose a reassignment, without starting it.'),
  flag('list', 'List the running reassignments.'),
  flag('preserve-throttles', 'Do not remove the throttles.'),
  text(
    'reassignment-json-file',
    'manual assignment json file path',
    'JSON file with a reassignment:\n{"version":1,"partitions":[{"topic":"t",\n "partition":0,"replicas":[1,2]}]}',
  ),
  long(
    'replica-alter-log-dirs-throttle',
    'replicaAlterLogDirsThrottle',
    'Bytes per second between directories of a broker.',
    { defaultValue: -1 },
  ),
  long('throttle', 'throttle', 'Bytes per second between brokers.', { defaultValue: -1 }),
  long('timeout', 'timeout', 'Milliseconds to wait until moves between directories begin.', { defaultValue: 10000 }),
  text(
    'topics-to-move-json-file',
    'topics to reassign json file path',
    'JSON file with topics for --generate:\n{"version":1,"topics":[{"topic":"t"}]}',
  ),
  flag('verify', 'Check whether a reassignment is complete, and if so, remove its throttles.'),
] as const;

const serversPlaceholder = 'Server(s) to use for bootstrapping';

const zookeeperOptions = [
  ...commonOptions,
  text('bootstrap-server', serversPlaceholder, 'Brokers to connect to.'),
  text('zookeeper', 'urls', 'DEPRECATED: connect to ZooKeeper directly.'),
] as const;

// `required: false` means that the option may be given without a value.
const controllerOptions = [
  ...commonOptions,
  text(
    'bootstrap-controller',
    'bootstrap controller to connect to',
    'Controllers to connect to, for --cancel and --list.',
    { required: false },
  ),
  text('bootstrap-server', serversPlaceholder, 'Brokers to connect to.', { required: false }),
  flag('disallow-replication-factor-change', 'Refuse a reassignment that changes how many replicas a partition has.'),
] as const;

export type OptionName = (typeof zookeeperOptions | typeof controllerOptions)[number]['name'];
export const reassignPartitionsOptions = byRelease({
  '2.8': zookeeperOptions,
  '3.9': [...commonOptions, text('bootstrap-server', serversPlaceholder, 'REQUIRED: brokers to connect to.')],
  '4.1': controllerOptions,
});

export interface ReassignVersion {
  /** The options that say where to connect. If none of them is given, the tool prints `noConnectionMessage`. */
  readonly connectionOptions: readonly OptionName[];
  readonly noConnectionMessage: string;
  /** The language of the tool's sets and maps, which decides the order of its output. */
  readonly collections: 'scala' | 'java';
  /** Whether errors about JSON values have the wording of Kafka's Scala code or of its Java code. */
  readonly jsonErrorWording: JsonMessageStyle;
  /** The last word of "Reassignment of partition t-0 is ...". */
  readonly wordForCompleted: 'complete' | 'completed';
  readonly duplicateList: (items: readonly (string | number)[]) => string;
  /** The message "None of the specified partition moves are active." has a line end. */
  readonly hasNewlineAfterNoMoves: boolean;
  /** The current assignment includes the directories of replicas on running brokers. */
  readonly showsLogDirs: boolean;
  /** The tool refuses a missing partition, and its error message names the missing topic or partition. */
  readonly checksPartitionsExist: boolean;
  /** --verify reports the error of a topic without the ExecutionException around it. */
  readonly unwrapsTopicErrors: boolean;
  /**
   * Whether --cancel cancels a reassignment that adds and removes these replicas. Kafka 3.9 has a bug: its test of
   * `adding` is inverted, so it ignores a reassignment that only adds replicas.
   */
  readonly canCancel: (adding: readonly number[], removing: readonly number[]) => boolean;
  /** Directory moves are reported in one line, or each in its own. */
  readonly reportsMoves: 'together' | 'each';
  /** The algorithm of --generate: Kafka's AdminUtils ('shifted') or its StripedReplicaPlacer ('striped'). */
  readonly placement: 'shifted' | 'striped';
}

export const versions = factsByRelease<ReassignVersion>({
  '2.8': {
    connectionOptions: ['zookeeper', 'bootstrap-server'],
    noConnectionMessage: 'Please specify --bootstrap-server',
    collections: 'scala',
    jsonErrorWording: 'scala',
    wordForCompleted: 'complete',
    duplicateList: (items) => items.join(),
    hasNewlineAfterNoMoves: true,
    showsLogDirs: false,
    checksPartitionsExist: false,
    unwrapsTopicErrors: true,
    canCancel: (adding, removing) => adding.length > 0 || removing.length > 0,
    reportsMoves: 'together',
    placement: 'shifted',
  },
  '3.9': {
    collections: 'java',
    jsonErrorWording: 'java',
    wordForCompleted: 'completed',
    duplicateList: (items) => `[${items.join(', ')}]`,
    hasNewlineAfterNoMoves: false,
    checksPartitionsExist: true,
    unwrapsTopicErrors: false,
    reportsMoves: 'each',
    connectionOptions: ['bootstrap-server'],
    canCancel: (adding, removing) => adding.length === 0 || removing.length > 0,
  },
  '4.1': {
    connectionOptions: ['bootstrap-server', 'bootstrap-controller'],
    noConnectionMessage: 'Please specify either --bootstrap-server or --bootstrap-controller',
    canCancel: (adding, removing) => adding.length > 0 || removing.length > 0,
    placement: 'striped',
  },
  '4.3': { showsLogDirs: true },
});

export const syntax: ToolSyntax = {
  grammar: (release) => reassignPartitionsOptions[release],
  // --verify removes the throttles of a finished reassignment.
  actions: { generate: 'reads', list: 'reads', execute: 'changes', verify: 'changes', cancel: 'changes' },
  effect: 'reads',
};
