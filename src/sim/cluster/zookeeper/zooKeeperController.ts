import { failure } from '../../../base/protocol/errors';
import type { Controller, FeatureControl, QuorumControl } from '../../model/turn';
import { withoutZooKeeperSinceMs, zooKeeperProcess } from '../../model/zooKeeperState';
import { zooKeeperInitialRecords } from './initialRecords';
import { leaderWhileMigrating } from './migrationState';
import { zooKeeperPartitions } from './partitions';
import { zooKeeperSessions } from './sessions';
import { zooKeeperTopics } from './topics';
import { zooKeeperUsers } from './users';

/**
 * With ZooKeeper a broker is the controller. A KRaft quorum exists only in the first phases of a migration, and it does
 * not hold the metadata yet. So its majority and its elections do not matter here, and most functions do nothing.
 */
const quorum: QuorumControl = {
  brokersUseKraft: false,
  defaultControllerCount: 0,
  leader: leaderWhileMigrating,
  hasMajority: () => true,
  nextElection: () => undefined,
  onNodeChange: () => undefined,
  onLinkRestored: () => undefined,
  forgetLastLeader: () => undefined,
};

/**
 * Brokers in ZooKeeper mode support no features. So the znode /feature never changes, and every update is refused
 * (KafkaController.validateFeatureUpdate).
 */
const features: FeatureControl = {
  epoch: (view) => view.profile.zooKeeperFeatureEpoch,
  update(_turn, updates) {
    const refusal = (level: number) =>
      level === 0
        ? 'Can not delete non-existing finalized feature.'
        : 'Could not apply finalized feature update because the provided feature is not supported.';
    return new Map(updates.map(({ name, level }) => [name, failure('INVALID_REQUEST', refusal(level))]));
  },
};

/** The controller that brokers elect through ZooKeeper (kafka.controller.KafkaController). */
export const zooKeeperController: Controller = {
  isAvailable(view) {
    const node = view.node(view.activeController().id);
    const reachesZooKeeper = node?.sessionCutSinceMs === undefined;
    return node?.process === 'running' && reachesZooKeeper;
  },
  // While ZooKeeper is down, the controller answers from its memory. One that is cut off is about to be replaced.
  answersReads: (view) =>
    withoutZooKeeperSinceMs(view) === undefined
      ? zooKeeperController.isAvailable(view)
      : view.node(view.activeController().id)?.process === 'running',
  // The controller sends LeaderAndIsr, UpdateMetadata and StopReplica requests to the brokers.
  sendsRequests: true,
  // Without a controller, a request that changes metadata waits until its deadline. The broker then stops waiting and
  // answers with REQUEST_TIMED_OUT.
  brokersWaitForController: false,
  brokersForwardRequests: false,
  logsFailedElections: true,
  newTopicAnswer: { hasTopicIdInDryRun: false, sortsConfigs: false, countsHoursAsStatic: false },
  partitions: zooKeeperPartitions,
  topics: zooKeeperTopics,
  sessions: zooKeeperSessions,
  quorum,
  features,
  znodes: {
    isUp: (view) => zooKeeperProcess(view) === 'running',
    hasEphemeralBrokerZnodes: true,
    areWatchedByController: true,
  },
  users: zooKeeperUsers,
  initialRecords: zooKeeperInitialRecords,
};
