import { simpleDateFormat } from '../../../base/jvm/simpleDateFormat';
import { ok } from '../../../base/result';
import { type CommandLine, parseCommandLine } from '../../parsing/commandLine';
import { javaSplit } from '../../parsing/javaSplit';
import { joptHelp } from '../../parsing/joptHelp';
import type { ParseOutcome } from '../../parsing/parseOutcome';
import type { ToolProfile } from '../../parsing/toolVersion';
import { jmxOptions, jmxRules } from './versions';

const formats = ['properties', 'csv', 'tsv'] as const;

export interface JmxOptions {
  readonly url: string;
  /** Object names as they were typed; undefined for all objects. */
  readonly objectNames: readonly string[] | undefined;
  /** The names of the attributes to report; undefined for all attributes. */
  readonly attributes: readonly string[] | undefined;
  readonly timeText: (timeMs: number) => string;
  /** --report-format. 'original' is Kafka's name for the default: one line of values with commas between them. */
  readonly format: (typeof formats)[number] | 'original';
  /** Time between two reports, ms; undefined for one report. */
  readonly intervalMs: number | undefined;
  /** --wait: the tool waits until the objects exist. */
  readonly waits: boolean;
}

type OptionName = (typeof jmxOptions)[keyof typeof jmxOptions][number]['name'];

const about = 'Dump JMX values to standard output.';

/** Reads the arguments of kafka-jmx (JmxTool). */
export function parseJmxOptions(argv: readonly string[], profile: ToolProfile): ParseOutcome<JmxOptions> {
  return parseCommandLine<OptionName, JmxOptions>(argv, profile, {
    options: jmxOptions[profile.toolVersion],
    read: (line) => {
      if (jmxRules[profile.toolVersion].printsHelpToStdout && line.has('help')) {
        for (const text of joptHelp(jmxOptions[profile.toolVersion])) line.print(text);
        line.exit(0);
      }
      line.exitIfHelpOrVersion(about);
      return read(line);
    },
  });
}

function read(line: CommandLine<OptionName>): JmxOptions {
  const url = line.text('jmx-url')!;
  if (!/^service:jmx:/i.test(url))
    line.fail('java.net.MalformedURLException', 'Service URL must start with service:jmx:');
  const intervalMs = line.number('reporting-interval')!;
  const pattern = line.text('date-format');
  // Without --date-format, the time is printed as a number of milliseconds.
  const dateFormat = pattern === undefined ? ok(String) : simpleDateFormat(pattern);
  if (!dateFormat.ok) return line.fail(dateFormat.error.exception, dateFormat.error.message);
  const formatName = line.text('report-format')!.toLowerCase();
  return {
    url,
    objectNames: line.has('object-name') ? line.texts('object-name') : undefined,
    attributes: line.has('attributes')
      ? javaSplit(line.text('attributes')!, ',').filter((name) => name !== '')
      : undefined,
    timeText: dateFormat.value,
    format: formats.find((name) => name === formatName) ?? 'original',
    intervalMs: intervalMs < 0 || line.has('one-time') ? undefined : intervalMs,
    waits: line.has('wait'),
  };
}
