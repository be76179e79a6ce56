import type { ClusterRecord } from '../../../sim/model/records';
import { beatsOf, emptyFetchOf, isStepRecord, type StepRecord, stepsOf } from './historySteps';
import type { Scene, ScenePartition } from './scene';
import { type Beat, isStepwise, nameOf, type Step, type TruncationStep, withTruncations } from './step';

/** A command or timer with more records or beats is too long to watch. The picture shows only its result. */
const maxRecords = 1000;
const maxBeats = 24;
const maxTruncations = 24;

/** Collects the records of one command or timer while the history is replayed, and turns them into steps. */
export class StepRecorder {
  /** The latest truncation of each replica so far. */
  truncations: readonly TruncationStep[] = [];
  private readonly topicNames = new Map<string, string>();
  private readonly recordsByPartition = new Map<string, StepRecord[]>();
  private recordCount = 0;
  private previous: readonly ScenePartition[] = [];
  /** The committed offsets, by "<partition> <group>". */
  private groupOffsets = new Map<string, number>();

  constructor(private readonly hasTopic: (name: string) => boolean) {}

  add(record: ClusterRecord): void {
    if (record.type === 'TopicRecord' && this.hasTopic(record.name)) this.topicNames.set(record.topicId, record.name);
    if (record.type === 'RemoveTopicRecord') {
      this.topicNames.delete(record.topicId);
      this.truncations = this.truncations.filter(({ partition }) => partition.replace(/-\d+$/, '') !== record.name);
    }
    if (!isStepRecord(record)) return;
    const topic = this.topicNames.get(record.topicId);
    if (topic === undefined) return;
    const name = `${topic}-${record.partitionId}`;
    if (++this.recordCount > maxRecords) return;
    const records = this.recordsByPartition.get(name);
    if (records) records.push(record);
    else this.recordsByPartition.set(name, [record]);
  }

  /** Ends a command or timer, and returns what it did. `scene` has the cluster after it. */
  finish(scene: Scene): readonly Beat[] {
    const { partitions } = scene;
    const steps = this.recordCount > 0 && this.recordCount <= maxRecords ? this.stepsByPartition(scene) : [];
    this.previous = partitions;
    this.recordsByPartition.clear();
    this.recordCount = 0;
    this.truncations = withTruncations(this.truncations, steps.flat()).slice(-maxTruncations);
    const beats = [...beatsOf(steps), ...this.reads(scene)];
    return beats.length <= maxBeats ? beats : [];
  }

  /** One beat for each group whose committed offsets have changed. */
  private *reads({ groups, partitions }: Scene): Iterable<Beat> {
    const before = this.groupOffsets;
    this.groupOffsets = new Map();
    for (const { group, offsets } of groups) {
      const beat: Step[] = [];
      for (const { topic, partition: index, offset: to } of offsets) {
        const partition = `${topic}-${index}`;
        this.groupOffsets.set(`${partition} ${group}`, to);
        if (to === (before.get(`${partition} ${group}`) ?? 0)) continue;
        const broker = partitions.find((each) => nameOf(each) === partition)?.leader;
        if (typeof broker === 'number') beat.push({ kind: 'read', partition, broker, group, to });
      }
      if (beat.length > 0) yield beat;
    }
  }

  private stepsByPartition(scene: Scene) {
    const before = new Map(this.previous.map((partition) => [nameOf(partition), partition]));
    return scene.partitions.map((after) => {
      const earlier = before.get(nameOf(after));
      const records = this.recordsByPartition.get(nameOf(after)) ?? [];
      const steps = stepsOf(earlier, records, after);
      return [...(isStepwise(scene) ? emptyFetchOf(earlier, records) : []), ...steps];
    });
  }
}
