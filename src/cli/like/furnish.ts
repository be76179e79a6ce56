import { topicConfigDescriber } from '../../cluster/configs/describeTopicConfigs';
import { answeringBroker, brokerConfigState, catalogOf } from '../../cluster/nodeConfigs';
import { commitOffsets, writeGroup } from '../../coordinators/groups';
import { createTopicOnDemand } from '../../coordinators/internalTopics';
import { randomUuid } from '../../jvm/uuid';
import { aliveBrokerIds } from '../../model/liveness';
import { offsetsTopic } from '../../model/topicNames';
import type { Turn } from '../../model/turn';
import { isOwnSetting, isUnseen, sharedLines } from './plan';
import type { SavedCluster, SavedOffset, SavedTopic } from './savedCluster';

/** What the copy lacks, for the message to the user. */
export interface LeftOut {
  /** Settings that the release does not know. */
  readonly configs: Set<string>;
  readonly groups: Set<string>;
}

/** Offsets in one batch of a coordinator. */
const offsetsAtOnce = 1000;

/** Gives a new cluster, whose brokers all live, the settings, topics and groups of the original. */
export function furnish(turn: Turn, cluster: SavedCluster, leftOut: LeftOut): void {
  setBrokerConfigs(turn, cluster, leftOut);
  const describe = topicConfigDescriber(catalogOf(turn), brokerConfigState(turn, answeringBroker(turn)));
  // A topic shows a setting with Kafka's default only if it was set on the topic itself.
  const notDefault = describe(new Map()).filter(({ source }) => source !== 'DEFAULT_CONFIG');
  const inherited = new Map(notDefault.map(({ name, value }) => [name, value]));
  const areBrokersDescribed = sharedLines(cluster) !== undefined;
  const ids = new Set<string>();
  for (const [name, topic] of cluster.topics) {
    const isNew = topic.topicId !== undefined && !ids.has(topic.topicId);
    const topicId = isNew ? topic.topicId : randomUuid(() => turn.chance.bytes(16), turn.profile.idsMayStartWithDash);
    ids.add(topicId);
    turn.emit({ type: 'TopicRecord', topicId, name });
    const own = cluster.topicConfigs.get(name);
    // Without the brokers' settings, a topic gets those that it inherits as its own.
    const configs = own && areBrokersDescribed ? own : new Map([...ownConfigs(topic, inherited), ...(own ?? [])]);
    for (const [key, value] of configs)
      if (catalogOf(turn).topic.has(key))
        turn.emit({ type: 'ConfigRecord', resourceType: 'topic', resourceName: name, name: key, value });
      else leftOut.configs.add(key);
    const partitions = [...topic.partitions].sort(([one], [other]) => one - other);
    const replicas = new Map(partitions.map(([number, partition]) => [number, partition.replicas]));
    turn.controller.partitions.start(turn, { topicId, name }, replicas);
  }
}

/** A topic's own settings among those that its line shows: the others come from the brokers. */
function ownConfigs({ shownConfigs = new Map() }: SavedTopic, inherited: ReadonlyMap<string, string | null>) {
  return [...shownConfigs].filter(([name, value]) => inherited.get(name) !== value);
}

function setBrokerConfigs(turn: Turn, cluster: SavedCluster, leftOut: LeftOut): void {
  const set = (resourceName: string, name: string, value: string | null) => {
    const { broker, throttles } = catalogOf(turn);
    if (isOwnSetting(name)) return;
    if (value !== null && !broker.has(name) && !throttles.has(name)) leftOut.configs.add(name);
    else turn.emit({ type: 'ConfigRecord', resourceType: 'broker', resourceName, name, value });
  };
  const isDescribed = sharedLines(cluster) !== undefined;
  for (const name of turn.configs('broker', '').keys())
    if (isDescribed ? !cluster.defaultConfigs.has(name) : isUnseen(cluster, name)) set('', name, null);
  for (const [name, value] of cluster.defaultConfigs)
    if (turn.configs('broker', '').get(name) !== value) set('', name, value);
  for (const [id, { dynamic }] of cluster.brokers) for (const [name, value] of dynamic) set(String(id), name, value);
}

/** Writes the offsets of all groups. The copy has no clients, so the groups have no members. */
export function commitGroups(turn: Turn, { groups }: SavedCluster, leftOut: LeftOut): void {
  const [broker = -1] = aliveBrokerIds(turn);
  if (groups.size > 0 && !turn.topic(offsetsTopic)) createTopicOnDemand(turn, offsetsTopic, broker);
  const noMembers = { protocolType: 'consumer', generation: 2, protocol: null, leader: null, members: [] };
  for (const [group, offsets] of groups) {
    const written = [writeGroup(turn, group, { ...noMembers, stateTimestampMs: turn.nowMs })];
    const committed = offsets.filter(hasOffset);
    for (let from = 0; from < committed.length; from += offsetsAtOnce)
      written.push(
        commitOffsets(
          turn,
          group,
          committed.slice(from, from + offsetsAtOnce).map(({ topic, partition, offset }) => {
            return { topic, partition, offset, leaderEpoch: -1, metadata: '' };
          }),
        ),
      );
    if (written.some(({ errorCode }) => errorCode !== 'NONE')) leftOut.groups.add(group);
  }
}

function hasOffset(saved: SavedOffset): saved is SavedOffset & { readonly offset: number } {
  return saved.offset !== undefined;
}
