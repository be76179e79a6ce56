import { modeNames } from '../../../base/profiles/profiles';
import { wrapWords } from '../../../base/text/columns';
import { countPhrase, type Phrase } from '../../../base/text/phrase';
import { timeText } from '../../../base/text/timeText';
import type { FaultKind } from '../../../sim/model/faults';
import { isZooKeeperFault } from '../../../sim/model/zooKeeperState';
import { copyTexts } from '../../../sim/story/knowledgeText';
import { zooKeeperFailureText } from '../../../sim/story/zooKeeperFailure';
import type { Canvas } from '../../common/command/printing/canvas';
import type { Effect } from '../../common/findings/effects';
import { impossibleTopicText, trapText } from '../../common/findings/internalTopics';
import type { LayoutRisk } from '../../common/findings/layoutRisks';
import type { PartitionCounts } from '../../common/findings/partitions';
import { reassignmentTexts } from '../../common/findings/reassignments';
import { staleLeaderTexts } from '../../common/findings/staleLeaders';
import { mistakeTexts, remarkTexts, repairLines } from '../../otherClusters/composeAdvice/adviceText';
import { emptyingText } from '../../otherClusters/composeAdvice/editedContainers';
import { catchUpTexts } from './catchingUp';
import { noOmissions, type Omissions } from './omissions';
import type { ClusterOverview } from './overview';
import { scheduledTexts } from './scheduled';
import { areClientsBlocked, notableImpossibleTopics, waitingTexts } from './waiting';

export interface Warnings {
  readonly effects: readonly Effect[];
  readonly risks: readonly LayoutRisk[];
  readonly sizeLimits: readonly Phrase[];
}

const maxRisks = 2;

/**
 * The cluster, its clock, its controller and its problems.
 * @param canvas the terminal's colours (`paint`), language and width (`columns`; undefined for no limit)
 */
export function* summaryLines(
  overview: ClusterOverview,
  warnings: Warnings,
  omitted: Omissions,
  canvas: Canvas,
): Iterable<string> {
  const { paint, translate, columns } = canvas;
  const { effects, risks, sizeLimits } = warnings;
  yield* headerTexts(overview, canvas, { hasEffects: hasEffects(overview, warnings), omitted });
  for (const text of sizeLimits) yield paint.bad(translate(text));
  for (const { text } of effects) yield paint.bad(translate(text));
  for (const { text } of risks.slice(0, omitted.has('risks') ? 0 : maxRisks))
    yield paint.warning(translate(['Risk: {0}', text]));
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

/** Whether groups, transactions or all writes to a topic fail. */
function hasEffects({ internal }: ClusterOverview, { effects, sizeLimits }: Warnings): boolean {
  const { offline, underMinIsr } = internal.problems;
  // An unused topic stops no transaction.
  const stopsCoordinators = effects.some(
    ({ kind }) => kind === 'no-commits' || (kind === 'no-transactions' && offline + underMinIsr > 0),
  );
  return stopsCoordinators || sizeLimits.length > 0;
}

/** Whether nothing but the leaders and ISRs of the partitions can make a write or a read fail. */
export function clientsWork(overview: ClusterOverview, warnings: Warnings): boolean {
  return hasNoOtherTrouble(overview) && !hasEffects(overview, warnings);
}

interface HeaderOptions {
  /** The overview is of an earlier moment. */
  readonly isPast?: boolean;
  /** Groups, transactions or all writes to a topic fail. */
  readonly hasEffects?: boolean;
  readonly omitted?: Omissions;
}

/** Texts about the whole cluster: release, clock, controller and problems. */
export function headerTexts(
  overview: ClusterOverview,
  { paint, translate }: Pick<Canvas, 'paint' | 'translate'>,
  { isPast = false, hasEffects = false, omitted = noOmissions }: HeaderOptions,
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
  const identity: Phrase = [
    '{0} ({1}), cluster {2}',
    paint.heading(`Kafka ${kafkaVersion}`),
    modeNames[mode],
    clusterId,
  ];
  const isAssumed = copy && (copy.facts.quorum !== 'read' || copy.facts.activeController !== 'read');
  const controller = controllerText(overview, { paint, translate });
  const isControllerWell =
    overview.controller.available && overview.controllers.every(({ process }) => process === 'running');
  return [
    ...(omitted.has('identity') ? [] : [translate(identity)]),
    ...(omitted.has('clock') ? [] : [translate(clock)]),
    ...(copy ? [...copyTexts(copy)].map((text) => paint.warning(translate(text))) : []),
    ...(zooKeeperFailure ? [paint.bad(translate(zooKeeperFailureText(zooKeeperFailure)))] : []),
    ...(isControllerWell && omitted.has('healthyController')
      ? []
      : [isAssumed ? translate(['{0} (assumed)', controller]) : controller]),
    ...countTexts(overview, { paint, translate }, hasEffects, omitted),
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

/** With these faults, a write can fail or time out although all partitions are healthy. */
const faultsOfWrites: readonly FaultKind[] = ['cut', 'delay', 'full-disk', 'lose-ack'];

/** False also if the partitions are healthy but clients are blocked, writes can fail, or a copy lacks partitions. */
function looksHealthy(overview: ClusterOverview): boolean {
  const { partitionCount, problems, lostRecords } = overview;
  const hasProblems = lostRecords > 0 || Object.values(problems).some((count) => count > 0);
  return partitionCount > 0 && !hasProblems && hasNoOtherTrouble(overview);
}

function hasNoOtherTrouble(overview: ClusterOverview): boolean {
  const { internalTopicTraps, controller, copy, faults } = overview;
  if (areClientsBlocked(overview) || internalTopicTraps) return false;
  const mayFailWrites = faults.some(({ kind }) => faultsOfWrites.includes(kind));
  return controller.available && copy?.facts.topics !== 'missing' && !mayFailWrites;
}

/** The number of partitions, and their problems. Kafka's own topics appear only if they have problems. */
function* countTexts(
  overview: ClusterOverview,
  { paint, translate }: Pick<Canvas, 'paint' | 'translate'>,
  hasEffects: boolean,
  omitted: Omissions,
): Iterable<string> {
  const { internal, topicCount, partitionCount } = overview;
  const topics: Phrase = topicCount === 1 ? ['1 topic'] : ['{0} topics', topicCount];
  const totals: Phrase = ['{0}, {1}', topics, countPhrase(partitionCount, 'partition')];
  const problems = problemText(overview, { paint, translate }, omitted);
  if (partitionCount > 0 && !omitted.has('counts')) {
    if (problems !== undefined) yield translate(['{0}: {1}', totals, problems]);
    else
      yield looksHealthy(overview) && !hasEffects
        ? paint.good(translate(['{0}: no problems', totals]))
        : translate(totals);
  }
  const internalProblems = problemText(internal, { paint, translate }, omitted);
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
  omitted: Omissions,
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
  ].filter((text) => text !== false);
  if (notPreferred > 0 && (texts.length === 0 || !omitted.has('preferredLeaders')))
    texts.push(paint.warning(translate(['{0} not led by the preferred leader', notPreferred])));
  return texts.length === 0 ? undefined : texts.join(', ');
}
