import type { JavaException } from '../../base/jvm/exception';
import { parseSetting } from '../../base/profiles/settingValues';
import type { MetadataResponseBroker } from '../../base/protocol/messages/metadata';
import type { Address, InFlight, Network, NodeConnection } from '../../base/protocol/network';
import { err, ok, type Result } from '../../base/result';
import { logLine } from '../../base/text/logLine';
import type { Waiting } from '../../base/waiting';
import { warnOfDuplicates } from './duplicateValues';
import { type ClientEnvironment, logNow } from './environment';
import { configException, kafkaException } from './exceptions';
import { nodeText } from './nodeText';
import { RetryDeadline } from './retryDeadline';
import { clientVersions } from './versions';

const reconnectBackoffMs = 50;
const reconnectBackoffMaxMs = 1000;
const setupTimeoutMaxMs = 30_000;

/** The pause before the next connection attempt, ms. It doubles with each failure, up to a maximum. */
export const reconnectPauseMs = (failures: number) =>
  Math.min(reconnectBackoffMs * 2 ** failures, reconnectBackoffMaxMs);

/** The Java class that appears in log lines about connections and metadata. */
export const networkClientLogger = 'org.apache.kafka.clients.NetworkClient';

/** org.apache.kafka.common.utils.Utils.HOST_PORT_PATTERN. */
const hostAndPort = /^(?:[0-9a-zA-Z\-%._]*:\/\/)?\[?([0-9a-zA-Z\-%._:]*)\]?:([0-9]+)$/;

function addressIn(url: string): Address | undefined {
  const match = hostAndPort.exec(url);
  return match ? { host: match[1]!, port: Number(match[2]) } : undefined;
}

/**
 * Parses a bootstrap list (ClientUtils.parseAndValidateAddresses) into addresses that resolve and those that do not.
 * Returns a ConfigException for the first malformed address. Addresses after it are not looked up.
 */
function parseBootstrap(
  network: Network,
  urls: readonly string[],
): { readonly addresses: readonly Address[]; readonly unresolved: readonly string[]; readonly error?: JavaException } {
  const addresses: Address[] = [];
  const unresolved: string[] = [];
  for (const url of urls) {
    if (url === '') continue;
    const address = addressIn(url);
    if (!address || address.port > 65535)
      return {
        addresses,
        unresolved,
        error: configException(`Invalid ${address ? 'port' : 'url'} in bootstrap.servers: ${url}`),
      };
    if (address.host === 'localhost' || network.lookUp(address).ip !== undefined) addresses.push(address);
    else unresolved.push(url);
  }
  return { addresses, unresolved };
}

/** ZooKeeper's address in a client's log; undefined if the name does not resolve. Any IPv4 address counts as local. */
export function zooKeeperSocketText(network: Network, address: Address): string | undefined {
  if (/^(?:|localhost|::1|\d+\.\d+\.\d+\.\d+)$/.test(address.host)) return `localhost/127.0.0.1:${address.port}`;
  const { ip } = network.lookUp(address);
  return ip && socketText(address, ip);
}

/** "localhost/127.0.0.1:9092", as java.net.InetSocketAddress prints it. */
function socketText({ host, port }: Address, ip: string): string {
  return `${host === ip ? '' : host || 'localhost'}/${ip}:${port}`;
}

/**
 * Parses a bootstrap list and warns of names that do not resolve. If an address is malformed or none resolves, it
 * returns a ConfigException.
 * @param failureMessage the message of the KafkaException in which the client's constructor wraps that exception
 */
export function resolveBootstrap(
  environment: ClientEnvironment,
  list: string,
  failureMessage?: string,
  setting = 'bootstrap.servers',
): Result<readonly Address[], JavaException> {
  const urls = validatedList(environment, setting, parseSetting.list(list));
  environment.noteServers?.(urls.ok ? urls.value.map(addressIn).filter((address) => address !== undefined) : []);
  if (!urls.ok) return urls;
  const parsed = parseBootstrap(environment.network, urls.value);
  for (const url of parsed.unresolved) {
    const message =
      `Couldn't resolve server ${url} from bootstrap.servers as DNS resolution failed for ` +
      `${url.slice(0, url.lastIndexOf(':'))}`;
    logNow(environment, 'WARN', message, 'org.apache.kafka.clients.ClientUtils');
  }
  if (!parsed.error && parsed.addresses.length > 0) return ok(parsed.addresses);
  environment.noteSetback?.({ kind: 'bootstrap' });
  const cause = parsed.error ?? configException('No resolvable bootstrap urls given in bootstrap.servers');
  return err(failureMessage === undefined ? cause : kafkaException(failureMessage, cause));
}

/** Checks a list and removes its duplicates (ConfigDef.ValidList), if the release does so. */
function validatedList(
  environment: ClientEnvironment,
  name: string,
  urls: readonly string[],
): Result<readonly string[], JavaException> {
  if (!clientVersions[environment.profile.toolVersion].validatesBootstrapList) return ok(urls);
  warnOfDuplicates(environment, name, urls);
  const refuse = (reason: string) => err(configException(`Configuration '${name}' ${reason}`));
  if (urls.length === 0) return refuse('must not be empty. Valid values include: any non-empty value');
  return urls.includes('') ? refuse('values must not be empty.') : ok([...new Set(urls)]);
}

/** What every Kafka client needs to connect and to log. `addresses` is its bootstrap list. */
export interface ClientContext {
  readonly environment: ClientEnvironment;
  readonly addresses: readonly Address[];
  readonly clientId: string;
  /** The prefix of its log lines: "[AdminClient clientId=adminclient-1] ". */
  readonly logPrefix: string;
  /**
   * The client warns "Bootstrap broker ... disconnected" if a bootstrap address refuses it, or does not answer for this
   * time, ms. Missing for the admin client, which lacks that warning.
   */
  readonly setupTimeoutMs?: number;
}

/** How long a client tries to open a connection, ms. */
export function setupTimeoutOf(properties: ReadonlyMap<string, string>): number {
  return Number(properties.get('socket.connection.setup.timeout.ms') ?? 10_000);
}

/** The bootstrap list as nodes with the ids -1, -2, ... */
export function bootstrapNodes({ addresses }: ClientContext): readonly MetadataResponseBroker[] {
  return addresses.map(({ host, port }, index) => ({ nodeId: -1 - index, host, port }));
}

/**
 * Connects to the first node that answers. If none does, the client retries and logs warnings for `timeoutMs`.
 * If a node accepts the connection but does not answer, the client tries the next node without waiting.
 * @param nodes nodes from the metadata, to use instead of the bootstrap list
 */
export function* connectToAny(
  client: ClientContext,
  timeoutMs: number,
  nodes = bootstrapNodes(client),
): Waiting<NodeConnection | undefined> {
  const { environment } = client;
  const { network, clock } = environment;
  const deadline = new RetryDeadline(clock, timeoutMs);
  let warnAfterMs = client.setupTimeoutMs ?? 0;
  let lastWarningMs = clock.nowMs;
  for (let backoffMs = reconnectBackoffMs; ; backoffMs = Math.min(backoffMs * 2, reconnectBackoffMaxMs)) {
    for (const node of nodes) {
      const connection = network.connect(node);
      if (!connection) warnUnreachable(client, node.nodeId, node);
      else if (yield* isAnswering(client, connection)) return connection;
      // Only bootstrap nodes have negative ids.
      if (node.nodeId >= 0 || client.setupTimeoutMs === undefined) continue;
      const isRefused = !connection && !network.lookUp(node).dropsPackets;
      const hasTimedOut = !isRefused && clock.nowMs >= lastWarningMs + warnAfterMs;
      if (isRefused || hasTimedOut) {
        const text = nodeText(node, clientVersions[environment.profile.toolVersion]);
        logWithPrefix(client, 'WARN', `Bootstrap broker ${text} disconnected`, networkClientLogger);
      }
      if (hasTimedOut) [lastWarningMs, warnAfterMs] = [clock.nowMs, Math.min(2 * warnAfterMs, setupTimeoutMaxMs)];
    }
    for (const { nodeId: id } of nodes)
      environment.noteSetback?.(id < 0 ? { kind: 'bootstrap' } : { kind: 'broker', id });
    if (!(yield* deadline.waitForNextAttempt(backoffMs))) return undefined;
  }
}

/**
 * Whether the node answers ApiVersions, the first request of every client. A frozen node (SIGSTOP) accepts the
 * connection but does not answer.
 */
export function* isAnswering({ clientId }: ClientContext, connection: NodeConnection): Waiting<boolean> {
  const extractNothing = () => true;
  const request = yield* connection.send(
    'ApiVersions',
    {},
    { clientId, correlationId: 0, timeoutMs: 0 },
    extractNothing,
  );
  return request.state === 'answered';
}

/** How long Java remembers that a name did not resolve, ms (networkaddress.cache.negative.ttl). */
const negativeDnsTtlMs = 10_000;
/** For each JVM and host name: the time (ms) of the last failed DNS lookup. */
const failedLookUps = new WeakMap<ClientEnvironment, Map<string, number>>();

/**
 * Logs that a connection failed at the time `atMs`. Logs nothing if the address does not answer at all, because Kafka
 * logs that case as INFO, which the tools do not show.
 */
export function warnUnreachable(
  { environment, logPrefix }: ClientContext,
  nodeId: number,
  address: Address,
  atMs = environment.clock.nowMs,
): void {
  const { network, log, profile } = environment;
  const version = clientVersions[profile.toolVersion];
  const { ip, dropsPackets } = network.lookUp(address);
  if (nodeId >= 0) environment.noteSetback?.({ kind: 'broker', id: nodeId });
  if (dropsPackets) return;
  const message =
    ip === undefined
      ? `Error connecting to node ${nodeText({ ...address, nodeId }, version)}`
      : `Connection to node ${nodeId} (${socketText(address, ip)}) could not be established. ` +
        `${version.nodeNoun} may not be available.`;
  log(logLine(atMs, 'WARN', logPrefix + message, networkClientLogger));
  if (ip !== undefined) return;
  const failureTimes = failedLookUps.get(environment) ?? new Map<string, number>();
  const isCached = atMs < (failureTimes.get(address.host) ?? Number.NEGATIVE_INFINITY) + negativeDnsTtlMs;
  if (!isCached) failedLookUps.set(environment, failureTimes.set(address.host, atMs));
  const reason = isCached ? '' : ': Temporary failure in name resolution';
  log(`java.net.UnknownHostException: ${address.host}${reason}`);
}

/** Writes a line to a client's log, with the client's prefix. */
export function logWithPrefix(client: ClientContext, level: 'WARN' | 'ERROR', message: string, logger: string): void {
  logNow(client.environment, level, client.logPrefix + message, logger);
}

/** Waits for the answer to a request, for at most `limitMs`. */
export function* awaitAnswer<T>(
  { environment }: ClientContext,
  request: InFlight<T>,
  limitMs: number,
): Waiting<InFlight<T>> {
  if (request.state === 'waiting') yield* environment.network.poll([request], limitMs);
  return request;
}
