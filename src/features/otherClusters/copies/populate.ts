import { randomUuid } from '../../../base/jvm/uuid';
import { plainText } from '../../../base/profiles/settingValues';
import { topicConfigDescriber } from '../../../sim/cluster/configs/describeTopicConfigs';
import { brokerConfigState, catalogOf, firstLiveBroker } from '../../../sim/cluster/nodeConfigs';
import { commitOffsets, writeGroup } from '../../../sim/coordinators/groups';
import { createTopicOnDemand } from '../../../sim/coordinators/internalTopics';
import { aliveBrokerIds } from '../../../sim/model/liveness';
import { offsetsTopic } from '../../../sim/model/topicNames';
import type { Turn } from '../../../sim/model/turn';
import { addTopic, overwriteConfig } from '../../../sim/operations/copiedState';
import { isUnknownFormat } from './likelyProfile';
import { copiedCordon, cordonSetting, isMissingInSomeTopic, isNeverCopied, sharedProperties } from './plan';
import type { SavedCluster, SavedOffset, SavedTopic } from './savedCluster';

/** What `kafka-lab init --like` could not copy from the original cluster. The command prints this. */
export interface Omissions {
  /** Settings that the release does not know. */
  readonly configs: Set<string>;
  /** Groups whose offsets could not be written. */
  readonly groups: Set<string>;
}

const maxOffsetsPerCommit = 1000;
const unknownLeaderEpoch = -1;

/** Adds the settings and topics of the original (`cluster`) to the copy. All brokers of the copy must be running. */
export function populateCluster(turn: Turn, cluster: SavedCluster, omissions: Omissions): void {
  setBrokerConfigs(turn, cluster, omissions);
  const describe = topicConfigDescriber(catalogOf(turn), brokerConfigState(turn, firstLiveBroker(turn)));
  // `kafka-topics --describe` also shows settings that a topic inherits from the brokers, except Kafka's defaults.
  const notDefault = describe(/* the topic's overrides */ new Map()).filter(
    ({ source }) => source !== 'DEFAULT_CONFIG',
  );
  const inherited = new Map(notDefault.map(({ name, value }) => [name, value]));
  const areBrokerConfigsKnown = hasWholeServerProperties(cluster);
  const brokerValues = valuesOfBrokers(turn, cluster);
  const isFromBroker = (key: string, value: string) => brokerValues.get(key)?.has(plainText(key, value)) === true;
  const savedTopicIds = new Set([...cluster.topics.values()].map(({ topicId }) => topicId));
  const usedTopicIds = new Set<string>();
  for (const [name, topic] of cluster.topics) {
    const hasUnusedId = topic.topicId !== undefined && !usedTopicIds.has(topic.topicId);
    const topicId = hasUnusedId ? topic.topicId : newTopicId(turn, savedTopicIds);
    usedTopicIds.add(topicId);
    addTopic(turn, topicId, name);
    const overrides = cluster.topicConfigs.get(name);
    // If the brokers' settings are unknown, inherited settings are set on the topic itself. So is a value that no
    // broker has, because its line among the topic's own settings may be missing.
    const shown = ownConfigs(topic, inherited).filter(
      ([key, value]) => !overrides || !areBrokerConfigsKnown || !isFromBroker(key, value),
    );
    const configs = new Map([...shown, ...(overrides ?? [])]);
    for (const [key, value] of configs)
      if (catalogOf(turn).topic.has(key) && !isUnknownFormat(turn.profile.id, key, value))
        overwriteConfig(turn, 'topic', name, key, value);
      else omissions.configs.add(key);
    const partitions = [...topic.partitions].sort(([one], [other]) => one - other);
    const replicas = new Map(partitions.map(([number, partition]) => [number, partition.replicas]));
    turn.controller.partitions.createPartitions(turn, { topicId, name }, replicas);
  }
}

/** A copy with the seed of its original draws the same ids as the original did, so these are skipped. */
function newTopicId(turn: Turn, savedIds: ReadonlySet<string | undefined>): string {
  for (;;) {
    const id = randomUuid(() => turn.random.bytes(16), turn.profile.idsMayStartWithDash);
    if (!savedIds.has(id)) return id;
  }
}

/** The values that a topic inherits from any of the brokers whose settings are known, by the setting's name. */
function valuesOfBrokers(turn: Turn, { brokers }: SavedCluster): ReadonlyMap<string, ReadonlySet<string>> {
  const values = new Map<string, Set<string>>();
  for (const [id, { staticConfigs }] of brokers) {
    if (!staticConfigs) continue;
    const describe = topicConfigDescriber(catalogOf(turn), brokerConfigState(turn, turn.node(id)));
    for (const { name, value } of describe(new Map()))
      values.set(name, (values.get(name) ?? new Set<string>()).add(plainText(name, value ?? '')));
  }
  return values;
}

function hasWholeServerProperties(cluster: SavedCluster): boolean {
  return sharedProperties(cluster) !== undefined && cluster.brokersWithPartialConfigs.size === 0;
}

/** The settings in a topic's --describe line, without those that it inherits from the brokers. */
function ownConfigs(
  { nonDefaultConfigs: shownConfigs = new Map() }: SavedTopic,
  inherited: ReadonlyMap<string, string | null>,
) {
  return [...shownConfigs].filter(([name, value]) => inherited.get(name) !== value);
}

function setBrokerConfigs(turn: Turn, cluster: SavedCluster, omissions: Omissions): void {
  const set = (resourceName: string, name: string, value: string | null) => {
    const { broker, dynamicOnlyBroker } = catalogOf(turn);
    if (isNeverCopied(name) && name !== cordonSetting) return;
    if (value !== null && !broker.has(name) && !dynamicOnlyBroker.has(name)) omissions.configs.add(name);
    else overwriteConfig(turn, 'broker', resourceName, name, value);
  };
  const areConfigsKnown = hasWholeServerProperties(cluster);
  // The resource name '' means the defaults of all brokers. First remove (null) those that the original does not have.
  // If its brokers' settings are unknown, remove those that `kafka-topics --describe` did not show for some topic.
  for (const name of turn.configs('broker', '').keys())
    if (areConfigsKnown ? !cluster.defaultConfigs.has(name) : isMissingInSomeTopic(cluster, name)) set('', name, null);
  for (const [name, value] of cluster.defaultConfigs)
    if (name !== cordonSetting && turn.configs('broker', '').get(name) !== value) set('', name, value);
  for (const [id, { dynamicConfigs }] of cluster.brokers) {
    for (const [name, value] of dynamicConfigs) {
      const copied = name === cordonSetting ? copiedCordon(cluster, id, value) : value;
      if (copied !== undefined) set(String(id), name, copied);
    }
  }
}

/** Writes the offsets of all groups. The copy has no clients, so the groups have no members. */
export function commitGroups(turn: Turn, { groups }: SavedCluster, omissions: Omissions): void {
  const [broker = -1] = aliveBrokerIds(turn); // -1 if no broker is alive
  if (groups.size > 0 && !turn.topic(offsetsTopic)) createTopicOnDemand(turn, offsetsTopic, broker);
  // The generation is 2, as in a group that its members have joined once and then left.
  const noMembers = { protocolType: 'consumer', generation: 2, protocol: null, leader: null, members: [] };
  for (const [group, offsets] of groups) {
    const results = [writeGroup(turn, group, { ...noMembers, stateTimestampMs: turn.nowMs })];
    const committed = offsets.filter(hasOffset);
    for (let from = 0; from < committed.length; from += maxOffsetsPerCommit)
      results.push(
        commitOffsets(
          turn,
          group,
          committed.slice(from, from + maxOffsetsPerCommit).map(({ topic, partition, offset }) => {
            return { topic, partition, offset, leaderEpoch: unknownLeaderEpoch, metadata: '' };
          }),
        ),
      );
    if (results.some(({ errorCode }) => errorCode !== 'NONE')) omissions.groups.add(group);
  }
}

function hasOffset(saved: SavedOffset): saved is SavedOffset & { readonly offset: number } {
  return saved.offset !== undefined;
}
