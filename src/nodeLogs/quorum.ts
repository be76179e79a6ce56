import type { LoggedCluster } from './loggedCluster';
import type { LoggedNode } from './state';
import type { Values } from './templates';

/**
 * Each KRaft controller logs a passage when it replays a metadata record. It logs the passage again after a restart.
 */
export function replay(cluster: LoggedCluster, passage: string, ...values: Values): void {
  if (!cluster.hasQuorum) return;
  cluster.replayed.push([passage, values]);
  for (const node of cluster.nodes.values()) catchUp(cluster, node);
}

function catchUp(cluster: LoggedCluster, node: LoggedNode): void {
  if (!node.isRead || !node.isController || !cluster.hasControllerLink(node)) return;
  for (const { memory } = node; memory.replayed < cluster.replayed.length; memory.replayed++) {
    const [passage, values] = cluster.replayed[memory.replayed]!;
    cluster.write(node, passage, ...values);
  }
}

/** A node discovers the active controller, if the two can communicate. The controller itself logs its election. */
export function followController(cluster: LoggedCluster, node: LoggedNode): void {
  const { controller, epoch, office } = cluster;
  const followed = node.memory.followed ?? null;
  if (!controller?.isRunning || office.lostSinceMs !== null || !cluster.hasControllerLink(node)) return;
  if (node.isKraft ? !cluster.hasQuorum : !node.isAlive) return;
  if (followed?.epoch !== epoch) {
    node.memory.followed = { controller, epoch };
    const wasLeader = followed?.controller === node;
    if (node.isKraft && wasLeader) cluster.write(node, 'leadership-lost', { followed });
    if (node.isKraft && node === controller) logElectionWon(cluster, node, followed);
    else if (node.isKraft) becomeFollower(cluster, node, controller, followed);
    cluster.write(node, 'controller-found', { peer: followed?.controller.isDown && followed.controller });
  }
  catchUp(cluster, node);
}

/**
 * A node changes its state in the quorum (QuorumState). The new state is Unattached, unless `state` has a flag such as
 * `isFollower`.
 */
export function enterState(cluster: LoggedCluster, node: LoggedNode, state: object): void {
  const newState = { epoch: cluster.epoch, controller: cluster.controller, ...state };
  cluster.write(node, 'raft-transition', {
    to: newState,
    from: node.memory.raft,
    isDurable: !('isProspective' in newState),
  });
  node.memory.raft = newState;
}

function becomeFollower(cluster: LoggedCluster, node: LoggedNode, leader: LoggedNode, followed: object | null): void {
  const hasWatermark = followed !== null;
  const votedFor = hasWatermark && cluster.voters.includes(node) && leader;
  if (hasWatermark) enterState(cluster, node, { hasWatermark, isObserver: !votedFor });
  if (votedFor) enterState(cluster, node, { hasWatermark, voted: votedFor });
  enterState(cluster, node, { hasWatermark, voted: votedFor, isFollower: true, isRestored: node.memory.raft === null });
  node.memory.raft = { ...node.memory.raft, hasWatermark: true };
  cluster.write(node, 'follows-leader', { hasWatermark, voted: votedFor });
}

function logElectionWon(cluster: LoggedCluster, node: LoggedNode, followed: object | null): void {
  const { voters, metadataOffset, epoch, view } = cluster;
  const majority = [node, ...voters.filter((each) => each !== node && each.isRunning)].slice(
    0,
    (voters.length >> 1) + 1,
  );
  const hasWatermark = followed !== null;
  const enterWithVotes = (state: object): void => {
    const votes = voters.map((each) => ({ id: each.id, grants: each === node }));
    enterState(cluster, node, { hasWatermark, ballots: votes, ...state });
    for (const vote of votes) vote.grants = majority.some(({ id }) => id === vote.id);
  };
  const isFirst = cluster.metadataRecords === 0;
  const epochStart = isFirst ? 0 : metadataOffset - 1;
  cluster.write(node, 'election-begins', { followed });
  if (view.profile.hasPreVote) enterWithVotes({ isProspective: true, epoch: epoch - 1, ...followed });
  enterWithVotes({ isCandidate: true });
  enterWithVotes({ isLeader: true, epochStart });
  const count = Object.values(view.profile.features).filter(({ initial }) => initial > 0).length;
  cluster.write(node, 'wins-election', { isFirst, count, metadataOffset: epochStart + 1 });
}

/** A leader without a majority resigns after one and a half fetch timeouts. */
export function logLostMajority(cluster: LoggedCluster, node: LoggedNode): void {
  const { office } = cluster;
  const timeoutMs = 1.5 * cluster.setting(node, 'controller.quorum.fetch.timeout.ms');
  cluster.schedule(node, timeoutMs, () => {
    if (cluster.office !== office) return;
    const fetchingVoters = cluster.voters.filter((each) => each !== node && cluster.hasControllerLink(each));
    cluster.write(node, 'majority-lost', { timeoutMs, heard: fetchingVoters });
    node.memory.followed = undefined;
  });
}
