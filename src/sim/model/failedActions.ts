import type { ElectionType } from '../../base/protocol/fields';
import type { Listener } from './listeners';
import type { NodeDescription } from './storage';

/**
 * Why Kafka's process exits during its start, with the values for its log lines. 'other-cluster': the disks are
 * formatted for another cluster. 'wrong-storage': meta.properties is missing or wrong in another way.
 */
export type StartFailure =
  | { readonly reason: 'invalid-setting'; readonly exceptionClass: string; readonly message: string }
  | { readonly reason: 'full-disk' | 'failed-dirs' | 'other-cluster' | 'id-taken' | 'no-zookeeper' }
  | { readonly reason: 'no-voters' } // A broker of a static quorum lacks controller.quorum.voters.
  | { readonly reason: 'dir-locked'; readonly dir: string }
  | { readonly reason: 'controller-port-taken'; readonly listener: Listener }
  | {
      readonly reason: 'other-owner'; // ZooKeeper mode: a directory belongs to another broker or cluster.
      readonly message: string;
      readonly storedId: number;
      /** Set if it differs from the id of the cluster. */
      readonly storedClusterId: string | undefined;
      /** The id in ZooKeeper, if ZooKeeper has lost the cluster's. */
      readonly clusterId?: string;
    }
  | { readonly reason: 'wrong-storage'; readonly message: string }
  | {
      readonly reason: 'wrong-address';
      /** The listener that the broker cannot open. */
      readonly listener?: Listener | undefined;
      /** Another process already uses the listener's port. */
      readonly isTaken?: boolean;
      /** Kafka's message, if another broker has registered the same address in ZooKeeper. */
      readonly conflict: string | undefined;
    };

/** A node's process has started and has exited with an error. */
export type FailedStart = StartFailure & {
  readonly kind: 'start';
  readonly nodeId: number;
  /** Set if the process had a user's file. The cluster may have no node with its id, or one with other settings. */
  readonly attempt?: NodeDescription;
  /** Set in an operator's folder: the broker whose log gets the lines, and the file as it was typed. */
  readonly machine?: { readonly brokerId: number; readonly file: string };
};

/** A client has asked for leader elections, and some of them were impossible or unnecessary. */
export interface FailedElection {
  readonly kind: 'election';
  readonly electionType: ElectionType;
  /** The partitions without a suitable replica. */
  readonly partitions: readonly { readonly topicId: string; readonly partitionId: number }[];
  /** Other elections of the request succeeded. Their records follow. */
  readonly isPartial: boolean;
}

/** A coordinator has not stored its records, because the ISR of its partition is too small. */
export interface FailedAppend extends Pick<FailedElection, 'partitions'> {
  readonly kind: 'append';
  readonly inSync: number;
  readonly needed: number;
}

/**
 * An action, or a part of one, that failed. The failure changes nothing, but Kafka logs it. It is not a record of the
 * history, so it causes no event, and `undo` does not count it.
 */
export type FailedAction = FailedStart | FailedElection | FailedAppend;

export interface FailedActionEntry {
  readonly id: number;
  /** The action happened before the record with this offset. */
  readonly nextOffset: number;
  /** Cluster time, ms. */
  readonly timeMs: number;
  readonly action: FailedAction;
}

/** Stores failed actions for the nodes' logs. */
export interface FailureStorage {
  /** @param nextOffset the offset of the first record that the action wrote, if it succeeded in part */
  storeFailure(action: FailedAction, nextOffset?: number): void;
}
