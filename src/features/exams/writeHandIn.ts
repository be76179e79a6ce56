import { translatorFor } from '../../base/text/language';
import type { Message } from '../../base/text/phrase';
import { currentHost } from '../../host/host';
import { type CliContext, CliRefusal } from '../command/context';
import { localized } from '../command/language';
import type { Move } from '../drills/moves';
import { lastFinishedDrill } from '../drills/results';
import { handedInMoves } from '../drills/storedMoves';
import { type HandInOptions, writeHandIn } from '../labs/commands/handIn';
import { type DrillHandIn, type ExamHandIn, isPlayedDrill, replayedKinds, type Work } from './handIn';
import { loadSitting, saveSitting } from './sitting';
import { drillOf } from './takeExam';

/** `kafka-lab exam hand-in`. It also works before the last task, and includes the commands of a running drill. */
export function handInExam(context: CliContext, { name = currentHost().user.name, out }: HandInOptions): void {
  const sitting = loadSitting(context.home);
  const runningMoves = drillOf(context, sitting)?.record.moves;
  const tasks: Work[] = [];
  for (const [index, asked] of sitting.tasks.entries()) {
    const task = index + 1;
    if (asked.kind === 'drill') {
      const moves = handedInMoves((index === sitting.current ? runningMoves : asked.moves) ?? []);
      if (moves.length > 0) tasks.push({ task, drill: asked.id, seed: asked.seed, level: asked.level, moves });
    } else if (asked.answer !== undefined) tasks.push({ task, answer: asked.choices[asked.answer - 1]!.original });
  }
  const data: ExamHandIn = { name, exam: sitting.exam, tasks };
  const file = writeHandIn(replayedKinds.exam, data, `exam-${sitting.exam}`, out);
  saveSitting(context.home, { ...sitting, isHandedIn: true });
  const translate = translatorFor(sitting.language);
  context.out(
    translate(['Wrote {0}, with {1} of {2} tasks. Give it to your trainer.', file, tasks.length, sitting.tasks.length]),
  );
  for (const note of notesOn(tasks.flatMap((work) => ('moves' in work ? work.moves : []))))
    context.out(translate(note));
}

/** `kafka-lab drill hand-in`: the drill that was finished last in this folder. */
export function handInDrill(context: CliContext, { name = currentHost().user.name, out }: HandInOptions): void {
  const played = lastFinishedDrill(context.home);
  if (!isPlayedDrill(played))
    throw new CliRefusal(['No drill was finished in this folder. End one first: kafka-lab drill finish']);
  const { drill, seed, level } = played;
  const moves = handedInMoves(played.moves);
  const data: DrillHandIn = { name, drill, seed, level, moves, hints: Number(played.hints) || undefined };
  const file = writeHandIn(
    replayedKinds.drill,
    data,
    `drill-${String(played.number)}-seed-${seed}-level-${level}`,
    out,
  );
  context.out(localized(context, ['Wrote {0}, with the seed and your commands. Give it to your trainer.', file]));
  for (const note of notesOn(moves)) context.out(localized(context, note));
}

/** Names what a hand-in contains besides the command lines. */
function notesOn(moves: readonly Move[]): readonly Message[] {
  const notes: Message[] = [];
  const paths = new Set(moves.flatMap(({ files = {} }) => Object.keys(files)));
  if (paths.size > 0)
    notes.push([
      'It also contains what your commands used of these files: {0}. Settings have no passwords or comments.',
      [...paths].join(', '),
    ]);
  if (moves.some(({ input }) => input !== undefined))
    notes.push(['It also contains the input of your commands. Records are stored as you wrote them.']);
  return notes;
}
