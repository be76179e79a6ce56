import { unlessFailed } from '../../base/unlessFailed';
import { useAndClose } from '../../base/useAndClose';
import { isUnseenWriter, ownWriterId, writerIdPattern } from '../../host/files/writerId';
import { currentHost, fileSystem } from '../../host/host';
import type { Invocation } from '../../host/interfaces/processes';
import { dirname, join } from '../../host/paths';
import { wallClock } from '../../host/process/wallClock';
import { killNode, pauseNode, resumeNode } from '../../sim/cluster/nodes';
import { processAfter, setZooKeeperProcess } from '../../sim/cluster/zookeeper/process';
import { projectOf } from '../../sim/model/containers';
import { hasProcess } from '../../sim/model/liveness';
import type { ClusterView, Turn } from '../../sim/model/turn';
import { isZooKeeperStopped, zooKeeperStartsMeta } from '../../sim/model/zooKeeperState';
import { foregroundFolderOf } from '../locations/clusterPaths';
import type { ClusterSession } from './clusterSession';

/*
 * `kill -9` and `kill -STOP` give a script in the foreground no time to tell its node. So the script leaves a file
 * beside the cluster, and the next command kills or freezes the node before it does anything else. The cluster's own
 * file cannot hold this fact, because snapshots and exports would copy it.
 */

type ServerId = number | 'zookeeper';
type Signal = 'kill' | 'pause' | 'resume';

/** A server whose life depends on its start script in the foreground. */
export interface ForegroundNode {
  readonly id: ServerId;
  readonly role: 'broker' | 'controller' | 'zookeeper';
  /** See `lastStartOf`. */
  readonly start: string;
}

/** Identifies the present process of a server. */
export function lastStartOf(view: ClusterView, id: ServerId): string {
  if (typeof id !== 'number') return view.meta(zooKeeperStartsMeta) ?? '';
  let [start, isAlive] = ['', false];
  for (const { record, offset } of view.history(['NodeProcessRecord'])) {
    if (record.type !== 'NodeProcessRecord' || record.id !== id) continue;
    if (hasProcess(record) && !isAlive) start = `${offset} ${record.sinceMs}`;
    isAlive = hasProcess(record);
  }
  return start;
}

/** The marks beside a script's file. One has the time of its last sign of life. One says that its node is frozen. */
const [aliveEnding, frozenEnding] = ['.alive', '.frozen'];

const ownFile = (clusterPath: string, id: ServerId): string =>
  join(foregroundFolderOf(clusterPath), `${id}-${ownWriterId()}.json`);

/** Ties a node to the current command's process. Returns a function that unties it. */
export function tieToProcess(invocation: Invocation, clusterPath: string, node: ForegroundNode): () => void {
  const file = ownFile(clusterPath, node.id);
  // Without the file, the node survives `kill -9`.
  unlessFailed(() => {
    fileSystem().makeFolder(foregroundFolderOf(clusterPath), { recursive: true, mode: 0o755 });
    fileSystem().write(file, JSON.stringify({ ...node, identity: invocation.identity }));
  });
  return () => remove(file);
}

/** A script calls this often, because no system tells since when a process is stopped. */
export function noteSignOfLife(clusterPath: string, id: ServerId): void {
  unlessFailed(() => fileSystem().write(ownFile(clusterPath, id) + aliveEnding, '.'));
}

/**
 * Kills, freezes and resumes the nodes whose scripts got such a signal.
 * @param open opens the cluster for a command with these words. Its live clock stands still from `untilMs` (real time)
 */
export function followScripts(
  clusterPath: string,
  open: (words: readonly string[], untilMs: number) => ClusterSession,
): void {
  const { processes } = currentHost();
  const files = fileSystem();
  for (const { file, id, role, start, identity, aliveMs } of tiesIn(foregroundFolderOf(clusterPath))) {
    const send = (signal: Signal, words: readonly string[], untilMs = Number.POSITIVE_INFINITY) => {
      useAndClose(open(words, untilMs), (session) =>
        session.change({ kind: 'command', words }, (turn) => {
          if (lastStartOf(turn, id) === start) signalServer(turn, id, signal);
        }),
      );
    };
    const isFrozen = files.exists(file + frozenEnding);
    if (processes.isRunning(identity)) {
      if (!isFrozen) continue;
      send('resume', ['kafka-lab', 'fault', 'resume', String(id)]);
      files.removeIfExists(file + frozenEnding);
    } else if (!processes.isRunning(identity, /* orSuspended */ true)) {
      send('kill', ['kafka-lab', role, 'kill', ...(typeof id === 'number' ? [String(id)] : [])]);
      remove(file);
    } else if (!isFrozen) {
      send('pause', ['kafka-lab', 'fault', 'pause', String(id)], aliveMs);
      files.write(file + frozenEnding, '');
    }
  }
}

function signalServer(turn: Turn, id: ServerId, signal: Signal): void {
  if (typeof id !== 'number') {
    const followsScript = turn.migration().phase === 'not-started' && !projectOf(turn) && !isZooKeeperStopped(turn);
    if (followsScript) setZooKeeperProcess(turn, processAfter[signal]);
    return;
  }
  const node = turn.node(id);
  const nodeSignals = { kill: killNode, pause: pauseNode, resume: resumeNode };
  if (node && hasProcess(node)) nodeSignals[signal](turn, node);
}

type Tie = ForegroundNode & { readonly identity: string; readonly file: string; readonly aliveMs: number };

/** A script in another container counts as running until it has given no sign of life for this time. */
const maxSilenceMs = 10_000;

/** The script that was stopped first comes first, because the cluster's clock cannot go back. */
function tiesIn(folder: string): readonly Tie[] {
  const tieName = new RegExp(`^(?:\\d+|zookeeper)-(${writerIdPattern})\\.json$`);
  const names = unlessFailed(() => fileSystem().list(folder)) ?? [];
  const ties = names.flatMap((name) => {
    const file = join(folder, name);
    const writerId = tieName.exec(name)?.[1];
    if (writerId === undefined) return [];
    const tie = unlessFailed(() => JSON.parse(fileSystem().readText(file)) as Tie);
    if (typeof tie?.identity !== 'string') return [];
    const aliveMs = Math.ceil(fileSystem().statusIfExists(file + aliveEnding)?.mtimeMs ?? 0);
    const lastSignMs = aliveMs || (fileSystem().statusIfExists(file)?.mtimeMs ?? 0);
    if (isUnseenWriter(writerId) && wallClock() - lastSignMs < maxSilenceMs) return [];
    return { ...tie, file, aliveMs };
  });
  return ties.sort((one, other) => one.aliveMs - other.aliveMs);
}

function remove(file: string): void {
  unlessFailed(() => {
    for (const ending of ['', aliveEnding, frozenEnding]) fileSystem().removeIfExists(file + ending);
    fileSystem().removeEmptyFolder(dirname(file));
  });
}
