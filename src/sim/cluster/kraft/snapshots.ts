import { MetadataImage } from '../../../base/protocol/metadataImage';
import type { RecordBatch } from '../../../base/protocol/recordBatch';
import type { ActiveController, ClusterNode } from '../../model/cluster';
import { hasProcess, isController } from '../../model/liveness';
import type { RecordType } from '../../model/records';
import type { ClusterView } from '../../model/turn';
import type { ControlRecord } from './controlBatch';
import { controlRecordOf, isControlEntry } from './controlEntries';
import { imageRecords } from './imageRecords';
import { metadataRecordTypes, noOpIntervalMs, unstoredRecordCount } from './metadataLog';
import { isSameVoter } from './quorum';
import { quorumStartOffset, readMetadataLog } from './readMetadataLog';
import { snapshotBatches } from './snapshotBatches';
import { toMetadataRecord } from './toMetadataRecord';

/** A snapshot of the metadata log, whose file name contains the offset and the epoch. */
export interface MetadataSnapshot {
  /** The snapshot has the state before this offset. */
  readonly offset: number;
  /** Epoch of the last record before it. */
  readonly epoch: number;
  /** Time of writing, ms. */
  readonly timeMs: number;
}

/** We keep at most this many snapshots per node. Kafka limits their size instead (metadata.max.retention.bytes). */
const maxSnapshots = 1000;

/**
 * Computes a node's snapshots of the metadata log, oldest first. After its start or its last snapshot, the node waits
 * for metadata.log.max.snapshot.interval.ms. Then it writes a snapshot when the next record arrives
 * (SnapshotGenerator). While the quorum has a leader, a NoOpRecord arrives every 500 ms. Snapshots are deleted after
 * metadata.max.retention.ms, except for the newest one (KafkaMetadataLog.cleanSnapshots).
 */
export function snapshotsOf(view: ClusterView, node: ClusterNode): readonly MetadataSnapshot[] {
  const config = (name: string) => Number(node.properties[name] ?? view.profile.defaults[name]);
  const intervalMs = Math.ceil(config('metadata.log.max.snapshot.interval.ms') / noOpIntervalMs) * noOpIntervalMs;
  if (!view.controller.quorum.brokersUseKraft || intervalMs === 0) return [];
  const retentionMs = config('metadata.max.retention.ms');
  const maxAgeMs = Math.min(retentionMs < 0 ? Number.POSITIVE_INFINITY : retentionMs, maxSnapshots * intervalMs);
  const keptFromMs = fetchedUntilMs(view, node) - maxAgeMs;
  const snapshots: MetadataSnapshot[] = [...firstSnapshot(view, node)];
  for (const { startedMs, fromMs, untilMs, term } of periodsOf(view, node)) {
    const dueMs = Math.max(Math.max(startedMs, snapshots.at(-1)?.timeMs ?? 0) + intervalMs, fromMs);
    // The time of the first NoOpRecord at or after `dueMs`.
    const firstMs = term.sinceMs + Math.ceil((dueMs - term.sinceMs) / noOpIntervalMs) * noOpIntervalMs;
    // Skip the snapshots that retention has deleted. Keep the last of them, because it may be the newest snapshot.
    const deletedCount = Math.max(0, Math.floor((Math.min(keptFromMs, untilMs) - firstMs) / intervalMs));
    for (let timeMs = firstMs + deletedCount * intervalMs; timeMs <= untilMs; timeMs += intervalMs) {
      // Records written at `timeMs` come after the NoOpRecord that triggers the snapshot, so they do not count.
      const storedCount = view.countRecords(metadataRecordTypes, /* untilMs */ timeMs - 1);
      const offset = storedCount + unstoredRecordCount(term, timeMs);
      snapshots.push({ offset, epoch: term.epoch, timeMs });
    }
  }
  const newest = snapshots.at(-1);
  return snapshots.filter((snapshot) => snapshot === newest || snapshot.timeMs >= keptFromMs);
}

/**
 * The snapshot that kafka-storage writes for an initial voter of a dynamic quorum (KIP-853). It lists the voters
 * (Formatter.writeDynamicQuorumSnapshot). Other nodes have no such snapshot.
 */
function* firstSnapshot(view: ClusterView, node: ClusterNode): Iterable<MetadataSnapshot> {
  if (!isController(node)) return;
  let timeMs = 0;
  for (const { record } of view.history(['ControllerChangeRecord', 'VotersRecord', 'RegisterControllerRecord'])) {
    if (record.type === 'ControllerChangeRecord') timeMs = record.sinceMs;
    else if (record.type === 'VotersRecord' && record.voters.some((voter) => isSameVoter(voter, node)))
      return yield { offset: 0, epoch: 0, timeMs };
    else return;
  }
}

/** A period (ms) in which a node ran and the quorum had one leader. */
interface Period {
  /** The start of the node's process, or the first registration of a controller if that was later. */
  readonly startedMs: number;
  readonly fromMs: number;
  readonly untilMs: number;
  /**
   * The leader's term. `lostSinceMs` is null while the quorum works. `unlisted` counts the metadata records up to
   * `sinceMs` that the history does not store, such as NoOpRecords.
   */
  readonly term: Pick<ActiveController, 'epoch' | 'sinceMs' | 'lostSinceMs' | 'unlisted'>;
}

function* periodsOf(view: ClusterView, node: ClusterNode): Iterable<Period> {
  let startedMs: number | undefined;
  // Snapshots start with the first registration of a controller. In a migration, this is when all brokers use KRaft.
  let logStartMs: number | undefined;
  let term: Period['term'] | undefined;
  let fromMs = 0;
  const periodUntil = function* (untilMs: number): Iterable<Period> {
    if (term?.lostSinceMs === null && startedMs !== undefined && logStartMs !== undefined)
      yield { startedMs: Math.max(startedMs, logStartMs), fromMs, untilMs, term };
  };
  const quorumStartInHistory = quorumStartOffset(view);
  const types: readonly RecordType[] = [
    'ControllerChangeRecord',
    'RegisterNodeRecord',
    'NodeProcessRecord',
    'RegisterControllerRecord',
  ];
  for (const { offset, timeMs, record } of view.history(types)) {
    if (record.type === 'RegisterNodeRecord') {
      // An earlier node had the same id.
      if (record.id === node.id) startedMs = undefined;
    } else if (offset < quorumStartInHistory && record.type !== 'NodeProcessRecord') continue;
    else if (record.type === 'RegisterControllerRecord') logStartMs ??= timeMs;
    else if (record.type === 'ControllerChangeRecord') {
      yield* periodUntil(timeMs);
      const { epoch, sinceMs, lostSinceMs = null, unlisted = 0 } = record;
      term = { epoch, sinceMs, lostSinceMs, unlisted };
      // A leader's first record is its LeaderChangeMessage, which triggers no snapshot.
      fromMs = timeMs + 1;
    } else if (record.type === 'NodeProcessRecord' && record.id === node.id) {
      yield* periodUntil(timeMs);
      startedMs = hasProcess(record) ? (startedMs ?? record.sinceMs) : undefined;
    }
  }
  yield* periodUntil(fetchedUntilMs(view, node));
}

/** The time (ms) until which a node received the metadata log: now, or the end of its process. */
export function fetchedUntilMs(view: ClusterView, node: ClusterNode): number {
  return hasProcess(node) ? view.nowMs : node.processSinceMs;
}

/** The name of a snapshot's file (Snapshots.filenameFromSnapshotId). */
export function snapshotFileName({ offset, epoch }: MetadataSnapshot): string {
  return `${String(offset).padStart(20, '0')}-${String(epoch).padStart(10, '0')}.checkpoint`;
}

/** The batches of a snapshot's file. They describe the metadata before the snapshot's offset (SnapshotEmitter). */
export function snapshotFile(view: ClusterView, { offset, epoch, timeMs }: MetadataSnapshot): Iterable<RecordBatch> {
  const image = new MetadataImage();
  const controlRecordsByType = new Map<string, ControlRecord>();
  for (const entry of readMetadataLog(view)) {
    const isControl = isControlEntry(view, entry);
    // The snapshot at offset 0 has only the initial control records of a dynamic quorum. We read them from the start of
    // the log, because the first leader writes them there again.
    if (entry.offset >= offset && !(offset === 0 && isControl)) break;
    if (!isControl) image.replay(toMetadataRecord(view, entry));
    else if (entry.type !== 'LeaderChangeMessage') controlRecordsByType.set(entry.type, controlRecordOf(view, entry));
  }
  // `lastContainedMs` is the header's field LastContainedLogTimestamp.
  // `quorum` has the control records with kraft.version and the voters.
  const headerData = { epoch, timeMs, lastContainedMs: timeMs, quorum: [...controlRecordsByType.values()] };
  return snapshotBatches(headerData, offset === 0 ? [] : imageRecords(image, view.profile));
}

/** bootstrap.checkpoint, which kafka-storage format writes: the first records of a new quorum's log. */
export function bootstrapFile(view: ClusterView): Iterable<RecordBatch> {
  const features = [];
  for (const entry of readMetadataLog(view)) {
    if (entry.type === 'RegisterControllerRecord') break;
    if (entry.type === 'FeatureLevelRecord' && !isControlEntry(view, entry)) features.push(entry);
  }
  const { timeMs = view.nowMs } = features[0] ?? {};
  const records = features.map((entry) => toMetadataRecord(view, entry));
  return snapshotBatches({ epoch: 0, timeMs, lastContainedMs: 0 }, records);
}
