import type { ConfigResource } from '../../../base/protocol/messages/configs';
import type { Waiting } from '../../../base/waiting';
import { describeCluster } from '../../clients/admin/cluster';
import { incrementalAlterConfigs } from '../../clients/admin/configs';
import { listReassignments, type OngoingReassignment } from '../../clients/admin/reassignments';
import { describeNodes, describeTopics, type TopicDescription } from '../../clients/admin/topics';
import type { AdminClient } from '../../clients/adminClient';
import { exceptionOf } from '../../clients/exceptions';
import type { BasicContext } from '../tool';
import { executionFailed } from './failure';
import { type ReassignVersion, versions } from './versions';

/** One run of the tool. The subclasses are AdminSession (below) and ZooKeeperSession (./throughZooKeeper.ts). */
export abstract class Session {
  readonly version: ReassignVersion;

  constructor(readonly context: BasicContext) {
    this.version = versions[context.profile.toolVersion];
  }

  out(line: string): void {
    this.context.out(line);
  }

  /** Returns the running brokers, or the controllers if the tool is connected to controllers. @throws CallFailed */
  abstract brokers(): Waiting<readonly { readonly id: number; readonly rack: string | null }[]>;

  /** Replicas by topic and partition number. Undefined for a topic that does not exist. @throws CallFailed, Thrown */
  abstract replicasOf(
    topics: readonly string[],
  ): Waiting<ReadonlyMap<string, readonly (readonly number[])[] | undefined>>;

  /**
   * Changes configurations of a resource. Null removes a value. An admin client sends a broker's changes to that
   * broker. @throws CallFailed, Thrown
   */
  abstract alterConfigs(resource: ConfigResource, changes: ReadonlyMap<string, string | null>): Waiting<void>;
}

/** Reaches the cluster through an admin client, which may be connected to controllers (KIP-919). */
export class AdminSession extends Session {
  constructor(
    context: BasicContext,
    readonly admin: AdminClient,
  ) {
    super(context);
  }

  override *brokers(): Waiting<readonly { readonly id: number; readonly rack: string | null }[]> {
    if (this.admin.usesControllers)
      return (yield* describeCluster(this.admin)).brokers.map(({ brokerId }) => ({
        id: brokerId,
        rack: null,
      }));
    return (yield* describeNodes(this.admin)).map(({ nodeId, rack = null }) => ({ id: nodeId, rack }));
  }

  /** The reassignments that are in progress. @throws CallFailed */
  reassignments(): Waiting<readonly OngoingReassignment[]> {
    return listReassignments(this.admin);
  }

  override *replicasOf(
    topics: readonly string[],
  ): Waiting<ReadonlyMap<string, readonly (readonly number[])[] | undefined>> {
    const distinct = [...new Set(topics)];
    if (distinct.length === 0) return new Map();
    return yield* describeTopics(
      this.admin,
      distinct,
      (described) => new Map(Array.from(described, (topic) => [topic.name, replicasOrMissing(topic)])),
    );
  }

  override *alterConfigs(resource: ConfigResource, changes: ReadonlyMap<string, string | null>): Waiting<void> {
    yield* incrementalAlterConfigs(this.admin, resource, changes);
  }
}

function replicasOrMissing(topic: TopicDescription): readonly (readonly number[])[] | undefined {
  if (topic.errorCode === 'UNKNOWN_TOPIC_OR_PARTITION') return undefined;
  if (topic.errorCode !== 'NONE') throw executionFailed(exceptionOf(topic));
  return topic.partitions.map(({ replicas }) => replicas.split(',').map(Number));
}
