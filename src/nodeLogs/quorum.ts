import type { LoggedCluster } from './loggedCluster';
import type { LoggedNode } from './state';
import type { Values } from './wording';

/** Each KRaft controller logs a passage when it replays a record, also after its restart. */
export function replay(cluster: LoggedCluster, passage: string, ...values: Values): void {
  if (!cluster.hasQuorum) return;
  cluster.replayed.push([passage, values]);
  for (const node of cluster.nodes.values()) catchUp(cluster, node);
}

function catchUp(cluster: LoggedCluster, node: LoggedNode): void {
  if (!node.isRead || !node.isController || !cluster.hearsController(node)) return;
  for (const { memory } = node; memory.replayed < cluster.replayed.length; memory.replayed++) {
    const [passage, values] = cluster.replayed[memory.replayed]!;
    cluster.write(node, passage, ...values);
  }
}

/** A node learns of the active controller, if it can. The controller itself logs its election. */
export function followController(cluster: LoggedCluster, node: LoggedNode): void {
  const { controller, epoch, office } = cluster;
  const followed = node.memory.followed ?? null;
  if (!controller?.isRunning || office.lostSinceMs !== null || !cluster.hearsController(node)) return;
  if (node.isKraft ? !cluster.hasQuorum : !node.isAlive) return;
  if (followed?.epoch !== epoch) {
    node.memory.followed = { controller, epoch };
    const isDeposed = followed?.controller === node;
    if (node.isKraft && isDeposed) cluster.write(node, 'leadership-lost', { followed });
    if (node.isKraft && node === controller) logVictory(cluster, node, followed);
    else if (node.isKraft) follow(cluster, node, controller, followed);
    cluster.write(node, 'controller-found', { peer: followed?.controller.isDown && followed.controller });
  }
  catchUp(cluster, node);
}

/** A node changes its state in the quorum (QuorumState). Without a flag for another state it is unattached. */
export function enter(cluster: LoggedCluster, node: LoggedNode, state: object): void {
  const to = { epoch: cluster.epoch, controller: cluster.controller, ...state };
  cluster.write(node, 'raft-transition', { to, from: node.memory.raft, isDurable: !('isProspective' in to) });
  node.memory.raft = to;
}

function follow(cluster: LoggedCluster, node: LoggedNode, leader: LoggedNode, followed: object | null): void {
  const hasWatermark = followed !== null;
  const voted = hasWatermark && cluster.voters.includes(node) && leader;
  if (hasWatermark) enter(cluster, node, { hasWatermark, isObserver: !voted });
  if (voted) enter(cluster, node, { hasWatermark, voted });
  enter(cluster, node, { hasWatermark, voted, isFollower: true, isRestored: node.memory.raft === null });
  node.memory.raft = { ...node.memory.raft, hasWatermark: true };
  cluster.write(node, 'follows-leader', { hasWatermark, voted });
}

function logVictory(cluster: LoggedCluster, node: LoggedNode, followed: object | null): void {
  const { voters, metadataOffset, epoch, view } = cluster;
  const majority = [node, ...voters.filter((each) => each !== node && each.isRunning)].slice(
    0,
    (voters.length >> 1) + 1,
  );
  const hasWatermark = followed !== null;
  const ask = (state: object): void => {
    const ballots = voters.map((each) => ({ id: each.id, grants: each === node }));
    enter(cluster, node, { hasWatermark, ballots, ...state });
    for (const ballot of ballots) ballot.grants = majority.some(({ id }) => id === ballot.id);
  };
  const isFirst = cluster.metadataRecords === 0;
  const epochStart = isFirst ? 0 : metadataOffset - 1;
  cluster.write(node, 'election-begins', { followed });
  if (view.profile.hasPreVote) ask({ isProspective: true, epoch: epoch - 1, ...followed });
  ask({ isCandidate: true });
  ask({ isLeader: true, epochStart });
  const count = Object.values(view.profile.features).filter(({ initial }) => initial > 0).length;
  cluster.write(node, 'wins-election', { isFirst, count, metadataOffset: epochStart + 1 });
}

/** A leader without a majority resigns after one and a half fetch timeouts. */
export function logLostMajority(cluster: LoggedCluster, node: LoggedNode): void {
  const { office } = cluster;
  const timeoutMs = 1.5 * cluster.setting(node, 'controller.quorum.fetch.timeout.ms');
  cluster.later(node, timeoutMs, () => {
    if (cluster.office !== office) return;
    const heard = cluster.voters.filter((each) => each !== node && cluster.hearsController(each));
    cluster.write(node, 'majority-lost', { timeoutMs, heard });
    node.memory.followed = undefined;
  });
}
