import { parseJavaInt } from '../../base/jvm/numbers';
import {
  type ArgparseCommandLine,
  type ArgparseTool,
  argparseToolHelp,
  parseArgparseTool,
} from '../parsing/argparseTool';
import type { CommandLine } from '../parsing/commandLine';
import { javaSplit } from '../parsing/javaSplit';
import type { Properties } from '../parsing/keyValues';
import type { OptionsReader, ReadFile } from '../parsing/optionsReader';
import type { ParseOutcome } from '../parsing/parseOutcome';
import { hostPortPatterns, type ToolVersion } from '../parsing/toolVersion';

const missingPortMessage = 'Please provide valid host:port like host1:9091,host2:9092\n';

/**
 * Ends the tool with its usage text if an address has no port (ToolsUtils.validatePortOrDie).
 * @param line the tool's parsed command line
 * @param suffix the end of the message; some tools print a space there
 */
export function requirePorts<N extends string>(line: CommandLine<N>, servers: string, suffix = ''): void {
  if (!hasPorts(servers, line.version)) line.exitWithUsage(missingPortMessage + suffix);
}

/** Like `requirePorts`, with another message for an empty list (ToolsUtils.validateBootstrapServer). */
export function requireServers<N extends string>(line: CommandLine<N>, servers: string): void {
  if (servers.trim() === '') line.exitWithUsage('Error while validating the bootstrap address\n');
  requirePorts(line, servers);
}

/** Parses an integer (Integer.parseInt). If the text is invalid, it ends the tool with a NumberFormatException. */
export function readInt(line: OptionsReader, text: string): number {
  const parsed = parseJavaInt(text);
  return parsed.ok ? parsed.value : line.fail('java.lang.NumberFormatException', parsed.error.message);
}

export function warnOfRenamedOption(line: Pick<OptionsReader, 'print'>, oldName: string, newName: string): void {
  line.print(
    `Option --${oldName} has been deprecated and will be removed in a future version. Use --${newName} instead.`,
  );
}

export function warnOfZooKeeperOption(line: Pick<OptionsReader, 'print'>): void {
  line.print('Warning: --zookeeper is deprecated and will be removed in a future version of Kafka.');
  line.print('Use --bootstrap-server instead to specify a broker to connect to.');
}

/**
 * Reads the properties file of kafka-verifiable-producer or kafka-verifiable-consumer.
 * @param oldName the name that --command-config had in earlier releases
 */
export function readVerifiableClientConfig<O>(
  line: ArgparseCommandLine<O>,
  readFile: ReadFile,
  oldName: string,
  isOldNameDeprecated: boolean,
): Properties {
  if (line.has(oldName) && line.has('command-config'))
    line.exitWithParserError(`Options --${oldName} and --command-config are mutually exclusive.`);
  if (line.has(oldName) && isOldNameDeprecated) warnOfRenamedOption(line, oldName, 'command-config');
  const path = line.text(oldName) ?? line.text('command-config');
  // For a missing file, the real tool's error message is only the path.
  if (path !== undefined && readFile(path) === undefined) line.exitWithParserError(path);
  return line.loadProperties(path, readFile);
}

/** Parses the arguments of a tool that prints its help and exits with code 0 if it has no arguments. */
export function parseOrShowHelp<O>(argv: readonly string[], tool: ArgparseTool<O>): ParseOutcome<O> {
  if (argv.length === 0) return { kind: 'usage', lines: argparseToolHelp(tool), exitCode: 0 };
  return parseArgparseTool(argv, tool);
}

/** Whether each of the comma-separated addresses has a port (ToolsUtils.validatePortOrDie, validateBootstrapServer). */
function hasPorts(servers: string, version: ToolVersion): boolean {
  const addresses = javaSplit(servers, ',');
  return addresses.length > 0 && addresses.every((address) => hostPortPatterns[version].test(address));
}
