import { displayWidth, padEnd } from '../../../base/text/columns';
import type { Phrase } from '../../../base/text/phrase';
import type { Partition } from '../../../sim/model/cluster';
import type { Canvas } from '../../common/command/printing/canvas';
import { headingOf, type ReplicaView } from './replicas';

/** The drawing of a log shows only its last records, at most this many. */
const maxDrawnRecords = 60;

const minRoleColumns = 22;

/** The characters that stand for leader epochs 0, 1, 2 and so on. A greater epoch is drawn as "#". */
const epochDigits = '0123456789abcdefghijklmnopqrstuvwxyz';

/** The drawing that a pipe gets, with one character for each record. */
export function* pipeLines(
  partition: Partition,
  replicas: readonly ReplicaView[],
  { paint, translate }: Canvas,
): Iterable<string> {
  yield paint.heading(translate(headingOf(partition)));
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
