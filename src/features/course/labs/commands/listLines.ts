import { displayWidth, wrapWords } from '../../../../base/text/columns';
import type { Phrase } from '../../../../base/text/phrase';
import { fixedCommand } from '../../../../base/text/phrase';
import { tableLines } from '../../../../base/text/table';
import type { Canvas } from '../../../common/command/printing/canvas';
import { dueCards } from '../attempt/review';
import { scoreText } from '../attempt/score';
import { startCommand } from '../catalog/course';
import type { ListedLab } from '../catalog/listedLab';

/** A narrower terminal has no room for the columns Id and Profile. */
const columnsForAllDetails = 120;
const minTitleColumns = 20;

export function* courseLines(labs: readonly ListedLab[], canvas: Canvas, nowMs: number): Iterable<string> {
  for (const track of tracksOf(labs)) yield* [...trackLines(track, canvas), ''];
  const coreLabs = labs.filter(({ lab }) => lab.isCore);
  const coreNumbers = coreLabs.map(({ lab }) => lab.number).join(', ');
  const notes: readonly Phrase[] = [
    ['* The core path for one evening ({0} minutes): {1}', minutesOf(coreLabs), coreNumbers],
    ['Take the labs from top to bottom. Their numbers do not show the order.'],
    ...reviewNotes(labs, nowMs),
    nextAction(labs.find(isInProgress) ?? firstOpenLab(labs)),
  ];
  yield* notes.map(canvas.translate);
}

/** One screen: the core path, a row for each track, and the next lab. After the core path, that lab's track leads. */
export function* currentTrackLines(labs: readonly ListedLab[], canvas: Canvas, nowMs: number): Iterable<string> {
  const { paint, translate, columns } = canvas;
  const core = labs.filter(({ lab }) => lab.isCore);
  const others = labs.filter(({ lab }) => !lab.isCore);
  const current = labs.find(isInProgress) ?? firstOpenLab([...core, ...others]);
  const tracks = tracksOf(others);
  const currentTrack = core.every(isDone) ? tracks.find((track) => track.includes(current)) : undefined;
  if (currentTrack) yield* [translate(['You have finished the core path.']), ...trackLines(currentTrack, canvas)];
  else yield* corePathLines(core, canvas);
  yield '';
  const rows = tracks
    .filter((track) => track !== currentTrack)
    .map((track) => [
      translate(track[0]!.lab.track.title),
      track.map(nameOf).join(', '),
      translate(['{0} of {1} done', track.filter(isDone).length, track.length]),
    ]);
  const head = (['Other tracks', 'Labs', 'Progress'] as const).map((name) => translate([name]));
  yield* tableLines(paint, head, () => rows, columns);
  yield* reviewNotes(labs, nowMs).map(translate);
  const allTitles = paint.faint(translate(['All titles: {0}', fixedCommand`kafka-lab lab list --all`]));
  yield `${paint.heading(translate(nextAction(current)))}    ${allTitles}`;
}

function tracksOf(labs: readonly ListedLab[]): readonly (readonly ListedLab[])[] {
  const ids = new Set(labs.map(({ lab }) => lab.track.id));
  return [...ids].map((id) => labs.filter(({ lab }) => lab.track.id === id));
}

/** One row for each lab, because wrapped titles would push the first labs off the screen. */
function* corePathLines(core: readonly ListedLab[], canvas: Canvas): Iterable<string> {
  const { paint, translate, columns = Number.POSITIVE_INFINITY } = canvas;
  const head = (['Lab', 'Title', 'Progress'] as const).map((name) => translate([name]));
  const progress = core.map((listed) => progressText(listed, canvas, []));
  const otherColumns = Math.max(...[head[2], ...progress].map((text) => displayWidth(`${head[0]}    ${text}`)));
  const titleColumns = Math.max(minTitleColumns, columns - otherColumns);
  const rows = core.map((listed, at) => [
    nameOf(listed),
    firstWords(listed.lab.front.title, titleColumns),
    progress[at]!,
  ]);
  yield paint.heading(translate(['{0} ({1} minutes)', ['Core path'], minutesOf(core)]));
  yield* tableLines(paint, head, () => rows, columns);
}

function firstWords(text: string, columns: number): string {
  return displayWidth(text) <= columns ? text : `${wrapWords(text, columns - ' …'.length)[0]} …`;
}

function* trackLines(track: readonly ListedLab[], canvas: Canvas): Iterable<string> {
  const { paint, translate, columns } = canvas;
  const hasDetails = columns === undefined || columns >= columnsForAllDetails;
  const head = hasDetails
    ? (['Lab', 'Title', 'Id', 'Minutes', 'Profile', 'Progress'] as const)
    : (['Lab', 'Title', 'Minutes', 'Progress'] as const);
  const rows = track.map((listed) => {
    const { number, front } = listed.lab;
    const cells = {
      Lab: hasDetails && number === undefined ? '-' : labelOf(listed),
      Title: front.title,
      Id: front.id,
      Minutes: String(front.minutes),
      Profile: front.profiles[0] ?? '',
      Progress: progressText(listed, canvas, helpTaken(listed)),
    };
    return head.map((name) => cells[name]);
  });
  yield paint.heading(translate(['{0} ({1} minutes)', track[0]!.lab.track.title, minutesOf(track)]));
  const titles = head.map((name) => translate([name]));
  yield* tableLines(paint, titles, () => rows, columns);
}

/** The name that `lab start` takes. */
function nameOf({ lab: { number, front } }: ListedLab): string {
  return String(number ?? front.id);
}

/** A star marks the core path. */
function labelOf(listed: ListedLab): string {
  return `${nameOf(listed)}${listed.lab.isCore ? '*' : ''}`;
}

function isDone({ state }: ListedLab): boolean {
  return state === 'done';
}

function isInProgress({ isActive, progress }: ListedLab): boolean {
  return isActive && progress?.finishedMs === null;
}

function firstOpenLab(labs: readonly ListedLab[]): ListedLab {
  return labs.find(({ state }) => state !== 'done') ?? labs[0]!;
}

function nextAction(next: ListedLab): Phrase {
  return isInProgress(next) ? ['Go on: {0}', fixedCommand`kafka-lab lab`] : ['Begin with: {0}', startCommand(next.lab)];
}

function reviewNotes(labs: readonly ListedLab[], nowMs: number): readonly Phrase[] {
  const count = labs.flatMap(({ progress }) => dueCards(progress, nowMs)).length;
  return count > 0
    ? [['Missed questions to review: {0}    Review them: {1}', count, fixedCommand`kafka-lab lab review`]]
    : [];
}

function minutesOf(labs: readonly ListedLab[]): number {
  return labs.reduce((sum, { lab }) => sum + lab.front.minutes, 0);
}

function helpTaken({ outcome }: ListedLab): readonly Phrase[] {
  const details: Phrase[] = [];
  if (outcome?.stepsSkipped) details.push(['skipped steps: {0}', outcome.stepsSkipped]);
  if (outcome?.solutions) details.push(['opened solutions: {0}', outcome.solutions]);
  return details;
}

function progressText(
  { state, outcome, isActive }: ListedLab,
  { paint, translate }: Canvas,
  details: readonly Phrase[],
): string {
  if (state === 'new') return '-';
  if (state === 'skipped') return paint.warning(translate(['skipped']));
  const withDetails = (...first: readonly Phrase[]) => [...first, ...details].map(translate).join(', ');
  if (state === 'begun') return isActive ? paint.warning(withDetails(['in progress'])) : withDetails(['begun']);
  const score: Phrase = ['score {0}', scoreText(outcome?.score ?? null)];
  return outcome?.stepsSkipped
    ? paint.warning(withDetails(['partly done'], score))
    : paint.good(withDetails(['done'], score));
}
