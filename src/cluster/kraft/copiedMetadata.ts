import type { ClusterRecord, PartitionRecord } from '../../model/records';

/**
 * The metadata of a ZooKeeper cluster as KRaft records. During a migration, the quorum's first leader writes them to
 * the metadata log (org.apache.kafka.metadata.migration.KRaftMigrationDriver).
 */
export class CopiedMetadata {
  /** Records by their resource, then by a further key. A topic's partitions are removed together with it. */
  private readonly groups = new Map<string, Map<string, ClusterRecord>>();

  /** The copied records, oldest first. */
  *records(): Iterable<ClusterRecord> {
    for (const group of this.groups.values()) yield* group.values();
  }

  /** Adds the cluster's next record. It replaces the earlier records that it changes or ends. */
  add(record: ClusterRecord): void {
    switch (record.type) {
      case 'RegisterBrokerRecord':
        return this.set('brokers', String(record.brokerId), record);
      case 'UnregisterBrokerRecord':
        return this.set('brokers', String(record.brokerId), null);
      case 'TopicRecord':
        return this.set(record.topicId, '', record);
      case 'RemoveTopicRecord':
        this.groups.delete(record.topicId);
        return undefined;
      case 'PartitionRecord':
        return this.set(record.topicId, String(record.partitionId), record);
      case 'PartitionChangeRecord': {
        const key = String(record.partitionId);
        const partition = this.groups.get(record.topicId)?.get(key) as PartitionRecord | undefined;
        return this.set(record.topicId, key, partition ? { ...partition, ...record, type: 'PartitionRecord' } : null);
      }
      case 'ConfigRecord': {
        const { resourceType, resourceName, name, value } = record;
        return this.set('configs', JSON.stringify([resourceType, resourceName, name]), value === null ? null : record);
      }
      case 'ClientQuotaRecord':
        return this.set('quotas', JSON.stringify([record.entity, record.key]), record.value === null ? null : record);
      case 'UserScramCredentialRecord':
        return this.set('users', JSON.stringify([record.name, record.mechanism]), record);
      case 'RemoveUserScramCredentialRecord':
        return this.set('users', JSON.stringify([record.name, record.mechanism]), null);
      case 'AccessControlEntryRecord':
        return this.set('acls', record.id, record);
      case 'RemoveAccessControlEntryRecord':
        return this.set('acls', record.id, null);
      case 'ProducerIdsRecord':
        return this.set('producers', '', record);
      default:
        return undefined;
    }
  }

  private set(resource: string, key: string, record: ClusterRecord | null): void {
    const group = this.groups.get(resource) ?? new Map<string, ClusterRecord>();
    this.groups.set(resource, group);
    if (record) group.set(key, record);
    else group.delete(key);
  }
}
