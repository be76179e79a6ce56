import { unlessFailed } from '../../../base/unlessFailed';
import { currentHost, fileSystem } from '../../../host/host';
import { dirname, join } from '../../../host/paths';
import { bashScriptAround } from '../../../host/process/commandState';
import { pollUntil } from '../../../host/process/pollUntil';
import { serverProcessCommand } from '../../../host/process/serverProcess';
import { wallClock } from '../../../host/process/wallClock';
import { stoppingSinceMs } from '../../../sim/cluster/processes';
import { isBroker } from '../../../sim/model/liveness';
import { earliestJoinMs, isSignalled } from '../../../sim/model/scriptedNodes';
import type { ClusterView } from '../../../sim/model/turn';
import { foregroundFolderOf } from '../../../storage/locations/clusterPaths';
import type { ClusterSession } from '../../../storage/sessions/clusterSession';
import { isReplayed } from '../../../storage/sessions/openSessions';
import type { CliContext } from '../../common/command/context';
import { startFilesOf } from '../../common/command/scripts/serverProcesses';
import { kafkaHomeOf, updateHomeLog } from './homeLogs';
import type { ScriptContext } from './scriptContext';

// A script waits for a server by watching its log file, its process or its port. So a start or stop that goes on after
// Kafka's script has returned leaves a *note* beside the cluster. Until it is over, each command updates the log files
// at its end, and a background process stands in for the server (see `serverProcess`).

export interface PendingChange {
  readonly change: 'start' | 'stop';
  readonly ids: readonly number[];
}

/** The longest wait for the start or the end of that process, ms. */
const maxProcessWaitMs = 5000;

/** The note has the identity of the background process, as soon as that is ready. */
export const notePathOf = (clusterPath: string, name: string): string => join(foregroundFolderOf(clusterPath), name);

export function changeNamed(name: string): PendingChange | undefined {
  const [, change, ids] = /^(start|stop)-([\d,]+)$/.exec(name) ?? [];
  return ids === undefined ? undefined : { change: change as PendingChange['change'], ids: ids.split(',').map(Number) };
}

export function isOver(view: ClusterView, { change, ids }: PendingChange): boolean {
  return ids.every((id) => {
    const node = view.node(id);
    if (node?.process !== 'running') return true;
    if (change === 'stop') return !isSignalled(view, id) && stoppingSinceMs(view, id) === undefined;
    return isBroker(node) ? node.incarnationRegistered : earliestJoinMs(view, node) <= view.nowMs;
  });
}

/** Call it after the change has begun. */
export function leavePending(
  script: Pick<ScriptContext, 'cli'>,
  session: ClusterSession,
  pending: PendingChange,
): void {
  if (isReplayed(script.cli.invocation)) return;
  const { cli } = script;
  const hasLog = kafkaHomeOf(script) !== undefined;
  const isLive = session.clock().mode === 'live';
  // A simulated clock moves only in a command, and that command updates the log.
  const needsProcess = !script.cli.invocation.isInner && (pending.change === 'stop' || (hasLog && isLive));
  const name = `${pending.change}-${pending.ids.join()}`;
  const note = notePathOf(cli.path, name);
  if ((!hasLog && !needsProcess) || runningProcessOf(note) !== undefined) return;
  // The node also joins or stops without the note.
  unlessFailed(() => {
    fileSystem().makeFolder(dirname(note), { recursive: true, mode: 0o755 });
    fileSystem().write(note, '');
    if (!needsProcess) return;
    const ownerId = isLive ? 0 : (bashScriptAround(script.cli.invocation)?.ownerId ?? currentHost().processes.ownId);
    // Scripts search for this class and the file in the command line.
    const argv = [
      serverProcessCommand,
      name,
      `${ownerId}`,
      'kafka.Kafka',
      ...session.read((view) => [...startFilesOf(view, pending.ids).values()]),
    ];
    const launcher = join(cli.packageFolder, 'bin', 'kafka-lab.cjs');
    if (currentHost().programs.startDetached?.(launcher, argv, { KAFKA_LAB_HOME: dirname(cli.path) }))
      pollUntil(() => !fileSystem().exists(note) || runningProcessOf(note) !== undefined, maxProcessWaitMs, wallClock);
  });
}

const noteNamesOf = (clusterPath: string): readonly string[] =>
  fileSystem().list(foregroundFolderOf(clusterPath)).filter(changeNamed);

export const hasPendingServers = (clusterPath: string): boolean => noteNamesOf(clusterPath).length > 0;

/** Brings the log files and the background processes up to date with the cluster. Each command calls it at its end. */
export function followPendingServers(cli: CliContext): void {
  const names = noteNamesOf(cli.path);
  const hasCluster = fileSystem().exists(cli.path);
  const isEnded = (name: string) =>
    !hasCluster || cli.withCluster(cli.path, (session) => session.read((view) => isOver(view, changeNamed(name)!)));
  const endedNotes = names.filter(isEnded).map((name) => notePathOf(cli.path, name));
  if (hasCluster) updateHomeLog({ cli });
  for (const note of endedNotes) {
    const identity = runningProcessOf(note);
    removeNote(note);
    if (identity !== undefined)
      pollUntil(() => !currentHost().processes.isRunning(identity), maxProcessWaitMs, wallClock);
  }
}

export function removeNote(note: string): void {
  fileSystem().removeIfExists(note);
  unlessFailed(() => fileSystem().removeEmptyFolder(dirname(note)));
}

function runningProcessOf(note: string): string | undefined {
  const identity = unlessFailed(() => fileSystem().readText(note));
  return identity && currentHost().processes.isRunning(identity) ? identity : undefined;
}
