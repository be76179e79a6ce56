import { parseProperties } from '../../../base/jvm/properties';
import { err, ok } from '../../../base/result';
import { usageLines } from '../../parsing/commandLine';
import type { JoptOption } from '../../parsing/joptOption';
import { parseJopt } from '../../parsing/joptSimple';
import { parseKeyValues } from '../../parsing/keyValues';
import { versionLines } from '../../parsing/toolVersion';
import { loadProperties } from '../inputFiles';
import { printLines } from '../output';
import { Thrown } from '../thrown';
import type { BasicContext, Tool, ToolCall, ToolCluster, ToolInput, ToolOutput } from '../tool';
import { splitDaemon, startOptions, stopOptionsIn } from './options';
import type { KafkaStart } from './servers';
import { versions } from './versions';

/** kafka-server-start.sh and its main class, kafka.Kafka. */
export const kafkaServerStart: Tool<BasicContext & ToolInput> = async (context) => {
  const { argv, profile } = context;
  if (argv.length === 0) {
    context.out('USAGE: kafka-server-start.sh [-daemon] server.properties [--override property=value]*');
    return 1;
  }
  const { isDaemon, args } = splitDaemon(argv);
  const options = startOptions(profile.toolVersion);
  // A daemon's output goes to a file, and the script's exit code does not depend on the daemon.
  const exitWithUsage = (message: string): number => {
    if (!args.includes('--help')) context.reportProblem?.({ kind: 'InvalidArguments', message });
    if (isDaemon && !context.isTerminal) return 0;
    for (const line of usageLines(message, options)) context.err(line.text);
    return isDaemon ? 0 : 1;
  };
  const [file, ...rest] = args;
  if (file === undefined || args.includes('--help'))
    return exitWithUsage('USAGE: java [options] kafka.Kafka server.properties [--override property=value]*');
  if (args.includes('--version')) {
    if (!isDaemon) printLines(context, [versionLines[profile.toolVersion](profile)].flat());
    return 0;
  }
  const settings = readSettings(context, file, options, rest);
  const words = rest.filter((word, at) => !word.startsWith('-') && !/^--?override$/.test(rest[at - 1] ?? ''));
  if (settings.ok && words.length > 0) return exitWithUsage(`Found non argument parameters: ${words.join()}`);
  return (await context.openServers()).startKafka({ file, settings, isDaemon });
};

function readSettings(
  context: ToolCall,
  file: string,
  options: readonly JoptOption[],
  args: readonly string[],
): KafkaStart['settings'] {
  try {
    const properties = loadProperties(context, file);
    const given = parseJopt(options, args);
    if (!given.ok) return given;
    const overrides = given.value.valuesOf('override');
    if (!overrides.ok) return overrides;
    return ok(new Map([...properties, ...parseKeyValues(overrides.value.map(String))]));
  } catch (error) {
    if (error instanceof Thrown) return err(error.thrown);
    throw error;
  }
}

/** kafka-server-stop.sh. It compares the options with the text of the lines node.id and process.roles. */
export const kafkaServerStop: Tool<BasicContext> = async (context) => {
  const args = versions[context.profile.toolVersion].canSelectNodes ? context.argv : [];
  const valueOf = (option: string) => stopOptionsIn(args).find(({ name }) => name === option)?.value;
  const [nodeId, role] = [valueOf('node-id'), valueOf('process-role')];
  if (nodeId && role)
    context.out('When both node-id and process-role are provided, the value for node-id will take precedence');
  const servers = await context.openServers();
  const exitCode = await servers.stopKafka((properties) => {
    if (nodeId) return properties['node.id'] === nodeId;
    return !role || properties['process.roles'] === role;
  });
  if (exitCode === undefined) context.out('No kafka server to stop');
  return exitCode ?? 1;
};

export const zooKeeperServerStart: Tool<BasicContext> = async (context) => {
  const { isDaemon, args } = splitDaemon(context.argv);
  const [file] = args;
  if (file === undefined) {
    context.out('USAGE: zookeeper-server-start.sh [-daemon] zookeeper.properties');
    return 1;
  }
  const content = context.readFile(file, 'latin1');
  const parsed = content === undefined ? undefined : parseProperties(content);
  const settings = parsed?.ok ? parsed.value : undefined;
  const texts = versions[context.profile.toolVersion].zooKeeper;
  return (await context.openServers()).startZooKeeper({ file, settings, isDaemon, texts });
};

export const zooKeeperServerStop: Tool<ToolOutput & ToolCluster> = async (context) => {
  const exitCode = (await context.openServers()).stopZooKeeper();
  if (exitCode === undefined) context.out('No zookeeper server to stop');
  return exitCode ?? 1;
};
