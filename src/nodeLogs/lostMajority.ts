import type { LoggedCluster } from './loggedCluster';
import { enterRaftState } from './quorum';
import type { LoggedNode } from './state';

// What KRaft voters log when they reach no majority, and when a leader resigns.

// Kafka's default timing.
const noOpIntervalMs = 500;
const slowEventMs = 2000;
/** The default of broker.heartbeat.interval.ms. */
export const heartbeatIntervalMs = 2000;
/** Limits the lines about one kind of failed event, in case the fetch timeout is very long. */
const maxEvents = 60;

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
  // The leader still writes records, and the nodes that reach it fetch them. If the voters behind the cut link elect a
  // new leader, it lacks these records.
  if (node.isRunning && cluster.voters.some((each) => each.isRunning && cluster.isCut(each, node)))
    for (const each of connectedNodes()) each.memory.uncommittedFrom = node;
}

/** A leader resigns. It refuses the fetches that are waiting for new records. */
export function resignFromQuorum(cluster: LoggedCluster, node: LoggedNode, epoch = cluster.epoch): void {
  for (const peer of cluster.filterNodes((each) => each !== node && each.isKraft && each.isRunning))
    if (!cluster.isCut(peer, node)) cluster.write(node, 'metadata-fetch-refused', { peer });
  enterRaftState(cluster, node, { epoch, isResigned: true, others: cluster.voters.filter((each) => each !== node) });
}

/** A voter without a majority alternates between `prospective` (a pre-vote, KIP-996) and its last state, `resting`. */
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
