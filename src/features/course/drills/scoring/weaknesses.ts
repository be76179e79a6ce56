import type { Sentence } from '../../../../base/text/korean/sentences';
import { countPhrase, joinPhrases, type Message, type Phrase } from '../../../../base/text/phrase';
import type { Condition, Defect } from './condition';
import type { Removal } from './loss';
import {
  type Reading,
  type Readings,
  riskOf,
  type Safeguard,
  safeguards,
  safeMinIsr,
  strengthOf,
  strongestOf,
  weakestOf,
} from './safeguards';

/** Something that a repair leaves worse than it should be. */
export interface Weakness {
  readonly problem: Message;
  /** What it does in the next failure. */
  readonly risk: Sentence;
}

/** The cluster after the last move. */
export interface Ending extends Condition {
  /** The records that retention, compaction or a command has removed since the alert. */
  readonly removals: readonly Removal[];
}

/** The states with which an ending is compared. */
export interface Standard {
  /** Before the set-up. */
  readonly healthy: Condition;
  readonly atAlert: Condition;
  /** After the drill's own solution. */
  readonly solved: Ending;
  readonly affectedTopics: readonly string[];
}

/**
 * The one rule for the end of every drill. The fault is gone or touches no replica, no data was thrown away, and each
 * safeguard is as strong as before. Nothing is demanded that the drill's own solution does not reach.
 */
export function weaknessesOf(end: Ending, standard: Standard): readonly Weakness[] {
  const all = [
    ...remainingDefects(end, standard),
    ...deletedTopics(end, standard),
    ...earlyRemovals(end, standard),
    ...weakSafeguards(end, standard),
    ...topicsWithoutSpare(end, standard),
  ];
  return [...new Map(all.map((each) => [JSON.stringify(each.problem), each])).values()];
}

function remainingDefects({ defects }: Ending, { solved }: Standard): readonly Weakness[] {
  const accepted = new Set(solved.defects.map((defect) => JSON.stringify(defect)));
  return defects.filter((defect) => !accepted.has(JSON.stringify(defect))).map(weaknessOfDefect);
}

function weaknessOfDefect(defect: Defect): Weakness {
  if (defect.part === 'link')
    return {
      problem: ['the link between node {0} and {1} is not repaired', defect.node, defect.other],
      risk: 'The trouble returns as soon as a leader or the controller needs this link.',
    };
  if (defect.part === 'address')
    return {
      problem: ['broker {0} has replicas, and advertises a wrong address', defect.node],
      risk: 'If this broker becomes the leader of a partition, connections to that leader fail.',
    };
  return {
    problem: ['broker {0} has replicas, and its disk is not repaired', defect.node],
    risk: 'If another broker fails, the cluster cannot rely on the replicas of this disk.',
  };
}

function deletedTopics({ topicIds }: Ending, { atAlert, solved }: Standard): readonly Weakness[] {
  return [...atAlert.topicIds]
    .filter(([name, id]) => solved.topicIds.get(name) === id && topicIds.get(name) !== id)
    .map(([name]) => ({ problem: ['the topic {0} was deleted', name], risk: cannotReadAgain }));
}

const cannotReadAgain: Sentence = 'If a consumer has to read these records again, they are gone.';

/** A short retention that is taken back does not bring its records back. */
function earlyRemovals(end: Ending, standard: Standard): readonly Weakness[] {
  const isEarly = ({ topic, by, ageMs }: Removal) => {
    const valueOf = (name: Reading['name']) => standard.atAlert.readings.like({ name, topic })?.value;
    if (by === 'command') return true;
    if (by === 'compaction') return valueOf('compaction') === 0;
    return valueOf('retention.bytes') === Number.POSITIVE_INFINITY && ageMs < valueOf('retention.ms')!;
  };
  return [...standard.atAlert.topicIds.keys()].flatMap((topic): Weakness[] => {
    const countIn = ({ removals }: Ending) => removals.filter((each) => each.topic === topic && isEarly(each)).length;
    const count = countIn(end);
    if (count === 0 || countIn(standard.solved) > 0) return [];
    const problem: Message = ['{0} lost {1} before the end of the retention', topic, countPhrase(count, 'record')];
    return [{ problem, risk: cannotReadAgain }];
  });
}

/** Places with the same weak value share one weakness. */
function weakSafeguards({ readings }: Ending, standard: Standard): readonly Weakness[] {
  const groups = new Map<string, { found: Reading; expected: Reading; places: Map<string, Phrase> }>();
  for (const found of readings.all) {
    const expected = unmetReading(found, standard);
    if (!expected) continue;
    const key = [found.name, found.text, expected.text, riskOf(found)].join(' ');
    const group = groups.get(key) ?? { found, expected, places: new Map() };
    groups.set(key, group);
    const place = placeOf(found);
    group.places.set(String(place), place);
  }
  return [...groups.values()].map(({ found, expected, places }) => {
    const { name, text } = found;
    const { report }: Safeguard = safeguards[name];
    const where = joinPhrases([...places.values()], '{0}, {1}')!;
    const problem: Message = report
      ? [report, where, text, expected.text]
      : ['{0} of {1} is {2} instead of {3}', name, where, text, expected.text];
    return { problem, risk: riskOf(found) };
  });
}

function placeOf({ topic, id }: Reading): Phrase {
  return topic ?? (id === undefined ? ['the cluster'] : ['node {0}', id]);
}

/** The reading that `found` should have reached. Undefined if it is strong enough, or if its topic is new. */
function unmetReading(found: Reading, { healthy, atAlert, solved, affectedTopics }: Standard): Reading | undefined {
  const earlier = [healthy, atAlert].flatMap(({ readings }) => readings.like(found) ?? []);
  const best = solved.readings.like(found);
  const before = strongestOf(earlier);
  if (!best || !before) return undefined;
  // If the set-up has not changed a safeguard and the solution raises it, it was too weak from the start.
  const isCause =
    affectedTopics.includes(found.topic ?? '') &&
    earlier.every((each) => strengthOf(each) === strengthOf(before)) &&
    strengthOf(best) > strengthOf(before);
  if (isCause) return strengthOf(found) > strengthOf(before) ? undefined : best;
  const expected = withSpare(weakestOf([before, best])!, solved.readings);
  return strengthOf(found) < strengthOf(expected) ? expected : undefined;
}

/** A higher `min.insync.replicas` that needs every replica is no better than one that leaves a replica to spare. */
function withSpare(reading: Reading, readings: Readings): Reading {
  if (reading.name !== 'min.insync.replicas' || reading.topic === undefined) return reading;
  const value = Math.min(reading.value, Math.max(safeMinIsr, replicationOf(readings, reading.topic).replicas - 1));
  return { ...reading, value, text: String(value) };
}

function topicsWithoutSpare({ readings, topicIds }: Ending, { atAlert, solved }: Standard): readonly Weakness[] {
  return [...topicIds.keys()].flatMap((topic): Weakness[] => {
    const { replicas, minIsr } = replicationOf(readings, topic);
    const best = replicationOf(solved.readings, topic);
    if (minIsr < replicas || best.minIsr >= best.replicas) return [];
    // A second copy of each record is worth the risk of an outage, unless such an outage was the incident.
    const neededMoreReplicas = best.replicas > replicationOf(atAlert.readings, topic).replicas;
    if (minIsr <= (neededMoreReplicas ? 1 : safeMinIsr)) return [];
    return [
      {
        problem: ['min.insync.replicas of {0} is {1}, so it needs all of its {2} replicas', topic, minIsr, replicas],
        risk: 'If one of these brokers fails or restarts, writes with acks=all fail.',
      },
    ];
  });
}

/** The weakest partition counts. Both numbers are 0 for a topic that does not exist. */
export function replicationOf(
  readings: Readings,
  topic: string,
): { readonly replicas: number; readonly minIsr: number } {
  return {
    replicas: readings.like({ name: 'replicas', topic })?.value ?? 0,
    minIsr: readings.like({ name: 'min.insync.replicas', topic })?.value ?? 0,
  };
}
