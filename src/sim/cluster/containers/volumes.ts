import type { Container, ContainerSpec } from '../../model/containers';
import { allDirsOf, logDirsOf, metadataDirOf } from '../../model/logDirs';
import type { Turn } from '../../model/turn';
import { roleIn } from '../configs/checkNodeFile';

// Which data of a container outlives it.

/** The directories into which a container's program writes. */
export function dataDirsOf({ program }: ContainerSpec): readonly string[] {
  if (program.kind === 'zookeeper') return [program.dataDir];
  return program.kind === 'kafka' ? allDirsOf(program) : [];
}

/** The directory with the cluster's metadata, if the container runs ZooKeeper or a controller. */
export function clusterMetadataDir({ program }: ContainerSpec): string | undefined {
  if (program.kind === 'zookeeper') return program.dataDir;
  return program.kind === 'kafka' && roleIn(program.properties) !== 'broker' ? metadataDirOf(program) : undefined;
}

/** The innermost mount that contains a directory. */
export function mountOf({ mounts }: ContainerSpec, dir: string): ContainerSpec['mounts'][number] | undefined {
  const containing = mounts.filter(({ path }) => `${dir}/`.startsWith(path.replace(/\/*$/, '/')));
  return containing.sort((a, b) => b.path.length - a.path.length)[0];
}

/** The directories whose data the next container of a service finds. */
export function dirsAfterReplacement(old: Container, next: ContainerSpec): readonly string[] {
  return old.usedDirs.filter((dir) => {
    const [before, after] = [mountOf(old, dir), mountOf(next, dir)];
    return before && before.path === after?.path && before.source === after.source && dataDirsOf(next).includes(dir);
  });
}

/** The directories whose data another container finds, because both mount the same volume or folder. */
export function sharedDirs(owner: Container, other: ContainerSpec): readonly string[] {
  return dirsAfterReplacement(owner, other).filter((dir) => mountOf(owner, dir)?.source !== undefined);
}

/** The name of a volume has no slash. */
const isFolder = (source: string): boolean => /[/\\]/.test(source);

/** The folders of this computer in which the next container of a service finds data. */
export function foldersWithData(old: Container, next: ContainerSpec): readonly string[] {
  return sharedDirs(old, next)
    .map((dir) => mountOf(old, dir)!.source!)
    .filter(isFolder);
}

/** The directories whose data outlives the removal of their container. A folder of this computer always does. */
export function dirsAfterRemoval(container: Container, withVolumes: boolean): readonly string[] {
  return container.usedDirs.filter((dir) => {
    const source = mountOf(container, dir)?.source;
    return source !== undefined && (!withVolumes || isFolder(source));
  });
}

/** Empties the log directories of a container's node, except the kept ones. */
export function loseLogs(turn: Turn, { nodeId, usedDirs }: Container, keptDirs: readonly string[]): void {
  const node = nodeId === undefined ? undefined : turn.node(nodeId);
  if (!node) return;
  const dirs = logDirsOf(node);
  const lost = dirs.filter((dir) => usedDirs.includes(dir) && !keptDirs.includes(dir));
  if (lost.length === dirs.length) turn.emit({ type: 'LogDirsLostRecord', brokerId: node.id });
  else for (const dir of lost) turn.emit({ type: 'LogDirsLostRecord', brokerId: node.id, dir });
}
