import { partitionOfKey } from '../../../base/jvm/murmur2';
import { appendTo } from '../../../base/lists';
import type { Acks } from '../../../base/protocol/fields';
import { byTopicPartition } from '../../../base/protocol/topicPartition';
import { english, type Message, type Phrase, type Translator } from '../../../base/text/phrase';
import { znodeAt } from '../../../sim/cluster/zookeeper/znodeTree';
import { batchesOf } from '../../../sim/log/read';
import type { PartitionCounts } from '../../../sim/metrics/partitionCounts';
import type { Partition } from '../../../sim/model/cluster';
import { type Container, containersOf } from '../../../sim/model/containers';
import { type FaultKind, parseFault } from '../../../sim/model/faults';
import { DamagedRecords, type Fate, type LossEvent } from '../../../sim/model/ledger';
import type { StoredCluster } from '../../../sim/model/storedCluster';
import { isInternalTopic } from '../../../sim/model/topicNames';
import type { TailLine } from '../../../sim/nodeLogs/logTail';
import { minIsrForWrites } from '../../../sim/rules/writes';
import { zooKeeperProblem } from '../../../sim/story/zooKeeperFailure';
import type { ReadOffsets } from '../../common/command/hints/lastRead';
import type { BrokerOverview } from '../../common/findings/brokers';
import { effectReader, fails } from '../../common/findings/partitionEffect';
import type { PartitionOverview, PartitionScope } from '../../common/findings/partitions';
import type { TopicCache } from '../../common/findings/topicCache';
import { describePartitions, effectGroups, inScope, partitionCount, usersTopics } from '../description/description';
import { effectLabel } from '../description/wording';
import { type Alert, alertsOf } from '../status/alerts';
import { type ClusterOverview, clusterOverview } from '../status/overview';
import { type FollowerLag, followerLags, knownEnds } from './lags';
import { type OffsetByBroker, type UnsavedFinder, unsavedNow } from './pageCacheEnds';

/** A record as the page draws it. */
export interface SceneRecord {
  readonly offset: number;
  /** The leader epoch of its batch. */
  readonly epoch: number;
  /** The beginnings of its key and its value; null if it has none. */
  readonly key: string | null;
  readonly value: string | null;
  /** The record's status, such as "committed" or "lost". */
  readonly fate: Fate;
  /** Ids of the brokers whose logs have it. */
  readonly heldBy: readonly number[];
  readonly acknowledged: boolean;
  readonly acks: Acks;
  /** The cause of its loss, such as "unclean election of broker 3". */
  readonly lostBy?: string;
  /** The topic has several partitions, and the hash of the key selects this one. */
  readonly isPlacedByKey?: true;
}

/** The end marker of a transaction in one replica's log. It takes an offset, but is no record. */
export interface SceneMarker {
  readonly broker: number;
  readonly offset: number;
  readonly control: 'commit' | 'abort';
}

/** A broker with the name of its container and its first fault, if it has them. */
export interface SceneBroker extends BrokerOverview {
  readonly container?: string | undefined;
  readonly fault?: FaultKind | undefined;
  /** Only the scenes of frames have it. */
  readonly hasLostPower?: true;
}

/** A partition with its records, if they are few enough to draw each one. */
export interface ScenePartition extends PartitionOverview {
  readonly records: readonly SceneRecord[];
  readonly markers: readonly SceneMarker[];
  readonly lags: readonly FollowerLag[];
  /** With stepwise replication: the end of each follower's log as the leader knows it. */
  readonly knownEnds?: OffsetByBroker | undefined;
  /** The first offset that a replica has only in its page cache. */
  readonly firstUnsaved?: OffsetByBroker | undefined;
  /** The size of the ISR that a write with acks=all needs. Newer releases never need more than all replicas. */
  readonly requiredIsr: number;
}

/** The cluster at one moment as the page shows it. */
export interface Scene extends Omit<ClusterOverview, 'partitions'> {
  readonly brokers: readonly SceneBroker[];
  readonly partitions: readonly ScenePartition[];
  readonly alerts: readonly Alert[];
  /** The partitions whose clients fail or wait although a leader is listed, by their effect. The worst comes first. */
  readonly failures: readonly { readonly label: Phrase; readonly count: number }[];
  /** The latest log lines. Only the scene of the present has them. For the past, each `Frame` has its own lines. */
  readonly logLines?: readonly TailLine[];
  /** Real time at which the feed first saw the cluster's last command. Only the scene of the present has it. */
  readonly commandSeenMs?: number;
  /** How far the last consumer without commits has read. Only the scene of the present has it. */
  readonly lastRead?: ReadOffsets | undefined;
  /** `zooKeeperFailure` in words. */
  readonly zooKeeperProblem?: Message;
  /** At most `maxZnodes` znodes. Empty if the cluster has no ZooKeeper, or if ZooKeeper does not answer. */
  readonly znodes: readonly { readonly path: string; readonly data: string | null }[];
}

/** The maximum number of partitions on the page. Those with the worst problems are chosen. */
export const maxScenePartitions = 120;
/**
 * If the end offsets of a topic's shown partitions add up to more than this, the page does not draw the topic's
 * records. It shows only the offsets of the logs.
 */
const maxRecords = 400;
const maxValueBytes = 24;
const maxZnodes = 24;

const utf8 = new TextDecoder();

/** Selects what a scene contains. By default, it has all topics except Kafka's own. */
interface SceneScope extends Pick<PartitionScope, 'hasTopic' | 'partition' | 'overviewCache'> {
  readonly countCache?: TopicCache<PartitionCounts>;
  readonly translate?: Translator;
  /** Leaves out the single records, as for a topic that has too many. */
  readonly hasOnlyOffsets?: boolean;
  /** Set if the view is a replayed past. Such a view knows no containers. */
  readonly replay?: { readonly containers: readonly Container[]; readonly unsaved?: UnsavedFinder | undefined };
}

/** Collects the data that the web page draws for one moment. */
export function sceneOf(view: StoredCluster, scope: SceneScope = {}): Scene {
  const overview = clusterOverview(view, { maxPartitions: maxScenePartitions, ...scope });
  const offsetSums = new Map<string, number>();
  for (const { topic, logs, lostRecords } of overview.partitions) {
    // After a power failure, every log of a partition may be shorter than its lost records.
    const count = Math.max(lostRecords, ...logs.map(({ endOffset }) => endOffset));
    offsetSums.set(topic, (offsetSums.get(topic) ?? 0) + count);
  }
  const records = new Map<string, SceneRecord[]>();
  const markers = new Map<string, readonly SceneMarker[]>();
  for (const [topic, sum] of offsetSums)
    if (sum > 0 && sum <= maxRecords && !scope.hasOnlyOffsets) addRecords(view, topic, scope, records, markers);
  const unsaved = scope.replay ? scope.replay.unsaved : unsavedNow(view);
  const partitions = overview.partitions.map((partition) => ({
    ...partition,
    records: records.get(`${partition.topic}-${partition.partition}`) ?? [],
    markers: markers.get(`${partition.topic}-${partition.partition}`) ?? [],
    lags: followerLags(view, partition, scope.replay !== undefined),
    knownEnds: knownEnds(view, partition),
    firstUnsaved: unsaved?.(partition),
    requiredIsr: minIsrForWrites(partition.minIsr, partition.replicas.length, view.profile.strictMinIsr),
  }));
  partitions.sort(byTopicPartition);
  return {
    ...overview,
    brokers: sceneBrokers(overview, scope.replay?.containers ?? containersOf(view)),
    partitions,
    alerts: alertsOf(view, scope.countCache),
    failures: failuresIn(view, scope),
    ...(overview.zooKeeperFailure && { zooKeeperProblem: zooKeeperProblem(overview.zooKeeperFailure) }),
    znodes: view.controller.znodes.isUp(view) ? znodesOf(view, scope.hasTopic) : [],
  };
}

function failuresIn(
  view: StoredCluster,
  { hasTopic = usersTopics.hasTopic, partition }: SceneScope,
): Scene['failures'] {
  // The picture has no client of its own. It marks a broker that clients cannot reach.
  const described = describePartitions(
    view,
    effectReader(view, () => true),
  );
  return effectGroups(inScope(described, { hasTopic, partition }))
    .filter(({ effect }) => fails(effect) && effect !== 'no-leader')
    .map(({ effect, partitions }) => ({ label: effectLabel(effect), count: partitionCount(partitions) }));
}

function sceneBrokers(overview: ClusterOverview, containers: readonly Container[]): readonly SceneBroker[] {
  const faults = overview.faults.map(parseFault);
  return overview.brokers.map((broker) => ({
    ...broker,
    container: containers.find(({ nodeId }) => nodeId === broker.id)?.name,
    fault: faults.find((each) => ('broker' in each ? each.broker : 'node' in each && each.node) === broker.id)?.kind,
  }));
}

function* markersOf(view: StoredCluster, partition: Partition): Iterable<SceneMarker> {
  for (const [broker, log] of view.replicaLogs(partition)) {
    for (const { control, baseOffset: offset } of batchesOf(view, partition, log))
      if (control !== 'none') yield { broker, offset, control };
  }
}

/** The page shows only these znodes and those below them. They describe the leaders and the running brokers. */
const shownZnodeRoots = ['/controller', '/controller_epoch', '/brokers/ids', '/brokers/topics'];

function znodesOf(view: StoredCluster, hasTopic = (name: string) => !isInternalTopic(name)): Scene['znodes'] {
  const result: Scene['znodes'][number][] = [];
  const add = (path: string): void => {
    const znode = result.length < maxZnodes ? znodeAt(view, path) : undefined;
    if (!znode) return;
    const children = [...znode.children()].filter((name) => path !== '/brokers/topics' || hasTopic(name)).sort();
    // Parents such as /brokers/topics/T/partitions have no data, so they are left out.
    if (znode.data) result.push({ path, data: znode.data });
    for (const child of children) add(`${path}/${child}`);
  };
  for (const path of shownZnodeRoots) add(path);
  return result;
}

/** An election loses a record because the new leader lacks it. The other causes explain themselves. */
function lossPhrase({ what, election }: LossEvent): Phrase {
  if (!election) return what;
  // A newcomer would take "clean" for "without loss".
  return election.isUnclean
    ? ['{0}, which lacked the record', what]
    : ['broker {0} became the leader without the record', election.leader];
}

/** Adds the records and markers of the topic `name` to the maps, whose keys are partitions such as "orders-0". */
function addRecords(
  view: StoredCluster,
  name: string,
  { translate = english }: SceneScope,
  result: Map<string, SceneRecord[]>,
  markers: Map<string, readonly SceneMarker[]>,
): void {
  const topic = view.topic(name);
  if (!topic) return;
  const partitionTotal = view.partitions(topic).length;
  const transactional = new Map<string, Partition>();
  try {
    for (const written of view.ledger.fates(topic)) {
      const { partition, batch, record, heldBy, fate, lostBy: loss } = written;
      const key = `${name}-${partition.partition}`;
      if (batch.isTransactional) transactional.set(key, partition);
      const isPlacedByKey =
        partitionTotal > 1 && record.key !== null && partitionOfKey(record.key, partitionTotal) === partition.partition;
      appendTo(result, key, {
        offset: record.offset,
        epoch: batch.leaderEpoch,
        key: record.key && utf8.decode(record.key.subarray(0, maxValueBytes)),
        value: record.value && utf8.decode(record.value.subarray(0, maxValueBytes)),
        fate,
        heldBy,
        acknowledged: batch.isAcknowledged,
        acks: batch.acks,
        ...(loss && { lostBy: translate(lossPhrase(loss)) }),
        ...(isPlacedByKey && { isPlacedByKey }),
      });
    }
    for (const [key, partition] of transactional) markers.set(key, [...markersOf(view, partition)]);
  } catch (error) {
    // If a batch cannot be decoded, the page shows only the offsets of the logs.
    if (!(error instanceof DamagedRecords)) throw error;
  }
}
