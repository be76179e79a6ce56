import { groupBy } from '../../../base/protocol/perTopic';
import { wrapWords } from '../../../base/text/columns';
import { secondsPhrase } from '../../../base/text/durations';
import { countPhrase, fixedCommand, type Phrase } from '../../../base/text/phrase';
import { tableLines } from '../../../base/text/table';
import { usesWindowsShell } from '../../common/command/hints/shownCommands';
import { explainCommand } from '../../common/command/hints/suggestedCommand';
import type { Canvas } from '../../common/command/printing/canvas';
import { type BrokerOverview, stateWord, urgencyOf } from '../../common/findings/brokers';
import { nameList } from '../../common/findings/effects';
import { type GroupOverview, lagPhrase } from '../../common/findings/groups';
import type { OffsetProblem } from '../../common/findings/offsetProblems';
import type { TopicCounts } from '../../common/findings/partitions';
import { eventLines, eventUrgency, isProblem } from './events';
import { problemRows, problemTable } from './largeCluster';
import type { Omissions } from './omissions';
import type { ClusterOverview } from './overview';
import { compactPartitionTable } from './partitionTable';
import type { StatusLayout } from './screen';
import { answerBlocks, footerLines, summaryLines, type Warnings } from './summary';

/** What `status` shows beside the overview. */
export interface StatusFacts extends Warnings {
  /** The user gave --problems. */
  readonly onlyProblems: boolean;
  /** Finds the value for --bootstrap-server. */
  readonly server: () => string;
  readonly offsetProblems: readonly OffsetProblem[];
  /** The selected topics. */
  readonly topics: readonly TopicCounts[];
  /** The lines about what the cluster stores, but does not enforce. */
  readonly notEnforced: readonly string[];
}

const maxOffsetProblems = 3;

/** The whole text of `status`: the answer, the partitions, the brokers, and what else is wrong. */
export function statusLines(
  overview: ClusterOverview,
  facts: StatusFacts,
  layout: StatusLayout,
  canvas: Canvas,
): readonly string[] {
  const { omitted } = layout;
  const isCut = !facts.onlyProblems && overview.partitions.length < overview.partitionCount;
  const problems = isCut ? problemRows(facts.description, facts.topics) : [];
  return inBlocks(omitted, [
    ...answerBlocks(facts.description, overview, canvas),
    problems.length > 0 ? problemTable(problems, facts.topics.length, canvas) : [],
    partitionLines(overview, facts, layout, canvas),
    brokerLines(overview, omitted, canvas),
    groupLines(overview.groups, omitted, canvas),
    offsetProblemLines(facts.offsetProblems, canvas),
    [...(omitted.has('risks') ? [] : facts.notEnforced), ...summaryLines(overview, facts, omitted, canvas)],
    latestEventLines(overview, omitted, canvas),
    omitted.has('wayToMore')
      ? []
      : footerLines(
          overview,
          ['Why: {0}    History: {1}', fixedCommand`kafka-lab explain`, fixedCommand`kafka-lab events`],
          canvas,
        ).slice(omitted.has('footer') ? -1 : 0),
  ]);
}

/** Parts the sections that have lines by blank lines. */
export function inBlocks(omitted: Omissions, sections: readonly Iterable<string>[]): readonly string[] {
  return sections
    .map((section) => [...section])
    .filter((lines) => lines.length > 0)
    .flatMap((lines, index) => (index === 0 || omitted.has('blankLines') ? lines : ['', ...lines]));
}

function* brokerLines({ brokers, copy }: ClusterOverview, omitted: Omissions, canvas: Canvas): Iterable<string> {
  const { paint, translate } = canvas;
  if (omitted.has('brokers')) return;
  const hasRow = (broker: BrokerOverview) =>
    !omitted.has('brokerTable') && (!omitted.has('healthyBrokers') || urgencyOf(broker) > 0);
  const [listed, others] = [brokers.filter(hasRow), brokers.filter((each) => !hasRow(each))];
  if (listed.length > 0 || others.length === 0) yield* brokerTable(listed, canvas);
  if (others.length > 0)
    yield `${brokersInShort(others, listed.length > 0, canvas)} ${paint.faint(translate(['(more: --all)']))}`;
  const absentIds = brokers
    .filter(({ id, process }) => process === 'killed' && copy?.absentBrokers.includes(id))
    .map(({ id }) => id);
  if (absentIds.length > 0)
    yield translate([
      '"killed" is an assumption for broker {0}. The source shows only its absence.',
      absentIds.join(', '),
    ]);
}

/**
 * Brokers in one line, the worst first, such as "Brokers: 2, 3 stopped; 1 running".
 * @param followsTable the table above has the other brokers
 */
export function brokersInShort(brokers: readonly BrokerOverview[], followsTable: boolean, canvas: Canvas): string {
  const { paint, translate } = canvas;
  const sorted = brokers.toSorted((one, other) => urgencyOf(other) - urgencyOf(one) || one.id - other.id);
  const texts = [...groupBy(sorted, stateWord)].map(([word, members]) => {
    const text = translate(['{0} {1}', nameList(members.map(({ id }) => String(id))), [word]]);
    return word === 'running' ? text : paint.bad(text);
  });
  return translate([followsTable ? 'Other brokers: {0}' : 'Brokers: {0}', texts.join('; ')]);
}

export function* groupLines(groups: readonly GroupOverview[], omitted: Omissions, canvas: Canvas): Iterable<string> {
  if (groups.length === 0 || omitted.has('groups')) return;
  const count = Math.min(omitted.has('manyGroups') ? 5 : groups.length, omitted.has('mostGroups') ? 2 : groups.length);
  yield* groupTable(mostUrgent(groups, count, groupUrgency), canvas);
  if (count < groups.length) yield unlistedLine(countPhrase(groups.length - count, 'group'), canvas);
}

function unlistedLine(count: Phrase, { paint, translate }: Canvas): string {
  return paint.faint(translate(['Not listed: {0} (use --all)', count]));
}

function* latestEventLines({ events, nowMs }: ClusterOverview, omitted: Omissions, canvas: Canvas): Iterable<string> {
  const { paint, translate } = canvas;
  const candidates = omitted.has('ordinaryEvents') ? events.filter(isProblem) : events;
  if (candidates.length === 0 || omitted.has('events')) return;
  const count = omitted.has('olderEvents') ? 2 : candidates.length;
  yield paint.heading(translate(['What happened last']));
  const shown = mostUrgent(candidates.toReversed(), count, eventUrgency).toReversed();
  yield* eventLines(shown, canvas, { isBrief: true, shownClockMs: nowMs });
}

/** The `count` most urgent items, in their order. */
export function mostUrgent<T>(items: readonly T[], count: number, urgency: (item: T) => number): readonly T[] {
  const chosen = new Set(items.toSorted((one, other) => urgency(other) - urgency(one)).slice(0, count));
  return items.filter((item) => chosen.has(item));
}

function groupUrgency({ coordinator, ahead, lag }: GroupOverview): number {
  return coordinator === null || ahead ? Number.MAX_SAFE_INTEGER : lag;
}

/** Brokers as a table; `kafka-lab broker list` prints it too. */
export function brokerTable(brokers: readonly BrokerOverview[], canvas: Canvas, hasLegend = true): Iterable<string> {
  const { paint, translate, columns, isNarrow } = canvas;
  const hasRacks = brokers.some(({ rack }) => rack !== null);
  const head: readonly Phrase[] = [
    ['Broker'],
    ...(isNarrow ? [] : [['Address'] as const]),
    ...(hasRacks ? [['Rack'] as const] : []),
    ['Process'],
    ['The cluster sees it'],
    ['Leads'],
    ['Replicas'],
  ];
  const rowsWith = (hasShortState: boolean) =>
    brokers.map((broker) => [
      String(broker.id),
      ...(isNarrow ? [] : [broker.address]),
      ...(hasRacks ? [broker.rack ?? '-'] : []),
      broker.process === 'running'
        ? paint.good(translate([broker.process]))
        : paint.bad(translate([broker.hasExited ? 'exited' : broker.process])),
      stateText(broker, canvas, hasShortState),
      countText(broker, 'leaders'),
      countText(broker, 'replicas'),
    ]);
  const table = (hasShortState: boolean) => [
    ...tableLines(paint, head.map(translate), () => rowsWith(hasShortState), columns),
  ];
  const lines = table(isNarrow === true);
  const hasWrapped = lines.length > brokers.length + 1;
  const legend =
    hasLegend && brokers.some(({ internal }) => internal)
      ? [paint.faint(translate(["(+N) counts Kafka's own topics"]))]
      : [];
  return [...(hasWrapped ? table(true) : lines), ...legend];
}

/** The user's partitions, and those of Kafka's own topics apart. */
function countText(broker: BrokerOverview, role: 'leaders' | 'replicas'): string {
  const own = broker.internal?.[role];
  return own ? `${broker[role] - own} (+${own})` : String(broker[role]);
}

function stateText({ state, sessionLeftMs }: BrokerOverview, { paint, translate }: Canvas, isShort: boolean): string {
  switch (state) {
    case 'alive':
      return paint.good(translate(['alive']));
    case 'silent': {
      // The broker sends no heartbeats. Null means that its session cannot expire now.
      if (sessionLeftMs === null) return paint.warning(translate(['silent, session held']));
      const remaining = secondsPhrase(sessionLeftMs);
      return paint.warning(translate([isShort ? 'alive, {0} left' : 'alive, session expires in {0}', remaining]));
    }
    case 'joining':
      return paint.warning(translate(['joining']));
    case 'fenced':
      return paint.bad(translate(['fenced']));
    case 'gone':
      return paint.bad(translate(['gone']));
    default:
      return state satisfies never;
  }
}

export function groupTable(groups: readonly GroupOverview[], { paint, translate, columns }: Canvas): Iterable<string> {
  const lagText = (group: GroupOverview) => translate(lagPhrase(group));
  const rows = groups.map((each) => [
    each.group,
    each.coordinator === null ? paint.bad(translate(['no coordinator'])) : each.state,
    String(each.members),
    each.lag > 0 || each.ahead ? paint.warning(lagText(each)) : lagText(each),
  ]);
  const head: readonly Phrase[] = [['Group'], ['State'], ['Members'], ['Lag']];
  return tableLines(paint, head.map(translate), () => rows, columns);
}

export function* offsetProblemLines(
  problems: readonly OffsetProblem[],
  { paint, translate, columns }: Canvas,
): Iterable<string> {
  for (const { sentences } of problems.slice(0, maxOffsetProblems)) {
    const text = paint.warning(sentences.map((each) => translate(each)).join(' '));
    yield* columns === undefined ? [text] : wrapWords(text, columns);
  }
  const unlisted = problems.slice(maxOffsetProblems);
  if (unlisted[0])
    yield translate(['More offsets with problems: {0} ({1})', unlisted.length, explainCommand(unlisted[0].group)]);
}

function* partitionLines(
  overview: ClusterOverview,
  { onlyProblems, server, description }: StatusFacts,
  layout: StatusLayout,
  canvas: Canvas,
): Iterable<string> {
  const { brokers, partitionCount } = overview;
  const partitions = overview.partitions.slice(0, layout.partitions);
  const { paint, translate } = canvas;
  if (brokers.length === 0) {
    if (!overview.compose) yield translate(['Start one with: {0}', fixedCommand`kafka-server-start FILE`]);
    return;
  }
  if (partitionCount === 0) {
    yield translate(['Create a topic with:']);
    const create = `  kafka-topics --bootstrap-server ${server()} --create --topic orders`;
    const liveCount = brokers.filter(({ state }) => state === 'alive').length;
    const replicas = `--partitions 3 --replication-factor ${Math.min(3, liveCount || brokers.length)}`;
    yield* usesWindowsShell() ? [`${create} ${replicas}`] : [`${create} \\`, `    ${replicas}`];
    return;
  }
  if (partitions.length > 0) yield* compactPartitionTable(partitions, description, canvas);
  const remaining = partitionCount - partitions.length;
  if (remaining === 0) return;
  const count = countPhrase(remaining, 'partition');
  const sentence = onlyProblems ? 'Not listed: {0} (use --all without --problems)' : 'Not listed: {0} (use --all)';
  yield paint.faint(translate([sentence, count]));
}
