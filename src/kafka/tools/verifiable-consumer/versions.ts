import { factsByRelease } from '../../../base/profiles/releases';
import { integer, text } from '../../parsing/argparseOption';
import type { ArgparseArgument, ArgparseParser } from '../../parsing/argparseParser';
import type { ToolSyntax } from '../../parsing/toolSyntax';
import { verifiableClientConnection } from '../sharedOptions';

/**
 * @param hasProtocols whether the tool has --group-protocol and --group-remote-assignor (since 3.7)
 * @param hasOldOptions whether the tool has --broker-list and a default for --session-timeout (up to 3.9)
 * @param hasNewOptionNames whether the tool has --command-config, and its help text shows GROUP-ID instead of GROUP_ID
 * (since 4.2)
 */
function parser({ hasProtocols = true, hasOldOptions = false, hasNewOptionNames = false }): ArgparseParser {
  const placeholder = (name: string) => name.replaceAll('-', hasNewOptionNames ? '-' : '_');
  const configFile = (flag: string) => text(flag, placeholder('CONFIG-FILE'), 'properties file for the consumer');
  const protocols: readonly ArgparseArgument[] = [
    { ...text('--group-protocol', placeholder('GROUP-PROTOCOL'), 'classic or consumer'), defaultValue: 'classic' },
    text('--group-remote-assignor', placeholder('GROUP-REMOTE-ASSIGNOR'), 'assignor of the coordinator'),
  ];
  const sessionTimeout = text('--session-timeout', placeholder('TIMEOUT-MS'), 'session.timeout.ms');
  const assignor = 'org.apache.kafka.clients.consumer.RangeAssignor';
  return {
    defaultHelp: true,
    description: 'Reads a topic in a consumer group, and prints each event as JSON.',
    arguments: [
      verifiableClientConnection({ hasBrokerList: hasOldOptions }),
      text('--topic', 'TOPIC', 'topic to read', { required: true }),
      ...(hasProtocols ? protocols : []),
      { ...text('--group-id', placeholder('GROUP-ID'), 'consumer group'), required: true },
      text('--group-instance-id', placeholder('GROUP-INSTANCE-ID'), 'id for static membership'),
      integer('--max-messages', 'MAX-MESSAGES', 'how many records to read', { defaultValue: -1 }),
      { ...sessionTimeout, type: 'Integer', ...(hasOldOptions && { defaultValue: 30000 }) },
      { flags: ['--verbose'], action: 'store-true', help: 'print each record' },
      { flags: ['--enable-autocommit'], action: 'store-true', help: 'commit offsets automatically' },
      { flags: ['--reset-policy'], defaultValue: 'earliest', help: 'auto.offset.reset' },
      { flags: ['--assignment-strategy'], defaultValue: assignor, help: 'partition.assignment.strategy' },
      configFile('--consumer.config'),
      ...(hasNewOptionNames ? [configFile('--command-config')] : []),
    ],
  };
}

interface VerifiableConsumerVersion {
  readonly parser: ArgparseParser;
  /** --consumer.config has the new name --command-config. The old name still works, with a warning. */
  readonly hasNewOptionNames: boolean;
  /** The tool's shutdown hook prints the event shutdown_requested. */
  readonly printsShutdownRequested: boolean;
}

/** Each release lists only the fields that differ from the previous release. */
export const versions = factsByRelease<VerifiableConsumerVersion>({
  '2.8': {
    parser: parser({ hasProtocols: false, hasOldOptions: true }),
    hasNewOptionNames: false,
    printsShutdownRequested: false,
  },
  '3.7': { parser: parser({ hasOldOptions: true }) },
  '4.1': { parser: parser({}) },
  '4.2': {
    parser: parser({ hasNewOptionNames: true }),
    hasNewOptionNames: true,
    printsShutdownRequested: true,
  },
});

export const syntax: ToolSyntax = {
  grammar: (release) => versions[release].parser,
  effect: 'changes',
  targets: ['topic', 'group-id'],
  synonyms: { 'broker-list': 'bootstrap-server', 'consumer.config': 'command-config' },
  isEndless: true,
};
