import type { Message } from '../../../base/text/phrase';
import { escapeControls } from '../../../base/text/visible';
import { unlessFailed } from '../../../base/unlessFailed';
import { latestLab } from '../../../storage/files/labProgress';
import { activityIn } from '../../common/activity/current';
import { labName } from '../../common/activity/lab';
import type { CliContext } from '../../common/command/context';
import { firstDrill } from '../drills/format/firstDrill';
import { pastResults } from '../drills/scoring/results';
import { LabAttempt } from '../labs/attempt/labAttempt';
import { dueCards } from '../labs/attempt/review';
import { type CourseLab, startCommand } from '../labs/catalog/course';
import { type ListedLab, withLabProgress } from '../labs/catalog/listedLab';
import { exercisesNamed } from '../practice/format/catalog';
import { type Card, readPractice } from '../practice/round/practiceFile';
import { roundLength, stateOf } from '../practice/round/schedule';

/** Something that the learner can do next. */
export interface Offer {
  readonly kind: 'lab' | 'review' | 'practice' | 'drill' | 'exam';
  readonly title: Message;
  /** A command of kafka-lab, without quotes. */
  readonly command: string;
  /** The learner has begun it. */
  readonly isUnfinished?: boolean;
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
  };
  /** The next thing, and then those for a learner who skips it. It is never empty. */
  readonly offers: readonly Offer[];
}

export const anyRound: Offer = { kind: 'practice', title: ['Practise the commands'], command: 'kafka-lab practice' };
export const anyDrill: Offer = { kind: 'drill', title: ['Start a random drill'], command: 'kafka-lab drill start' };
export const firstDrillOffer: Offer = {
  kind: 'drill',
  title: ['Start your first drill: find the cause of an incident'],
  command: `kafka-lab drill start ${firstDrill.name}`,
};

/** Where the learner is in the course, and what comes next. It is calculated from the files of their work. */
export function coursePlan(context: CliContext, course: readonly CourseLab[]): CoursePlan {
  const { home } = context;
  const labs = withLabProgress(context, course);
  const latestId = latestLab(home)?.id;
  const latestAt = labs.findIndex(({ lab }) => lab.front.id === latestId);
  const latest = labs[latestAt];
  const onwards = [...labs.slice(latestAt + 1), ...labs.slice(0, latestAt + 1)];
  const isOpen = ({ state }: ListedLab) => state === 'new' || state === 'begun';
  const core = onwards.filter(({ lab }) => lab.isCore);
  const others = (latest?.lab.isCore ? labs : onwards).filter(({ lab }) => !lab.isCore);

  const practice = unlessFailed(() => readPractice(home));
  const dueIds = dueExercises(context, practice?.cards ?? []);
  const taughtIds = (latest?.state === 'done' && latest.lab.exercises) || [];
  const newIds = taughtIds.filter((id) => !practice?.cards.some(({ key }) => key === id));
  const round = practice?.round;
  // A new round would replace the unfinished one.
  const roundOf = (ids: readonly string[], title: Message): Offer | false =>
    ids.length > 0 &&
    !round && { ...anyRound, title, command: [anyRound.command, ...ids.slice(0, roundLength)].join(' ') };

  const progress = {
    coreLabs: core.length,
    coreLabsDone: core.filter(({ state }) => state === 'done').length,
    labsDone: labs.filter(({ state }) => state === 'done').length,
    questionsDue: labs.flatMap((each) => dueCards(each.progress, context.wallClock())).length,
    exercisesDue: dueIds.length,
    drillsFinished: pastResults(context).length,
  };
  const candidates: readonly (Offer | false | undefined)[] = [
    activeOffer(context, labs),
    round && { ...anyRound, title: ['Continue the round'], isUnfinished: true },
    latest?.progress?.finishedMs === null && { ...labOffer(latest), isUnfinished: true },
    progress.questionsDue > 0 && {
      kind: 'review',
      title: ['Review the missed questions'],
      command: 'kafka-lab lab review',
    },
    roundOf(dueIds, ['Repeat the exercises that are due']),
    latest && roundOf(newIds, ['Practise what lab {0} has taught', nameOf(latest)]),
    ...core.filter(isOpen).map(labOffer),
    progress.drillsFinished === 0 && firstDrillOffer,
    ...others.filter(isOpen).map(labOffer),
    ...onwards.filter(({ state }) => state === 'skipped').map(labOffer),
    anyDrill,
  ];
  return { labs, progress, offers: candidates.flatMap((offer) => offer || []) };
}

const nameOf = ({ lab }: ListedLab): string => String(lab.number ?? lab.front.id);

function labOffer(listed: ListedLab): Offer {
  const { lab, progress } = listed;
  const sentence = progress?.finishedMs === null ? 'Continue lab {0}: {1}' : 'Start lab {0}: {1}';
  return {
    kind: 'lab',
    title: [sentence, nameOf(listed), escapeControls(lab.front.title)],
    command: startCommand(lab),
  };
}

/** The exam, drill or lab that the learner is in. */
function activeOffer(context: CliContext, labs: readonly ListedLab[]): Offer | undefined {
  const activity = activityIn(context.home);
  if (!activity.isUnfinished()) return undefined;
  const { goal } = activity.verbs();
  const shown = { command: `kafka-lab ${goal}`, isUnfinished: true };
  if (goal === 'exam') return { ...shown, kind: goal, title: ['Continue the exam'] };
  if (goal === 'drill') return { ...shown, kind: goal, title: ['Continue the drill'] };
  const attempt = activity.labId && LabAttempt.find(context, context.home, activity.labId);
  if (!attempt) return undefined;
  const { step, lab, progress } = attempt;
  const { title } = labs.find(({ isActive }) => isActive)?.lab.front ?? lab.frontMatter;
  return {
    ...shown,
    kind: 'lab',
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
