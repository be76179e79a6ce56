import type { JavaException } from '../../../base/jvm/exception';
import { offeredCommand, offering, verbatim } from '../../../base/text/phrase';
import { runWaiting } from '../../../base/waiting';
import { killedExitCode, signalExitCodes } from '../../../host/process/exitCodes';
import type { KafkaStart } from '../../../kafka/tools/servers/servers';
import { killNode, type Refusal, refused } from '../../../sim/cluster/nodes';
import { describedNode } from '../../../sim/cluster/servers/describedNode';
import { otherClusterOf } from '../../../sim/cluster/servers/freshStart';
import { startFromFile } from '../../../sim/cluster/servers/startFromFile';
import { storeFailedStart } from '../../../sim/cluster/zookeeper/dataLoss';
import { hasProcess } from '../../../sim/model/liveness';
import { allDirsOf, metadataDirOf } from '../../../sim/model/logDirs';
import { noteSlowStart } from '../../../sim/model/scriptedNodes';
import type { NodeDescription } from '../../../sim/model/storage';
import type { StoredCluster } from '../../../sim/model/storedCluster';
import type { ClusterView } from '../../../sim/model/turn';
import { isZooKeeperStopped, zooKeeperOutage } from '../../../sim/model/zooKeeperState';
import { NodeLogs } from '../../../sim/nodeLogs/nodeLogs';
import { readLogTexts } from '../../../sim/nodeLogs/texts';
import { waitForJoin } from '../../../sim/operations/nodes';
import { operatorFolderOf } from '../../../storage/locations/operatorFolder';
import type { ClusterSession } from '../../../storage/sessions/clusterSession';
import { lastStartOf, noteSignOfLife } from '../../../storage/sessions/foregroundNodes';
import { closeSessions } from '../../../storage/sessions/openSessions';
import { markCreatedDirs, noticeRemovedDirs } from '../../common/command/cluster/markedDirs';
import { missingMajority } from '../../common/command/cluster/missingMajority';
import { printHintLine, showsHints } from '../../common/command/hints/hint';
import { suggested } from '../../common/command/hints/suggestedCommand';
import { localized } from '../../common/command/language';
import { readerOf } from '../../views/logs';
import { waitForOtherServer, waitTimeoutMs } from './awaitedServer';
import { machineOfStart } from './brokerLogs';
import { keepEarlyBroker } from './earlyBrokers';
import { leavePending } from './pendingServers';
import { switchCluster } from './replaceCluster';
import { noteFailedStart, pauseInForeground, printHint, refuse, type ScriptContext } from './scriptContext';
import { showAsStarted, tieToScript } from './signals';
import { shutDown, signalNodes } from './stopKafka';
import { returnsAtOnce } from './unawaited';

/** kafka-server-start. In the foreground it prints the node's server.log until the node's process ends. */
export async function startKafka(script: ScriptContext, start: KafkaStart): Promise<number> {
  const { cli } = script;
  const { file, settings, isDaemon } = start;
  const properties = settings.ok ? settings.value : new Map<string, string>();
  // Listen for signals before the node starts, so that an early Ctrl-C stops it cleanly.
  if (!isDaemon) await script.pause(0);
  const signalExitCode = isDaemon || !settings.ok ? undefined : await waitForOtherServer(script, file, properties);
  if (signalExitCode !== undefined) return signalExitCode;
  switchCluster(script, (view) => otherClusterOf(view, describedNode(view, properties)));
  adoptClusterId(cli.open(), properties);
  closeSessions(script.cli.invocation);
  const session = cli.open();
  const described = () => session.read((view) => describedNode(view, properties));
  noticeRemovedDirs(cli, script.cause, session, ({ path }) => allDirsOf(described()).includes(path));
  const before = session.read((view) => view.past.lastOffset());
  const isSlow = returnsAtOnce(session);
  const { node, refusal } = startProcess(script, session, start, { properties, isSlow });
  if (refusal && !refusal.failure) return refuse(script, ['{0}: {1}', file, refusal.message]);
  // These failures are logged with the node's own disks. All others belong to a process that owns nothing.
  const usesOwnDisks = refusal?.failure?.reason === 'full-disk' || refusal?.failure?.reason === 'failed-dirs';
  const hasMachines = refusal !== undefined && !usesOwnDisks && operatorFolderOf(cli.path) !== undefined;
  const logOwnerId = hasMachines ? session.read((view) => machineOfStart(view, file, node.id)) : undefined;
  const log = isDaemon
    ? undefined
    : session.read((view) => new ConsoleLog(script, view, logOwnerId ?? node.id, refusal ? undefined : before));
  if (refusal?.failure) {
    const { failure } = refusal;
    const attempted = { attempt: node, ...(logOwnerId !== undefined && { machine: { brokerId: logOwnerId, file } }) };
    session.change(script.cause, (turn) =>
      storeFailedStart(turn, { nodeId: node.id, ...failure, ...(!usesOwnDisks && attempted) }),
    );
    session.read((view) => log?.printNewLines(view));
    if (isDaemon && refusal.awaits && failure.reason === 'no-zookeeper') {
      keepEarlyBroker(session, file, node);
      hintAtWait(script, session.view, node);
      return 0;
    }
    noteFailedStart(script, file, refusal.message);
    return isDaemon ? 0 : 1;
  }
  if (metadataDirOf(node) === undefined) markCreatedDirs(cli, session, allDirsOf(node));
  // The next command may bring ZooKeeper back, before the broker gives up.
  if (zooKeeperOutage(session.view)) hintAtWait(script, session.view, node);
  else if (isSlow && isDaemon) leavePending(script, session, { change: 'start', ids: [node.id] });
  // In real time, a signal must reach the node during its start too. So the script follows the log at once.
  else if (!isSlow || session.clock().mode !== 'live' || script.cli.invocation.isInner)
    await waitForStart(script, session, node.id);
  if (!log) {
    hintAtKill(script, session, node, before);
    return 0;
  }
  showAsStarted(script);
  const untie = session.read((view) => {
    const result = tieToScript(script, { id: node.id, role: roleOf(node), start: lastStartOf(view, node.id) });
    log.printNewLines(view);
    return result;
  });
  closeSessions(script.cli.invocation);
  // The caller of an inner command waits for its end, and could never use the node.
  if (script.cli.invocation.isInner) return 0;
  return runInForeground(script, node.id, log).finally(untie);
}

const roleOf = (node: Pick<NodeDescription, 'role'> | undefined): 'broker' | 'controller' =>
  node?.role === 'controller' ? 'controller' : 'broker';

/**
 * Courses kill a daemon by its process id, but it has none. The first broker and the first controller get the hint.
 * @param before the last record before this start
 */
function hintAtKill({ cli }: ScriptContext, session: ClusterSession, node: NodeDescription, before: number): void {
  if (!showsHints(cli.streams) || operatorFolderOf(cli.path) !== undefined) return;
  const needsHint = session.read(
    (view) =>
      view.node(node.id)?.process === 'running' &&
      ![...view.past.records({ type: 'NodeProcessRecord', lastOffset: before })].some(
        ({ record, cause }) =>
          record.type === 'NodeProcessRecord' &&
          roleOf(view.node(record.id)) === roleOf(node) &&
          cause.kind === 'command' &&
          cause.words.includes('-daemon'),
      ),
  );
  if (!needsHint) return;
  const text = localized(cli, ['jps and ps do not show this simulated node. To kill it:']);
  printHintLine(cli.streams, text, suggested`kafka-lab ${roleOf(node)} kill ${node.id}`);
}

function hintAtWait(script: ScriptContext, view: ClusterView, node: NodeDescription): void {
  const seconds = Math.ceil(waitTimeoutMs(view, node, 'zookeeper') / 1000);
  const command = isZooKeeperStopped(view)
    ? offering('recovery', 'zookeeper-server-start FILE')
    : offeredCommand('recovery', ['fault', 'resume', 'zookeeper']);
  printHint(script, ['the broker exits unless ZooKeeper answers within {0} s: {1}', seconds, command]);
}

/** An empty KRaft cluster takes the id with which the directory of its first node was formatted. */
function adoptClusterId(session: ClusterSession, properties: ReadonlyMap<string, string>): void {
  const dir = metadataDirOf({ properties: Object.fromEntries(properties) })?.trim();
  const newId = (view: ClusterView) =>
    dir !== undefined && view.nodes().length === 0 ? view.formattedDir(dir)?.clusterId : undefined;
  if (session.read(newId) !== undefined)
    session.changeMeta('clusterId', (view) => newId(view) ?? view.meta('clusterId'));
}

interface StartResult {
  readonly node: NodeDescription;
  readonly refusal?: Refusal;
}

/** Carries the result out of a transaction that must be rolled back. */
class RolledBack extends Error {
  constructor(readonly result: StartResult) {
    super('the start was refused');
  }
}

function startProcess(
  { cause }: ScriptContext,
  session: ClusterSession,
  { file, settings }: KafkaStart,
  { properties, isSlow }: { readonly properties: ReadonlyMap<string, string>; readonly isSlow: boolean },
): StartResult {
  try {
    return session.change(cause, (turn) => {
      const node = describedNode(turn, properties);
      const refusal = settings.ok ? startFromFile(turn, node, file) : unreadableSettings(settings.error);
      if (refusal) throw new RolledBack({ node, refusal });
      if (isSlow) noteSlowStart(turn, node.id);
      return { node };
    });
  } catch (error) {
    if (error instanceof RolledBack) return error.result;
    throw error;
  }
}

function unreadableSettings({ exception, message }: JavaException): Refusal {
  const failure = { reason: 'invalid-setting', exceptionClass: exception, message: message ?? '' } as const;
  return refused(verbatim(`${exception}: ${failure.message}`), failure);
}

/** Waits for these nodes, and for the nodes that could not join so far. */
export async function waitForStart(
  script: ScriptContext,
  session: ClusterSession,
  ...ids: readonly number[]
): Promise<void> {
  const waitingIds = session.read((view) =>
    view
      .nodes()
      .filter((node) => node.process === 'running' && !node.incarnationRegistered)
      .map((node) => node.id),
  );
  await runWaiting(waitForJoin(session, [...ids, ...waitingIds]));
  const waiting = session.read((view) => missingMajority(view, 'controller'));
  if (waiting) printHint(script, waiting);
}

class ConsoleLog {
  private readonly logs: NodeLogs;
  private isPrinting = false;
  /** Set when the process has ended: the exit code of the script. */
  exitCode: number | undefined;

  /** @param offset the last record before the process started; undefined if it exited during its start */
  constructor(
    private readonly script: ScriptContext,
    view: StoredCluster,
    private readonly id: number,
    private offset: number | undefined,
  ) {
    const { cli } = script;
    const reader = readerOf([{ id }], ['server.log'], {}, (_line, text) => void (this.isPrinting && cli.print(text)));
    this.logs = new NodeLogs(view, readLogTexts(cli.packageFolder), {
      ...reader,
      omitsOtherProcesses: offset !== undefined,
    });
    this.logs.read(view, offset);
    this.isPrinting = true;
  }

  printNewLines(view: StoredCluster): void {
    // After `kafka-lab undo` or `reset`, this process is no longer part of the cluster's history.
    if (!this.logs.canContinueWith(view)) {
      const { cli } = this.script;
      cli.err(localized(cli, ['The cluster is gone: it was deleted, replaced or taken back while this server ran']));
      this.exitCode = killedExitCode;
      return;
    }
    if (this.offset !== undefined) this.findEnd(view, this.offset);
    this.logs.read(view);
  }

  private findEnd(view: StoredCluster, afterOffset: number): void {
    for (const { record } of view.past.records({ firstOffset: afterOffset + 1 })) {
      if (record.type !== 'NodeProcessRecord' || record.id !== this.id || hasProcess(record)) continue;
      const signalCode = record.process === 'killed' ? killedExitCode : signalExitCodes.SIGTERM;
      this.exitCode ??= record.hasExitedWithError ? 1 : signalCode;
    }
    this.offset = view.past.lastOffset();
  }
}

/** Follows the log. A signal stops the node cleanly. */
async function runInForeground(script: ScriptContext, id: number, log: ConsoleLog): Promise<number> {
  const { cli } = script;
  // The file is open only while it is read, so that other commands can replace it.
  const printNewLines = () => cli.withCluster(cli.path, (session) => session.read((view) => log.printNewLines(view)));
  while (log.exitCode === undefined) {
    noteSignOfLife(cli.path, id);
    const signalExitCode = await pauseInForeground(script);
    printNewLines();
    if (signalExitCode === undefined || log.exitCode !== undefined) continue;
    // A server under nohup outlives its terminal. Node cannot detect nohup, but nohup always redirects the output.
    if (signalExitCode === signalExitCodes.SIGHUP && !script.hasTerminal) return signalExitCode;
    if (signalExitCode === killedExitCode) signalNodes(script, cli.open(), [id], killNode);
    else await shutDown(script, cli.open(), [id]);
    closeSessions(script.cli.invocation);
    printNewLines();
    return signalExitCode;
  }
  return log.exitCode;
}
