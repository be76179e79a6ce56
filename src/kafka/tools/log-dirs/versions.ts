import { byRelease, factsByRelease } from '../../../base/profiles/releases';
import { defaultOptions, flag, text } from '../../parsing/joptOption';
import type { ToolSyntax } from '../../parsing/toolSyntax';

const options = [
  ...defaultOptions,
  text('bootstrap-server', 'The server(s) to use for bootstrapping', 'REQUIRED: brokers to connect to.'),
  text('command-config', 'Admin client property file', 'Properties file for the admin client.'),
  flag('describe', 'REQUIRED: describe the log directories.'),
  text('topic-list', 'Topic list', 'Topics to show, as topic1,topic2.', { defaultValue: '' }),
] as const;

const brokerListOption = ['broker-list', 'Broker list', 'Brokers to ask, as 0,1,2.'] as const;

/** Options of kafka-log-dirs by release. 2.8 distinguishes a missing broker list from an empty one. */
export const logDirsOptions = byRelease({
  '2.8': [...options, text(...brokerListOption)],
  '3.9': [...options, text(...brokerListOption, { defaultValue: '' })],
});

interface LogDirsVersion {
  /**
   * The tool is the old Scala version. It prints the keys of its JSON in another order. It does not check that the
   * brokers of --broker-list exist. It reads an empty --broker-list as no brokers, not as all brokers.
   */
  readonly isScala: boolean;
}

/** The differences by release. A release that is not listed behaves like the previous one. */
export const versions = factsByRelease<LogDirsVersion>({
  '2.8': { isScala: true },
  '3.9': { isScala: false },
});

export const syntax: ToolSyntax = {
  grammar: (release) => logDirsOptions[release],
  actions: { describe: 'reads' },
  effect: 'reads',
};
