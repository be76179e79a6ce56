import type { ClusterView, Turn } from './turn';

const unfetchedWritesMeta = 'unfetchedWrites';

/** The partition with a leader's newest batch of a fast load. Its followers have not fetched that batch yet. */
export interface UnfetchedWrite {
  readonly leader: number;
  readonly topicId: string;
  readonly partition: number;
  /** The cluster time (ms) at which they fetch it, unless another batch comes first. */
  readonly untilMs: number;
}

/** At most one for each leader. */
export function unfetchedWrites(view: Pick<ClusterView, 'meta'>): readonly UnfetchedWrite[] {
  const json = view.meta(unfetchedWritesMeta);
  return json === undefined ? [] : (JSON.parse(json) as UnfetchedWrite[]);
}

export function storeUnfetchedWrites(turn: Turn, writes: readonly UnfetchedWrite[]): void {
  const sorted = writes.toSorted((one, other) => one.leader - other.leader);
  turn.setMeta(unfetchedWritesMeta, writes.length === 0 ? undefined : JSON.stringify(sorted));
}
