// An image is the state of a table row before a record changed it. BeforeImages stores images as JSON arrays, and undo
// restores them with RowRestorer. The first item of each array is its kind. `topic` is a topic's integer key in the
// tables.

/** A column's value in JSON. */
export type ColumnValue = string | number | null;
/** 'row': the values of an old row. 'none': the primary key of a row that did not exist. */
export type RowImage = readonly ['row' | 'none', table: string, ...values: ColumnValue[]];
/**
 * 'p': the old values of a changed partition. `letters` has one letter for each changed column, such as "i" for `isr`.
 * `values` has the leader epoch, the partition epoch and the controller epoch, then one value for each letter. The
 * format is short, because one command may change 100,000 partitions.
 */
export type PartitionImage = readonly [
  'p',
  topic: number,
  partition: number,
  letters: string,
  ...values: ColumnValue[],
];
/** A new partition, with its replicas ("1,2,3"). Undo deletes it. */
export type AddedImage = readonly ['added', topic: number, partition: number, replicas: string];
/** 'placed': a deleted topic. Undo rebuilds its rows in the table `replica` from its partitions. */
type TopicReplicasImage = readonly ['placed', topic: number];
export type Image = RowImage | PartitionImage | AddedImage | TopicReplicasImage;

/** The primary keys of the tables with images. A table with the key column `one` has at most one row. */
const primaryKeys: Readonly<Record<string, readonly string[]>> = {
  node: ['id'],
  controller: ['one'],
  feature: ['name'],
  topic: ['key'],
  partition: ['topic', 'partition'],
  replica: ['broker', 'topic', 'partition'],
  replica_dir: ['topic', 'partition', 'broker'],
  formatted_dir: ['path'],
  voters: ['one'],
  log: ['topic', 'partition', 'broker'],
  acknowledged: ['topic', 'partition', 'leader_epoch', 'base_offset'],
  refused: ['topic', 'partition', 'checksum'],
  txn: ['id'],
  txn_memory: ['id'],
  group_metadata: ['id'],
  forwarded_request: ['id'],
  scheduled_action: ['id'],
  fault: ['kind', 'target'],
  counter: ['name'],
  config: ['type', 'resource', 'name'],
  client_quota: ['entity', 'key'],
  scram_credential: ['name', 'mechanism'],
  acl: ['id'],
  migration: ['one'],
  znode: ['path'],
  znode_acl: ['path'],
};

/** The SQL condition for a row's primary key. */
export function whereKey(table: string): string {
  return primaryKeys[table]!.map((column) => `${column} = ?`).join(' AND ');
}
