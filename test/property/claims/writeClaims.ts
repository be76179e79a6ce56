// Claims about writes, about the ISR, and about moves.
import { unreachableBroker } from '../../../src/features/views/description/reach';
import { type PartitionHearing, runRepair } from './hearing';

export async function judgeWrite({ cluster, answer, status, expect, skip }: PartitionHearing): Promise<void> {
  const { outcome, recovery } = answer.writes;
  // judgeNextLeader tests what is said about a partition without a leader.
  if (outcome === 'no-leader') return;
  if (!isReachable(answer)) return skip('the claim is about writes that arrive at a leader which clients cannot reach');
  const details = { outcome, faults: status.faults };
  await cluster.withCopy(async (copy) => {
    if (outcome === 'succeeds') expect('a write succeeds', await copy.confirmsWrite(), details);
    // The wait for a follower can take longer than a request may.
    else if (outcome === 'succeeds-later') expect('a write succeeds', await copy.confirmsRetriedWrite(), details);
    else if (outcome === 'refused' || recovery?.endsAtMs === null)
      expect('a write fails', !(await copy.confirmsWrite()), details);
    else skip('the problem of a waiting write may end before the write does');
  });
}

/** A broker that does not know of its successor still appends records, in its old epoch. */
export async function judgeStaleLeaders({ cluster, answer, expect, skip }: PartitionHearing): Promise<void> {
  for (const claim of answer.staleLeaders ?? [])
    await cluster.withCopy(async (copy) => {
      // A broker with a wrong address answers the first request, but the producer then asks the others.
      const isReached = copy.read((view) => unreachableBroker(view, claim.broker).length === 0);
      const isWritten = isReached && (await copy.write('1', claim.broker));
      if (!isWritten) return skip('another fault keeps a producer from a stale leader');
      const { heldBy, batch } = copy.fates().get('probe')!;
      const isOnStaleLeader = heldBy.includes(claim.broker) && batch.leaderEpoch === claim.leaderEpoch;
      expect('a stale leader still takes writes', isOnStaleLeader, { claim, heldBy });
    });
}

function isReachable({ unreachable }: PartitionHearing['answer']): boolean {
  return unreachable.every((text) => String(text).startsWith('The follower'));
}

export async function judgeWriteRecovery(hearing: PartitionHearing): Promise<void> {
  const { cluster, answer, expect, skip } = hearing;
  const { recovery } = answer.writes;
  if (!recovery) return;
  await cluster.withCopy(async (copy) => {
    if (recovery.endsAtMs !== null) copy.waitUntil(recovery.endsAtMs);
    else {
      await runRepair(hearing, copy, recovery.repair ?? []);
      copy.wait();
    }
    const isExpected = recovery.endsAtMs !== null || recovery.repair !== undefined;
    const { answers, leader } = copy.state();
    const isCutOff = copy
      .read((view) => view.cuts())
      .some(({ node, other }) => node === leader && typeof other === 'string');
    if (isExpected && isCutOff) return skip('writes recover at a leader that is cut off');
    expect('writes recover as predicted', (answers && (await copy.confirmsWrite())) === isExpected, recovery);
  });
}

export async function judgeMove(hearing: PartitionHearing): Promise<void> {
  const { cluster, answer, expect } = hearing;
  if (!answer.reassignment) return;
  const { because, recovery } = answer.reassignment;
  expect('a move has a reason', because.length > 0, answer.reassignment);
  if (recovery)
    await cluster.withCopy(async (copy) => {
      if (recovery.endsAtMs === null) copy.wait();
      else copy.waitUntil(recovery.endsAtMs);
      expect('a move ends as predicted', copy.state().isMoving === (recovery.endsAtMs === null), recovery);
    });
  if (recovery?.repair)
    await cluster.withCopy(async (copy) => {
      await runRepair(hearing, copy, recovery.repair!);
      copy.wait();
      expect('a repair ends a move', !copy.state().isMoving, recovery);
    });
}

/** The reasons that a failed check gives for a replica outside the ISR. */
export async function judgeIsrReasons({ cluster, answer, status, expect, skip }: PartitionHearing): Promise<void> {
  const { replicas, isr } = answer.partition;
  for (const id of replicas.filter((each) => !isr.includes(each))) {
    const { out } = await cluster.check(`${cluster.name} isr ${[...isr, id]}`);
    if (/kafka-lab (?:broker|fault p)|session/.test(out)) {
      const isRunning = status.brokers.find((each) => each.id === id)?.process === 'running';
      if (isRunning && cluster.hasCutLinks) skip('a cut link can end the session of a running broker');
      else expect('a repaired event is no reason', !isRunning, out);
    }
  }
}
