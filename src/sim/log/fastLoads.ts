import type { Partition } from '../model/cluster';
import type { Turn } from '../model/turn';
import { storeUnfetchedWrites, type UnfetchedWrite, unfetchedWrites } from '../model/unfetchedWrites';
import { replicate } from './replication';

// Under a fast load that does not wait for the followers, they are always a few milliseconds behind. So they lack the
// newest batch of each leader, which is lost if that leader fails. They get it with the next batch.

/**
 * Without a next batch, followers fetch after one or two of these periods, ms. A load tool writes in bursts, and a real
 * producer would have written in each pause between them. A fixed grid spares most batches a write of the state.
 */
const periodMs = 250;

/** Lets the followers fetch the leader's previous batch. Call it before the append, and do not `replicate` after it. */
export function stayOneBatchBehind(turn: Turn, { topicId, partition, leader }: Partition): void {
  const writes = unfetchedWrites(turn);
  const previous = writes.find((each) => each.leader === leader);
  if (previous) fetchWrite(turn, previous);
  const untilMs = (Math.floor(turn.nowMs / periodMs) + 2) * periodMs;
  storeUnfetchedWrites(turn, [...writes.filter((each) => each !== previous), { leader, topicId, partition, untilMs }]);
}

/** The load has ended or paused. @param leader default: all leaders */
export function fetchNewestWrites(turn: Turn, leader?: number): void {
  const writes = unfetchedWrites(turn);
  const due = writes.filter((each) => leader === undefined || each.leader === leader);
  for (const write of due) fetchWrite(turn, write);
  storeUnfetchedWrites(
    turn,
    writes.filter((each) => !due.includes(each)),
  );
}

function fetchWrite(turn: Turn, write: UnfetchedWrite): void {
  const partition = turn.partitionById(write.topicId, write.partition);
  // A few milliseconds are no wait that needs a reason, and one for each batch would fill the history.
  if (partition?.leader === write.leader) replicate(turn, partition, { writtenFrom: 0 });
}
