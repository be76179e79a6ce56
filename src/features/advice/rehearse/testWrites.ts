import { type ErrorCode, isFailure } from '../../../base/protocol/errors';
import { partitionText } from '../../../base/protocol/topicPartition';
import { appendBatch } from '../../../sim/log/append';
import { hasActiveLeader } from '../../../sim/log/replication';
import type { CommandCause } from '../../../sim/model/causes';
import { noLeader, type Partition, type Topic } from '../../../sim/model/cluster';
import type { Turn } from '../../../sim/model/turn';
import type { ClusterSession } from '../../../storage/sessions/clusterSession';
import { smallestBatch } from '../../common/command/cluster/smallestBatch';

/** What decides whether a partition accepts a write. */
export interface WriteTarget {
  readonly topic: Topic;
  readonly partition: number;
  readonly leader: number;
  readonly replicas: readonly number[];
  readonly isr: readonly number[];
}

/** A test write with acks=all that a leader has refused. */
export interface RefusedWrite {
  /** Such as "orders-0". */
  readonly partition: string;
  readonly leader: number;
  readonly error: ErrorCode;
}

/** The settings of a topic that can make a leader refuse a small, valid record. */
const decidingConfigs = ['min.insync.replicas', 'max.message.bytes', 'segment.bytes'];

/**
 * Writes a record with acks=all to one partition of each kind, so that a big cluster needs few writes. Partitions are
 * of one kind if they have the same leader, numbers of replicas and deciding settings. Each write is rolled back, so it
 * changes no time that the rehearsal measures.
 */
export class TestWrites {
  private readonly testedKinds = new Set<string>();
  private readonly refusals = new Map<string, RefusedWrite>();

  constructor(
    private readonly session: ClusterSession,
    private readonly cause: CommandCause,
  ) {}

  /** One for each leader and error. */
  get refused(): readonly RefusedWrite[] {
    return [...this.refusals.values()];
  }

  /** Tests the kinds of these partitions that have not been tested yet. */
  writeTo(targets: Iterable<WriteTarget>): void {
    this.session.change(this.cause, (turn) => {
      const configsByTopic = new Map<Topic, string>();
      for (const { topic, partition: number, leader, replicas, isr } of targets) {
        if (leader === noLeader) continue;
        if (!configsByTopic.has(topic))
          configsByTopic.set(topic, decidingConfigs.map((name) => turn.configs('topic', topic.name).get(name)).join());
        // The preferred replica can become the leader at any time, so its settings count too.
        const preferred = isr.includes(replicas[0]!) ? replicas[0]! : leader;
        for (const id of [leader, preferred]) {
          const kind = `${id} ${replicas.length} ${isr.length} ${configsByTopic.get(topic)}`;
          if (this.testedKinds.has(kind)) continue;
          const partition = turn.partitionById(topic.topicId, number);
          if (!partition || !hasActiveLeader(turn, partition)) continue;
          this.testedKinds.add(kind);
          const error = turn.dryRun(() => refusalOf(turn, partition, id));
          if (error && !this.refusals.has(`${id} ${error}`))
            this.refusals.set(`${id} ${error}`, { partition: partitionText(partition), leader: id, error });
        }
      }
    });
  }
}

/** @param leader the partition's leader, or its preferred replica, which is elected first */
function refusalOf(turn: Turn, before: Partition, leader: number): ErrorCode | undefined {
  if (leader !== before.leader) turn.controller.partitions.elect(turn, before, 'preferred');
  const partition = turn.partitionById(before.topicId, before.partition)!;
  if (partition.leader !== leader || !hasActiveLeader(turn, partition)) return undefined;
  const outcome = appendBatch(turn, partition, /* acks=all */ -1, smallestBatch(turn.nowMs));
  return isFailure(outcome) ? outcome.errorCode : undefined;
}
