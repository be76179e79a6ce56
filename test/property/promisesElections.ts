import { partitionText } from '../../src/base/protocol/topicPartition';
import { coordinatorPartitionOf } from '../../src/sim/coordinators/internalTopics';
import { noLeader } from '../../src/sim/model/cluster';
import type { ClusterSession } from '../../src/storage/sessions/clusterSession';
import { history } from '../../src/storage/store/history';
import { topic } from './promisesClients';
import { ForgottenPartitions } from './promisesCoordinators';
import type { Promises } from './promisesModel';
import { partitions } from './promisesSteps';

/**
 * Searches the controller's records for leader changes after which one of Kafka's guarantees no longer applies, and
 * reports them to `promises`, the model of these guarantees. For example, an unclean election may lose records.
 */
export class ElectionWatch {
  private nextRecord = 0;
  /** The latest in-sync replicas and eligible leader replicas (ELR), by partition. */
  private readonly eligible = new Map<number, { isr: readonly number[]; elr: readonly number[] }>();
  private readonly forgotten = new ForgottenPartitions();

  constructor(
    private readonly session: ClusterSession,
    private readonly promises: Promises,
    /** Whether a transaction's coordinator omits the end marker of a partition without a leader, as in Kafka 4.3. */
    private readonly losesMarkers: boolean,
  ) {}

  /** Whether the partition with a group's offsets may lack the marker of a transaction. */
  mayLackMarkers(group: string): boolean {
    return this.session.read((view) => {
      const coordinator = coordinatorPartitionOf(view, 'group', group)!;
      if (this.forgotten.namesIn(view).has(partitionText(coordinator))) return true;
      if (!this.losesMarkers) return false;
      const { topicId, partition } = coordinator;
      return [...history(view, { topicId })].some(
        ({ record }) =>
          record.type === 'PartitionChangeRecord' && record.partitionId === partition && record.leader === noLeader,
      );
    });
  }

  /**
   * Reads the records since the last call. An election is unclean if the new leader was neither in sync nor eligible.
   */
  checkNewElections(): void {
    this.session.read((view) => {
      const forgotten = this.forgotten.namesIn(view);
      for (const partition of partitions)
        if (forgotten.has(partitionText({ topic, partition }))) this.promises.noteHangingTransactions(partition);
      const { topicId } = view.topic(topic)!;
      for (const { offset, record } of history(view, { firstOffset: this.nextRecord, topicId })) {
        this.nextRecord = offset + 1;
        if (record.type !== 'PartitionRecord' && record.type !== 'PartitionChangeRecord') continue;
        const { partitionId, leader = noLeader, isr } = record;
        if (record.leader === noLeader && this.losesMarkers) this.promises.noteHangingTransactions(partitionId);
        const before = this.eligible.get(partitionId);
        if (leader !== noLeader && before && ![...before.isr, ...before.elr].includes(leader))
          this.promises.noteUncleanElection(partitionId);
        const elr = record.type === 'PartitionChangeRecord' ? record.elr : undefined;
        this.eligible.set(partitionId, { isr: isr ?? before?.isr ?? [], elr: elr ?? before?.elr ?? [] });
      }
    });
  }
}
