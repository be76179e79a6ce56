import { type RecordType, readTypes } from '../../model/records';
import type { ClusterView } from '../../model/turn';
import { authorizerPaths } from './aclZnodes';
import { WriteFold } from './writeFold';
import type { ZnodeWrite } from './znodeWrite';

/** All writes to ZooKeeper so far. `withPartitions` includes those to partitions' znodes. */
export function* znodeWrites(view: ClusterView, withPartitions: boolean): Iterable<ZnodeWrite> {
  const fold = new WriteFold(authorizerPaths(view));
  const types = readTypes(fold.readers);
  for (const logged of view.history(withPartitions ? types : types.filter((type) => !partitionTypes.has(type))))
    yield* fold.writes(logged);
}

const partitionTypes: ReadonlySet<RecordType> = new Set<RecordType>(['PartitionRecord', 'PartitionChangeRecord']);

/**
 * Configuration znodes and change notifications (each with the path of its entity), from the history. A configuration
 * znode remains even if it has no settings left.
 */
export function configZnodes(view: ClusterView): {
  readonly entities: ReadonlySet<string>;
  readonly notifications: ReadonlyMap<string, string>;
} {
  const entities = new Set<string>();
  const notifications = new Map<string, string>();
  let changed = '';
  for (const { kind, path } of znodeWrites(view, false)) {
    if (!path.startsWith('/config/') || kind === 'setAcl') continue;
    if (path.startsWith('/config/changes/')) {
      if (kind === 'create') notifications.set(path, changed);
      else notifications.delete(path);
    } else if (kind === 'delete') {
      entities.delete(path);
    } else if (path.indexOf('/', '/config/'.length) > 0) {
      entities.add(path);
      changed = path.slice('/config/'.length);
    }
  }
  return { entities, notifications };
}
