import { printEnvelope } from '../../base/text/envelope';
import { english, type Translator } from '../../base/text/phrase';
import type { EventGroup } from '../../sim/model/event';
import type { StoredCluster } from '../../sim/model/storedCluster';
import { requireTopic, type TopicPattern } from '../common/command/arguments/topicPattern';
import type { CliContext } from '../common/command/context';
import { keepsOldText } from '../common/command/oldReleases/oldText';
import { terminalCanvas } from '../common/command/printing/canvas';
import type { FormatOption } from '../common/command/printing/output';
import { printCode } from '../common/command/printing/output';
import { type EventOverview, eventLine, eventLines, eventOverview, isProblem } from './status/events';
import { withTimerPlan } from './status/scheduled';

export interface EventsOptions extends FormatOption {
  readonly all?: boolean;
  readonly last?: number;
  readonly oneline?: boolean;
  readonly problems?: boolean;
  readonly topic?: TopicPattern;
}

/** `kafka-lab events` */
export async function printEvents(context: CliContext, options: EventsOptions): Promise<void> {
  const canvas = await terminalCanvas(context);
  context.open().read((view) => {
    const events = selectedEvents(view, options, options.format === 'json' ? english : canvas.translate);
    if (options.format === 'json') return printEnvelope(context.print, 'events', events);
    const shown = keepsOldText(canvas) ? events : mapped(events, (each) => withTimerPlan(view, each, canvas.translate));
    if (options.oneline) for (const event of shown) printCode(context, eventLine(event, canvas));
    else for (const line of eventLines(shown, canvas)) context.out(line);
  });
}

/** The entries that the options select. Without --all, similar events with the same cause are one entry. */
function* selectedEvents(
  view: StoredCluster,
  { all, last, topic, problems }: EventsOptions,
  translate: Translator,
): Iterable<EventOverview> {
  const knownTopics = topic && view.events.topics();
  if (topic) requireTopic(view, topic, knownTopics!);
  const topics = knownTopics?.filter((name) => topic!.matches(name));
  if (!all && !problems && last !== undefined) {
    for (const group of view.events.lastGrouped(last, topics, /* untilOffset */ undefined, translate))
      yield eventOverview(group, translate);
    return;
  }
  const groups = all ? mapped(view.events.all(topics, translate), groupOfOne) : view.events.grouped(topics, translate);
  const events = mapped(groups, (group) => eventOverview(group, translate));
  yield* lastOf(problems ? filtered(events, isProblem) : events, last);
}

const groupOfOne = (first: EventGroup['first']): EventGroup => ({ first, count: 1 });

function* mapped<T, R>(values: Iterable<T>, change: (value: T) => R): Iterable<R> {
  for (const value of values) yield change(value);
}

function* filtered<T>(values: Iterable<T>, matches: (value: T) => boolean): Iterable<T> {
  for (const value of values) if (matches(value)) yield value;
}

/** The last `count` values, or all values if `count` is undefined. Keeps at most twice `count` values in memory. */
function* lastOf<T>(values: Iterable<T>, count: number | undefined): Iterable<T> {
  if (count === undefined) return yield* values;
  const buffer: T[] = [];
  for (const value of values) if (buffer.push(value) > 2 * count) buffer.splice(0, count);
  yield* buffer.slice(-count);
}
