import type { Partition, Topic } from '../../sim/model/cluster';
import type { PartitionPages, PartitionTexts, ReplicaRole } from '../../sim/model/clusterState';
import { Statements } from './connection';
import { type PartitionRow, partitionColumns, partitionFromRow } from './rows';

/** How many partitions of a big result each query reads. */
const pageSize = 1000;

/** The condition for partitions in which a broker's replica has a role. */
const roleConditions: Readonly<Record<ReplicaRole, string>> = {
  leader: 'AND p.leader = r.broker',
  'in-sync': "AND instr(',' || p.isr || ',', ',' || r.broker || ',')",
  'out-of-sync': "AND NOT instr(',' || p.isr || ',', ',' || r.broker || ',')",
};

/** The highest character, as the upper bound of a prefix search. SQLite compares texts by their bytes. */
const lastCharacter = '\u{10ffff}';

interface TopicRow {
  /** The topic's row id. Other tables store it in their column `topic`. */
  readonly key: number;
  readonly name: string;
  readonly topic_id: string;
  /**
   * 0 unless the topic is being deleted. 1 if it is marked for deletion. 2 if a user removed that mark from ZooKeeper,
   * which the active controller does not notice.
   */
  readonly deleting: number;
}

const topicFromRow = (row: TopicRow): Topic => ({
  key: row.key,
  name: row.name,
  topicId: row.topic_id,
  deleting: row.deleting !== 0,
  markedForDeletion: row.deleting === 1,
});

/** Reads topics and their partitions from the cluster's file. */
export class TopicsView extends Statements {
  private readonly topicsByKey = new Map<number, Topic>();
  private readonly topicsById = new Map<string, Topic>();

  /** Clears cached values. Call it after another process or a rollback has changed the file, and when topics change. */
  clearCache(): void {
    this.topicsByKey.clear();
    this.topicsById.clear();
  }

  topic(name: string): Topic | undefined {
    return this.cached('topic', name, () => {
      const row = this.sql('SELECT * FROM topic WHERE name = ?').get(name) as TopicRow | undefined;
      return row && topicFromRow(row);
    });
  }

  topics(prefix = ''): readonly Topic[] {
    const rows = this.sql('SELECT * FROM topic WHERE name BETWEEN ? AND ? ORDER BY name');
    return (rows.all(prefix, `${prefix}${lastCharacter}`) as TopicRow[]).map(topicFromRow);
  }

  deletingTopics(): readonly Topic[] {
    return (this.sql('SELECT * FROM topic WHERE deleting <> 0 ORDER BY name').all() as TopicRow[]).map(topicFromRow);
  }

  partition(topic: Topic, partition: number): Partition | undefined {
    return this.cached('partition', `${topic.key}-${partition}`, () => {
      const row = this.sql(`SELECT ${partitionColumns} FROM partition p WHERE topic = ? AND partition = ?`)
        .raw()
        .get(topic.key, partition) as PartitionRow | undefined;
      return row && partitionFromRow(row, topic);
    });
  }

  partitionById(topicId: string, partition: number): Partition | undefined {
    const topic = this.topicById(topicId);
    return topic && this.partition(topic, partition);
  }

  partitions(topic: Topic): readonly Partition[] {
    return this.cached('partition', `all ${topic.key}`, () =>
      this.rowsOf<PartitionRow>(topic, partitionColumns).map((row) => partitionFromRow(row, topic)),
    );
  }

  partitionTexts(topic: Topic): readonly PartitionTexts[] {
    const columns = 'partition, leader, leader_epoch, replicas, isr, elr, last_known_elr, adding';
    const rows = this.cached('partition', `texts ${topic.key}`, () =>
      this.rowsOf<[number, number, number, string, string, string, string, string]>(topic, columns),
    );
    return rows.map(([partition, leader, leaderEpoch, replicas, isr, elr, lastKnownElr, adding]) => ({
      partition,
      leader,
      leaderEpoch,
      replicas,
      isr,
      elr,
      lastKnownElr,
      adding,
    }));
  }

  partitionCount(topic: Topic): number {
    const read = () => this.sql('SELECT count(*) FROM partition WHERE topic = ?').pluck().get(topic.key) as number;
    return this.cached('partition', `count ${topic.key}`, read);
  }

  partitionsOnBroker(brokerId: number, role?: ReplicaRole): PartitionPages {
    return this.pages(
      `FROM replica r JOIN partition p ON p.topic = r.topic AND p.partition = r.partition
       WHERE r.broker = ? AND (r.topic, r.partition) > (?, ?) ${role ? roleConditions[role] : ''}
       ORDER BY r.topic, r.partition`,
      brokerId,
    );
  }

  partitionsWithoutLeader(): PartitionPages {
    return this.pagesWhere('leader = -1');
  }

  partitionsWithoutPreferredLeader(): PartitionPages {
    // The column `preferred` has the preferred leader, which is the first replica.
    return this.pagesWhere('leader <> preferred');
  }

  reassigningPartitions(): PartitionPages {
    return this.pagesWhere("adding || removing <> ''");
  }

  hasPartitionWithoutPreferredLeader(): boolean {
    return this.hasPartitionWhere('leader <> preferred');
  }

  hasPartitionWithoutLeader(): boolean {
    return this.hasPartitionWhere('leader = -1');
  }

  /** The key that the latest topic got, even if that topic was deleted; 0 if there never was a topic. */
  lastTopicKey(): number {
    return (this.sql("SELECT seq FROM sqlite_sequence WHERE name = 'topic'").pluck().get() as number | undefined) ?? 0;
  }

  topicByKey(key: number): Topic {
    let topic = this.topicsByKey.get(key);
    if (!topic) {
      topic = topicFromRow(this.sql('SELECT * FROM topic WHERE key = ?').get(key) as TopicRow);
      this.topicsByKey.set(key, topic);
    }
    return topic;
  }

  topicById(topicId: string): Topic | undefined {
    let topic = this.topicsById.get(topicId);
    if (!topic) {
      const row = this.sql('SELECT * FROM topic WHERE topic_id = ?').get(topicId) as TopicRow | undefined;
      if (!row) return undefined;
      topic = topicFromRow(row);
      this.topicsById.set(topicId, topic);
    }
    return topic;
  }

  /** Reads all partitions of a topic as one JSON text, which takes half the time of reading each row. */
  private rowsOf<Row>(topic: Topic, columns: string): readonly Row[] {
    const select = this.sql(`SELECT json_group_array(json_array(${columns})) FROM partition p WHERE topic = ?`);
    return JSON.parse(select.pluck().get(topic.key) as string) as Row[];
  }

  private hasPartitionWhere(condition: string): boolean {
    const read = () => this.sql(`SELECT 1 FROM partition WHERE ${condition} LIMIT 1`).get() !== undefined;
    return this.cached('partition', condition, read);
  }

  private pagesWhere(condition: string): PartitionPages {
    return this.pages(`FROM partition p WHERE ${condition} AND (topic, partition) > (?, ?) ORDER BY topic, partition`);
  }

  /** @param clauses of the query, from FROM on. After `parameters` it gets the last topic key and partition so far */
  private *pages(clauses: string, ...parameters: readonly number[]): PartitionPages {
    // Parsing one JSON text for a page is faster than reading each value of each row.
    const pageAfter = this.sql(
      `SELECT '[' || coalesce(group_concat(row), '') || ']'
       FROM (SELECT json_array(${partitionColumns}) AS row ${clauses} LIMIT ${pageSize})`,
    ).pluck();
    let topicKey = -1;
    let partition = -1;
    for (;;) {
      const rows = JSON.parse(pageAfter.get(...parameters, topicKey, partition) as string) as PartitionRow[];
      const last = rows.at(-1);
      if (!last) return;
      [topicKey, partition] = last;
      yield rows.map((row) => partitionFromRow(row, this.topicByKey(row[0])));
      if (rows.length < pageSize) return;
    }
  }
}
