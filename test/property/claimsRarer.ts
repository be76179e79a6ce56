import type { PartitionAnswer } from '../../src/features/explain/partition';
import {
  advanceTo,
  confirmsWrite,
  consume,
  type Expect,
  json,
  judgeFix,
  read,
  restore,
  runRepair,
  type Status,
  stateOf,
  wait,
} from './claimsProbes';
import { servers } from './claimsWalk';
import type { Console } from './console';

const describe = async (lab: Console, entity: string, name: string) => {
  const { out } = await lab.run(`kafka-configs ${servers} --describe --all ${entity}`);
  return new RegExp(`^ +${name}=(\\S*)`, 'm').exec(out)?.[1];
};

/** `kafka-configs` is the reference. It shows what a broker has heard, so all nodes come back first. */
async function judgeSettings(lab: Console, expect: Expect): Promise<void> {
  await restore(lab);
  if (!read(lab, (view) => view.topic('t'))) return;
  for (const name of ['min.insync.replicas', 'retention.ms', 'unclean.leader.election.enable']) {
    const { here, brokers, topics } = (await json(lab, `explain ${name}`)).config;
    const valueFor = (owners, owner: string) => owners.find(({ names }) => names.includes(owner))?.value;
    const own = read(lab, (view) => view.configs('topic', 't').get(name));
    const claimed = valueFor(topics, 't') ? [valueFor(topics, 't')] : [here, ...brokers.map(({ value }) => value)];
    const real = await describe(lab, '--topic t', name);
    const isTrue = claimed.includes(real) && (own === undefined || claimed.length === 1);
    if (real) expect('a topic has the shown setting', isTrue, { name, real, claimed });
    const onBroker = name !== 'retention.ms' && (await describe(lab, '--broker 2', name));
    if (onBroker) expect('a broker has the shown setting', onBroker === (valueFor(brokers, '2') ?? here), name);
  }
}

async function judgeRisks(lab: Console, expect: Expect): Promise<void> {
  await restore(lab);
  wait(lab);
  if (!read(lab, (view) => view.topic('t'))) return;
  const { replicas, isr, isMoving, answers } = stateOf(lab);
  if (isMoving || !answers || isr.length < replicas.length) return;
  const kinds: string[] = (await json(lab, 'explain t')).risks.map(({ kind }) => kind);
  const { out } = await lab.run(`kafka-broker-api-versions ${servers}`);
  const racks = new Map([...out.matchAll(/id: (\d+) rack: (\w+)/g)].map(([, id, rack]) => [Number(id), rack]));
  const used = new Set(replicas.map((id) => racks.get(id)));
  const isNeedless = used.size < replicas.length && [...racks.values()].some((rack) => !used.has(rack));
  if (racks.size === 4) expect('a shared rack is named', kinds.includes('shared-rack') === isNeedless, [out, kinds]);
  if (!(await confirmsWrite(lab))) return;
  const stopsWrites = async (id: number) =>
    lab.withCopy(async (copy) => {
      await copy.run(`kafka-lab broker stop ${id}`);
      wait(copy, 45_000);
      return !stateOf(copy).answers || !(await confirmsWrite(copy));
    });
  let isFragile = false;
  for (const id of replicas) isFragile ||= await stopsWrites(id);
  const isNamed = kinds.some((kind) => kind !== 'shared-rack');
  expect('a risk says whether one stop ends the writes', isNamed === isFragile, kinds);
}

/** Makes the topic compacted. All its records have one key. */
async function judgeCompaction(lab: Console, expect: Expect): Promise<void> {
  if (!stateOf(lab).answers) await restore(lab);
  await lab.run(`kafka-configs ${servers} --alter --topic t --add-config cleanup.policy=compact,segment.ms=1000`);
  for (const value of ['a98', 'a99']) {
    wait(lab, 2000);
    await lab.run(`kafka-lab produce t ${value} --key k --acks 1`);
    if (!read(lab, (view) => view.topic('t'))) return;
    const { compaction }: PartitionAnswer['retention'] = (await json(lab, 'explain t')).records[0] ?? {};
    if (!compaction) return;
    const { cleanedOffset, openOffset, cleansAtMs } = compaction;
    const before = stateOf(lab);
    const stored = (await json(lab, 'ledger t')).records.filter(({ fate }) => fate === 'committed');
    const cleaned = stored.filter(({ offset }) => offset < cleanedOffset);
    expect('a compacted part has one record for each key', cleaned.length <= 1, [compaction, cleaned]);
    const endMs = cleansAtMs ?? read(lab, (view) => view.nowMs) + 20_000;
    const [early, onTime] = [endMs - 1, endMs].map((atMs) => {
      advanceTo(lab, atMs);
      return stateOf(lab);
    });
    const facts = ({ leaderEpoch, answers, log }) => [leaderEpoch, answers, log.endOffset, log.highWatermark].join();
    if (facts(onTime!) !== facts(before)) return;
    const isCleaned = ({ log }) => log.cleaned?.cleaning !== before.log.cleaned?.cleaning;
    const isOnTime = !isCleaned(early!) && isCleaned(onTime!) === (cleansAtMs !== null);
    if (cleansAtMs !== undefined) expect('the cleaner runs on time', isOnTime, compaction);
    const values = await consume(lab);
    const isKept = ({ offset, value }) => offset < openOffset || values.includes(value);
    if (values.length > 0) expect('the open segment stays', stored.every(isKept), [compaction, values]);
  }
}

/** The fixes for the partitions that store groups and transactions. A client of the coordinator is the reference. */
async function judgeInternalRepairs(lab: Console, expect: Expect): Promise<void> {
  const probes = {
    __consumer_offsets: `kafka-consumer-groups ${servers} --group g --topic t --reset-offsets --to-offset 0 --execute`,
    __transaction_state: 'kafka-lab produce t probe --transactional-id probe',
  };
  for (const [topic, probe] of Object.entries(probes)) {
    if (!read(lab, (view) => view.topic(topic))) continue;
    const { partition, waysOut = [], next, writes }: PartitionAnswer = await json(lab, `explain ${topic}-0`);
    if (next)
      await lab.withCopy(async (copy) => {
        advanceTo(copy, next.atMs);
        expect('the next leader comes', stateOf(copy, topic).leader === next.leader, { topic, next });
      });
    for (const solution of waysOut)
      await lab.withCopy(async (copy) => {
        await judgeFix(copy, partition, solution, expect);
        await restore(copy);
        const lostOffsets = async (each: Console) =>
          (await json(each, `ledger ${topic}`)).records
            .filter(({ fate }) => fate === 'lost' || fate === 'never acknowledged')
            .map(({ offset }) => offset);
        const [before, after] = [await lostOffsets(lab), await lostOffsets(copy)];
        const named = solution.lost.map(({ offset }) => offset);
        const unnamed = after.filter((offset) => !before.includes(offset) && !named.includes(offset));
        expect('a fix of an internal partition names its price', unnamed.length === 0, { topic, unnamed, solution });
      });
    const repair = writes.recovery?.repair;
    if (!repair) continue;
    await lab.withCopy(async (copy) => {
      await runRepair(copy, repair, expect);
      wait(copy);
      const { effects = [], faults }: Status = await json(copy, 'status');
      const kind = topic === '__consumer_offsets' ? 'no-commits' : 'no-transactions';
      expect('a repair ends the effect', !effects.some((each) => each.kind === kind), repair);
      // The probe also needs the topic, and a link from its leader to the coordinator.
      if (effects.length > 0 || faults.some(({ kind }) => kind === 'cut')) return;
      if (!stateOf(copy).answers || !(await confirmsWrite(copy))) return;
      const { exitCode, out, err } = await copy.run(probe);
      expect('a repaired coordinator serves clients', exitCode === 0 && !/Error/.test(out + err), [repair, out, err]);
    });
  }
}

/** These judges change the cluster and take long, so a walk gets one of them, on a copy. */
export const rarerJudges = [judgeSettings, judgeRisks, judgeCompaction, judgeInternalRepairs, judgeInternalRepairs];
