import type { Statement } from 'better-sqlite3';
import type { Statements } from './connection';

/** Values for some columns of the table `partition`. */
export interface ColumnValues {
  /** The names of the columns, separated by commas. */
  readonly columns: string;
  readonly values: readonly (string | number)[];
}

type Action = 'insert' | 'update';

/** Writes rows of the table `partition`. `topic` is the key of the topic's row. */
export interface PartitionRows {
  write(action: Action, topic: number, partition: number, change: ColumnValues): void;
  /** Writes the waiting changes. Call it before other SQL uses the table. */
  flush(): void;
}

/** Writes each change at once. */
export class DirectPartitionRows implements PartitionRows {
  private readonly statements = { insert: new Map<string, Statement>(), update: new Map<string, Statement>() };

  constructor(private readonly file: Statements) {}

  write(action: Action, topic: number, partition: number, { columns, values }: ColumnValues): void {
    let statement = this.statements[action].get(columns);
    if (!statement) this.statements[action].set(columns, (statement = this.file.sql(writeSql(action, columns, false))));
    statement.run(values, topic, partition);
  }

  flush(): void {}
}

/** All waiting changes of a partition, merged into one. Partitions with equal changes share one object. */
interface MergedChange {
  readonly action: Action;
  readonly byColumn: Readonly<Record<string, string | number>>;
  /** The result of adding one more change, by the text of that change. */
  readonly next: Map<string, MergedChange>;
}

/** The buffer flushes at this many MergedChange objects. This limits its memory if few changes are equal. */
const maxMergedChanges = 10_000;

/**
 * Collects changes until `flush`, which makes a long replay much faster. All changes of a partition become one, and
 * partitions with equal changes share one statement. A failover causes thousands of equal changes.
 */
export class BufferedPartitionRows implements PartitionRows {
  /** By the topic's key, and then by the partition's number. */
  private readonly waiting = new Map<number, Map<number, MergedChange>>();
  private readonly empty: Readonly<Record<Action, MergedChange>> = {
    insert: { action: 'insert', byColumn: {}, next: new Map() },
    update: { action: 'update', byColumn: {}, next: new Map() },
  };
  private mergedCount = 0;

  constructor(private readonly file: Statements) {}

  write(action: Action, topic: number, partition: number, { columns, values }: ColumnValues): void {
    // Only a damaged history creates a partition twice. SQLite must then see both rows, so that it refuses the second.
    if (this.mergedCount >= maxMergedChanges || (action === 'insert' && this.waiting.get(topic)?.has(partition)))
      this.flush();
    let ofTopic = this.waiting.get(topic);
    if (!ofTopic) this.waiting.set(topic, (ofTopic = new Map()));
    const earlier = ofTopic.get(partition) ?? this.empty[action];
    const text = columns + values.join(' ');
    let merged = earlier.next.get(text);
    if (!merged) {
      const added = Object.fromEntries(columns.split(',').map((name, index) => [name, values[index]!]));
      merged = { action: earlier.action, byColumn: { ...earlier.byColumn, ...added }, next: new Map() };
      earlier.next.set(text, merged);
      this.mergedCount++;
    }
    ofTopic.set(partition, merged);
  }

  flush(): void {
    for (const [topic, ofTopic] of this.waiting) {
      const groups = new Map<MergedChange, number[]>();
      for (const [partition, change] of ofTopic)
        if (!groups.get(change)?.push(partition)) groups.set(change, [partition]);
      for (const [{ action, byColumn }, partitions] of groups) {
        const isList = partitions.length > 1;
        this.file
          .sql(writeSql(action, Object.keys(byColumn).join(), isList))
          .run(Object.values(byColumn), topic, isList ? `[${partitions}]` : partitions[0]);
      }
    }
    this.waiting.clear();
    for (const { next } of Object.values(this.empty)) next.clear();
    this.mergedCount = 0;
  }
}

/** The parameters are the columns' values, the topic's key, and the partition's number or a JSON list of numbers. */
function writeSql(action: Action, columns: string, isList: boolean): string {
  const values = columns.replace(/\w+/g, '?');
  const numbers = isList ? 'value FROM json_each(?)' : '?';
  const condition = isList ? `IN (SELECT ${numbers})` : '= ?';
  return action === 'insert'
    ? `INSERT INTO partition (${columns}, topic, partition) SELECT ${values}, ?, ${numbers}`
    : `UPDATE partition SET (${columns}) = (${values}) WHERE topic = ? AND partition ${condition}`;
}
