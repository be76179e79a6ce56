import { nodeOf, type SmallCluster, type SmallNode, storeId } from './smallCluster';

/** The connections that one node opens to another one, or to `storeId`. */
export type Link = readonly [from: number, to: number];

/** Whether the cut of a broker has broken this link. A repair of the link ends that. */
export function isCut({ cutTo }: SmallNode, to: number): boolean {
  return (cutTo & (1 << to)) !== 0;
}

/** Whether the cut of a rack separates two nodes. */
export function areRacksApart(one: SmallNode, other: SmallNode): boolean {
  return (one.isRackCut || other.isRackCut) && one.member.rack !== other.member.rack;
}

/** Whether a node can connect to another one. Voters that are no members are outside every rack. */
export function isLinked(cluster: SmallCluster, from: SmallNode, to: number): boolean {
  if (isCut(from, to)) return false;
  const peer = nodeOf(cluster, to);
  if (peer) return !areRacksApart(from, peer);
  return to !== storeId || !from.isRackCut || cluster.facts.voterIds.length > 0;
}

/** All links of a broker, in both directions. ZooKeeper and separate controllers open no connections. */
export function linksOf({ nodes, facts }: SmallCluster, id: number): readonly Link[] {
  const links: Link[] = [];
  for (const other of nodes)
    if (other.id !== id && !other.member.isSeparate) links.push([id, other.id], [other.id, id]);
  if (!facts.usesKraft || facts.voterIds.length === 0) links.push([id, storeId]);
  return links;
}

/** Those of the links that a repair must restore before they work. Undefined if the cut of a rack blocks one. */
export function repairsFor(cluster: SmallCluster, links: readonly Link[]): readonly Link[] | undefined {
  const repairs: Link[] = [];
  for (const link of links) {
    const [from, to] = [nodeOf(cluster, link[0])!, link[1]];
    if (isCut(from, to)) repairs.push(link);
    else if (!isLinked(cluster, from, to)) return undefined;
  }
  return repairs;
}

export function setLinks(cluster: SmallCluster, links: readonly Link[], state: 'cut' | 'repaired'): void {
  for (const [from, to] of links) {
    const node = nodeOf(cluster, from)!;
    node.cutTo = state === 'cut' ? node.cutTo | (1 << to) : node.cutTo & ~(1 << to);
  }
}

/** Whether a follower fetches from this leader as soon as their link works. */
export function wouldFetch(follower: SmallNode, leader: SmallNode): boolean {
  return follower.process === 'running' && !follower.isSlow && follower.known.leaderEpoch === leader.known.leaderEpoch;
}

export function isFetching(cluster: SmallCluster, follower: SmallNode, leader: SmallNode): boolean {
  return wouldFetch(follower, leader) && isLinked(cluster, follower, leader.id);
}

export function isReverseOf([from, to]: Link, other: Link): boolean {
  return from === other[1] && to === other[0];
}
