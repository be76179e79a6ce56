import { type CommandLine, parseCommandLine } from '../../parsing/commandLine';
import type { BootstrapOptions, ParseOutcome } from '../../parsing/parseOutcome';
import type { ToolProfile, ToolVersion } from '../../parsing/toolVersion';
import { type OptionName, reassignPartitionsOptions, versions } from './versions';

const actions = ['generate', 'execute', 'verify', 'cancel', 'list'] as const;
type ReassignAction = (typeof actions)[number];

export interface ReassignPartitionsOptions extends BootstrapOptions {
  readonly action: ReassignAction;
  /** Only 2.8 has this option. The tool ignores it if a bootstrap server is given too. */
  readonly zookeeper: string | undefined;
  /** Path of the plan for --execute, --verify and --cancel. */
  readonly reassignmentJsonFile: string | undefined;
  readonly topicsToMoveJsonFile: string | undefined;
  /** "0,1,2" for `generate`, as the user typed it. */
  readonly brokerList: string | undefined;
  readonly rackAware: boolean;
  /** Bytes per second between brokers. -1 means no throttle. */
  readonly throttle: number | bigint;
  /** Bytes per second between the directories of a broker. -1 means no throttle. */
  readonly replicaAlterLogDirsThrottle: number | bigint;
  readonly timeoutMs: number;
  /** --additional: execute the plan even if other reassignments are in progress. */
  readonly additional: boolean;
  readonly preserveThrottles: boolean;
  readonly disallowReplicationFactorChange: boolean;
}

type Line = CommandLine<OptionName>;

const requiredOptions: Readonly<Record<ReassignAction, readonly OptionName[]>> = {
  verify: ['reassignment-json-file'],
  generate: ['topics-to-move-json-file', 'broker-list'],
  execute: ['reassignment-json-file'],
  cancel: ['reassignment-json-file'],
  list: [],
};

const optionalOptions: Readonly<Record<ReassignAction, readonly OptionName[]>> = {
  verify: ['preserve-throttles', 'zookeeper'],
  generate: ['disable-rack-aware', 'zookeeper'],
  execute: [
    'additional',
    'throttle',
    'replica-alter-log-dirs-throttle',
    'timeout',
    'disallow-replication-factor-change',
    'zookeeper',
  ],
  cancel: ['preserve-throttles', 'timeout', 'bootstrap-controller'],
  list: ['bootstrap-controller'],
};

function checkConnection(line: Line, version: ToolVersion): void {
  const { connectionOptions, noConnectionMessage } = versions[version];
  const connectionCount = line.countGiven(...connectionOptions);
  if (connectionCount === 2 && !line.has('zookeeper'))
    line.exitWithUsage("Please don't specify both --bootstrap-server and --bootstrap-controller");
  if (connectionCount === 0) line.exitWithUsage(noConnectionMessage);
}

/** Options that do not work if --zookeeper is given without --bootstrap-server, in the order of 2.8's checks. */
const bootstrapServerOnly = [
  'additional',
  'cancel',
  'command-config',
  'replica-alter-log-dirs-throttle',
  'list',
  'timeout',
] as const;

/** Checks the options and returns the action (ReassignPartitionsCommand.validateAndParseArgs). */
function validate(line: Line, version: ToolVersion): ReassignAction {
  line.exitIfHelpOrVersion('This tool helps to move topic partitions between replicas.');
  const givenActions = actions.filter((action) => line.has(action));
  const [action] = givenActions;
  if (givenActions.length !== 1 || action === undefined) {
    return line.exitWithUsage(
      `Command must include exactly one action: ${actions.map((name) => `--${name}`).join(', ')}`,
    );
  }
  checkConnection(line, version);
  line.require(...requiredOptions[action]);
  const allowed: readonly string[] = [
    'bootstrap-server',
    'command-config',
    action,
    ...requiredOptions[action],
    ...optionalOptions[action],
  ];
  const notAllowed = line.givenNamesInOrder().find((name) => !allowed.includes(name));
  if (notAllowed !== undefined) line.exitWithUsage(`Option "[${notAllowed}]" can't be used with action "[${action}]"`);
  if (line.has('zookeeper') && !line.has('bootstrap-server')) {
    const refused = bootstrapServerOnly.find((name) => line.has(name));
    if (refused !== undefined) {
      line.fail('java.lang.RuntimeException', `You must specify --bootstrap-server when using "[${refused}]"`);
    }
  }
  return action;
}

/** Reads the arguments of kafka-reassign-partitions (ReassignPartitionsCommandOptions). */
export function parseReassignPartitionsOptions(
  argv: readonly string[],
  profile: ToolProfile,
): ParseOutcome<ReassignPartitionsOptions> {
  return parseCommandLine<OptionName, ReassignPartitionsOptions>(argv, profile, {
    options: reassignPartitionsOptions[profile.toolVersion],
    read: (line) => {
      const action = validate(line, profile.toolVersion);
      line.endOptionChecks(); // Later exceptions are printed as errors of the command, not of the options.
      if (line.has('zookeeper')) {
        line.print(
          line.has('bootstrap-server')
            ? 'Warning: ignoring deprecated --zookeeper option because --bootstrap-server was specified.  The ' +
                '--zookeeper option will be removed in a future version of Kafka.'
            : 'Warning: --zookeeper is deprecated, and will be removed in a future version of Kafka.',
        );
      }
      const commandConfig = line.text('command-config');
      const servers = {
        bootstrapServer: line.text('bootstrap-server'),
        bootstrapController: line.text('bootstrap-controller'),
      };
      line.markClientCreation({ ...servers, commandConfig });
      const connection = line.text('zookeeper') ?? servers.bootstrapServer ?? servers.bootstrapController;
      // In 4.x the parser accepts --bootstrap-server and --bootstrap-controller without a value. The tool then fails
      // with this exception.
      if (connection === undefined) line.fail('java.lang.NullPointerException', null);
      return {
        action,
        commandConfig,
        ...servers,
        zookeeper: line.text('zookeeper'),
        reassignmentJsonFile: line.text('reassignment-json-file'),
        topicsToMoveJsonFile: line.text('topics-to-move-json-file'),
        brokerList: line.text('broker-list'),
        rackAware: !line.has('disable-rack-aware'),
        throttle: line.long('throttle')!,
        replicaAlterLogDirsThrottle: line.long('replica-alter-log-dirs-throttle')!,
        timeoutMs: line.number('timeout')!,
        additional: line.has('additional'),
        preserveThrottles: line.has('preserve-throttles'),
        disallowReplicationFactorChange: line.has('disallow-replication-factor-change'),
      };
    },
  });
}
