/** When a restart is clean, how long a failed shutdown takes, and when a Raft node gives up on its leader. */

/** What a restarted broker finds on its disks, and what the controller has stored about it. */
interface Restart {
  /** The last process wrote the marker of a clean shutdown into every log directory, and no directory was replaced. */
  readonly hasMarkerInEveryDir: boolean;
  readonly hasFailedDir: boolean;
  /** The controller still has the registration whose epoch is in the markers. */
  readonly isRegistered: boolean;
}

/**
 * Whether the controller trusts that a restarted broker has all its records
 * (LogManager.readBrokerEpochFromCleanShutdownFiles, ClusterControlManager.registerBroker).
 */
export function isCleanRestart({ hasMarkerInEveryDir, hasFailedDir, isRegistered }: Restart): boolean {
  return hasMarkerInEveryDir && !hasFailedDir && isRegistered;
}

/** How a broker in ZooKeeper mode repeats its request for a controlled shutdown. */
interface ShutdownAttempts {
  readonly count: number;
  /** The time until an attempt fails. It is 0 if the connection is refused. */
  readonly attemptMs: number;
  readonly backoffMs: number;
  readonly pausesAfterLast: boolean;
}

/** The time (ms) until all attempts have failed (KafkaServer.controlledShutdown). */
export function failedShutdownMs({ count, attemptMs, backoffMs, pausesAfterLast }: ShutdownAttempts): number {
  return count <= 0 ? 0 : count * attemptMs + (pausesAfterLast ? count : count - 1) * backoffMs;
}

/** What decides the Raft state of a node that hears from no leader, or of a leader that hears from no majority. */
interface Silence {
  readonly role: 'leader' | 'follower' | 'observer';
  readonly silentMs: number;
  readonly fetchTimeoutMs: number;
  readonly hasPreVote: boolean;
}

/** A leader resigns after this multiple of the fetch timeout (LeaderState.CHECK_QUORUM_TIMEOUT_FACTOR). */
export const checkQuorumFactor = 1.5;

/** The Raft state of such a node (KafkaRaftClient). A voter tries to get elected. An observer keeps its old leader. */
export function raftStateAfter(silence: Silence): Silence['role'] | 'prospective' | 'candidate' {
  const { role, silentMs, fetchTimeoutMs, hasPreVote } = silence;
  const timeoutMs = role === 'leader' ? fetchTimeoutMs * checkQuorumFactor : fetchTimeoutMs;
  if (role === 'observer' || silentMs < timeoutMs) return role;
  return hasPreVote ? 'prospective' : 'candidate';
}
