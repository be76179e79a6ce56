import { compareTexts } from '../../../base/compareTexts';
import {
  javaHashMapOrder,
  javaHashOrder,
  javaIntHashSetOrder,
  javaMapCopyCapacity,
  quotaEntityHash,
} from '../../../base/jvm/hashOrder';
import { uuidHash } from '../../../base/jvm/uuid';
import type { Profile } from '../../../base/profiles/profile';
import type { MessageFields } from '../../../base/protocol/flexibleMessage';
import type { MetadataImage, TopicImage } from '../../../base/protocol/metadataImage';
import type { MetadataRecord } from '../../../base/protocol/metadataRecords';

/**
 * The iteration order of a Java HashMap depends on its capacity. Kafka creates most maps of an image with the size that
 * they need, instead of the default capacity. A map that grows from a capacity of 1 has the same order.
 */
const minCapacity = 1;
/** From this version on, RegisterBrokerRecord lists the directories that accept no new replicas. */
const firstVersionWithCordonedDirs = 4;

/**
 * Converts a MetadataImage to the records of a snapshot (MetadataImage.write), in the order of Kafka's hash maps. For
 * configuration types and SCRAM mechanisms, Kafka's order is random. We sort the resources of configurations by type
 * and name. Mechanisms are in the order of their first use.
 */
export function* imageRecords(image: MetadataImage, profile: Profile): Iterable<MetadataRecord> {
  const record = (type: string, fields: MessageFields): MetadataRecord => {
    return { type, version: profile.metadataRecordVersions[type] ?? 0, fields };
  };
  const level = (name: string) => record('FeatureLevelRecord', { name, featureLevel: image.features.get(name) ?? 0 });
  // metadata.version comes first, because it defines the format of the records after it.
  yield level('metadata.version');
  const features = [...image.features.keys()].filter((name) => name !== 'metadata.version');
  for (const name of javaHashMapOrder(features, minCapacity)) yield level(name);
  // Only releases that can migrate from ZooKeeper write this record. The state 0 is ZkMigrationState.NONE.
  if (profile.migration) yield record('ZkMigrationStateRecord', { zkMigrationState: 0 });
  for (const id of javaIntHashSetOrder([...image.brokers.keys()], minCapacity)) {
    const registration = record('RegisterBrokerRecord', withSortedFeatures(image.brokers.get(id)!));
    // In Kafka the broker's first heartbeat sets the list of cordoned directories. Here it is always empty.
    yield registration.version < firstVersionWithCordonedDirs
      ? registration
      : { ...registration, fields: { ...registration.fields, cordonedLogDirs: [] } };
  }
  for (const id of javaIntHashSetOrder([...image.controllers.keys()], minCapacity))
    yield record('RegisterControllerRecord', image.controllers.get(id)!);
  for (const topic of [...image.topics.values()].sort((a, b) => uuidHash(a.id) - uuidHash(b.id)))
    for (const [type, fields] of topicRecords(topic)) yield record(type, fields);
  for (const { values, ...resource } of resourcesOf(image))
    for (const name of javaHashMapOrder([...values.keys()], minCapacity))
      yield record('ConfigRecord', { ...resource, name, value: values.get(name)! });
  for (const { entity, values } of quotasOf(image))
    for (const key of javaHashMapOrder([...values.keys()], minCapacity))
      yield record('ClientQuotaRecord', { entity, key, value: values.get(key)!, remove: false });
  // `nextProducerId` is -1 until the first block of ids is allocated. The record of a snapshot names no broker (-1).
  const { nextProducerId } = image;
  if (nextProducerId >= 0) yield record('ProducerIdsRecord', { brokerId: -1, brokerEpoch: -1, nextProducerId });
  for (const id of javaHashOrder([...image.acls.keys()], uuidHash))
    yield record('AccessControlEntryRecord', image.acls.get(id)!);
  for (const users of image.credentials.values())
    for (const name of javaHashMapOrder([...users.keys()])) yield record('UserScramCredentialRecord', users.get(name)!);
}

/** Sorts the features of a registration in the order of a copied Java map. */
function withSortedFeatures(broker: MessageFields): MessageFields {
  const features = new Map((broker.features as readonly MessageFields[]).map((each) => [String(each.name), each]));
  const names = javaHashMapOrder([...features.keys()], javaMapCopyCapacity(features.size));
  return { ...broker, features: names.map((name) => features.get(name)!) };
}

function* topicRecords({ name, id, partitions }: TopicImage): Iterable<readonly [type: string, fields: MessageFields]> {
  yield ['TopicRecord', { name, topicId: id }];
  for (const partitionId of javaIntHashSetOrder([...partitions.keys()])) {
    const { eligibleLeaderReplicas, lastKnownElr, ...partition } = partitions.get(partitionId)!;
    const nullIfEmpty = (list: MessageFields[string] | undefined) =>
      Array.isArray(list) && list.length > 0 ? list : null;
    const elr = {
      eligibleLeaderReplicas: nullIfEmpty(eligibleLeaderReplicas),
      lastKnownElr: nullIfEmpty(lastKnownElr),
    };
    yield ['PartitionRecord', { ...partition, ...elr }];
  }
}

/** The keys of `configs` have the form "TYPE/NAME", where TYPE is the id of a ConfigResource.Type. */
function resourcesOf({ configs }: MetadataImage) {
  const all = Array.from(configs, ([resource, values]) => {
    const slash = resource.indexOf('/');
    return { resourceType: Number(resource.slice(0, slash)), resourceName: resource.slice(slash + 1), values };
  });
  return all.sort((a, b) => a.resourceType - b.resourceType || compareTexts(a.resourceName, b.resourceName));
}

function quotasOf({ quotas }: MetadataImage) {
  const all = Array.from(quotas, ([text, values]) => {
    const entity = JSON.parse(text) as readonly { entityType: string; entityName: string | null }[];
    return { entity, values };
  });
  const hash = ({ entity }: (typeof all)[number]) =>
    quotaEntityHash(Object.fromEntries(entity.map(({ entityType, entityName }) => [entityType, entityName])));
  return javaHashOrder(all, hash, minCapacity);
}
