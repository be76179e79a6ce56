import type { ClusterRecord } from '../../model/records';
import type { ZnodeWrite } from '../../model/znode';
import { configEntityPath, quotaEntityPath } from './configPaths';
import { Notifications } from './notifications';

/** A change of a znode below /config. */
export type ConfigChange = Extract<
  ClusterRecord,
  { type: 'ConfigRecord' | 'ClientQuotaRecord' | 'UserScramCredentialRecord' | 'RemoveUserScramCredentialRecord' }
>;

/** Converts changes of configurations and quotas to writes below /config. */
export class ConfigWrites {
  /** Entities that have a znode. */
  private readonly entities = new Set<string>();
  private lastWriteKey = '';
  private readonly notifications = new Notifications('/config/changes/config_change_');

  /**
   * The writes for a record. Consecutive changes of an entity by one command are one write and one notification.
   * @param causeId identifies the command or timer that caused the record
   * @param zxid the zxid of the entity's write. Parent znodes get `zxid - 1`, and the notification gets `zxid + 1`
   */
  *writes(record: ConfigChange, causeId: number, zxid: number, timeMs: number): Iterable<ZnodeWrite> {
    const entity = entityPath(record);
    if (entity === undefined) return;
    const isTopic = entity.startsWith('topics/');
    const key = `${causeId} ${entity}`;
    if (key === this.lastWriteKey) return;
    this.lastWriteKey = key;
    // A topic's znode under /config always exists already, because it is created together with the topic.
    const isNew = !isTopic && !this.entities.has(entity);
    this.entities.add(entity);
    // "users/ann/clients/app" needs the parents "users/ann" and "users/ann/clients".
    const [user, client] = entity.split('/clients/');
    for (const parent of isNew && client !== undefined ? [user!, entity.slice(0, entity.lastIndexOf('/'))] : []) {
      if (this.entities.has(parent)) continue;
      this.entities.add(parent);
      yield { kind: 'create', path: `/config/${parent}`, zxid: zxid - 1, timeMs };
    }
    yield { kind: isNew ? 'create' : 'set', path: `/config/${entity}`, zxid, timeMs };
    yield* this.notifications.notify(zxid + 1, timeMs);
  }
}

/** The path below /config, such as "topics/orders". Undefined if ZooKeeper does not store this kind of entity. */
function entityPath(record: ConfigChange): string | undefined {
  if (record.type === 'ConfigRecord') return configEntityPath(record.resourceType, record.resourceName);
  return quotaEntityPath(record.type === 'ClientQuotaRecord' ? record.entity : { user: record.name });
}
