import { printEnvelope } from '../../../../base/text/envelope';
import { translatorFor } from '../../../../base/text/language';
import { loadPaint } from '../../../../base/text/paint';
import type { CliContext } from '../../../common/command/context';
import { printOtherFolders } from '../../../common/command/hints/noCluster';
import { localized, userLanguage } from '../../../common/command/language';
import type { Canvas } from '../../../common/command/printing/canvas';
import type { FormatOption } from '../../../common/command/printing/output';
import { fitsScreen } from '../../../common/command/printing/scrolling';
import { warnOfDamagedLabs } from '../attempt/damagedFiles';
import { courseLabs, ownLabsFolder } from '../catalog/course';
import { type ListedLab, withLabProgress } from '../catalog/listedLab';
import { askForLab } from './askLearner';
import { courseLines, currentTrackLines } from './listLines';

export interface LanguageOption {
  readonly lang?: string;
}

function listedLabs(context: CliContext, language: string): readonly ListedLab[] {
  return withLabProgress(context, courseLabs(context.packageFolder, language));
}

/** `kafka-lab lab list`: lists the tracks and their labs with the learner's progress. */
export async function list(
  context: CliContext,
  options: FormatOption & LanguageOption & { readonly all?: boolean },
): Promise<void> {
  const language = options.lang ?? userLanguage(context);
  const labs = listedLabs(context, language);
  warnIfNoOwnLab(context, labs);
  warnOfDamagedLabs(context);
  if (options.format === 'json') return printEnvelope(context.print, 'labs', labs.map(labJson));
  const translate = translatorFor(language);
  const canvas: Canvas = { paint: await loadPaint(context.colour), translate, columns: context.columns };
  const whole = [...courseLines(labs, canvas, context.wallClock())];
  const lines =
    options.all || fitsScreen(context, whole) ? whole : currentTrackLines(labs, canvas, context.wallClock());
  for (const line of lines) context.out(line);
  printOtherLabs(context, labs);
  return undefined;
}

/** Lets the learner choose a lab from a menu. Returns its id, or undefined if the learner chooses none. */
export function chooseLab(context: CliContext): Promise<string | undefined> {
  const labs = listedLabs(context, userLanguage(context));
  warnIfNoOwnLab(context, labs);
  warnOfDamagedLabs(context);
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

function warnIfNoOwnLab(context: CliContext, labs: readonly ListedLab[]): void {
  const folder = ownLabsFolder();
  if (folder !== undefined && labs.every(({ lab }) => lab.number !== undefined))
    context.err(localized(context, ['KAFKA_LAB_LABS is {0}, but this is not a folder with labs of your own', folder]));
}

/** A learner who has started no lab here may be in the wrong folder. */
function printOtherLabs(context: CliContext, labs: readonly ListedLab[]): void {
  if (labs.every(({ state }) => state === 'new'))
    printOtherFolders(context, ['You have started no lab in this folder']);
}
