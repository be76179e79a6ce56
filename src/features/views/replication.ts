import type { TopicPartition } from '../../base/protocol/topicPartition';
import { displayWidth, padEnd } from '../../base/text/columns';
import { printEnvelope } from '../../base/text/envelope';
import { countPhrase, english, type Phrase } from '../../base/text/phrase';
import { setCatchUpTime } from '../../sim/cluster/catchUp';
import { isFetching, isFetchingFrom } from '../../sim/log/replication';
import { type FetchStep, runFetchStep } from '../../sim/log/stepwiseFetches';
import { isCatchingUp } from '../../sim/model/catchUp';
import { noLeader, type Partition } from '../../sim/model/cluster';
import { isLinked, roundTripMs } from '../../sim/model/linkedNodes';
import { emptyLog, type ReplicaLog } from '../../sim/model/log';
import type { ClusterView } from '../../sim/model/turn';
import { isReplicationStepwise, setStepwiseReplication } from '../../sim/operations/faults';
import { beginLoad, endLoad } from '../../sim/operations/load';
import { existingPartition } from '../../sim/operations/operation';
import { epochRanges } from '../../sim/rules/lineage';
import { type CliContext, CliRefusal, causeOf } from '../common/command/context';
import { type Canvas, terminalCanvas } from '../common/command/printing/canvas';
import { type FormatOption, printWrapped } from '../common/command/printing/output';

/** The drawing of a log shows only its last records, at most this many. */
const maxDrawnRecords = 60;

const minRoleColumns = 22;

/** The characters that stand for leader epochs 0, 1, 2 and so on. A greater epoch is drawn as "#". */
const epochDigits = '0123456789abcdefghijklmnopqrstuvwxyz';

/** The data that `kafka-lab replication show` prints for one replica. */
interface ReplicaView extends Omit<ReplicaLog, 'lineage' | 'fetchedOffset' | 'firstSegment' | 'cleaned'> {
  readonly role: Phrase;
  readonly epochs: readonly { readonly epoch: number; readonly startOffset: number; readonly endOffset: number }[];
  /** The end of this follower's log as the leader knows it; null for the leader, or if no leader knows it. */
  readonly knownToLeader: number | null;
}

/** `kafka-lab replication show` */
export async function showReplication(context: CliContext, name: TopicPartition, options: FormatOption): Promise<void> {
  const { partition, replicas } = context.open().read((view) => readReplicas(view, name));
  if (options.format === 'json')
    return printEnvelope(context.print, 'replication', {
      ...name,
      leader: partition.leader === noLeader ? null : partition.leader,
      leaderEpoch: partition.leaderEpoch,
      isr: partition.isr,
      elr: partition.elr,
      replicas: replicas.map((replica) => ({ ...replica, role: english(replica.role) })),
    });
  const canvas = await terminalCanvas(context);
  for (const line of replicaLines(partition, replicas, canvas)) context.out(line);
}

/** `kafka-lab replication stepwise` and `replication settled` */
export function setReplicationMode(context: CliContext, mode: 'stepwise' | 'settled'): void {
  context.open().change(causeOf(context), (turn) => setStepwiseReplication(turn, mode === 'stepwise'));
}

/** `kafka-lab replication catch-up` */
export function chooseCatchUpTime(context: CliContext, durationMs: number): void {
  context.open().change(causeOf(context), (turn) => setCatchUpTime(turn, durationMs));
}

/** `kafka-lab replication load` */
export function chooseLoad(context: CliContext, topics: readonly string[], { off }: { readonly off?: true }): void {
  context.open().change(causeOf(context), (turn) => (off ? endLoad : beginLoad)(turn, topics));
}

/** `kafka-lab clock step` */
export function fetchOnce(context: CliContext): void {
  const step = context.open().change(causeOf(context), (turn) => {
    if (!isReplicationStepwise(turn))
      throw new CliRefusal([
        'No step is pending: followers fetch immediately. To change that: kafka-lab replication stepwise',
      ]);
    return runFetchStep(turn);
  });
  printWrapped(
    context,
    step ? stepPhrase(step) : ['Nothing to fetch: every follower has all records and knows the high watermark'],
  );
}

/** Draws the logs of a partition's replicas below each other, with one character for each record. */
function* replicaLines(
  { topic, partition, leader, leaderEpoch, isr }: Partition,
  replicas: readonly ReplicaView[],
  { paint, translate }: Canvas,
): Iterable<string> {
  yield paint.heading(
    translate([
      '{0}: leader {1}, leader epoch {2}, ISR {3}',
      `${topic}-${partition}`,
      leader === noLeader ? ['none'] : leader,
      leaderEpoch,
      isr.length === 0 ? ['none'] : isr.join(),
    ]),
  );
  const maxEndOffset = Math.max(...replicas.map(({ endOffset }) => endOffset));
  const from = Math.max(0, maxEndOffset - maxDrawnRecords);
  if (maxEndOffset === 0) yield translate(['No records yet.']);
  const roles = replicas.map(({ role }) => translate(role));
  const roleWidth = Math.max(minRoleColumns, ...roles.map(displayWidth));
  for (const [index, replica] of replicas.entries()) {
    const { broker, endOffset, highWatermark, knownToLeader } = replica;
    const role = roles[index]!;
    const offsets: Phrase =
      knownToLeader === null
        ? ['LEO {0}, HW {1}', endOffset, highWatermark]
        : ['LEO {0}, HW {1}, leader knows LEO {2}', endOffset, highWatermark, knownToLeader];
    const label = `${String(broker).padStart(3)} ${padEnd(role, roleWidth)}`;
    yield `  ${label} ${drawLog(replica, from, maxEndOffset)}  ${translate(offsets)}`;
  }
  if (maxEndOffset === 0) return;
  yield paint.faint(
    [
      translate(['Each character is one record and shows its leader epoch.']),
      translate(['"|" marks the high watermark of the replica. "." marks a deleted record.']),
    ].join(' '),
  );
  if (from > 0) yield paint.faint(translate(['Only the last {0} records are shown.', maxDrawnRecords]));
}

/** The effect of one fetch, as a sentence. `after.fetchedOffset` is the offset from which the follower fetched. */
function stepPhrase({ partition, before, after }: FetchStep): Phrase {
  const fetched = after.endOffset - after.fetchedOffset;
  let phrase: Phrase = [
    'Broker {0} fetched {1} from offset {2}: {3}',
    after.broker,
    `${partition.topic}-${partition.partition}`,
    after.fetchedOffset,
    fetched === 0 ? ['nothing new'] : countPhrase(fetched, 'record'),
  ];
  const truncatedCount = before.endOffset - after.fetchedOffset;
  if (truncatedCount > 0)
    phrase = ['{0}. Before that, it truncated {1}', phrase, countPhrase(truncatedCount, 'record')];
  if (after.highWatermark !== before.highWatermark)
    phrase = ['{0}. It learned the high watermark {1}', phrase, after.highWatermark];
  return phrase;
}

function readReplicas(
  view: ClusterView,
  name: TopicPartition,
): { readonly partition: Partition; readonly replicas: readonly ReplicaView[] } {
  const partition = existingPartition(view, name);
  const logs = view.replicaLogs(partition);
  const replicas = partition.replicas.map((id): ReplicaView => {
    const log = logs.get(id) ?? emptyLog(id);
    const { broker, startOffset, endOffset, highWatermark, fetchedOffset } = log;
    return {
      broker,
      startOffset,
      endOffset,
      highWatermark,
      role: roleOf(view, partition, id),
      epochs: epochRanges(log),
      // `fetchedOffset` is -1 if the follower has not fetched from this leader yet.
      knownToLeader:
        id === partition.leader || partition.leader === noLeader || fetchedOffset < 0 ? null : fetchedOffset,
    };
  });
  return { partition, replicas };
}

/**
 * A replica's role as text. "Silent" and "down" mean that its broker is not working (`isFetching` is false). "Still
 * leads": the broker has not heard of the new leader. "Slow": the follower does not fetch, or its link has a delay.
 */
function roleOf(view: ClusterView, partition: Partition, id: number): Phrase {
  if (id === partition.leader) return [isFetching(view, id) ? 'leader' : 'leader, silent'];
  const outsideIsr = partition.elr.includes(id) ? 'eligible (ELR)' : 'out of sync';
  const syncState: Phrase = [partition.isr.includes(id) ? 'in sync' : outsideIsr];
  if (!isFetching(view, id)) return ['{0}, down', syncState];
  if (view.partitionKnownTo(id, partition)?.leader === id) return ['{0}, still leads', syncState];
  if (!isLinked(view, id, partition.leader)) return ['{0}, link cut', syncState];
  if (isCatchingUp(view, partition, id)) return ['{0}, catching up', syncState];
  return isFetchingFrom(view, partition, id) && roundTripMs(view, id, partition.leader) === 0
    ? syncState
    : ['{0}, slow', syncState];
}

/** A character for each offset from `from` to `to` (exclusive), and a "|" at the high watermark. */
function drawLog(replica: ReplicaView, from: number, to: number): string {
  let text = '';
  for (let offset = from; offset <= to; offset++) {
    if (offset === replica.highWatermark) text += '|';
    if (offset < to) text += recordCharacter(replica, offset);
  }
  return text.padEnd(to - from + 1);
}

function recordCharacter(replica: ReplicaView, offset: number): string {
  const range = replica.epochs.find(({ startOffset, endOffset }) => startOffset <= offset && offset < endOffset);
  if (!range) return ' ';
  return offset < replica.startOffset ? '.' : (epochDigits[range.epoch] ?? '#');
}
