import { type MetadataEntry, MetadataLogReader } from '../../cluster/kraft/readMetadataLog';
import type { PartitionCounts } from '../../metrics/partitionCounts';
import type { EventGroup } from '../../model/event';
import type { HistoryEntry } from '../../model/history';
import type { PastCluster, StoredCluster } from '../../model/storedCluster';
import type { LogTail, TailLine } from '../../nodeLogs/logTail';
import { causePhrase, causeText } from '../../story/causeText';
import { english, type Tell } from '../../text/phrase';
import { type EventOverview, eventOverview, isTrouble } from '../overview/events';
import { KnownTopics } from '../overview/knownTopics';
import type { TopicPartitions } from '../overview/partitions';
import { type Scene, type ScenePartition, sceneOf } from './scene';

/** The cluster after one event. */
export interface Frame {
  /** Cluster time, ms. */
  readonly timeMs: number;
  /** The event's cause, such as "by kafka-lab broker kill 1". */
  readonly why: string;
  readonly events: readonly EventOverview[];
  /** The colour of the event on the page's timeline. */
  readonly weight: 'trouble' | 'change' | 'quiet';
  /** The latest records that the event added to the KRaft quorum's log. */
  readonly metadata: readonly MetadataEntry[];
  /** The last important lines that nodes logged since the frame before. */
  readonly logLines: readonly TailLine[];
  readonly scene: Omit<Scene, 'partitions'>;
  /** The partitions, as indices into the list of all partitions that the film's parts have sent. */
  readonly partitions: readonly number[];
}

/** A part of the cluster's history. Data that several frames share is in it only once. */
export interface FilmPart {
  /** The history begins again with this part. */
  readonly isFirst: boolean;
  readonly partitions: readonly ScenePartition[];
  readonly frames: readonly Frame[];
  /** This part reaches the present. */
  readonly isLast: boolean;
}

const decisive: readonly EventOverview['kind'][] = ['election', 'controller', 'node', 'isr'];

function weightOf(events: readonly EventOverview[]): Frame['weight'] {
  if (events.some(isTrouble)) return 'trouble';
  return events.some(({ kind }) => decisive.includes(kind)) ? 'change' : 'quiet';
}

/** Most metadata records that are shown for one moment. */
const mostMetadata = 12;

/** Turns a cluster's history into frames. Each call of `next` continues with what has happened since. */
export class Film {
  private past: PastCluster | undefined;
  /** Indices of partitions, by their JSON text. */
  private numbers = new Map<string, number>();
  private lastText = '';
  /** Events that no frame shows yet, by the ids of their causes. `lastEvent` is the last row that was read. */
  private readonly events = new Map<number, readonly EventGroup[]>();
  private lastEvent = 0;
  private metadataLog = new MetadataLogReader();
  private known = new KnownTopics<TopicPartitions>();
  private counted = new KnownTopics<PartitionCounts>();
  private logLines: readonly TailLine[] = [];

  /**
   * @param hasTopic selects the topics that are shown; by default all except Kafka's own
   * @param tell puts events into words
   */
  constructor(
    private readonly hasTopic?: (name: string) => boolean,
    private readonly tell: Tell = english,
    private readonly logs?: LogTail,
  ) {}

  /**
   * Returns the history since the last call.
   * @param isEnough called after each frame: if it returns true, the next call continues from there
   */
  next(view: StoredCluster, isEnough: () => boolean = () => false): FilmPart {
    const isFirst = !this.past?.isPastOf(view);
    if (isFirst) {
      this.past?.close();
      this.past = view.replayFromStart();
      this.numbers = new Map();
      this.lastText = '';
      this.events.clear();
      this.lastEvent = 0;
      this.metadataLog = new MetadataLogReader();
      this.known = new KnownTopics();
      this.counted = new KnownTopics();
    }
    const { lastRow, byCause } = view.events.after(this.lastEvent, this.tell);
    this.lastEvent = lastRow;
    for (const [cause, events] of byCause) this.events.set(cause, events);
    const past = this.past!;
    const partitions: ScenePartition[] = [];
    const frames: Frame[] = [];
    let metadata: MetadataEntry[] = [];
    const scope = { known: this.known, counted: this.counted, ...(this.hasTopic && { hasTopic: this.hasTopic }) };
    const see = (entry: HistoryEntry) => {
      this.known.note(entry.record);
      this.counted.note(entry.record);
      const found = this.metadataLog.read(entry);
      if (found.length > 0) metadata = [...metadata, ...found].slice(-mostMetadata);
    };
    for (const { offset, timeMs, cause } of past.moments(view, see)) {
      const { partitions: shown, ...scene } = sceneOf(past.view, scope, offset);
      const events = (this.events.get(cause.id) ?? []).map((group) => eventOverview(group, this.tell));
      this.events.delete(cause.id);
      const numbers = shown.map((partition) => this.numberOf(partition, partitions));
      const text = JSON.stringify([{ ...scene, nowMs: 0 }, numbers]);
      const shownLines = this.logLines;
      this.logLines = this.logs?.at(view, offset) ?? [];
      const logLines = this.logLines.filter((line) => !shownLines.includes(line));
      if (text !== this.lastText || events.length > 0 || logLines.length > 0)
        frames.push({
          timeMs,
          why: this.tell === english ? causeText(cause) : this.tell(causePhrase(cause)),
          events,
          weight: weightOf(events),
          metadata,
          logLines,
          scene,
          partitions: numbers,
        });
      metadata = [];
      this.lastText = text;
      if (isEnough()) return { isFirst, partitions, frames, isLast: false };
    }
    return { isFirst, partitions, frames, isLast: true };
  }

  close(): void {
    this.past?.close();
  }

  private numberOf(partition: ScenePartition, added: ScenePartition[]): number {
    const text = JSON.stringify(partition);
    let number = this.numbers.get(text);
    if (number === undefined) {
      this.numbers.set(text, (number = this.numbers.size));
      added.push(partition);
    }
    return number;
  }
}
