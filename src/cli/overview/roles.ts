/** The number of partitions that a broker leads, is in sync for, and has a replica of. */
export interface PartitionRoles {
  readonly leaders: number;
  readonly inSync: number;
  readonly replicas: number;
}

/** Counts the roles of all brokers. */
export class Roles {
  private readonly byBroker = new Map<number, { -readonly [Role in keyof PartitionRoles]: number }>();

  of(id: number): PartitionRoles {
    return this.byBroker.get(id) ?? { leaders: 0, inSync: 0, replicas: 0 };
  }

  /** Adds a partition. */
  add(leader: number | null, isr: readonly number[], replicas: readonly number[]): void {
    if (leader !== null) this.count(leader, 'leaders', 1);
    for (const id of isr) this.count(id, 'inSync', 1);
    for (const id of replicas) this.count(id, 'replicas', 1);
  }

  addAll({ byBroker }: Roles): void {
    for (const [id, { leaders, inSync, replicas }] of byBroker) {
      this.count(id, 'leaders', leaders);
      this.count(id, 'inSync', inSync);
      this.count(id, 'replicas', replicas);
    }
  }

  private count(id: number, role: keyof PartitionRoles, more: number): void {
    let roles = this.byBroker.get(id);
    if (!roles) this.byBroker.set(id, (roles = { leaders: 0, inSync: 0, replicas: 0 }));
    roles[role] += more;
  }
}
