import { optionValue } from '../../../../base/typedCall';
import { succeeds } from '../../../../base/unlessFailed';
import { RefusedOperation } from '../../../../sim/operations/operation';
import {
  downBrokerIds,
  type RestartSteps,
  requireRestartable,
  restartInTurn,
} from '../../../../sim/operations/restart';
import { readRestart, restartCalls } from '../../../common/command/arguments/restartCall';
import { type CliContext, CliExit } from '../../../common/command/context';
import { localized } from '../../../common/command/language';
import { RunningDrill } from './runningDrill';

/** Runs a command as one move, and returns its exit code. */
type MakeMove = (words: readonly string[]) => Promise<number>;

/**
 * Makes the moves that `broker restart` and `broker start --all` stand for, so that they get the same score.
 * @returns the exit code. Undefined for another command, and for one that is refused before it changes anything
 */
export async function runShortForm(
  context: CliContext,
  words: readonly string[],
  makeMove: MakeMove,
): Promise<number | undefined> {
  if (words[0] !== 'kafka-lab') return undefined;
  const read: RestartSteps['read'] = (action) => RunningDrill.load(context).play.read(action);
  const call = context.readCall(words);
  if (call?.action === 'kafka-lab broker start' && optionValue(call, 'all') !== undefined && !call.subject) {
    const ids = read(downBrokerIds).map(String);
    return ids.length > 0 ? makeMove(words.flatMap((word) => (word === '--all' ? ids : word))) : undefined;
  }
  const restart = readRestart(words, context.readCall);
  if (!restart) return undefined;
  const { play } = RunningDrill.load(context);
  const check = () => play.withSession((session) => requireRestartable(session, restart.ids, restart.brokerConfig));
  if (!succeeds(check, RefusedOperation)) return undefined;
  const run = async (step: readonly string[]) => {
    const exitCode = await makeMove(step);
    if (exitCode !== 0) throw new CliExit(exitCode);
  };
  try {
    const problem = await restartInTurn(restart.ids, {
      read,
      stop: (id) => run(restartCalls(restart, id).stop),
      start: (id) => run(restartCalls(restart, id).start),
      wait: (ms) => run(['kafka-lab', 'clock', 'advance', `${ms}ms`]),
      causeOfAbsence: async () => undefined,
    });
    if (problem) context.err(localized(context, problem));
    return problem ? 1 : 0;
  } catch (error) {
    if (error instanceof CliExit) return error.exitCode;
    throw error;
  }
}
