import { parsePartitionName } from '../../../base/protocol/topicPartition';
import { printEnvelope } from '../../../base/text/envelope';
import { countPhrase, english, joinPhrases, type Phrase } from '../../../base/text/phrase';
import { tableLines } from '../../../base/text/table';
import { noLeader, type Partition } from '../../../sim/model/cluster';
import type { StoredCluster } from '../../../sim/model/storedCluster';
import { existingPartition } from '../../../sim/operations/operation';
import { selectionOf } from '../../common/command/arguments/selection';
import type { TopicPattern } from '../../common/command/arguments/topicPattern';
import type { CliContext } from '../../common/command/context';
import { suggested } from '../../common/command/hints/suggestedCommand';
import { type Canvas, terminalCanvas } from '../../common/command/printing/canvas';
import type { FormatOption } from '../../common/command/printing/output';
import { partitionDrawing } from '../../common/command/printing/partitionDrawing';
import { drawnToFit, fitsScreen, freeRows } from '../../common/command/printing/scrolling';
import { headingOf, type ReplicaView, replicasOf } from './replicas';

/** These limits apply if the whole text does not fit the screen. */
const maxDrawnPartitions = 3;
const maxListedEpochs = 3;
const indent = '    ';

/** `kafka-lab replication show` */
export async function showReplication(
  context: CliContext,
  argument: TopicPattern,
  { format }: FormatOption,
): Promise<void> {
  const canvas = await terminalCanvas(context);
  context.open().read((view) => {
    const named = namedPartition(view, argument);
    const partitions = named ? [named] : partitionsOfTopics(view, argument);
    if (format === 'json') {
      const all = partitions.map((partition) => partitionData(view, partition));
      return printEnvelope(context.print, 'replication', named ? all[0]! : { partitions: all });
    }
    for (const line of fittingLines(context, view, partitions, canvas)) context.out(line);
  });
}

/** Undefined if the argument names topics. A partition wins over a topic with the same name. */
function namedPartition(view: StoredCluster, { text }: TopicPattern): Partition | undefined {
  const name = parsePartitionName(text);
  const isTopic = !name || (view.topic(text) !== undefined && view.topic(name.topic) === undefined);
  return isTopic ? undefined : existingPartition(view, name);
}

function partitionsOfTopics(view: StoredCluster, pattern: TopicPattern): readonly Partition[] {
  const { matches } = selectionOf(view, pattern);
  return view
    .topics()
    .filter(({ name }) => matches(name))
    .flatMap((topic) => view.partitions(topic));
}

function partitionData(view: StoredCluster, partition: Partition): Readonly<Record<string, unknown>> {
  return {
    topic: partition.topic,
    partition: partition.partition,
    leader: partition.leader === noLeader ? null : partition.leader,
    leaderEpoch: partition.leaderEpoch,
    isr: partition.isr,
    elr: partition.elr,
    replicas: replicasOf(view, partition).map((replica) => ({ ...replica, role: english(replica.role) })),
  };
}

function fittingLines(
  context: CliContext,
  view: StoredCluster,
  partitions: readonly Partition[],
  canvas: Canvas,
): Iterable<string> {
  if (!Number.isFinite(freeRows(context))) return detailedLines(view, partitions, Number.POSITIVE_INFINITY, canvas);
  if (partitions.length < freeRows(context)) {
    const whole = [...detailedLines(view, partitions, Number.POSITIVE_INFINITY, canvas)];
    if (fitsScreen(context, whole)) return whole;
  }
  if (partitions.length > 1)
    return drawnToFit(context, maxDrawnPartitions, (count) => [...overviewLines(view, partitions, count, canvas)]);
  const lines = [...detailedLines(view, partitions, maxListedEpochs, canvas)];
  if (fitsScreen(context, lines)) return lines;
  // The end of an output stays on the screen, so the records go there.
  const gap = lines.indexOf('');
  return [...lines.slice(gap + 1), '', ...lines.slice(0, gap)];
}

/** Each partition with its records, offsets and epochs. */
function* detailedLines(
  view: StoredCluster,
  partitions: readonly Partition[],
  maxEpochs: number,
  canvas: Canvas,
): Iterable<string> {
  const { paint, translate } = canvas;
  const hasLogs = logTestOf(view);
  for (const [index, partition] of partitions.entries()) {
    if (index > 0) yield '';
    yield* headedDrawing(view, partition, { showsOffsets: true }, canvas);
    yield '';
    if (hasLogs(partition)) yield* offsetTable(replicasOf(view, partition), maxEpochs, canvas);
    else yield translate(['No records yet.']);
  }
  if (partitions.some(hasLogs)) yield paint.faint(translate(['LEO is the log end offset, and HW the high watermark.']));
}

/** The records of a few partitions. Those with records come first. */
function* overviewLines(
  view: StoredCluster,
  partitions: readonly Partition[],
  count: number,
  canvas: Canvas,
): Iterable<string> {
  const { paint, translate } = canvas;
  const hasLogs = logTestOf(view);
  const ordered =
    partitions.length > count
      ? [...partitions.filter(hasLogs), ...partitions.filter((each) => !hasLogs(each))]
      : partitions;
  const drawn = ordered.slice(0, count);
  for (const partition of drawn) yield* headedDrawing(view, partition, { showsOffsets: false }, canvas);
  const { topic, partition } = ordered[count] ?? ordered[0]!;
  const command = suggested`kafka-lab replication show ${topic}-${partition}`;
  const leftOut = partitions.length - drawn.length;
  yield paint.faint(
    translate(
      leftOut > 0
        ? ['Not shown: {0}. See one: {1}', countPhrase(leftOut, 'partition'), command]
        : ['Offsets and epochs: {0}', command],
    ),
  );
}

function logTestOf(view: StoredCluster): (partition: Partition) => boolean {
  const withLogs = view.partitionIdsWithLogs();
  return ({ topicId, partition }) => withLogs.has(`${topicId}-${partition}`);
}

function* headedDrawing(
  view: StoredCluster,
  partition: Partition,
  { showsOffsets }: { readonly showsOffsets: boolean },
  canvas: Canvas,
): Iterable<string> {
  const elr = partition.elr.length > 0 ? `, ELR ${partition.elr.join()}` : '';
  yield canvas.paint.heading(canvas.translate(headingOf(partition)) + elr);
  yield* partitionDrawing(view, partition, { lostRecords: 'listed', showsOffsets }, canvas);
}

function* offsetTable(
  replicas: readonly ReplicaView[],
  maxEpochs: number,
  { paint, translate, columns }: Canvas,
): Iterable<string> {
  const head: readonly Phrase[] = ['', 'LEO', 'HW', ['leader knows'], ['leader epochs']];
  const rows = replicas.map((replica): readonly (Phrase | number)[] => [
    ['broker {0}', replica.broker],
    replica.endOffset,
    replica.highWatermark,
    replica.knownToLeader === null ? '-' : `LEO ${replica.knownToLeader}`,
    epochsPhrase(replica, maxEpochs),
  ]);
  const cells = rows.map((row) => row.map(translate));
  for (const line of tableLines(paint, head.map(translate), () => cells, columns && columns - indent.length))
    yield indent + line;
}

/** The latest epochs of a log, each with its first offset. */
function epochsPhrase({ epochs }: ReplicaView, maxEpochs: number): Phrase {
  const latest = epochs
    .slice(-maxEpochs)
    .map(({ epoch, startOffset }): Phrase => ['{0} from offset {1}', epoch, startOffset]);
  return joinPhrases(epochs.length > maxEpochs ? ['…', ...latest] : latest, '{0}, {1}') ?? '-';
}
