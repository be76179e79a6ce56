import { topicConfigDescriber } from '../../cluster/configs/describeTopicConfigs';
import { answeringBroker, brokerConfigState, catalogOf } from '../../cluster/nodeConfigs';
import { commitOffsets, writeGroup } from '../../coordinators/groups';
import { createTopicOnDemand } from '../../coordinators/internalTopics';
import { randomUuid } from '../../jvm/uuid';
import { aliveBrokerIds } from '../../model/liveness';
import { emptyLog } from '../../model/log';
import { offsetsTopic } from '../../model/topicNames';
import type { Turn } from '../../model/turn';
import { isUnseen } from './plan';
import type { SavedCluster, SavedOffset, SavedTopic } from './savedCluster';

/** What the copy lacks, for the message to the user. */
export interface LeftOut {
  /** Settings that the release does not know. */
  readonly configs: Set<string>;
  readonly groups: Set<string>;
}

/** Offsets in one batch of a coordinator. */
const offsetsAtOnce = 1000;

/** Gives a new cluster, whose brokers all live, the settings, topics and groups of the saved text. */
export function furnish(turn: Turn, cluster: SavedCluster, leftOut: LeftOut): void {
  setBrokerConfigs(turn, cluster, leftOut);
  const describe = topicConfigDescriber(catalogOf(turn), brokerConfigState(turn, answeringBroker(turn)));
  // A topic shows a setting with Kafka's default only if it was set on the topic itself.
  const notDefault = describe(new Map()).filter(({ source }) => source !== 'DEFAULT_CONFIG');
  const inherited = new Map(notDefault.map(({ name, value }) => [name, value]));
  const ends = logEnds(cluster);
  const ids = new Set<string>();
  for (const [name, topic] of cluster.topics) {
    const isNew = topic.topicId !== undefined && !ids.has(topic.topicId);
    const topicId = isNew ? topic.topicId : randomUuid(() => turn.chance.bytes(16), turn.profile.idsMayStartWithDash);
    ids.add(topicId);
    turn.emit({ type: 'TopicRecord', topicId, name });
    const configs = cluster.topicConfigs.get(name) ?? ownConfigs(topic, inherited);
    for (const [key, value] of configs)
      if (catalogOf(turn).topic.has(key))
        turn.emit({ type: 'ConfigRecord', resourceType: 'topic', resourceName: name, name: key, value });
      else leftOut.configs.add(key);
    const partitions = [...topic.partitions].sort(([one], [other]) => one - other);
    const replicas = new Map(partitions.map(([number, partition]) => [number, partition.replicas]));
    turn.controller.partitions.start(turn, { topicId, name }, replicas);
    if (name === offsetsTopic) continue;
    for (const [partitionId, { replicas: brokers, addingReplicas }] of partitions) {
      const end = ends.get(`${name}-${partitionId}`) ?? 0;
      if (end === 0) continue;
      const log = { endOffset: end, highWatermark: end, fetchedOffset: end };
      const logs = brokers.filter((id) => !addingReplicas.includes(id)).map((id) => ({ ...emptyLog(id), ...log }));
      turn.emit({ type: 'ReplicaLogsRecord', topicId, partitionId, logs });
    }
  }
}

/** A topic's own settings among those that its line shows: the others come from the brokers. */
function ownConfigs({ shownConfigs = new Map() }: SavedTopic, inherited: ReadonlyMap<string, string | null>) {
  return [...shownConfigs].filter(([name, value]) => inherited.get(name) !== value);
}

function setBrokerConfigs(turn: Turn, cluster: SavedCluster, leftOut: LeftOut): void {
  const set = (resourceName: string, name: string, value: string | null) => {
    const { broker, throttles } = catalogOf(turn);
    if (value !== null && !broker.has(name) && !throttles.has(name)) leftOut.configs.add(name);
    else turn.emit({ type: 'ConfigRecord', resourceType: 'broker', resourceName, name, value });
  };
  const isDescribed = [...cluster.brokers.values()].some(({ fixed }) => fixed !== undefined);
  for (const name of turn.configs('broker', '').keys())
    if (isDescribed ? !cluster.defaultConfigs.has(name) : isUnseen(cluster, name)) set('', name, null);
  for (const [name, value] of cluster.defaultConfigs)
    if (turn.configs('broker', '').get(name) !== value) set('', name, value);
  for (const [id, { dynamic }] of cluster.brokers) for (const [name, value] of dynamic) set(String(id), name, value);
}

/** The ends of the partitions' logs, from the output about groups. The latest output counts. */
function logEnds({ groups }: SavedCluster): ReadonlyMap<string, number> {
  const ends = new Map<string, number>();
  for (const { topic, partition, offset = 0, endOffset = offset } of [...groups.values()].flat()) {
    const place = `${topic}-${partition}`;
    ends.set(place, Math.max(ends.get(place) ?? 0, endOffset));
  }
  return ends;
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
