import { modeNames, profiles } from '../../../../base/profiles/profiles';
import { acksText } from '../../../../base/text/acksText';
import {
  countPhrase,
  distinctPhrases,
  english,
  joinPhrases,
  type Phrase,
  type Translator,
} from '../../../../base/text/phrase';
import { tableLines } from '../../../../base/text/table';
import { offsetsTopic } from '../../../../sim/model/topicNames';
import type { Canvas } from '../../../common/command/printing/canvas';
import { sentenceLines } from '../../rehearse/layout';
import { replicaCount, type Shape } from '../model/shape';
import type { Accident } from '../script/episodes';
import type { ProvedCell } from '../script/proofs';
import { type Naming, namesPhrase, storyOf, storyText } from '../script/story';
import { fewestOf } from '../search/answer';
import type { Finding } from '../search/search';
import type { Subject } from '../survey/subject';
import type { ShapeGroup } from '../survey/survey';
import type { AwaitedAcks, FailureKind, Goal } from '../terms';
import type { Advice } from './advice';
import { advicePhrase, changePhrase, numberPhrase, pricePhrase } from './adviceText';

/** All that `kafka-lab tolerance` has found. */
export interface Report extends Pick<Subject, 'dependencies' | 'transactionsHint'> {
  readonly groups: readonly ShapeGroup[];
  readonly controllersText: Phrase;
  readonly acks: AwaitedAcks;
  /** The question is about partitions of a cluster, and not about settings. */
  readonly isAboutCluster: boolean;
  /** What an imported cluster assumes. Undefined for any other. */
  readonly assumptions: Phrase | undefined;
  /** The user knows the brokers by their ids, from a cluster or from `--racks`. */
  readonly hasOwnIds: boolean;
  readonly cells: readonly ProvedCell[];
  /** The cell whose accident the report tells. */
  readonly told: ProvedCell | undefined;
  /** No search has ended so early that a shorter accident may exist. */
  readonly isToldShortest: boolean;
  readonly verdict: Phrase;
  readonly advice: Advice | undefined;
  readonly textWithoutAdvice: Phrase;
  /** What can make every number lower. */
  readonly unknowns: readonly Phrase[];
  readonly notes: readonly Phrase[];
}

const kindTexts: Readonly<Record<FailureKind, Phrase>> = {
  crash: ['a process dies'],
  power: ['a machine loses power'],
  disk: ['a broker loses its disk'],
  rack: ['a rack loses power'],
  'rack-cut': ['a rack is cut off'],
  any: ['crash, power, disk, freeze or cut'],
};

const goalHeads: Readonly<Record<Goal, Phrase>> = {
  stop: ['Stop writes'],
  lose: ['Lose a record'],
  read: ['Stop reads'],
};

const goalFields = { stop: 'stopsWrites', lose: 'losesRecord', read: 'stopsReads' } as const;

/** JSON output names at most this many partitions for each number. */
const maxNamedPartitions = 1000;

/** "Kafka 3.9.2 (KRaft), 3 replicas, min.insync.replicas=2, acks=all" */
export function settingsPhrase(shape: Shape): Phrase {
  const { kafkaVersion, mode } = profiles[shape.profile];
  const count = replicaCount(shape);
  const parts: readonly Phrase[] = [
    `Kafka ${kafkaVersion} (${modeNames[mode]})`,
    count === 1 ? ['1 replica'] : ['{0} replicas', count],
    `min.insync.replicas=${shape.minInsyncReplicas}`,
    ...(shape.allowsUnclean ? ['unclean.leader.election.enable=true'] : []),
    ...(shape.flushMessages === undefined ? [] : [`flush.messages=${shape.flushMessages}`]),
    `acks=${acksText(shape.acks)}`,
  ];
  return joinPhrases(parts, '{0}, {1}')!;
}

/** Gives the brokers of a cell's script the ids that they have in the cluster. */
export function clusterNaming({ accident, group }: NonNullable<ProvedCell['proof']>): Naming {
  return (id) => group.brokerIds[accident.start.cluster.facts.positions[id - 1]!]!;
}

export function scriptBrokerIds({ start }: Accident): readonly number[] {
  return start.cluster.nodes.filter(({ member }) => !member.isSeparate).map(({ id }) => id);
}

/** Says which brokers of the cluster those of a script stand for. */
export function namingPhrase(proof: NonNullable<ProvedCell['proof']>): Phrase {
  const ids = scriptBrokerIds(proof.accident);
  const ownIds = ids.map(clusterNaming(proof));
  return ['Brokers {0} here stand for brokers {1} of {2}.', ids.join(), ownIds.join(), proof.group.names[0]!];
}

function namesOf(groups: readonly ShapeGroup[]): readonly string[] {
  return [...new Set(groups.flatMap(({ names }) => names))];
}

function weakestNames({ weakest }: ProvedCell): readonly string[] {
  return namesOf(weakest.map(({ group }) => group));
}

function headingOf({ groups, acks, isAboutCluster }: Report): Phrase {
  const settings = groups.map(({ shape }) => settingsPhrase(shape));
  const names = namesOf(groups);
  const shared = distinctPhrases(settings).length === 1 ? settings[0]! : `acks=${acksText(acks)}`;
  if (!isAboutCluster) return shared;
  return ['{0}: {1}', names.length === 1 ? names[0]! : countPhrase(names.length, 'partition'), shared];
}

export function accidentText(cell: ProvedCell, naming: Naming, isShortest: boolean, translate: Translator): string {
  const { accident } = cell.proof!;
  const story = storyOf(accident, naming);
  const heading = (events: string): Phrase => {
    if (story.events.length === 0) return ['Shortest accident: it needs no further failure.'];
    return [isShortest ? 'Shortest accident ({0}): {1}.' : 'An accident ({0}): {1}.', cell.kind, events];
  };
  const text = storyText(story, heading, translate);
  if (accident.goal === cell.goal) return text;
  return `${text} ${translate(['This partition belongs to {0}, so a group cannot commit.', offsetsTopic])}`;
}

function toldText({ told, hasOwnIds, isToldShortest }: Report, translate: Translator): string | undefined {
  return (
    told?.proof && accidentText(told, hasOwnIds ? clusterNaming(told.proof) : (id) => id, isToldShortest, translate)
  );
}

function* tableOf({ cells }: Report, canvas: Canvas): Iterable<string> {
  const { paint, translate } = canvas;
  const goals = [...new Set(cells.map(({ goal }) => goal))];
  const numberText = (cell: ProvedCell): string => {
    const text = translate(numberPhrase(cell));
    return (cell.failureCount ?? Infinity) <= 1 ? paint.bad(text) : text;
  };
  // Three columns of numbers leave less room.
  const descriptionOf = (kind: FailureKind): Phrase =>
    kind === 'any' && goals.length > 2 ? ['crash/power/disk/freeze/cut'] : kindTexts[kind];
  const head: readonly Phrase[] = [['Kind'], ['One failure'], ...goals.map((goal) => goalHeads[goal])];
  const rows = [...new Set(cells.map(({ kind }) => kind))].map((kind) => [
    kind,
    translate(descriptionOf(kind)),
    ...cells.filter((cell) => cell.kind === kind).map(numberText),
  ]);
  yield* sentenceLines(
    canvas,
    goals.length > 2
      ? ['The fewest failures that stop writes, lose an acknowledged record or stop reads:']
      : ['The fewest failures that stop writes, or lose an acknowledged record:'],
  );
  yield* tableLines(paint, head.map(translate), () => rows, canvas.columns);
  const stopsWithOne = (kind: FailureKind): boolean =>
    cells.some((cell) => cell.kind === kind && cell.goal === 'stop' && cell.failureCount === 1);
  if (stopsWithOne('any') && !stopsWithOne('crash'))
    yield* sentenceLines(
      canvas,
      ['any stops writes at 1 even in a good layout: a cut-off leader keeps its clients.'],
      paint.faint,
    );
}

/** The answer for a screen of 80 x 24. */
export function* reportLines(report: Report, canvas: Canvas): Iterable<string> {
  const { cells, told, groups, isAboutCluster } = report;
  const { paint, translate } = canvas;
  yield* sentenceLines(canvas, report.verdict, paint.heading);
  yield* sentenceLines(canvas, headingOf(report));
  yield* tableOf(report, canvas);
  yield* sentenceLines(canvas, report.controllersText, paint.faint);
  if (report.transactionsHint) yield* sentenceLines(canvas, report.transactionsHint, paint.faint);
  for (const note of [...report.unknowns, ...report.notes]) yield* sentenceLines(canvas, note, paint.warning);
  if (report.assumptions) yield* sentenceLines(canvas, report.assumptions, paint.faint);
  yield '';
  if (isAboutCluster && groups.length > 1) {
    const stop = fewestOf(cells.filter(({ goal }) => goal === 'stop'));
    if (stop && stop !== told)
      yield* sentenceLines(canvas, ['First to stop writes: {0}', namesPhrase(weakestNames(stop))]);
    if (told) yield* sentenceLines(canvas, ['Weakest, and meant below: {0}', namesPhrase(weakestNames(told))]);
  }
  const story = toldText(report, translate);
  if (story) yield* sentenceLines(canvas, story);
  yield* sentenceLines(canvas, report.advice ? advicePhrase(report.advice) : report.textWithoutAdvice);
}

/** The fields for `--format json`, which is never translated. */
export function reportData(report: Report): object {
  const { cells, told, advice, isAboutCluster } = report;
  const countOf = ({ failureCount }: Finding): number | null => failureCount ?? null;
  const kinds = [...new Set(cells.map(({ kind }) => kind))].map((kind) => {
    const row = cells.filter((cell) => cell.kind === kind);
    const byGoal = (valueOf: (cell: ProvedCell) => unknown) =>
      Object.fromEntries(row.map((cell) => [goalFields[cell.goal], valueOf(cell)]));
    const open = row.filter(({ failureCount }) => failureCount === undefined);
    const searchedUpTo = Math.min(...(open.length > 0 ? open : row).map((cell) => cell.searchedUpTo));
    const partitions = isAboutCluster && {
      partitions: byGoal((cell) => weakestNames(cell).slice(0, maxNamedPartitions)),
    };
    return [kind, { ...byGoal(countOf), searchedUpTo, ...partitions }] as const;
  });
  return {
    profile: report.groups[0]!.shape.profile,
    acks: acksText(report.acks),
    kinds: Object.fromEntries(kinds),
    controllers: english(report.controllersText),
    accident: told ? { kind: told.kind, goal: told.goal, text: toldText(report, english) } : null,
    advice: advice
      ? {
          change: english(changePhrase(advice)),
          ...(isAboutCluster && { partitions: advice.names.slice(0, maxNamedPartitions) }),
          price: english(pricePhrase(advice)),
          kind: advice.gain.kind,
          goal: advice.gain.goal,
          before: countOf(advice.gain.before),
          after: countOf(advice.gain.after),
          searchedUpTo: advice.gain.after.searchedUpTo,
        }
      : null,
    whyNoAdvice: advice ? null : english(report.textWithoutAdvice),
    verdict: english(report.verdict),
    unknowns: report.unknowns.map(english),
    notes: report.notes.map(english),
    dependencies: report.dependencies.map(({ name, whyNotCounted }) => ({
      name,
      whyNotCounted: whyNotCounted ? english(whyNotCounted) : null,
    })),
  };
}
