// Warnings and forecasts of plain `explain`, of `explain --line` and of `rehearse`. Warnings are read from the text,
// because that is what the user believes.
import { parsePartitionName } from '../../../src/base/protocol/topicPartition';
import type { DisplacedLeaders } from '../../../src/features/advice/explain/cluster/displacedLeaders';
import type { Diagnosis } from '../../../src/features/advice/explain/diagnosis/diagnosis';
import { commandLines } from '../../../src/features/advice/explain/diagnosis/fixBlocks';
import { lostRecordsIn } from '../lostRecords';
import { type Hearing, type PartitionHearing, runRepair } from './hearing';
import { servers } from './layouts';
import { type Probe, sorted } from './probe';

function newLosses(before: Probe, after: Probe): readonly string[] {
  const earlier = new Set(before.read(lostRecordsIn));
  return after.read(lostRecordsIn).filter((each) => !earlier.has(each));
}

/** The records that these commands and the wait after them lose. */
function lossesAfter(hearing: Hearing, commands: Diagnosis['repairs'][number]['commands']) {
  return hearing.cluster.withCopy(async (copy) => {
    await runRepair(hearing, copy, commands);
    copy.wait();
    return newLosses(hearing.cluster, copy);
  });
}

export async function judgeClusterPage(hearing: PartitionHearing): Promise<void> {
  const page = hearing.watch('explain', await hearing.cluster.json('explain'));
  const diagnoses: readonly Diagnosis[] = page.diagnoses;
  if (page.displacedLeaders) await judgeDisplacedLeaders(hearing, page.displacedLeaders);
  await judgeLossWarnings(hearing, diagnoses);
  for (const diagnosis of diagnoses) await judgeOwnEnd(hearing, diagnosis);
  await judgeSameRepairs(hearing, diagnoses);
}

async function judgeDisplacedLeaders({ cluster, expect }: Hearing, claim: DisplacedLeaders): Promise<void> {
  const { partitions, endsAtMs, lookedUntilMs, lasting = [] } = claim;
  if (endsAtMs === undefined) return;
  await cluster.withCopy(async (copy) => {
    const untilMs = endsAtMs ?? lookedUntilMs;
    if (untilMs === undefined) copy.wait();
    else copy.waitUntil(untilMs);
    const displaced = partitions.filter((name) => {
      const { topic, partition } = parsePartitionName(name)!;
      const probe = copy.at(topic, partition);
      return probe.exists && probe.state().leader !== probe.state().replicas[0];
    });
    expect('preferred leaders return as predicted', sorted(displaced) === sorted(lasting), { claim, displaced });
  });
}

/** Each fix of a page, with its commands and the lines below them. */
function shownRemovals(page: string) {
  // A fix that elects a leader may have the same commands, but its price is that of its own partition.
  const fixes = page.matchAll(/^(Fix\b(?!.*: broker \d+ leads).*)\n((?: {4}\$ .*\n)+)((?: {4}.*\n)*)/gm);
  return Array.from(fixes, ([, introduction, commands, outcome]) => ({
    introduction: introduction!,
    commands: commands!.replace(/^ *\$ /gm, '').trimEnd(),
    outcome: outcome!,
  }));
}

/** Other repairs, such as a lower minimum ISR, only make a loss more likely, which no trial shows. */
async function judgeLossWarnings(hearing: Hearing, diagnoses: readonly Diagnosis[]): Promise<void> {
  const { cluster, expect } = hearing;
  const removals = diagnoses
    .flatMap(({ repairs }) => repairs)
    .filter(({ kind, newLeader }) => kind === 'restore' && !newLeader);
  const page = removals.every(({ isSafe }) => isSafe) ? '' : (await cluster.run('kafka-lab explain --all')).out;
  for (const removal of removals) {
    const { commands, isSafe } = removal;
    const shown = shownRemovals(page).filter((each) => each.commands === commandLines(removal).join('\n'));
    const isWarned = !isSafe && shown.some(({ introduction }) => introduction.startsWith('Fix that loses'));
    const losses = await lossesAfter(hearing, commands);
    // A loss that comes without the fix too is not its price, but the page must tell of it.
    const tellsOfWaiting = shown.some(({ outcome }) => outcome.includes('which waiting loses too'));
    const excused = tellsOfWaiting ? await lossesAfter(hearing, []) : [];
    const loses = losses.some((each) => !excused.includes(each));
    expect('a fix can lose records only if it does', loses === isWarned, { commands, isWarned });
  }
}

/** judgeSymptomEnds tests the symptoms of partitions. */
async function judgeOwnEnd({ cluster, expect }: Hearing, diagnosis: Diagnosis): Promise<void> {
  const { kind, endsAtMs } = diagnosis;
  if (!endsAtMs || (kind !== 'no-internal-topic' && kind !== 'no-controller')) return;
  await cluster.withCopy(async (copy) => {
    copy.waitUntil(endsAtMs);
    const isAboutGroups = !JSON.stringify(diagnosis.sentences).includes('Transactions');
    const [topic, client] = isAboutGroups
      ? ['__consumer_offsets', `kafka-consumer-groups ${servers} --describe --group probe`]
      : ['__transaction_state', `kafka-transactions ${servers} describe --transactional-id probe`];
    if (kind === 'no-internal-topic') await copy.run(client);
    const isWell = copy.read((view) =>
      kind === 'no-controller' ? view.controller.isAvailable(view) : view.topic(topic) !== undefined,
    );
    expect('a failure of the cluster ends by itself', isWell, diagnosis);
  });
}

async function judgeSameRepairs({ cluster, answer, expect }: PartitionHearing, ofCluster: readonly Diagnosis[]) {
  if (!answer.waysOut) return;
  const { topic, partition, leader, replicas } = answer.partition;
  const line = `Topic: ${topic} Partition: ${partition} Leader: ${leader} Replicas: ${replicas}`.replaceAll(' ', '␠');
  const ofLine: readonly Diagnosis[] = (await cluster.json(`explain --line ${line}`)).diagnoses;
  const expected = answer.waysOut.map(({ command, then = [] }) => [command, ...then]);
  for (const { subject, repairs, troubles = [] } of [...ofCluster, ...ofLine]) {
    // A fix for several partitions has other steps than one for this partition. judgeLaterStates runs it.
    if (subject !== cluster.name || troubles.some((each) => each.partition !== subject)) continue;
    const offered = repairs.filter(({ kind }) => kind !== 'earlier-id').map(({ commands }) => commands);
    const areSame = JSON.stringify(offered) === JSON.stringify(expected);
    expect('all pages have the same repairs', areSame, { offered, expected });
  }
}

/** Rehearses the death of the judged partition's leader, and then lets it happen. */
export async function judgeRehearsal({ cluster, status, expect, skip, watch }: Hearing): Promise<void> {
  const { leader, answers, topic, partition } = cluster.state();
  if (!answers) return;
  const { out, exitCode } = await cluster.run(`kafka-lab rehearse lose ${leader} --format json`);
  if (status.zooKeeperFailure)
    return expect('nothing is rehearsed without ZooKeeper', exitCode !== 0 && out === '', out);
  if (out === '') return skip('the rehearsal is refused');
  const refusing = /already fail or wait in [^:]*: ([^"]*)/.exec(out)?.[1]?.split(', ') ?? [];
  for (const [, name, number] of refusing
    .map((each) => /^([tu])-(\d+)$/.exec(each))
    .filter((match) => match !== null)) {
    await cluster.at(name!, Number(number)).withCopy(async (copy) => {
      const { isr, answers: hasLeader } = copy.state();
      const startMs = copy.nowMs;
      const worksAtOnce =
        hasLeader &&
        (await copy.confirmsWrite()) &&
        copy.nowMs - startMs < 1000 &&
        copy.state().isr.join() === isr.join();
      expect('writes already fail or wait', !worksAtOnce, copy.name);
    });
  }
  const claim = watch('rehearse lose', JSON.parse(out).data);
  const { partitions, hasController, offline, belowMinIsr, waiting, interrupted, lostRecords } = claim;
  const outage = partitions.find((each) => each.topic === topic && each.partition === partition);
  await cluster.withCopy(async (copy) => {
    await copy.run(`kafka-lab broker kill ${leader}`);
    copy.wait();
    if (!copy.exists) return skip('a deletion has ended after the repair');
    const hasOne = copy.read((view) => view.controller.isAvailable(view));
    expect('a rehearsal says whether a controller remains', hasController === hasOne, claim);
    expect('a rehearsal names its lost records', lostRecords > 0 || newLosses(cluster, copy).length === 0, claim);
    const counted = offline + belowMinIsr + waiting + interrupted;
    if (outage?.withoutLeaderMs)
      expect('a partition is interrupted only temporarily', copy.state().answers && counted > 0, outage);
    if (outage?.withoutLeaderMs === null)
      expect('a rehearsed loss takes a partition offline', !copy.clientsReachLeader && offline > 0, outage);
    if (exitCode === 0)
      expect(
        'writes work after a rehearsal without harm',
        copy.state().answers && (await copy.confirmsWrite()),
        outage,
      );
  });
}
