/** For one broker: how many partitions it leads, how many ISRs it is in, and how many replicas it has. */
export interface PartitionRoles {
  readonly leaders: number;
  readonly inSync: number;
  readonly replicas: number;
  /** The partitions whose first replica it has. It should lead these. */
  readonly preferred: number;
}

type RoleCounts = Record<keyof PartitionRoles, number>;

const noRoles: PartitionRoles = { leaders: 0, inSync: 0, replicas: 0, preferred: 0 };

/** Counts for each broker in how many partitions it is the leader, in the ISR, and a replica. */
export class RoleCounter {
  private readonly byBroker = new Map<number, RoleCounts>();

  forBroker(id: number): PartitionRoles {
    return this.byBroker.get(id) ?? noRoles;
  }

  add(leader: number | null, isr: readonly number[], replicas: readonly number[]): void {
    if (leader !== null) this.countsOf(leader).leaders++;
    for (const id of isr) this.countsOf(id).inSync++;
    for (const id of replicas) this.countsOf(id).replicas++;
    this.countsOf(replicas[0]!).preferred++;
  }

  addAll({ byBroker }: RoleCounter): void {
    for (const [id, { leaders, inSync, replicas, preferred }] of byBroker) {
      const counts = this.countsOf(id);
      counts.leaders += leaders;
      counts.inSync += inSync;
      counts.replicas += replicas;
      counts.preferred += preferred;
    }
  }

  private countsOf(id: number): RoleCounts {
    const roles = this.byBroker.get(id) ?? { ...noRoles };
    this.byBroker.set(id, roles);
    return roles;
  }
}
