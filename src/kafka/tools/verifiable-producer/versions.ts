import { factsByRelease } from '../../../base/profiles/releases';
import { integer, long, text } from '../../parsing/argparseOption';
import type { ArgparseParser } from '../../parsing/argparseParser';
import type { ToolSyntax } from '../../parsing/toolSyntax';
import { verifiableClientConnection } from '../sharedOptions';

function parser({ hasBrokerList = false, hasNewOptionNames = false }): ArgparseParser {
  const configFile = (flag: string) =>
    text(flag, hasNewOptionNames ? 'CONFIG-FILE' : 'CONFIG_FILE', 'properties file for the producer');
  const createTime = hasNewOptionNames ? 'CREATE-TIME' : 'CREATETIME';
  return {
    defaultHelp: true,
    description: 'Writes increasing numbers to a topic, and prints the result of each write as JSON.',
    arguments: [
      text('--topic', 'TOPIC', 'topic to write to', { required: true }),
      verifiableClientConnection({ hasBrokerList }), // --bootstrap-server, and in old releases --broker-list
      integer('--max-messages', 'MAX-MESSAGES', 'how many records to write; -1 for no limit', { defaultValue: -1 }),
      integer('--throughput', 'THROUGHPUT', 'records per second; -1 for no limit', { defaultValue: -1 }),
      integer('--acks', 'ACKS', 'which replicas the producer waits for: none, the leader, or all in the ISR', {
        choices: [0, 1, -1],
        defaultValue: -1,
      }),
      configFile('--producer.config'),
      long('--message-create-time', createTime, 'timestamp of the first record, in milliseconds', { defaultValue: -1 }),
      integer('--value-prefix', 'VALUE-PREFIX', 'prefix of each value, followed by a dot'),
      integer('--repeating-keys', 'REPEATING-KEYS', 'number of different keys, starting at 0; default: no keys'),
      ...(hasNewOptionNames ? [configFile('--command-config')] : []),
    ],
  };
}

interface VerifiableProducerVersion {
  readonly parser: ArgparseParser;
  /** --producer.config has the new name --command-config. The old name still works, with a warning. */
  readonly hasNewOptionNames: boolean;
}

/** The differences between the releases of kafka-verifiable-producer. A field applies until a later entry sets it. */
export const versions = factsByRelease<VerifiableProducerVersion>({
  '2.8': { parser: parser({ hasBrokerList: true }), hasNewOptionNames: false },
  '4.1': { parser: parser({}) },
  '4.3': { parser: parser({ hasNewOptionNames: true }), hasNewOptionNames: true },
});

export const syntax: ToolSyntax = {
  grammar: (release) => versions[release].parser,
  effect: 'changes',
  targets: ['topic'],
  synonyms: { 'broker-list': 'bootstrap-server', 'producer.config': 'command-config' },
  isEndless: true,
};
