import { faultRecord } from '../model/records';
import { isInternalTopic } from '../model/topicNames';
import type { Turn } from '../model/turn';
import { RefusedOperation } from './operation';

/** Each write of the load goes to every partition, so a wait would be slow with more. */
const maxPartitions = 100;

/** @throws RefusedOperation if a producer cannot write to one of the topics, or if they have too many partitions */
export function beginLoad(turn: Turn, topics: readonly string[]): void {
  if (topics.length === 0) throw new RefusedOperation(['Name a topic, or end the load with --off.']);
  for (const topic of topics) {
    if (!turn.topic(topic)) throw new RefusedOperation(['There is no topic {0}.', topic]);
    if (isInternalTopic(topic)) throw new RefusedOperation(['Only Kafka itself writes to {0}.', topic]);
    if (turn.faultSinceMs('load', topic) === undefined) turn.emit(faultRecord({ kind: 'load', topic }, turn.nowMs));
  }
  const loaded = turn.loads().flatMap(({ target }) => turn.topic(target) ?? []);
  if (loaded.reduce((sum, topic) => sum + turn.partitionCount(topic), 0) > maxPartitions)
    throw new RefusedOperation(['The load can write to at most {0} partitions.', maxPartitions]);
}

/** Ends the load of these topics, or of all if the list is empty. @throws RefusedOperation if a topic has none */
export function endLoad(turn: Turn, topics: readonly string[]): void {
  const loaded = turn.loads().map(({ target }) => target);
  const idle = topics.find((topic) => !loaded.includes(topic));
  if (idle !== undefined) throw new RefusedOperation(['The topic {0} has no load.', idle]);
  for (const topic of topics.length > 0 ? new Set(topics) : loaded)
    turn.emit(faultRecord({ kind: 'load', topic }, null));
}
