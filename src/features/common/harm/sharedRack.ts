import type { ClusterView } from '../../../sim/model/turn';

/** Whether two of these replicas are in one rack, although another rack has none. */
export type RackTest = (replicas: readonly number[]) => boolean;

/** @param brokerIds the brokers that could take a replica */
export function sharedRackTest(view: ClusterView, brokerIds: Iterable<number>): RackTest {
  const rackOf = new Map(view.nodes().map(({ id, rack }) => [id, rack]));
  const allRacks = [...new Set(Array.from(brokerIds, (id) => rackOf.get(id)))].filter(Boolean);
  return (replicas) => {
    const racks = replicas.map((id) => rackOf.get(id));
    return racks.every(Boolean) && new Set(racks).size < racks.length && allRacks.some((rack) => !racks.includes(rack));
  };
}
