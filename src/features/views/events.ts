import { Tail } from '../../base/tail';
import { printEnvelope } from '../../base/text/envelope';
import { english } from '../../base/text/phrase';
import type { StoredCluster } from '../../sim/model/storedCluster';
import { reasonSentences } from '../../sim/story/reasonText';
import { optionalSelection, type SelectionOptions } from '../common/command/arguments/selection';
import type { CliContext } from '../common/command/context';
import { type Canvas, terminalCanvas } from '../common/command/printing/canvas';
import { type FormatOption, printCode } from '../common/command/printing/output';
import { commandWith, drawnToFit, freeRows } from '../common/command/printing/scrolling';
import { mostUrgent } from './status/draw';
import { type EventOverview, eventLine, eventLines, eventUrgency } from './status/events';
import { withTimerPlan } from './status/scheduled';
import { selectedEvents } from './status/selectedEvents';

export interface EventsOptions extends FormatOption, SelectionOptions {
  readonly all?: boolean;
  readonly last?: number;
  readonly oneline?: boolean;
  readonly problems?: boolean;
}

const withReasons = { showsReasons: true } as const;

/** `kafka-lab events` */
export async function printEvents(context: CliContext, options: EventsOptions): Promise<void> {
  const canvas = await terminalCanvas(context);
  const { all, last, oneline, problems, format } = options;
  context.open().read((view) => {
    const selection = optionalSelection(view, options, () => view.events.topics());
    const translate = format === 'json' ? english : canvas.translate;
    const events = selectedEvents(view, { selection, all, last, problems }, translate);
    if (format === 'json') return printEnvelope(context.print, 'events', withReasonTexts(events));
    const shown = withTimerPlans(view, events, canvas);
    if (oneline) {
      for (const event of shown) printCode(context, eventLine(event, canvas));
      return;
    }
    const isWhole = all || last !== undefined || !Number.isFinite(freeRows(context));
    for (const line of isWhole ? eventLines(shown, canvas, withReasons) : lastScreen(context, shown, canvas))
      context.out(line);
  });
}

/** A program gets the kinds and facts in `reasons`, and all their sentences in `reason`. */
function* withReasonTexts(events: Iterable<EventOverview>): Iterable<EventOverview & { readonly reason?: string }> {
  for (const event of events) {
    const { reasons } = event;
    yield reasons ? { ...event, reason: reasonSentences(reasons, 'obvious').map(english).join(' ') } : event;
  }
}

function* withTimerPlans(
  view: StoredCluster,
  events: Iterable<EventOverview>,
  { translate }: Canvas,
): Iterable<EventOverview> {
  for (const event of events) yield withTimerPlan(view, event, translate);
}

/** The latest events that fit the screen, below the command that shows all of them. */
function lastScreen(context: CliContext, events: Iterable<EventOverview>, canvas: Canvas): readonly string[] {
  const { paint, translate } = canvas;
  const { count, values } = new Tail<EventOverview>(freeRows(context)).addAll(events);
  if (count === 0) return [translate(['There are no such events.'])];
  const command = commandWith(context, '--last', String(count));
  const ofLastCause = values.filter(({ cause }) => cause.id === values.at(-1)!.cause.id);
  // A cause ends with its least telling events, such as a controller's requests.
  const latest = (shownCount: number): readonly EventOverview[] =>
    shownCount < ofLastCause.length
      ? mostUrgent(ofLastCause.toReversed(), shownCount, eventUrgency).toReversed()
      : values.slice(-shownCount);
  return drawnToFit(context, count, (shownCount) => [
    ...(shownCount < count
      ? [paint.faint(translate(['Events left out: {0}. See all: {1}', count - shownCount, command]))]
      : []),
    ...eventLines(latest(shownCount), canvas, withReasons),
  ]);
}
