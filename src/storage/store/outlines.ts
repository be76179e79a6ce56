import type { TopicOutline } from '../../sim/model/storedCluster';
import type { Statements } from './connection';

/** See `StoredCluster.topicOutlines`. One text for each topic is ten times faster than a row for each partition. */
export function topicOutlines(file: Statements): readonly TopicOutline[] {
  const query = file.sql(`SELECT (SELECT name FROM topic WHERE key = topic) AS name, group_concat(partition) AS numbers,
    group_concat(leader || ' ' || replicas || ' ' || isr || ' ' || adding, ';') AS states
    FROM partition GROUP BY topic`);
  return query.all() as TopicOutline[];
}

/** See `StoredCluster.logOutlines`. */
export function logOutlines(file: Statements, maxPartitions: number): ReadonlyMap<string, string> {
  const query = file.sql(`SELECT (SELECT name FROM topic WHERE key = topic) || '-' || partition,
    group_concat(concat_ws(' ', broker, start_offset, end_offset, high_watermark, lineage, cleaned), ';')
    FROM log GROUP BY topic, partition LIMIT ?`);
  return new Map(query.raw().all(maxPartitions) as [string, string][]);
}
