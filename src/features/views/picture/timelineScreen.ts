import { countPhrase, fixedCommand, type Phrase } from '../../../base/text/phrase';
import { alignedRows } from '../../../base/text/table';
import { causePhrase } from '../../../sim/story/causeText';
import type { CliContext } from '../../common/command/context';
import { suggested } from '../../common/command/hints/suggestedCommand';
import type { Canvas } from '../../common/command/printing/canvas';
import { commandWith, drawnToFit, fitsScreen, freeRows } from '../../common/command/printing/scrolling';
import { CauseHeadings, cutMark } from '../status/causeHeadings';
import { maxScenePartitions } from './scene';
import type { Period, Timeline } from './timeline';

/** A partition gets a new leader or ISR. It has no `before` if it is new. */
interface Change {
  readonly name: string;
  readonly before: Period | undefined;
  readonly after: Period;
}

/** With fewer partitions, the screen leaves out the oldest changes instead. */
const minPartitions = 3;

/** The timeline as text: each cause, and below it the leaders and ISRs that it has changed. */
export function timelineScreen(
  context: CliContext,
  timeline: Timeline,
  canvas: Canvas,
  showsAll: boolean,
): readonly string[] {
  const { paint, translate } = canvas;
  const byPartition = [...timeline.partitions].map(([name, periods]) => changesOf(timeline, name, periods));
  if (byPartition.length === 0) return [translate(['No topics yet.'])];
  const partitionCount = Math.max(byPartition.length, timeline.moments.at(-1)!.partitionCount);
  const ranked = byPartition.filter(({ length }) => length > 0).sort((one, other) => weightOf(other) - weightOf(one));
  const changesOfFirst = (count: number) => {
    const chosen = new Set(ranked.slice(0, count));
    const changes = byPartition.filter((each) => chosen.has(each)).flat();
    return changes.sort((one, other) => one.after.from - other.after.from);
  };
  const draw = (count: number, changes: readonly Change[], earlierCount = 0) => {
    const lines = changeLines(timeline, changes, canvas);
    const note = (phrase: Phrase) => paint.faint(translate(phrase));
    const hasCutCommands = lines.some((line) => line.includes(cutMark));
    if (earlierCount > 0)
      lines.unshift(note(['Earlier changes left out: {0}. See all: {1}', earlierCount, commandWith(context, '--all')]));
    if (count < partitionCount) {
      const example = (ranked[count] ?? ranked[0])![0]!.name;
      const others = countPhrase(partitionCount - count, 'partition');
      lines.push(note(['Not listed: {0}. Name one, as in: {1}', others, suggested`kafka-lab timeline ${example}`]));
    }
    if (hasCutCommands) lines.push(note(['The causes in full: {0}', fixedCommand`kafka-lab events`]));
    return lines;
  };
  if (showsAll) return draw(ranked.length, changesOfFirst(ranked.length));
  let count = Math.min(ranked.length, freeRows(context));
  while (count > minPartitions && !fitsScreen(context, draw(count, changesOfFirst(count)))) count--;
  const changes = changesOfFirst(count);
  return drawnToFit(context, changes.length, (shown) => draw(count, changes.slice(-shown), changes.length - shown));
}

function changesOf({ moments }: Timeline, name: string, periods: readonly Period[]): readonly Change[] {
  const changes: Change[] = [];
  for (const [at, after] of periods.entries()) {
    const before = periods[at - 1]?.to === after.from ? periods[at - 1] : undefined;
    // A moment has only the worst partitions of a big cluster. So one may appear without having changed.
    const mayHaveBeenHidden = (moments[after.from - 1]?.partitionCount ?? 0) > maxScenePartitions;
    if (before || !mayHaveBeenHidden) changes.push({ name, before, after });
  }
  return changes;
}

/** A partition that was offline or has had many leaders tells most. */
function weightOf(changes: readonly Change[]): number {
  const weights = changes.map(({ before, after }) => {
    if (after.offline) return 100;
    return before?.leader === after.leader ? 1 : 10;
  });
  return weights.reduce((sum, each) => sum + each, 0);
}

function changeLines({ moments }: Timeline, changes: readonly Change[], canvas: Canvas): string[] {
  const headings = new CauseHeadings(canvas, { isBrief: true });
  const rows = alignedRows(
    changes.map((change) => {
      const isr = transition(change, ({ isr: ids }) => ids.join() || canvas.translate(['none']));
      return [change.name, leaderText(change, canvas), `ISR ${isr}`];
    }),
  );
  return changes.flatMap((change, at) => {
    const { timeMs, cause } = moments[change.after.from]!;
    const why = canvas.translate(causePhrase(cause));
    return [...headings.above({ timeMs, why, cause }), `  ${rows[at]}`];
  });
}

function leaderText(change: Change, { paint, translate }: Canvas): string {
  const leaderOf = ({ leader, offline }: Period) => {
    if (leader === null) return translate(['none']);
    return offline ? translate(['{0}, gone', leader]) : String(leader);
  };
  const text = translate(['leader {0}', transition(change, leaderOf)]);
  if (change.after.offline) return paint.bad(text);
  return change.before && change.before.leader !== change.after.leader ? paint.warning(text) : text;
}

/** "1 -> 2", or only "2" if that has not changed. */
function transition({ before, after }: Change, textOf: (period: Period) => string): string {
  return before && textOf(before) !== textOf(after) ? `${textOf(before)} -> ${textOf(after)}` : textOf(after);
}
