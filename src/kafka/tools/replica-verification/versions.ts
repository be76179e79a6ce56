import { byRelease, factsByRelease } from '../../../base/profiles/releases';
import { defaultOptions, integer, long, text } from '../../parsing/joptOption';
import type { ToolSyntax } from '../../parsing/toolSyntax';

const commonOptions = [
  ...defaultOptions,
  text('broker-list', 'hostname:port,...,hostname:port', 'REQUIRED: brokers to connect to.'),
  integer('fetch-size', 'bytes', 'Bytes of each fetch.', { defaultValue: 1048576 }),
  integer('max-wait-ms', 'ms', 'Maximum time that a fetch waits.', { defaultValue: 1000 }),
  text('topic-white-list', 'Java regex (String)', 'Topics to verify.', { defaultValue: '.*' }),
  long('time', 'timestamp/-1(latest)/-2(earliest)', 'The offset to start at.', { defaultValue: -1 }),
  long('report-interval-ms', 'ms', 'Milliseconds between reports.', { defaultValue: 30000 }),
] as const;

const laterOptions = [
  ...commonOptions,
  text('topics-include', 'Java regex (String)', 'Topics to verify.', { defaultValue: '.*' }),
] as const;

export const replicaVerificationOptions = byRelease({
  '2.8': commonOptions,
  '3.9': laterOptions,
  '4.1': laterOptions.filter(({ name }) => name !== 'topic-white-list'),
});

interface ReplicaVerificationVersion {
  readonly logger: string;
  /** The tool logs a warning that it is deprecated. */
  readonly isDeprecated: boolean;
  /** The option that selects topics. 3.9 has the new name --topics-include, and still accepts the old one. */
  readonly topicsOptionName: 'topic-white-list' | 'topics-include';
  /** The punctuation after "verification process is started". */
  readonly startMessageEnd: '.' | '';
}

/** The differences by release. A release without an entry inherits from the previous release. */
export const versions = factsByRelease<ReplicaVerificationVersion>({
  '2.8': {
    logger: 'kafka.tools.ReplicaVerificationTool$',
    isDeprecated: false,
    topicsOptionName: 'topic-white-list',
    startMessageEnd: '.',
  },
  '3.9': {
    logger: 'org.apache.kafka.tools.ReplicaVerificationTool',
    isDeprecated: true,
    topicsOptionName: 'topics-include',
    startMessageEnd: '',
  },
});

export const syntax: ToolSyntax = {
  grammar: (release) => replicaVerificationOptions[release],
  effect: 'reads',
  synonyms: { 'broker-list': 'bootstrap-server', 'topic-white-list': 'topics-include' },
  isEndless: true,
};
