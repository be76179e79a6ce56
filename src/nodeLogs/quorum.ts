import type { LoggedCluster } from './loggedCluster';
import type { LoggedNode } from './state';
import type { TemplateValues } from './templates';

// Kafka's default timing.
const noOpIntervalMs = 500;
const slowEventMs = 2000;
/** The default of broker.heartbeat.interval.ms. */
export const heartbeatIntervalMs = 2000;
/** Limits the lines about one kind of failed event, in case the fetch timeout is very long. */
const maxEvents = 60;

/**
 * Makes each KRaft controller log that it has replayed a metadata record. A controller logs it again after a restart.
 * @param passage the name of the lines in fixtures/logs
 */
export function logReplay(cluster: LoggedCluster, passage: string, ...values: TemplateValues): void {
  if (!cluster.hasQuorum || !cluster.isControllerWanted) return;
  cluster.replayPassages.push({ passage, values });
  for (const node of cluster.nodes.values()) logMissingReplays(cluster, node);
}

function logMissingReplays(cluster: LoggedCluster, node: LoggedNode): void {
  if (!node.isLogWanted || !node.isController || !cluster.hasControllerLink(node)) return;
  for (const { memory } = node; memory.replayedCount < cluster.replayPassages.length; memory.replayedCount++) {
    const { passage, values } = cluster.replayPassages[memory.replayedCount]!;
    cluster.write(node, passage, ...values);
  }
}

/** A node discovers the active controller, if the two can communicate. The controller itself logs its election. */
export function discoverController(cluster: LoggedCluster, node: LoggedNode): void {
  const { controller, epoch, lastElection } = cluster;
  const knownController = node.memory.knownController ?? null;
  // `lostSinceMs` is set if the quorum's leader has stopped or has lost its majority.
  if (!controller?.isRunning || lastElection.lostSinceMs !== null || !cluster.hasControllerLink(node)) return;
  if (node.isKraft ? !cluster.hasQuorum : !node.isAlive) return;
  if (knownController?.epoch !== epoch) {
    node.memory.knownController = { controller, epoch };
    node.memory.firstController ??= controller;
    const wasLeader = knownController?.controller === node;
    if (node.isKraft && wasLeader) cluster.write(node, 'leadership-lost', { knownController });
    if (node.isKraft && node === controller) logElectionWon(cluster, node, knownController);
    else if (node.isKraft) becomeFollower(cluster, node, controller, knownController);
    const { uncommittedFrom } = node.memory;
    if (uncommittedFrom && uncommittedFrom !== controller) logMetadataTruncation(cluster, node);
    // `peer` is the previous controller, but only if its process has ended.
    const peer = knownController?.controller.isDown ? knownController.controller : null;
    cluster.write(node, 'controller-found', { peer, wasKilled: peer?.process === 'killed' });
  }
  node.memory.uncommittedFrom = undefined;
  logMissingReplays(cluster, node);
}

function logMetadataTruncation(cluster: LoggedCluster, node: LoggedNode): void {
  const log = { name: '__cluster_metadata-0', dir: node.metadataDir, offset: cluster.metadataOffset - 1 };
  cluster.write(node, 'metadata-truncated', log);
}

/**
 * A node changes its state in the quorum (QuorumState). The new state is Unattached, unless `state` has a flag such as
 * `isFollower`. The templates in fixtures/logs/quorum.txt read the fields of `state`.
 */
export function enterRaftState(cluster: LoggedCluster, node: LoggedNode, state: object): void {
  const newState = { epoch: cluster.epoch, controller: cluster.controller, ...state };
  cluster.write(node, 'raft-transition', {
    to: newState,
    from: node.memory.lastRaftState,
    isDurable: !('isProspective' in newState || 'isResigned' in newState),
  });
  node.memory.lastRaftState = newState;
}

function becomeFollower(
  cluster: LoggedCluster,
  node: LoggedNode,
  leader: LoggedNode,
  knownController: { readonly epoch: number } | null,
): void {
  // A node knows the high watermark of the metadata log only if it knew an earlier leader.
  const hasWatermark = knownController !== null;
  const isFirstElection = cluster.metadataRecordCount === 0;
  const votedFor = (hasWatermark || isFirstElection) && cluster.voters.includes(node) && leader;
  const vote = { lastEpoch: knownController?.epoch ?? 0, voteEpoch: cluster.epoch };
  if (votedFor && cluster.view.profile.hasPreVote)
    cluster.write(node, 'vote-granted', { voteEpoch: cluster.epoch - 1, isPreVote: true }, vote);
  if (hasWatermark || votedFor) enterRaftState(cluster, node, { hasWatermark, isObserver: !votedFor });
  if (votedFor) enterRaftState(cluster, node, { hasWatermark, votedFor });
  if (votedFor) cluster.write(node, 'vote-granted', { isPreVote: false }, vote);
  enterRaftState(cluster, node, {
    hasWatermark,
    votedFor,
    isFollower: true,
    isRestored: node.memory.lastRaftState === null,
  });
  node.memory.lastRaftState = { ...node.memory.lastRaftState, hasWatermark: true };
  cluster.write(node, 'follows-leader', { hasWatermark, votedFor });
}

function logElectionWon(cluster: LoggedCluster, node: LoggedNode, knownController: object | null): void {
  const { voters, metadataOffset, epoch, view } = cluster;
  const majoritySize = Math.floor(voters.length / 2) + 1;
  const majority = [node, ...voters.filter((each) => each !== node && each.isRunning)].slice(0, majoritySize);
  const hasWatermark = knownController !== null;
  const enterWithVotes = (state: object): void => {
    const votes = voters.map((each) => ({ id: each.id, isGranted: each === node }));
    enterRaftState(cluster, node, { hasWatermark, votes, ...state });
    // The other votes arrive later. The next transition shows them in its previous state.
    for (const vote of votes) vote.isGranted = majority.some(({ id }) => id === vote.id);
  };
  const isFirst = cluster.metadataRecordCount === 0;
  const epochStart = isFirst ? 0 : metadataOffset - 1;
  cluster.write(node, 'election-begins', { knownController, isAlone: voters.length === 1 });
  const { votedFor } = (node.memory.lastRaftState ?? {}) as { readonly votedFor?: LoggedNode };
  if (view.profile.hasPreVote) enterWithVotes({ isProspective: true, epoch: epoch - 1, votedFor, ...knownController });
  enterWithVotes({ isCandidate: true });
  enterWithVotes({ isLeader: true, epochStart });
  // A new cluster starts with one bootstrap record for each enabled feature.
  const count = Object.values(view.profile.features).filter(({ initial }) => initial > 0).length;
  cluster.write(node, 'wins-election', { isFirst, count, metadataOffset: epochStart + 1 });
}

/** A leader without a majority resigns after one and a half fetch timeouts. */
export function logLostMajority(cluster: LoggedCluster, node: LoggedNode): void {
  const { epoch } = cluster;
  const { knownController } = node.memory;
  const connectedNodes = () => cluster.filterNodes((each) => each.isRunning && !cluster.isCut(each, node));
  const timeoutMs = 1.5 * cluster.numberSetting(node, 'controller.quorum.fetch.timeout.ms');
  cluster.schedule(node, timeoutMs, () => {
    const hasRecovered = cluster.epoch === epoch && cluster.lastElection.lostSinceMs === null;
    if (hasRecovered || !node.isRunning || !knownController || node.memory.knownController !== knownController) return;
    const connected = connectedNodes();
    const fetchingVoters = cluster.voters.filter((each) => each !== node && connected.includes(each));
    cluster.write(node, 'majority-lost', { timeoutMs, fetchingVoters, epoch });
    const brokers = connected.filter(({ isAlive }) => isAlive);
    logFailedEvents(cluster, node, timeoutMs, brokers);
    for (const peer of brokers) cluster.write(node, 'heartbeat-rejected', { peer, listenerPort: node.quorumPort });
    resignFromQuorum(cluster, node, epoch);
    if (cluster.view.profile.hasPreVote) enterRaftState(cluster, node, { epoch: epoch + 1, hasWatermark: false });
    cluster.write(node, 'leader-unknown', { epoch: epoch + 1 });
    node.memory.knownController = undefined;
  });
  // The leader still writes records, and the nodes that reach it fetch them. A leader of the other side lacks them.
  if (node.isRunning && cluster.voters.some((each) => each.isRunning && cluster.isCut(each, node)))
    for (const each of connectedNodes()) each.memory.uncommittedFrom = node;
}

/** A leader resigns. It refuses the fetches that are waiting for new records. */
export function resignFromQuorum(cluster: LoggedCluster, node: LoggedNode, epoch = cluster.epoch): void {
  for (const peer of cluster.filterNodes((each) => each !== node && each.isKraft && each.isRunning))
    if (!cluster.isCut(peer, node)) cluster.write(node, 'metadata-fetch-refused', { peer });
  enterRaftState(cluster, node, { epoch, isResigned: true, others: cluster.voters.filter((each) => each !== node) });
}

/** The states between which a voter alternates while it reaches no majority for its pre-vote (KIP-996). */
export function preVoteValues(cluster: LoggedCluster, node: LoggedNode): object {
  const resting = node.memory.lastRaftState ?? { epoch: cluster.epoch, hasWatermark: false };
  const votes = cluster.voters.map((each) => ({ id: each.id, isGranted: each === node }));
  return {
    resting,
    prospective: { ...resting, isProspective: true, votes },
    votes,
    hadLeader: 'isFollower' in resting,
  };
}

/** When the leader resigns, all events fail that have waited for a commit since it lost its majority. */
function logFailedEvents(cluster: LoggedCluster, node: LoggedNode, waitedMs: number, brokers: readonly object[]): void {
  const agesEvery = (intervalMs: number, oldestMs: number) =>
    Array.from({ length: Math.min(Math.ceil(oldestMs / intervalMs), maxEvents) }, (_, n) => oldestMs - n * intervalMs);
  const agesByName = {
    writeNoOpRecord: agesEvery(noOpIntervalMs, waitedMs + noOpIntervalMs),
    maybeFenceStaleBroker: agesEvery(cluster.numberSetting(node, 'broker.session.timeout.ms') / 8, waitedMs),
    // A broker sends no heartbeat while its last one is unanswered.
    processBrokerHeartbeat: brokers.map((_, index) => waitedMs - (index * heartbeatIntervalMs) / brokers.length),
  };
  const events = Object.entries(agesByName).flatMap(([name, ages]) => ages.map((ms) => ({ name, ms: Math.floor(ms) })));
  for (const { name, ms } of events.sort((a, b) => b.ms - a.ms))
    cluster.write(node, 'event-fails', { name, ms, isSlow: ms >= slowEventMs });
}
