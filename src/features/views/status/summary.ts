import { modeNames } from '../../../base/profiles/profiles';
import { wrapLine, wrapWords } from '../../../base/text/columns';
import { countPhrase, fixedCommand, type Phrase } from '../../../base/text/phrase';
import { shortTimeText, timeText } from '../../../base/text/timeText';
import { isZooKeeperFault } from '../../../sim/model/zooKeeperState';
import { copyTexts } from '../../../sim/story/knowledgeText';
import { zooKeeperFailureText } from '../../../sim/story/zooKeeperFailure';
import type { Canvas } from '../../common/command/printing/canvas';
import type { Effect } from '../../common/findings/effects';
import { impossibleTopicText, trapText } from '../../common/findings/internalTopics';
import type { LayoutRisk } from '../../common/findings/layoutRisks';
import { answersOf } from '../../common/findings/partitionEffect';
import { reassignmentTexts } from '../../common/findings/reassignments';
import { staleLeaderTexts } from '../../common/findings/staleLeaders';
import { mistakeTexts, remarkTexts, repairLines } from '../../otherClusters/composeAdvice/adviceText';
import { emptyingText } from '../../otherClusters/composeAdvice/editedContainers';
import type { ForecastLine } from '../description/forecastText';
import { forecastLines, forecastTitle } from '../description/forecastText';
import type { Description } from '../description/headline';
import { internalLine, toneOf } from '../description/wording';
import { catchUpTexts } from './catchingUp';
import { noOmissions, type Omissions } from './omissions';
import type { ClusterOverview } from './overview';
import { scheduledTexts } from './scheduled';
import { notableImpossibleTopics, waitingTexts } from './waiting';

export interface Warnings {
  readonly effects: readonly Effect[];
  readonly risks: readonly LayoutRisk[];
  readonly description: Description;
}

const maxRisks = 2;

/**
 * The problems that the tables do not show.
 * @param canvas the terminal's colours (`paint`), language and width (`columns`; undefined for no limit)
 */
export function* summaryLines(
  overview: ClusterOverview,
  warnings: Warnings,
  omitted: Omissions,
  canvas: Canvas,
): Iterable<string> {
  const { paint, translate, columns } = canvas;
  const { effects, risks, description } = warnings;
  yield* headerTexts(overview, description, canvas, { omitted });
  for (const { text } of effects) yield paint.bad(translate(text));
  for (const { text } of risks.slice(0, omitted.has('risks') ? 0 : maxRisks))
    yield paint.warning(translate(['Risk: {0}', text]));
  const emptied = overview.compose?.emptiedContainers;
  if (emptied) {
    const warning = translate([
      'Warning: {0} {1}',
      emptyingText(emptied),
      ['To keep the records, see: {0}', fixedCommand`kafka-lab explain`],
    ]);
    yield* columns === undefined ? [paint.warning(warning)] : wrapWords(paint.warning(warning), columns);
  }
  if (overview.compose) yield* repairLines(overview.compose, translate);
  for (const text of overview.compose ? remarkTexts(overview.compose).map(translate) : [])
    yield* columns === undefined ? [text] : wrapWords(text, columns);
}

interface HeaderOptions {
  /** The overview is of an earlier moment. */
  readonly isPast?: boolean;
  readonly omitted?: Omissions;
}

/** Texts about the whole cluster: release, clock, controller and problems. */
export function headerTexts(
  overview: ClusterOverview,
  { internal }: Description,
  { paint, translate }: Pick<Canvas, 'paint' | 'translate'>,
  { isPast = false, omitted = noOmissions }: HeaderOptions,
): readonly string[] {
  const { kafkaVersion, mode, clusterId, nowMs, clockMode, copy, compose, zooKeeperFailure } = overview;
  const faults = overview.faults.filter((fault) => !isZooKeeperFault(fault));
  const remarks = compose ? [...compose.mistakes, ...compose.notes] : [];
  const impossibleTopics = notableImpossibleTopics(overview).filter(
    (topic) => !remarks.some(({ kind, setting }) => kind === 'replication' && setting === topic.setting),
  );
  const traps = overview.internalTopicTraps ?? [];
  const presentClock: Phrase =
    clockMode === 'live'
      ? ['Clock: {0}, live', timeText(nowMs)]
      : ['Clock: {0}, stands still ({1})', timeText(nowMs), fixedCommand`kafka-lab clock advance 10s`];
  const clock: Phrase = isPast ? ['Clock: {0}, as it was then', timeText(nowMs)] : presentClock;
  const identity: Phrase = [
    '{0} ({1}), cluster {2}',
    paint.heading(`Kafka ${kafkaVersion}`),
    modeNames[mode],
    clusterId,
  ];
  const isAssumed = copy && (copy.facts.quorum !== 'read' || copy.facts.activeController !== 'read');
  const controller = controllerText(overview, { paint, translate });
  const lostInternally = overview.internal.lostRecords;
  // Such a trap says more about the same partitions.
  const isTrap =
    traps.some(({ kind }) => kind === 'cannot-commit') &&
    answersOf[internal[0]?.effect ?? 'healthy'].acksAll === 'refused';
  const ofInternalTopics = isTrap ? undefined : internalLine(internal);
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
    ...(ofInternalTopics ? [paint[toneOf(internal[0]!.effect)](translate(ofInternalTopics))] : []),
    ...(lostInternally > 0
      ? [paint.bad(translate(["Kafka's own topics have lost {0}.", countPhrase(lostInternally, 'record')]))]
      : []),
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

/** The first line, and what happens if nobody acts. Each is a block. */
export function answerBlocks(
  { headline, forecast, scope }: Description,
  { nowMs, scheduled }: ClusterOverview,
  { paint, translate, columns = Infinity }: Canvas,
): readonly (readonly string[])[] {
  const lines = forecastLines(forecast, nowMs, scope);
  const indented = ({ text, tone }: ForecastLine): readonly string[] =>
    wrapLine(`    ${translate(text)}`, columns).map(paint[tone]);
  const hasPending = scheduled?.some(({ problem }) => problem === undefined);
  const title: Phrase = hasPending ? ['{0}, without the pending commands', forecastTitle] : forecastTitle;
  return [
    wrapLine(translate(headline.text), columns).map(paint[headline.tone]),
    lines.length > 0 ? [paint.heading(translate(title)), ...lines.flatMap(indented)] : [],
  ];
}

/** The release, the controller and the time, and then the way to more. */
export function footerLines(overview: ClusterOverview, more: Phrase, { paint, translate }: Canvas): readonly string[] {
  const { kafkaVersion, mode, controller, nowMs, clockMode } = overview;
  const time = shortTimeText(nowMs, nowMs);
  const parts: readonly Phrase[] = [
    `Kafka ${kafkaVersion} (${modeNames[mode]})`,
    ...(controller.available ? [['controller {0}', controller.id!] as const] : []),
    clockMode === 'live' ? time : ['{0} (the clock stands still)', time],
  ];
  return [parts.map(translate).join(', '), translate(more)].map((line) => paint.faint(line));
}
