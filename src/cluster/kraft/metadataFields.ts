import { nothing } from '../../model/nothing';
import type { ClusterRecord, RecordReaders } from '../../model/records';
import {
  aclOperations,
  aclPermissionTypes,
  aclResourceTypes,
  patternTypes,
  scramMechanisms,
} from '../../protocol/security';

type Field = string | number | boolean | null | readonly number[];

/** A record's fields by the names of Kafka's metadata schemas. */
export type MetadataFields = Readonly<Record<string, Field>>;

/** A name in the form of a Java constant: "broker-logger" becomes "BROKER_LOGGER". */
export function constantName(name: string): string {
  return name.toUpperCase().replaceAll('-', '_');
}

function allFields({ type: _, ...fields }: ClusterRecord): MetadataFields {
  return fields as MetadataFields;
}

/**
 * The fields of the records that a real quorum writes to __cluster_metadata. Other records are ignored, because they
 * are about processes, data or the simulation itself.
 */
export const metadataFields: RecordReaders<[], MetadataFields> = {
  ...nothing('RegisterNodeRecord', 'UnregisterNodeRecord', 'NodeProcessRecord'),
  RegisterBrokerRecord: allFields,
  UnregisterBrokerRecord: allFields,
  BrokerRegistrationChangeRecord: (record) => {
    const { brokerId, fenced, inControlledShutdown } = record;
    // 1 fences, -1 unfences, 0 changes nothing.
    return {
      brokerId,
      fenced: inControlledShutdown ? 0 : fenced ? 1 : -1,
      inControlledShutdown: Number(inControlledShutdown ?? 0),
    };
  },
  ...nothing('BrokerCatchUpRecord', 'ThrottledFetchRecord', 'ControllerChangeRecord'),
  RegisterControllerRecord: allFields,
  ClearElrRecord: allFields,
  FeatureLevelRecord: allFields,
  LeaderImbalanceRecord: 'nothing',
  TopicRecord: (record) => {
    return { name: record.name, topicId: record.topicId };
  },
  TopicDeletionRecord: 'nothing',
  RemoveTopicRecord: (record) => {
    return { topicId: record.topicId };
  },
  PartitionRecord: (record) => {
    const { partitionId, topicId, replicas, isr, leader, leaderEpoch, partitionEpoch } = record;
    return {
      partitionId,
      topicId,
      replicas,
      isr,
      removingReplicas: [],
      addingReplicas: [],
      leader,
      leaderEpoch,
      partitionEpoch,
    };
  },
  PartitionChangeRecord: (record) => {
    const {
      partitionId,
      topicId,
      isr,
      leader,
      replicas,
      removingReplicas,
      addingReplicas,
      elr,
      lastKnownElr,
      recovering,
    } = record;
    return {
      partitionId,
      topicId,
      ...(isr && { isr }),
      ...(leader !== undefined && { leader }),
      ...(replicas && { replicas }),
      ...(removingReplicas && { removingReplicas }),
      ...(addingReplicas && { addingReplicas }),
      ...(recovering !== undefined && { leaderRecoveryState: Number(recovering) }),
      ...(elr && { eligibleLeaderReplicas: elr }),
      ...(lastKnownElr && { lastKnownElr }),
    };
  },
  ConfigRecord: (record) => {
    return {
      resourceType: constantName(record.resourceType),
      resourceName: record.resourceName,
      name: record.name,
      value: record.value,
    };
  },
  ...nothing('AppendRecord', 'AcknowledgeRecord', 'RefusedWriteRecord', 'ConsumerRedirectRecord', 'ReplicaLogsRecord'),
  ...nothing('TransactionStateRecord', 'GroupMetadataRecord', 'GroupHeartbeatRecord', 'AssignReplicasToDirsRecord'),
  ...nothing('FormatDirectoryRecord'),
  VotersRecord: ({ voters }) => {
    const voterKeys = voters.map(({ id, directoryId }) => ({ voterId: id, voterDirectoryId: directoryId }));
    return { voters: JSON.stringify(voterKeys) };
  },
  LogDirsLostRecord: 'nothing',
  FaultRecord: 'nothing',
  ProducerIdsRecord: allFields,
  ...nothing('ProducerIdRecord', 'ZnodeRecord', 'NodeConfigRecord', 'MigrationRecord', 'ControllerFencedRecord'),
  ClientQuotaRecord: (record) => {
    return {
      entity: JSON.stringify(record.entity),
      key: record.key,
      value: record.value ?? 0,
      remove: record.value === null,
    };
  },
  UserScramCredentialRecord: (record) => {
    return { ...allFields(record), mechanism: scramMechanisms[record.mechanism] };
  },
  RemoveUserScramCredentialRecord: (record) => {
    return { name: record.name, mechanism: scramMechanisms[record.mechanism] };
  },
  AccessControlEntryRecord: (record) => {
    return {
      ...allFields(record),
      resourceType: aclResourceTypes[record.resourceType],
      patternType: patternTypes[record.patternType],
      operation: aclOperations[record.operation],
      permissionType: aclPermissionTypes[record.permissionType],
    };
  },
  RemoveAccessControlEntryRecord: ({ id }) => {
    return { id };
  },
};
