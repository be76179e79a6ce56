/** A kind of problem, with the brokers that it is about. */
export interface PartitionProblem {
  /** The worst is 0. */
  readonly rank: number;
  readonly kind: (typeof problemKinds)[number];
  readonly brokerIds: readonly number[];
}

const problemKinds = ['lost', 'outOfSync', 'displaced'] as const;

/** Counts partitions by the problems that clients do not notice. A partition can have several. */
export class ProblemCounts {
  readonly byKey = new Map<string, PartitionProblem & { count: number }>();

  add(partition: PartitionFacts): void {
    const { offline, lostRecords, underReplicated, leader, replicas, isr } = partition;
    if (lostRecords > 0) this.count('lost');
    if (offline || leader === null) return;
    for (const id of underReplicated ? replicas : []) if (!isr.includes(id)) this.count('outOfSync', id);
    if (leader !== replicas[0]) this.count('displaced', leader, replicas[0]!);
  }

  private count(kind: PartitionProblem['kind'], ...brokerIds: readonly number[]): void {
    const key = `${kind} ${brokerIds}`;
    const known = this.byKey.get(key);
    if (known) known.count++;
    else this.byKey.set(key, { rank: problemKinds.indexOf(kind), kind, brokerIds, count: 1 });
  }
}

interface PartitionFacts extends Readonly<Record<'offline' | 'underReplicated', boolean>> {
  readonly leader: number | null;
  readonly replicas: readonly number[];
  readonly isr: readonly number[];
  readonly lostRecords: number;
}
