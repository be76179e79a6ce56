import { firstControllerId } from '../../../../sim/cluster/newNodes';
import { isLinked } from '../model/links';
import { type SmallCluster, type SmallNode, storeId } from '../model/smallCluster';
import { isZooKeeperDown, smallControllerOf } from '../model/smallControllers';

/** A fault that lasts until `kafka-lab fault clear`. */
interface LastingFault {
  /** Missing for a slow follower, because one command slows down several. */
  readonly words?: string;
  /** `fault clear` with one of these ids ends it. */
  readonly ids: readonly number[];
}

/** The id that a node has in a script. The servers of ZooKeeper have none, because the simulator has only one. */
export function scriptIdOf({ nodes, facts }: SmallCluster, { id, member }: SmallNode): number | undefined {
  if (!member.isSeparate) return id;
  return facts.usesKraft ? firstControllerId + id - nodes.find((node) => node.member.isSeparate)!.id : undefined;
}

/** The cut links and slow followers of a script's cluster. */
export class ScriptFaults {
  private active = new Map<string, LastingFault>();

  get isEmpty(): boolean {
    return this.active.size === 0;
  }

  /**
   * The subcommands of `kafka-lab fault` after which the simulator has exactly these faults.
   * @param failingIds the nodes that the commands name first
   */
  changeTo(cluster: SmallCluster, slowIds: readonly number[], failingIds: readonly number[] = []): readonly string[] {
    const wanted = cutsOf(cluster, failingIds);
    for (const id of slowIds) wanted.set(`slow ${id}`, { ids: [id] });
    const ending = [...this.active].filter(([key]) => !wanted.has(key)).map(([, fault]) => fault);
    const commands: string[] = [];
    if (ending.length > 0) {
      // No command repairs a single link, so the others may have to be cut again.
      const faultsOf = (id: number) => [...this.active.values()].filter(({ ids }) => ids.includes(id));
      const endingAll = ending[0]!.ids.filter((id) => ending.every(({ ids }) => ids.includes(id)));
      const [id] = endingAll.sort((one, other) => faultsOf(one).length - faultsOf(other).length);
      commands.push(id === undefined ? 'clear' : `clear ${id}`);
      this.active = new Map([...this.active].filter(([, { ids }]) => id !== undefined && !ids.includes(id)));
    }
    const added = [...wanted].filter(([key]) => !this.active.has(key));
    this.active = new Map([...this.active, ...added]);
    const slowedIds = added.flatMap(([, { words, ids }]) => (words ? [] : ids));
    commands.push(...added.flatMap(([, { words }]) => words ?? []));
    return slowedIds.length > 0 ? [...commands, `slow-follower ${slowedIds.join(' ')}`] : commands;
  }
}

function cutsOf(cluster: SmallCluster, failingIds: readonly number[]): Map<string, LastingFault> {
  const { facts } = cluster;
  const nodes = cluster.nodes.filter((node) => scriptIdOf(cluster, node) !== undefined);
  const isFailing = ({ id }: SmallNode): number => Number(failingIds.includes(id));
  const cuts = new Map<string, LastingFault>();
  for (const node of nodes.toSorted((one, other) => isFailing(other) - isFailing(one))) {
    const id = scriptIdOf(cluster, node)!;
    for (const peer of nodes.filter((each) => !isLinked(cluster, node, each.id))) {
      const ids = [id, scriptIdOf(cluster, peer)!];
      const isOneWay = isLinked(cluster, peer, node.id);
      const key = isOneWay ? ids.join('>') : ids.toSorted().join();
      if (!cuts.has(key)) cuts.set(key, { words: `cut ${ids.join(' ')}${isOneWay ? ' --outgoing' : ''}`, ids });
    }
    const reachesStore = facts.usesKraft
      ? isLinked(cluster, node, storeId)
      : isZooKeeperDown(cluster) || smallControllerOf(cluster).reachesSessionPeer(cluster, node);
    if (!reachesStore)
      cuts.set(`store ${id}`, { words: `cut ${id} ${facts.usesKraft ? 'controllers' : 'zookeeper'}`, ids: [id] });
  }
  return cuts;
}
