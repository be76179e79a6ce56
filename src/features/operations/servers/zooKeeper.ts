import { hasOldEffect } from '../../../base/oldEffects';
import { err, ok, type Result } from '../../../base/result';
import { logLine } from '../../../base/text/logLine';
import { type Message, verbatim } from '../../../base/text/phrase';
import { killedExitCode, signalExitCodes } from '../../../host/process/exitCodes';
import type { ZooKeeperStart } from '../../../kafka/tools/servers/servers';
import type { OtherCluster } from '../../../sim/cluster/servers/freshStart';
import { otherModeMessage } from '../../../sim/cluster/servers/startProblems';
import {
  normalDataDir,
  withCurrentZooKeeperDir,
  withEmptyZooKeeperDir,
  zooKeeperDirs,
  zooKeeperDirsMeta,
} from '../../../sim/cluster/zookeeper/dataDirs';
import { loseZooKeeperData, regainZooKeeperData } from '../../../sim/cluster/zookeeper/dataLoss';
import { setZooKeeperProcess } from '../../../sim/cluster/zookeeper/process';
import { signalCodes } from '../../../sim/model/containers';
import { hasProcess } from '../../../sim/model/liveness';
import { isZooKeeperAt, zooKeeperPort } from '../../../sim/model/ports';
import type { ClusterView, Turn } from '../../../sim/model/turn';
import { storedZooKeeperSecurity, zooKeeperSecurityMeta } from '../../../sim/model/zooKeeperSecurity';
import { isZooKeeperEmptied, isZooKeeperStopped, zooKeeperProcess } from '../../../sim/model/zooKeeperState';
import { RefusedOperation } from '../../../sim/operations/operation';
import { changeZooKeeper, zooKeeperContainers } from '../../../sim/operations/zooKeeper';
import type { ClusterSession } from '../../../storage/sessions/clusterSession';
import { lastStartOf, noteSignOfLife } from '../../../storage/sessions/foregroundNodes';
import { closeSessions } from '../../../storage/sessions/openSessions';
import { markCreatedDirs, noticeRemovedDirs } from '../../common/command/cluster/markedDirs';
import { takeEarlyBrokers } from './earlyBrokers';
import { updateHomeLog, withHomeLog, zooKeeperLog } from './homeLogs';
import { isEmptyCluster, switchCluster } from './replaceCluster';
import { noteFailedStart, pauseInForeground, printHint, refuse, type ScriptContext } from './scriptContext';
import { chosenSignal, showAsStarted, tieToScript } from './signals';
import { startKafka, waitForStart } from './startKafka';
import { returnsAtOnce } from './unawaited';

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
    noteFailedStart(script, file, hint);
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
  const dataDir = normalDataDir(settings.get('dataDir')!);
  noticeRemovedDirs(cli, script.cause, session, ({ path }) => path === dataDir);
  const earlyBrokers = takeEarlyBrokers(session);
  const hasBrokers = session.view.nodes().some(hasProcess);
  const started = unlessRefused(() => startProcess(script, session, settings, hasBrokers));
  if (!started.ok) return refuse(script, started.error);
  const start = started.value;
  if (hasBrokers) await waitForBrokers(script, session, settings.get('dataDir')!);
  closeSessions(script.cli.invocation);
  markCreatedDirs(cli, cli.open(), [dataDir]);
  closeSessions(script.cli.invocation);
  for (const broker of earlyBrokers) await withHomeLog(script, broker.isDaemon, (each) => startKafka(each, broker));
  closeSessions(script.cli.invocation);
  if (isDaemon || script.cli.invocation.isInner) return 0;
  showAsStarted(script);
  const untie = tieToScript(script, { id: 'zookeeper', role: 'zookeeper', start });
  return runInForeground(script, start).finally(untie);
}

/** Returns the new process's `lastStartOf`. */
function startProcess(
  script: ScriptContext,
  first: ClusterSession,
  settings: ReadonlyMap<string, string>,
  hasBrokers: boolean,
): string {
  const dataDir = settings.get('dataDir')!;
  const hasContainers = zooKeeperContainers(first.view).length > 0;
  const isReplaced = !hasContainers && !hasBrokers && switchCluster(script, (view) => otherClusterIn(view, dataDir));
  const session = isReplaced ? script.cli.open() : first;
  return session.change(script.cause, (turn) => {
    if (hasContainers) changeZooKeeper(turn, 'start');
    else {
      useDataDir(turn, dataDir, hasBrokers ? otherClusterIn(turn, dataDir) : undefined);
      turn.setMeta(zooKeeperSecurityMeta, storedZooKeeperSecurity(settings));
      setZooKeeperProcess(turn, 'running');
    }
    return lastStartOf(turn, 'zookeeper');
  });
}

async function waitForBrokers(script: ScriptContext, session: ClusterSession, dataDir: string): Promise<void> {
  if (!returnsAtOnce(session)) await waitForStart(script, session);
  if (isZooKeeperEmptied(session.view))
    printHint(script, ['{0} lacks the data of the running brokers, so ZooKeeper refuses them', dataDir]);
  updateHomeLog(script);
}

function useDataDir(turn: Turn, dataDir: string, other: OtherCluster | undefined): void {
  if (other?.keptIn !== undefined)
    throw new RefusedOperation([
      '{0} has another cluster, and kafka-lab simulates only one. First run: kafka-server-stop',
      dataDir,
    ]);
  if (!other) regainZooKeeperData(turn);
  else if (!isZooKeeperEmptied(turn) || zooKeeperDirs(turn).empty !== normalDataDir(dataDir)) loseZooKeeperData(turn);
  turn.setMeta(
    zooKeeperDirsMeta,
    other ? withEmptyZooKeeperDir(turn, dataDir) : withCurrentZooKeeperDir(turn, dataDir),
  );
}

async function runInForeground(script: ScriptContext, start: string): Promise<number> {
  const { cli } = script;
  const exitCodeIn = (view: ClusterView): number | undefined => {
    if (isRunning(view) && lastStartOf(view, 'zookeeper') === start) return undefined;
    return zooKeeperProcess(view) === 'killed' ? signalCodes.killed : signalCodes.stopped;
  };
  for (;;) {
    noteSignOfLife(cli.path, 'zookeeper');
    const signalExitCode = await pauseInForeground(script);
    const exitCode = cli.withCluster(cli.path, (session) => session.read(exitCodeIn));
    if (exitCode !== undefined) return exitCode;
    if (signalExitCode === undefined) continue;
    // As for a broker, the end of the terminal does not stop a server under nohup.
    if (signalExitCode !== signalExitCodes.SIGHUP || script.hasTerminal)
      stopZooKeeper(script, ok(signalExitCode === killedExitCode ? 'kill' : 'stop'));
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
export function stopZooKeeper(script: ScriptContext, signal = chosenSignal(script.cli.invocation)): number | undefined {
  const session = script.cli.open();
  if (!session.read(isRunning)) return undefined;
  if (!signal.ok) return refuse(script, signal.error);
  const { view } = session;
  if (hasOldEffect(view, 'zooKeeperCannotFail') && view.nodes().some(hasProcess)) return 1;
  const sent = unlessRefused(() => session.change(script.cause, (turn) => changeZooKeeper(turn, signal.value)));
  return sent.ok ? 0 : refuse(script, sent.error);
}

function unlessRefused<T>(operation: () => T): Result<T, Message> {
  try {
    return ok(operation());
  } catch (error) {
    if (error instanceof RefusedOperation) return err(error.phrase);
    throw error;
  }
}
