import { groupBy } from '../../../base/protocol/perTopic';
import { partitionText } from '../../../base/protocol/topicPartition';
import { durationPhrase } from '../../../base/text/durations';
import { countPhrase, type Phrase } from '../../../base/text/phrase';
import { noLeader } from '../../../sim/model/cluster';
import type { Canvas } from '../../common/command/printing/canvas';
import { type Happening, shareOfPartitions, summaryLines } from './findings';
import { limitedTable, sentenceLines, sizeText } from './layout';
import { isWeakened, type Move, type Reassignment } from './reassign';

/**
 * Describes what a reassignment plan does: a summary, a table of the brokers' traffic, and a table of the partitions.
 * Partitions with a problem come first.
 * @param showAll if false, a long table shows only its first rows
 */
export function* reassignLines(result: Reassignment, canvas: Canvas, showAll: boolean): Iterable<string> {
  const { paint, translate } = canvas;
  const { brokers, partitions, isComplete, canStall } = result;
  const problemMoves = partitions.filter((move) => problemsOf(move).length > 0);
  yield* summaryLines(planHappenings(result), result.findings, canvas);
  if (canStall) {
    const sentence =
      'Writes to any topic can use up such a low throttle, and then the reassignment never ends. Use a higher one';
    yield* sentenceLines(canvas, [sentence], paint.warning);
  }
  if (isComplete) yield* sentenceLines(canvas, durationOrHint(result));
  for (const remark of growthRemarks(partitions)) yield* sentenceLines(canvas, remark, paint.warning);
  if (brokers.length > 0) {
    yield '';
    const rows = brokers.map((each) => [String(each.broker), sizeText(each.sentBytes), sizeText(each.receivedBytes)]);
    yield* limitedTable([['Broker'], ['Sends'], ['Receives']], rows, canvas, showAll);
  }
  yield '';
  /** "before -> after", or only one value if it does not change. */
  const change = (...states: readonly (string | number)[]) =>
    [...new Set(states)].map((each) => (each === noLeader ? '-' : each)).join(' -> ');
  const rows = [...new Set([...problemMoves, ...partitions])].map((move) => [
    partitionText(move),
    change(move.replicasBefore.join(), move.replicas.join()),
    change(move.leaderBefore, move.leader),
    sizeText(move.bytes),
    problemsOf(move)
      .map((problem) => paint.bad(translate(problem)))
      .join(', ') || '-',
  ]);
  yield* limitedTable([['Partition'], ['Replicas'], ['Leader'], ['To copy'], ['Problem']], rows, canvas, showAll);
}

/** What a plan has done, the worst first. */
function planHappenings({ partitions, isComplete, canStall, findings }: Reassignment): readonly Happening[] {
  const happenings: Happening[] = [];
  const addHarm = (matches: (move: Move) => boolean | undefined, clauseOf: (subject: Phrase) => Phrase): void => {
    const names = new Set(partitions.filter(matches).map(partitionText));
    if (names.size > 0) happenings.push({ clause: clauseOf(shareOfPartitions(names, findings)), isHarm: true });
  };
  addHarm(
    (move) => !move.isComplete,
    (subject) => ['the reassignment of {0} did not complete', subject],
  );
  addHarm(
    (move) => move.refusesWritesMeanwhile,
    (subject) => ['{0} refused writes with acks=all while new replicas were copying', subject],
  );
  addHarm(
    (move) => move.isComplete && isWeakened(move),
    (subject) => ['the plan left {0} less protected', subject],
  );
  if (!isComplete) return happenings;
  const clause: Phrase = [
    canStall ? 'the plan completed without writes: {0}, {1} to copy' : 'the plan completed: {0}, {1} to copy',
    countPhrase(partitions.length, 'partition'),
    sizeText(partitions.reduce((sum, move) => sum + move.bytes, 0)),
  ];
  return [...happenings, { clause, isHarm: false }];
}

/** More replicas do no harm, but may be an accident: during a move, --generate counts the old and the new ones. */
function growthRemarks(moves: readonly Move[]): readonly Phrase[] {
  const grown = moves.filter(({ replicas, replicasBefore }) => replicas.length > replicasBefore.length);
  const byChange = groupBy(grown, ({ replicas, replicasBefore }) => `${replicasBefore.length} -> ${replicas.length}`);
  return [...byChange].map(([change, alike]) => [
    'The replication factor of {0} rises: {1}',
    countPhrase(alike.length, 'partition'),
    change,
  ]);
}

/** Says how long the plan takes, or what the user must add to find that out. */
function durationOrHint({ brokers: [busiest], throttle, copyRate, durationMs, wait }: Reassignment): Phrase {
  // `busiest` is undefined if no broker has data to copy. The real partitions may still have data.
  // `kafka-lab init --like` knows their sizes only if it gets the output of kafka-log-dirs.
  if (!busiest)
    return [
      'If the real partitions have data, import the cluster again and add the output of kafka-log-dirs --describe',
    ];
  const rate = copyRate ?? throttle;
  if (rate === null) return ['Add --throttle BYTES_PER_SECOND to see how long it takes'];
  if (wait)
    return [
      'At {0}/s the reassignment takes about {1}. That includes a wait of {2}, because {3}',
      sizeText(rate),
      durationPhrase(durationMs!),
      durationPhrase(wait.durationMs),
      wait.text,
    ];
  return [
    'At {0}/s the reassignment takes about {1}. Broker {2} needs the most time. New records make it longer',
    sizeText(rate),
    durationPhrase(durationMs!),
    busiest.broker,
  ];
}

function problemsOf(move: Move): readonly Phrase[] {
  const { isComplete, waitsFor, isBelowMinIsr, losesRack, sharesRack, replicas, replicasBefore } = move;
  const problems: Phrase[] = [];
  if (!isComplete)
    problems.push(waitsFor.length > 0 ? ['stuck until broker {0} is in sync', waitsFor.join(', ')] : ['stuck']);
  if (move.refusesWritesMeanwhile) problems.push(['under min ISR meanwhile']);
  if (isBelowMinIsr) problems.push(['fewer replicas than min.insync.replicas']);
  if (replicas.length < replicasBefore.length)
    problems.push(['fewer replicas than before: {0} -> {1}', replicasBefore.length, replicas.length]);
  if (losesRack) problems.push(['in fewer racks than before']);
  if (sharesRack) problems.push(['two replicas in one rack, while another has none']);
  return problems;
}
