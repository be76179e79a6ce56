import { BinaryReader, BinaryWriter } from './binary';
import { type Fields, list, struct } from './definition';
import { decodeMessage, encodeMessage, type MessageFields } from './flexibleMessage';

/** A record type of __cluster_metadata: its number (`key`, Kafka's apiKey) and its fields in order. */
interface MetadataRecordType {
  readonly key: number;
  readonly fields: Fields;
}

const endPoints = list({ name: 'string', host: 'string', port: 'uint16', securityProtocol: 'int16' });

const features = list({ name: 'string', minSupportedVersion: 'int16', maxSupportedVersion: 'int16' });

const entity = list({ entityType: 'string', entityName: 'string' });

const scramUser: Fields = { name: 'string', mechanism: 'int8' };

/** The definitions from common/metadata in Kafka's jars, in their newest version. */
const types: Readonly<Record<string, MetadataRecordType>> = {
  RegisterBrokerRecord: {
    key: 0,
    fields: {
      brokerId: 'int32',
      isMigratingZkBroker: 'bool',
      incarnationId: 'uuid',
      brokerEpoch: 'int64',
      endPoints,
      features,
      rack: 'string',
      fenced: 'bool',
      inControlledShutdown: 'bool',
      logDirs: '[]uuid#0',
      cordonedLogDirs: '[]uuid#1',
    },
  },
  UnregisterBrokerRecord: { key: 1, fields: { brokerId: 'int32', brokerEpoch: 'int64' } },
  TopicRecord: { key: 2, fields: { name: 'string', topicId: 'uuid' } },
  PartitionRecord: {
    key: 3,
    fields: {
      partitionId: 'int32',
      topicId: 'uuid',
      replicas: '[]int32',
      isr: '[]int32',
      removingReplicas: '[]int32',
      addingReplicas: '[]int32',
      leader: 'int32',
      leaderRecoveryState: 'int8#0',
      leaderEpoch: 'int32',
      partitionEpoch: 'int32',
      directories: '[]uuid',
      eligibleLeaderReplicas: '[]int32#1',
      lastKnownElr: '[]int32#2',
    },
  },
  ConfigRecord: { key: 4, fields: { resourceType: 'int8', resourceName: 'string', name: 'string', value: 'string' } },
  PartitionChangeRecord: {
    key: 5,
    fields: {
      partitionId: 'int32',
      topicId: 'uuid',
      isr: '[]int32#0',
      leader: 'int32#1=-2',
      replicas: '[]int32#2',
      removingReplicas: '[]int32#3',
      addingReplicas: '[]int32#4',
      leaderRecoveryState: 'int8#5',
      directories: '[]uuid#8',
      eligibleLeaderReplicas: '[]int32#6',
      lastKnownElr: '[]int32#7',
    },
  },
  RemoveTopicRecord: { key: 9, fields: { topicId: 'uuid' } },
  UserScramCredentialRecord: {
    key: 11,
    fields: { ...scramUser, salt: 'bytes', storedKey: 'bytes', serverKey: 'bytes', iterations: 'int32' },
  },
  FeatureLevelRecord: { key: 12, fields: { name: 'string', featureLevel: 'int16' } },
  ClientQuotaRecord: { key: 14, fields: { entity, key: 'string', value: 'float64', remove: 'bool' } },
  ProducerIdsRecord: { key: 15, fields: { brokerId: 'int32', brokerEpoch: 'int64', nextProducerId: 'int64' } },
  BrokerRegistrationChangeRecord: {
    key: 17,
    fields: {
      brokerId: 'int32',
      brokerEpoch: 'int64',
      fenced: 'int8#0',
      inControlledShutdown: 'int8#1',
    },
  },
  AccessControlEntryRecord: {
    key: 18,
    fields: {
      id: 'uuid',
      resourceType: 'int8',
      resourceName: 'string',
      patternType: 'int8',
      principal: 'string',
      host: 'string',
      operation: 'int8',
      permissionType: 'int8',
    },
  },
  RemoveAccessControlEntryRecord: { key: 19, fields: { id: 'uuid' } },
  NoOpRecord: { key: 20, fields: {} },
  ZkMigrationStateRecord: { key: 21, fields: { zkMigrationState: 'int8' } },
  RemoveUserScramCredentialRecord: { key: 22, fields: scramUser },
  RegisterControllerRecord: {
    key: 27,
    fields: { controllerId: 'int32', incarnationId: 'uuid', zkMigrationReady: 'bool', endPoints, features },
  },
  ClearElrRecord: { key: 28, fields: { topicName: 'string' } },
};

/** A record of __cluster_metadata with its fields. */
export interface MetadataRecord {
  /** For example "TopicRecord". */
  readonly type: string;
  readonly version: number;
  readonly fields: MessageFields;
}

const typesByKey = new Map(Object.entries(types).map(([type, { key, fields }]) => [key, { type, fields }]));

/** The version of the header before a record's fields. Kafka calls that header the frame. */
const frameVersion = 1;

/** Encodes a record's value (MetadataRecordSerde): frame version, type number, type version, and then the fields. */
export function encodeMetadataRecord({ type, version, fields }: MetadataRecord): Uint8Array {
  const definition = types[type];
  if (!definition) throw new Error(`no record of __cluster_metadata is called ${type}`);
  const head = new BinaryWriter().unsignedVarint(frameVersion).unsignedVarint(definition.key).unsignedVarint(version);
  return head.raw(encodeMessage(definition.fields, fields)).toBuffer();
}

/**
 * Reads the output of encodeMetadataRecord, and returns the definition too. Undefined if the type is unknown.
 * @throws BufferUnderflow
 */
export function decodeMetadataRecord(
  value: Uint8Array,
): (MetadataRecord & { readonly definition: Fields }) | undefined {
  const reader = new BinaryReader(value);
  const [frame, key, version] = [reader.unsignedVarint(), reader.unsignedVarint(), reader.unsignedVarint()];
  const known = typesByKey.get(key);
  if (frame !== frameVersion || !known) return undefined;
  const { type, fields: definition } = known;
  return { type, version, fields: decodeMessage(definition, reader.rest()), definition };
}

const voters = list({ voterId: 'int32' });

/** SnapshotHeaderRecord: the first record in a snapshot of the metadata log. */
export const snapshotHeader: Fields = { lastContainedLogTimestamp: 'int64' };

/** LeaderChangeMessage: the leader of the quorum, its voters, and the voters that elected it. */
export const leaderChange: Fields = { leaderId: 'int32', voters, grantingVoters: voters };

/** KRaftVersionRecord. Version 1 means a dynamic quorum, whose voters are stored in the metadata log. */
export const kraftVersion: Fields = { kRaftVersion: 'int16' };

/** VotersRecord: the voters of a dynamic quorum, with their addresses. */
export const kraftVoters: Fields = {
  voters: list({
    voterId: 'int32',
    voterDirectoryId: 'uuid',
    endpoints: list({ name: 'string', host: 'string', port: 'uint16' }),
    kRaftVersionFeature: struct({ minSupportedVersion: 'int16', maxSupportedVersion: 'int16' }),
  }),
};
