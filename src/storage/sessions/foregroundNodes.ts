import { unlessFailed } from '../../base/unlessFailed';
import { currentHost, fileSystem } from '../../host/host';
import { dirname, join } from '../../host/paths';
import { currentCommand } from '../../host/process/commandState';
import { killNode } from '../../sim/cluster/nodes';
import { hasProcess } from '../../sim/model/liveness';
import type { ClusterView } from '../../sim/model/turn';
import type { ClusterSession } from './clusterSession';

/*
 * `kill -9` gives a script in the foreground no time to end its node. So the script leaves a file beside the cluster,
 * and the next command kills the node before it does anything else. The cluster's own file cannot hold this fact,
 * because snapshots and exports would copy it.
 */

/** A node whose life depends on a kafka-server-start in the foreground. */
export interface ForegroundNode {
  readonly id: number;
  readonly role: 'broker' | 'controller';
  /** See `lastStartOf`. */
  readonly start: string;
}

const folderOf = (clusterPath: string): string => join(dirname(clusterPath), 'foreground');

/** Identifies the present process of a node. */
export function lastStartOf(view: ClusterView, id: number): string {
  let [start, isAlive] = ['', false];
  for (const { record, offset } of view.history(['NodeProcessRecord'])) {
    if (record.type !== 'NodeProcessRecord' || record.id !== id) continue;
    if (hasProcess(record) && !isAlive) start = `${offset} ${record.sinceMs}`;
    isAlive = hasProcess(record);
  }
  return start;
}

/** Ties a node to the current command's process. Returns a function that unties it. */
export function tieToProcess(clusterPath: string, node: ForegroundNode): () => void {
  const folder = folderOf(clusterPath);
  const file = join(folder, `${node.id}-${currentHost().processes.ownId}.json`);
  try {
    fileSystem().makeFolder(folder, { recursive: true, mode: 0o755 });
    fileSystem().write(file, JSON.stringify({ ...node, identity: currentCommand().identity }));
  } catch {
    // Without the file, the node survives `kill -9`.
  }
  return () => remove(file);
}

/**
 * Kills the nodes whose scripts were killed.
 * @param open opens the cluster for a command with these words
 */
export function killOrphanedNodes(clusterPath: string, open: (words: readonly string[]) => ClusterSession): void {
  for (const { file, id, role, start } of orphansIn(folderOf(clusterPath))) {
    const words = ['kafka-lab', role, 'kill', String(id)];
    const session = open(words);
    try {
      session.change({ kind: 'command', words }, (turn) => {
        const node = turn.node(id);
        if (node && hasProcess(node) && lastStartOf(turn, id) === start) killNode(turn, node);
      });
    } finally {
      session.close();
    }
    remove(file);
  }
}

function orphansIn(folder: string): readonly (ForegroundNode & { readonly file: string })[] {
  if (!fileSystem().exists(folder)) return [];
  const names = unlessFailed(() => fileSystem().list(folder)) ?? [];
  return names.flatMap((name) => {
    const file = join(folder, name);
    const tie = /^\d+-\d+\.json$/.test(name)
      ? unlessFailed(() => JSON.parse(fileSystem().readText(file)) as ForegroundNode & { identity: unknown })
      : undefined;
    if (typeof tie?.identity !== 'string') return [];
    return currentHost().processes.isRunning(tie.identity, /* orSuspended */ true) ? [] : [{ ...tie, file }];
  });
}

function remove(file: string): void {
  unlessFailed(() => {
    fileSystem().removeIfExists(file);
    fileSystem().removeEmptyFolder(dirname(file));
  });
}
