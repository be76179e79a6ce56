import { compareTexts } from '../../../base/compareTexts';
import { isElrEnabled } from '../../../sim/cluster/kraft/features';
import { noLeader, type Partition } from '../../../sim/model/cluster';
import {
  allowedLagMs,
  brokerSetting,
  minInsyncReplicas,
  uncleanElectionEnabled,
} from '../../../sim/model/effectiveConfig';
import { isBroker } from '../../../sim/model/liveness';
import { LogConfig } from '../../../sim/model/logConfig';
import { isInternalTopic } from '../../../sim/model/topicNames';
import type { ClusterView } from '../../../sim/model/turn';
import { minIsrForWrites } from '../../../sim/rules/writes';
import { type Member, maxSpareControllers, type Shape } from '../model/shape';
import type { AwaitedAcks } from '../terms';
import type { Places } from './places';
import { TroubleReader } from './troubles';

export interface ShapeGroup {
  readonly shape: Shape;
  /** Such as "orders-0". */
  readonly names: string[];
  /** The topic of the first partition, and the ids of its members. */
  readonly topic: string;
  readonly brokerIds: readonly number[];
}

type Settings = Omit<Shape, 'members' | 'hasExactOrder' | 'leaderPosition' | 'controllerPosition'>;

/** A larger value does not show in an answer. */
const maxFlushMessages = 100;

/** Sorts partitions by their shape. */
export class ShapeSurvey {
  private readonly groupsByShape = new Map<string, ShapeGroup>();
  private readonly settingsByTopic = new Map<string, Settings>();
  private readonly reader: TroubleReader;
  /** A link is cut, or no controller works. */
  private readonly hasClusterTrouble: boolean;
  /** The controller's id, if chance could not as well have chosen another one. */
  private readonly fixedControllerId: number | undefined;
  /** With ZooKeeper: the brokers that can be the controller, the present one first. */
  private readonly controllerCandidates: readonly number[];

  constructor(
    private readonly view: ClusterView,
    private readonly acks: AwaitedAcks,
    private readonly places: Places,
  ) {
    this.reader = new TroubleReader(view);
    const { id } = view.activeController();
    const usesKraft = view.controller.quorum.brokersUseKraft;
    const isMember = !usesKraft || places.combinedIds.length + places.separateIds.length > 0;
    this.hasClusterTrouble = this.reader.hasCuts || !view.controller.isAvailable(view);
    const isFixed = isMember && this.hasClusterTrouble;
    this.fixedControllerId = isFixed ? id : undefined;
    const brokerIds = view
      .nodes()
      .flatMap((node) => (isBroker(node) && (!isFixed || this.reader.isServing(node.id)) ? node.id : []));
    this.controllerCandidates = usesKraft
      ? []
      : [...new Set([...(isFixed && id !== noLeader ? [id] : []), ...brokerIds])];
  }

  get groups(): readonly ShapeGroup[] {
    return [...this.groupsByShape.values()];
  }

  add(partition: Partition, name: string): void {
    const { topic, leader, isr, addingReplicas } = partition;
    const replicas = partition.replicas.filter((id) => isr.includes(id) || !addingReplicas.includes(id));
    const allSettings = [...new Set(replicas.map((id) => this.settingsOf(topic, id)))];
    const hasTrouble = this.hasClusterTrouble || replicas.some((id) => this.reader.troubleOf(partition, id, [], true));
    const hasExactOrder = hasTrouble || leader !== replicas[0];
    const followers = replicas.filter((id) => id !== leader);
    const ordered = hasExactOrder ? replicas : [leader, ...this.sorted(followers, leader)];
    const voters = this.sorted(
      this.places.combinedIds.filter((id) => !replicas.includes(id)),
      ordered[0]!,
    );
    const separate = this.sorted(this.places.separateIds, ordered[0]!);
    const brokerIds = [...ordered, ...voters, ...this.spareControllers(replicas), ...separate];
    const leaderPosition = brokerIds.indexOf(partition.leader);
    const controllerPosition =
      this.fixedControllerId === undefined ? undefined : brokerIds.indexOf(this.fixedControllerId);
    const plainMembers = this.membersOf(partition, brokerIds, replicas);
    for (const settings of allSettings) {
      const minIsr = minIsrForWrites(settings.minInsyncReplicas, replicas.length, this.view.profile.strictMinIsr);
      // If a healthy partition takes writes, a new record is at least as easy to lose as the present ones.
      const needsRecords = minIsr > replicas.length || plainMembers.some(({ trouble }) => trouble);
      const records = needsRecords
        ? this.reader.recordPlaces(partition, brokerIds.slice(0, replicas.length), settings.acks)
        : undefined;
      const members = records
        ? plainMembers.map((member, position) => ({ ...member, record: records[position] }))
        : plainMembers;
      const shape: Shape = { ...settings, hasExactOrder, leaderPosition, controllerPosition, members };
      const key = JSON.stringify(shape);
      const group = this.groupsByShape.get(key) ?? { shape, names: [], topic: partition.topic, brokerIds };
      this.groupsByShape.set(key, group);
      if (group.names.at(-1) !== name) group.names.push(name);
    }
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

  /** Sorts nodes by their part, so that their ids make no further shapes. */
  private sorted(ids: readonly number[], firstId: number): readonly number[] {
    const { places, reader } = this;
    const rankOf = (id: number): number =>
      Number(!reader.isServing(id)) * 4 +
      Number(places.combinedIds.includes(id)) * 2 +
      Number(places.rackOf(id) !== places.rackOf(firstId));
    const byRack = (one: number, other: number): number =>
      compareTexts(places.rackOf(one) ?? '', places.rackOf(other) ?? '');
    return ids.toSorted((one, other) => rankOf(one) - rankOf(other) || byRack(one, other));
  }

  /** With ZooKeeper: brokers without a replica that stand for all others as the controller, from different racks. */
  private spareControllers(replicas: readonly number[]): readonly number[] {
    const { places } = this;
    const spare = this.controllerCandidates.filter((id) => !replicas.includes(id));
    if (!places.hasRacks) return spare.slice(0, maxSpareControllers);
    // Racks without a replica or a voter are all alike.
    const usedRacks = new Set([...replicas, ...places.separateIds].map((id) => places.rackOf(id)));
    const racks = spare.map((id) => (usedRacks.has(places.rackOf(id)) ? places.rackOf(id) : undefined));
    const firstOfRacks = spare.filter((_, index) => racks.indexOf(racks[index]) === index);
    return [...new Set([...firstOfRacks, ...spare])].slice(0, Math.max(maxSpareControllers, firstOfRacks.length));
  }

  private membersOf(partition: Partition, ids: readonly number[], replicas: readonly number[]): readonly Member[] {
    const { places, reader } = this;
    const racks = ids.map((id) => places.rackOf(id) ?? id);
    const distinctRacks = [...new Set(racks)];
    return ids.map((id, position) => {
      const hasReplica = replicas.includes(id);
      const isSeparate = places.separateIds.includes(id);
      const isVoter = isSeparate || places.combinedIds.includes(id);
      // A spare broker can start at any time, and the simulator does not know the servers of ZooKeeper.
      const isRead = hasReplica || (id >= 0 && (isVoter || this.fixedControllerId !== undefined));
      const trouble = isRead ? reader.troubleOf(partition, id, ids, hasReplica) : undefined;
      return {
        hasReplica,
        isVoter,
        isSeparate: isSeparate || undefined,
        rack: places.hasRacks ? distinctRacks.indexOf(racks[position]!) : undefined,
        trouble: trouble && isSeparate ? { ...trouble, hasSession: false } : trouble,
        ...(this.acks !== 1 && reader.lacksWatermark(partition, id) && { lacksWatermark: true }),
      };
    });
  }
}
