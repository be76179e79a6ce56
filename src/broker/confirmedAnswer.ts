import { acknowledge, confirmationOf, type WritePosition } from '../log/confirmation';
import type { Turn } from '../model/turn';
import { type Failure, failure, noError } from '../protocol/errors';
import type { ApiName } from '../protocol/messages';
import type { Outcome } from './handler';
import { onceAllAreDone } from './heldAnswer';

/**
 * Answers a request once the in-sync replicas have its records (DelayedProduce).
 * @param places the positions of the request's records, which leaders wrote with acks=all
 * @param timeoutMs how long the broker waits at most
 * @param finish creates the response from the result of each write, in the order of `places`: `noError` if confirmed,
 * REQUEST_TIMED_OUT after the timeout
 */
export function onceConfirmed<A extends ApiName>(
  turn: Turn,
  places: readonly WritePosition[],
  timeoutMs: number,
  finish: (turn: Turn, outcomes: readonly Failure[]) => Outcome<A>,
): Outcome<A> {
  // If a write was confirmed immediately, the code that appended it has already stored the acknowledgement.
  const waiting = new Set(places.filter((place) => confirmationOf(turn, place) === 'waiting'));
  return onceAllAreDone(turn, places, confirmationOf, timeoutMs, (laterTurn, outcomes) => {
    places.forEach((place, index) => {
      if (outcomes[index] === 'confirmed' && waiting.has(place)) acknowledge(laterTurn, place);
    });
    return finish(
      laterTurn,
      outcomes.map((outcome) => (outcome === 'confirmed' ? noError : (outcome ?? failure('REQUEST_TIMED_OUT')))),
    );
  });
}
