import { handledTypes, type RecordType } from '../../model/records';
import type { ClusterView } from '../../model/turn';
import { authorizerPaths } from './aclZnodes';
import type { ZnodeWrite } from './znodeWrite';
import { ZnodeWriteConverter } from './znodeWriteConverter';

/** All writes to ZooKeeper so far. `withPartitions` includes those to partitions' znodes. */
export function* znodeWrites(view: ClusterView, withPartitions: boolean): Iterable<ZnodeWrite> {
  const converter = new ZnodeWriteConverter(authorizerPaths(view));
  const types = handledTypes(converter.readers);
  for (const entry of view.history(withPartitions ? types : types.filter((type) => !partitionTypes.has(type))))
    yield* converter.writes(entry);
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
  let lastEntity = '';
  for (const { kind, path } of znodeWrites(view, false)) {
    if (!path.startsWith('/config/') || kind === 'setAcl') continue;
    if (path.startsWith('/config/changes/')) {
      if (kind === 'create') notifications.set(path, lastEntity);
      else notifications.delete(path);
    } else if (kind === 'delete') {
      entities.delete(path);
    } else if (path.indexOf('/', '/config/'.length) > 0) {
      entities.add(path);
      lastEntity = path.slice('/config/'.length);
    }
  }
  return { entities, notifications };
}
