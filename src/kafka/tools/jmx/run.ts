import { type JavaException, stackTraceText, throwableText } from '../../../base/jvm/exception';
import { awaited, type Waiting } from '../../../base/waiting';
import type { JmxServers } from '../../../sim/metrics/jmxServers';
import { usageLines } from '../../parsing/commandLine';
import { nullPointerException } from '../javaExceptions';
import { printLines } from '../output';
import { pauseForInterval } from '../pausingWork';
import { runCommand } from '../runCommand';
import { exitError, Thrown, ToolExit } from '../thrown';
import type { BasicContext, Tool, ToolCall, ToolPace } from '../tool';
import { type ObjectQuery, parseObjectName } from './objectName';
import { type JmxOptions, parseJmxOptions } from './options';
import { type QueryResult, readObjects, reportLines } from './report';
import { jmxOptions, jmxRules } from './versions';

/** How long the tool tries to connect, and to find the objects, ms. */
const timeoutMs = 10_000;
/** The pause between two attempts, ms. */
const pauseMs = 100;
const defaultRmiPort = '1099';

/** kafka-jmx (org.apache.kafka.tools.JmxTool; in 2.8 kafka.tools.JmxTool): prints the JMX metrics of a node. */
export const jmx: Tool<BasicContext & ToolPace> = (context) =>
  runCommand(context, parseJmxOptions(context.argv, context.profile), (options) => report(context, options));

function* report(context: BasicContext & ToolPace, options: JmxOptions): Waiting<number> {
  const { format, intervalMs, timeText } = options;
  const servers = yield* awaited(context.openJmx());
  const [host, port] = yield* connect(context, options.url, servers);
  const queries = options.objectNames?.map((text) => queryOf(context, text));
  const readAgain = () => servers.read(host, port, (beans) => readObjects(beans, queries, options.attributes));
  const found = yield* findObjects(context, options, queries, readAgain);
  const expected = expectedValueCount(context, options, queries, found);
  const keys = ['time', ...[...found.values.keys()].sort()];
  // As in the real tool, nothing is printed if the number of values is not the expected one. In some releases this
  // happens if an object lacks a requested attribute. The + 1 is for the column "time".
  if (format === 'original' && keys.length === expected + 1) context.out(keys.map((key) => `"${key}"`).join());
  for (let { values: read } = found; ; read = readAgain().values) {
    const values = new Map(read).set('time', timeText(context.environment.clock.nowMs));
    if (values.size === expected + 1) printLines(context, reportLines(keys, values, format));
    if (intervalMs === undefined) return 0;
    context.waitsInRealTime = true;
    context.noteRealInterval?.();
    const exitCode = yield* pauseForInterval(context, intervalMs);
    if (exitCode !== undefined) return exitCode;
  }
}

/** Returns the host and port of a node that answers. @throws ToolExit if no node answers in time */
function* connect(
  context: BasicContext,
  url: string,
  servers: JmxServers,
): Waiting<readonly [host: string, port: number]> {
  const { connectingMessage, connectFailedMessage, exitMessage } = jmxRules[context.profile.toolVersion];
  const [, host = '', port = defaultRmiPort] = /\/jndi\/rmi:\/\/([^/:]*)(?::(\d+))?\/jmxrmi$/.exec(url) ?? [];
  const refused = connectionRefused(host || 'localhost');
  for (let waitedMs = 0; waitedMs < timeoutMs; waitedMs += pauseMs) {
    context.err(connectingMessage(url));
    if (servers.isListening(host, Number(port))) return [host, Number(port)];
    context.err(connectFailedMessage(url, refused.message));
    context.err(stackTraceText(refused));
    yield* context.environment.clock.sleep(pauseMs);
  }
  throw timeoutError(`Could not connect to JMX url ${url} after ${timeoutMs} ms.`, exitMessage);
}

/** The exception of JMXConnectorFactory.connect if no process listens. Each of its layers quotes its cause. */
function connectionRefused(host: string): JavaException<string> {
  const socket = { exception: 'java.net.ConnectException', message: 'Connection refused' };
  const rmi = {
    exception: 'java.rmi.ConnectException',
    message: `Connection refused to host: ${host}; nested exception is: \n\t${throwableText(socket)}`,
    cause: socket,
  };
  // A NamingException without a message prints its cause directly after its class name.
  const naming = {
    exception: `javax.naming.ServiceUnavailableException [Root exception is ${throwableText(rmi)}]`,
    message: null,
    cause: rmi,
  };
  const message = `Failed to retrieve RMIServer stub: ${throwableText(naming)}`;
  return { exception: 'java.io.IOException', message, cause: naming };
}

function timeoutError(message: string, exitMessage: string | undefined): ToolExit {
  return exitError(exitMessage === undefined ? message : `${message}\n${exitMessage}`);
}

function queryOf({ profile }: ToolCall, text: string): ObjectQuery {
  const query = parseObjectName(text);
  if (!query.ok) throw new Thrown(jmxRules[profile.toolVersion].malformedNameException(query.error));
  return query.value;
}

/**
 * Finds the objects. With --wait (`waits`) and names without wildcards, it tries again until all of them exist.
 * @throws ToolExit if the wait times out. In 2.8, a name with a wildcard always fails: with ToolExit or Thrown
 */
function* findObjects(
  context: BasicContext,
  { attributes, waits }: JmxOptions,
  queries: readonly ObjectQuery[] | undefined,
  read: () => QueryResult,
): Waiting<QueryResult> {
  const { wildcardErrorMessage, exitMessage, missingSeparator } = jmxRules[context.profile.toolVersion];
  const hasPattern = queries?.some(({ isPattern }) => isPattern) === true;
  // Only a release in which wildcards do not work (2.8) has a `wildcardErrorMessage`.
  if (hasPattern && wildcardErrorMessage && !waits)
    throw new Thrown(nullPointerException(wildcardErrorMessage(attributes !== undefined)));
  const giveUp = (missing: readonly ObjectQuery[]): never => {
    const names = missing.map(({ text }) => text).join(missingSeparator);
    const reason = `Could not find all requested object names after ${timeoutMs} ms.`;
    throw timeoutError(`${reason} Missing ${names}`, exitMessage);
  };
  if (hasPattern && wildcardErrorMessage) giveUp(queries);
  let found = read();
  if (!waits || hasPattern) return found;
  const missing = () => (queries ?? []).filter((query) => !found.matchedQueries.has(query));
  // With --wait but without --object-name, the tool always waits until the timeout.
  for (let waitedMs = 0; queries === undefined || missing().length > 0; waitedMs += pauseMs) {
    if (waitedMs >= timeoutMs) giveUp(missing());
    if (found.names.size > 0) context.err('Could not find all object names, retrying');
    yield* context.environment.clock.sleep(pauseMs);
    found = read();
  }
  return found;
}

/** How many values each report should have. @throws ToolExit if nothing was found */
function expectedValueCount(
  { profile }: ToolCall,
  { attributes, objectNames = [] }: JmxOptions,
  queries: readonly ObjectQuery[] | undefined,
  { names, values }: QueryResult,
): number {
  const rules = jmxRules[profile.toolVersion];
  const hasPattern = queries?.some(({ isPattern }) => isPattern) === true;
  const expectsEveryAttribute = attributes !== undefined && !hasPattern && rules.expectsAllAttributes;
  if (expectsEveryAttribute && names.size > 0) return names.size * attributes.length;
  if (values.size > 0) return values.size;
  const message = `No matched attributes for the queried objects ${rules.listText(objectNames)}.`;
  if (!rules.nothingFoundShowsUsage) throw exitError(message);
  throw new ToolExit(usageLines(message, jmxOptions[profile.toolVersion]));
}
