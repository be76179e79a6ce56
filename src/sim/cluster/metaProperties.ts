import { shellLine } from '../../base/text/shell';
import type { ClusterNode } from '../model/cluster';
import { isController } from '../model/liveness';
import { allDirsOf, metadataDirOf } from '../model/logDirs';
import type { MetaProperties, NodeDescription } from '../model/storage';
import type { ClusterView, Turn } from '../model/turn';
import { isEmptiedDir } from './disks/emptiedDirs';
import { voters } from './kraft/quorum';

/**
 * The content of a directory's meta.properties; undefined if there is no such file. If the user has run kafka-storage
 * on the directory, this is the file that it wrote. Otherwise we derive the content from the node that uses it.
 * @param reader the node that reads the file. In a copy of a real cluster, several brokers may have the same path.
 */
export function metaPropertiesOf(
  view: ClusterView,
  directory: string,
  reader?: ClusterNode,
): MetaProperties | undefined {
  const formatted = view.formattedDir(directory);
  // Version 1 of the file is for KRaft, version 0 for ZooKeeper mode.
  if (formatted) return { version: 1, ...formatted };
  const users = reader ? [reader] : view.nodes().filter((each) => allDirsOf(each).includes(directory));
  const node = users.find((each) => !isEmptiedDir(view, each, directory));
  // `formatted` is null for an empty, unformatted disk, and undefined if nothing is stored about the directory.
  // Only a KRaft node has a metadata directory. If such a node has no directory id, its disk is not formatted either.
  if (!node || formatted === null || (metadataDirOf(node) !== undefined && node.directoryId === '')) return undefined;
  const { id: nodeId, directoryId } = node;
  return { clusterId: view.clusterId, directoryId, nodeId, version: view.profile.metaPropertiesVersion };
}

/** Why a directory does not belong to this node and cluster (MetaPropertiesEnsemble.verify); undefined if it does. */
export function ownerProblem(
  directory: string,
  found: Pick<MetaProperties, 'clusterId' | 'nodeId'>,
  clusterId: string,
  nodeId: number,
): string | undefined {
  const file = `${directory}/meta.properties`;
  if (found.clusterId !== clusterId)
    return `Invalid cluster.id in: ${file}. Expected ${clusterId}, but read ${found.clusterId}`;
  if (found.nodeId === nodeId) return undefined;
  return (
    `Stored node id ${found.nodeId} doesn't match previous node id ${nodeId} in ${file}. If you moved your data, ` +
    'make sure your configured node id matches. If you intend to create a new node, you should remove all data ' +
    'in your data directories.'
  );
}

/** Why a KRaft node cannot start. */
export interface StorageProblem {
  /** Kafka's error message. */
  readonly message: string;
  /** Which directories kafka-storage must still format. `none` if one belongs to another node or cluster. */
  readonly unformatted: 'all' | 'some' | 'none';
  /** The directories agree with each other, but not with the quorum. */
  readonly isOtherCluster?: true;
}

/**
 * Checks the directories of a KRaft node that starts (KafkaRaftServer.initializeLogDirs); undefined if they are fine.
 * The node detects a wrong cluster id only when it contacts the quorum. Brokers with ZooKeeper format their directories
 * themselves.
 * @param readMeta reads a directory's meta.properties
 */
export function storageProblem(
  view: ClusterView,
  node: NodeDescription,
  readMeta = (dir: string) => metaPropertiesOf(view, dir, view.node(node.id)),
): StorageProblem | undefined {
  if (metadataDirOf(node) === undefined) return undefined;
  const failed = view.failedDirs(node.id);
  const dirs = allDirsOf(node).filter((dir) => !failed.has(dir));
  const formatted = dirs.flatMap((dir) => {
    const found = readMeta(dir);
    return found ? [{ dir, found }] : [];
  });
  const [first] = formatted;
  if (!first) return { message: 'No readable meta.properties files found.', unformatted: 'all' };
  for (const { dir, found } of formatted) {
    const message = ownerProblem(dir, found, first.found.clusterId, node.id);
    if (message !== undefined) return { message, unformatted: 'none' };
  }
  const empty = dirs.find((dir) => !formatted.some((each) => each.dir === dir));
  if (empty !== undefined) {
    const hint = '(have you run `kafka-storage.sh` to format the directory?)';
    return { message: `No \`meta.properties\` found in ${empty} ${hint}`, unformatted: 'some' };
  }
  if (first.found.clusterId === view.clusterId) return undefined;
  return {
    message:
      `Unexpected error INCONSISTENT_CLUSTER_ID in FETCH response: ${first.dir} is formatted for cluster ` +
      `${first.found.clusterId}, and the quorum's is ${view.clusterId}.`,
    unformatted: 'none',
    isOtherCluster: true,
  };
}

/**
 * The command that formats a node's unformatted directories.
 * @param file the node's properties file
 */
export function formatCommand(
  view: ClusterView,
  file: string,
  node: NodeDescription,
  { unformatted }: StorageProblem,
): string {
  const ignoreOption = unformatted === 'some' ? ['--ignore-formatted'] : [];
  // A controller must join the other voters. Without any, it must begin the quorum, also after losing its disk.
  const quorumOption = voters(view).some(({ id }) => id !== node.id) ? '--no-initial-controllers' : '--standalone';
  const joinOption = isController(node) && !node.properties['controller.quorum.voters'] ? [quorumOption] : [];
  return shellLine`kafka-storage format -t ${view.clusterId} -c ${file} ${ignoreOption} ${joinOption}`;
}

/** At its start, a node reads its directory id from meta.properties in the directory of its metadata log. */
export function loadDirectoryId(turn: Turn, { id, properties, directoryId }: ClusterNode): void {
  const formatted = turn.formattedDir(metadataDirOf({ properties }) ?? '');
  if (formatted && formatted.directoryId !== directoryId)
    turn.emit({ type: 'NodeConfigRecord', id, properties, directoryId: formatted.directoryId });
}
