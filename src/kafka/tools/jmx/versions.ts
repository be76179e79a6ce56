import { type JavaException, wrappedIn } from '../../../base/jvm/exception';
import { byRelease } from '../../../base/profiles/releases';
import { boolean, defaultOptions, flag, integer, text } from '../../parsing/joptOption';
import type { ToolSyntax } from '../../parsing/toolSyntax';

/** Options of all releases. The arguments are the name, the value's placeholder (except for a flag), and the help. */
const common = [
  text('attributes', 'name', 'Only these attributes, as a list with commas.'),
  text('date-format', 'format', 'Format of the time, as java.text.SimpleDateFormat reads it.'),
  text('jmx-auth-prop', 'jmx-auth-prop', "User and password, as 'username=password'."),
  boolean('jmx-ssl-enable', 'ssl-enable', 'Connect with SSL.'),
  text('jmx-url', 'service-url', 'The node to ask: its JMX address.', {
    defaultValue: 'service:jmx:rmi:///jndi/rmi://:9999/jmxrmi',
  }),
  text('object-name', 'name', 'Only objects with this name, which may have wildcards. Can be repeated.'),
  text('report-format', 'report-format', "The format: 'original', 'properties', 'csv' or 'tsv'.", {
    defaultValue: 'original',
  }),
  integer('reporting-interval', 'ms', 'Time between two reports, ms; -1 for one report.', { defaultValue: 2000 }),
  flag('wait', 'Wait until the objects exist. Not for names with wildcards.'),
] as const;

// The name, placeholder and help of --one-time. With `required: false`, the option may be given without a value.
const oneTime = ['one-time', 'one-time', 'Report once.'] as const;

export const jmxOptions = byRelease({
  '2.8': [...common, boolean(...oneTime), flag('help', 'Show this text.')],
  '3.6': [...common, ...defaultOptions, boolean(...oneTime, { required: false })],
});

interface JmxRules {
  /** `--help` prints to standard output and exits with code 0. */
  readonly printsHelpToStdout: boolean;
  readonly connectingMessage: (url: string) => string;
  readonly connectFailedMessage: (url: string, message: string) => string;
  /** The last line before the tool gives up; undefined for none. */
  readonly exitMessage: string | undefined;
  readonly malformedNameException: (message: string) => JavaException;
  /** The message of the NullPointerException that 2.8 throws for a name with wildcards. Undefined if wildcards work. */
  readonly wildcardErrorMessage: ((hasAttributes: boolean) => string) | undefined;
  /** The tool prints no report if an object lacks a requested attribute. This does not apply to wildcard names. */
  readonly expectsAllAttributes: boolean;
  readonly nothingFoundShowsUsage: boolean;
  /** Formats the requested object names in an error message. Without --object-name the real tool's list is [null]. */
  readonly listText: (names: readonly string[]) => string;
  /** The separator in the list of objects that were not found. */
  readonly missingSeparator: string;
}

const badObjectName = 'javax.management.MalformedObjectNameException';

export const jmxRules = byRelease<JmxRules>({
  '2.8': {
    printsHelpToStdout: true,
    connectingMessage: (url) => `Trying to connect to JMX url: ${url}.`,
    connectFailedMessage: (url, message) => `Could not connect to JMX url: ${url}. Exception ${message}.`,
    exitMessage: 'Exiting.',
    malformedNameException: (message) => ({ exception: badObjectName, message }),
    wildcardErrorMessage: (hasAttributes) =>
      hasAttributes
        ? 'Cannot invoke "scala.collection.Iterable.foreach(scala.Function1)" because "names" is null'
        : 'Cannot invoke "scala.collection.Iterable.map(scala.Function1)" because "<local53>" is null',
    expectsAllAttributes: false,
    nothingFoundShowsUsage: true,
    listText: (names) => (names.length === 0 ? 'List(null)' : `ArrayBuffer(${names.join(', ')})`),
    missingSeparator: ', ',
  },
  '3.6': {
    printsHelpToStdout: false,
    connectingMessage: (url) => `Trying to connect to JMX url: ${url}`,
    connectFailedMessage: (url, message) => `Could not connect to JMX url: ${url}. Exception: ${message}.`,
    exitMessage: undefined,
    malformedNameException: (message) => wrappedIn('java.lang.RuntimeException', { exception: badObjectName, message }),
    wildcardErrorMessage: undefined,
    expectsAllAttributes: true,
    nothingFoundShowsUsage: false,
    listText: (names) => `[${names.length === 0 ? 'null' : names.join(', ')}]`,
    missingSeparator: ',',
  },
});

export const syntax: ToolSyntax = {
  grammar: (release) => jmxOptions[release],
  effect: 'reads',
  isEndless: true,
};
