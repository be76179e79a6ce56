import type { Controller, FeatureControl, QuorumControl } from '../../model/turn';
import { failure } from '../../protocol/errors';
import { zooKeeperInitialRecords } from './initialRecords';
import { leaderWhileMigrating } from './migrationState';
import { zooKeeperPartitions } from './partitions';
import { zooKeeperSessions } from './sessions';
import { zooKeeperTopics } from './topics';
import { zooKeeperUsers } from './users';

/** Brokers are the controllers here. While the cluster prepares its migration, a KRaft quorum waits beside them. */
const quorum: QuorumControl = {
  holdsMetadata: false,
  defaultControllers: 0,
  leader: leaderWhileMigrating,
  hasMajority: () => true,
  nextElection: () => undefined,
  noteProcess: () => undefined,
  noteRepair: () => undefined,
  forgetLastLeader: () => undefined,
};

/**
 * The cluster finalizes no feature. So the epoch is that of an empty znode, and no feature can be updated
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
    return node?.process === 'running' && node.sessionCutSinceMs === undefined;
  },
  answersReads: (view) => zooKeeperController.isAvailable(view),
  sendsRequests: true,
  isWaitedFor: false,
  partitions: zooKeeperPartitions,
  topics: zooKeeperTopics,
  sessions: zooKeeperSessions,
  quorum,
  features,
  znodes: { isUp: () => true, haveSessions: true, areFollowed: true },
  users: zooKeeperUsers,
  birth: zooKeeperInitialRecords,
};
