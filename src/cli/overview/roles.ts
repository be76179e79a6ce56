/** The number of partitions that a broker leads, is in sync for, and has a replica of. */
export interface PartitionRoles {
  readonly leaders: number;
  readonly inSync: number;
  readonly replicas: number;
}

type RoleCounts = Record<keyof PartitionRoles, number>;

/** Counts the roles of all brokers. */
export class Roles {
  private readonly byBroker = new Map<number, RoleCounts>();

  of(id: number): PartitionRoles {
    return this.byBroker.get(id) ?? { leaders: 0, inSync: 0, replicas: 0 };
  }

  /** Adds a partition. */
  add(leader: number | null, isr: readonly number[], replicas: readonly number[]): void {
    if (leader !== null) this.countsOf(leader).leaders++;
    for (const id of isr) this.countsOf(id).inSync++;
    for (const id of replicas) this.countsOf(id).replicas++;
  }

  addAll({ byBroker }: Roles): void {
    for (const [id, { leaders, inSync, replicas }] of byBroker) {
      this.countsOf(id).leaders += leaders;
      this.countsOf(id).inSync += inSync;
      this.countsOf(id).replicas += replicas;
    }
  }

  private countsOf(id: number): RoleCounts {
    let roles = this.byBroker.get(id);
    if (!roles) this.byBroker.set(id, (roles = { leaders: 0, inSync: 0, replicas: 0 }));
    return roles;
  }
}
