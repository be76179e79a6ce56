import { logLine } from '../../base/text/logLine';
import { type Message, verbatim } from '../../base/text/phrase';
import { currentCommand } from '../../host/process/commandState';
import { signalExitCodes } from '../../host/process/exitCodes';
import type { ZooKeeperStart } from '../../kafka/tools/servers/servers';
import type { OtherCluster } from '../../sim/cluster/servers/freshStart';
import { otherModeMessage } from '../../sim/cluster/servers/startProblems';
import { hasProcess } from '../../sim/model/liveness';
import { isZooKeeperAt, zooKeeperPort } from '../../sim/model/ports';
import type { ClusterView } from '../../sim/model/turn';
import { storedZooKeeperSecurity, zooKeeperSecurityMeta } from '../../sim/model/zooKeeperSecurity';
import { isZooKeeperStopped, zooKeeperStoppedMeta } from '../../sim/model/zooKeeperState';
import { normalDataDir, withCurrentZooKeeperDir, zooKeeperDirs, zooKeeperDirsMeta } from '../../sim/zookeeper/dataDirs';
import { closeSessions } from '../../storage/sessions/openSessions';
import { zooKeeperLog } from './homeLogs';
import { isEmptyCluster, switchCluster } from './replaceCluster';
import { pollMs, printHint, refuse, type ScriptContext } from './scriptContext';

const isRunning = (view: ClusterView): boolean => isZooKeeperAt(view, zooKeeperPort);

const mainLogger = 'org.apache.zookeeper.server.quorum.QuorumPeerMain';
const configLogger = 'org.apache.zookeeper.server.quorum.QuorumPeerConfig';
const standaloneLogger = 'org.apache.zookeeper.server.ZooKeeperServerMain';

/** zookeeper-server-start: one server without an ensemble. In the foreground it runs until it is stopped. */
export async function startZooKeeper(
  script: ScriptContext,
  { file, settings, isDaemon, texts }: ZooKeeperStart,
): Promise<number> {
  const { cli } = script;
  const session = cli.open();
  const [wasRunning, wasStopped] = session.read((view) => [isRunning(view), isZooKeeperStopped(view)]);
  if (!wasRunning && !wasStopped) return refuse(script, otherModeMessage('zookeeper'));
  const port = settings?.get('clientPort')?.trim() ?? '';
  if (settings?.has('dataDir') && port !== String(zooKeeperPort))
    return refuse(script, ['only one ZooKeeper is simulated, and it needs clientPort={0}', zooKeeperPort]);
  const printLine = zooKeeperLog(script, isDaemon);
  const log = (level: 'INFO' | 'WARN' | 'ERROR', message: string, logger: string, exception = ''): void => {
    printLine(logLine(session.view.nowMs, level, message, logger) + (exception && `\n${exception}`));
  };
  const exit = (exitCode: number, hint: Message): number => {
    if (texts.logsExitCode) log('ERROR', `Exiting JVM with code ${exitCode}`, 'org.apache.zookeeper.util.ServiceUtils');
    printHint(script, ['the process of {0} has exited: {1}', file, hint]);
    return isDaemon ? 0 : exitCode;
  };
  if (!isDaemon) await script.pause(0);
  log('INFO', `Reading configuration from: ${file}`, configLogger);
  if (!settings?.has('dataDir')) {
    const cause = settings ? 'dataDir is not set' : `${file} file is missing`;
    const exception =
      `${configLogger}$ConfigException: Error processing ${file}\n` +
      `Caused by: java.lang.IllegalArgumentException: ${cause}`;
    log('ERROR', 'Invalid config, exiting abnormally', mainLogger, exception);
    return exit(2, verbatim(cause));
  }
  log('WARN', texts.standaloneWarning, mainLogger);
  log('INFO', 'Starting server', standaloneLogger);
  log('INFO', `binding to port 0.0.0.0/0.0.0.0:${port}`, 'org.apache.zookeeper.server.NIOServerCnxnFactory');
  if (wasRunning) {
    log(
      'ERROR',
      'Unexpected exception, exiting abnormally',
      standaloneLogger,
      'java.net.BindException: Address already in use',
    );
    return exit(1, ['{0} is already running', 'ZooKeeper']);
  }
  const dataDir = settings.get('dataDir')!;
  const started = switchCluster(script, (view) => otherClusterIn(view, dataDir)) ? cli.open() : session;
  started.changeMeta(zooKeeperStoppedMeta, (view) => {
    started.store.setMeta(zooKeeperDirsMeta, withCurrentZooKeeperDir(view, dataDir));
    started.store.setMeta(zooKeeperSecurityMeta, storedZooKeeperSecurity(settings));
    return undefined;
  });
  closeSessions();
  if (isDaemon || currentCommand().isInner) return 0;
  for (;;) {
    const signalExitCode = await script.pause(pollMs);
    if (!cli.withCluster(cli.path, (each) => each.read(isRunning))) return signalExitCodes.SIGTERM;
    if (signalExitCode === undefined) continue;
    // As for a broker, the end of the terminal does not stop a server under nohup.
    if (signalExitCode !== signalExitCodes.SIGHUP || script.hasTerminal) stopZooKeeper(script);
    return signalExitCode;
  }
}

/** The cluster in a dataDir, if it is not the present one. The first dataDir that a user names has the present one. */
function otherClusterIn(view: ClusterView, path: string): OtherCluster | undefined {
  const { current, kept } = zooKeeperDirs(view);
  const dataDir = normalDataDir(path);
  if (view.meta(zooKeeperDirsMeta) === undefined || dataDir === current) return undefined;
  const keptIn = kept.find(([dir]) => dir === dataDir)?.[1];
  return keptIn === undefined && isEmptyCluster(view) ? undefined : { keptIn };
}

/** zookeeper-server-stop. Returns undefined if ZooKeeper does not run. */
export function stopZooKeeper(script: ScriptContext): number | undefined {
  const session = script.cli.open();
  if (!session.read(isRunning)) return undefined;
  const isNeeded = (view: ClusterView) => view.nodes().some(hasProcess) || view.migration().phase !== 'not-started';
  session.changeMeta(zooKeeperStoppedMeta, (view) => (isNeeded(view) ? undefined : 'true'));
  if (!session.read(isRunning)) return 0;
  return refuse(script, [
    'ZooKeeper keeps running: kafka-lab cannot stop it under brokers or in a migration. First run: kafka-server-stop',
  ]);
}
