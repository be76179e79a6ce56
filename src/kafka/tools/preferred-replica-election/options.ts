import { parseCommandLine } from '../../parsing/commandLine';
import { defaultOptions, text, withConditions } from '../../parsing/joptOption';
import type { ParseOutcome } from '../../parsing/parseOutcome';
import type { ToolSyntax } from '../../parsing/toolSyntax';
import type { ToolProfile } from '../../parsing/toolVersion';

export interface PreferredReplicaElectionOptions {
  /** Either this or `zookeeper` is given. */
  readonly bootstrapServer: string | undefined;
  readonly zookeeper: string | undefined;
  readonly adminConfig: string | undefined;
  /** Path of a file like {"partitions":[{"topic":"t","partition":0}]}. Undefined means all partitions. */
  readonly jsonFile: string | undefined;
}

const options = [
  ...defaultOptions,
  withConditions(
    { availableIf: ['bootstrap-server'] },
    text('admin.config', 'config file', 'Properties file for the admin client.'),
  ),
  text('bootstrap-server', 'host:port', 'Brokers to connect to. Required without --zookeeper.'),
  text(
    'path-to-json-file',
    'list of partitions for which preferred replica leader election needs to be triggered',
    'JSON file with the partitions of the election. Default: all.',
  ),
  text('zookeeper', 'urls', 'DEPRECATED: connect to ZooKeeper directly.'),
] as const;

/**
 * Reads the arguments of kafka-preferred-replica-election, which exists only in 2.8
 * (PreferredReplicaLeaderElectionCommand).
 */
export function parsePreferredReplicaElectionOptions(
  argv: readonly string[],
  profile: ToolProfile,
): ParseOutcome<PreferredReplicaElectionOptions> {
  return parseCommandLine(argv, profile, {
    options,
    // The tool prints this line before it parses its arguments.
    banner: {
      stream: 'stdout',
      text: 'This tool is deprecated. Please use kafka-leader-election tool. Tracking issue: KAFKA-8405',
    },
    read: (line) => {
      line.exitIfHelpOrVersion(
        "This tool helps to causes leadership for each partition to be transferred back to the 'preferred replica', " +
          'it can be used to balance leadership among the servers.',
      );
      if (line.has('bootstrap-server') === line.has('zookeeper')) {
        line.exitWithUsage("Exactly one of '[bootstrap-server]' or '[zookeeper]' must be provided");
      }
      return {
        jsonFile: line.text('path-to-json-file'),
        zookeeper: line.text('zookeeper'),
        adminConfig: line.has('zookeeper') ? undefined : line.text('admin.config'),
        bootstrapServer: line.text('bootstrap-server'),
      };
    },
  });
}

export const syntax: ToolSyntax = {
  grammar: () => options,
  effect: 'changes',
  synonyms: { 'admin.config': 'command-config' },
};
