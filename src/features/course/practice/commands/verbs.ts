import { fixedCommand } from '../../../../base/text/phrase';
import { unlessFailed } from '../../../../base/unlessFailed';
import { setActiveLab } from '../../../../storage/locations/clusterPaths';
import { isPractising } from '../../../../storage/locations/practiceFolder';
import { activityIn } from '../../../common/activity/current';
import { labName } from '../../../common/activity/lab';
import { CheckFailed, type CliContext, CliRefusal } from '../../../common/command/context';
import { announceCluster } from '../../../common/command/hints/clusterSwitch';
import { printHintLine } from '../../../common/command/hints/hint';
import { isAtCoursePrompt } from '../../../common/command/hints/shellOffer';
import { localized } from '../../../common/command/language';
import type { FormatOption } from '../../../common/command/printing/output';
import { lastHint, Round } from '../round/round';
import { readAnswer } from '../verdict/answer';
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
    if (!isPractising()) hintAtReturn(context);
    if (verdict && verdict.kind !== 'right') throw new CheckFailed();
  };
}

function hintAtReturn(context: CliContext): void {
  const activity = activityIn(context.home);
  if (activity.labId === undefined || !activity.isUnfinished()) announceCluster(context);
  else
    printHintLine(
      context.streams,
      localized(context, [
        'you are back in lab {0}. Show its step: {1}',
        labName(activity.labId),
        fixedCommand`kafka-lab lab`,
      ]),
    );
}

/** Shows the next exercise, or the end of the round. */
async function goOn(round: Round, printer: RoundPrinter): Promise<void> {
  if (await round.goOn()) return printer.printExercise();
  printer.printSummary();
  printer.printEndOfAll();
  if (!isAtCoursePrompt()) printer.print(['Another round: {0}', fixedCommand`kafka-lab practice`]);
}

function judge(round: Round, printer: RoundPrinter, answer?: string): Verdict {
  // The learner may have changed the cluster since the verdict, so it is not repeated.
  if (round.isSolved && printer.waits) {
    printer.printWayOn();
    return { kind: 'right' };
  }
  if (answer !== undefined && !round.isSolved && readAnswer(answer, round.exercise) === 'unclear') {
    const reason = [
      'That answer is unclear, and does not count. Give only the value that the question asks for.',
    ] as const;
    printer.print(reason);
    return { kind: 'open', reason };
  }
  const verdict = round.judge(answer);
  const lacksAnswer = verdict.kind === 'open' && !verdict.reason && round.exercise.answer;
  if (lacksAnswer) printer.print(['Answer: {0}', `${printer.verb('answer')} VALUE`]);
  else printer.printVerdict(verdict);
  if (verdict.kind === 'right') printer.printWayOn();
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
  if (round.item.isFreeTry) return void (await goOn(round, printer));
  const wasDone = round.item.isDone;
  const verdict = round.judge();
  if (!wasDone) printer.printVerdict(verdict);
  if (verdict.kind === 'right') await goOn(round, printer);
  else printer.print(['To go on without it: {0}', printer.verb('skip')]);
  return verdict;
});

export const skip = verb(async (round, printer) => {
  // A skip must also lead out of a cluster that cannot be read.
  const isSkipped = !round.item.isDone && unlessFailed(() => round.judge().kind) !== 'right';
  if (isSkipped) printer.printSkipped();
  if (isSkipped && printer.waits) {
    round.beginFreeTry();
    printer.printWayOn();
  } else await goOn(round, printer);
});

export const reset = verb(async (round, printer) => {
  await round.prepare();
  if (round.item.isDone && printer.waits) round.beginFreeTry();
  printer.printExercise();
});

const leave = verb(async (round, printer) => {
  if (round.isLast && round.item.isDone && printer.waits) return void (await goOn(round, printer));
  round.leave();
  printer.printSummary();
  printer.print(['You have left the round. To go on with it: {0}', fixedCommand`kafka-lab practice`]);
});

export const quit: Verb = async (context, options) => {
  const isDamaged = isPractising() && !unlessFailed(() => Round.find(context));
  if (isDamaged) setActiveLab(context.home, undefined);
  else await leave(context, options);
};
