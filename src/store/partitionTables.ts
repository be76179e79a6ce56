import { noLeader } from '../model/cluster';
import type { PartitionChangeRecord, PartitionRecord } from '../model/records';
import { BufferedPartitionRows, DirectPartitionRows, type PartitionRows } from './partitionRows';
import { idsFromText } from './rows';
import type { StateView } from './stateView';

const epochColumns = 'leader_epoch,partition_epoch,controller_epoch';

/** Applies records to the tables of partitions and replicas. */
export class PartitionTables {
  private readonly topicKeys = new Map<string, number>();
  private readonly rows: PartitionRows;

  /** @param isCopy the database is temporary: changes wait for `flush`, and the table `replica` stays empty */
  constructor(
    private readonly view: StateView,
    private readonly isCopy: boolean,
  ) {
    this.rows = isCopy ? new BufferedPartitionRows(view) : new DirectPartitionRows(view);
  }

  /** Clears cached values, because another process or a rollback has changed the file. */
  clearCache(): void {
    this.topicKeys.clear();
  }

  /** The tables refer to a topic by an integer key. Returns the key for a topic id. */
  topicKey(topicId: string): number {
    let key = this.topicKeys.get(topicId);
    if (key === undefined)
      this.topicKeys.set(
        topicId,
        (key = (this.view.sql('SELECT key FROM topic WHERE topic_id = ?').get(topicId) as { key: number }).key),
      );
    return key;
  }

  addPartition(record: PartitionRecord): void {
    const { partitionId, leader, replicas, isr, leaderEpoch, partitionEpoch, controllerEpoch } = record;
    const topic = this.topicKey(record.topicId);
    this.rows.write('insert', topic, partitionId, {
      columns: `${epochColumns},leader,replicas,isr,preferred`,
      values: [
        leaderEpoch,
        partitionEpoch,
        controllerEpoch,
        leader,
        replicas.join(),
        isr.join(),
        preferredOf(replicas),
      ],
    });
    this.addReplicas(topic, partitionId, replicas);
  }

  changePartition(record: PartitionChangeRecord): void {
    const topic = this.topicKey(record.topicId);
    const partition = record.partitionId;
    // Only the columns that the record contains are set.
    let columns = epochColumns;
    const values: (string | number)[] = [record.leaderEpoch, record.partitionEpoch, record.controllerEpoch];
    const set = (column: string, value: string | number | undefined) => {
      if (value === undefined) return;
      columns += `,${column}`;
      values.push(value);
    };
    set('leader', record.leader);
    set('isr', record.isr?.join());
    set('elr', record.elr?.join());
    set('last_known_elr', record.lastKnownElr?.join());
    set('adding', record.addingReplicas?.join());
    set('removing', record.removingReplicas?.join());
    if (record.recovering !== undefined) set('recovering', Number(record.recovering));
    if (record.replicas) {
      set('replicas', record.replicas.join());
      set('preferred', preferredOf(record.replicas));
      this.replaceReplicas(topic, partition, record.replicas);
    }
    if (record.leader !== undefined) this.view.logCache.markChanged(topic, partition);
    // A new leader does not know yet where its followers' logs end.
    if (record.leader !== undefined && !this.view.hasNoLogs())
      this.view.sql('UPDATE log SET fetched_offset = -1 WHERE topic = ? AND partition = ?').run(topic, partition);
    this.rows.write('update', topic, partition, { columns, values });
  }

  /** Empties the ELR and the last known ELR of a topic's partitions. An empty name means all topics. */
  clearElr(topicName: string): void {
    this.flush();
    const ofTopic = topicName === '' ? '' : 'AND topic = (SELECT key FROM topic WHERE name = $topicName)';
    this.view
      .sql(`UPDATE partition SET elr = '', last_known_elr = '', partition_epoch = partition_epoch + 1
        WHERE elr || last_known_elr <> '' ${ofTopic}`)
      .run({ topicName });
  }

  /** Writes the buffered changes (see `isCopy`). */
  flush(): void {
    this.rows.flush();
  }

  removeTopic(record: { readonly topicId: string; readonly name: string }): void {
    this.flush();
    this.view.sql('DELETE FROM config WHERE type = ? AND resource = ?').run('topic', record.name);
    const key = this.topicKey(record.topicId);
    this.topicKeys.delete(record.topicId);
    this.view.clearCache();
    const rows = this.view.sql('SELECT DISTINCT replicas FROM partition WHERE topic = ?').all(key) as {
      replicas: string;
    }[];
    const brokers = new Set(rows.flatMap(({ replicas }) => idsFromText(replicas)));
    for (const broker of brokers) this.view.sql('DELETE FROM replica WHERE broker = ? AND topic = ?').run(broker, key);
    for (const table of ['replica_dir', 'log', 'acknowledged', 'refused', 'partition'])
      this.view.sql(`DELETE FROM ${table} WHERE topic = ?`).run(key);
    this.view.sql('DELETE FROM topic WHERE key = ?').run(key);
  }

  private replaceReplicas(topic: number, partition: number, replicas: readonly number[]): void {
    this.flush();
    const select = this.view.sql('SELECT replicas FROM partition WHERE topic = ? AND partition = ?');
    const before = select.get(topic, partition) as { replicas: string };
    // A broker deletes the log of a replica that it no longer has.
    for (const broker of idsFromText(before.replicas))
      for (const table of replicas.includes(broker) ? ['replica'] : ['replica', 'log', 'replica_dir'])
        this.view
          .sql(`DELETE FROM ${table} WHERE topic = ? AND partition = ? AND broker = ?`)
          .run(topic, partition, broker);
    this.addReplicas(topic, partition, replicas);
  }

  private addReplicas(topic: number, partition: number, replicas: readonly number[]): void {
    if (replicas.length === 0 || this.isCopy) return;
    const rows = replicas.map(() => '(?, ?, ?)').join();
    this.view
      .sql(`INSERT INTO replica (broker, topic, partition) VALUES ${rows}`)
      .run(replicas.flatMap((broker) => [broker, topic, partition]));
  }
}

/** The preferred leader. The list can be empty, because ZooKeeper mode accepts a partition without replicas. */
function preferredOf(replicas: readonly number[]): number {
  return replicas[0] ?? noLeader;
}
