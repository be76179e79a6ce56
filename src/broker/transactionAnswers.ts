import { type JoinProblems, joinTransaction, type TransactionalWrite } from '../coordinators/joinTransaction';
import { AfterReplication, type Answer, isFailure } from '../coordinators/transactionStates';
import type { Turn } from '../model/turn';
import type { ErrorCode, Failure } from '../protocol/errors';
import type { ApiName, Response } from '../protocol/messages';
import { Held, type Outcome } from './handler';

/** Answers once the coordinators have replicated the requested changes. The results have the order of `answers`. */
export function respondToAll<A extends ApiName, T>(
  answers: readonly Answer<T>[],
  respond: (outcomes: readonly (T | Failure)[]) => Response<A>,
): Outcome<A> {
  const later = answers.filter((answer) => answer instanceof AfterReplication);
  if (later.length === 0) return respond(answers as readonly (T | Failure)[]);
  return new Held(
    (view) => later.every((answer) => answer.isReady(view)),
    Math.max(...later.map(({ untilMs }) => untilMs)),
    (turn) => respond(answers.map((answer) => (answer instanceof AfterReplication ? answer.finish(turn) : answer))),
  );
}

/** Like `respondToAll`, for a single answer. */
export function respondTo<A extends ApiName, T>(
  answer: Answer<T>,
  respond: (outcome: T | Failure) => Response<A>,
): Outcome<A> {
  return respondToAll<A, T>([answer], ([outcome]) => respond(outcome!));
}

/** The error of an outcome, NONE without one. */
export function errorOf(outcome: unknown): ErrorCode {
  return isFailure(outcome) ? outcome.errorCode : 'NONE';
}

/** Earlier clients do not know PRODUCER_FENCED (90) and get INVALID_PRODUCER_EPOCH (47) instead. */
export function asClientsKnowIt(errorCode: ErrorCode, apiVersion: number, firstKnowing: number): ErrorCode {
  return errorCode === 'PRODUCER_FENCED' && apiVersion < firstKnowing ? 'INVALID_PRODUCER_EPOCH' : errorCode;
}

/** Continues a write once its partitions belong to the transaction, or the coordinator has refused them. */
export function onceJoined<A extends ApiName>(
  turn: Turn,
  write: TransactionalWrite,
  then: (turn: Turn, problemOf: JoinProblems) => Outcome<A>,
): Outcome<A> {
  const goOn = (now: Turn, outcome: JoinProblems | Failure) => then(now, isFailure(outcome) ? () => outcome : outcome);
  const answer = joinTransaction(turn, write);
  if (!(answer instanceof AfterReplication)) return goOn(turn, answer);
  return new Held(answer.isReady, answer.untilMs, (later) => goOn(later, answer.finish(later)));
}
