import { noLeader } from '../model/cluster';
import type { Turn } from '../model/turn';

/**
 * In ZooKeeper mode, brokers answer only when every partition of the topic has a leader, including older partitions
 * (DelayedCreatePartitions). After a timeout the new partitions exist nevertheless.
 */
export function waitsForLeaders(turn: Turn, name: string): boolean {
  const topic = turn.controller.topics.creationWaitsForLeaders ? turn.topic(name) : undefined;
  return topic !== undefined && turn.partitions(topic).some(({ leader }) => leader === noLeader);
}
