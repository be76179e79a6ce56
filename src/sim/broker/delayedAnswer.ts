import { type Failure, failure, noError } from '../../base/protocol/errors';
import type { ApiName } from '../../base/protocol/messages';
import { storeAcknowledgement, type WritePosition, writeStatus } from '../log/confirmation';
import type { ClusterView, Turn } from '../model/turn';
import { DelayedAnswer, type Outcome } from './handler';

// Only sim/broker decides whether a request must wait. The client's side decides how it waits:
// - An ordinary command moves the cluster's clock at once. If it waits for other clients, such as the members of a
//   group, they first get up to one second of real time (commandNetwork.ts).
// - A client of `kafka-lab serve` waits in real time, until the cluster's file changes or its time limit is reached.
// - A command that keeps running (`waitsInRealTime`) checks again after new input or a change of the cluster. A
//   consumer moves a simulated clock only to a timer of its group (sim/coordinators/awaitedTimer).

/**
 * Delays an answer until every item, such as one partition's write, has a result (DelayedOperation).
 * @param outcomeOf returns 'waiting' until the item is done. The first result is kept, even if the leader changes later
 * @param finish creates the response from the outcomes in the order of `items`. An item that timed out has the outcome
 * undefined
 */
export function answerWhenAllDone<A extends ApiName, I, T>(
  turn: Turn,
  items: readonly I[],
  outcomeOf: (view: ClusterView, item: I) => T | 'waiting',
  timeoutMs: number,
  finish: (turn: Turn, outcomes: readonly (T | undefined)[]) => Outcome<A>,
): Outcome<A> {
  const done = new Map<number, T>();
  /** Stores the new results in `done`. Returns whether every item has a result. */
  const collectResults = (view: ClusterView) => {
    items.forEach((item, index) => {
      // For an item that is already done, 'waiting' only keeps the stored result unchanged.
      const outcome = done.has(index) ? 'waiting' : outcomeOf(view, item);
      if (outcome !== 'waiting') done.set(index, outcome as T);
    });
    return done.size === items.length;
  };
  const answer = (laterTurn: Turn) => {
    collectResults(laterTurn);
    return finish(
      laterTurn,
      items.map((_, index) => done.get(index)),
    );
  };
  return collectResults(turn) ? answer(turn) : new DelayedAnswer(collectResults, turn.nowMs + timeoutMs, answer);
}

/**
 * Answers a request once the in-sync replicas have its records (DelayedProduce).
 * @param positions the positions of the request's records, which leaders wrote with acks=all
 * @param timeoutMs how long the broker waits at most
 * @param finish creates the response from the outcomes, in the order of `positions`. An outcome is `noError` if the
 * write is confirmed, REQUEST_TIMED_OUT if it still waited at the timeout, or else the error of the write
 */
export function answerWhenConfirmedByIsr<A extends ApiName>(
  turn: Turn,
  positions: readonly WritePosition[],
  timeoutMs: number,
  finish: (turn: Turn, outcomes: readonly Failure[]) => Outcome<A>,
): Outcome<A> {
  // Writes that need not wait were acknowledged when they were appended.
  const waiting = new Set(positions.filter((position) => writeStatus(turn, position) === 'waiting'));
  return answerWhenAllDone(turn, positions, writeStatus, timeoutMs, (laterTurn, outcomes) => {
    positions.forEach((position, index) => {
      if (outcomes[index] === 'confirmed' && waiting.has(position)) storeAcknowledgement(laterTurn, position);
    });
    return finish(
      laterTurn,
      outcomes.map((outcome) => (outcome === 'confirmed' ? noError : (outcome ?? failure('REQUEST_TIMED_OUT')))),
    );
  });
}
