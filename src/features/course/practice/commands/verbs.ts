import { unlessFailed } from '../../../../base/unlessFailed';
import { setActiveLab } from '../../../../storage/locations/clusterPaths';
import { isPractising } from '../../../../storage/locations/practiceFolder';
import { CheckFailed, type CliContext, CliRefusal } from '../../../common/command/context';
import type { FormatOption } from '../../../common/command/output';
import { lastHint, Round } from '../round/round';
import type { Verdict } from '../verdict/verdict';
import { RoundPrinter } from './printer';

// What a learner does in a round, besides Kafka's commands.

type Verb = (context: CliContext, options: FormatOption, words?: readonly string[]) => Promise<void>;

/** An action returns its verdict, if it has one. The command fails unless that is `right`. */
function verb(
  act: (round: Round, printer: RoundPrinter, words: readonly string[]) => Promise<Verdict | undefined>,
): Verb {
  return async (context, { format }, words = []) => {
    const round = Round.active(context);
    const printer = await RoundPrinter.of(context, round, format);
    const verdict = await act(round, printer, words);
    printer.printData(verdict);
    if (verdict && verdict.kind !== 'right') throw new CheckFailed();
  };
}

/** Shows the next exercise, or the end of the round. */
export async function goOn(round: Round, printer: RoundPrinter): Promise<void> {
  if (await round.goOn()) return printer.printExercise();
  printer.printSummary();
  printer.print(['Another round: kafka-lab practice']);
}

function judge(round: Round, printer: RoundPrinter, answer?: string): Verdict {
  const verdict = round.judge(answer);
  const lacksAnswer = verdict.kind === 'open' && !verdict.reason && round.exercise.answer;
  if (lacksAnswer) printer.print(['Answer: {0}', `${printer.verb('answer')} VALUE`]);
  else printer.printVerdict(verdict);
  // A prompt goes on by itself.
  if (verdict.kind === 'right' && !printer.hasShortWords) printer.print(['Then: {0}', printer.verb('next')]);
  return verdict;
}

export const status = verb(async (_, printer) => void printer.printExercise());

export const check = verb(async (round, printer) => judge(round, printer));

export const answer = verb(async (round, printer, words) => {
  if (!round.exercise.answer) throw new CliRefusal(['This exercise asks for a change, not for an answer']);
  return judge(round, printer, words.join(' ') || undefined);
});

export const hint = verb(async (round, printer) => {
  round.takeHints(1);
  printer.printHint();
});

export const solution = verb(async (round, printer) => {
  round.takeHints(lastHint);
  printer.printHint();
});

export const next = verb(async (round, printer) => {
  const wasDone = round.item.isDone;
  const verdict = round.judge();
  if (!wasDone) printer.printVerdict(verdict);
  if (verdict.kind === 'right') await goOn(round, printer);
  else printer.print(['To go on without it: {0}', printer.verb('skip')]);
  return verdict;
});

export const skip = verb(async (round, printer) => {
  // A skip must also lead out of a cluster that cannot be read.
  if (unlessFailed(() => round.judge().kind) !== 'right') {
    printer.print(['Skipped. It returns with other values.']);
    printer.printSolution();
  }
  await goOn(round, printer);
});

export const reset = verb(async (round, printer) => {
  await round.prepare();
  printer.printExercise();
});

const leave = verb(async (round, printer) => {
  round.leave();
  printer.printSummary();
  printer.print(['You have left the round. To go on with it: kafka-lab practice']);
});

export const quit: Verb = async (context, options) => {
  const isDamaged = isPractising() && !unlessFailed(() => Round.find(context));
  if (isDamaged) setActiveLab(context.home, undefined);
  else await leave(context, options);
};
