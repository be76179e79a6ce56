import type { Phrase } from '../../../../base/text/phrase';
import { offsetsTopic } from '../../../../sim/model/topicNames';
import type { Condition } from './condition';
import type { Outcome } from './replay';
import type { Result } from './score';
import { replicationOf } from './weaknesses';

/** What the failure of one broker would do, and what else a complete repair has left. Empty without such a repair. */
export function nextFailures({ score, scenario, outcome, best }: Result): readonly Phrase[] {
  if (!score.repaired) return [];
  const { topic, 'other.topic': otherTopic } = scenario.incidents[0].values;
  const copiesOfOffsets = ({ ending }: Outcome) => replicationOf(ending.readings, offsetsTopic).replicas;
  const topics = [topic!, otherTopic!, ...(copiesOfOffsets(outcome) < copiesOfOffsets(best) ? [offsetsTopic] : [])];
  return [...topics.map((each) => nextFailureOf(outcome.ending, each)), ...remainingRisks(outcome)];
}

/** What the failure of one broker does to a topic whose replicas are all in sync. */
export function nextFailureOf({ readings }: Condition, topic: string): Phrase {
  const { replicas, minIsr } = replicationOf(readings, topic);
  if (replicas === 1)
    return ['{0}: if a broker fails, its partitions go offline, and they have no other replica.', topic];
  if (minIsr >= replicas) return ['{0}: if a broker fails, its partitions refuse writes with acks=all.', topic];
  if (replicas === 2)
    return ['{0}: if a broker fails, writes go on, but a new record may be on only one replica.', topic];
  return ['{0}: if a broker fails, writes go on, and {1} replicas stay in sync.', topic, replicas - 1];
}

function remainingRisks({ applications, ending: { idleFaultyBrokers, brokersWithRate } }: Outcome): readonly Phrase[] {
  const risks: Phrase[] = [];
  for (const { name, settings } of applications)
    if (!settings['bootstrap.servers']?.includes(','))
      risks.push(['But {0} has only one bootstrap server, so it cannot connect if that broker fails.', name]);
  for (const id of idleFaultyBrokers)
    risks.push(['Broker {0} still has its fault, and a new topic can get replicas there. Repair or stop it.', id]);
  if (brokersWithRate.length > 0)
    risks.push([
      'These brokers still have a throttle rate: {0}. It applies again if a topic lists throttled replicas. Delete it.',
      brokersWithRate.join(', '),
    ]);
  return risks;
}
