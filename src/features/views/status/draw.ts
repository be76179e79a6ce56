import { modeNames } from '../../../base/profiles/profiles';
import { wrapWords } from '../../../base/text/columns';
import { secondsPhrase } from '../../../base/text/durations';
import { countPhrase, type Phrase } from '../../../base/text/phrase';
import { tableLines } from '../../../base/text/table';
import { timeText } from '../../../base/text/timeText';
import { isZooKeeperFault } from '../../../sim/model/zooKeeperState';
import { copyTexts } from '../../../sim/story/knowledgeText';
import { zooKeeperFailureText } from '../../../sim/story/zooKeeperFailure';
import { usesWindowsShell } from '../../common/command/hints/shownCommands';
import type { Canvas } from '../../common/command/printing/canvas';
import { type BrokerOverview, urgencyOf } from './brokers';
import { catchUpTexts } from './catchingUp';
import { mistakeTexts, remarkTexts, repairLines } from './compose/adviceText';
import { emptyingText } from './compose/editedContainers';
import type { Effect } from './effects';
import { eventLines, eventUrgency } from './events';
import { type GroupOverview, lagPhrase } from './groups';
import { impossibleTopicText, trapText } from './internalTopics';
import type { LayoutRisk } from './layoutRisks';
import type { OffsetProblem } from './offsetProblems';
import type { ClusterOverview } from './overview';
import type { PartitionCounts } from './partitions';
import { compactPartitionTable } from './partitionTable';
import { reassignmentTexts } from './reassignments';
import { scheduledTexts } from './scheduled';
import { staleLeaderTexts } from './staleLeaders';
import { areClientsBlocked, notableImpossibleTopics, waitingTexts } from './waiting';

/** What the suggestions below the tables depend on. */
interface Advice {
  /** The user gave --problems. */
  readonly onlyProblems: boolean;
  /** Finds the value for --bootstrap-server. */
  readonly server: () => string;
  readonly offsetProblems?: readonly OffsetProblem[];
  readonly effects?: readonly Effect[];
  readonly risks?: readonly LayoutRisk[];
}

/** How many entries of each list are shown. */
export type ListSizes = Readonly<Record<'brokers' | 'partitions' | 'groups' | 'events', number>>;

export function fullSizes({ brokers, partitions, groups, events }: ClusterOverview): ListSizes {
  return { brokers: brokers.length, partitions: partitions.length, groups: groups.length, events: events.length };
}

const maxOffsetProblems = 3;
const maxRisks = 2;

/**
 * The cluster, its clock, its controller and its problems.
 * @param canvas the terminal's colours (`paint`), language and width (`columns`; undefined for no limit)
 */
export function* summaryLines(overview: ClusterOverview, canvas: Canvas, advice: Advice): Iterable<string> {
  const { paint, translate, columns } = canvas;
  const { effects = [], risks = [] } = advice;
  const { offline, underMinIsr } = overview.internal.problems;
  // An unused topic stops no transaction.
  const hasEffects = effects.some(
    ({ kind }) => kind === 'no-commits' || (kind === 'no-transactions' && offline + underMinIsr > 0),
  );
  yield* headerTexts(overview, canvas, /* isPast */ false, hasEffects);
  for (const { text } of effects) yield paint.bad(translate(text));
  for (const { text } of risks.slice(0, maxRisks)) yield paint.warning(translate(['Risk: {0}', text]));
  const emptied = overview.compose?.emptiedContainers;
  if (emptied) {
    const warning = translate([
      'Warning: {0} {1}',
      emptyingText(emptied),
      ['To keep the records, see: kafka-lab explain'],
    ]);
    yield* columns === undefined ? [paint.warning(warning)] : wrapWords(paint.warning(warning), columns);
  }
  if (overview.compose) yield* repairLines(overview.compose, translate);
  for (const text of overview.compose ? remarkTexts(overview.compose).map(translate) : [])
    yield* columns === undefined ? [text] : wrapWords(text, columns);
}

/** Brokers, partitions, groups and the latest events. The last two are left out if they are empty. */
export function* detailLines(
  overview: ClusterOverview,
  canvas: Canvas,
  advice: Advice,
  sizes = fullSizes(overview),
): Iterable<string> {
  const { brokers, groups, events } = overview;
  const { translate } = canvas;
  yield* brokerTable(mostUrgent(brokers, sizes.brokers, urgencyOf), canvas);
  yield* unlistedLine(brokers.length - sizes.brokers, 'broker', canvas);
  const absentIds = brokers
    .filter(({ id, process }) => process === 'killed' && overview.copy?.absentBrokers.includes(id))
    .map(({ id }) => id);
  if (absentIds.length > 0)
    yield translate([
      '"killed" is an assumption for broker {0}. The source shows only its absence.',
      absentIds.join(', '),
    ]);
  yield '';
  yield* partitionLines({ ...overview, partitions: overview.partitions.slice(0, sizes.partitions) }, canvas, advice);
  if (groups.length > 0) {
    yield '';
    yield* groupTable(mostUrgent(groups, sizes.groups, groupUrgency), canvas);
    yield* unlistedLine(groups.length - sizes.groups, 'group', canvas);
  }
  yield* offsetProblemLines(advice.offsetProblems ?? [], canvas);
  if (events.length > 0) {
    yield '';
    yield* latestEventLines(
      mostUrgent(events.toReversed(), sizes.events, eventUrgency).toReversed(),
      overview.nowMs,
      canvas,
    );
  }
}

/** The `count` most urgent items, in their order. */
export function mostUrgent<T>(items: readonly T[], count: number, urgency: (item: T) => number): readonly T[] {
  const chosen = new Set(items.toSorted((one, other) => urgency(other) - urgency(one)).slice(0, count));
  return items.filter((item) => chosen.has(item));
}

function groupUrgency({ coordinator, ahead, lag }: GroupOverview): number {
  return coordinator === null || ahead ? Number.MAX_SAFE_INTEGER : lag;
}

function* unlistedLine(count: number, noun: 'broker' | 'group', { paint, translate }: Canvas): Iterable<string> {
  if (count > 0) yield paint.faint(translate(['Not listed: {0} (use --all)', countPhrase(count, noun)]));
}

function* latestEventLines(events: ClusterOverview['events'], nowMs: number, canvas: Canvas): Iterable<string> {
  const { paint, translate } = canvas;
  const title = paint.heading(translate(['What happened last']));
  if (events.length === 0) yield `${title}: kafka-lab events`;
  else yield `${title} ${paint.faint(translate(['(more: kafka-lab events)']))}`;
  yield* eventLines(events, canvas, { isBrief: true, shownClockMs: nowMs });
}

/**
 * Texts about the whole cluster: release, clock, controller and problems.
 * @param isPast the overview is of an earlier moment
 * @param hasEffects groups or transactions fail
 */
export function headerTexts(
  overview: ClusterOverview,
  { paint, translate }: Pick<Canvas, 'paint' | 'translate'>,
  isPast = false,
  hasEffects = false,
): readonly string[] {
  const { kafkaVersion, mode, clusterId, nowMs, clockMode, copy, compose, zooKeeperFailure } = overview;
  const faults = overview.faults.filter((fault) => !isZooKeeperFault(fault));
  const remarks = compose ? [...compose.mistakes, ...compose.notes] : [];
  const impossibleTopics = notableImpossibleTopics(overview).filter(
    (topic) => !remarks.some(({ kind, setting }) => kind === 'replication' && setting === topic.setting),
  );
  const traps = overview.internalTopicTraps ?? [];
  const manualClock = 'Clock: {0}, stands still (kafka-lab clock advance 10s)';
  const presentClock: Phrase = [clockMode === 'live' ? 'Clock: {0}, live' : manualClock, timeText(nowMs)];
  const clock: Phrase = isPast ? ['Clock: {0}, as it was then', timeText(nowMs)] : presentClock;
  return [
    translate(['{0} ({1}), cluster {2}', paint.heading(`Kafka ${kafkaVersion}`), modeNames[mode], clusterId]),
    translate(clock),
    ...(copy ? [...copyTexts(copy)].map((text) => paint.warning(translate(text))) : []),
    ...(zooKeeperFailure ? [paint.bad(translate(zooKeeperFailureText(zooKeeperFailure)))] : []),
    copy && (copy.facts.quorum !== 'read' || copy.facts.activeController !== 'read')
      ? translate(['{0} (assumed)', controllerText(overview, { paint, translate })])
      : controllerText(overview, { paint, translate }),
    ...countTexts(overview, { paint, translate }, hasEffects),
    ...waitingTexts(overview).map((text) => paint.bad(translate(text))),
    ...(compose ? mistakeTexts(compose) : []).map((text) => paint.bad(translate(text))),
    ...impossibleTopics.map((topic) => paint.bad(translate(impossibleTopicText(topic)))),
    ...traps.map((trap) => paint.bad(translate(trapText(trap)))),
    ...catchUpTexts(overview).map((text) => translate(text)),
    ...(overview.loadedTopics
      ? [translate(['A producer writes to {0} while the clock moves.', overview.loadedTopics.join(', ')])]
      : []),
    ...reassignmentTexts(overview.reassignments ?? []).map((text) => paint.warning(translate(text))),
    // A stale leader does not know yet that another broker was elected.
    ...staleLeaderTexts(overview.staleLeaders ?? []).map((text) => paint.bad(translate(text))),
    ...faults.map(({ kind, target }) => paint.warning(translate(['Fault: {0}', `${kind} ${target}`.trimEnd()]))),
    ...Array.from(scheduledTexts(overview.scheduled ?? [], nowMs), (text) => paint.warning(translate(text))),
  ];
}

function controllerText(
  { controller, controllers, zooKeeperFailure }: ClusterOverview,
  { paint, translate }: Pick<Canvas, 'paint' | 'translate'>,
): string {
  const nodeList = (title: 'quorum {0}' | 'observers {0}', nodes: typeof controllers): string => {
    const names = nodes.map(({ id, process, hasExited }) =>
      process === 'running' ? String(id) : `${id} ${translate([hasExited ? 'exited' : process])}`,
    );
    return names.length === 0 ? '' : `; ${translate([title, names.join(', ')])}`;
  };
  const voters = controllers.filter(({ votes: isVoter }) => isVoter);
  const observers = controllers.filter(({ votes: isVoter }) => !isVoter);
  const quorum = nodeList('quorum {0}', voters) + nodeList('observers {0}', observers);
  if (controller.id === null) return paint.bad(translate(['Controller: none']) + quorum);
  const quorumNode = controllers.find(({ id }) => id === controller.id);
  const title: Phrase = [
    quorumNode ? 'Controller: {0} (epoch {1})' : 'Controller: broker {0} (epoch {1})',
    controller.id,
    controller.epoch,
  ];
  if (controller.available) return translate(title) + quorum;
  if (zooKeeperFailure) return paint.bad(translate(['{0}. It can decide nothing without ZooKeeper', title]));
  const sentence =
    quorumNode?.process === 'running'
      ? '{0}. It runs, but has no majority: nothing can change until a controller is elected'
      : '{0}. It does not answer: nothing can change until another controller is elected';
  return paint.bad(translate([sentence, title]) + quorum);
}

/** False also if the partitions are healthy but clients are blocked, a link is cut, or a copy lacks partitions. */
function looksHealthy(overview: ClusterOverview): boolean {
  const { partitionCount, problems, lostRecords, internalTopicTraps, controller, copy, faults } = overview;
  const hasProblems = lostRecords > 0 || Object.values(problems).some((count) => count > 0);
  if (partitionCount === 0 || hasProblems || areClientsBlocked(overview) || internalTopicTraps) return false;
  return controller.available && copy?.facts.topics !== 'missing' && !faults.some(({ kind }) => kind === 'cut');
}

/** The number of partitions, and their problems. Kafka's own topics appear only if they have problems. */
function* countTexts(
  overview: ClusterOverview,
  { paint, translate }: Pick<Canvas, 'paint' | 'translate'>,
  hasEffects: boolean,
): Iterable<string> {
  const { internal, topicCount, partitionCount } = overview;
  const topics: Phrase = topicCount === 1 ? ['1 topic'] : ['{0} topics', topicCount];
  const totals: Phrase = ['{0}, {1}', topics, countPhrase(partitionCount, 'partition')];
  const problems = problemText(overview, { paint, translate });
  if (partitionCount > 0) {
    if (problems !== undefined) yield translate(['{0}: {1}', totals, problems]);
    else
      yield looksHealthy(overview) && !hasEffects
        ? paint.good(translate(['{0}: no problems', totals]))
        : translate(totals);
  }
  const internalProblems = problemText(internal, { paint, translate });
  if (internalProblems !== undefined)
    yield translate([
      "Kafka's own topics, {0}: {1}",
      countPhrase(internal.partitionCount, 'partition'),
      internalProblems,
    ]);
}

/** The worst problem comes first. Undefined for none. */
function problemText(
  { problems, lostRecords }: PartitionCounts,
  { paint, translate }: Pick<Canvas, 'paint' | 'translate'>,
): string | undefined {
  const { offline, underMinIsr, underReplicated, notPreferred } = problems;
  const texts = [
    offline > 0 && paint.bad(translate(['{0} offline', offline])),
    underMinIsr > 0 && paint.bad(translate(['{0} under min ISR', underMinIsr])),
    lostRecords > 0 &&
      paint.bad(
        translate(['{0} lost after an acknowledgement (kafka-lab ledger)', countPhrase(lostRecords, 'record')]),
      ),
    underReplicated > 0 && paint.warning(translate(['{0} under-replicated', underReplicated])),
    notPreferred > 0 && paint.warning(translate(['{0} not led by the preferred leader', notPreferred])),
  ].filter((text) => text !== false);
  return texts.length === 0 ? undefined : texts.join(', ');
}

/** Brokers as a table; `kafka-lab broker list` prints it too. */
export function brokerTable(brokers: readonly BrokerOverview[], canvas: Canvas): Iterable<string> {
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
        ? translate([broker.process])
        : paint.warning(translate([broker.hasExited ? 'exited' : broker.process])),
      stateText(broker, canvas, hasShortState),
      String(broker.leaders),
      String(broker.replicas),
    ]);
  const table = (hasShortState: boolean) => [
    ...tableLines(paint, head.map(translate), () => rowsWith(hasShortState), columns),
  ];
  const lines = table(isNarrow === true);
  const hasWrapped = lines.length > brokers.length + 1;
  return hasWrapped ? table(true) : lines;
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

function* offsetProblemLines(
  problems: readonly OffsetProblem[],
  { paint, translate, columns }: Canvas,
): Iterable<string> {
  for (const { sentences } of problems.slice(0, maxOffsetProblems)) {
    const text = paint.warning(sentences.map((each) => translate(each)).join(' '));
    yield* ['', ...(columns === undefined ? [text] : wrapWords(text, columns))];
  }
  const unlisted = problems.slice(maxOffsetProblems);
  if (unlisted[0])
    yield translate(['More offsets with problems: {0} (kafka-lab explain {1})', unlisted.length, unlisted[0].group]);
}

function* partitionLines(
  overview: ClusterOverview,
  canvas: Canvas,
  { onlyProblems, server }: Advice,
): Iterable<string> {
  const { brokers, partitions, partitionCount } = overview;
  const { paint, translate } = canvas;
  if (brokers.length === 0) {
    if (!overview.compose) yield translate(['No brokers yet. Start one with: kafka-server-start FILE']);
    return;
  }
  if (partitionCount === 0) {
    yield translate(['No topics yet. Create one with:']);
    const create = `  kafka-topics --bootstrap-server ${server()} --create --topic orders --partitions 3`;
    const liveCount = brokers.filter(({ state }) => state === 'alive').length;
    const replicas = `--replication-factor ${Math.min(3, liveCount || brokers.length)}`;
    yield* usesWindowsShell() ? [`${create} ${replicas}`] : [`${create} \\`, `    ${replicas}`];
    return;
  }
  if (partitions.length > 0) yield* compactPartitionTable(partitions, brokers, canvas);
  const remaining = partitionCount - partitions.length;
  if (remaining === 0) return;
  const count = countPhrase(remaining, 'partition');
  const sentence = onlyProblems ? 'Not listed: {0} (use --all without --problems)' : 'Not listed: {0} (use --all)';
  yield paint.faint(translate([sentence, count]));
}
