import { durationPhrase } from '../../../base/text/durations';
import type { Sentence } from '../../../base/text/korean/sentences';
import { requiredIsrSize } from '../../../sim/log/replication';
import type { StoredCluster } from '../../../sim/model/storedCluster';
import { isInternalTopic } from '../../../sim/model/topicNames';
import type { Finding } from './finding';
import { oneOf, type PartitionState, partitionState, placementOf } from './partitionChanges';
import { type ClusterState, hasContinued } from './states';

/** The worst first. {0} are the partitions, and {1} is the longest time that one had the problem. */
const troubles = [
  { problem: 'hasNoLeader', sentence: 'Meanwhile without a leader for {1}: {0}.', tone: 'bad' },
  { problem: 'refusesWrites', sentence: 'Meanwhile refusing acks=all for {1}: {0}.', tone: 'bad' },
  { problem: 'isUnderReplicated', sentence: 'Meanwhile under-replicated for {1}: {0}.', tone: 'faint' },
] as const satisfies readonly { problem: keyof PartitionState; sentence: Sentence; tone: Finding['tone'] }[];

/** An index into `troubles`. Their number stands for none. */
function troubleOf(state: PartitionState): number {
  const index = troubles.findIndex(({ problem }) => state[problem]);
  return index < 0 ? troubles.length : index;
}

/** The way of one partition through the command. */
interface Course {
  readonly topic: string;
  readonly name: string;
  readonly firstTrouble: number;
  state: PartitionState;
  sinceMs: number;
  /** The worst trouble that has lasted for some time, and that time. */
  worst: number;
  worstMs: number;
}

/** Problems that began and ended during the command, as in a restart. Only the history shows them. */
export function meanwhileFindings(view: StoredCluster, before: ClusterState): readonly Finding[] {
  if (!hasContinued(view, before)) return [];
  const passed = coursesSince(view, before)
    .filter(({ worst, firstTrouble, state }) => worst < firstTrouble && worst < troubleOf(state))
    // Users have not created Kafka's own partitions, so these matter only if they fail.
    .filter(({ topic, worst }) => troubles[worst]!.tone === 'bad' || !isInternalTopic(topic))
    .sort((one, other) => Number(isInternalTopic(one.topic)) - Number(isInternalTopic(other.topic)));
  const findings: Finding[] = [];
  for (const [index, { sentence, tone }] of troubles.entries()) {
    const courses = passed.filter(({ worst }) => worst === index);
    const [first] = courses;
    if (!first || (tone !== 'bad' && findings.length > 0)) continue;
    const longestMs = courses.reduce((longest, { worstMs }) => Math.max(longest, worstMs), 0);
    const time = durationPhrase(longestMs);
    const which = oneOf(courses.length, first.name);
    const hasOneTime = courses.every(({ worstMs }) => worstMs === longestMs);
    findings.push({ text: [sentence, which, hasOneTime ? time : ['up to {0}', time]], tone });
  }
  return findings;
}

function coursesSince(view: StoredCluster, before: ClusterState): readonly Course[] {
  const topicNames = new Map(view.topics().map(({ topicId, name }) => [topicId, name]));
  const outlines = new Map(before.topics.map((outline) => [outline.name, outline]));
  const firstStates = new Map<string, readonly string[]>();
  const courses = new Map<string, Course>();
  const records = view.past.records({ firstOffset: before.nextOffset, type: 'PartitionChangeRecord' });
  for (const { record, timeMs } of records) {
    if (record.type !== 'PartitionChangeRecord') continue;
    const outline = outlines.get(topicNames.get(record.topicId) ?? '');
    if (!outline) continue;
    const topic = outline.name;
    const name = `${topic}-${record.partitionId}`;
    let course = courses.get(name);
    if (!course) {
      if (!firstStates.has(topic)) firstStates.set(topic, outline.states.split(';'));
      const text = firstStates.get(topic)![record.partitionId];
      // The command has added this partition.
      if (text === undefined) continue;
      const state = partitionState(placementOf(text), outline.minIsrs.get(text)!);
      const firstTrouble = troubleOf(state);
      course = { topic, name, firstTrouble, state, sinceMs: timeMs, worst: troubles.length, worstMs: 0 };
      courses.set(name, course);
    }
    addTime(course, timeMs);
    const { leader = course.state.leader, replicas = course.state.replicas, isr = course.state.isr } = record;
    course.state = partitionState({ leader, replicas, isr }, requiredIsrSize(view, topic, leader, replicas.length));
  }
  return [...courses.values()];
}

/** Counts the time since the partition's last change. A state that has lasted no time has disturbed no client. */
function addTime(course: Course, untilMs: number): void {
  const [trouble, lastedMs] = [troubleOf(course.state), untilMs - course.sinceMs];
  course.sinceMs = untilMs;
  if (lastedMs <= 0 || trouble > course.worst) return;
  course.worstMs = (trouble === course.worst ? course.worstMs : 0) + lastedMs;
  course.worst = trouble;
}
