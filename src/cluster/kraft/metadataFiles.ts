import type { ClusterNode } from '../../model/cluster';
import { logDirsOf, metadataDirOf } from '../../model/logDirs';
import type { ClusterView } from '../../model/turn';
import { metaPropertiesOf } from '../metaProperties';
import { type MetadataBatch, metadataBatches } from './metadataBatches';
import { bootstrapFile, fetchedUntilMs, snapshotFile, snapshotFileName, snapshotsOf } from './snapshots';

const firstSegment = '00000000000000000000.log';
const bootstrapName = 'bootstrap.checkpoint';

/**
 * Paths of a KRaft node's metadata files: the bootstrap file, the log, which has only one segment here, and the
 * snapshots, oldest first.
 */
export function metadataPaths(view: ClusterView, node: ClusterNode): readonly string[] {
  const dir = metadataDirOf(node);
  const names = [firstSegment, ...snapshotsOf(view, node).map(snapshotFileName)];
  return [`${dir}/${bootstrapName}`, ...names.map((name) => `${dir}/__cluster_metadata-0/${name}`)];
}

/**
 * The batches of a file from `metadataPaths`. The log ends where the node's process ended. Undefined if there is no
 * such file.
 */
export function metadataFile(view: ClusterView, path: string): Iterable<MetadataBatch> | undefined {
  const [, dir = '', folder, name = ''] = /^(.*?)\/(__cluster_metadata-0\/)?([^/]+)$/.exec(path) ?? [];
  const ownsDir = folder ? (node: ClusterNode) => metadataDirOf(node) === dir : hasDir(dir);
  const node = view.nodes().find(ownsDir);
  if (!node || !view.controller.quorum.holdsMetadata || !metaPropertiesOf(view, dir)) return undefined;
  if (!folder) return name === bootstrapName ? bootstrapFile(view) : undefined;
  if (name === firstSegment) return metadataBatches(view, fetchedUntilMs(view, node));
  const snapshot = snapshotsOf(view, node).find((each) => snapshotFileName(each) === name);
  return snapshot && snapshotFile(view, snapshot);
}

const hasDir = (dir: string) => (node: ClusterNode) => logDirsOf(node).includes(dir);
