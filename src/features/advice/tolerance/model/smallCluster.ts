import type { Profile } from '../../../../base/profiles/profile';
import { profiles } from '../../../../base/profiles/profiles';
import { noLeader, type Partition } from '../../../../sim/model/cluster';
import { minIsrForWrites } from '../../../../sim/rules/writes';
import {
  type Layout,
  type Member,
  memberWithId,
  type RecordPlace,
  replicaIds,
  type SmallProcess,
  usesKraft,
} from './shape';

/*
 * The state that the search explores: one partition and its nodes, in memory. A transition takes microseconds, while a
 * turn of the simulator takes a millisecond. Elections and changes of the ISR and the ELR come from `sim/rules`.
 *
 * The model must be able to do everything that the simulator can do, or a number would be too high. It may do more,
 * because an accident counts only after the simulator has played it. Three things keep it small:
 *
 * - It has no clock. Timers expire in every order that is not impossible (`choices.ts`).
 * - It has no logs. It follows one acknowledged record, and each write chooses a new one. Other records only make a
 *   follower lag, and any producer can write them.
 * - A cut breaks all links of a broker. A link heals at the moment at which a transition needs it. That covers each
 *   smaller cut, because a link can heal at once.
 */

/** The end of a link that stands for ZooKeeper, or for KRaft controllers that are no members. */
export const storeId = 0;

export interface SmallNode {
  readonly id: number;
  readonly member: Member;
  process: SmallProcess;
  hasSession: boolean;
  /** With ZooKeeper, sessions with a lower number end earlier, and equal ones together. 0 while heartbeats arrive. */
  silentRank: number;
  /** The order in which the sessions began. It only says which controller the simulator would choose. */
  sessionNumber: number;
  uncleanShutdown: boolean;
  /** Bit n is set if the node cannot connect to node n. */
  cutTo: number;
  /** Its rack cannot reach the other racks. */
  isRackCut: boolean;
  /** It does not fetch until a repair. */
  isSlow: boolean;
  /** The partition as the broker last heard of it. */
  known: Partition;
  record: RecordPlace;
  /** Its high watermark is below an acknowledged record, because a follower learns it one fetch late. */
  lacksWatermark: boolean;
}

/** What no transition changes. */
export interface Facts extends Layout {
  readonly profile: Profile;
  readonly usesKraft: boolean;
  readonly voterIds: readonly number[];
  readonly minIsr: number;
}

export interface SmallCluster {
  readonly facts: Facts;
  /** Node 1 comes first. */
  readonly nodes: readonly SmallNode[];
  partition: Partition;
  /** The last elected controller, even if it no longer works. It can be `storeId` or `noLeader`. */
  controllerId: number;
  /** The KRaft controller has lacked its majority for so long that an election is needed. */
  hasResigned: boolean;
  isQuorumDown: boolean;
  /** Another session ends at this very moment, so nothing else can happen first. */
  isSessionDue: boolean;
  /** Whether a record was acknowledged. */
  hasRecord: boolean;
}

const none: readonly number[] = [];

/** A partition for the rules. They do not read its names and its other epochs. */
export function withLeaderAndIsr(
  replicas: readonly number[],
  { leader, isr, elr, lastKnownElr }: Pick<Partition, 'leader' | 'isr' | 'elr' | 'lastKnownElr'>,
  leaderEpoch: number,
): Partition {
  return {
    topicKey: 0,
    topicId: '',
    topic: '',
    partition: 0,
    replicas,
    isr,
    leader,
    leaderEpoch,
    partitionEpoch: 0,
    controllerEpoch: 0,
    elr,
    lastKnownElr,
    addingReplicas: none,
    removingReplicas: none,
    recovering: false,
  };
}

/** A partition whose replicas are all in sync. The first one leads. */
export function newPartition(replicas: readonly number[]): Partition {
  return withLeaderAndIsr(replicas, { leader: replicas[0]!, isr: replicas, elr: none, lastKnownElr: none }, 0);
}

/** What a new process knows of the partition. */
export const nothingKnown = withLeaderAndIsr(none, { leader: noLeader, isr: none, elr: none, lastKnownElr: none }, -99);

/** A new cluster with a new topic. */
export function newSmallCluster(layout: Layout): SmallCluster {
  const profile = profiles[layout.shape.profile];
  const partition = newPartition(replicaIds(layout));
  const nodes = layout.positions.map((_, index): SmallNode => {
    const id = index + 1;
    const member = memberWithId(layout, id);
    return {
      id,
      member,
      process: 'running',
      hasSession: !member.isSeparate,
      silentRank: 0,
      sessionNumber: id,
      uncleanShutdown: false,
      cutTo: 0,
      isRackCut: false,
      isSlow: false,
      known: partition,
      record: 'none',
      lacksWatermark: false,
    };
  });
  const facts: Facts = {
    ...layout,
    profile,
    usesKraft: usesKraft(layout.shape),
    voterIds: idsOf(nodes.filter(({ member }) => member.isVoter)),
    minIsr: minIsrForWrites(layout.shape.minInsyncReplicas, partition.replicas.length, profile.strictMinIsr),
  };
  const controllerId = facts.usesKraft ? (facts.voterIds[0] ?? storeId) : 1;
  return {
    facts,
    nodes,
    partition,
    controllerId,
    hasResigned: false,
    isQuorumDown: false,
    isSessionDue: false,
    hasRecord: false,
  };
}

/** A copy that a transition may change. Naming each field is several times as fast as `...`. */
export function copyOf(cluster: SmallCluster): SmallCluster {
  const { facts, partition, controllerId, hasResigned, isQuorumDown, isSessionDue, hasRecord } = cluster;
  const nodes = cluster.nodes.map(copyOfNode);
  return { facts, nodes, partition, controllerId, hasResigned, isQuorumDown, isSessionDue, hasRecord };
}

function copyOfNode(node: SmallNode): SmallNode {
  const { id, member, process, hasSession, silentRank, sessionNumber, uncleanShutdown } = node;
  const { cutTo, isRackCut, isSlow, known, record, lacksWatermark } = node;
  return {
    id,
    member,
    process,
    hasSession,
    silentRank,
    sessionNumber,
    uncleanShutdown,
    cutTo,
    isRackCut,
    isSlow,
    known,
    record,
    lacksWatermark,
  };
}

export function idsOf(nodes: readonly SmallNode[]): readonly number[] {
  return nodes.map(({ id }) => id);
}

/** The node with this id. Undefined for `storeId` and `noLeader`. */
export function nodeOf({ nodes }: SmallCluster, id: number): SmallNode | undefined {
  return id > 0 ? nodes[id - 1] : undefined;
}

export function isDead({ process }: SmallNode): boolean {
  return process === 'killed' || process === 'stopped';
}

/** Whether the process answers other nodes. A voter does so before its broker has registered. */
export function isUp({ process }: SmallNode): boolean {
  return process === 'running' || process === 'starting';
}

/** Whether a running broker acts as the leader. It may have missed an election. */
export function actsAsLeader({ id, process, known }: SmallNode): boolean {
  return process === 'running' && known.leader === id;
}

/** The elected leader, if it runs and knows the newest leader epoch. */
export function activeLeader(cluster: SmallCluster): SmallNode | undefined {
  const leader = nodeOf(cluster, cluster.partition.leader);
  return leader?.process === 'running' && leader.known.leaderEpoch === cluster.partition.leaderEpoch
    ? leader
    : undefined;
}

export function hasLateWatermark({ nodes }: SmallCluster): boolean {
  return nodes.some(({ lacksWatermark }) => lacksWatermark);
}
