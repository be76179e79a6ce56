import { compareTexts } from '../../../base/compareTexts';
import { thisRelease } from '../../../base/oldEffects';
import { translatorFor } from '../../../base/text/language';
import { fixedCommand, type Message } from '../../../base/text/phrase';
import type { CallReader } from '../../../base/typedCall';
import { startedLabIds } from '../../../storage/locations/clusterPaths';
import { hasSitting } from '../../../storage/locations/drillFolder';
import { labName } from '../../common/activity/lab';
import { type CliContext, CliRefusal } from '../../common/command/context';
import { withOtherFolders } from '../../common/command/hints/noCluster';
import { localized } from '../../common/command/language';
import { printWrapped } from '../../common/command/printing/output';
import type { RunningDrill } from '../drills/playing/runningDrill';
import { handedInMoves } from '../drills/playing/storedMoves';
import { finishedDrills, lastFinishedDrill } from '../drills/scoring/results';
import { warnOfDamagedLabs } from '../labs/attempt/damagedFiles';
import { LabAttempt } from '../labs/attempt/labAttempt';
import { bestOutcome } from '../labs/attempt/score';
import { type HandInOptions, labHandIn, learnerName, writeHandIn } from '../labs/commands/handIn';
import { bundleKind, handInKind } from '../labs/handIns/handIn';
import type { PracticeState } from '../labs/handIns/practiceState';
import { hintAtOtherWork } from '../learn/workElsewhere';
import { type DrillHandIn, type ExamHandIn, isPlayedDrill, type PlayedDrill, replayedKinds, type Work } from './handIn';
import { loadSitting, type Sitting } from './sitting';
import { drillOf, markHandedIn } from './takeExam';

/** `kafka-lab exam hand-in`. It also works before the last task, and then ends a running drill. */
export async function handInExam(context: CliContext, options: HandInOptions): Promise<void> {
  const sitting = loadSitting(context.home);
  const data = examHandIn(sitting, await learnerName(context, options), drillOf(context, sitting), context.readCall);
  // The file of an earlier sitting must stay.
  const repeats = sitting.earlier?.filter(({ exam }) => exam === sitting.exam).length ?? 0;
  const subject = `exam-${sitting.exam}${repeats > 0 ? `-${repeats + 1}` : ''}`;
  const file = writeHandIn(context, replayedKinds.exam, data, subject, options.out);
  markHandedIn(context, sitting);
  const translate = translatorFor(sitting.language);
  const counts = [data.tasks.length, sitting.tasks.length] as const;
  context.out(translate(['Wrote {0}, with {1} of {2} tasks. Give it to your trainer.', file, ...counts]));
  for (const note of notesOn(data.tasks)) context.out(translate(note));
}

/** `kafka-lab drill hand-in`: the drill that was finished last in this folder. */
export async function handInDrill(context: CliContext, options: HandInOptions): Promise<void> {
  const played = lastFinishedDrill(context.home);
  if (!isPlayedDrill(played) && hasSitting(context.home) && drillOf(context, loadSitting(context.home)))
    throw new CliRefusal([
      'This drill belongs to an exam. Hand in the whole exam: {0}',
      fixedCommand`kafka-lab exam hand-in`,
    ]);
  if (!isPlayedDrill(played))
    throw new CliRefusal([
      'No drill was finished in this folder. End one first: {0}',
      fixedCommand`kafka-lab drill finish`,
    ]);
  const data = drillHandIn(played, await learnerName(context, options), context.readCall);
  const subject = `drill-${String(played.number)}-seed-${data.seed}-level-${data.level}`;
  const file = writeHandIn(context, replayedKinds.drill, data, subject, options.out);
  context.out(localized(context, ['Wrote {0}, with the seed and your commands. Give it to your trainer.', file]));
  for (const note of notesOn([data])) context.out(localized(context, note));
}

/** `kafka-lab lab hand-in --all`: the labs, practice, the finished drills and the exams of this folder in one file. */
export async function handInAll(
  context: CliContext,
  options: HandInOptions,
  practice: PracticeState | undefined,
): Promise<void> {
  const { home } = context;
  const labs = startedLabIds(home).flatMap((id) => LabAttempt.find(context, home, id) ?? []);
  warnOfDamagedLabs(context);
  hintAtOtherWork(context);
  const playedDrills = finishedDrills(home).filter(isPlayedDrill);
  const sitting = hasSitting(home) ? loadSitting(home) : undefined;
  if (labs.length + playedDrills.length === 0 && !sitting && !practice)
    throw new CliRefusal(withOtherFolders(context, ['This folder has no lab, finished drill or exam to hand in']));
  const name = await learnerName(context, options);
  const drills = playedDrills.map((played) => drillHandIn(played, name, context.readCall));
  const earlierExams = (sitting?.earlier ?? []).map((each) => examHandIn(each, name, undefined, context.readCall));
  const exams = sitting
    ? [...earlierExams, examHandIn(sitting, name, drillOf(context, sitting), context.readCall)]
    : [];
  const handIns = [
    ...labs.map((attempt) => ({ kind: handInKind, data: labHandIn(attempt, name) })),
    ...drills.map((data) => ({ kind: replayedKinds.drill, data })),
    ...exams.map((data) => ({ kind: replayedKinds.exam, data })),
  ];
  const bundle = { name, handIns, practice };
  const file = writeHandIn(context, bundleKind, bundle, 'all', options.out);
  if (sitting) markHandedIn(context, sitting);
  printWrapped(context, [
    'Wrote {0} (labs: {1}, drills: {2}, exams: {3}). It contains your answers and commands. Give it to your trainer.',
    file,
    labs.length,
    drills.length,
    exams.length,
  ]);
  for (const line of labLists(labs)) printWrapped(context, line);
  for (const note of notesOn([...drills, ...exams.flatMap(({ tasks }) => tasks)])) printWrapped(context, note);
}

/** Names the labs of a file, so that the learner notices a missing one while the trainer is still there. */
function labLists(labs: readonly LabAttempt[]): readonly Message[] {
  const namesOf = (attempts: readonly LabAttempt[]): string =>
    attempts
      .map(({ progress }) => labName(progress.id))
      .sort((one, other) => Number(one) - Number(other) || compareTexts(one, other))
      .join(', ');
  const lists: readonly Message[] = [
    ['Finished labs in the file: {0}', namesOf(labs.filter(({ progress }) => bestOutcome(progress)))],
    ['Unfinished labs in the file: {0}', namesOf(labs.filter(({ progress }) => !bestOutcome(progress)))],
  ];
  return lists.filter(([, names]) => names !== '');
}

function examHandIn(
  sitting: Sitting,
  name: string,
  running: RunningDrill | undefined,
  readCall: CallReader,
): ExamHandIn {
  const tasks: Work[] = [];
  for (const [index, asked] of sitting.tasks.entries()) {
    const task = index + 1;
    if (asked.kind === 'drill') {
      const { id: drill, seed, level } = asked;
      const { moves = [], release } = (index === sitting.current && running?.record) || asked;
      if (moves.length > 0) tasks.push({ task, drill, seed, level, moves: handedInMoves(moves, readCall), release });
    } else if (asked.answer !== undefined) tasks.push({ task, answer: asked.choices[asked.answer - 1]!.original });
  }
  return { name, exam: sitting.exam, tasks, release: thisRelease };
}

function drillHandIn(
  played: PlayedDrill & { readonly hints?: unknown },
  name: string,
  readCall: CallReader,
): DrillHandIn {
  const { drill, seed, level, release } = played;
  const hints = Number(played.hints) || undefined;
  return { name, drill, seed, level, moves: handedInMoves(played.moves, readCall), hints, release };
}

/** Names what a hand-in contains besides the command lines. */
function notesOn(works: readonly (Work | DrillHandIn)[]): readonly Message[] {
  const moves = works.flatMap((work) => ('moves' in work ? work.moves : []));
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
