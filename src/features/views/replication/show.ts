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
import { keepsOldText } from '../../common/command/oldReleases/oldText';
import { type Canvas, terminalCanvas } from '../../common/command/printing/canvas';
import type { FormatOption } from '../../common/command/printing/output';
import { partitionDrawing } from '../../common/command/printing/partitionDrawing';
import { pipeLines } from './pipeLines';
import { headingOf, type ReplicaView, replicasOf } from './replicas';

/** A terminal gets at most this many partitions of a topic. */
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
    const lines = keepsOldText(context)
      ? partitions.flatMap((partition) => [...pipeLines(partition, replicasOf(view, partition), canvas)])
      : terminalLines(view, partitions, canvas);
    for (const line of lines) context.out(line);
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

/** One partition gets its offsets and epochs too. Of several, those with records come first. */
function* terminalLines(view: StoredCluster, partitions: readonly Partition[], canvas: Canvas): Iterable<string> {
  const { paint, translate } = canvas;
  const withLogs = view.partitionIdsWithLogs();
  const hasLogs = ({ topicId, partition }: Partition) => withLogs.has(`${topicId}-${partition}`);
  const ordered =
    partitions.length > maxDrawnPartitions
      ? [...partitions.filter(hasLogs), ...partitions.filter((each) => !hasLogs(each))]
      : partitions;
  const drawn = ordered.slice(0, maxDrawnPartitions);
  for (const partition of drawn) {
    const elr = partition.elr.length > 0 ? `, ELR ${partition.elr.join()}` : '';
    yield paint.heading(translate(headingOf(partition)) + elr);
    yield* partitionDrawing(view, partition, { lostRecords: 'listed', showsOffsets: partitions.length === 1 }, canvas);
  }
  const [first] = drawn;
  if (!first) return;
  if (partitions.length === 1) {
    yield '';
    if (hasLogs(first)) yield* offsetTable(replicasOf(view, first), canvas);
    else yield translate(['No records yet.']);
    return;
  }
  const { topic, partition } = ordered[maxDrawnPartitions] ?? first;
  const command = `kafka-lab replication show ${topic}-${partition}`;
  const leftOut = partitions.length - drawn.length;
  yield paint.faint(
    translate(
      leftOut > 0
        ? ['Not shown: {0}. See one: {1}', countPhrase(leftOut, 'partition'), command]
        : ['Offsets and epochs: {0}', command],
    ),
  );
}

function* offsetTable(replicas: readonly ReplicaView[], { paint, translate, columns }: Canvas): Iterable<string> {
  const head: readonly Phrase[] = ['', 'LEO', 'HW', ['leader knows'], ['leader epochs']];
  const rows = replicas.map((replica): readonly (Phrase | number)[] => [
    ['broker {0}', replica.broker],
    replica.endOffset,
    replica.highWatermark,
    replica.knownToLeader === null ? '-' : `LEO ${replica.knownToLeader}`,
    epochsPhrase(replica),
  ]);
  const cells = rows.map((row) => row.map(translate));
  for (const line of tableLines(paint, head.map(translate), () => cells, columns && columns - indent.length))
    yield indent + line;
  yield paint.faint(translate(['LEO is the log end offset, and HW the high watermark.']));
}

/** The latest epochs of a log, each with its first offset. */
function epochsPhrase({ epochs }: ReplicaView): Phrase {
  const latest = epochs
    .slice(-maxListedEpochs)
    .map(({ epoch, startOffset }): Phrase => ['{0} from offset {1}', epoch, startOffset]);
  return joinPhrases(epochs.length > maxListedEpochs ? ['…', ...latest] : latest, '{0}, {1}') ?? '-';
}
