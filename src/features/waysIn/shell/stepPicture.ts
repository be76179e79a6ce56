import type { Partition, Topic } from '../../../sim/model/cluster';
import type { StoredCluster } from '../../../sim/model/storedCluster';
import { stepRunsIn } from '../../../storage/files/stepRuns';
import type { Canvas } from '../../common/command/printing/canvas';
import { partitionDrawing } from '../../common/command/printing/partitionDrawing';
import type { LabAttempt } from '../../course/labs/attempt/labAttempt';
import { questionsOf, type Step } from '../../course/labs/format/lab';
import { commandsIn, solutionOf } from '../../course/labs/running/solutions';
import { shapeOfCommand } from '../../course/labs/verdict/callShape';
import { matchRuns } from '../../course/labs/verdict/matchRuns';

/** Half of a terminal stays for the command's output and its verdict. */
const maxRows = 12;
/** Of a topic that a step names without a partition. */
const maxWatchedPartitions = 50;

interface Watched {
  readonly name: string;
  readonly topic: Topic;
  readonly partition: Partition;
}

/** By the name of the partition. */
type States = ReadonlyMap<string, string>;

/** The partitions of a lab's step just before a typed line runs. */
export class StepPicture {
  private readonly step: string;
  private readonly states: States;
  private readonly describeCount: number;

  constructor(attempt: LabAttempt) {
    this.step = stepNameOf(attempt);
    this.states = attempt.read((view) => statesOf(view, attempt));
    this.describeCount = describesOf(attempt).count;
  }

  /**
   * Draws the partitions whose leader, ISR or records have changed since then. If the step asks the learner to describe
   * a topic, the drawing would give the answer away. So it follows that command, with the changes of the whole step.
   * Below that output or an error, only the first partition has room.
   */
  changes(attempt: LabAttempt, canvas: Canvas, isBelowError: boolean): readonly string[] {
    if (stepNameOf(attempt) !== this.step) return [];
    const { count, isAwaited, isNext } = describesOf(attempt);
    const hasDescribed = count > this.describeCount;
    if (hasDescribed ? isNext : isAwaited) return [];
    const atStart = hasDescribed ? attempt.readStepStart((view) => statesOf(view, attempt)) : undefined;
    return attempt.read((view) => {
      const watched = watchedPartitions(view, attempt);
      const changed = watched.filter((each) => hasChanged(view, each, atStart ?? this.states));
      const drawn = withSubjectFirst(changed, watched, attempt);
      const lines: string[] = [];
      for (const [index, each] of drawn.entries()) {
        const drawing = [
          headingOf(each, canvas),
          ...partitionDrawing(view, each.partition, { lostRecords: 'listed' }, canvas),
        ];
        if (index > 0 && (isBelowError || hasDescribed || lines.length + drawing.length > maxRows))
          return [...lines, canvas.translate(['Other partitions that have changed: {0}', drawn.length - index])];
        // A filter such as --under-min-isr-partitions may print nothing, and the drawing would read as its output.
        if (index === 0 && hasDescribed) lines.push(canvas.paint.faint(canvas.translate(["kafka-lab's drawing:"])));
        lines.push(...drawing);
      }
      return lines;
    });
  }
}

/** The step's section "Watch" may name a partition. It can be the lesson that this one does not change. */
function withSubjectFirst(
  changed: readonly Watched[],
  watched: readonly Watched[],
  { folder, step }: LabAttempt,
): readonly Watched[] {
  if (changed.length === 0 || watched.length === 1) return changed;
  const original = folder.lab('en')?.steps.find(({ number }) => number === step.number);
  const index = /\bpartition\s+(\d+)/i.exec(original?.watch ?? '')?.[1];
  const subject = watched.find(({ name }) => changed.some(({ topic }) => name === `${topic.name}-${index}`));
  return subject ? [subject, ...changed.filter((each) => each !== subject)] : changed;
}

/** The step's calls of `kafka-topics --describe`. */
interface Describes {
  /** How many the learner has run. */
  readonly count: number;
  /** One is still to come. */
  readonly isAwaited: boolean;
  /** That one comes before the step's next change, so it shows the present state too. */
  readonly isNext: boolean;
}

function describesOf({ step, progress, stepProgress, folder, readCall }: LabAttempt): Describes {
  const commands =
    stepProgress.doneMs === null ? commandsIn(step.parts, progress).map((each) => shapeOfCommand(each, readCall)) : [];
  const runs = stepRunsIn(folder.path) ?? [];
  const { states } = matchRuns(commands, runs, { expectedProblems: [], readCall, isLiveServer: () => true });
  const positions = [...commands.keys()].filter((at) => commands[at]!.action === 'kafka-topics --describe');
  const lastChange = commands.findLastIndex(({ changes }, at) => changes && states[at] === 'worked');
  const awaited = positions.find((at) => at > lastChange && states[at] !== 'worked');
  return {
    count: positions.filter((at) => states[at] === 'worked').length,
    isAwaited: awaited !== undefined,
    isNext: awaited !== undefined && !commands.slice(lastChange + 1, awaited).some(({ changes }) => changes),
  };
}

/** A new partition has nothing to show before its first record. */
function hasChanged(view: StoredCluster, watched: Watched, earlier: States): boolean {
  const before = earlier.get(watched.name);
  if (before !== undefined) return before !== stateOf(view, watched);
  return [...view.replicaLogs(watched.partition).values()].some(({ endOffset }) => endOffset > 0);
}

function statesOf(view: StoredCluster, attempt: LabAttempt): States {
  return new Map(watchedPartitions(view, attempt).map((each) => [each.name, stateOf(view, each)]));
}

function stepNameOf({ progress }: LabAttempt): string {
  return `${progress.id} ${progress.step}`;
}

function headingOf({ name, partition: { leader, isr } }: Watched, { paint, translate }: Canvas): string {
  const ids = isr.length > 0 ? isr.join(',') : translate(['none']);
  return paint.faint(translate(['{0}: leader {1}, ISR {2}', name, leader < 0 ? ['none'] : leader, ids]));
}

function stateOf(view: StoredCluster, { partition }: Watched): string {
  const logs = view.replicaLogs(partition);
  const contents = partition.replicas.flatMap((id) => {
    const log = logs.get(id);
    return log?.endOffset ? [[id, log.startOffset, log.endOffset, log.lineage, log.cleaned?.cleaning]] : [];
  });
  return JSON.stringify([partition.leader, partition.isr.toSorted(), contents]);
}

/** The partitions that the step names. If it names none, those of the nearest earlier step that does. */
function watchedPartitions(view: StoredCluster, attempt: LabAttempt): readonly Watched[] {
  const { lab, step } = attempt;
  for (const each of lab.steps.slice(0, lab.steps.indexOf(step) + 1).toReversed()) {
    for (const texts of [goalsOf(each), solutionOf(each, attempt.progress)]) {
      const partitions = partitionsIn(view, texts);
      if (partitions.length > 0) return partitions;
    }
  }
  return partitionsIn(view, lab.frontMatter.variants[attempt.progress.variant] ?? []);
}

function goalsOf(step: Step): readonly string[] {
  return [...step.checks, ...questionsOf(step).flatMap(({ query }) => query ?? [])].map(({ text }) => text);
}

/** "orders-0" names one partition. "orders" and "orders-*" name all, unless the texts also name a single one. */
function partitionsIn(view: StoredCluster, texts: readonly string[]): readonly Watched[] {
  const words = [...new Set(texts.join(' ').match(/[a-z][\w.-]*\w/gi))];
  const watched = (topic: Topic, index: number): readonly Watched[] => {
    const partition = view.partition(topic, index);
    return partition ? [{ name: `${topic.name}-${index}`, topic, partition }] : [];
  };
  const single = words.flatMap((word) => {
    const [, name, index] = /^(.+)-(\d{1,9})$/.exec(word) ?? [];
    const topic = name === undefined ? undefined : view.topic(name);
    return topic ? watched(topic, Number(index)) : [];
  });
  const wholeTopics = words
    .flatMap((word) => view.topic(word) ?? [])
    .filter(({ name }) => !single.some(({ topic }) => topic.name === name));
  const allOf = (topic: Topic) =>
    Array.from({ length: Math.min(view.partitionCount(topic), maxWatchedPartitions) }, (_, at) => watched(topic, at));
  return [...single, ...wholeTopics.flatMap(allOf).flat()];
}
