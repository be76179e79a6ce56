import { settingIn } from '../../base/profiles/settingValues';
import type { ClusterNode } from './cluster';

/** A broker's data directories: log.dirs, or log.dir if that is not set. */
export function logDirsOf({ properties }: Pick<ClusterNode, 'properties'>): readonly string[] {
  return (properties['log.dirs'] ?? properties['log.dir'] ?? '/tmp/kafka-logs')
    .split(',')
    .map((directory) => directory.trim())
    .filter((directory) => directory !== '');
}

/** The directory of a KRaft node's metadata log, which the node needs to run; undefined with ZooKeeper. */
export function metadataDirOf({ properties }: Pick<ClusterNode, 'properties'>): string | undefined {
  if (properties['process.roles'] === undefined) return undefined;
  return settingIn(properties, 'metadata.log.dir') ?? logDirsOf({ properties })[0];
}

/** All of a node's directories, for data and for the metadata log. Sorted, without duplicates. */
export function allDirsOf(node: Pick<ClusterNode, 'properties'>): readonly string[] {
  const metadataDir = metadataDirOf(node);
  return [...new Set([...logDirsOf(node), ...(metadataDir === undefined ? [] : [metadataDir])])].sort();
}

/** A directory as a broker reports it. Java's File drops repeated slashes, and a slash at the end. */
export function reportedDir(dir: string): string {
  return dir.replace(/\/+/g, '/').replace(/(?<=.)\/$/, '');
}
