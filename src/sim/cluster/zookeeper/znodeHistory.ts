import { handledTypes, type RecordType } from '../../model/records';
import type { ClusterView } from '../../model/turn';
import type { ZnodeWrite } from '../../model/znode';
import { isZooKeeperEmptied } from '../../model/zooKeeperState';
import { authorizerPaths } from './aclZnodes';
import { newZnodesMs } from './dataLoss';
import { initialPaths, ZnodeWriteConverter } from './znodeWriteConverter';

/**
 * The writes to ZooKeeper so far, computed from the records of the history.
 * @param withPartitions whether to include the records that create or change a partition. There can be very many
 */
export function* znodeWrites(view: ClusterView, withPartitions = false): Iterable<ZnodeWrite> {
  if (isZooKeeperEmptied(view)) return yield* writesAfterLoss(view);
  const converter = new ZnodeWriteConverter(authorizerPaths(view));
  const types = handledTypes(converter.readers);
  for (const entry of view.history(withPartitions ? types : types.filter((type) => !partitionTypes.has(type))))
    yield* converter.writes(entry);
}

function writesAfterLoss(view: ClusterView): readonly ZnodeWrite[] {
  const timeMs = newZnodesMs(view);
  return timeMs === undefined ? [] : initialPaths.map(([path, zxid]) => ({ kind: 'create', path, zxid, timeMs }));
}

const partitionTypes: ReadonlySet<RecordType> = new Set<RecordType>(['PartitionRecord', 'PartitionChangeRecord']);

/**
 * The znodes below /config, computed from the history. `entities` has the paths of the configuration znodes, which
 * remain even if they have no settings left. `notifications` maps a notification's path to its entity, such as
 * "topics/orders".
 */
export function configZnodes(view: ClusterView): {
  readonly entities: ReadonlySet<string>;
  readonly notifications: ReadonlyMap<string, string>;
} {
  const entities = new Set<string>();
  const notifications = new Map<string, string>();
  let lastEntity = '';
  for (const { kind, path } of znodeWrites(view)) {
    if (!path.startsWith('/config/') || kind === 'setAcl') continue;
    if (path.startsWith('/config/changes/')) {
      // A notification directly follows the write of its entity.
      if (kind === 'create') notifications.set(path, lastEntity);
      else notifications.delete(path);
    } else if (kind === 'delete') {
      entities.delete(path);
    } else if (path.indexOf('/', '/config/'.length) > 0) {
      // An entity such as /config/topics/orders, not a parent such as /config/topics.
      entities.add(path);
      lastEntity = path.slice('/config/'.length);
    }
  }
  return { entities, notifications };
}
