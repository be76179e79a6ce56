import { parseJson } from '../../../base/jvm/jackson';
import { jackson210 } from '../../../base/jvm/jacksonRelease';
import { jacksonText } from '../../../base/jvm/jacksonText';
import type { JsonNode } from '../../../base/jvm/jsonNode';
import type { ClusterView, Turn } from '../../model/turn';

/**
 * Before KIP-455, clients requested reassignments by writing this znode. It has the JSON of all unfinished requests
 * (kafka.zk.ReassignPartitionsZNode).
 */
export const reassignmentZnode = '/admin/reassign_partitions';

/** The target replicas of a partition. */
export interface ZnodeReassignment {
  readonly topic: string;
  readonly partition: number;
  readonly replicas: readonly number[];
}

/** The requests in the znode. Undefined if there is no znode; empty if it cannot be parsed. */
export function znodeReassignments(view: ClusterView): readonly ZnodeReassignment[] | undefined {
  const znode = view.userCreatedZnodes().find(({ path }) => path === reassignmentZnode);
  return znode && parseReassignments(znode.data ?? '');
}

/**
 * Removes the selected requests from the znode, for example because they are complete, refused or replaced. Deletes the
 * znode if no valid request remains.
 */
export function dropReassignments(turn: Turn, shouldDrop: (request: ZnodeReassignment) => boolean): void {
  const requests = znodeReassignments(turn);
  const remaining = requests?.filter((request) => !shouldDrop(request));
  if (!requests || !remaining || (requests.length > 0 && remaining.length === requests.length)) return;
  if (remaining.length === 0) turn.emit({ type: 'ZnodeRecord', change: 'delete', path: reassignmentZnode });
  else turn.emit({ type: 'ZnodeRecord', change: 'set', path: reassignmentZnode, data: reassignmentsJson(remaining) });
}

export function reassignmentsJson(requests: readonly ZnodeReassignment[]): string {
  return jacksonText({
    version: 1,
    partitions: requests.map(({ topic, partition, replicas }) => ({ topic, partition, replicas })),
  });
}

/** Parses the znode's text. Returns no requests if it cannot be parsed. */
export function parseReassignments(text: string): readonly ZnodeReassignment[] {
  return parsePartitionList(text).flatMap(({ topic, partition, json }) => {
    const list = field(json, 'replicas');
    if (list?.kind !== 'array') return [];
    return { topic, partition, replicas: list.items.flatMap((id) => (id.kind === 'number' ? Number(id.text) : [])) };
  });
}

/** Parses `{"partitions":[{"topic":"t","partition":0}]}`, the format of requests under /admin. Skips invalid items. */
export function parsePartitionList(text: string): readonly { topic: string; partition: number; json: JsonNode }[] {
  // Kafka 2.8 parses the znode with Jackson 2.10.
  const parsed = parseJson(text, jackson210);
  const list = parsed.ok ? field(parsed.value, 'partitions') : undefined;
  if (list?.kind !== 'array') return [];
  return list.items.flatMap((json) => {
    const [topic, partition] = [field(json, 'topic'), field(json, 'partition')];
    if (topic?.kind !== 'string' || partition?.kind !== 'number') return [];
    return { topic: topic.value, partition: Number(partition.text), json };
  });
}

const field = (node: JsonNode, name: string) => (node.kind === 'object' ? node.fields.get(name) : undefined);
