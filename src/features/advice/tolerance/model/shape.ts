import type { ProfileId } from '../../../../base/profiles/profile';
import { profiles } from '../../../../base/profiles/profiles';
import { controllerOf } from '../../../../sim/cluster/controllers';
import type { ProcessState } from '../../../../sim/model/cluster';
import type { AwaitedAcks } from '../terms';

/** `starting`: the process runs, but has not registered yet. */
export type SmallProcess = ProcessState | 'starting';

/** Where a replica has an acknowledged record. `memory` is the page cache. */
export type RecordPlace = 'none' | 'memory' | 'disk';

/** The position that stands for no member. */
const nobody = -1;

/** How a node differs from a running one that is in sync. The numbers in lists are positions in `Shape.members`. */
export interface Trouble {
  /** `killed`: it has to recover its log at the next start. */
  readonly process: SmallProcess;
  readonly hasSession: boolean;
  /** With ZooKeeper: the place of its session in the order in which the sessions will end. 0 if it does not end. */
  readonly silentRank: number;
  readonly membership: 'isr' | 'elr' | 'none';
  readonly isLastKnownLeader: boolean;
  readonly isSlow: boolean;
  /** What it knows, if it has missed a new leader epoch. `age` is 1 for the newest of the missed states. */
  readonly oldView?: { readonly age: number; readonly leader: number; readonly isr: readonly number[] } | undefined;
  /** It cannot connect to ZooKeeper, or to the separate KRaft controllers. */
  readonly isCutFromStore: boolean;
  /** The members to which it cannot connect. */
  readonly cutTo: readonly number[];
}

/** A node that matters to a partition: it has a replica, it votes, or it can be ZooKeeper's controller. */
export interface Member {
  readonly hasReplica: boolean;
  /** A KRaft controller or a server of ZooKeeper. */
  readonly isVoter: boolean;
  /** A voter that is no broker. Only the failure of its rack hits it. */
  readonly isSeparate?: boolean | undefined;
  /** Members with the same number share a rack. */
  readonly rack?: number | undefined;
  readonly trouble?: Trouble | undefined;
  /** Where it has the last acknowledged record. Missing if there is none, or if a new record is at the same risk. */
  readonly record?: RecordPlace | undefined;
  /** It may lead, but its high watermark is below an acknowledged record. */
  readonly lacksWatermark?: true | undefined;
}

/** All that decides what a partition survives. It has no names and no ids, so that many partitions share one shape. */
export interface Shape {
  readonly profile: ProfileId;
  readonly hasElr: boolean;
  readonly acks: AwaitedAcks;
  readonly minInsyncReplicas: number;
  readonly allowsUnclean: boolean;
  /** Missing if no number of records makes a broker flush. */
  readonly flushMessages?: number | undefined;
  readonly sessionMs: number;
  /** replica.lag.time.max.ms */
  readonly lagMs: number;
  /** The separate KRaft controllers have no majority. It counts only while they are no members. */
  readonly isQuorumDown: boolean;
  /** The leader's position in `members`, or `nobody`. */
  readonly leaderPosition: number;
  /** The active controller's position, or `nobody`. If it is missing, each member that can be the controller counts. */
  readonly controllerPosition?: number | undefined;
  /**
   * All replicas have the order of the assignment. Otherwise only the first one does, and elections try each of the
   * others. That makes fewer shapes and fewer states, but it would find false accidents if the followers differ.
   */
  readonly hasExactOrder: boolean;
  /** First the replicas, then other brokers, then separate voters. */
  readonly members: readonly Member[];
}

/** A cluster of this shape that a plain `kafka-lab init` can build. */
export interface Layout {
  readonly shape: Shape;
  /** The position in `Shape.members` of node 1, 2 and so on. Separate voters come last. */
  readonly positions: readonly number[];
}

/** Whether the brokers have their sessions with KRaft controllers, and not with ZooKeeper. */
export function usesKraft({ profile }: Pick<Shape, 'profile'>): boolean {
  return controllerOf(profiles[profile]).quorum.brokersUseKraft;
}

export function replicaCount({ members }: Shape): number {
  return members.filter(({ hasReplica }) => hasReplica).length;
}

export function hasRacks({ members }: Shape): boolean {
  return members[0]!.rack !== undefined;
}

/** Whether nothing is wrong with the partition now. */
export function isHealthy({ members, isQuorumDown, leaderPosition, controllerPosition }: Shape): boolean {
  return (
    !isQuorumDown &&
    leaderPosition === 0 &&
    controllerPosition === undefined &&
    members.every(({ trouble }) => !trouble)
  );
}

/** After the controller has failed, the next one can lack a replica too. A third adds nothing within three failures. */
export const maxSpareControllers = 2;

/** The shape for failures of single brokers. Racks, separate voters and further spare brokers do not matter to it. */
export function withoutRacks(shape: Shape): Shape {
  const brokers = shape.members.filter(({ isSeparate }) => !isSeparate);
  const lastNeeded = brokers.findLastIndex(({ hasReplica, isVoter, trouble }) => hasReplica || isVoter || trouble);
  const count = Math.max(lastNeeded + 1, replicaCount(shape) + maxSpareControllers);
  const members = brokers.slice(0, count).map((member) => ({ ...member, rack: undefined }));
  const isControllerKept = (shape.controllerPosition ?? nobody) < members.length;
  return { ...shape, members, controllerPosition: isControllerKept ? shape.controllerPosition : undefined };
}

/**
 * `init` gives the first ids to the voters, and makes the first broker or voter the controller. In Kafka chance decides
 * that, so each kind of member is the first in one layout.
 */
export function layoutsOf(shape: Shape): readonly Layout[] {
  const { members } = shape;
  const kinds = members.map((member, position) =>
    JSON.stringify([
      shape.hasExactOrder && member.hasReplica ? position : position === 0,
      position === shape.controllerPosition,
      member,
    ]),
  );
  const ordersOf = (positions: readonly number[]): readonly (readonly number[])[] => {
    const voters = positions.filter((position) => members[position]!.isVoter);
    const firsts = (voters.length > 0 ? voters : positions).filter((each) => kinds.indexOf(kinds[each]!) === each);
    return firsts.length > 0 ? firsts.map((first) => [...new Set([first, ...voters, ...positions])]) : [[]];
  };
  const brokers = [...members.keys()].filter((position) => !members[position]!.isSeparate);
  const separate = [...members.keys()].filter((position) => members[position]!.isSeparate);
  const voterOrders = usesKraft(shape) ? ordersOf(separate) : [separate];
  return ordersOf(brokers).flatMap((order) =>
    voterOrders.map((voters) => ({ shape, positions: [...order, ...voters] })),
  );
}

export function memberWithId({ shape, positions }: Layout, id: number): Member {
  return shape.members[positions[id - 1]!]!;
}

/** The ids of the replicas, in the order of the assignment. */
export function replicaIds({ shape, positions }: Layout): readonly number[] {
  return Array.from({ length: replicaCount(shape) }, (_, position) => positions.indexOf(position) + 1);
}

/** The shape for writes and losses, which do not depend on high watermarks. */
export function withoutWatermarks(shape: Shape): Shape {
  return { ...shape, members: shape.members.map(({ lacksWatermark: _, ...member }) => member) };
}
