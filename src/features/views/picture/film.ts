import type { Translator } from '../../../base/text/phrase';
import { type MetadataEntry, MetadataLogReader } from '../../../sim/cluster/kraft/readMetadataLog';
import type { PartitionCounts } from '../../../sim/metrics/partitionCounts';
import { isLagCause } from '../../../sim/model/causes';
import { containersOf } from '../../../sim/model/containers';
import type { EventGroup } from '../../../sim/model/event';
import type { HistoryEntry } from '../../../sim/model/history';
import type { NodeProcessRecord, RecordCause } from '../../../sim/model/records';
import type { PastCluster, StoredCluster } from '../../../sim/model/storedCluster';
import { isInternalTopic, offsetsTopic, transactionsTopic } from '../../../sim/model/topicNames';
import type { LogTail, TailLine } from '../../../sim/nodeLogs/logTail';
import { causePhrase } from '../../../sim/story/causeText';
import type { TopicPartitions } from '../../common/findings/partitions';
import { TopicCache } from '../../common/findings/topicCache';
import { type EventOverview, eventOverview, isProblem } from '../status/events';
import { withTimerPlan } from '../status/scheduled';
import { PastPageCaches } from './pageCacheEnds';
import { PastStaleLeaders } from './pastStaleLeaders';
import { type Scene, type SceneBroker, type ScenePartition, sceneOf } from './scene';
import type { Beat, TruncationStep } from './step';
import { StepRecorder } from './stepRecorder';

/** The cluster after one command or timer has changed it. The web page plays frames like a film. */
export interface Frame {
  /** Cluster time, ms. */
  readonly timeMs: number;
  /** The cause of the change, such as "by kafka-lab broker kill 1". */
  readonly why: string;
  /** The id of the cause, if it is a command. Each request of a command has its own id. */
  readonly commandId?: number;
  readonly events: readonly EventOverview[];
  /** The first event. '' if only Kafka's own topics have changed. */
  readonly headline: string;
  /** What happened to the partitions since the previous frame, step by step. */
  readonly beats: readonly Beat[];
  /** The latest truncation of each replica, up to this frame. */
  readonly truncations: readonly TruncationStep[];
  /** How serious the events are. It selects the colour of the frame on the page's timeline. */
  readonly weight: 'trouble' | 'change' | 'quiet';
  /** The latest records that the change added to the KRaft quorum's log. */
  readonly metadata: readonly MetadataEntry[];
  /** The latest important lines that nodes logged since the previous frame. */
  readonly logLines: readonly TailLine[];
  readonly scene: Omit<Scene, 'partitions'>;
  /** The states of the partitions, as indices into the concatenated `partitions` of all `FilmPart`s so far. */
  readonly partitions: readonly number[];
}

/** The next frames of the cluster's history, as the server sends them to the page. */
export interface FilmPart {
  /** The history begins again with this part, so the page must drop the earlier parts. */
  readonly isFirst: boolean;
  /** The states of partitions that no earlier part has sent. Frames refer to them by index, which saves space. */
  readonly partitions: readonly ScenePartition[];
  readonly frames: readonly Frame[];
  /** This part reaches the present. */
  readonly isLast: boolean;
}

const changeKinds: readonly EventOverview['kind'][] = ['election', 'controller', 'node', 'isr'];

function weightOf(events: readonly EventOverview[]): Frame['weight'] {
  if (events.some(isProblem)) return 'trouble';
  return events.some(({ kind }) => changeKinds.includes(kind)) ? 'change' : 'quiet';
}

const maxMetadataPerFrame = 12;
/** Each frame repeats all records that it draws. So only this many of the history's last records get such frames. */
const detailedHistoryLength = 3000;
const recordsPerPart = 200;
const maxNamedNodes = 5;
/** Events about the controllers explain a frame only if it has no others. */
const isMinor = ({ kind }: EventOverview) => kind === 'controller';

/** Turns a cluster's history into frames. Each call of `next` continues with what has happened since. */
export class Film {
  /** A second copy of the cluster, into which the history is replayed step by step. */
  private past: PastCluster | undefined;
  /** The index of each state of a partition that was already sent (see `Frame.partitions`), by its JSON text. */
  private indices = new Map<string, number>();
  /** The previous scene as JSON. The same scene gets another frame only if there are new steps, events or log lines. */
  private lastSceneJson = '';
  /** Events that no frame shows yet, by the ids of their causes. */
  private readonly events = new Map<number, readonly EventGroup[]>();
  /** The id of the last row that was read from the table of events. */
  private lastEventRow = 0;
  /** Why the processes of killed nodes have ended. The replayed cluster has no history from which to read that. */
  private readonly ends = new Map<number, Pick<SceneBroker, 'hasExited' | 'hasLostPower'>>();
  private pageCaches: PastPageCaches | undefined;
  private steps: StepRecorder | undefined;
  private staleLeaders = new PastStaleLeaders();
  private metadataLog = new MetadataLogReader();
  /** The latest records of the metadata log since the previous frame. */
  private metadata: readonly MetadataEntry[] = [];
  private overviewCache = new TopicCache<TopicPartitions>();
  private countCache = new TopicCache<PartitionCounts>();
  /** The latest log lines at the previous frame. The next frame gets only the lines that are not among them. */
  private logLines: readonly TailLine[] = [];

  /**
   * @param hasTopic selects the topics that are shown; by default all except Kafka's own
   * @param logs provides the nodes' log lines
   * @param partition selects only the partition with this number
   */
  constructor(
    private readonly hasTopic: ((name: string) => boolean) | undefined,
    private readonly translate: Translator,
    private readonly logs: LogTail,
    private readonly partition?: number,
  ) {}

  /**
   * Returns the history since the last call.
   * @param shouldPause is called after each record. If it returns true, the next call continues there
   */
  framesSinceLastCall(view: StoredCluster, shouldPause: () => boolean = () => false): FilmPart {
    // Start again at the first call, and if replayed records no longer exist, for example after an undo.
    const isFirst = !this.past?.isPastOf(view);
    if (isFirst) {
      this.past?.close();
      this.past = view.emptyCopyForReplay();
      this.indices = new Map();
      this.lastSceneJson = '';
      this.events.clear();
      this.ends.clear();
      this.pageCaches = new PastPageCaches(this.past.view);
      this.lastEventRow = 0;
      this.steps = new StepRecorder(this.hasTopic ?? ((name) => !isInternalTopic(name)));
      this.staleLeaders = new PastStaleLeaders();
      this.metadataLog = new MetadataLogReader();
      this.metadata = [];
      this.overviewCache = new TopicCache();
      this.countCache = new TopicCache();
    }
    const { lastRow, byCause } = view.events.groupedAfterRow(this.lastEventRow, this.translate);
    this.lastEventRow = lastRow;
    for (const [cause, events] of byCause) this.events.set(cause, events);
    const past = this.past!;
    const partitions: ScenePartition[] = [];
    const frames: Frame[] = [];
    const replay = { containers: containersOf(view), unsaved: this.pageCaches?.unsaved };
    const scope = {
      translate: this.translate,
      overviewCache: this.overviewCache,
      countCache: this.countCache,
      partition: this.partition,
      ...(this.hasTopic && { hasTopic: this.hasTopic }),
    };
    const onRecord = (entry: HistoryEntry) => {
      this.overviewCache.invalidate(entry.record);
      this.countCache.invalidate(entry.record);
      if (entry.record.type === 'NodeProcessRecord') this.noteProcess(entry.record);
      this.steps?.add(entry.record);
      this.pageCaches?.apply(entry);
      const newMetadata = this.metadataLog.read(entry);
      if (newMetadata.length > 0) this.metadata = [...this.metadata, ...newMetadata].slice(-maxMetadataPerFrame);
    };
    const firstDetailedOffset = view.past.lastOffset() - detailedHistoryLength;
    let isPaused = false;
    const pauses = () => {
      isPaused = shouldPause();
      return isPaused;
    };
    // A moment is the state after the last record of one cause.
    for (const { offset, timeMs, cause } of past.moments(view, onRecord, pauses)) {
      const hasOnlyOffsets = offset < firstDetailedOffset;
      const moment = this.staleLeaders.addTo(sceneOf(past.view, { ...scope, replay, hasOnlyOffsets }), past.view);
      const { partitions: scenePartitions, ...scene } = this.withExits(moment);
      const beats = this.steps?.finish(moment) ?? [];
      const events = (this.events.get(cause.id) ?? [])
        .map((group) => eventOverview(group, this.translate))
        .map((event) => withTimerPlan(view, event, this.translate));
      this.events.delete(cause.id);
      const indices = scenePartitions.map((partition) => this.indexOf(partition, partitions));
      // The time is set to 0, because a change of only the time needs no frame.
      const sceneJson = JSON.stringify([{ ...scene, nowMs: 0 }, indices]);
      const shownLines = this.logLines;
      this.logLines = this.logs.linesAt(view, offset);
      const logLines = this.logLines.filter((line) => !shownLines.includes(line));
      if (sceneJson !== this.lastSceneJson || beats.length > 0 || events.length > 0 || logLines.length > 0)
        frames.push({
          timeMs,
          why: this.whyOf(cause, beats),
          ...(cause.kind === 'command' && { commandId: cause.id }),
          events,
          headline: this.headlineOf(events),
          beats,
          truncations: this.steps?.truncations ?? [],
          weight: weightOf(events),
          metadata: this.metadata,
          logLines,
          scene,
          partitions: indices,
        });
      this.metadata = [];
      this.lastSceneJson = sceneJson;
      if (pauses()) break;
    }
    return { isFirst, partitions, frames, isLast: !isPaused };
  }

  /** The rest of the history, in parts of a limited size. */
  *allParts(view: StoredCluster): Iterable<FilmPart> {
    for (let isLast = false; !isLast; ) {
      let recordCount = 0;
      const part = this.framesSinceLastCall(view, () => ++recordCount > recordsPerPart);
      isLast = part.isLast;
      yield part;
    }
  }

  close(): void {
    this.past?.close();
  }

  /** The timer of one follower removes all followers that lag. */
  private whyOf(cause: RecordCause, beats: readonly Beat[]): string {
    const followerIds = [...new Set(beats.flat().flatMap(({ kind, broker }) => (kind === 'leave' ? broker : [])))];
    const whole = isLagCause(cause) && followerIds.length > 1 ? { ...cause, followerIds } : cause;
    return this.translate(causePhrase(whole));
  }

  private headlineOf(events: readonly EventOverview[]): string {
    const shown = events.filter(
      ({ subject }) => !subject.includes(offsetsTopic) && !subject.includes(transactionsTopic),
    );
    const event = shown.find((each) => !isMinor(each)) ?? shown[0];
    if (!event) return '';
    // One command can start or stop several nodes.
    const alike = shown.filter(({ what }) => what === event.what && event.node !== undefined).slice(0, maxNamedNodes);
    const subjects = new Set([event, ...alike].map(({ subject }) => subject));
    return `${[...subjects].join(', ')}: ${event.what.replaceAll(' -> ', ' → ')}`;
  }

  private noteProcess({ id, process, hasExitedWithError, hasLostPower }: NodeProcessRecord): void {
    if (hasExitedWithError && process === 'killed') this.ends.set(id, { hasExited: true });
    else if (hasLostPower) this.ends.set(id, { hasLostPower });
    else this.ends.delete(id);
  }

  private withExits(scene: Scene): Scene {
    const marked = <Node extends { readonly id: number }>(nodes: readonly Node[]) =>
      nodes.map((node) => ({ ...node, ...this.ends.get(node.id) }));
    return { ...scene, brokers: marked(scene.brokers), controllers: marked(scene.controllers) };
  }

  /** Returns the index of this state of a partition. A new state gets the next index and is appended to `added`. */
  private indexOf(partition: ScenePartition, added: ScenePartition[]): number {
    const text = JSON.stringify(partition);
    let number = this.indices.get(text);
    if (number === undefined) {
      number = this.indices.size;
      this.indices.set(text, number);
      added.push(partition);
    }
    return number;
  }
}
