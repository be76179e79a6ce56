// Claims about the next leader of a partition, and about the records that it costs.
import { toText } from '../../../src/base/bytes';
import type { WayOut } from '../../../src/features/advice/explain/partition/partition';
import { noLeader } from '../../../src/sim/model/cluster';
import { type Hearing, type PartitionHearing, runRepair } from './hearing';
import type { Fates, Probe } from './probe';
import { uncleanElection } from './walks';

export async function judgeNextLeader(hearing: PartitionHearing): Promise<void> {
  const { cluster, answer, expect } = hearing;
  const { next, preferred, offline } = answer;
  if (next === undefined) return;
  await cluster.withCopy(async (copy) => {
    if (next) copy.waitUntil(next.atMs);
    else if (preferred?.lookedUntilMs) copy.waitUntil(preferred.lookedUntilMs);
    else copy.wait();
    const { leader, answers } = copy.state();
    if (!next) return expect('no leader comes', offline ? !answers : leader !== preferred!.broker, leader);
    expect('the next leader comes', leader === next.leader && answers, { next, leader });
    if (offline) await judgePrice(hearing, copy, next);
  });
}

export async function judgePreferredElection({ cluster, answer: { preferred }, expect }: PartitionHearing) {
  if (!preferred?.could || !preferred.hasController || preferred.doesElectionFail) return;
  await cluster.withCopy(async (copy) => {
    const { out, err } = await copy.run(preferred.election.join(' '));
    expect('the preferred election works', copy.state().leader === preferred.broker, [out, err]);
  });
}

export async function judgeFixes(hearing: PartitionHearing): Promise<void> {
  for (const solution of hearing.answer.waysOut ?? [])
    await hearing.cluster.withCopy(async (copy) => {
      await runFix(hearing, copy, solution);
      await judgePrice(hearing, copy, solution);
    });
}

/** Runs a fix for a partition without a leader, and waits for the promised one. */
export async function runFix(hearing: Hearing, copy: Probe, solution: WayOut): Promise<void> {
  await runRepair(hearing, copy, [solution.command, ...(solution.then ?? [])]);
  copy.waitForLeader(solution.leader);
  const { leader, answers } = copy.state();
  hearing.expect('a fix elects its leader', answers && leader === solution.leader, { leader, solution });
}

/** The values that a new leader can still save or lose. */
function valuesAtRisk(fates: Fates): readonly string[] {
  const isAtRisk = ({ fate, heldBy, transaction }) =>
    ['committed', 'waiting', 'aborted'].includes(fate) || (fate === 'lost' && heldBy.length > 0 && !transaction);
  return [...fates].filter(([, each]) => isAtRisk(each)).map(([value]) => value);
}

/** Once all nodes are back, a consumer must miss exactly the records that the claim names as lost. */
async function judgePrice({ cluster, expect, skip }: Hearing, copy: Probe, claim: Pick<WayOut, 'lost'>) {
  const atRisk = valuesAtRisk(cluster.fates());
  const named = claim.lost.map(({ value }) => value!);
  if (atRisk.length === 0 && named.length === 0) return skip('a new leader has no record to lose');
  await copy.restore();
  const { log } = copy.state();
  if (!copy.clientsReachLeader || log.highWatermark < log.endOffset)
    return skip('no consumer can read the whole log after a repair');
  const fates = copy.fates();
  const values = await copy.consume();
  const missing = atRisk.filter((value) => !values.includes(value) && fates.get(value)?.fate !== 'deleted');
  // The consumer also reads a second copy from a retry, and a committed transaction that a later marker has aborted.
  const isWrittenOnce = (value: string) =>
    copy.written().filter(({ record }) => toText(record.value!) === value).length === 1;
  const saved = named.filter(
    (value) => values.includes(value) && fates.get(value)?.transaction !== 'commit lost' && isWrittenOnce(value),
  );
  const isExact = missing.every((value) => named.includes(value)) && saved.length === 0;
  expect('a new leader costs the named records', isExact, { missing, saved, claim });
}

/** No replica may lose fewer acknowledged records than the best fix. It is elected by letting only this one run. */
export async function judgeBestFix({ cluster, answer: { waysOut, next, partition }, expect }: PartitionHearing) {
  const best = waysOut?.[0] ?? next;
  const lossToBeat = best ? best.lost.filter(({ isAcknowledged }) => isAcknowledged).length : Infinity;
  if (!waysOut || lossToBeat === 0) return;
  const before = cluster.fates();
  const acknowledged = valuesAtRisk(before).filter((value) => before.get(value)!.batch.isAcknowledged);
  const hasMore = (id: number) =>
    acknowledged.filter((value) => !before.get(value)!.heldBy.includes(id)).length < lossToBeat;
  const losesFewer = (id: number) =>
    cluster.withCopy(async (copy) => {
      await copy.leaveOnly(id);
      await copy.run(uncleanElection);
      const after = copy.fates();
      return (
        copy.state().answers && acknowledged.filter((value) => after.get(value)!.fate === 'lost').length < lossToBeat
      );
    });
  for (const id of partition.replicas)
    expect('no better fix exists', !(hasMore(id) && (await losesFewer(id))), { id, best });
}

/** "Only broker N can lead without losing committed records." */
export async function judgeCompleteReplica({
  cluster,
  answer: { offline, partition },
  expect,
  skip,
}: PartitionHearing) {
  const id = offline?.mayLead.at(-1);
  if (id === undefined || partition.leader !== noLeader) return;
  const committed = [...cluster.fates()].filter(([, { fate }]) => fate === 'committed').map(([value]) => value);
  await cluster.withCopy(async (copy) => {
    await copy.leaveOnly(id);
    if (!copy.state().answers) await copy.run(uncleanElection);
    if (!copy.state().answers) return skip('a complete replica is not elected while it runs alone');
    const after = copy.fates();
    const lost = committed.filter((value) => after.get(value)?.fate === 'lost');
    expect('a complete replica loses nothing', lost.length === 0, { offline, lost });
  });
}

export async function judgeLeaderReason({ cluster, answer: { partition }, expect }: PartitionHearing): Promise<void> {
  const { out } = await cluster.check(`${cluster.name} leader not ${partition.leader}`);
  if (!out.includes('became the')) return;
  const events = await cluster.json(`events --all --topic ${partition.topic}`);
  const election = events.findLast(
    ({ kind, subject }) => subject === cluster.name && ['election', 'unclean-election', 'offline'].includes(kind),
  );
  const isSame = election !== undefined && out.includes(election.why.replace(/^by /, ''));
  expect('a check and the events name the same cause', isSame, [out, election]);
}
