import { ClusterFileError, damagedFileError } from '../../host/files/fileErrors';
import { requireTrusted } from '../../host/files/ownership';
import { fileSystem } from '../../host/host';
import type { Invocation } from '../../host/interfaces/processes';
import { useTimeZone } from '../../host/process/commandState';
import { wallClock } from '../../host/process/wallClock';
import type { RunningCommand } from '../../host/terminal/streams';
import { foregroundFolderOf, homeOf } from '../locations/clusterPaths';
import { requireCluster } from '../store/clusterFile';
import { releaseKeptFiles } from '../store/connection';
import { HeldFile } from '../store/heldFile';
import { openStore } from '../store/sqliteStore';
import { ClusterSession } from './clusterSession';
import { CommandRecorder } from './commandRecorder';
import { followScripts } from './foregroundNodes';
import type { ReplayControl } from './replayControl';
import { scriptOf } from './scriptOfCommand';
import type { WaitState } from './waits';

/** The open sessions of all commands in this process. */
const openFiles = new Map<ClusterSession, { readonly path: string; readonly command: Invocation }>();

const heldFiles = new WeakMap<Invocation, HeldFile>();

/**
 * Runs an action in which all sessions of a command on this file share one transaction of SQLite. Their
 * changes are discarded unless the action calls `commit`, as its last use of the file. It must not wait in real time.
 * @throws ClusterFileError
 */
export async function withHeldFile<T>(
  command: Invocation,
  path: string,
  action: (commit: () => void) => Promise<T>,
): Promise<T> {
  const outer = heldFiles.get(command);
  checkFile(path, command);
  const file = new HeldFile(path);
  heldFiles.set(command, file);
  try {
    return await action(() => file.commit());
  } finally {
    if (outer) heldFiles.set(command, outer);
    else heldFiles.delete(command);
    file.close();
  }
}

/** Lets a command that runs inside another one use the file of `withHeldFile`. */
export function shareHeldFile(command: Invocation, inner: Invocation): void {
  const file = heldFiles.get(command);
  if (file) heldFiles.set(inner, file);
}

const recorders = new WeakMap<Invocation, CommandRecorder>();
const replays = new WeakMap<Invocation, ReplayControl>();

/** Records the stretches of the command that `action` runs. Commands that run inside it get their own recorders. */
export async function withRecorder<T>(
  command: Invocation,
  recorder: CommandRecorder,
  action: () => Promise<T>,
): Promise<T> {
  const outer = recorders.get(command);
  recorders.set(command, recorder);
  try {
    return await action();
  } finally {
    if (outer) recorders.set(command, outer);
    else recorders.delete(command);
  }
}

/** The recorder that `withRecorder` has given to the command. */
export function recorderOf(command: Invocation): CommandRecorder | undefined {
  return recorders.get(command);
}

/** Marks a command as one of a link. Its sessions do not use the real time. */
export function useReplayControl(command: Invocation, control: ReplayControl): void {
  replays.set(command, control);
}

export function replayOf(command: Invocation): ReplayControl | undefined {
  return replays.get(command);
}

/** Whether the command is one of a link. It must not start programs. */
export function isReplayed(command: Invocation): boolean {
  return replays.has(command);
}

/** The sessions that the command has open. */
export function openSessions(command: Invocation): readonly ClusterSession[] {
  return [...openFiles].filter(([, file]) => file.command === command).map(([session]) => session);
}

/** Who opens a session. */
export interface SessionOwner extends RunningCommand {
  /** Without it, no wait takes real time. */
  readonly waitState?: WaitState;
}

/**
 * Opens a cluster's file for a command, and switches that command to the cluster's time zone.
 * @param words the command line as typed; undefined if `kafka-lab undo` should ignore the command
 */
export function openSession(path: string, owner: SessionOwner, words?: readonly string[]): ClusterSession {
  const { invocation: command, output, waitState } = owner;
  const heldFile = heldFiles.get(command)?.path === path ? heldFiles.get(command) : undefined;
  if (!heldFile) checkFile(path, command);
  try {
    followForegroundScripts(path, owner);
    const store = heldFile?.openStore() ?? openStore(path);
    const hooks = {
      invocation: command,
      waitState,
      recorder:
        words && (recorders.get(command) ?? new CommandRecorder(words, { deadline: command.timeLimit?.deadline })),
      replay: replays.get(command),
      // A trial on a copy has no words, and takes none of the command's time.
      timeLimit: words && command.timeLimit,
      // No other command can use a held file.
      script: words && !heldFile ? () => scriptOf(command, session, output) : undefined,
      flush: () => output.flush(),
      pause: words && !heldFile && !command.isInner ? waitState?.pause : undefined,
    };
    const session: ClusterSession = new ClusterSession(store, wallClock, output.printMessage, words, hooks);
    openFiles.set(session, { path, command });
    const zone = session.view.meta('timeZone');
    if (zone !== undefined) useTimeZone(zone);
    return session;
  } catch (error) {
    // An error that is not a ClusterFileError means that the file lacks data that every cluster has.
    throw error instanceof ClusterFileError ? error : damagedFileError(path);
  }
}

/** Gives the nodes of scripts in the foreground the state of their processes. A long command repeats this. */
export function followForegroundScripts(path: string, { invocation: command, output }: RunningCommand): void {
  if (heldFiles.get(command)?.path === path || replays.has(command)) return;
  if (!fileSystem().exists(foregroundFolderOf(path))) return;
  followScripts(path, (words, untilMs) => {
    const store = openStore(path);
    const clock = () => Math.min(wallClock(), Math.max(untilMs, Number(store.view.meta('wallMs'))));
    return new ClusterSession(store, clock, output.printMessage, words, {
      invocation: command,
      recorder: new CommandRecorder(words),
    });
  });
}

/** The first open session has already passed these checks. */
function checkFile(path: string, command: Invocation): void {
  if ([...openFiles.values()].some((each) => each.path === path || each.command === command)) return;
  requireTrusted(path, homeOf(path));
  requireCluster(path);
}

/** Runs `action` on a cluster's file, and closes the file afterwards. */
export function withSession<T>(path: string, owner: SessionOwner, action: (session: ClusterSession) => T): T {
  const session = openSession(path, owner);
  try {
    return action(session);
  } finally {
    close(session);
  }
}

/**
 * Closes a command's sessions, and returns it to the user's time zone. When the last session on a cluster's
 * file closes, SQLite moves the content of its write-ahead log into that file.
 */
export function closeSessions(command: Invocation): void {
  for (const session of openSessions(command)) close(session);
  useTimeZone(undefined);
}

/** Closes the sessions of commands that are being killed. Their next use of a session throws. */
export function closeSessionsOf(isKilled: (command: Invocation, path: string) => boolean): void {
  for (const [session, { command, path }] of openFiles) {
    if (!isKilled(command, path)) continue;
    // The killed command must lose its connection, so no later command may get it.
    releaseKeptFiles();
    close(session);
  }
}

function close(session: ClusterSession): void {
  openFiles.delete(session);
  session.close();
}
