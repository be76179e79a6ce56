import { printEnvelope } from '../../../base/text/envelope';
import { translatorFor } from '../../../base/text/language';
import { loadPaint, type Paint } from '../../../base/text/paint';
import type { Phrase, Translator } from '../../../base/text/phrase';
import { tableLines } from '../../../base/text/table';
import { type Outcome, type Progress, progressOfLab } from '../../../storage/files/labProgress';
import { activeLab } from '../../../storage/locations/clusterPaths';
import type { CliContext } from '../../command/context';
import { localized, userLanguage } from '../../command/language';
import { printOtherFolders } from '../../command/noCluster';
import type { FormatOption } from '../../command/output';
import { type CourseLab, courseLabs, ownLabsFolder, startCommand } from '../course';
import { LabAttempt } from '../labAttempt';
import { dueCards } from '../review';
import { isCompleted, isSkippedCompletely, outcomeOf, scoreText } from '../score';
import { askForLab } from './askLearner';

/** The option --lang. */
export interface LanguageOption {
  readonly lang?: string;
}

/** 'begun': the learner has not come to the end of the lab. 'skipped': the learner has skipped every step. */
type LabState = 'new' | 'begun' | 'skipped' | 'done';

/** A lab of the course with the learner's progress. */
export interface ListedLab {
  readonly lab: CourseLab;
  readonly progress: Progress | undefined;
  readonly state: LabState;
  /** The attempt that `state` is about. Undefined for a new lab, and if an earlier release did not record it. */
  readonly outcome: Outcome | undefined;
  /** Commands now use this lab's cluster. Only one lab can be active. */
  readonly isActive: boolean;
}

function listedLabs(context: CliContext, language: string): readonly ListedLab[] {
  return withLabProgress(context, courseLabs(context.packageFolder, language));
}

/** Adds the learner's progress to labs of the course. */
export function withLabProgress(context: CliContext, labs: readonly CourseLab[]): readonly ListedLab[] {
  const { home } = context;
  return labs.map((lab) => {
    const { id } = lab.front;
    const stored = progressOfLab(home, id);
    // Progress of an earlier release lacks fields that the lab's text can supply.
    const isOld = stored !== undefined && stored.maxPoints === undefined;
    const progress = isOld ? (LabAttempt.find(context, home, id)?.progress ?? stored) : stored;
    return { lab, progress, ...stateOf(progress), isActive: activeLab(home) === id };
  });
}

function stateOf(progress: Progress | undefined): Pick<ListedLab, 'state' | 'outcome'> {
  if (!progress) return { state: 'new', outcome: undefined };
  if (isCompleted(progress)) return { state: 'done', outcome: outcomeOf(progress) };
  if (progress.hasFinished) return { state: 'done', outcome: progress.earlierOutcome };
  return { state: isSkippedCompletely(progress) ? 'skipped' : 'begun', outcome: outcomeOf(progress) };
}

/** `kafka-lab lab list`: lists the tracks and their labs with the learner's progress. */
export async function list(context: CliContext, options: FormatOption & LanguageOption): Promise<void> {
  const language = options.lang ?? userLanguage(context);
  const labs = listedLabs(context, language);
  warnIfNoOwnLab(context, labs);
  if (options.format === 'json') return printEnvelope(context.print, 'labs', labs.map(labJson));
  const paint = await loadPaint(context.colour);
  const translate = translatorFor(language);
  const print = (phrase: Phrase) => context.out(translate(phrase));
  const head = (['Lab', 'Title', 'Id', 'Minutes', 'Profile', 'Progress'] as const).map((name) => translate([name]));
  for (const trackId of new Set(labs.map(({ lab }) => lab.track.id))) {
    const trackLabs = labs.filter(({ lab }) => lab.track.id === trackId);
    const rows = trackLabs.map((listed) => {
      const { number, isCore, front } = listed.lab;
      const progress = progressText(listed, paint, translate);
      const label = `${number ?? '-'}${isCore ? '*' : ''}`;
      return [label, front.title, front.id, String(front.minutes), front.profiles[0] ?? '', progress];
    });
    print(paint.heading(translate(['{0} ({1} minutes)', trackLabs[0]!.lab.track.title, minutesOf(trackLabs)])));
    for (const line of tableLines(paint, head, () => rows, context.columns)) context.out(line);
    print('');
  }
  const coreLabs = labs.filter(({ lab }) => lab.isCore);
  const coreNumbers = coreLabs.map(({ lab }) => lab.number).join(', ');
  print(['* The core path for one evening ({0} minutes): {1}', minutesOf(coreLabs), coreNumbers]);
  print(['Take the labs from top to bottom. Their numbers do not show the order.']);
  const dueCount = labs.flatMap(({ progress }) => dueCards(progress, context.wallClock())).length;
  if (dueCount > 0) print(['Missed questions to review: {0}    Review them: kafka-lab lab review', dueCount]);
  const nextLab = labs.find(({ state }) => state !== 'done') ?? labs[0];
  if (labs.some(({ isActive, progress }) => isActive && progress?.finishedMs === null)) print(['Go on: kafka-lab lab']);
  else if (nextLab) print(['Begin with: {0}', startCommand(nextLab.lab)]);
  printOtherLabs(context, labs);
  return undefined;
}

/** Lets the learner choose a lab from a menu. Returns its id, or undefined if the learner chooses none. */
export function chooseLab(context: CliContext): Promise<string | undefined> {
  const labs = listedLabs(context, userLanguage(context));
  warnIfNoOwnLab(context, labs);
  printOtherLabs(context, labs);
  const lines = labs.map(({ lab: { number, front, track } }) => ({
    id: front.id,
    line: `${String(number ?? '-').padStart(2)}  ${front.title} (${localized(context, track.title)})`,
  }));
  return askForLab(context, localized(context, ['Which lab?']), lines);
}

function labJson({ lab: { number, front, track, isCore }, state, outcome, isActive }: ListedLab): object {
  return {
    number: String(number ?? ''),
    id: front.id,
    title: front.title,
    minutes: front.minutes,
    profiles: front.profiles,
    state,
    active: isActive,
    track: track.id,
    core: isCore,
    score: outcome?.score ?? null,
    stepsSkipped: outcome?.stepsSkipped ?? null,
    solutions: outcome?.solutions ?? null,
  };
}

function minutesOf(labs: readonly ListedLab[]): number {
  return labs.reduce((sum, { lab }) => sum + lab.front.minutes, 0);
}

function progressText({ state, outcome, isActive }: ListedLab, paint: Paint, translate: Translator): string {
  if (state === 'new') return '-';
  if (state === 'skipped') return paint.warning(translate(['skipped']));
  const details: Phrase[] = [];
  if (outcome?.stepsSkipped) details.push(['skipped steps: {0}', outcome.stepsSkipped]);
  if (outcome?.solutions) details.push(['opened solutions: {0}', outcome.solutions]);
  const withDetails = (...first: readonly Phrase[]) => [...first, ...details].map(translate).join(', ');
  if (state === 'begun') return isActive ? paint.warning(withDetails(['in progress'])) : withDetails(['begun']);
  const score: Phrase = ['score {0}', scoreText(outcome?.score ?? null)];
  return outcome?.stepsSkipped
    ? paint.warning(withDetails(['partly done'], score))
    : paint.good(withDetails(['done'], score));
}

function warnIfNoOwnLab(context: CliContext, labs: readonly ListedLab[]): void {
  const folder = ownLabsFolder();
  if (folder !== undefined && labs.every(({ lab }) => lab.number !== undefined))
    context.err(localized(context, ['KAFKA_LAB_LABS is {0}, but this is not a folder with labs of your own', folder]));
}

/** A learner who has started no lab here may be in the wrong folder. */
function printOtherLabs(context: CliContext, labs: readonly ListedLab[]): void {
  if (labs.every(({ state }) => state === 'new')) printOtherFolders(context);
}
