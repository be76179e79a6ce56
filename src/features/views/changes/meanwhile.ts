import { durationPhrase } from '../../../base/text/durations';
import type { Sentence } from '../../../base/text/korean/sentences';
import { somePartitions } from '../../../base/text/phrase';
import { requiredIsrSize } from '../../../sim/log/replication';
import type { StoredCluster } from '../../../sim/model/storedCluster';
import { isInternalTopic } from '../../../sim/model/topicNames';
import type { Downtime } from './downtimes';
import type { Finding } from './finding';
import { type PartitionState, partitionState, placementOf, type TopicState } from './partitionChanges';
import type { ClusterState } from './states';

/** The worst first. {0} are the partitions, and {1} is the longest time that one had the problem. */
const troubles = [
  { problem: 'hasNoLeader', sentence: 'Meanwhile offline for {1}: {0}.', tone: 'bad' },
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
  readonly number: number;
  readonly first: PartitionState;
  state: PartitionState;
  sinceMs: number;
  /** The worst trouble that has lasted for some time, and that time. */
  worst: number;
  worstMs: number;
}

/**
 * Problems that began and ended during the command, as in a restart. Only the history shows them.
 * @param downtimes a partition is offline also while a broker that is down stays its leader
 */
export function meanwhileFindings(
  view: StoredCluster,
  before: ClusterState,
  downtimes: readonly Downtime[],
): readonly Finding[] {
  if (!hasTakenTime(view, before, downtimes)) return [];
  const troubleAt = (state: PartitionState, edge: 'fromMs' | 'untilMs'): number =>
    downtimes.some((each) => each.brokerId === state.leader && !Number.isFinite(each[edge])) ? 0 : troubleOf(state);
  const passed = coursesSince(view, before, downtimes)
    .filter(({ worst, first, state }) => worst < troubleAt(first, 'fromMs') && worst < troubleAt(state, 'untilMs'))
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
    const which = somePartitions(courses.length, `${first.topic}-${first.number}`);
    const hasOneTime = courses.every(({ worstMs }) => worstMs === longestMs);
    findings.push({ text: [sentence, which, hasOneTime ? time : ['up to {0}', time]], tone });
  }
  return findings;
}

/** If all has happened at one moment, as in a stop, the records of 100,000 partitions need not be read. */
function hasTakenTime(view: StoredCluster, before: ClusterState, downtimes: readonly Downtime[]): boolean {
  const eventTimes = view.events.groupedSince(before.nextOffset).map(({ first }) => first.timeMs);
  const edges = downtimes.flatMap(({ fromMs, untilMs }) => [fromMs, untilMs]).filter(Number.isFinite);
  return new Set([...eventTimes, ...edges]).size > 1;
}

/** Those of the partitions that existed before the command, and still exist. */
function coursesSince(view: StoredCluster, before: ClusterState, downtimes: readonly Downtime[]): readonly Course[] {
  const topicIds = new Map(view.topics().map(({ name, topicId }) => [name, topicId]));
  const byTopicId = new Map<string, readonly Course[]>();
  for (const outline of before.topics) {
    const topicId = topicIds.get(outline.name);
    if (topicId !== undefined) byTopicId.set(topicId, firstCourses(outline));
  }
  const records = view.past.records({ firstOffset: before.nextOffset, type: 'PartitionChangeRecord' });
  for (const { record, timeMs } of records) {
    if (record.type !== 'PartitionChangeRecord') continue;
    const course = byTopicId.get(record.topicId)?.[record.partitionId];
    if (!course) continue;
    addTime(course, timeMs, downtimes);
    const { leader = course.state.leader, replicas = course.state.replicas, isr = course.state.isr } = record;
    const { addingReplicas = course.state.addingReplicas } = record;
    const minIsr = requiredIsrSize(view, course.topic, leader, replicas.length);
    course.state = partitionState({ leader, replicas, isr, addingReplicas }, minIsr);
  }
  const courses = [...byTopicId.values()].flat();
  for (const course of courses) addTime(course, view.nowMs, downtimes);
  return courses;
}

function firstCourses({ name: topic, states, minIsrs }: TopicState): readonly Course[] {
  const byText = new Map([...minIsrs].map(([text, minIsr]) => [text, partitionState(placementOf(text), minIsr)]));
  return states.split(';').map((text, number) => {
    const first = byText.get(text)!;
    return { topic, number, first, state: first, sinceMs: 0, worst: troubles.length, worstMs: 0 };
  });
}

/** Counts the time since the partition's last change. A state that has lasted no time has disturbed no client. */
function addTime(course: Course, untilMs: number, downtimes: readonly Downtime[]): void {
  const { state, sinceMs } = course;
  let downMs = 0;
  for (const each of downtimes) {
    if (each.brokerId === state.leader)
      downMs += Math.max(0, Math.min(each.untilMs, untilMs) - Math.max(each.fromMs, sinceMs));
  }
  const [trouble, lastedMs] = downMs > 0 ? [0, downMs] : [troubleOf(state), untilMs - sinceMs];
  course.sinceMs = untilMs;
  if (lastedMs <= 0 || trouble > course.worst) return;
  course.worstMs = (trouble === course.worst ? course.worstMs : 0) + lastedMs;
  course.worst = trouble;
}
