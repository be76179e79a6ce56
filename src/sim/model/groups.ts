import type { ErrorCode } from '../../base/protocol/errors';
import type { PositionInLog } from './transactions';

/** A member of a group, with the fields of its JoinGroup request. */
export interface JoiningMember {
  readonly memberId: string;
  /** group.instance.id: the name of a static member. Unlike the member id, it stays the same after a restart. */
  readonly groupInstanceId: string | null;
  readonly clientId: string;
  readonly clientHost: string;
  readonly sessionTimeoutMs: number;
  readonly rebalanceTimeoutMs: number;
  /**
   * The assignors that the member supports, best first, each with its subscription (base64 of
   * ConsumerProtocolSubscription).
   */
  readonly protocols: readonly { readonly name: string; readonly metadata: string }[];
  /** The member has sent JoinGroup. The request waits until the next generation is complete. */
  readonly hasJoined: boolean;
  /** The member has not been in a generation yet. So it does not know its member id and cannot send heartbeats. */
  readonly isNew?: boolean;
  /** The member has asked for its partitions of this generation (SyncGroup). */
  readonly hasSynced?: boolean;
  /** Cluster time (ms) at which its session timeout last restarted, such as after a heartbeat or a JoinGroup. */
  readonly heardMs: number;
  /**
   * Only in a group of the consumer protocol (KIP-848): the cluster time (ms) by which the member must release
   * partitions. Such a group can also have members that use the classic protocol. They must join again by this time.
   */
  readonly releaseUntilMs?: number;
}

/** The broker that has a group's state in memory. A new or restarted coordinator loads its groups from the log. */
export interface GroupCoordinator {
  readonly brokerId: number;
  readonly brokerEpoch: number;
}

/**
 * A group as its coordinator has it in memory (kafka.coordinator.group.GroupMetadata). Completed generations are
 * records of __consumer_offsets. Kafka keeps the other data only in memory. kafka-lab stores it in the cluster's file,
 * because each command is a separate process and no coordinator keeps running.
 */
export interface GroupMetadata {
  /**
   * Kafka's group state. `Empty`: the group has only `pendingMembers`. `Heard` ("heartbeats were heard") is not a state
   * of Kafka: it marks a group of the consumer protocol (KIP-848). The members of such a group are in
   * __consumer_offsets, and this object tracks only their heartbeats and deadlines.
   */
  readonly phase: 'Empty' | 'PreparingRebalance' | 'CompletingRebalance' | 'Stable' | 'Heard';
  /**
   * The members' type, such as "consumer" or "connect"; '' if no member has joined. Missing in files of an older
   * kafka-lab, which have only consumer groups.
   */
  readonly protocolType?: string;
  /**
   * Base offsets of commits that were not replicated in time. Up to Kafka 3.9, the current coordinator ignores these
   * commits, but the next coordinator loads them from the log.
   */
  readonly failedCommits?: readonly number[];
  /** During a rebalance this is still the number of the previous generation. */
  readonly generation: number;
  /** The group was empty, so the coordinator waits for more members (group.initial.rebalance.delay.ms). */
  readonly isInitial: boolean;
  /**
   * Set while `isInitial` is true: whether a member joined during the delay, and how much longer (ms) the delay may
   * become.
   */
  readonly delay?: { readonly hasNewMember: boolean; readonly leftMs: number };
  /** The member id of the group's leader; null if it has none. */
  readonly leader: string | null;
  /** The assignor of the generation; null before the first generation. */
  readonly protocol: string | null;
  /** Cluster time (ms) until which members may join or send SyncGroup. */
  readonly untilMs: number;
  readonly members: readonly JoiningMember[];
  /** Clients that got a member id and must join again with it (KIP-394). */
  readonly pendingMembers?: readonly Pick<JoiningMember, 'memberId' | 'sessionTimeoutMs' | 'heardMs'>[];
  /**
   * The record with the assignments. Members get them once the record is replicated. If that has not happened by
   * `untilMs` (ms), they get an error.
   */
  readonly written?: { readonly place: PositionInLog; readonly untilMs: number };
  /**
   * During a rebalance: the error for the previous generation's SyncGroup requests, if it is not REBALANCE_IN_PROGRESS.
   */
  readonly syncError?: ErrorCode;
  /** Missing in files of an older kafka-lab. */
  readonly coordinator?: GroupCoordinator;
}
