import { groupBy } from '../../../../base/protocol/perTopic';
import { padEnd, wrapLine } from '../../../../base/text/columns';
import { printEnvelope } from '../../../../base/text/envelope';
import { fixedCommand } from '../../../../base/text/phrase';
import type { CliContext } from '../../../common/command/context';
import { printHintLine } from '../../../common/command/hints/hint';
import { localized, userLanguage } from '../../../common/command/language';
import type { FormatOption } from '../../../common/command/printing/output';
import { cardKeyOf, exercisesNamed } from '../format/catalog';
import { textsIn } from '../format/exercise';
import { readPractice } from '../round/practiceFile';
import { dueExerciseCount, stateOf } from '../round/schedule';
import { repetitionText } from './printer';

/** `kafka-lab practice list` */
export function listExercises(context: CliContext, names: readonly string[], { format }: FormatOption): void {
  const [{ cards }, nowMs, language] = [readPractice(context.home), context.wallClock(), userLanguage(context)];
  const rows = exercisesNamed(context.packageFolder, names).map((file) => {
    const { id, subject, exercise } = file;
    const { level, profiles } = exercise;
    const card = cards.find(({ key }) => key === cardKeyOf(file));
    const { title } = textsIn(exercise, language);
    return { id, subject, title, level, profiles, state: stateOf(card, nowMs), dueMs: card?.dueMs ?? null };
  });
  if (format === 'json') return printEnvelope(context.print, 'practice-list', rows);
  const idColumns = Math.max(...rows.map(({ id }) => id.length));
  for (const [subject, own] of groupBy(rows, (row) => row.subject)) {
    context.out(subject);
    for (const { id, title, state, dueMs } of own.toSorted((one, other) => one.level - other.level)) {
      const when = state === 'new' ? '' : ` (${localized(context, repetitionText(dueMs, nowMs))})`;
      for (const line of wrapLine(`  ${padEnd(id, idColumns)}  ${title}${when}`, context.columns || Infinity))
        context.out(line);
    }
  }
  const count = (wanted: string) => rows.filter(({ state }) => state === wanted).length;
  const sentence = 'Due: {0}, new: {1}, learned: {2}. Begin a round, also for a subject: {3}';
  const command = fixedCommand`kafka-lab practice`;
  context.out(localized(context, [sentence, count('due'), count('new'), count('learned'), command]));
}

/** `lab review` has the same schedule, so it reminds the learner of practice. */
export function mentionDueExercises(context: CliContext): void {
  const count = dueExerciseCount(context);
  if (count > 0)
    printHintLine(
      context.streams,
      localized(context, ['Exercises that are due: {0}. Repeat them: {1}', count, fixedCommand`kafka-lab practice`]),
    );
}
