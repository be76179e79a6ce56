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
export interface ReassignmentOrder {
  readonly topic: string;
  readonly partition: number;
  readonly replicas: readonly number[];
}

/** The requests in the znode. Undefined if there is no znode; empty if it cannot be parsed. */
export function reassignmentOrders(view: ClusterView): readonly ReassignmentOrder[] | undefined {
  const znode = view.userZnodes().find(({ path }) => path === reassignmentZnode);
  return znode && parseOrders(znode.data ?? '');
}

/** Removes requests from the znode that are complete, refused or replaced. Deletes the znode after the last one. */
export function dropOrders(turn: Turn, isOver: (order: ReassignmentOrder) => boolean): void {
  const orders = reassignmentOrders(turn);
  const left = orders?.filter((order) => !isOver(order));
  if (!orders || !left || (orders.length > 0 && left.length === orders.length)) return;
  if (left.length === 0) turn.emit({ type: 'ZnodeRecord', change: 'delete', path: reassignmentZnode });
  else turn.emit({ type: 'ZnodeRecord', change: 'set', path: reassignmentZnode, data: ordersJson(left) });
}

/** The znode's text for these requests. */
export function ordersJson(orders: readonly ReassignmentOrder[]): string {
  return jacksonText({
    version: 1,
    partitions: orders.map(({ topic, partition, replicas }) => ({ topic, partition, replicas })),
  });
}

/** Parses the znode's text. Returns no requests if it cannot be parsed. */
export function parseOrders(text: string): readonly ReassignmentOrder[] {
  const parsed = parseJson(text, jackson210);
  const root =
    parsed.kind === 'value' && parsed.value.kind === 'object' ? parsed.value.fields.get('partitions') : undefined;
  return root?.kind === 'array' ? root.items.flatMap(order) : [];
}

function order(node: JsonNode): readonly ReassignmentOrder[] {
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
