import type { ClusterNode, Partition } from '../../../../sim/model/cluster';
import { isBroker } from '../../../../sim/model/liveness';
import type { StoredCluster } from '../../../../sim/model/storedCluster';
import { offsetsTopic, transactionsTopic } from '../../../../sim/model/topicNames';

// What a line of a tool or of a log is about: its topic, partition, group or node.

/** The part of a line that is searched. A search in a longer text would be slow. */
export const searchedPart = (line: string): string => line.slice(0, 2000);

/** The patterns capture a topic, and a partition if they can. They cover Java's clients and librdkafka. */
const partitionPatterns = [
  /(?:record\(s\) for|[Pp]artitions?|topic-partition) \[?(?:[\w-]{22}:)?([\w.-]{1,249})-(\d+)\b/g,
  /\btopic(?:: ?|=| )'?([\w.-]{1,249})'?,?\s+partition(?:: ?|=| )(\d+)/gi,
  /\b[Tt]opic (?:'([\w.-]{1,249})'|([\w.-]{1,249})(?= not present| with key))/g,
  /[{ ]([\w.-]{1,249})=[A-Z]+_[A-Z_]+[,}]/g,
];

/** Other words have these forms too, so they count only with the name of a topic. */
const loosePattern = /([\w.-]{1,249}) ?\[(\d+)\]|\b[Tt]opic ([\w.-]{1,249})|(?<![\w.-]|Id=)([\w.-]{1,249})-(\d+)\b/g;

/** The topics that a line names, with their partitions' numbers. They may not exist. */
export function namesIn(view: StoredCluster, line: string): readonly (readonly [topic: string, partition?: string])[] {
  const matches =
    partitionPatterns.map((pattern) => [...line.matchAll(pattern)]).find((all) => all.length > 0) ??
    [...line.matchAll(loosePattern)].filter((match) => view.topic(match[1] ?? match[3] ?? match[4]!));
  return matches.map(([, ...groups]) => groups.filter(Boolean) as [string, string?]);
}

/** The partitions of this cluster that a line names, also by their topic. Undefined if the line names none at all. */
export function partitionsIn(view: StoredCluster, line: string): readonly Partition[] | undefined {
  const names = namesIn(view, line);
  if (names.length === 0) return undefined;
  return names.flatMap(([name, number]) => {
    const topic = view.topic(name);
    if (!topic) return [];
    return number === undefined ? view.partitions(topic) : (view.partition(topic, Number(number)) ?? []);
  });
}

/** The id of the consumer group that a line names. */
export function groupIn(line: string): string | undefined {
  return /(?:groupId=|(?:for|rebalance) group |Group ")([^\],\s"]+)/.exec(line)?.[1];
}

/** The topic of the coordinator that a line is about, and the group or the transactional id. */
export function coordinatorIn(line: string): { readonly topic: string; readonly key: string | undefined } {
  if (!/transaction|Producer ?Id|EndTxn/i.test(line.replace('transactionalId=null', '')))
    return { topic: offsetsTopic, key: groupIn(line) };
  return { topic: transactionsTopic, key: /transactionalId=([^\],\s]+)/.exec(line)?.[1] };
}

/** The id of the node that has logged a line, from a prefix such as "[KafkaServer id=2]". */
export function authorIdIn(line: string): number | undefined {
  const id = /\[[A-Z][^\]]*?(?:\b(?:id|nodeId|brokerId|broker|replicaId)=|Server )(\d+)/.exec(line)?.[1];
  return id === undefined ? undefined : Number(id);
}

/** The broker to which the author of a line has tried to connect. */
export function peerIn(view: StoredCluster, line: string): ClusterNode | undefined {
  const id = Number(/(?:leaderId=|[Nn]ode |to broker |\(id: |Connection to |:\d+\/)(-?\d+)\b/.exec(line)?.[1]);
  const port = Number(/(?:localhost|127\.0\.0\.1|kafka-lab\.example):(\d+)/.exec(line)?.[1]);
  const brokers = view.nodes().filter(isBroker);
  // A client gives a coordinator the id 2147483647 minus the broker's, and a bootstrap server a negative one.
  return (
    brokers.find((each) => each.id === id || each.id === 2 ** 31 - 1 - id) ??
    brokers.find((each) => !(id >= 0) && each.port === port)
  );
}
