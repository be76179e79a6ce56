import { partitionText } from '../../../../base/protocol/topicPartition';
import { isElrEnabled } from '../../../../sim/cluster/kraft/features';
import type { Partition } from '../../../../sim/model/cluster';
import {
  allowedLagMs,
  brokerSetting,
  minInsyncReplicas,
  uncleanElectionEnabled,
} from '../../../../sim/model/effectiveConfig';
import { isBroker } from '../../../../sim/model/liveness';
import { LogConfig } from '../../../../sim/model/logConfig';
import { isInternalTopic } from '../../../../sim/model/topicNames';
import type { ClusterView } from '../../../../sim/model/turn';
import { replicaCount } from '../model/shape';
import { maxMembers } from '../search/seenStates';
import type { AwaitedAcks } from '../terms';
import type { PartitionSet } from './blueprint';
import { comingPartitions, usableBrokers } from './comingTopics';
import type { Condition } from './condition';
import type { NodePlaces } from './places';
import { type Settings, type ShapeGroup, ShapeSurvey } from './survey';

type GrowingSet = Omit<PartitionSet, 'isAsked'> & { readonly names: string[] };

/** A larger value does not show in an answer. */
const maxFlushMessages = 100;

/** Whether the search can follow all replicas and voters. */
export function fitsSearch({ shape }: ShapeGroup): boolean {
  return shape.members.length <= maxMembers;
}

/** Reads partitions with their settings: as shapes for the search, and as sets for a blueprint. */
export class PartitionReader {
  private readonly survey: ShapeSurvey;
  private readonly settingsByTopic = new Map<string, Settings>();
  private readonly setsByGroup = new Map<ShapeGroup, Map<string, GrowingSet>>();
  private readonly allSets: GrowingSet[] = [];

  constructor(
    private readonly view: ClusterView,
    private readonly acks: AwaitedAcks,
    private readonly places: NodePlaces,
    condition: Condition,
  ) {
    this.survey = new ShapeSurvey(places, condition);
  }

  get groups(): readonly ShapeGroup[] {
    return this.survey.groups;
  }

  sets({ isAsked }: Pick<PartitionSet, 'isAsked'>): readonly PartitionSet[] {
    return this.allSets.map((set) => ({ ...set, isAsked }));
  }

  add(partition: Partition): void {
    const name = partitionText(partition);
    const groups = this.survey.add(partition, name, (id) => this.settingsOf(partition.topic, id));
    for (const group of groups.filter(fitsSearch)) this.setOf(partition, group).names.push(name);
  }

  /** Adds a topic that does not exist yet. Returns whether Kafka can create it now. */
  addComing(topic: string, count: number): boolean {
    const { view, places } = this;
    const partitions = comingPartitions(
      usableBrokers(view, places),
      view.controller.quorum.brokersUseKraft,
      topic,
      count,
    );
    for (const partition of partitions) this.survey.add(partition, topic, (id) => this.settingsOf(topic, id));
    const brokers = view.nodes().filter(isBroker);
    for (const settings of new Set(brokers.map(({ id }) => this.settingsOf(topic, id))))
      this.allSets.push({ topic, names: [topic], exists: false, settings, replicaCount: count });
    return partitions.length > 0;
  }

  private setOf(partition: Partition, group: ShapeGroup): GrowingSet {
    const { places } = this;
    const { shape, settings } = group;
    const { topic, leader, isr, addingReplicas } = partition;
    const replicas = partition.replicas.filter((id) => isr.includes(id) || !addingReplicas.includes(id));
    // A shape has no names of racks, but they matter when a voter moves.
    const hasVoters = places.separateIds.length + places.combinedIds.length > 0;
    const key = hasVoters ? `${topic} ${replicas.map((id) => places.rackOf(id)).sort()}` : topic;
    const sets = this.setsByGroup.get(group) ?? new Map<string, GrowingSet>();
    const known = sets.get(key);
    if (known) return known;
    const hasTrouble = shape.members.some(({ trouble }) => trouble) || !replicas.includes(leader);
    const set: GrowingSet = {
      topic,
      names: [],
      exists: true,
      settings,
      replicaCount: replicaCount(shape),
      placement: { replicas, leader: hasTrouble ? replicas[0]! : leader },
      record: shape.members[0]!.record,
    };
    this.setsByGroup.set(group, sets.set(key, set));
    this.allSets.push(set);
    return set;
  }

  /** Equal settings are one object. */
  private settingsOf(topic: string, brokerId: number): Settings {
    const { view, settingsByTopic: known } = this;
    const knownSettings = known.get(`${topic} ${brokerId}`);
    if (knownSettings) return knownSettings;
    const flushMessages = new LogConfig(view, topic, brokerId).number('flush.messages');
    const { sessions, quorum } = view.controller;
    const broker = view.node(brokerId);
    const settings: Settings = {
      profile: view.profile.id,
      hasElr: isElrEnabled(view),
      acks: isInternalTopic(topic) ? -1 : this.acks,
      minInsyncReplicas: minInsyncReplicas(view, topic, brokerId),
      allowsUnclean: uncleanElectionEnabled(view, topic),
      flushMessages: flushMessages > maxFlushMessages ? undefined : flushMessages,
      sessionMs: brokerSetting(view, broker && sessions.timeoutOwner(view, broker), sessions.timeoutConfig),
      lagMs: allowedLagMs(view, brokerId),
      isQuorumDown: this.places.combinedIds.length === 0 && !quorum.hasMajority(view),
    };
    const shared = known.get(JSON.stringify(settings)) ?? settings;
    known.set(JSON.stringify(settings), shared).set(`${topic} ${brokerId}`, shared);
    return shared;
  }
}
