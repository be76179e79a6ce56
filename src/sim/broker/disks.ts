import { batchSize, type RecordBatch } from '../../base/protocol/recordBatch';
import { abortedIn, metadataIndexes } from '../cluster/disks/partitionFolders';
import { isSamePath, namesBelow, pathFrom } from '../cluster/disks/paths';
import { diskEntry, expandOnDisks, kafkaDirs } from '../cluster/disks/tree';
import type { MetadataBatch } from '../cluster/kraft/metadataBatches';
import { metadataFile } from '../cluster/kraft/metadataFiles';
import { metaPropertiesOf, ownerProblem } from '../cluster/metaProperties';
import { type ProducerState, producersAt } from '../log/producers';
import { type AbortedTransaction, batchesOf } from '../log/read';
import { type Indexes, indexesOf, indexIntervalOf } from '../log/segmentFiles';
import { type Segment, segmentsOf } from '../log/segments';
import { asRecordBatch } from '../log/storedBatch';
import { type ClientLocation, containerNameOf } from '../model/addresses';
import type { CommandCause } from '../model/causes';
import type { Partition } from '../model/cluster';
import { containerNamed } from '../model/containers';
import { findPartition } from '../model/findPartition';
import { hasProcess } from '../model/liveness';
import { emptyLog, type ReplicaLog, type StoredBatch } from '../model/log';
import { allDirsOf, logDirsOf } from '../model/logDirs';
import type { FormatDirectoryRecord } from '../model/records';
import type { MetaProperties } from '../model/storage';
import type { ClusterView } from '../model/turn';
import type { ClusterHost } from './host';

export type { MetaProperties };

/**
 * A batch in a segment's file. `control` says whether it is a transaction marker. `hasOmittedNoOpsBefore` marks a batch
 * of the metadata log before which kafka-lab left out some NoOpRecords.
 */
export type FileBatch = RecordBatch & Pick<StoredBatch, 'control'> & Pick<MetadataBatch, 'hasOmittedNoOpsBefore'>;

/** A segment's indexes. The files of the active segment are longer, because they have room for further entries. */
export interface FileIndexes extends Indexes {
  readonly batches: readonly FileBatch[];
  readonly isActive: boolean;
}

/** The folders in which relative paths begin. */
export interface StartFolders {
  readonly ofTool: string;
  readonly ofSettings: string;
}

const noNode = -1;

interface FoundSegment {
  readonly partition: Partition;
  readonly log: ReplicaLog;
  readonly segment: Segment;
}

/** The disks of the simulated nodes, for tools that read directories and files instead of asking a broker. */
export class Disks {
  constructor(
    private readonly host: ClusterHost,
    /** The history stores this cause when a directory is formatted. */
    private readonly cause: CommandCause,
    /** A tool in a container sees only the disks of that container's node. */
    private readonly location: ClientLocation = 'here',
    private readonly startFolders?: () => StartFolders,
  ) {}

  /** A file's path that begins with its directory as the node's setting spells it. */
  private asInSettings(view: ClusterView, path: string): string {
    const dirs = kafkaDirs(view, this.nodeId(view)).map((dir) => dir.path);
    const below = (namesIn: (dir: string) => readonly string[] | undefined) =>
      dirs.flatMap((dir) => {
        const names = namesIn(dir);
        return names ? [dir, ...names].join('/') : [];
      })[0];
    const direct = below((dir) => namesBelow(dir, path));
    const folders = direct === undefined ? this.startFolders?.() : undefined;
    if (!folders) return direct ?? path;
    return below((dir) => namesBelow(pathFrom(folders.ofSettings, dir), pathFrom(folders.ofTool, path))) ?? path;
  }

  /** The node whose disks the tool sees; undefined for all nodes. */
  private nodeId(view: ClusterView): number | undefined {
    const name = containerNameOf(this.location);
    return name === undefined ? undefined : (containerNamed(view, name)?.nodeId ?? noNode);
  }

  /** Marks directories as formatted in the cluster's file. No real directory is created or changed. */
  format(dirs: readonly Omit<FormatDirectoryRecord, 'type'>[]): void {
    this.host.change(this.cause, (turn) => {
      for (const dir of dirs) turn.emit({ type: 'FormatDirectoryRecord', ...dir });
    });
  }

  /** meta.properties of a formatted directory; undefined if there is none. */
  metaProperties(directory: string): MetaProperties | undefined {
    return this.host.read((view) => {
      const node = view.node(this.nodeId(view) ?? noNode);
      return metaPropertiesOf(view, directory, node && allDirsOf(node).includes(directory) ? node : undefined);
    });
  }

  /** Whether the directory is a new disk that is not formatted yet. False for an unknown path. */
  isUnformattedDisk(directory: string): boolean {
    // `formattedDir` returns null for such a disk, and undefined for an unknown path.
    return this.host.read((view) => view.formattedDir(directory) === null);
  }

  /** Kafka's error message if the directory belongs to another node or cluster, otherwise undefined. */
  ownerProblem(directory: string, clusterId: string, nodeId: number): string | undefined {
    const found = this.metaProperties(directory);
    return found && ownerProblem(directory, found, clusterId, nodeId);
  }

  /** Whether a node's process holds the directory's lock. A paused process still does. */
  isLocked(directory: string): boolean {
    return this.host.read((view) =>
      view.nodes().some((node) => hasProcess(node) && logDirsOf(node).includes(directory)),
    );
  }

  /** The paths that match a pattern. The user's shell cannot see the simulated disks, so it passes the pattern on. */
  expand(pattern: string): readonly string[] {
    return this.host.read((view) => {
      const dirs = kafkaDirs(view, this.nodeId(view));
      return expandOnDisks(dirs, pattern, (path) => {
        const entry = diskEntry(dirs, path);
        const folders = entry ? undefined : this.startFolders?.();
        if (!folders) return entry;
        const fromRoot = dirs.map((dir) => ({ ...dir, path: pathFrom(folders.ofSettings, dir.path) }));
        return diskEntry(fromRoot, pathFrom(folders.ofTool, path));
      });
    });
  }

  /**
   * The batches of a segment, by the path of one of its files, such as /var/kafka/data-1/t-0/00000000000000000000.log.
   * Undefined if there is no such segment.
   */
  batches(typedPath: string): readonly FileBatch[] | undefined {
    return this.host.read((view) => {
      const path = this.asInSettings(view, typedPath);
      // The path may belong to KRaft's metadata log instead of a topic.
      const metadata = metadataBatches(view, path, this.nodeId(view));
      if (metadata) return metadata;
      const found = findSegment(view, path, this.nodeId(view));
      return found && fileBatches(view, found);
    });
  }

  /** A segment's indexes with the batches that they point to, by the path of one of its files. */
  indexes(typedPath: string): FileIndexes | undefined {
    return this.host.read((view) => {
      const path = this.asInSettings(view, typedPath);
      const metadata = metadataBatches(view, path.replace(/\.(?:time)?index$/, '.log'), this.nodeId(view));
      if (metadata) return { ...metadataIndexes(metadata, /* isClosed */ false), batches: metadata, isActive: true };
      const found = findSegment(view, path, this.nodeId(view));
      if (!found) return undefined;
      const { partition, log, segment } = found;
      const interval = indexIntervalOf(view, partition, log.broker, segment.baseOffset);
      const batches = fileBatches(view, found);
      const sizedBatches = batches.map((batch) => ({ ...batch, bytes: batchSize(batch) }));
      const { isActive } = segment;
      return { ...indexesOf(sizedBatches, interval, /* isClosed */ !isActive), batches, isActive };
    });
  }

  /**
   * The content of a .snapshot file: the producers' state at the start of a segment. Undefined if there is no such
   * file, as for the segment that starts at offset 0.
   */
  producerSnapshot(typedPath: string): readonly ProducerState[] | undefined {
    return this.host.read((view) => {
      const path = this.asInSettings(view, typedPath);
      const found = findSegment(view, path, this.nodeId(view));
      if (!found || found.segment.baseOffset === 0) return undefined;
      return producersAt(view, found.partition, found.log, found.segment.baseOffset);
    });
  }

  /** Aborted transactions whose end marker is in this segment. */
  abortedTransactions(typedPath: string): readonly AbortedTransaction[] {
    return this.host.read((view) => {
      const path = this.asInSettings(view, typedPath);
      const found = findSegment(view, path, this.nodeId(view));
      return found ? abortedIn(view, found, found.segment) : [];
    });
  }
}

function metadataBatches(
  view: ClusterView,
  path: string,
  nodeId: number | undefined,
): readonly FileBatch[] | undefined {
  const batches = nodeId === noNode ? undefined : metadataFile(view, path, view.node(nodeId ?? noNode));
  return batches && Array.from(batches, (batch) => ({ ...batch, control: 'none' }));
}

function findSegment(view: ClusterView, path: string, nodeId: number | undefined): FoundSegment | undefined {
  const match = /^(.*)\/([^/]+)-(\d+)\/(\d{20})\.[a-z]+$/.exec(path);
  if (!match) return undefined;
  const [, dir = '', topic = '', number, base] = match;
  const broker = kafkaDirs(view, nodeId).find(
    ({ path: each, node }) => node && node.role !== 'controller' && isSamePath(each, dir),
  )?.node;
  const partition = findPartition(view, { topic, partition: Number(number) });
  if (!broker || !partition?.replicas.includes(broker.id)) return undefined;
  const log = view.replicaLogs(partition).get(broker.id) ?? emptyLog(broker.id);
  for (const segment of segmentsOf(view, partition, log))
    if (segment.baseOffset === Number(base)) return { partition, log, segment };
  return undefined;
}

function fileBatches(view: ClusterView, { partition, log, segment }: FoundSegment): readonly FileBatch[] {
  return Array.from(batchesOf(view, partition, log, segment.baseOffset, segment.endOffset), asRecordBatch);
}
