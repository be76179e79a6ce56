import type { Message } from '../../../base/text/phrase';
import { shellLine } from '../../../base/text/shell';
import { escapeControls } from '../../../base/text/visible';
import { unlessFailed } from '../../../base/unlessFailed';
import { latestLab, type Progress } from '../../../storage/files/labProgress';
import { practiceLabId } from '../../../storage/locations/practiceFolder';
import { activityIn } from '../../common/activity/current';
import { labName } from '../../common/activity/lab';
import type { CliContext } from '../../common/command/context';
import { firstDrill } from '../drills/format/firstDrill';
import { pastResults } from '../drills/scoring/results';
import { LabAttempt } from '../labs/attempt/labAttempt';
import { dueCards } from '../labs/attempt/review';
import { isCompleted, outcomeOf } from '../labs/attempt/score';
import { type CourseLab, startCommand } from '../labs/catalog/course';
import { type ListedLab, withLabProgress } from '../labs/catalog/listedLab';
import { exercisesNamed } from '../practice/format/catalog';
import { type Card, readPractice } from '../practice/round/practiceFile';
import { roundLength, stateOf } from '../practice/round/schedule';
import { hasOnlyOlderLeft, owedExercises } from './owedExercises';

/** Something that the learner can do next. */
export interface Offer {
  readonly kind: 'lab' | 'review' | 'practice' | 'drill' | 'exam';
  readonly title: Message;
  /** A command of kafka-lab, without quotes. */
  readonly command: string;
  /** The learner has begun it. */
  readonly isUnfinished?: boolean;
  /** The learner has finished this lab before. */
  readonly isRepeated?: boolean;
  /** The ids of the exercises that the learner no longer owes after skipping it. */
  readonly owedIds?: readonly string[];
}

export interface CoursePlan {
  readonly labs: readonly ListedLab[];
  readonly progress: {
    readonly coreLabs: number;
    readonly coreLabsDone: number;
    readonly labsDone: number;
    readonly questionsDue: number;
    readonly exercisesDue: number;
    readonly drillsFinished: number;
    readonly exercisesUnplayed: number;
    /** The learner has finished or skipped each core lab. */
    readonly isAtEndOfCorePath: boolean;
  };
  /** The next thing, and then those for a learner who skips it. It is never empty. */
  readonly offers: readonly Offer[];
  /** A round with the exercises of finished labs that the learner has not played. */
  readonly catchUp: Offer | undefined;
}

export const anyRound: Offer = { kind: 'practice', title: ['Practise the commands'], command: 'kafka-lab practice' };
const unfinishedRound: Offer = { ...anyRound, title: ['Continue the round'], isUnfinished: true };
export const anyDrill: Offer = { kind: 'drill', title: ['Start a random drill'], command: 'kafka-lab drill start' };
export const firstDrillOffer: Offer = {
  kind: 'drill',
  title: ['Start your first drill: find the cause of an incident'],
  command: shellLine`kafka-lab drill start ${firstDrill.name}`,
};

/** A text that the prompt and the menu offer. It is no work, so it is never the `next` of a plan. */
export type Reading = Pick<Offer, 'title' | 'command'>;

export const summaryReading: Reading = {
  title: ['See what you can do now, and what you have missed'],
  command: 'kafka-lab learn --summary',
};
export const realClusterReading: Reading = {
  title: ['Read the guide for real clusters'],
  command: 'kafka-lab learn --real-cluster',
};

/** Where the learner is in the course, and what comes next. It is calculated from the files of their work. */
export function coursePlan(context: CliContext, course: readonly CourseLab[]): CoursePlan {
  const { home } = context;
  const labs = withLabProgress(context, course);
  const latestProgress = latestLab(home);
  const latestId = latestProgress?.id;
  const latestAt = labs.findIndex(({ lab }) => lab.front.id === latestId);
  const latest = labs[latestAt];
  const onwards = [...labs.slice(latestAt + 1), ...labs.slice(0, latestAt + 1)];
  const isOpen = ({ state }: ListedLab) => state === 'new' || state === 'begun';
  const core = onwards.filter(({ lab }) => lab.isCore);
  const others = (latest?.lab.isCore ? labs : onwards).filter(({ lab }) => !lab.isCore);

  const practice = unlessFailed(() => readPractice(home));
  const dueIds = dueExercises(context, practice?.cards ?? []);
  const owed = owedExercises(home, labs, latest, practice?.cards ?? []);
  const round = practice?.round;
  const isInRound = activityIn(home).clusterId === practiceLabId;
  const roundComesFirst = round !== undefined && (isInRound || !hasOnlyOlderLeft(round, owed));
  // A new round would replace the unfinished one.
  const roundOf = (ids: readonly string[], title: Message): Offer | undefined =>
    ids.length > 0 && !roundComesFirst
      ? { ...anyRound, title, command: [anyRound.command, ...ids.slice(0, roundLength)].join(' ') }
      : undefined;
  const owedRoundOf = (ids: readonly string[], title: Message): Offer | undefined => {
    const offer = roundOf(ids, title);
    return offer && { ...offer, owedIds: ids.slice(0, roundLength) };
  };
  const catchUpTitle: Message = ['Practise the exercises that you have not played'];
  const practiseLatest =
    owed.older.length > 0 ? 'Practise what lab {0} and earlier labs have taught' : 'Practise what lab {0} has taught';

  const progress = {
    coreLabs: core.length,
    coreLabsDone: core.filter(({ state }) => state === 'done').length,
    labsDone: labs.filter(({ state }) => state === 'done').length,
    questionsDue: labs.flatMap((each) => dueCards(each.progress, context.wallClock())).length,
    exercisesDue: dueIds.length,
    drillsFinished: pastResults(context).length,
    exercisesUnplayed: owed.unplayed.length,
    isAtEndOfCorePath: !core.some(isOpen),
  };
  const candidates: readonly (Offer | false | undefined)[] = [
    activeOffer(context, labs),
    roundComesFirst && unfinishedRound,
    latest?.progress?.finishedMs === null &&
      !isOnlyReread(latest.progress) && { ...labOffer(latest), isUnfinished: true },
    !latest && latestProgress && offerOfSentLab(home, latestProgress),
    progress.questionsDue > 0 && {
      kind: 'review',
      title: ['Review the missed questions'],
      command: 'kafka-lab lab review',
    },
    roundOf(dueIds, ['Repeat the exercises that are due']),
    // Older exercises only join this round, so they never come between the learner and a lab.
    owed.ofLatestLab.length > 0 && owedRoundOf([...owed.ofLatestLab, ...owed.older], [practiseLatest, nameOf(latest!)]),
    ...core.filter(isOpen).map(labOffer),
    progress.drillsFinished === 0 && firstDrillOffer,
    ...others.filter(isOpen).map(labOffer),
    ...onwards.filter(({ state }) => state === 'skipped').map(labOffer),
    owedRoundOf(owed.older, catchUpTitle),
    anyDrill,
  ];
  const catchUp = roundComesFirst && owed.unplayed.length > 0 ? unfinishedRound : roundOf(owed.unplayed, catchUpTitle);
  return { labs, progress, catchUp, offers: candidates.flatMap((offer) => offer || []) };
}

export const nameOf = ({ lab }: ListedLab): string => String(lab.number ?? lab.front.id);

function labOffer(listed: ListedLab): Offer {
  const { lab, progress } = listed;
  const sentence = progress?.finishedMs === null ? 'Continue lab {0}: {1}' : 'Start lab {0}: {1}';
  return {
    kind: 'lab',
    title: [sentence, nameOf(listed), escapeControls(lab.front.title)],
    command: startCommand(lab),
    ...(listed.state === 'done' && { isRepeated: true }),
  };
}

/** A trainer's lab that was started by its file is in no list, so only this offer leads back to it. */
function offerOfSentLab(home: string, progress: Progress): Offer | undefined {
  const { id, title, finishedMs } = progress;
  if (finishedMs !== null || isOnlyReread(progress) || activityIn(home).labId === id) return undefined;
  return {
    kind: 'lab',
    title: ['Continue lab {0}: {1}', id, escapeControls(title)],
    command: shellLine`kafka-lab lab start ${id}`,
    isUnfinished: true,
  };
}

/** The learner has finished the lab, and has only gone back in it, or has opened it again without doing a step. */
function isOnlyReread(progress: Progress): boolean {
  return isCompleted(progress) || (progress.hasFinished === true && outcomeOf(progress).stepsDone === 0);
}

/** The exam, drill or lab that the learner is in. */
function activeOffer(context: CliContext, labs: readonly ListedLab[]): Offer | undefined {
  const activity = activityIn(context.home);
  if (!activity.isUnfinished()) return undefined;
  const shown = { command: shellLine`kafka-lab ${activity.verbs().goal!.split(' ')}`, isUnfinished: true };
  const kind = activity.assessment?.();
  if (kind) return { ...shown, kind, title: [kind === 'exam' ? 'Continue the exam' : 'Continue the drill'] };
  const attempt = activity.labId && LabAttempt.find(context, context.home, activity.labId);
  if (!attempt || isOnlyReread(attempt.progress)) return undefined;
  const { step, lab, progress } = attempt;
  const { title } = labs.find(({ isActive }) => isActive)?.lab.front ?? lab.frontMatter;
  return {
    ...shown,
    kind: 'lab',
    ...(progress.hasFinished && { isRepeated: true }),
    title: [
      'Lab {0}, step {1} of {2}: {3}',
      labName(progress.id),
      step.number,
      lab.steps.length,
      escapeControls(title),
    ],
  };
}

/** The ids of the built-in exercises that are due, the oldest first. */
function dueExercises({ packageFolder, wallClock }: CliContext, cards: readonly Card[]): readonly string[] {
  const due = cards
    .filter((card) => stateOf(card, wallClock()) === 'due')
    .sort((one, other) => one.dueMs! - other.dueMs!);
  const known = due.length > 0 ? exercisesNamed(packageFolder, []).map(({ id }) => id) : [];
  return due.map(({ key }) => key).filter((key) => known.includes(key));
}

export function progressSentences({ progress }: CoursePlan): readonly Message[] {
  const sentences: Message[] = [['Core path: {0} of {1} labs.', progress.coreLabsDone, progress.coreLabs]];
  if (progress.questionsDue > 0) sentences.push(['Questions due: {0}.', progress.questionsDue]);
  if (progress.exercisesDue > 0) sentences.push(['Exercises due: {0}.', progress.exercisesDue]);
  return sentences;
}
