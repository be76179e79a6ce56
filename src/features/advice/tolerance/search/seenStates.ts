import { isUp, type SmallCluster, type SmallNode } from '../model/smallCluster';
import { smallControllerOf } from '../model/smallControllers';

/** An id, a rank and a kind of member each fit into 4 bits, and a set of ids into 16. */
export const maxMembers = 15;

/**
 * The states that a search has reached. A state is new unless a known one can do everything that it can do:
 *
 * - Ids do not matter. The search tries each controller, and each leader unless it knows the assignment's order.
 * - Leader epochs matter only by their order.
 * - A state with more cut links can repair them at any time.
 * - A state with fewer or less safe copies of the record loses it at least as early.
 */
export class SeenStates {
  /** For each key, the weaknesses of the states that no other one covers. */
  private readonly weaknessesByKey = new Map<string, (readonly number[])[]>();

  /** @param keepsFirstId keeps node 1 apart from the others, because the simulator's choices depend on it */
  constructor(private readonly keepsFirstId = false) {}

  /** Returns false if the state is not new. */
  add(cluster: SmallCluster): boolean {
    const { key, weakness } = describe(cluster, this.keepsFirstId);
    const known = this.weaknessesByKey.get(key);
    if (!known) this.weaknessesByKey.set(key, [weakness]);
    else if (known.some((each) => covers(each, weakness))) return false;
    else this.weaknessesByKey.set(key, [...known.filter((each) => !covers(weakness, each)), weakness]);
    return true;
  }
}

function covers(weakness: readonly number[], other: readonly number[]): boolean {
  for (let index = 0; index < other.length; index++) if ((other[index]! & ~weakness[index]!) !== 0) return false;
  return true;
}

interface Description {
  /** All of the state except its links and its record. */
  readonly key: string;
  /** For each node in the key's order, one bit for each cut link, and two for the risk of the record. */
  readonly weakness: readonly number[];
}

const recordRisks = { disk: 0b00, memory: 0b01, none: 0b11 } as const;

/** Describes a state without its ids. Equal states may get different descriptions, which only costs time. */
export function describe(cluster: SmallCluster, keepsFirstId = false): Description {
  const { nodes, partition } = cluster;
  const roles = nodes.map((node) => roleCode(cluster, node, keepsFirstId));
  const riskOf = ({ record }: SmallNode): number => (cluster.hasRecord ? recordRisks[record] : 0);
  const placeOf = ({ id }: SmallNode): number =>
    cluster.facts.shape.hasExactOrder ? partition.replicas.indexOf(id) : 0;
  const sorted = insertionSorted(
    nodes,
    (one, other) =>
      placeOf(one) - placeOf(other) ||
      roles[one.id - 1]! - roles[other.id - 1]! ||
      cutCount(nodes, one) - cutCount(nodes, other) ||
      riskOf(one) - riskOf(other),
  );
  const newIds = [0];
  for (let index = 0; index < sorted.length; index++) newIds[sorted[index]!.id] = index + 1;
  const flags = [
    cluster.isQuorumDown,
    cluster.hasResigned,
    cluster.isSessionDue,
    smallControllerOf(cluster).isAvailable(cluster),
  ];
  const codes = [flags.reduce(packFlag, 0)];
  const weakness = [Number(cluster.hasRecord)];
  for (const node of sorted) {
    const { id, known } = node;
    codes.push(roles[id - 1]! >>> 16, roles[id - 1]! & 0xffff);
    if (known.leaderEpoch !== partition.leaderEpoch) codes.push(newIds[known.leader] ?? 0);
    if (known.leader === id) codes.push(known.isr.reduce((set, each) => set | (1 << newIds[each]!), 0));
    weakness.push((renamedSet(node.cutTo, newIds) << 2) | riskOf(node));
  }
  return { key: String.fromCharCode(...codes), weakness };
}

const processCodes = { running: 0, starting: 1, paused: 2, killed: 3, stopped: 3 } as const;

/** All facts about one node that name no other node, in 31 bits. */
function roleCode(cluster: SmallCluster, node: SmallNode, keepsFirstId: boolean): number {
  const { nodes, partition, facts } = cluster;
  const { id, member, known } = node;
  let code = pack(0, member.rack ?? 0, 4);
  code = packFlag(code, member.hasReplica);
  code = packFlag(code, member.isVoter);
  code = packFlag(code, member.isSeparate === true);
  code = packFlag(code, keepsFirstId && id === 1);
  code = packFlag(code, id === partition.replicas[0]);
  code = packFlag(code, id === cluster.controllerId);
  code = packFlag(code, id === partition.leader);
  code = packFlag(code, partition.isr.includes(id));
  code = packFlag(code, partition.elr.includes(id));
  code = packFlag(code, partition.lastKnownElr.includes(id));
  code = pack(code, processCodes[node.process], 2);
  code = packFlag(code, node.hasSession);
  code = packFlag(code, isUp(node) && smallControllerOf(cluster).reachesSessionPeer(cluster, node));
  code = packFlag(code, facts.shape.hasElr && node.uncleanShutdown);
  code = packFlag(code, node.isSlow);
  code = packFlag(code, node.isRackCut);
  code = packFlag(code, known.leader === id);
  code = packFlag(code, node.lacksWatermark);
  // These two counts keep the order of the ranks and the epochs, but not their values.
  let silentPlace = 0;
  let epochAge = Number(known.leaderEpoch < partition.leaderEpoch);
  for (const other of nodes) {
    if (other.silentRank > 0 && other.silentRank <= node.silentRank) silentPlace++;
    if (other.known.leaderEpoch > known.leaderEpoch && other.known.leaderEpoch < partition.leaderEpoch) epochAge++;
  }
  return pack(pack(code, silentPlace, 4), known.replicas.length === 0 ? 0 : epochAge, 4);
}

/** Appends a value to a code. @throws Error if the value or the code would not fit */
function pack(code: number, value: number, bitCount: number): number {
  if (value >>> bitCount !== 0 || code >>> (31 - bitCount) !== 0) throw new Error('the key of a state is too small');
  return (code << bitCount) | value;
}

function packFlag(code: number, flag: boolean): number {
  return pack(code, flag ? 1 : 0, 1);
}

function cutCount(nodes: readonly SmallNode[], { id, cutTo }: SmallNode): number {
  let count = cutTo & 1;
  for (const other of nodes) count += ((cutTo >> other.id) & 1) + ((other.cutTo >> id) & 1);
  return count;
}

function renamedSet(set: number, newIds: readonly number[]): number {
  let renamed = 0;
  for (let id = 0; set >> id !== 0; id++) if ((set >> id) & 1) renamed |= 1 << newIds[id]!;
  return renamed;
}

/** For so few items it is several times as fast as `sort`. */
function insertionSorted(
  nodes: readonly SmallNode[],
  compare: (one: SmallNode, other: SmallNode) => number,
): readonly SmallNode[] {
  const sorted: SmallNode[] = [];
  for (const node of nodes) {
    let place = sorted.length;
    for (; place > 0 && compare(sorted[place - 1]!, node) > 0; place--) sorted[place] = sorted[place - 1]!;
    sorted[place] = node;
  }
  return sorted;
}
