import { candidatePaths, hasWildcard } from '../../../base/patterns';
import type { ClusterNode } from '../../model/cluster';
import { allDirsOf, metadataDirOf } from '../../model/logDirs';
import type { MetaProperties } from '../../model/storage';
import type { ClusterView } from '../../model/turn';
import { metaPropertiesOf } from '../metaProperties';
import { isEmptiedDir } from './emptiedDirs';
import type { DiskEntry, DiskFolder } from './entries';
import { formattedFolder, logDirFolder } from './logDirFolder';
import { namesBelow } from './paths';

// The simulated disks as one tree of files. Nothing in it is stored: all is calculated from the cluster's state.

/** A directory that a node, kafka-storage or ZooKeeper has created. */
export interface SimulatedDir {
  /** As in the configuration. */
  readonly path: string;
  readonly folder: DiskFolder;
  /** The node whose logs are in it. */
  readonly node?: ClusterNode;
  /** Missing for ZooKeeper's dataDir. */
  readonly meta?: MetaProperties;
}

/**
 * The log directories and metadata directories that exist.
 * @param nodeId selects one node's disk, because nodes on different computers may have the same path
 */
export function kafkaDirs(view: ClusterView, nodeId?: number): readonly SimulatedDir[] {
  const used = view.nodes().flatMap((node) =>
    allDirsOf(node).flatMap((path) => {
      const meta = isEmptiedDir(view, node, path) ? undefined : metaPropertiesOf(view, path, node);
      return meta && hasUsed(view, node, meta)
        ? { path, node, meta, folder: logDirFolder(view, node, path, meta) }
        : [];
    }),
  );
  const unused = view.formattedDirs().flatMap(({ path }) => {
    const meta = metaPropertiesOf(view, path)!;
    return used.some((dir) => dir.path === path) ? [] : { path, meta, folder: formattedFolder(view, meta) };
  });
  return [...used, ...unused].filter(({ meta }) => nodeId === undefined || meta.nodeId === nodeId);
}

/** A node reads the id of a newly formatted disk at its next start. */
function hasUsed(view: ClusterView, node: ClusterNode, { clusterId, nodeId }: MetaProperties): boolean {
  const { directoryId } = view.formattedDir(metadataDirOf(node) ?? '') ?? node;
  return clusterId === view.clusterId && nodeId === node.id && directoryId === node.directoryId;
}

/** The file or folder at a path. The parents of the directories exist too. Of two equal paths, the first is used. */
export function diskEntry(dirs: readonly SimulatedDir[], path: string): DiskEntry | undefined {
  for (const dir of dirs) {
    const names = namesBelow(dir.path, path);
    const entry = names?.reduce<DiskEntry | undefined>(
      (parent, name) => (parent?.kind === 'folder' ? parent.entry(name) : undefined),
      dir.folder,
    );
    if (entry) return entry;
  }
  const below = dirs.filter((dir) => namesBelow(path, dir.path));
  if (below.length === 0) return undefined;
  return {
    kind: 'folder',
    modifiedMs: Math.max(...below.map(({ folder }) => folder.modifiedMs)),
    names: () => [...new Set(below.map((dir) => namesBelow(path, dir.path)![0]!))].sort(),
    entry: (name) => diskEntry(below, path === '' ? name : `${path}/${name}`),
  };
}

/** The paths that match a pattern of the shell. As in a shell, a pattern without a match stays as it is. */
export function expandOnDisks(
  dirs: readonly SimulatedDir[],
  pattern: string,
  entryAt = (path: string) => diskEntry(dirs, path),
): readonly string[] {
  // In a path of Windows, a backslash separates names.
  const slashed = pattern.replaceAll('\\', '/');
  if (!hasWildcard(slashed)) return [pattern];
  const namesIn = (path: string) => {
    const entry = entryAt(path);
    return entry?.kind === 'folder' ? entry.names() : [];
  };
  const paths = candidatePaths(slashed, namesIn);
  const matches = hasWildcard(slashed.replace(/.*\//s, '')) ? paths : paths.filter((path) => entryAt(path));
  return matches.length > 0 ? matches : [pattern];
}
