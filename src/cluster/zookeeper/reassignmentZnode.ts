import { parseJson } from '../../jvm/jackson';
import { jackson210 } from '../../jvm/jacksonRelease';
import { jacksonText } from '../../jvm/jacksonText';
import type { JsonNode } from '../../jvm/jsonNode';
import type { ClusterView, Turn } from '../../model/turn';

/**
 * The znode of the older way to request reassignments. It has the JSON of all unfinished requests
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
  const znode = view.userZnodes().find(({ path }) => path === reassignmentZnode);
  return znode && parseReassignments(znode.data ?? '');
}

/** Removes requests from the znode that are complete, refused or replaced. Deletes the znode after the last one. */
export function dropReassignments(turn: Turn, shouldDrop: (request: ZnodeReassignment) => boolean): void {
  const requests = znodeReassignments(turn);
  const remaining = requests?.filter((request) => !shouldDrop(request));
  if (!requests || !remaining || (requests.length > 0 && remaining.length === requests.length)) return;
  if (remaining.length === 0) turn.emit({ type: 'ZnodeRecord', change: 'delete', path: reassignmentZnode });
  else turn.emit({ type: 'ZnodeRecord', change: 'set', path: reassignmentZnode, data: reassignmentsJson(remaining) });
}

/** The znode's text for these requests. */
export function reassignmentsJson(requests: readonly ZnodeReassignment[]): string {
  return jacksonText({
    version: 1,
    partitions: requests.map(({ topic, partition, replicas }) => ({ topic, partition, replicas })),
  });
}

/** Parses the znode's text. Returns no requests if it cannot be parsed. */
export function parseReassignments(text: string): readonly ZnodeReassignment[] {
  const parsed = parseJson(text, jackson210);
  const root =
    parsed.kind === 'value' && parsed.value.kind === 'object' ? parsed.value.fields.get('partitions') : undefined;
  return root?.kind === 'array' ? root.items.flatMap(request) : [];
}

function request(node: JsonNode): readonly ZnodeReassignment[] {
  const field = (name: string) => (node.kind === 'object' ? node.fields.get(name) : undefined);
  const [topic, partition, replicas] = [field('topic'), field('partition'), field('replicas')];
  if (topic?.kind !== 'string' || partition?.kind !== 'number' || replicas?.kind !== 'array') return [];
  return [
    {
      topic: topic.value,
      partition: Number(partition.text),
      replicas: replicas.items.flatMap((id) => (id.kind === 'number' ? [Number(id.text)] : [])),
    },
  ];
}
