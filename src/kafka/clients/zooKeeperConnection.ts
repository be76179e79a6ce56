import type { JavaException } from '../../base/jvm/exception';
import { err, type Result } from '../../base/result';
import type { Waiting } from '../../base/waiting';
import { zooKeeperSocketText } from './bootstrap';
import { type ConnectString, parseConnectString } from './connectString';
import { logNow } from './environment';
import { clientVersions } from './versions';
import { type ZooKeeperEnvironment, zooKeeperAnswers } from './zooKeeper';

const connectionTimeoutMs = 30_000;

/** The interval between connection attempts, ms: a little more than the one second that ZooKeeper's client pauses. */
const retryIntervalMs = 1101;
const reconnectText = 'Closing socket connection. Attempting reconnect except it is a SessionExpiredException.';

/**
 * Parses the connect string, and returns the parsed form if a server answers. If no server answers, it waits until the
 * connection timeout and returns the timeout exception. For an invalid string it returns the parser's exception.
 */
export function* connectToZooKeeper(
  context: ZooKeeperEnvironment,
  connectString: string,
): Waiting<Result<ConnectString, JavaException>> {
  const parsed = parseConnectString(connectString);
  if (!parsed.ok || zooKeeperAnswers(context, parsed.value.addresses)) return parsed;
  const { environment } = context;
  const { clock, log, profile } = environment;
  const deadlineMs = clock.nowMs + connectionTimeoutMs;
  const server = zooKeeperSocketText(environment.network, parsed.value.addresses[0]!);
  const isRefused = server && !context.zooKeeper.isFrozenAt(parsed.value.addresses[0]!);
  while (clientVersions[profile.toolVersion].warnsOfRefusedZooKeeper && isRefused && clock.nowMs < deadlineMs) {
    const message = `Session 0x0 for server ${server}, ${reconnectText}`;
    logNow(environment, 'WARN', message, 'org.apache.zookeeper.ClientCnxn');
    log('java.net.ConnectException: Connection refused');
    yield* clock.sleep(Math.min(retryIntervalMs, deadlineMs - clock.nowMs));
  }
  yield* clock.sleep(deadlineMs - clock.nowMs);
  return err({
    exception: 'kafka.zookeeper.ZooKeeperClientTimeoutException',
    message: 'Timed out waiting for connection while in state: CONNECTING',
  });
}
