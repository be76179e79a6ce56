import type { Purpose } from '../../base/typedCall';
import type { ArgparseGroup } from '../parsing/argparseParser';
import { flag, long, text, withConditions } from '../parsing/joptOption';

/**
 * --bootstrap-server and --bootstrap-controller of kafka-features and kafka-metadata-quorum.
 * @param controllers the words for the controllers in the help text
 */
export function serverOrControllerGroup(controllers: string, { required = true } = {}): ArgparseGroup {
  const help = 'A comma-separated list of host:port pairs to use for establishing the connection to the';
  return {
    exclusive: true,
    ...(required ? { required } : {}),
    arguments: [
      { flags: ['--bootstrap-server'], help: `${help} Kafka cluster.` },
      { flags: ['--bootstrap-controller'], help: `${help} ${controllers}.` },
    ],
  };
}

/** The connection options of kafka-verifiable-producer and kafka-verifiable-consumer. */
export function verifiableClientConnection({ hasBrokerList }: { readonly hasBrokerList: boolean }): ArgparseGroup {
  const metavar = 'HOST1:PORT1[,HOST2:PORT2[...]]';
  const servers = { flags: ['--bootstrap-server'], metavar, help: 'REQUIRED: brokers to connect to' } as const;
  const brokerList = { flags: ['--broker-list'], metavar, help: 'DEPRECATED, use --bootstrap-server' } as const;
  return {
    exclusive: true,
    required: true,
    title: 'Connection Group',
    description: 'Group of arguments for connection to brokers',
    arguments: hasBrokerList ? [servers, brokerList] : [servers],
  };
}

/** Options of the tools for consumer groups, share groups and streams groups. */
export const groupToolOptions = [
  text('bootstrap-server', 'server to connect to', 'REQUIRED: brokers to connect to.'),
  text('command-config', 'command config property file', 'Properties file for the admin client.'),
  flag('list', 'List groups.'),
  flag('describe', 'Show offsets and lag of groups, or their members or state.'),
  flag('all-groups', 'All groups.'),
  flag('delete', 'Delete groups.'),
  flag('delete-offsets', 'Delete offsets of a group.'),
  withConditions({ availableIf: ['describe'] }, flag('members', 'Describe the members of the group.')),
  withConditions({ availableIf: ['describe'] }, flag('offsets', 'Describe offsets and lag (the default).')),
  withConditions(
    { availableIf: ['describe', 'list'] },
    // `required: false` means that the option may be given without a value.
    text('state', /* placeholder */ '', 'Describe the state, or list groups in these states.', { required: false }),
  ),
  withConditions({ availableIf: ['describe'] }, flag('verbose', 'Show more details.')),
] as const;

/** The options for --reset-offsets that the tools for consumer, share and streams groups all have. */
export const basicResetOptions = [
  flag('reset-offsets', 'Reset offsets of groups without members.'),
  flag('dry-run', 'Only show what --reset-offsets would do.'),
  flag('execute', 'Commit the offsets of --reset-offsets.'),
  text('to-datetime', 'datetime', 'Reset to a time, as YYYY-MM-DDThh:mm:ss.sss.'),
  flag('to-earliest', 'Reset to the earliest offsets.'),
  flag('to-latest', 'Reset to the latest offsets.'),
] as const;

/** The options for --reset-offsets that kafka-share-groups does not have. */
export const extraResetOptions = [
  long('to-offset', 'offset', 'Reset to an offset.'),
  text('from-file', 'path to CSV file', 'Reset to the offsets of a CSV file.'),
  text('by-duration', 'duration', 'Reset to this duration before now, as PnDTnHnMnS.'),
  flag('to-current', 'Reset to the current offsets.'),
  long('shift-by', 'number-of-offsets', 'Add this number to the offsets. It may be negative.'),
  flag('export', 'Print the result of --reset-offsets as CSV.'),
] as const;

/** What the tools for consumer, share and streams groups do. Without --execute, --reset-offsets only shows a plan. */
export const groupToolPurpose: Purpose = {
  actions: {
    list: 'reads',
    describe: 'reads',
    'reset-offsets': 'reads',
    delete: 'changes',
    'delete-offsets': 'changes',
    execute: 'changes',
  },
  effect: 'reads',
  targets: ['group', 'topic'],
};
