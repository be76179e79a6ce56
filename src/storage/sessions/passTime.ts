import type { Waiting } from '../../base/waiting';
import { pollUntil } from '../../host/process/pollUntil';
import type { ClusterSession } from './clusterSession';

/** The consumers have finished reacting if the cluster's file has not changed for this many ms of real time. */
const quietMs = 150;
/** The longest wait for consumers, in ms of real time. */
const maxWaitMs = 1500;
/** Consumers can act in each pause. This many pauses are enough to rejoin a group and to commit. */
const maxPauses = 4;
/** The minimum cluster time between two pauses, ms. A consumer has nothing to do in a shorter time. */
const minStepMs = 3000;

/**
 * Moves the cluster's clock by this time (ms). If consumers run in other processes, the clock moves in steps. In the
 * pause after each step the consumers can act, for example commit what they have read.
 * @throws LimitReached if the clock would move past the year 9999
 */
export function* passTime(session: ClusterSession, ms: number, wallClock: () => number): Waiting<void> {
  const pauses = hasOutsideClients(session) ? Math.min(maxPauses, Math.max(1, Math.floor(ms / minStepMs))) : 1;
  for (let pause = 1; pause <= pauses; pause++) {
    yield* session.waits.sleep(Math.floor((ms * pause) / pauses) - Math.floor((ms * (pause - 1)) / pauses));
    waitForClients(session, wallClock);
  }
}

/** Waits until consumers in other processes have reacted to the new time. */
export function waitForClients(session: ClusterSession, wallClock: () => number): void {
  if (!hasOutsideClients(session)) return;
  // `changes.count` grows with every change of the cluster's file.
  let [count, changedMs] = [session.changes.count, wallClock()];
  const areQuiet = () => {
    if (session.changes.count !== count) [count, changedMs] = [session.changes.count, wallClock()];
    return wallClock() - changedMs >= quietMs;
  };
  pollUntil(areQuiet, maxWaitMs, wallClock);
}

function hasOutsideClients(session: ClusterSession): boolean {
  return session.read(() => session.runningMembers.hasOtherProcess) && !session.waits.areClientsInScript;
}
