import type { ClusterNode } from '../../model/cluster';
import { hasProcess, isController } from '../../model/liveness';
import { allDirsOf, logDirsOf, metadataDirOf } from '../../model/logDirs';
import type { FormatDirectoryRecord } from '../../model/records';
import type { NodeDescription } from '../../model/storage';
import type { ClusterView, Turn } from '../../model/turn';
import { isZooKeeperEmptied, zooKeeperOutage } from '../../model/zooKeeperState';
import { listedVoters } from '../configs/checkNodeFile';
import { bootstrapOf } from '../kraft/bootstrap';
import { metaPropertiesOf } from '../metaProperties';
import { storedMeta } from './describedNode';
import { isAwaited } from './firstQuorum';
import { canBeFirstNode, startProblem } from './startProblems';

/** The cluster that a directory belongs to, if it is not the present one. */
export interface OtherCluster {
  /** The snapshot that keeps it. Undefined for a new, empty cluster. */
  readonly keptIn: string | undefined;
}

/**
 * The other cluster that a KRaft controller begins or continues with its metadata directory, or that a broker begins in
 * an emptied ZooKeeper. Undefined if the node belongs to the present cluster, or if it cannot start.
 */
export function otherClusterOf(view: ClusterView, node: NodeDescription): OtherCluster | undefined {
  if (isZooKeeperEmptied(view)) return canBeFirstBroker(view, node) ? { keptIn: undefined } : undefined;
  const dir = metadataDirOf(node);
  const formatted = dir === undefined ? undefined : view.formattedDir(dir);
  if (!formatted || !isController(node) || view.nodes().some(hasProcess)) return undefined;
  if (isInUse(view, formatted.path) || !canBeFirstNode(view, node)) return undefined;
  if (formatted.keptIn !== undefined) return { keptIn: formatted.keptIn };
  const voters = bootstrapOf(view, node).voters ?? listedVoters(node.properties);
  const canCopyMetadata =
    formatted.clusterId === view.clusterId && voters.some((voter) => voter.id !== node.id && hasMetadata(view, voter));
  return canCopyMetadata || view.nodes().length === 0 ? undefined : { keptIn: undefined };
}

function canBeFirstBroker(view: ClusterView, node: NodeDescription): boolean {
  if (zooKeeperOutage(view) || view.nodes().some(hasProcess)) return false;
  return !startProblem(view, node, '') && !allDirsOf(node).some((dir) => storedMeta(view, node, dir));
}

/** Whether a voter would start with the metadata log of the present cluster. */
function hasMetadata(view: ClusterView, voter: { readonly id: number; readonly directoryId?: string }): boolean {
  const node = view.node(voter.id);
  if (!node || !isController(node) || isAwaited(node)) return false;
  if (voter.directoryId !== undefined && voter.directoryId !== node.directoryId) return false;
  const hasNewDir = formatsSinceStart(view, node).some(
    ({ nodeId, bootstrap, keptIn }) => nodeId === node.id && bootstrap && keptIn === undefined,
  );
  return !hasNewDir && metaPropertiesOf(view, metadataDirOf(node)!, node) !== undefined;
}

/** Whether a directory has data of a node of the present cluster. */
function isInUse(view: ClusterView, dir: string): boolean {
  const hasWritten = (node: ClusterNode) => !formatsSinceStart(view, node).some(({ path }) => path === dir);
  return view.nodes().some((node) => allDirsOf(node).includes(dir) && hasWritten(node));
}

function formatsSinceStart(view: ClusterView, node: ClusterNode): readonly FormatDirectoryRecord[] {
  let formats: FormatDirectoryRecord[] = [];
  for (const { record } of view.history(['FormatDirectoryRecord', 'NodeProcessRecord'])) {
    if (record.type === 'FormatDirectoryRecord') formats.push(record);
    else if (record.type === 'NodeProcessRecord' && record.id === node.id && hasProcess(record)) formats = [];
  }
  return formats;
}

/**
 * All directories with a meta.properties. They outlive the cluster that is replaced.
 * @param snapshot keeps the present cluster
 */
export function remainingDirs(view: ClusterView, snapshot: string): readonly FormatDirectoryRecord[] {
  const paths = new Set(view.nodes().flatMap(allDirsOf));
  for (const { record } of view.history(['FormatDirectoryRecord']))
    if (record.type === 'FormatDirectoryRecord') paths.add(record.path);
  return [...paths].flatMap((path): FormatDirectoryRecord[] => {
    const meta = metaPropertiesOf(view, path);
    if (!meta) return [];
    const keeper = isInUse(view, path) && { keptIn: snapshot };
    return [{ type: 'FormatDirectoryRecord', ...meta, ...view.formattedDir(path), path, ...keeper }];
  });
}

/**
 * Gives a new or restored cluster the directories that the replaced cluster has left.
 * @param snapshot from which the cluster was restored. Its nodes lose the directories that were emptied meanwhile
 */
export function inheritDirs(turn: Turn, dirs: readonly FormatDirectoryRecord[], snapshot: string | undefined): void {
  const ownPaths = dirs.filter(({ keptIn }) => snapshot !== undefined && keptIn === snapshot).map(({ path }) => path);
  for (const node of turn.nodes().filter((each) => !isAwaited(each))) {
    const logDirs = logDirsOf(node);
    for (const dir of logDirs.filter((each) => !ownPaths.includes(each)))
      turn.emit({
        type: 'LogDirsLostRecord',
        brokerId: node.id,
        ...(logDirs.length > 1 && { dir }),
        ...(metadataDirOf(node) !== undefined && { unformatted: true }),
      });
  }
  for (const dir of dirs) if (!ownPaths.includes(dir.path)) turn.emit(dir);
}
